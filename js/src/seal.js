// Sealed values and envelopes (threshold encryption): docs/sealed.md, "Formats". Keys, ids and signatures are hexadecimal.

import { gcm } from "@noble/ciphers/aes.js";
import { bls12_381 } from "@noble/curves/bls12-381.js";
import { ed25519 } from "@noble/curves/ed25519.js";
import { bytesToNumberLE } from "@noble/curves/utils.js";
import { sha512 } from "@noble/hashes/sha2.js";
import { atMost } from "./arguments.js";
import { idSize } from "./batch.js";
import { decodeG1, decodeG2, encodePairing, hashToG1, multiplyBlinded, randomScalar, trustedKey } from "./bls.js";
import { fromHex, hash, join, none, same } from "./bytes.js";
import { attestedMessage } from "./signed.js";

/** @typedef {import("./bytes.js").Part} Part */
/** @typedef {import("./bls.js").Key} Key */
/** @typedef {import("./signed.js").Statement} Statement */

const valuePrefix = "abad/sealed/v1", envelopePrefix = "abad/envelope/v1";
const keyIDSize = 8, senderSize = 32, capsuleSize = 96, tagSize = 16, signatureSize = 64;
const leastPadded = 64, endMark = 0x80;

const reasons = { malformed: "it is cut short, or has a length that nothing sealed has", forged: "its signature is wrong", garbled: "it does not decrypt" };

/** Shut says why there is no text. */
export class Shut extends Error {
  name = "Shut";

  /** @param {keyof typeof reasons} reason */
  constructor(reason) {
    super(reasons[reason]);
    this.reason = reason;
  }
}

/** @param {Key} key */
export const keyID = (key) => hash(key.bytes).subarray(0, keyIDSize);

/** @param {number} length of a text */
const padded = (length) => Math.max(leastPadded, 2 ** (32 - Math.clz32(length)));

/** @param {Uint8Array} sender */
const openedMessage = (sender) => join("abad/opened/v1", sender);

/**
 * A capsule has one text, so the nonce can be zero.
 * @param {Uint8Array} head ends with the capsule
 * @param {import("./bls.js").PointG1} g1
 * @param {import("./bls.js").PointG2} g2
 * @param {Part} owner
 */
const cipher = (head, g1, g2, owner) => gcm(hash("abad/kem/v1", head.subarray(-capsuleSize), encodePairing(bls12_381.pairing(g1, g2))), new Uint8Array(12), join(head, owner));

/**
 * Appends to head a capsule for the message, and the encrypted text.
 * @type {(head: Uint8Array, key: Key, message: Uint8Array, owner: Part, text: Part) => Uint8Array}
 */
function lock(head, key, message, owner, text) {
  const r = randomScalar(), bytes = join(text), plain = new Uint8Array(padded(bytes.length));
  plain.set(bytes);
  plain[bytes.length] = endMark;
  head = join(head, multiplyBlinded(bls12_381.G2.Point.BASE, r).toBytes(true));
  return join(head, cipher(head, multiplyBlinded(hashToG1(message), r), key.point, owner).encrypt(plain));
}

/**
 * Throws unless data begins with the prefix, and lock can have made it of a head of this size.
 * @type {(data: Uint8Array, prefix: string, headSize: number) => void}
 */
function checkForm(data, prefix, headSize) {
  const size = data.length - headSize - capsuleSize - tagSize;
  if (!same(data.subarray(0, prefix.length), join(prefix)) || size < leastPadded || size !== padded(size - 1)) throw new Shut("malformed");
}

/** @type {(data: Uint8Array, headSize: number, signature: Uint8Array, owner: Part) => Uint8Array} */
function unlock(data, headSize, signature, owner) {
  // A copy, since the library changes a Buffer of Node.js that it decodes.
  const head = join(data.subarray(0, headSize + capsuleSize)), capsule = decodeG2(head.subarray(headSize)), point = decodeG1(signature);
  if (!capsule || !point) throw new Shut("garbled");
  let plain;
  try {
    plain = cipher(head, point, capsule, owner).decrypt(data.subarray(head.length));
  } catch {
    throw new Shut("garbled");
  }
  const end = plain.findLastIndex((byte) => byte !== 0);
  if (plain[end] !== endMark) throw new Shut("garbled");
  return plain.slice(0, end);
}

