export * from "../index.js";
export { Client } from "./client.js";
export { Refused, Unavailable, Unknown } from "./errors.js";
export { Signer } from "./signer.js";
export { version } from "./version.js";

/** @typedef {import("./client.js").Options} Options */
/** @typedef {import("./http.js").Connect} Connect */
