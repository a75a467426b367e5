// @ts-nocheck
import * as cbor from "./cbor.js";
export declare const maxLeaves = 4096;
export declare const header: cbor.Type<{
    version: number;
    cluster: Uint8Array<ArrayBufferLike>;
    era: bigint;
    height: bigint;
    previous: Uint8Array<ArrayBufferLike>;
    time: bigint;
    accepted: void;
    root: Uint8Array<ArrayBufferLike>;
    values: bigint;
    roster: Uint8Array<ArrayBufferLike>;
    next: Uint8Array<ArrayBufferLike>;
    last: boolean;
} & {
    encoded: Uint8Array;
}>;
/** @param {{encoded: Uint8Array}} header */
export declare const blockMessage: (header: {
    encoded: Uint8Array;
}) => Uint8Array<ArrayBufferLike>;
/** @param {{digest: Uint8Array, skip: Uint8Array}} batch */
export declare const leafOf: ({ digest, skip }: {
    digest: Uint8Array;
    skip: Uint8Array;
}) => Uint8Array<ArrayBufferLike>;
/** @type {(leaf: Uint8Array) => Uint8Array} */
export declare const hashLeaf: (leaf: Uint8Array) => Uint8Array;
/** @type {(left: Uint8Array, right: Uint8Array) => Uint8Array} */
export declare const hashPair: (left: Uint8Array, right: Uint8Array) => Uint8Array;
/**
 * @param {Uint8Array[]} leaves at least one
 * @returns {Uint8Array}
 */
export declare function rootOf(leaves: Uint8Array[]): Uint8Array;
/**
 * @param {Uint8Array} leaf
 * @param {number} place below leaves
 * @param {number} leaves
 * @param {Uint8Array[]} path
 * @returns {Uint8Array | null} the root to which the path leads, or null if it has the wrong length
 */
export declare function climb(leaf: Uint8Array, place: number, leaves: number, path: Uint8Array[]): Uint8Array | null;
