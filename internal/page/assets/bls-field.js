// The fields of BLS12-381 (draft-irtf-cfrg-pairing-friendly-curves-11, section 4.2.1).

export const p = 0x1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaabn;

export function mod(n) {
  const rest = n % p;
  return rest < 0n ? rest + p : rest;
}

// raise multiplies base with itself, by times. The exponent is at least 1.
export function raise(times, base, exponent) {
  let result = base;
  for (const bit of exponent.toString(2).slice(1)) {
    result = times(result, result);
    if (bit === "1") result = times(result, base);
  }
  return result;
}

const product = (a, b) => (a * b) % p;

// inverse gives 0 for 0.
export const inverse = (a) => raise(product, a, p - 2n);

// root returns a square root, or null.
export function root(a) {
  const y = raise(product, a, (p + 1n) / 4n);
  return product(y, y) === a ? y : null;
}

// In Fp2, [a, b] is a + bi.
export const fp2 = {
  zero: [0n, 0n],
  one: [1n, 0n],
  equal: (x, y) => x[0] === y[0] && x[1] === y[1],
  add: (x, y) => [mod(x[0] + y[0]), mod(x[1] + y[1])],
  sub: (x, y) => [mod(x[0] - y[0]), mod(x[1] - y[1])],
  mul: (x, y) => [mod(x[0] * y[0] - x[1] * y[1]), mod(x[0] * y[1] + x[1] * y[0])],
  scale: (x, n) => [mod(x[0] * n), mod(x[1] * n)],
  conjugate: (x) => [x[0], mod(-x[1])],
  inverse: (x) => fp2.scale(fp2.conjugate(x), inverse(mod(x[0] * x[0] + x[1] * x[1]))),

  // root returns a square root, or null (Adj and Rodríguez-Henríquez, ePrint 2012/685, algorithm 9).
  root(x) {
    const power = raise(fp2.mul, x, (p - 3n) / 4n), guess = fp2.mul(power, x);
    const sum = fp2.add(fp2.mul(power, guess), fp2.one);
    const y = fp2.mul(guess, fp2.equal(sum, fp2.zero) ? [0n, 1n] : raise(fp2.mul, sum, (p - 1n) / 2n));
    return fp2.equal(fp2.mul(y, y), x) ? y : null;
  },
};

// twists[k] is what w^k is multiplied with when it is raised to the power of p.
const twists = [fp2.one, raise(fp2.mul, [1n, 1n], (p - 1n) / 6n)];
while (twists.length < 6) twists.push(fp2.mul(twists.at(-1), twists[1]));

// In Fp12, an element is a polynomial in w, where w^6 = 1 + i: six elements of Fp2, from the constant term on.
export const fp12 = {
  one: [fp2.one, ...Array(5).fill(fp2.zero)],

  // mul reduces only at the end: a remainder costs several products.
  mul(f, g) {
    const re = Array(12).fill(0n), im = Array(12).fill(0n);
    f.forEach(([a, b], j) => g.forEach(([c, d], k) => {
      re[j + k] += a * c - b * d;
      im[j + k] += a * d + b * c;
    }));
    return f.map((_, k) => [mod(re[k] + re[k + 6] - im[k + 6]), mod(im[k] + re[k + 6] + im[k + 6])]);
  },

  // frobenius raises to the power of p, so many times.
  frobenius: (f, times) => (times === 0 ? f : fp12.frobenius(f.map((x, k) => fp2.mul(fp2.conjugate(x), twists[k])), times - 1)),

  // conjugate raises to the power of p^6.
  conjugate: (f) => f.map((x, k) => (k % 2 === 0 ? x : fp2.sub(fp2.zero, x))),

  // The product of f and its five conjugates lies in Fp2.
  inverse(f) {
    const others = [2, 4, 6, 8, 10].map((times) => fp12.frobenius(f, times)).reduce(fp12.mul);
    const factor = fp2.inverse(fp12.mul(f, others)[0]);
    return others.map((x) => fp2.mul(x, factor));
  },
};
