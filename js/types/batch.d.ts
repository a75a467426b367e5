// @ts-nocheck
export declare const idSize = 16;
/**
 * @param {{digest: Uint8Array, countSlice: Uint8Array}} batch
 * @param {import("./error.js").Step} step
 * @returns {number} how many records it has
 */
export declare function countOf({ digest, countSlice }: {
    digest: Uint8Array;
    countSlice: Uint8Array;
}, step: import("./error.js").Step): number;
/**
 * @param {{digest: Uint8Array, record: number, begin: number, countSlice: Uint8Array, endsSlice: Uint8Array, recordSlice: Uint8Array}} proof
 * @returns {Uint8Array} the id and the value
 */
export declare function recordOf(proof: {
    digest: Uint8Array;
    record: number;
    begin: number;
    countSlice: Uint8Array;
    endsSlice: Uint8Array;
    recordSlice: Uint8Array;
}): Uint8Array;
