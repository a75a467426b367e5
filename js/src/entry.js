// Signed entries and the keys of their writers: docs/proofs.md, "A signed entry".

import { ed25519 } from "@noble/curves/ed25519.js";
import { bytesToNumberLE } from "@noble/curves/utils.js";
import { sha512 } from "@noble/hashes/sha2.js";
import { atMost } from "./arguments.js";
import { fromBase64, hash, join, none, toBase64, view } from "./bytes.js";
import { publicKeys } from "./pubfile.js";

/** @typedef {import("./bytes.js").Part} Part */
/** @typedef {{owner: string, writers: string[], anybody: boolean}} Policy with keys like "ssh-ed25519 AAAA..." */

const keyType = "ssh-ed25519", namespace = "abad-entry", hashName = "sha512";
const armorBegin = "-----BEGIN SSH SIGNATURE-----\n", armorEnd = "-----END SSH SIGNATURE-----\n";
const keySize = 32, signatureSize = 64, maxName = 255, maxWriters = 100;
const maxArmor = 512; // it has 298 characters

/** @param {Part[]} parts become strings of RFC 4251, section 5 */
export const strings = (...parts) => join(...parts.flatMap((part) => {
  const bytes = join(part), size = new Uint8Array(4);
  view(size).setUint32(0, bytes.length);
  return [size, bytes];
}));

/** @param {Uint8Array} key */
export const keyText = (key) => `${keyType} ${toBase64(strings(keyType, key))}`;

/** The key of 32 zeros, which stands for none. */
export const noKey = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI" + "A".repeat(43);

/**
 * @param {string} text "ssh-ed25519 AAAA...", without a comment
 * @returns {Uint8Array | null} null if it is anything else
 */
export function parseKey(text) {
  const key = text.length === noKey.length ? fromBase64(text.slice(keyType.length + 1))?.slice(-keySize) : null;
  return key && keyText(key) === text ? key : null;
}

/**
 * @param {unknown} given one key, as a .pub file or another form of pubfile.js has it
 * @throws {TypeError}
 */
export function writerKey(given) {
  const plain = typeof given === "string" && parseKey(given);
  if (plain) return { text: given, bytes: plain };
  const [bytes, ...others] = publicKeys(given), text = keyText(bytes);
  if (others.some((other) => keyText(other) !== text)) throw new TypeError("this has several keys, where one is needed");
  return { text, bytes };
}

/**
 * @param {string | Uint8Array | ArrayBuffer} key like "ssh-ed25519 AAAA..."
 * @returns {string} what ssh-keygen -l prints for it
 * @throws {TypeError}
 */
export function fingerprint(key) {
  atMost(arguments, 1);
  return "SHA256:" + toBase64(hash(strings(keyType, writerKey(key).bytes))).replace("=", "");
}

/** @param {string} name */
export const isName = (name) => name.length <= maxName && name.split("/").every((part) => /^[a-z0-9._@:+-]+$/.test(part) && part !== "." && part !== "..");

/** @param {Policy | null} policy */
export const policyText = (policy) =>
  policy ? `owner ${policy.owner}\n` + [...policy.writers, ...(policy.anybody ? ["anybody"] : [])].map((writer) => `writer ${writer}\n`).join("") : "";

/** @param {Policy} policy */
export const isPolicy = ({ owner, writers, anybody }) => owner !== noKey && writers.length <= (anybody ? 0 : maxWriters);

const headerLines = /^abad-entry\/v1\ncluster ([0-9a-f]{64})\ntopic (.{1,255})\nnonce [\w-]{1,64}\n(?:if-(count|version) (0|[1-9]\d{0,15})\n)?\n$/;

/**
 * @param {string} header with its empty line
 * @returns {{cluster: string, topic: string, change: boolean, ifCount: number | null} | null} null if it is malformed. The caller checks the name
 */
export function parseHeader(header) {
  const [, cluster, topic, condition, number = "0"] = headerLines.exec(header) ?? [];
  if (!cluster || !Number.isSafeInteger(Number(number))) return null;
  return { cluster, topic, change: condition === "version", ifCount: condition === "count" ? Number(number) : null };
}

/**
 * @param {string} armor
 * @param {Uint8Array} writer
 * @returns {Uint8Array | null} the Ed25519 signature, or null unless this is exactly how ssh-keygen writes one by that key
 */
export function parseArmor(armor, writer) {
  const signature = armor.length <= maxArmor && fromBase64(armor.slice(armorBegin.length, -armorEnd.length).replaceAll("\n", ""))?.slice(-signatureSize);
  if (!signature || signature.length !== signatureSize) return null;
  const blob = join("SSHSIG\0\0\0\x01", strings(strings(keyType, writer), namespace, none, hashName, strings(keyType, signature)));
  return armor === armorBegin + toBase64(blob).replace(/.{1,70}/g, "$&\n") + armorEnd ? signature : null;
}

/** @param {Uint8Array} message */
export const signedBytes = (message) => join("SSHSIG", strings(namespace, none, hashName, sha512(message)));

/**
 * Is Ed25519 by ZIP 215. The library's verify hashes the points encoded anew, and refuses keys of small order.
 * @type {(writer: Uint8Array, message: Uint8Array, signature: Uint8Array) => boolean}
 */
export function writerSigned(writer, message, signature) {
  const { Point } = ed25519, r = signature.subarray(0, 32), s = bytesToNumberLE(signature.subarray(32));
  const k = Point.Fn.create(bytesToNumberLE(sha512(join(r, writer, signedBytes(message)))));
  try {
    return Point.BASE.multiplyUnsafe(s).subtract(Point.fromBytes(writer, true).multiplyUnsafe(k)).subtract(Point.fromBytes(r, true)).isSmallOrder();
  } catch {
    return false; // no point, or S is not reduced
  }
}
