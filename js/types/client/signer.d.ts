// @ts-nocheck
export type Bytes = Uint8Array | ArrayBuffer;
export type Writer = {
    publicKey: string | Bytes | CryptoKey;
    sign: (data: Uint8Array) => Bytes | Promise<Bytes>;
} | CryptoKeyPair;
/** Signer has an Ed25519 key. Anything with its publicKey and sign can take its place, and that sign may be asynchronous. */
export declare class Signer {
    #private;
    /** Like "ssh-ed25519 AAAA...". */
    publicKey: string;
    /**
     * @param {Bytes} seed 32 secret bytes
     * @throws {TypeError}
     */
    constructor(seed: Bytes);
    static generate(): Signer;
    /**
     * @param {string | Bytes} file as ssh-keygen -t ed25519 or abad topic keygen writes it, or in PKCS #8
     * @throws {TypeError}
     */
    static parse(file: string | Bytes): Signer;
    /** Returns the text of a private key file. Keep it secret. */
    export(): string;
    /** @param {Uint8Array} data */
    sign(data: Uint8Array): Uint8Array<ArrayBufferLike>;
}
/**
 * Checks a signer before anything is sent.
 * @param {Writer} given
 * @throws {TypeError}
 */
export declare function openSigner(given: Writer): Promise<{
    key: {
        text: string;
        bytes: Uint8Array<ArrayBufferLike>;
    };
    sign: (call: import("./http.js").Call, message: Uint8Array) => Promise<Uint8Array>;
}>;
export type OpenSigner = Awaited<ReturnType<typeof openSigner>>;
/** @typedef {Awaited<ReturnType<typeof openSigner>>} OpenSigner */
