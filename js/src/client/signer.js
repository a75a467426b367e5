// The keys of writers, and how a call gets their signatures.

import { ed25519 } from "@noble/curves/ed25519.js";
import { atMost } from "../arguments.js";
import { keyText, signedBytes, writerKey, writerSigned } from "../entry.js";
import { asBytes } from "../text.js";
import { Refused } from "./errors.js";
import { random } from "./ids.js";
import { keyFile, parseKeyFile, seedSize } from "./keyfile.js";

const keySize = 32, signatureSize = 64;

/**
 * @typedef {Uint8Array | ArrayBuffer} Bytes
 * @typedef {{publicKey: string | Bytes | CryptoKey, sign: (data: Uint8Array) => Bytes | Promise<Bytes>} | CryptoKeyPair} Writer like a Signer
 */

/** @param {unknown} item */
const isByte = (item) => typeof item === "number" && (item & 0xff) === item;

/** Signer has an Ed25519 key. Anything with its publicKey and sign can take its place, and that sign may be asynchronous. */
export class Signer {
  #seed;

  /**
   * @param {Bytes} seed 32 secret bytes
   * @throws {TypeError}
   */
  constructor(seed) {
    atMost(arguments, 1);
    const bytes = Array.isArray(seed) && [...seed].every(isByte) ? seed : asBytes(seed);
    if (bytes?.length !== seedSize) throw new TypeError("new Signer takes 32 secret bytes, and no text: Signer.parse reads a key file");
    this.#seed = Uint8Array.from(bytes);
    /** Like "ssh-ed25519 AAAA...". */
    this.publicKey = keyText(ed25519.getPublicKey(this.#seed));
  }

  static generate() {
    atMost(arguments, 0);
    return new Signer(random(seedSize));
  }

  /**
   * @param {string | Bytes} file as ssh-keygen -t ed25519 or abad topic keygen writes it, or in PKCS #8
   * @throws {TypeError}
   */
  static parse(file) {
    atMost(arguments, 1);
    return new Signer(parseKeyFile(file));
  }

  /** Returns the text of a private key file. Keep it secret. */
  export() {
    atMost(arguments, 0);
    return keyFile(this.#seed);
  }

  /** @param {Uint8Array} data */
  sign(data) {
    atMost(arguments, 1);
    const message = typeof data === "string" ? data : asBytes(data); // a string is hexadecimal
    if (message === null || (typeof message === "string" && !/^([0-9a-f]{2})*$/i.test(message))) throw new TypeError("sign takes bytes");
    return ed25519.sign(message, this.#seed);
  }
}

/** @type {(key: unknown, type: string) => key is CryptoKey} */
function isCryptoKey(key, type) {
  const { algorithm, type: given } = Object(key);
  if (algorithm && algorithm.name !== "Ed25519") throw new TypeError("the signer's CryptoKey is not an Ed25519 key");
  return Boolean(algorithm) && given === type;
}

/**
 * Checks a signer before anything is sent.
 * @param {Writer} given
 * @throws {TypeError}
 */
export async function openSigner(given) {
  const signer = Object(given), { publicKey, privateKey } = signer;
  if (!publicKey || (typeof signer.sign !== "function" && !isCryptoKey(privateKey, "private"))) {
    throw new TypeError("a signer is a Signer, a CryptoKeyPair, or an object with publicKey and sign: Signer.parse reads a key file");
  }
  // Raw bytes are safe here: if they are a private key by mistake, the signature does not match, and nothing is sent.
  const bytes = asBytes(isCryptoKey(publicKey, "public") ? await crypto.subtle.exportKey("raw", publicKey) : publicKey);
  const key = writerKey(bytes?.length === keySize ? keyText(bytes) : publicKey);

  /** @param {Uint8Array} data */
  const ask = async (data) => (typeof signer.sign === "function" ? signer.sign(data) : crypto.subtle.sign("Ed25519", privateKey, /** @type {BufferSource} */ (data)));

  /** @type {(call: import("./http.js").Call, message: Uint8Array) => Promise<Uint8Array>} */
  async function sign(call, message) {
    const got = call.left > 0 && (await call.wait(Infinity, ask(signedBytes(message))));
    if (call.signal?.aborted) throw call.signal.reason;
    if (!got) throw new Refused("the signer has not signed in time, so nothing was sent", { status: 0, code: "unreachable" });
    const signature = asBytes(got.value);
    if (signature?.length !== signatureSize) throw new TypeError("the signer's sign did not return the 64 bytes of an Ed25519 signature, as a Uint8Array or an ArrayBuffer");
    if (signer.sign !== Signer.prototype.sign && !writerSigned(key.bytes, message, signature)) {
      throw new TypeError("the signer's sign returned a signature that does not match its publicKey and the data");
    }
    return signature;
  }
  return { key, sign };
}

/** @typedef {Awaited<ReturnType<typeof openSigner>>} OpenSigner */
