// Robots are players like all others, with keys that this browser keeps. They play as long as the page is open.

import { Signer } from "../web/keys.js";
import { Player, secretOf } from "./player.js";

const thinking = 600; // ms, so that people can follow
const king = 11;
const dear = 200; // chips that a robot pays only with good cards

// choose looks only at his own cards and the board. He bets once a street on a pair, and calls nearly everything.
async function choose(robot, game) {
  const { table, hand, work } = game, i = robot.indexIn(game);
  if (hand.step === "show") return robot.show(game);
  const [{ cards, board }] = await Promise.all([work.run("review", hand, { [i]: secretOf(hand.players[i]) }), new Promise((resolve) => setTimeout(resolve, thinking))]);
  const [a, b] = cards[i].map((card) => card % 13), pair = a === b || board.some((card) => [a, b].includes(card % 13));
  const { stake = 0, acted, seat } = hand.players[i], call = hand.level - stake;
  if (call > dear && !pair && Math.max(a, b) < king) return robot.fold(game);
  const chips = pair && !acted && hand.level < dear ? Math.min(call + 2 * hand.raise, hand.limit - stake) : call;
  return robot.bet(game, chips, chips === (table.seats[seat].chips ?? 0));
}

export const robotsOf = (poker, n) => Promise.all(Array.from({ length: n }, async (_, i) => new Player(poker, await Signer.kept("robot " + i), choose)));
