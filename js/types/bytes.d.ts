// @ts-nocheck
export { equalBytes as same } from "@noble/curves/utils.js";
export { bytesToHex as toHex } from "@noble/hashes/utils.js";
export type Part = Uint8Array | string;
/** @typedef {Uint8Array | string} Part a string stands for its UTF-8 */
export declare const none: Uint8Array<ArrayBuffer>;
/** @param {Part[]} parts */
export declare const join: (...parts: Part[]) => Uint8Array<ArrayBufferLike>;
/** @param {Part[]} parts */
export declare const hash: (...parts: Part[]) => Uint8Array<ArrayBufferLike>;
/** @param {Uint8Array} bytes */
export declare const view: (bytes: Uint8Array) => DataView<ArrayBufferLike>;
/** @param {number | bigint} n */
export declare function uint64(n: number | bigint): Uint8Array<ArrayBuffer>;
/**
 * @param {string} text
 * @returns {Uint8Array | null} null if it is not hexadecimal
 */
export declare function fromHex(text: string): Uint8Array | null;
/** @param {Uint8Array} bytes */
export declare function toBase64(bytes: Uint8Array): string;
/**
 * Unlike atob it wants the padding, takes no spaces, and makes no string as large as its result.
 * @param {string} text
 * @returns {Uint8Array | null} null if it is not base64
 */
export declare function fromBase64(text: string): Uint8Array | null;
