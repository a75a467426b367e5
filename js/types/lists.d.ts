// @ts-nocheck
/** @param {{topic: string, writer: string | null, changes: boolean}} list */
export function listID({ topic, writer, changes }: {
    topic: string;
    writer: string | null;
    changes: boolean;
}): Uint8Array<ArrayBufferLike>;
/** @param {Uint8Array} record a short one is in no tree that a cluster signs, and counts as zeros */
export function numberAndTime(record: Uint8Array): {
    number: number;
    time: number;
};
/**
 * @param {Uint8Array} root of the map
 * @param {Uint8Array} id
 * @param {Uint8Array[]} nodes on the path
 * @returns {{count: bigint, root: Uint8Array}} the list, which is empty if the map does not have it
 */
export function lookUp(root: Uint8Array, id: Uint8Array, nodes: Uint8Array[]): {
    count: bigint;
    root: Uint8Array;
};
/**
 * Checks that a list has some records from index first on.
 * @param {{count: number, root: Uint8Array}} list
 * @param {number} first
 * @param {Uint8Array[]} records within the list
 * @param {Uint8Array[]} hashes of the subtrees outside them
 * @returns {(count: number) => Uint8Array} the root that the list had at a length from first + 1 up to the end of these records
 */
export function checkRange(list: {
    count: number;
    root: Uint8Array;
}, first: number, records: Uint8Array[], hashes: Uint8Array[]): (count: number) => Uint8Array;
export function recordOf(topic: string, e: import("./page.js").Claimed): Uint8Array<ArrayBufferLike>;
