// Private key files: those of OpenSSH (PROTOCOL.key in its source), and PKCS #8 (RFC 8410, section 7). No error repeats the input.

import { ed25519 } from "@noble/curves/ed25519.js";
import { fromBase64, join, none, same, toBase64, toHex, view } from "../bytes.js";
import { strings } from "../entry.js";
import { asBytes, hasPrivateKey, textOf } from "../text.js";
import { random } from "./ids.js";

export const seedSize = 32;
const keyType = "ssh-ed25519", magic = "openssh-key-v1\0";
const otherType = "writers have Ed25519 keys that are not on a security token";

/** How a file without a passphrase begins, and the number of keys that follows. */
const head = join(magic, strings("none", "none", none)), oneKey = Uint8Array.of(0, 0, 0, 1);

/** @param {Uint8Array} data */
function seedOfOpenSSH(data) {
  if (!same(data.subarray(0, magic.length), join(magic))) throw new TypeError("this OpenSSH private key is damaged");
  if (!same(data.subarray(0, head.length), head)) throw new TypeError("this key has a passphrase: ssh-keygen -p removes it from a copy");
  let at = head.length + oneKey.length;
  if (!same(data.subarray(head.length, at), oneKey)) throw new TypeError("this file has several private keys, or is damaged");
  const next = () => {
    const size = at + 4 <= data.length ? view(data).getUint32(at) : 0;
    return data.subarray((at += 4), (at += size));
  };
  const named = next();
  at += 12; // the size of the private part, and two numbers that check a passphrase
  const [type, , pair] = [next(), next(), next()], seed = pair.subarray(0, seedSize);
  const other = /^(sk-)?(ssh-(ed25519|rsa|dss)|ecdsa)/.exec(new TextDecoder().decode(type))?.[0] ?? keyType;
  if (other !== keyType) throw new TypeError(`this key has the type ${other}: ${otherType}`);
  if (pair.length !== 2 * seedSize || !same(named, strings(type, ed25519.getPublicKey(seed)))) throw new TypeError("this OpenSSH private key is damaged");
  return seed;
}

/** A sequence with the version, the algorithm and the seed. Attributes and the public key can follow. */
const pkcs8 = /^30(?:81)?..02010[01]300506032b657004220420(.{64})/;

/** @param {Uint8Array} data */
function seedOfPKCS8(data) {
  const [matched] = pkcs8.exec(toHex(data.subarray(0, 64))) ?? [];
  if (!matched) throw new TypeError(`this key of PKCS #8 is damaged, or has another type: ${otherType}`);
  const lengthAt = data[1] === 0x81 ? 2 : 1;
  if (data.length !== lengthAt + 1 + data[lengthAt]) throw new TypeError("this file has several private keys, or is damaged");
  return data.subarray(matched.length / 2 - seedSize, matched.length / 2);
}

/** @param {string} text that has no private key in PEM */
function formOf(text) {
  if (text.includes("PuTTY-User-Key-File")) return "this is a key of PuTTY: puttygen exports it for OpenSSH";
  if (/(ssh|ecdsa)-\S{1,40} AAAA|BEGIN (SSH2 )?PUBLIC KEY/.test(text)) return "this is a public key: pass the private one, which is the file without .pub";
  if (text.includes("PRIVATE KEY-----")) return "this private key lacks its first or last line";
  if (hasPrivateKey(text)) return "this is a private key in bare base64: pass its file, with the lines BEGIN and END";
  if (/^\s*\{/.test(text)) return "this is JSON, such as a JWK: export the key as PKCS #8";
  return "this is not the content of a private key file of OpenSSH or PKCS #8. For a path, read the file first; for 32 raw bytes, call new Signer";
}

/**
 * @param {unknown} file its text or bytes
 * @returns {Uint8Array} the seed of its only key
 * @throws {TypeError}
 */
export function parseKeyFile(file) {
  const bytes = asBytes(file);
  if (bytes && bytes[0] === 0x30 && bytes.includes(0)) return seedOfPKCS8(bytes); // DER, as WebCrypto exports it
  if (!bytes && typeof file !== "string") throw new TypeError("a private key is text or bytes: export a CryptoKey, KeyObject or JWK as PKCS #8");
  const text = textOf(file, "the key").replace(/\\[rn]/g, "\n"); // as in a variable of the environment
  if (text.split(/BEGIN [A-Z ]{0,20}PRIVATE KEY/, 3).length > 2) throw new TypeError("this file has several private keys: pass one");
  const [, kind, body] = /-----BEGIN ([A-Z ]{0,20})PRIVATE KEY-----([^]*?)-----END \1PRIVATE KEY-----/.exec(text) ?? [];
  if (body === undefined) throw new TypeError(formOf(text));
  if (kind === "ENCRYPTED ") throw new TypeError("this key of PKCS #8 has a passphrase: openssl pkey removes it from a copy");
  const data = fromBase64(body.replace(/\s/g, "")) ?? none;
  if (kind === "OPENSSH ") return seedOfOpenSSH(data);
  if (kind === "") return seedOfPKCS8(data);
  throw new TypeError(`this key has another type, such as RSA or EC: ${otherType}`);
}

/**
 * Returns the file that ssh-keygen would write.
 * @param {Uint8Array} seed
 */
export function keyFile(seed) {
  const key = ed25519.getPublicKey(seed), check = random(4), part = join(check, check, strings(keyType, key, join(seed, key), none));
  const padding = Uint8Array.from({ length: -part.length & 7 }, (_, i) => i + 1);
  const body = toBase64(join(head, oneKey, strings(strings(keyType, key), join(part, padding)))).replace(/.{1,70}/g, "$&\n");
  return `-----BEGIN OPENSSH PRIVATE KEY-----\n${body}-----END OPENSSH PRIVATE KEY-----\n`;
}
