// @ts-nocheck
/** @param {number | bigint} n */
export function uint64(n: number | bigint): Uint8Array<ArrayBuffer>;
/**
 * @param {string} text
 * @returns {Uint8Array | null} null if it is not hexadecimal
 */
export function fromHex(text: string): Uint8Array | null;
/** @param {Uint8Array} bytes */
export function toBase64(bytes: Uint8Array): string;
/**
 * Unlike atob it wants the padding, takes no spaces, and makes no string as large as its result.
 * @param {string} text
 * @returns {Uint8Array | null} null if it is not base64
 */
export function fromBase64(text: string): Uint8Array | null;
export { equalBytes as same } from "@noble/curves/utils.js";
export { bytesToHex as toHex } from "@noble/hashes/utils.js";
/** @typedef {Uint8Array | string} Part a string stands for its UTF-8 */
export const none: Uint8Array<ArrayBuffer>;
export function join(...parts: Part[]): Uint8Array<ArrayBufferLike>;
export function hash(...parts: Part[]): Uint8Array<ArrayBufferLike>;
export function view(bytes: Uint8Array): DataView<ArrayBufferLike>;
/**
 * a string stands for its UTF-8
 */
export type Part = Uint8Array | string;
