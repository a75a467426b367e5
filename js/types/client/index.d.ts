// @ts-nocheck
export * from "../index.js";
export { Client } from "./client.js";
export { Signer } from "./signer.js";
export { version } from "./version.js";
export type Options = import("./client.js").Options;
export type Connect = import("./http.js").Connect;
export { Refused, Unavailable, Unknown } from "./errors.js";
