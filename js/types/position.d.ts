// @ts-nocheck
import * as cbor from "./cbor.js";
declare const batch: cbor.Type<{
    digest: Uint8Array<ArrayBufferLike>;
    countSlice: Uint8Array<ArrayBufferLike>;
    skip: Uint8Array<ArrayBufferLike>;
} & {
    encoded: Uint8Array;
}>;
/** @type {(skip: Uint8Array, record: number) => boolean} */
export declare const isSkipped: (skip: Uint8Array, record: number) => boolean;
export type Batch = ReturnType<typeof batch>;
/**
 * @param {import("./value.js").Proof} proof whose record has been opened
 * @param {Uint8Array} encoded its index proof
 * @returns {number} the index of the record among the values of the block
 */
export declare function indexOf(proof: import("./value.js").Proof, encoded: Uint8Array): number;
export {};
