// @ts-nocheck
export type Policy = import("./entry.js").Policy;
export type Entry = import("./topic.js").Entry;
export type Page = import("./topic.js").Page;
export type ProvedTopic = {
    /**
     * in hexadecimal
     */
    cluster: string;
    topic: string;
    /**
     * of the block up to which all this holds
     */
    height: number;
    /**
     * of that block
     */
    era: number;
    signed: Page["signed"];
    /**
     * of the topic's entries
     */
    count: number;
    /**
     * the proof has them all, and all changes of the policy
     */
    complete: boolean;
    /**
     * if there is one, entries has all of its entries, and complete is false
     */
    range: {
        from?: number;
        to?: number;
        since?: Date;
        until?: Date;
    } | null;
    entries: Entry[];
    /**
     * how many of them have no value. A node may have pruned it, or whoever held the proof may have removed it
     */
    missing: number;
    /**
     * in the range, up to that block
     */
    changes: Entry[];
    /**
     * at the end of the topic or the range; null: the topic did not exist, or the proof has no pages of changes
     */
    policy: Policy | null;
    /**
     * likewise before the range
     */
    initialPolicy: Policy | null;
};
/**
 * @typedef {object} ProvedTopic a whole topic, a range of it, or else one entry
 * @property {string} cluster in hexadecimal
 * @property {string} topic
 * @property {number} height of the block up to which all this holds
 * @property {number} era of that block
 * @property {Page["signed"]} signed
 * @property {number} count of the topic's entries
 * @property {boolean} complete the proof has them all, and all changes of the policy
 * @property {{from?: number, to?: number, since?: Date, until?: Date} | null} range if there is one, entries has all of its entries, and complete is false
 * @property {Entry[]} entries
 * @property {number} missing how many of them have no value. A node may have pruned it, or whoever held the proof may have removed it
 * @property {Entry[]} changes in the range, up to that block
 * @property {Policy | null} policy at the end of the topic or the range; null: the topic did not exist, or the proof has no pages of changes
 * @property {Policy | null} initialPolicy likewise before the range
 */
/**
 * Checks the proof of a topic, of a range of it, or of one entry.
 * @param {string} key the trusted one, in hexadecimal
 * @param {Iterable<unknown> | object | string | Uint8Array | ArrayBuffer} proof what prove() returns, or the file that abad proof --topic prints
 * @param {import("./range.js").Range} [range] that the proof must cover. Without it, the result says what the proof's maker has chosen
 * @returns {ProvedTopic}
 * @throws {ProofError | TypeError}
 */
export declare function verifyTopic(key: string, proof: Iterable<unknown> | object | string | Uint8Array | ArrayBuffer, range?: import("./range.js").Range): ProvedTopic;
