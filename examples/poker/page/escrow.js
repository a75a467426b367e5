// A part of a player's key that a signature of the cluster opens, with a proof of that, as in ../internal/deck/escrow.go.

import { bls12_381, encodePairing, randomScalar as randomFactor } from "../page/abad-proof.js";
import { lockOf } from "../page/seal.js";
import { range } from "./deck.js";
import { hash, join } from "./proof.js";
import { bytesOf, encode, generator, numberOf, order, randomScalar, times } from "./ristretto.js";

const pieces = 84;

const { G2, fields: { Fp12, Fr } } = bls12_381;
const places = 64, ones = BigInt("0x" + "1".repeat(places));

/**
 * Multiplies one element by many secrets, with a table. Each is split into a random mask, which is new for each call, and a rest.
 * Digits count from 1 to 16, so each product takes the same additions.
 * @template T
 * @param {(a: T, b: T) => T} plus the operation of the group
 * @param {T} base of G2, or a pairing
 * @param {bigint[]} factors
 * @returns {T[]}
 */
function multiplyAll(plus, base, factors) {
  const rows = [];
  while (rows.length < places) {
    const row = [rows.at(-1)?.at(-1) ?? base];
    while (row.length < 16) row.push(plus(row.at(-1), row[0]));
    rows.push(row);
  }
  const timesWithOnes = (n) => rows.map((row, place) => row[Number((n >> BigInt(4 * place)) & 15n)]).reduce((sum, term) => plus(sum, term));
  const mask = randomFactor(), masked = timesWithOnes(mask);
  return factors.map((factor) => plus(masked, timesWithOnes(Fr.create(factor - mask - 2n * ones))));
}

/**
 * Says of each piece whether it is shown: the half with the lowest hashes is.
 * @param {Uint8Array} seed
 * @returns {Promise<boolean[]>}
 */
async function chosen(seed) {
  const lots = await Promise.all(range(0, pieces).map(async (i) => numberOf((await hash("piece " + i, [], seed)).reverse())));
  return lots.map((lot) => lots.filter((other) => other < lot).length < pieces / 2);
}

/**
 * @param {string} name of the player
 * @param {string} clusterKey in hexadecimal
 * @param {{topic: string, value: string}} statement that opens it
 * @returns {Promise<{e: bigint, data: Uint8Array}>} the secret, and what the hosts get
 */
export async function makeEscrow(name, clusterKey, statement) {
  const lock = await lockOf(clusterKey, statement), e = randomScalar(), part = encode(times(e, generator));
  const factors = range(0, pieces).map(randomFactor);
  const capsules = multiplyAll((a, b) => a.add(b), G2.Point.BASE, factors).map((point) => point.toBytes(true));
  const pads = await Promise.all(multiplyAll((a, b) => Fp12.mul(a, b), lock.pairing, factors).map(async (power, i) => numberOf(await hash("pad", [], join([capsules[i], encodePairing(power)])))));
  const transcript = [lock.key, await hash("message", [], lock.message), part, ...pads.flatMap((pad, i) => [capsules[i], encode(times(pad, generator))])];
  const seed = await hash("escrow " + name, [], join(transcript));
  const answers = (await chosen(seed)).flatMap((shown, i) => (shown ? [bytesOf(factors[i]).reverse()] : [capsules[i], bytesOf((pads[i] + e) % order)]));
  return { e, data: join([part, seed, ...answers]) };
}
