// @ts-nocheck
import { header } from "./block.js";
import * as cbor from "./cbor.js";
/** The format of a proof with headers. */
export declare const headersFormat = 4;
export declare const headers: cbor.Type<({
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
})[]>;
export declare const endorsementMap: cbor.Type<{
    headers: ({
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
    })[];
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
}>;
export type Endorsement = ReturnType<typeof endorsementMap>;
/**
 * Checks that a block is in the log, by the proof's own certificate or else by a later key's.
 * @param {import("./bls.js").Key} trusted
 * @param {string} named the key according to the document, or ""
 * @param {ReturnType<typeof header>} block
 * @param {Endorsement} own
 * @param {Endorsement | null} later
 * @throws {ProofError} that of own
 */
export declare function checkBlock(trusted: import("./bls.js").Key, named: string, block: ReturnType<typeof header>, own: Endorsement, later: Endorsement | null): {
    key: import("./bls.js").Key;
    earlier: {
        era: bigint;
        key: import("./bls.js").Key;
    }[];
    signed: number;
};
