// @ts-nocheck
/**
 * Also takes those of another realm, such as a frame or a test runner's sandbox.
 * @param {unknown} given
 * @returns {Uint8Array | null} null unless it is a Uint8Array or an ArrayBuffer
 */
export declare function asBytes(given: unknown): Uint8Array | null;
/**
 * @param {unknown} file its text or bytes
 * @param {string} name for errors
 * @returns {string} without a byte order mark
 * @throws {TypeError}
 */
export declare function textOf(file: unknown, name: string): string;
/** @param {Uint8Array} bytes of a file, as editors and PowerShell save it */
export declare const decodeText: (bytes: Uint8Array) => string;
/** @param {string} text */
export declare const hasPrivateKey: (text: string) => boolean;
