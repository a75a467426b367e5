// @ts-nocheck
import * as cbor from "./cbor.js";
import { decodePage } from "./page.js";
export declare const proofMap: cbor.Type<{
    head: {
        header: {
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
        };
        root: Uint8Array<ArrayBufferLike>;
        certificate: Uint8Array<ArrayBufferLike>;
        links: ({
            header: {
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
            };
            certificate: Uint8Array<ArrayBufferLike>;
            key: Uint8Array<ArrayBufferLike>;
            members: Uint8Array<ArrayBufferLike>;
        } & {
            encoded: Uint8Array;
        })[];
    } & {
        encoded: Uint8Array;
    };
    nodes: Uint8Array<ArrayBufferLike>[];
    hashes: Uint8Array<ArrayBufferLike>[];
    before: Uint8Array<ArrayBufferLike>;
} & {
    encoded: Uint8Array;
}>;
export type Policy = import("./entry.js").Policy;
export type Claimed = import("./page.js").Claimed;
export type ClaimedPage = ReturnType<typeof decodePage>;
export type Query = {
    topic: string;
    /**
     * only the entries of this key
     */
    writer?: string | undefined;
    /**
     * the versions of the policy, in place of the entries
     */
    changes?: boolean | undefined;
    offset?: number | undefined;
    from?: number | undefined;
    since?: Date | string | undefined;
    last?: number | undefined;
};
export type Entry = {
    number: number;
    block: number;
    index: number;
    /**
     * of the block
     */
    time: Date;
    /**
     * like "ssh-ed25519 AAAA..."
     */
    writer: string;
    /**
     * in hexadecimal
     */
    digest: string;
    /**
     * it only changes the policy
     */
    change: boolean;
    /**
     * that it sets
     */
    policy: Policy | null;
    /**
     * the page has neither its value nor its signature
     */
    pruned: boolean;
    /**
     * null if it is pruned
     */
    value: Uint8Array | null;
};
export type Page = {
    /**
     * in hexadecimal
     */
    cluster: string;
    topic: string;
    /**
     * the page shows the list as it was after this block
     */
    height: number;
    /**
     * the length of the whole list
     */
    count: number;
    /**
     * how many of its items come before these
     */
    offset: number;
    entries: Entry[];
    /**
     * the list ends with this page
     */
    end: boolean;
    /**
     * that block and the key that has signed; null without a key
     */
    signed: {
        era: number;
        time: Date;
        hash: string;
        key: string;
    } | null;
};
/**
 * Checks the pages that answer a query, one after the other.
 *
 * Without a key it checks that each writer has signed its entry for this topic, and that the numbers fit. A node can then still hide,
 * repeat or reorder entries, add those of keys that were not allowed, and make up pruned ones. With a key, each page must prove that it does not.
 */
export declare class TopicChecker {
    #private;
    /** @type {Query} what the next page must answer */
    query: Query;
    /** How long the list is known to be. No later page may be of a shorter one. */
    count: number;
    /**
     * @param {string | null} key the trusted one, in hexadecimal
     * @param {Query} query
     * @throws {TypeError}
     */
    constructor(key: string | null, query: Query);
    /**
     * Checks the next page, and advances the query. If that fails, the checker is unchanged.
     * @param {unknown} document
     * @returns {Page}
     * @throws {ProofError}
     */
    check(document: unknown): Page;
}
