// The keys of writers, in the files of OpenSSH (PROTOCOL.key in its source).

import { ed25519 } from "@noble/curves/ed25519.js";
import { fromBase64, join, none, same, toBase64, view } from "../bytes.js";
import { keyText, strings } from "../entry.js";
import { textOf } from "./cluster.js";
import { random } from "./ids.js";

const keyType = "ssh-ed25519", magic = "openssh-key-v1\0", keySize = 32;
const begin = "-----BEGIN OPENSSH PRIVATE KEY-----", end = "-----END OPENSSH PRIVATE KEY-----";
const maxFile = 64 << 10;

/** How a file without a passphrase and with one key begins. */
const head = join(magic, strings("none", "none", none), Uint8Array.of(0, 0, 0, 1));

/** Signer has an Ed25519 key. Anything with its publicKey and sign can take its place, and that sign may be asynchronous. */
export class Signer {
  #seed;
  #public;

  /** @param {Uint8Array} seed 32 secret bytes */
  constructor(seed) {
    this.#seed = Uint8Array.from(seed);
    this.#public = ed25519.getPublicKey(this.#seed);
    /** Like "ssh-ed25519 AAAA...". */
    this.publicKey = keyText(this.#public);
  }

  static generate() {
    return new Signer(random(keySize));
  }

  /**
   * @param {string | Uint8Array} file as ssh-keygen -t ed25519 or abad topic keygen writes it
   * @throws {TypeError}
   */
  static parse(file) {
    const text = file.length <= maxFile ? textOf(file) : "", data = fromBase64(text.split(begin)[1]?.split(end)[0].replace(/\s/g, "") ?? "") ?? none;
    if (!same(data.subarray(0, magic.length), join(magic))) throw new TypeError("this is not the text of an OpenSSH private key");
    if (!same(data.subarray(0, head.length), head)) throw new TypeError("this key has a passphrase: ssh-keygen -p removes it from a copy");
    let at = head.length;
    const next = () => {
      const size = at + 4 <= data.length ? view(data).getUint32(at) : 0;
      return data.subarray((at += 4), (at += size));
    };
    const named = next();
    at += 12; // the size of the private part, and two numbers that check a passphrase
    const [type, , pair] = [next(), next(), next()], signer = same(type, join(keyType)) && pair.length === 2 * keySize && new Signer(pair.subarray(0, keySize));
    if (!signer || !same(named, strings(keyType, signer.#public))) throw new TypeError("this key is damaged, or is not of the type ssh-ed25519");
    return signer;
  }

  /** Returns the text of a private key file. Keep it secret. */
  export() {
    const check = random(4), part = join(check, check, strings(keyType, this.#public, join(this.#seed, this.#public), none));
    const padding = Uint8Array.from({ length: -part.length & 7 }, (_, i) => i + 1);
    return `${begin}\n${toBase64(join(head, strings(strings(keyType, this.#public), join(part, padding)))).replace(/.{1,70}/g, "$&\n")}${end}\n`;
  }

  /** @param {Uint8Array} data */
  sign(data) {
    return ed25519.sign(data, this.#seed);
  }
}
