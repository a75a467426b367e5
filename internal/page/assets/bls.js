// The groups of BLS12-381 and their pairing, in the encodings of the Go package coin/bls12381.
//
// BigInt takes more time for some numbers than for others, so multiply blinds its factor.

import { p, mod, raise, fp2, fp12 } from "./bls-field.js";

const { add, sub, mul, scale, equal, zero, one } = fp2;

// seed is minus the number of which the curve is made.
export const seed = 0xd201000000010000n;
export const order = seed ** 4n - seed ** 2n + 1n;

const size = 48; // bytes of a number below p
const compressed = 0x80, atInfinity = 0x40, larger = 0x20; // flags in the first byte of a point

export const numberOf = (bytes) => bytes.reduce((n, byte) => (n << 8n) | BigInt(byte), 0n);
const bytesOf = (numbers) => Uint8Array.from(numbers.flatMap((n) => n.toString(16).padStart(2 * size, "0").match(/../g)), (pair) => parseInt(pair, 16));

/** @returns {bigint} a number from 1 to order - 1 */
export const randomScalar = () => (numberOf(crypto.getRandomValues(new Uint8Array(64))) % (order - 1n)) + 1n;

const isLarger = (y) => 2n * (y[1] || y[0]) > p; // than -y

// Group is on the curve y^2 = x^3 + b, over Fp (degree 1) or Fp2. A point is [X, Y, Z], which stands for X/Z and
// Y/Z. Both groups compute in Fp2, since zeros cost little.
class Group {
  constructor(degree, b) {
    this.degree = degree;
    this.b = b;
  }

  // add has no special cases (Renes, Costello and Batina, EUROCRYPT 2016, section 3.3).
  add = ([x1, y1, z1], [x2, y2, z2]) => {
    const b3 = scale(this.b, 3n), xx3 = scale(mul(x1, x2), 3n), yy = mul(y1, y2), bzz = mul(b3, mul(z1, z2));
    const xy = add(mul(x1, y2), mul(x2, y1)), yz = add(mul(y1, z2), mul(y2, z1)), bxz = mul(b3, add(mul(x1, z2), mul(x2, z1)));
    const plus = add(yy, bzz), minus = sub(yy, bzz);
    return [sub(mul(xy, minus), mul(yz, bxz)), add(mul(plus, minus), mul(xx3, bxz)), add(mul(yz, plus), mul(xx3, xy))];
  };

  /**
   * Multiplies by a secret below the order. It adds the products with two random parts of it, so the time says nothing of its bits.
   * @param {bigint[][]} point of the group
   * @param {bigint} factor
   * @returns {bigint[][]}
   */
  multiply(point, factor) {
    const mask = randomScalar();
    return this.add(this.multiplyPublic(point, mask), this.multiplyPublic(point, (factor + order - mask) % order || order));
  }

  // multiplyPublic takes a factor of at least 1, which everybody may know.
  multiplyPublic(point, factor) {
    return raise(this.add, point, factor);
  }

  // encode compresses a point that is not the neutral one (the draft, appendix C).
  encode(point) {
    const [x, y] = affine(point), bytes = bytesOf(x.slice(0, this.degree).reverse());
    bytes[0] |= compressed | (isLarger(y) ? larger : 0);
    return bytes;
  }

  // decode returns null for all but the points of the group, and for the neutral one: everybody knows its pairings.
  decode(bytes) {
    if (bytes.length !== this.degree * size || (bytes[0] & (compressed | atInfinity)) !== compressed) return null;
    const first = BigInt.asUintN(8 * size - 3, numberOf(bytes.subarray(0, size)));
    const x = this.degree === 1 ? [first, 0n] : [numberOf(bytes.subarray(size)), first];
    if (x.some((n) => n >= p)) return null;
    const y = fp2.root(add(mul(x, mul(x, x)), this.b));
    if (!y || (this.degree === 1 && y[1] !== 0n)) return null;
    const point = [x, isLarger(y) === Boolean(bytes[0] & larger) ? y : sub(zero, y), one];
    return equal(this.multiplyPublic(point, order)[2], zero) ? point : null;
  }
}

function affine([x, y, z]) {
  const factor = fp2.inverse(z);
  return [mul(x, factor), mul(y, factor), one];
}

export const g1 = new Group(1, [4n, 0n]);
export const g2 = new Group(2, [4n, 4n]);

