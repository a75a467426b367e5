// What the page says of a hand.

import { nameOf, user } from "../web/keys.js";

const who = (id) => (id === user ? "you" : "the " + nameOf(id));
const capital = (words) => words.charAt(0).toUpperCase() + words.slice(1);
const names = (players) => new Intl.ListFormat("en-GB").format(players.map((p) => who(p.user)));

// they makes "You win", "The red fox wins" or "You and the red fox win".
const they = (players, many, one) => capital(names(players)) + " " + (players.length === 1 && players[0].user !== user ? one : many);

function outcome({ players, void: why }) {
  if (why) return { "too few": "Too few are left for this hand.", envelope: "This hand is void, and the stakes go back.", reopened: "The cluster had a forced restart, so the cards may be known. The stakes go back.", "new key": "The cluster has a new key, so the envelopes cannot be opened. The stakes go back." }[why];
  const winners = players.filter((p) => p.won), pot = winners.reduce((sum, p) => sum + p.won, 0), { best } = winners[0];
  return they(winners, winners.length > 1 ? "share" : "win", "wins") + " " + pot + " chips" + (best ? " with " + best.kind : "") + ".";
}

// story says what happens now.
export function story({ table, hand }) {
  const due = (hand.due ?? []).map((i) => hand.players[i]);
  switch (hand.step) {
    case "key": return "Everybody makes a key for this hand.";
    case "shuffle": return they(due, "shuffle", "shuffles") + ": " + (hand.due[0] + 1) + " of " + hand.players.length + ".";
    case "deal": return "Everybody seals their shares of the others’ cards and of the board.";
    case "cards": return "The cluster signs for the deal, which gives everybody their cards at once.";
    case "escrow": return "An envelope is bad. The cluster signs for its owner’s escrow, which has the same shares.";
    case "bet": return due[0].user === user ? "It is your turn." : "It is the turn of " + who(due[0].user) + ".";
    case "board": return "The cluster signs for the " + ["flop", "turn", "river"][hand.players[0].opened?.length ?? 0] + ", which opens the envelopes.";
    case "show": return due.some((p) => p.user === user) ? "Showdown: show your cards, or give up the pot." : "Showdown.";
  }
  if (hand.players) return outcome(hand);
  const seated = table.seats.filter((seat) => seat.user).length;
  return ["Nobody sits here yet.", "It takes two. Invite a robot, or open this page at another host."][seated] ?? "Anybody at the table can deal.";
}

const wrongs = {
  key: "a key without its secret", shuffle: "a deck that is not a shuffle of the previous one", deal: "a wrong share", show: "false cards",
  flop: "a bad envelope for the flop", turn: "a bad envelope for the turn", river: "a bad envelope for the river",
};
const missed = { key: "no key", shuffle: "no shuffle", deal: "no shares", bet: "no bet", show: "no cards" };

// verdict says what a fault was, and what it has cost.
export function verdict(fault, hand) {
  const { step, what, paid } = fault, folded = hand.players.some((p) => p.user === fault.user && p.folded);
  const deed = what === "caught" ? they([fault], "were", "was") + " caught with " + wrongs[step] : what === "left" ? they([fault], "have", "has") + " left" : they([fault], "have", "has") + " sent " + missed[step] + " in time";
  return deed + (paid ? ". That costs " + paid + " chips." : folded ? ". That is a fold." : ".");
}
