// @ts-nocheck
import { Members } from "./members.js";
/** @param {Members} m */
export declare const decodePolicy: (m: Members) => {
    owner: string;
    writers: string[];
    anybody: boolean;
};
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
export type Claimed = ReturnType<typeof decodeEntry>;
/** @typedef {ReturnType<typeof decodeEntry>} Claimed an entry according to a page */
/** @param {unknown} document */
export declare function decodePage(document: unknown): {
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
export {};
