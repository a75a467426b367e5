// @ts-nocheck
export declare const seedSize = 32;
/**
 * @param {unknown} file its text or bytes
 * @returns {Uint8Array} the seed of its only key
 * @throws {TypeError}
 */
export declare function parseKeyFile(file: unknown): Uint8Array;
/**
 * Returns the file that ssh-keygen would write.
 * @param {Uint8Array} seed
 */
export declare function keyFile(seed: Uint8Array): string;
