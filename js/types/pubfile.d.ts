// @ts-nocheck
/**
 * Returns all keys in the text or bytes of a file, and at least one.
 * @param {unknown} file
 * @returns {Uint8Array[]}
 * @throws {TypeError}
 */
export declare function publicKeys(file: unknown): Uint8Array[];
