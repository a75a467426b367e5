// @ts-nocheck
export type Part = import("./bytes.js").Part;
export type Key = import("./bls.js").Key;
export type Statement = import("./signed.js").Statement;
declare const reasons: {
    malformed: string;
    forged: string;
    garbled: string;
};
/** Shut says why there is no text. */
export declare class Shut extends Error {
    reason: "forged" | "garbled" | "malformed";
    name: string;
    /** @param {keyof typeof reasons} reason */
    constructor(reason: keyof typeof reasons);
}
/** @param {Key} key */
export declare const keyID: (key: Key) => Uint8Array<ArrayBufferLike>;
/**
 * @param {Uint8Array} payload
 * @throws {Shut}
 */
export declare function parseValue(payload: Uint8Array): {
    keyID: Uint8Array<ArrayBufferLike>;
    id: Uint8Array<ArrayBufferLike>;
    message: Uint8Array<ArrayBufferLike>;
    /** @param {Uint8Array} opening */
    open: (opening: Uint8Array) => Uint8Array<ArrayBufferLike>;
};
/**
 * Seals a text that the cluster opens when its place in the log is final. Submit the result under this id.
 * @param {string} key
 * @param {string} id of 16 bytes
 * @param {Part} text
 */
export declare function sealValue(key: string, id: string, text: Part): Uint8Array<ArrayBufferLike>;
/**
 * Unlike verifyText it checks neither the value's id nor the opening: a sender can make a value that a wrong one opens.
 * @param {Uint8Array} payload
 * @param {string} opening
 * @throws {Shut}
 */
export declare const openValue: (payload: Uint8Array, opening: string) => Uint8Array<ArrayBufferLike>;
/**
 * Makes an envelope, which the attestation of the statement opens.
 * @param {string} key
 * @param {Statement} statement
 * @param {Part} owner
 * @param {Part} text
 */
export declare function sealTo(key: string, statement: Statement, owner: Part, text: Part): Uint8Array<ArrayBufferLike>;
/**
 * Ask certifies first, for the reason that openValue gives.
 * @param {Uint8Array} envelope
 * @param {string} certificate
 * @param {Part} owner
 * @throws {Shut}
 */
export declare function openEnvelope(envelope: Uint8Array, certificate: string, owner: Part): Uint8Array<ArrayBufferLike>;
/**
 * Reports whether the certificate is the key's signature of the statement.
 * @param {string} key
 * @param {Statement} statement
 * @param {string} certificate
 */
export declare const certifies: (key: string, statement: Statement, certificate: string) => boolean;
/**
 * Is for proofs about what a statement opens, like Tx.Lock of the Go package app.
 * @param {string} key
 * @param {Statement} statement
 * @returns the key, what it will sign, and the pairing of the two
 */
export declare function lockOf(key: string, statement: Statement): {
    key: Uint8Array<ArrayBuffer>;
    message: Uint8Array<ArrayBufferLike>;
    pairing: import("@noble/curves/abstract/tower").Fp12;
};
export {};
