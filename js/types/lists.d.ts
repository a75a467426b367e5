// @ts-nocheck
/** @param {{topic: string, writer: string | null, changes: boolean}} list */
export declare function listID({ topic, writer, changes }: {
    topic: string;
    writer: string | null;
    changes: boolean;
}): Uint8Array<ArrayBufferLike>;
/**
 * @param {string} topic
 * @param {import("./page.js").Claimed} e
 */
export declare const recordOf: (topic: string, e: import("./page.js").Claimed) => Uint8Array<ArrayBufferLike>;
/** @param {Uint8Array} record a short one is in no tree that a cluster signs, and counts as zeros */
export declare function numberAndTime(record: Uint8Array): {
    number: number;
    time: number;
};
/**
 * @param {Uint8Array} record of a signed list of changes
 * @returns {import("./entry.js").Policy}
 */
export declare function policyOf(record: Uint8Array): import("./entry.js").Policy;
/**
 * @param {Uint8Array} root of the map
 * @param {Uint8Array} id
 * @param {Uint8Array[]} nodes on the path
 * @returns {{count: bigint, root: Uint8Array}} the list, which is empty if the map does not have it
 */
export declare function lookUp(root: Uint8Array, id: Uint8Array, nodes: Uint8Array[]): {
    count: bigint;
    root: Uint8Array;
};
/**
 * Checks that a list has some records from index first on.
 * @param {{count: number, root: Uint8Array}} list
 * @param {number} first
 * @param {Uint8Array[]} records within the list
 * @param {Uint8Array[]} hashes of the subtrees outside them
 * @returns {(begin: number, end: number) => Uint8Array} the hash of a subtree that consists of these records and hashes
 */
export declare function checkRange(list: {
    count: number;
    root: Uint8Array;
}, first: number, records: Uint8Array[], hashes: Uint8Array[]): (begin: number, end: number) => Uint8Array;
/**
 * Returns the largest subtrees between begin and end that have none of the records from first up to last, from the left.
 * @type {(begin: number, end: number, first: number, last: number) => [number, number][]}
 */
export declare function outside(begin: number, end: number, first: number, last: number): [number, number][];
