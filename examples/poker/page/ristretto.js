// The group ristretto255 (RFC 9496). A point is [X, Y, Z, T] on the curve -x² + y² = 1 + dx²y², and is never changed.
// The time that BigInt takes depends on the numbers, so combine and times blind their scalars.

const p = 2n ** 255n - 19n;
export const order = 2n ** 252n + 27742317777372353535851937790883648493n;
export const pointSize = 32;

const mul = (a, b) => (a * b) % p; // it can be negative

export const modulo = (x, m) => ((x % m) + m) % m;
const reduce = (x) => modulo(x, p);
const isNegative = (x) => (reduce(x) & 1n) === 1n;
const absolute = (x) => reduce(isNegative(x) ? -x : x);

const d = 37095705934669439343138083508754565189542113879843219016388785533085940283555n, twoD = 2n * d;
const rootOfMinusOne = 19681161376707505956807079304988542015446066515923890162744021073123829784752n;

// ones returns x to the power of 2^n - 1.
function ones(x, n) {
  if (n === 1) return x;
  const half = n % 2 === 0 ? n / 2 : n - 1, below = ones(x, half);
  let y = below;
  for (let i = half; i < n; i++) y = mul(y, y);
  return mul(y, n % 2 === 0 ? below : x);
}

// inverseRoot returns the root of 1/v that is not negative, or null.
function inverseRoot(v) {
  const cube = mul(v, mul(v, v)), seventh = mul(v, mul(cube, cube)), y = ones(seventh, 250), yy = mul(y, y);
  const r = mul(cube, mul(seventh, mul(yy, yy))), check = reduce(mul(v, mul(r, r)));
  return check === 1n ? absolute(r) : check === p - 1n ? absolute(mul(r, rootOfMinusOne)) : null;
}

const inverseRootOfAMinusD = inverseRoot(-1n - d);

// Numbers are written with the lowest byte first.
export const numberOf = (bytes) => bytes.reduceRight((n, byte) => (n << 8n) | BigInt(byte), 0n);
export const bytesOf = (n) => Uint8Array.from({ length: 32 }, (_, i) => Number((n >> BigInt(8 * i)) & 255n));

const encodings = new WeakMap();

// decode returns null for what is no point, and for the neutral one.
export function decode(bytes) {
  const s = numberOf(bytes);
  if (bytes.length !== pointSize || s === 0n || s >= p || isNegative(s)) return null;
  const ss = mul(s, s), u1 = 1n - ss, u2 = 1n + ss, u22 = mul(u2, u2), v = -mul(d, mul(u1, u1)) - u22, root = inverseRoot(mul(v, u22));
  if (root === null) return null;
  const underX = mul(root, u2), x = absolute(mul(2n * s, underX)), y = reduce(mul(u1, mul(mul(root, underX), v))), t = mul(x, y);
  if (isNegative(t) || y === 0n) return null;
  const point = [x, y, 1n, t];
  encodings.set(point, bytes);
  return point;
}

export function encode(point) {
  if (encodings.has(point)) return encodings.get(point);
  const [x0, y0, z, t] = point, u1 = mul(z + y0, z - y0), u2 = mul(x0, y0), root = inverseRoot(mul(u1, mul(u2, u2))) ?? 0n;
  const under1 = mul(root, u1), under2 = mul(root, u2), inverseZ = mul(mul(under1, under2), t);
  const [x, y, under] = isNegative(mul(t, inverseZ)) ? [mul(y0, rootOfMinusOne), mul(x0, rootOfMinusOne), mul(under1, inverseRootOfAMinusD)] : [x0, y0, under2];
  const bytes = bytesOf(absolute(mul(under, isNegative(mul(x, inverseZ)) ? z + y : z - y)));
  encodings.set(point, bytes);
  return bytes;
}

const neutral = [0n, 1n, 1n, 0n];

function add([x1, y1, z1, t1], [x2, y2, z2, t2]) {
  const a = mul(y1 - x1, y2 - x2), b = mul(y1 + x1, y2 + x2), c = mul(mul(t1, t2), twoD), zz = mul(z1 + z1, z2);
  const e = b - a, f = zz - c, g = zz + c, h = b + a;
  return [mul(e, f), mul(g, h), mul(f, g), mul(e, h)];
}

// sixteenfold doubles four times. Only the last one needs T.
function sixteenfold([x, y, z]) {
  let e, h;
  for (let i = 0; i < 4; i++) {
    const a = mul(x, x), b = mul(y, y), g = a - b, f = mul(z + z, z) + g, both = x + y;
    h = a + b;
    e = h - mul(both, both);
    [x, y, z] = [mul(e, f), mul(g, h), mul(f, g)];
  }
  return [x, y, z, mul(e, h)];
}

export const plus = (...points) => points.reduce(add);
export const minus = (a, [x, y, z, t]) => add(a, [-x, y, z, -t]);
export const equal = ([x1, y1], [x2, y2]) => reduce(x1 * y2 - y1 * x2) === 0n || reduce(y1 * y2 - x1 * x2) === 0n;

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
 * @param {bigint[][]} points
 * @returns {bigint[]}
 */
export function combine(scalars, points) {
  const masks = scalars.map(randomScalar);
  return combinePublic([...masks, ...scalars.map((scalar, i) => scalar - masks[i])], [...points, ...points]);
}

export const times = (scalar, point) => combine([scalar], [point]);

export const generator = prepare(decode(bytesOf(0x762d8de04559a6b68ddd82a56a0be3585f5100c561a984a8714ebc6a0aaef2e2n)));

export const randomScalar = () => numberOf(crypto.getRandomValues(new Uint8Array(64))) % order;
