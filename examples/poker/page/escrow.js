// A part of a player's key that a signature of the cluster opens, with a proof of that, as in ../internal/deck/escrow.go.

import { fp12 } from "../page/bls-field.js";
import { encodePairing, g2, generator as baseOfG2, multiplyAll, randomScalar as randomFactor } from "../page/bls.js";
import { lockOf } from "../page/seal.js";
import { range } from "./deck.js";
import { hash, join } from "./proof.js";
import { bytesOf, encode, generator, numberOf, order, randomScalar, times } from "./ristretto.js";

const pieces = 84;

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
  const capsules = multiplyAll(g2.add, baseOfG2, factors).map((point) => g2.encode(point));
  const pads = await Promise.all(multiplyAll(fp12.mul, lock.pairing, factors).map(async (power, i) => numberOf(await hash("pad", [], join([capsules[i], encodePairing(power)])))));
  const transcript = [lock.key, await hash("message", [], lock.message), part, ...pads.flatMap((pad, i) => [capsules[i], encode(times(pad, generator))])];
  const seed = await hash("escrow " + name, [], join(transcript));
  const answers = (await chosen(seed)).flatMap((shown, i) => (shown ? [bytesOf(factors[i]).reverse()] : [capsules[i], bytesOf((pads[i] + e) % order)]));
  return { e, data: join([part, seed, ...answers]) };
}
