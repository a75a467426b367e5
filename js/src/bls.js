// The cluster's signatures: BLS12-381, with signatures in G1 and keys in G2.

import { bls12_381 } from "@noble/curves/bls12-381.js";
import { bytesToNumberBE, numberToBytesBE } from "@noble/curves/utils.js";
import { randomBytes } from "@noble/hashes/utils.js";
import { fromHex, join, same, toHex } from "./bytes.js";

const { G1, G2, fields: { Fp12, Fr } } = bls12_381;
const tag = "BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_";
const fieldSize = 48;

/** @typedef {typeof G1.Point.BASE} PointG1 */
/** @typedef {typeof G2.Point.BASE} PointG2 */

/**
 * @template {{toBytes(compressed: boolean): Uint8Array, is0(): boolean, assertValidity(): void}} Point
 * @param {{fromBytes(bytes: Uint8Array): Point}} group
 * @param {Uint8Array} bytes
 * @returns {Point | null} null for the identity, and for all that is not the one encoding of a point of the subgroup
 */
function decode(group, bytes) {
  try {
    const point = group.fromBytes(bytes);
    point.assertValidity();
    // The library also takes uncompressed points, and coordinates that are not reduced.
    return !point.is0() && same(point.toBytes(true), bytes) ? point : null;
  } catch {
    return null;
  }
}

/** @param {Uint8Array} bytes */
export const decodeG1 = (bytes) => decode(G1.Point, bytes);

/** @param {Uint8Array} bytes */
export const decodeG2 = (bytes) => decode(G2.Point, bytes);

/** @param {Uint8Array} message */
export const hashToG1 = (message) => /** @type {PointG1} */ (G1.hashToCurve(message, { DST: tag }));

/** @param {typeof Fp12.ONE} pairing */
export const encodePairing = ({ c0, c1 }) => join(...[c1, c0].flatMap((c) => [c.c2, c.c1, c.c0]).flatMap((c) => [c.c1, c.c0]).map((n) => numberToBytesBE(n, fieldSize)));

/** @returns {bigint} from 1 to the order of the groups minus 1 */
export const randomScalar = () => (bytesToNumberBE(randomBytes(64)) % (Fr.ORDER - 1n)) + 1n;

/**
 * BigInt takes more time for some numbers than for others, so this multiplies by two random parts of the secret.
 * @template {{multiply(factor: bigint): Point, add(other: Point): Point}} Point
 * @param {Point} point
 * @param {bigint} secret
 */
export function multiplyBlinded(point, secret) {
  const mask = randomScalar();
  return point.multiply(mask).add(point.multiply(Fr.sub(secret, mask)));
}

export class Key {
  /**
   * @param {Uint8Array} bytes
   * @param {PointG2} point
   */
  constructor(bytes, point) {
    this.bytes = bytes;
    this.hex = toHex(bytes);
    this.point = point;
  }

  /** @param {Uint8Array | null} bytes */
  static from(bytes) {
    const point = bytes && decodeG2(bytes);
    return bytes && point && new Key(bytes, point);
  }

  /**
   * @param {Uint8Array} message
   * @param {Uint8Array} signature
   */
  signed(message, signature) {
    const point = decodeG1(signature);
    return point !== null && Fp12.eql(bls12_381.pairingBatch([{ g1: point.negate(), g2: G2.Point.BASE }, { g1: hashToG1(message), g2: this.point }]), Fp12.ONE);
  }
}

/** @type {Key | null} the last one, since callers seldom have two, and to decode one is a fifth of the work */
let known = null;

/**
 * @param {string} hex the key that the caller trusts; from a file, it may have a byte order mark and a line end
 * @throws {TypeError} since a bad key says nothing about a document
 */
export function trustedKey(hex) {
  if (!known || known.hex !== hex) {
    const bytes = fromHex(String(hex).trim());
    known = Key.from(bytes);
    if (!known) throw new TypeError("this is not the key of a cluster" + (bytes?.length === 96 ? "" : ", which is 192 hexadecimal digits and nothing else"));
  }
  return known;
}
