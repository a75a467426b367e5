// @ts-nocheck
/**
 * @param {string} text "ssh-ed25519 AAAA...", without a comment
 * @returns {Uint8Array | null} null if it is anything else
 */
export function parseKey(text: string): Uint8Array | null;
/**
 * @param {unknown} given one key, as a .pub file or another form of pubfile.js has it
 * @throws {TypeError}
 */
export function writerKey(given: unknown): {
    text: string;
    bytes: Uint8Array<ArrayBufferLike>;
};
/**
 * @param {string | Uint8Array | ArrayBuffer} key like "ssh-ed25519 AAAA..."
 * @returns {string} what ssh-keygen -l prints for it
 * @throws {TypeError}
 */
export function fingerprint(key: string | Uint8Array | ArrayBuffer, ...args: any[]): string;
/**
 * @param {string} header with its empty line
 * @returns {{cluster: string, topic: string, change: boolean, ifCount: number | null} | null} null if it is malformed. The caller checks the name
 */
export function parseHeader(header: string): {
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
export function parseArmor(armor: string, writer: Uint8Array): Uint8Array | null;
export function writerSigned(writer: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean;
export function strings(...parts: Part[]): Uint8Array<ArrayBufferLike>;
export function keyText(key: Uint8Array): string;
/** The key of 32 zeros, which stands for none. */
export const noKey: string;
export function isName(name: string): boolean;
export function policyText(policy: Policy | null): string;
export function isPolicy({ owner, writers, anybody }: Policy): boolean;
export function signedBytes(message: Uint8Array): Uint8Array<ArrayBufferLike>;
export type Part = import("./bytes.js").Part;
/**
 * with keys like "ssh-ed25519 AAAA..."
 */
export type Policy = {
    owner: string;
    writers: string[];
    anybody: boolean;
};
