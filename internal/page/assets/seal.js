// Sealing in the browser, in the formats of the Go package seal. Keys, ids and signatures are hexadecimal. What is
// sealed is a Uint8Array, and so is a text, but a string will do for one.
//
// Whoever gives you a wrong key can read the text: take it from a source that you trust, or from f+1 hosts.

import { g1, g2, generator, pair, pairing, randomScalar } from "./bls.js";
import { hashToG1, join, sha256 } from "./bls-hash.js";

// canSeal is false on a page that came by plain HTTP from another machine: browsers keep their cryptography from it.
export const canSeal = Boolean(globalThis.crypto?.subtle);

// Shut says why there is no text. Its reason is "malformed", "forged" or "garbled".
export class Shut extends Error {
  constructor(reason) {
    super({ malformed: "it is cut short, or has a length that nothing sealed has", forged: "its signature is wrong", garbled: "it does not decrypt" }[reason]);
    this.reason = reason;
  }
}

const tag = "BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_";
const valuePrefix = "abad/sealed/v1", envelopePrefix = "abad/envelope/v1";
const keyIDSize = 8, idSize = 16, senderSize = 32, capsuleSize = 96, tagSize = 16, signatureSize = 64;
const leastPadded = 64, endMark = 0x80;

const same = (a, b) => a.length === b.length && a.every((byte, i) => byte === b[i]);
const padded = (length) => Math.max(leastPadded, 2 ** (32 - Math.clz32(length)));

// fromHex returns no bytes for what is not hexadecimal.
const fromHex = (text) => Uint8Array.from(typeof text === "string" && /^([0-9a-f]{2})+$/i.test(text) ? text.match(/../g) : [], (digits) => parseInt(digits, 16));

function needCrypto() {
  if (!canSeal) throw new Error("a browser seals and opens only on a page that came by HTTPS, or from this machine");
}

// The last key, since to check one is a fifth of the work.
let known;

async function keyOf(keyHex) {
  needCrypto();
  if (known && known.keyHex === keyHex) return known;
  const bytes = fromHex(keyHex), point = g2.decode(bytes);
  if (!point) throw new Error("this is not the key of a cluster");
  return (known = { keyHex, point, id: (await sha256(bytes)).subarray(0, keyIDSize) });
}

const attested = async ({ topic, value }) => join("abad/attested/v1", await sha256(topic), await sha256(value));

// gcm encrypts or decrypts the one text of a capsule, so the nonce can be zero. head ends with the capsule.
async function gcm(use, head, paired, owner, data) {
  const secret = await crypto.subtle.importKey("raw", await sha256("abad/kem/v1", head.subarray(-capsuleSize), paired), "AES-GCM", false, [use]);
  return new Uint8Array(await crypto.subtle[use]({ name: "AES-GCM", iv: new Uint8Array(12), additionalData: join(head, owner) }, secret, data));
}

// lock appends to head a capsule for the message, and the encrypted text.
async function lock(head, key, message, owner, text) {
  const r = randomScalar();
  head = join(head, g2.encode(g2.multiply(generator, r)));
  const bytes = join(text), plain = new Uint8Array(padded(bytes.length));
  plain.set(bytes);
  plain[bytes.length] = endMark;
  return join(head, await gcm("encrypt", head, pair(g1.multiply(await hashToG1(message, tag), r), key.point), owner, plain));
}

// checkForm throws unless data begins with the prefix, and lock can have made it of a head of this size.
function checkForm(data, prefix, headSize) {
  needCrypto();
  const size = data.length - headSize - capsuleSize - tagSize;
  if (!same(data.subarray(0, prefix.length), join(prefix)) || size < leastPadded || size !== padded(size - 1)) throw new Shut("malformed");
}

async function unlock(data, headSize, signatureHex, owner) {
  const head = data.subarray(0, headSize + capsuleSize), capsule = g2.decode(head.subarray(headSize)), signature = g1.decode(fromHex(signatureHex));
  if (!capsule || !signature) throw new Shut("garbled");
  const plain = await gcm("decrypt", head, pair(signature, capsule), owner, data.subarray(head.length)).catch(() => []);
  const end = plain.findLastIndex((byte) => byte !== 0);
  if (plain[end] !== endMark) throw new Shut("garbled");
  return plain.slice(0, end);
}

// sealValue is seal.New. The result must be submitted under this id, which has 16 bytes.
export async function sealValue(keyHex, idHex, text) {
  const key = await keyOf(keyHex), id = fromHex(idHex);
  if (id.length !== idSize) throw new Error("an id has 32 hexadecimal digits");
  const once = await crypto.subtle.generateKey("Ed25519", false, ["sign", "verify"]);
  const sender = new Uint8Array(await crypto.subtle.exportKey("raw", once.publicKey));
  const data = await lock(join(valuePrefix, key.id, id, sender), key, join("abad/opened/v1", sender), "", text);
  return join(data, new Uint8Array(await crypto.subtle.sign("Ed25519", once.privateKey, data)));
}

// openValue returns the text of a sealed value, or throws Shut. It checks neither under which id the value stands,
// nor the opening: a sender can make a value that a wrong one opens.
export async function openValue(payload, openingHex) {
  const headSize = valuePrefix.length + keyIDSize + idSize + senderSize, data = payload.subarray(0, -signatureSize);
  checkForm(data, valuePrefix, headSize);
  const signed = await crypto.subtle.importKey("raw", data.subarray(headSize - senderSize, headSize), "Ed25519", false, ["verify"])
    .then((sender) => crypto.subtle.verify("Ed25519", sender, payload.subarray(data.length), data));
  if (!signed) throw new Shut("forged");
  return unlock(data, headSize, openingHex, "");
}

// sealTo is seal.To. The statement is {topic, value}.
export async function sealTo(keyHex, statement, owner, text) {
  const key = await keyOf(keyHex);
  return lock(join(envelopePrefix, key.id), key, await attested(statement), owner, text);
}

/**
 * Is for proofs about what a statement opens, like Tx.Lock of package app.
 * @param {string} keyHex
 * @param {{topic: string, value: string | Uint8Array}} statement
 * @returns {Promise<{key: Uint8Array, message: Uint8Array, pairing: bigint[][]}>} the key, what it will sign, and the pairing of the two
 */
export async function lockOf(keyHex, statement) {
  const key = await keyOf(keyHex), message = await attested(statement);
  return { key: fromHex(keyHex), message, pairing: pairing(await hashToG1(message, tag), key.point) };
}

// openEnvelope returns the text, or throws Shut. Ask certifies first, for the reason that openValue gives.
export async function openEnvelope(envelope, certificateHex, owner) {
  const headSize = envelopePrefix.length + keyIDSize;
  checkForm(envelope, envelopePrefix, headSize);
  return unlock(envelope, headSize, certificateHex, owner);
}

// certifies reports whether the certificate is the key's signature on the statement.
export async function certifies(keyHex, statement, certificateHex) {
  const key = await keyOf(keyHex), signature = g1.decode(fromHex(certificateHex));
  return signature !== null && same(pair(signature, generator), pair(await hashToG1(await attested(statement), tag), key.point));
}