/**
 * Is Ed25519 without the cofactor. The library's verify multiplies by it, and so would take values that nodes leave shut.
 * @type {(sender: Uint8Array, data: Uint8Array, signature: Uint8Array) => boolean}
 */
function senderSigned(sender, data, signature) {
  const { Point } = ed25519, r = signature.subarray(0, 32), k = Point.Fn.create(bytesToNumberLE(sha512(join(r, sender, data))));
  try {
    return same(Point.BASE.multiplyUnsafe(bytesToNumberLE(signature.subarray(32))).subtract(Point.fromBytes(join(sender), true).multiplyUnsafe(k)).toBytes(), r);
  } catch {
    return false; // no point, or S is not reduced
  }
}

/**
 * @param {Uint8Array} payload
 * @throws {Shut}
 */
export function parseValue(payload) {
  const idAt = valuePrefix.length + keyIDSize, senderAt = idAt + idSize, headSize = senderAt + senderSize, data = payload.subarray(0, -signatureSize);
  checkForm(data, valuePrefix, headSize);
  const sender = data.subarray(senderAt, headSize);
  if (!senderSigned(sender, data, payload.subarray(data.length))) throw new Shut("forged");
  return {
    keyID: data.subarray(valuePrefix.length, idAt),
    id: data.subarray(idAt, senderAt),
    message: openedMessage(sender),
    /** @param {Uint8Array} opening */
    open: (opening) => unlock(data, headSize, opening, none),
  };
}

/**
 * Seals a text that the cluster opens when its place in the log is final. Submit the result under this id.
 * @param {string} key
 * @param {string} id of 16 bytes
 * @param {Part} text
 */
export function sealValue(key, id, text) {
  atMost(arguments, 3);
  const to = trustedKey(key), idBytes = fromHex(id);
  if (idBytes?.length !== idSize) throw new TypeError("an id has 32 hexadecimal digits");
  const once = ed25519.utils.randomSecretKey(), sender = ed25519.getPublicKey(once);
  const data = lock(join(valuePrefix, keyID(to), idBytes, sender), to, openedMessage(sender), none, text);
  return join(data, ed25519.sign(data, once));
}

/**
 * Unlike verifyText it checks neither the value's id nor the opening: a sender can make a value that a wrong one opens.
 * @param {Uint8Array} payload
 * @param {string} opening
 * @throws {Shut}
 */
export const openValue = (payload, opening) => parseValue(payload).open(fromHex(opening) ?? none);

/**
 * Makes an envelope, which the attestation of the statement opens.
 * @param {string} key
 * @param {Statement} statement
 * @param {Part} owner
 * @param {Part} text
 */
export function sealTo(key, statement, owner, text) {
  atMost(arguments, 4);
  const to = trustedKey(key);
  return lock(join(envelopePrefix, keyID(to)), to, attestedMessage(statement), owner, text);
}

/**
 * Ask certifies first, for the reason that openValue gives.
 * @param {Uint8Array} envelope
 * @param {string} certificate
 * @param {Part} owner
 * @throws {Shut}
 */
export function openEnvelope(envelope, certificate, owner) {
  atMost(arguments, 3);
  const headSize = envelopePrefix.length + keyIDSize;
  checkForm(envelope, envelopePrefix, headSize);
  return unlock(envelope, headSize, fromHex(certificate) ?? none, owner);
}

/**
 * Reports whether the certificate is the key's signature of the statement.
 * @param {string} key
 * @param {Statement} statement
 * @param {string} certificate
 */
export const certifies = (key, statement, certificate) => trustedKey(key).signed(attestedMessage(statement), fromHex(certificate) ?? none);

/**
 * Is for proofs about what a statement opens, like Tx.Lock of the Go package app.
 * @param {string} key
 * @param {Statement} statement
 * @returns the key, what it will sign, and the pairing of the two
 */
export function lockOf(key, statement) {
  const { bytes, point } = trustedKey(key), message = attestedMessage(statement);
  return { key: bytes.slice(), message, pairing: bls12_381.pairing(hashToG1(message), point) };
}
