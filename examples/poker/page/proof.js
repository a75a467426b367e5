// Proofs that somebody knows secrets for which equations hold, as in ../internal/deck/proof.go.
// An equation is [sum, ...terms], and a term is [number of a secret, point].

import { bytesOf, combine, combinePublic, decode, encode, modulo, numberOf, order, pointSize, randomScalar } from "./ristretto.js";

export const challengeSize = 16;
const scalarSize = 32;

export const join = (parts) => Uint8Array.from(parts.flatMap((part) => [...part]));

export const hash = async (label, points = [], data = []) =>
  new Uint8Array(await crypto.subtle.digest("SHA-256", join([new TextEncoder().encode("abad/poker/v1 " + label + "\0"), ...points.map(encode), data])));

// take returns n points from the front of data and the rest, or nothing.
export function take(data, n) {
  const points = Array.from({ length: n }, (_, i) => decode(data.slice(i * pointSize, (i + 1) * pointSize)));
  return points.includes(null) ? [] : [points, data.subarray(n * pointSize)];
}

// commit gets the scalars and points of an equation, its sum first.
async function challenge(label, equations, values, c, commit) {
  const all = equations.flatMap(([sum, ...terms]) => {
    const points = [sum, ...terms.map(([, base]) => base)];
    return [...points, commit([c, ...terms.map(([secret]) => values[secret])], points)];
  });
  return (await hash(label, all)).subarray(0, challengeSize);
}

// prove returns the points, and the proof behind them.
export async function prove(points, label, equations, secrets) {
  const nonces = secrets.map(randomScalar), c = await challenge(label, equations, nonces, 0n, (scalars, bases) => combine(scalars.slice(1), bases.slice(1)));
  return join([...points.map(encode), c, ...secrets.map((secret, i) => bytesOf(modulo(nonces[i] - numberOf(c) * secret, order)))]);
}

export async function verify(label, equations, secrets, proof) {
  if (proof.length !== challengeSize + secrets * scalarSize) return false;
  const c = numberOf(proof.subarray(0, challengeSize));
  const responses = Array.from({ length: secrets }, (_, i) => numberOf(proof.subarray(challengeSize + i * scalarSize, challengeSize + (i + 1) * scalarSize)));
  return responses.every((response) => response < order) && numberOf(await challenge(label, equations, responses, c, combinePublic)) === c;
}
