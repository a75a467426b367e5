// @ts-nocheck
/**
 * @param {import("./value.js").Proof} proof whose record has been opened
 * @param {Uint8Array} encoded its index proof
 * @returns {number} the index of the record among the values of the block
 */
export function indexOf(proof: import("./value.js").Proof, encoded: Uint8Array): number;
/** @type {(skip: Uint8Array, record: number) => boolean} */
export const isSkipped: (skip: Uint8Array, record: number) => boolean;
