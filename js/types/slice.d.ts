// @ts-nocheck
/**
 * @param {Uint8Array} slice
 * @returns {number} the size of the whole that it names, rounded if it is huge, or 0
 */
export declare const sizeOf: (slice: Uint8Array) => number;
/**
 * The caller has checked that from < to <= sizeOf(slice), and that this size is small enough to allocate.
 * @param {Uint8Array} slice
 * @param {Uint8Array} digest of the whole
 * @param {number} from
 * @param {number} to
 * @returns {Uint8Array | null} these bytes of the whole, or null if the slice does not prove them
 */
export declare function open(slice: Uint8Array, digest: Uint8Array, from: number, to: number): Uint8Array | null;
