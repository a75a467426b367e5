// @ts-nocheck
/**
 * Also takes those of another realm, such as a frame or a test runner's sandbox.
 * @param {unknown} given
 * @returns {Uint8Array | null} null unless it is a Uint8Array or an ArrayBuffer
 */
export function asBytes(given: unknown): Uint8Array | null;
/**
 * @param {unknown} file its text or bytes
 * @param {string} name for errors
 * @returns {string} without a byte order mark
 * @throws {TypeError}
 */
export function textOf(file: unknown, name: string): string;
export function decodeText(bytes: Uint8Array): string;
export function hasPrivateKey(text: string): boolean;
