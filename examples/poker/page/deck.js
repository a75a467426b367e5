// Keys, shuffles and shares, as in ../internal/deck, which explains them. A player is {name, key}, and his secret is k.

import { challengeSize, hash, join, prove, take, verify } from "./proof.js";
import { combine, combinePublic, decode, encode, equal, generator, minus, numberOf, order, plus, pointSize, prepare, randomScalar, times } from "./ristretto.js";

export const size = 52;
export const range = (from, n) => Array.from({ length: n }, (_, i) => from + i);

export const faces = range(1, size).map((c) => combinePublic([BigInt(c)], [generator]));

export const keyOf = (player) => take(player.key, 1)[0][0];
const owns = (key) => [key, [0, generator]];

/**
 * Returns a player with the rest of the key, whose part e is in escrow.
 * @param {{name: string, key: Uint8Array}} player
 * @param {bigint} e
 * @returns {{name: string, key: Uint8Array}}
 */
export const without = (player, e) => ({ name: player.name, key: encode(minus(keyOf(player), times(e, generator))) });

export function makeKey(name, k) {
  const key = times(k, generator);
  return prove([key], "key " + name, [owns(key)], [k]);
}

export async function checkKey({ name, key }) {
  const [points, proof] = take(key, 1);
  return Boolean(points) && verify("key " + name, [owns(points[0])], 1, proof);
}

const bases = [];
for (let i = 0; bases.length <= size; i++) {
  const point = decode(await hash("base " + i));
  if (point) bases.push(point);
}
const start = prepare(bases.pop());

const [ofKey, ofCommitments, ofChain, ofWeighted, ofCards, ofWeights] = range(0, 6), ofLinks = ofWeights + size, secrets = ofLinks + size;

// randomOrder sorts by random numbers, of which no two are the same.
const randomOrder = () => range(0, size).map((i) => [randomScalar(), i]).sort(([a], [b]) => (a < b ? -1 : 1)).map(([, i]) => i);

export class Deck {
  constructor(y, points) {
    [this.y, this.a, this.b] = [y, points.slice(0, size), points.slice(size, 2 * size)];
  }

  static of(players) {
    const y = prepare(plus(...players.map(keyOf)));
    return new Deck(y, [...faces.map(() => generator), ...faces.map((face) => plus(face, y))]);
  }

  // shuffle returns the new deck with its proof. A cheat can change that deck before he proves it.
  async shuffle(player, k, change = () => {}) {
    const from = randomOrder(), masks = from.map(randomScalar), blinds = from.map(randomScalar), commitments = [];
    const masked = (points, base) => from.map((j, i) => plus(points[j], times(masks[i], base)));
    const next = new Deck(this.y, [...masked(this.a, generator), ...masked(this.b, this.y)]);
    from.forEach((j, i) => (commitments[j] = plus(bases[i], times(blinds[i], generator))));
    change(next);

    const [label, weights] = await this.#weigh(player, next, commitments), x = Array(secrets).fill(0n);
    let gathered = 1n;
    x[ofKey] = k;
    const chain = from.map((j, i) => {
      const u = (x[ofWeights + i] = weights[j]), blind = (x[ofLinks + i] = randomScalar());
      x[ofCommitments] += blinds[i];
      x[ofChain] = (u * x[ofChain] + blind) % order;
      x[ofWeighted] += u * blinds[i];
      x[ofCards] -= u * masks[i];
      gathered = (gathered * u) % order;
      return combine([x[ofChain], gathered], [generator, start]);
    });
    return prove([...next.a, ...next.b, ...commitments, ...chain], label, this.#shuffling(player, next, commitments, chain, weights), x);
  }

  // after returns the deck after a shuffle, or null if its proof is wrong.
  async after(player, shuffle) {
    const [points, proof] = take(shuffle, 4 * size);
    if (!points) return null;
    const next = new Deck(this.y, points), commitments = points.slice(2 * size, 3 * size), [label, weights] = await this.#weigh(player, next, commitments);
    return (await verify(label, this.#shuffling(player, next, commitments, points.slice(3 * size), weights), secrets, proof)) ? next : null;
  }

  async #weigh(player, next, commitments) {
    const seed = await hash("decks " + player.name, [this.y, ...this.a, ...this.b, ...next.a, ...next.b, ...commitments]);
    const weights = await Promise.all(range(0, size).map(async (j) => numberOf((await hash("weight " + j, [], seed)).subarray(0, challengeSize))));
    return ["shuffle " + Array.from(seed, (byte) => byte.toString(16).padStart(2, "0")).join(""), weights];
  }

  #shuffling(player, next, commitments, chain, weights) {
    const moved = (points) => points.map((base, i) => [ofWeights + i, base]);
    return [
      owns(keyOf(player)),
      [minus(plus(...commitments), plus(...bases)), [ofCommitments, generator]],
      [combinePublic(weights, commitments), [ofWeighted, generator], ...moved(bases)],
      [combinePublic(weights, this.a), [ofCards, generator], ...moved(next.a)],
      [combinePublic(weights, this.b), [ofCards, this.y], ...moved(next.b)],
      [minus(chain.at(-1), combinePublic([weights.reduce((all, u) => (all * u) % order)], [start])), [ofChain, generator]],
      ...chain.map((link, i) => [link, [ofLinks + i, generator], [ofWeights + i, chain[i - 1] ?? start]]),
    ];
  }

  // share returns his shares of the cards at these positions, with their proof. A cheat can change them before he proves them.
  share(player, k, positions, change = () => {}) {
    const shares = positions.map((at) => times(k, this.a[at]));
    change(shares);
    return prove(shares, "shares " + player.name, this.#sharing(player, positions, shares), [k]);
  }

  async checkShares(player, { positions, data }) {
    const [shares, proof] = take(data, positions.length);
    return Boolean(shares) && verify("shares " + player.name, this.#sharing(player, positions, shares), 1, proof);
  }

  /**
   * Returns a player's shares from those for the rest of the key and the opened escrow, or null if they do not fit the key.
   * @param {{name: string, key: Uint8Array}} player
   * @param {{positions: number[], data: Uint8Array}} rest
   * @param {bigint} e
   * @returns {Promise<Uint8Array | null>} without a proof
   */
  async recover(player, rest, e) {
    if (!take(without(player, e).key, 1)[0] || !(await this.checkShares(without(player, e), rest))) return null;
    const [shares] = take(rest.data, rest.positions.length);
    return join(rest.positions.map((at, i) => encode(plus(shares[i], times(e, this.a[at])))));
  }

  #sharing(player, positions, shares) {
    return [owns(keyOf(player)), ...positions.map((at, i) => [shares[i], [0, this.a[at]]])];
  }

  // open returns the card at a position, or -1. all are {positions, data}, and have been checked. k stands in for its owner's share.
  open(position, all, k = 0n) {
    const shares = all.filter(({ positions }) => positions.includes(position)).map(({ positions, data }) => take(data.subarray(positions.indexOf(position) * pointSize), 1)[0][0]);
    const face = minus(this.b[position], plus(...shares, ...(k ? [times(k, this.a[position])] : [])));
    return faces.map((point) => equal(point, face)).indexOf(true); // all are compared, or the time would tell the card
  }
}
