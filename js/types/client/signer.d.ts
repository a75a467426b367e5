// @ts-nocheck
/** Signer has an Ed25519 key. Anything with its publicKey and sign can take its place, and that sign may be asynchronous. */
export class Signer {
    static generate(): Signer;
    /**
     * @param {string | Uint8Array} file as ssh-keygen -t ed25519 or abad topic keygen writes it
     * @throws {TypeError}
     */
    static parse(file: string | Uint8Array): Signer;
    /** @param {Uint8Array} seed 32 secret bytes */
    constructor(seed: Uint8Array);
    /** Like "ssh-ed25519 AAAA...". */
    publicKey: string;
    /** Returns the text of a private key file. Keep it secret. */
    export(): string;
    /** @param {Uint8Array} data */
    sign(data: Uint8Array): Uint8Array<ArrayBufferLike>;
    #private;
}
