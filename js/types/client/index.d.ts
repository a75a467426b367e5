// @ts-nocheck
export * from "../index.js";
export { Client } from "./client.js";
export { Refused, Unavailable, Unknown } from "./errors.js";
export { Signer } from "./signer.js";
export { version } from "./version.js";
export type Options = import("./client.js").Options;
export type Connect = import("./http.js").Connect;
/** @typedef {import("./client.js").Options} Options */
/** @typedef {import("./http.js").Connect} Connect */
