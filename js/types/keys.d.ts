// @ts-nocheck
import { Key } from "./bls.js";
import * as cbor from "./cbor.js";
import { ProofError } from "./error.js";
export declare const links: cbor.Type<({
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
})[]>;
export type Signed = {
    /**
     * the key according to the document
     */
    named: string;
    message: Uint8Array;
    certificate: Uint8Array;
};
/**
 * @typedef {object} Signed
 * @property {string} named the key according to the document
 * @property {Uint8Array} message
 * @property {Uint8Array} certificate
 */
/**
 * Is the error for a document that the trusted key does not reach. It may be whole, and of another key.
 * @param {string} reason
 * @param {Key} reached
 * @param {Signed} [signed]
 */
export declare function unreached(reason: string, reached: Key, signed?: Signed): ProofError;
/**
 * @param {Key} trusted
 * @param {ReturnType<typeof links>} all
 * @param {Signed} [signed] the document that has them
 * @returns {{key: Key, earlier: {era: bigint, key: Key}[]}} the key to which they lead, and who signed each link that was followed
 */
export declare function follow(trusted: Key, all: ReturnType<typeof links>, signed?: Signed): {
    key: Key;
    earlier: {
        era: bigint;
        key: Key;
    }[];
};
/**
 * Is the steps "key" and "certificate".
 * @param {Key} trusted
 * @param {ReturnType<typeof links>} all
 * @param {Signed} signed
 * @param {string} what is signed, for the error
 */
export declare function checkSigner(trusted: Key, all: ReturnType<typeof links>, signed: Signed, what: string): {
    key: Key;
    earlier: {
        era: bigint;
        key: Key;
    }[];
};
/**
 * Checks the answer of GET /v1/eras.
 * @param {string} key the trusted one, in hexadecimal
 * @param {unknown} document parsed, or the text or bytes of its file
 * @returns {{key: string}} the later key that follows from it
 * @throws {ProofError}
 */
export declare function verifyEras(key: string, document: unknown): {
    key: string;
};
