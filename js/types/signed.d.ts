// @ts-nocheck
export type Statement = {
    topic: string;
    value: import("./bytes.js").Part;
};
/** @typedef {{topic: string, value: import("./bytes.js").Part}} Statement */
/** @param {Statement} statement */
export declare const attestedMessage: ({ topic, value }: Statement) => Uint8Array<ArrayBufferLike>;
/**
 * @param {string} key the trusted one, in hexadecimal
 * @param {unknown} document parsed, or the text or bytes of its file
 * @returns {{name: string, value: boolean}}
 * @throws {import("./error.js").ProofError}
 */
export declare function verifyDecision(key: string, document: unknown): {
    name: string;
    value: boolean;
};
/**
 * @param {string} key the trusted one, in hexadecimal
 * @param {unknown} document parsed, or the text or bytes of its file
 * @returns {{topic: string, value: Uint8Array}}
 * @throws {import("./error.js").ProofError}
 */
export declare function verifyAttestation(key: string, document: unknown): {
    topic: string;
    value: Uint8Array;
};
/**
 * @param {string} key that the cluster had in this round, in hexadecimal
 * @param {unknown} document parsed, or the text or bytes of its file
 * @returns {{round: number, randomness: Uint8Array}}
 * @throws {import("./error.js").ProofError}
 */
export declare function verifyBeacon(key: string, document: unknown): {
    round: number;
    randomness: Uint8Array;
};
