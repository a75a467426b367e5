// @ts-nocheck
/**
 * @param {string} key the trusted one, in hexadecimal
 * @param {unknown} document parsed, or the text or bytes of its file
 * @returns {{name: string, value: boolean}}
 * @throws {import("./error.js").ProofError}
 */
export function verifyDecision(key: string, document: unknown, ...args: any[]): {
    name: string;
    value: boolean;
};
/**
 * @param {string} key the trusted one, in hexadecimal
 * @param {unknown} document parsed, or the text or bytes of its file
 * @returns {{topic: string, value: Uint8Array}}
 * @throws {import("./error.js").ProofError}
 */
export function verifyAttestation(key: string, document: unknown, ...args: any[]): {
    topic: string;
    value: Uint8Array;
};
/**
 * @param {string} key that the cluster had in this round, in hexadecimal
 * @param {unknown} document parsed, or the text or bytes of its file
 * @returns {{round: number, randomness: Uint8Array}}
 * @throws {import("./error.js").ProofError}
 */
export function verifyBeacon(key: string, document: unknown, ...args: any[]): {
    round: number;
    randomness: Uint8Array;
};
export function attestedMessage({ topic, value }: Statement): Uint8Array<ArrayBufferLike>;
export type Statement = {
    topic: string;
    value: import("./bytes.js").Part;
};
