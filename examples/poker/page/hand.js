// What a browser checks of a hand, and what it adds to it. It takes nothing about cards on the hosts' word.
//
// All functions get what the hosts say: {name, rules, players, shuffles}, with bytes in base64. i is the index of a player, and k his secret.

import { sealTo } from "../page/seal.js";
import { cheats } from "./cheats.js";
import { checkKey, Deck, makeKey, range, without } from "./deck.js";
import { makeEscrow } from "./escrow.js";
import { hash } from "./proof.js";
import { numberOf, pointSize } from "./ristretto.js";

const streets = [["flop", 0, 3], ["turn", 3, 1], ["river", 4, 1]];

const bytesOf = (base64) => Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));
const base64Of = (bytes) => btoa(String.fromCharCode(...bytes));

const prover = ({ name, players }, i) => ({ name: name + "/" + players[i].user, key: bytesOf(players[i].key ?? "") });
const own = (i) => range(2 * i, 2);
const others = ({ players }, i) => range(0, 2 * players.length).filter((at) => !own(i).includes(at));
const street = ({ players }, [, first, size]) => range(2 * players.length + first, size);
const board = ({ players }) => range(2 * players.length, 5);

// once remembers work on something by all that goes into it, so hosts that change their story get it checked again.
const known = new WeakMap();
function once(on, inputs, work) {
  const results = known.get(on) ?? known.set(on, new Map()).get(on), key = JSON.stringify(inputs);
  if (!results.has(key)) results.set(key, work());
  return results.get(key);
}

let present = {};
const rootOf = ({ name }) => (present.name === name ? present : (present = { name }));

const keyIsRight = (hand, i) => once(rootOf(hand), [hand.players[i].user, hand.players[i].key], () => checkKey(prover(hand, i)));

// decks returns the new deck, and that after each shuffle. It ends before what is wrong or missing.
async function decks(hand) {
  const all = hand.players.map((_, i) => prover(hand, i));
  for (const i of all.keys()) if (!(await keyIsRight(hand, i))) return [];
  const list = [once(rootOf(hand), hand.players.map((p) => p.key), () => Deck.of(all))];
  for (const [i, shuffle] of hand.shuffles.slice(0, all.length).entries()) {
    const next = await once(list[i], [all[i].name, shuffle], () => list[i].after(all[i], bytesOf(shuffle)));
    if (!next) break;
    list.push(next);
  }
  return list;
}

async function deckAfter(hand, shuffles) {
  const deck = (await decks(hand))[shuffles];
  if (!deck) throw new Error("the hosts have accepted an invalid key or shuffle, so your browser stops");
  return deck;
}

// sharesOf returns what a player has handed in after the shuffles, by step.
function sharesOf(hand, i) {
  const { deal, opened = [], show } = hand.players[i];
  return [["deal", others(hand, i), deal], ...streets.map((s, n) => [s[0], street(hand, s), opened[n]]), ["show", own(i), show]].filter(([, , text]) => text);
}

// review checks all proofs so far. It returns for each player whether those of his steps are right, and the cards that they open.
// With a player's secret, that includes his own.
export async function review(hand, secrets) {
  const list = await decks(hand), deck = list[hand.players.length], ticks = [], right = [];
  for (const [i, p] of hand.players.entries()) {
    const tick = (ticks[i] = {});
    if (p.key) tick.key = await keyIsRight(hand, i);
    if (i < hand.shuffles.length && i < list.length) tick.shuffle = i + 1 < list.length;
    for (const [step, positions, text] of deck ? sharesOf(hand, i) : []) {
      const shares = { positions, data: bytesOf(text), step };
      tick[step] = await once(deck, [i, p.user, step, text], () => deck.checkShares(prover(hand, i), shares));
      if (tick[step]) right.push(shares);
    }
    if (!deck || !p.part) continue;
    const recovered = await once(deck, [i, p.user, p.rest, p.part], () => deck.recover(prover(hand, i), { positions: board(hand), data: bytesOf(p.rest) }, numberOf(bytesOf(p.part))));
    for (const s of streets.filter((_, n) => p.opened[n] === null)) {
      tick[s[0]] = Boolean(recovered);
      if (recovered) right.push({ positions: street(hand, s), data: recovered.subarray(s[1] * pointSize) });
    }
  }
  const open = (positions, k) => {
    const all = right.filter((s) => s.positions.includes(positions[0]) && !(k && s.step === "show"));
    return all.length + (k ? 1 : 0) === ticks.length ? positions.map((at) => deck.open(at, all, k)) : null;
  };
  return { ticks, cards: ticks.map((_, i) => open(own(i), secrets[i])), board: streets.flatMap((s) => open(street(hand, s)) ?? []) };
}

// fingerprint is the same only for the same place at the same deck.
export async function fingerprint(hand, i) {
  const deck = await deckAfter(hand, hand.players.length);
  return String(numberOf(await hash(["place", hand.name, i, hand.players.length].join(" "), [...deck.a, ...deck.b])));
}

// The rest returns parts of commands. cheat names a way to do it wrongly.

export async function key(hand, i, k, cheat) {
  const made = await makeKey(prover(hand, i).name, k);
  cheats.key[cheat]?.(made, hand.players.flatMap((_, j) => (j === i ? [] : [prover(hand, j)])));
  return { data: base64Of(made) };
}

export async function shuffle(hand, i, k, cheat) {
  const deck = await deckAfter(hand, i);
  return { data: base64Of(await deck.shuffle(prover(hand, i), k, (next) => cheats.shuffle[cheat]?.(next, own(i), others(hand, i)))) };
}

const share = async (hand, i, k, positions, change) => (await deckAfter(hand, hand.players.length)).share(prover(hand, i), k, positions, change);

const statement = (hand, topic) => ({ topic: "poker/" + hand.name + "/" + topic, value: "due" });

const seal = async (hand, i, clusterKey, topic, shares) => base64Of(await sealTo(clusterKey, statement(hand, topic), hand.players[i].user, await shares));

export async function deal(hand, i, k, cheat, clusterKey) {
  const envelopes = await Promise.all(streets.map((s) => seal(hand, i, clusterKey, s[0], share(hand, i, k, street(hand, s), cheats.board[cheat]))));
  const shares = await share(hand, i, k, others(hand, i), cheats.deal[cheat]);
  if (!hand.rules) return { data: base64Of(shares), envelopes };
  const player = prover(hand, i), { e, data } = await makeEscrow(player.name, clusterKey, statement(hand, "escrow/" + hand.players[i].seat));
  const rest = await (await deckAfter(hand, hand.players.length)).share(without(player, e), k - e, board(hand));
  return { data: await seal(hand, i, clusterKey, "cards", shares), envelopes, escrow: base64Of(data), rest: base64Of(rest) };
}

export async function allIn(hand, i, k, _, clusterKey) {
  return { envelopes: [await seal(hand, i, clusterKey, "show/" + hand.players[i].seat, share(hand, i, k, own(i)))] };
}

export async function show(hand, i, k, cheat) {
  const { cards } = await review(hand, { [i]: k });
  return { data: base64Of(await share(hand, i, k, own(i), (shares) => cheats.show[cheat]?.(shares, cards[i]))) };
}
