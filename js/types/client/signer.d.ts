// @ts-nocheck
/**
 * Checks a signer before anything is sent.
 * @param {Writer} given
 * @throws {TypeError}
 */
export function openSigner(given: Writer): Promise<{
    key: {
        text: string;
        bytes: Uint8Array<ArrayBufferLike>;
    };
    sign: (call: import("./http.js").Call, message: Uint8Array) => Promise<Uint8Array>;
}>;
/** Signer has an Ed25519 key. Anything with its publicKey and sign can take its place, and that sign may be asynchronous. */
export class Signer {
    static generate(...args: any[]): Signer;
    /**
     * @param {string | Bytes} file as ssh-keygen -t ed25519 or abad topic keygen writes it, or in PKCS #8
     * @throws {TypeError}
     */
    static parse(file: string | Bytes, ...args: any[]): Signer;
    /**
     * @param {Bytes} seed 32 secret bytes
     * @throws {TypeError}
     */
    constructor(seed: Bytes, ...args: any[]);
    /** Like "ssh-ed25519 AAAA...". */
    publicKey: string;
    /** Returns the text of a private key file. Keep it secret. */
    export(...args: any[]): string;
    /** @param {Uint8Array} data */
    sign(data: Uint8Array, ...args: any[]): Uint8Array<ArrayBufferLike>;
    #private;
}
export type Bytes = Uint8Array | ArrayBuffer;
/**
 * like a Signer
 */
export type Writer = {
    publicKey: string | Bytes | CryptoKey;
    sign: (data: Uint8Array) => Bytes | Promise<Bytes>;
} | CryptoKeyPair;
export type OpenSigner = Awaited<ReturnType<typeof openSigner>>;