// generator is that of G2.
export const generator = [
  [
    0x024aa2b2f08f0a91260805272dc51051c6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8n,
    0x13e02b6052719f607dacd3a088274f65596bd0d09920b61ab5da61bbdc7f5049334cf11213945d57e5ac7d055d042b7en,
  ],
  [
    0x0ce5d527727d6e118cc9cdc6da2e351aadfd9baa8cbdd3a76d429a695160d12c923ac9cc3baca289e193548608b82801n,
    0x0606c4a02ea734cc32acd2b02bc28b99cb3e287e85a763af267492ab572e99ab3f370d275cec1da1aaa9075ff05f79ben,
  ],
  one,
];

// miller is the loop of the optimal ate pairing, for affine points.
function miller([[px], [py]], q) {
  let f = fp12.one, t = q;
  // line multiplies f with the line through t whose slope is rise/run, at the point of G1. It is off by a
  // factor from a smaller field, which the final power makes 1.
  const line = (rise, run) => {
    const [x, y, z] = t;
    f = fp12.mul(f, [sub(mul(rise, x), mul(run, y)), zero, scale(mul(rise, z), mod(-px)), scale(mul(run, z), py), zero, zero]);
  };
  for (const bit of seed.toString(2).slice(1)) {
    f = fp12.mul(f, f);
    line(scale(mul(t[0], t[0]), 3n), scale(mul(t[1], t[2]), 2n));
    t = g2.add(t, t);
    if (bit === "0") continue;
    line(sub(t[1], mul(q[1], t[2])), sub(t[0], mul(q[0], t[2])));
    t = g2.add(t, q);
  }
  return fp12.conjugate(f);
}

// finalPower raises to 3 (p^12 - 1) / order, as gnark does: that is the cube of the textbook's result. With
// x = -seed, the exponent is (p^6 - 1) (p^2 + 1) ((x - 1)^2 (x + p) (x^2 + p^2 - 1) + 3); see Hayashida, Hayasaka
// and Teruya, ePrint 2020/875.
function finalPower(f) {
  const { mul: times, conjugate, frobenius } = fp12;
  f = times(conjugate(f), fp12.inverse(f));
  f = times(frobenius(f, 2), f); // from here on, the conjugate is the inverse
  const a = raise(times, f, (seed + 1n) ** 2n);
  const b = times(conjugate(raise(times, a, seed)), frobenius(a, 1));
  return [raise(times, b, seed ** 2n), frobenius(b, 2), conjugate(b), f, f, f].reduce(times);
}

/** @type {(a: bigint[][], b: bigint[][]) => bigint[][]} the pairing of a point of G1 and one of G2, in Fp12 */
export const pairing = (a, b) => finalPower(miller(affine(a), affine(b)));

/** @type {(f: bigint[][]) => Uint8Array} */
export const encodePairing = (f) => bytesOf([5, 3, 1, 4, 2, 0].flatMap((k) => [f[k][1], f[k][0]]));

// pair returns the pairing of a point of G1 and one of G2, as 576 bytes.
export const pair = (a, b) => encodePairing(pairing(a, b));

const places = 64, ones = BigInt("0x" + "1".repeat(places));
const tables = new WeakMap();

/**
 * Multiplies one element by many secrets, with a table. Each is split into a random mask, which is new for each call, and a rest.
 * Digits count from 1 to 16, so each product takes the same additions.
 * @param {(a: bigint[][], b: bigint[][]) => bigint[][]} plus the operation of the group
 * @param {bigint[][]} base of G1 or G2, or a pairing
 * @param {bigint[]} factors
 * @returns {bigint[][][]}
 */
export function multiplyAll(plus, base, factors) {
  const rows = tables.get(base) ?? tables.set(base, []).get(base);
  while (rows.length < places) {
    const row = [rows.at(-1)?.at(-1) ?? base];
    while (row.length < 16) row.push(plus(row.at(-1), row[0]));
    rows.push(row);
  }
  const timesWithOnes = (n) => rows.map((row, place) => row[Number((n >> BigInt(4 * place)) & 15n)]).reduce((sum, term) => plus(sum, term));
  const mask = randomScalar(), masked = timesWithOnes(mask);
  return factors.map((factor) => plus(masked, timesWithOnes((factor + 2n * order - mask - 2n * ones) % order)));
}
