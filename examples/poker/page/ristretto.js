// The group ristretto255 (RFC 9496) of @noble/curves, with sums of products.
// The time that BigInt takes depends on the numbers, so combine and times blind their scalars.

import { ristretto255 } from "../page/abad-proof.js";

const { Point } = ristretto255, neutral = Point.ZERO;
export const order = Point.Fn.ORDER;
export const pointSize = 32;

export const modulo = (x, m) => ((x % m) + m) % m;

// Numbers are written with the lowest byte first.
export const numberOf = (bytes) => bytes.reduceRight((n, byte) => (n << 8n) | BigInt(byte), 0n);
export const bytesOf = (n) => Uint8Array.from({ length: 32 }, (_, i) => Number((n >> BigInt(8 * i)) & 255n));

const encodings = new WeakMap();

// decode returns null for what is no point, and for the neutral one.
export function decode(bytes) {
  let point;
  try {
    point = Point.fromBytes(bytes);
  } catch {
    return null;
  }
  encodings.set(point, bytes);
  return point.is0() ? null : point;
}

export function encode(point) {
  if (!encodings.has(point)) encodings.set(point, point.toBytes());
  return encodings.get(point);
}

const add = (a, b) => a.add(b);
const sixteenfold = (point) => point.double().double().double().double();

export const plus = (...points) => points.reduce(add);
export const minus = (a, b) => a.subtract(b);
export const equal = (a, b) => a.equals(b);

// multiples returns 0 to 15 times a point.
function multiples(point) {
  const list = [neutral, point];
  while (list.length < 16) list.push(add(list.at(-1), point));
  return list;
}

const tables = new WeakMap();

// prepare makes products with a point five times as fast, for the work of three. It keeps the multiples for each hexadecimal digit.
export function prepare(point) {
  if (tables.has(point)) return point;
  const rows = [];
  for (let unit = point; rows.length < 64; unit = sixteenfold(unit)) rows.push(multiples(unit));
  tables.set(point, rows);
  return point;
}

// combinePublic returns the sum of the products of scalars and points. They share the doublings. Its time depends on the scalars.
export function combinePublic(scalars, points) {
  let prepared = neutral, sum = neutral;
  const others = [];
  scalars.forEach((scalar, i) => {
    const digits = Array.from(modulo(scalar, order).toString(16), (digit) => parseInt(digit, 16)).reverse(), rows = tables.get(points[i]);
    if (rows) digits.forEach((digit, place) => digit && (prepared = add(prepared, rows[place][digit])));
    else if (scalar !== 0n) others.push([digits, multiples(points[i])]);
  });
  for (let place = Math.max(...others.map(([digits]) => digits.length)) - 1; place >= 0; place--) {
    sum = sixteenfold(sum);
    for (const [digits, row] of others) if (digits[place]) sum = add(sum, row[digits[place]]);
  }
  return add(sum, prepared);
}

/**
 * Is combinePublic for secrets: it splits each into two random parts, anew for each call.
 * @param {bigint[]} scalars
 * @param {Point[]} points
 * @returns {Point}
 */
export function combine(scalars, points) {
  const masks = scalars.map(randomScalar);
  return combinePublic([...masks, ...scalars.map((scalar, i) => scalar - masks[i])], [...points, ...points]);
}

export const times = (scalar, point) => combine([scalar], [point]);

export const generator = prepare(Point.BASE);

export const randomScalar = () => numberOf(crypto.getRandomValues(new Uint8Array(64))) % order;
