// @ts-nocheck
export type Part = import("./bytes.js").Part;
export type Policy = {
    owner: string;
    writers: string[];
    anybody: boolean;
};
/** @param {Part[]} parts become strings of RFC 4251, section 5 */
export declare const strings: (...parts: Part[]) => Uint8Array<ArrayBufferLike>;
/** @param {Uint8Array} key */
export declare const keyText: (key: Uint8Array) => string;
/** The key of 32 zeros, which stands for none. */
export declare const noKey: string;
/**
 * @param {string} text "ssh-ed25519 AAAA...", without a comment
 * @returns {Uint8Array | null} null if it is anything else
 */
export declare function parseKey(text: string): Uint8Array | null;
/**
 * @param {unknown} given one key, as a .pub file or another form of pubfile.js has it
 * @throws {TypeError}
 */
export declare function writerKey(given: unknown): {
    text: string;
    bytes: Uint8Array<ArrayBufferLike>;
};
/**
 * @param {string | Uint8Array | ArrayBuffer} key like "ssh-ed25519 AAAA..."
 * @returns {string} what ssh-keygen -l prints for it
 * @throws {TypeError}
 */
export declare function fingerprint(key: string | Uint8Array | ArrayBuffer): string;
/** @param {string} name */
export declare const isName: (name: string) => boolean;
/** @param {Policy | null} policy */
export declare const policyText: (policy: Policy | null) => string;
/** @param {Policy} policy */
export declare const isPolicy: ({ owner, writers, anybody }: Policy) => boolean;
/**
 * @param {string} header with its empty line
 * @returns {{cluster: string, topic: string, change: boolean, ifCount: number | null} | null} null if it is malformed. The caller checks the name
 */
export declare function parseHeader(header: string): {
    cluster: string;
    topic: string;
    change: boolean;
    ifCount: number | null;
} | null;
/**
 * @param {string} armor
 * @param {Uint8Array} writer
 * @returns {Uint8Array | null} the Ed25519 signature, or null unless this is exactly how ssh-keygen writes one by that key
 */
export declare function parseArmor(armor: string, writer: Uint8Array): Uint8Array | null;
/** @param {Uint8Array} message */
export declare const signedBytes: (message: Uint8Array) => Uint8Array<ArrayBufferLike>;
/**
 * Is Ed25519 by ZIP 215. The library's verify hashes the points encoded anew, and refuses keys of small order.
 * @type {(writer: Uint8Array, message: Uint8Array, signature: Uint8Array) => boolean}
 */
export declare function writerSigned(writer: Uint8Array<ArrayBufferLike>, message: Uint8Array<ArrayBufferLike>, signature: Uint8Array<ArrayBufferLike>): boolean;
