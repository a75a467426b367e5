// @ts-nocheck
/**
 * @param {unknown} file its text or bytes
 * @returns {Uint8Array} the seed of its only key
 * @throws {TypeError}
 */
export function parseKeyFile(file: unknown): Uint8Array;
/**
 * Returns the file that ssh-keygen would write.
 * @param {Uint8Array} seed
 */
export function keyFile(seed: Uint8Array): string;
export const seedSize: 32;
