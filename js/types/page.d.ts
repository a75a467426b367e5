// @ts-nocheck
/** @typedef {ReturnType<typeof decodeEntry>} Claimed an entry according to a page */
/** @param {unknown} document */
export function decodePage(document: unknown): {
    cluster: string;
    topic: string;
    writer: string | null;
    changes: boolean;
    height: number;
    count: number;
    offset: number;
    entries: {
        number: number;
        block: number;
        index: number;
        time: number;
        writer: string;
        digest: Uint8Array<ArrayBufferLike>;
        change: boolean;
        policy: {
            owner: string;
            writers: string[];
            anybody: boolean;
        } | null;
        pruned: boolean;
        header: string;
        value: Uint8Array<ArrayBufferLike>;
        signature: string;
    }[];
    named: string;
    proof: Uint8Array<ArrayBufferLike>;
};
export function decodePolicy(m: Members): {
    owner: string;
    writers: string[];
    anybody: boolean;
};
/**
 * an entry according to a page
 */
export type Claimed = ReturnType<typeof decodeEntry>;
import { Members } from "./members.js";
/** @param {unknown} object */
declare function decodeEntry(object: unknown): {
    number: number;
    block: number;
    index: number;
    time: number;
    writer: string;
    digest: Uint8Array<ArrayBufferLike>;
    change: boolean;
    policy: {
        owner: string;
        writers: string[];
        anybody: boolean;
    } | null;
    pruned: boolean;
    header: string;
    value: Uint8Array<ArrayBufferLike>;
    signature: string;
};
export {};
