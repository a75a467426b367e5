import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes, hexToBytes, utf8ToBytes } from "@noble/hashes/utils.js";

export { equalBytes as same } from "@noble/curves/utils.js";
export { bytesToHex as toHex } from "@noble/hashes/utils.js";

/** @typedef {Uint8Array | string} Part a string stands for its UTF-8 */

export const none = new Uint8Array();

/** @param {Part[]} parts */
export const join = (...parts) => concatBytes(...parts.map((part) => (typeof part === "string" ? utf8ToBytes(part) : part)));

/** @param {Part[]} parts */
export const hash = (...parts) => sha256(join(...parts));

/** @param {Uint8Array} bytes */
export const view = (bytes) => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** @param {number | bigint} n */
export function uint64(n) {
  const bytes = new Uint8Array(8);
  view(bytes).setBigUint64(0, BigInt(n));
  return bytes;
}

/**
 * @param {string} text
 * @returns {Uint8Array | null} null if it is not hexadecimal
 */
export function fromHex(text) {
  try {
    return hexToBytes(text);
  } catch {
    return null;
  }
}

/** @param {Uint8Array} bytes */
export function toBase64(bytes) {
  const step = 3 << 12; // a call has room for only so many arguments
  let text = "";
  for (let i = 0; i < bytes.length; i += step) text += btoa(String.fromCharCode(...bytes.subarray(i, i + step)));
  return text;
}

const digits = new Int8Array(128).fill(-1);
[..."ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"].forEach((digit, i) => (digits[digit.charCodeAt(0)] = i));

/**
 * Unlike atob it wants the padding, takes no spaces, and makes no string as large as its result.
 * @param {string} text
 * @returns {Uint8Array | null} null if it is not base64
 */
export function fromBase64(text) {
  if (text.length % 4 !== 0) return null;
  const length = text.length - (text.endsWith("==") ? 2 : text.endsWith("=") ? 1 : 0);
  const bytes = new Uint8Array(Math.floor((length * 3) / 4));
  for (let i = 0, at = 0, pending = 0, bits = 0; i < length; i++) {
    const digit = digits[text.charCodeAt(i)] ?? -1;
    if (digit < 0) return null;
    pending = (pending << 6) | digit;
    if ((bits += 6) >= 8) bytes[at++] = pending >> (bits -= 8);
  }
  return bytes;
}
