// The proofs of a hand: a row for each player, and a mark for each step.

import { byID, el, keyed, svg, text } from "../page/dom.js";
import { nameOf, user } from "../web/keys.js";

const steps = ["key", "shuffle", "deal", "flop", "turn", "river", "show"];

const marks = {
  right: ["checked by your browser", "M4 10.5l4 4 8-9"],
  wrong: ["wrong", "M5 5l10 10M15 5L5 15"],
  missing: ["not sent", "M5 10h10"],
  sealed: ["sealed", "M3 5h14v10H3zM3 5l7 6 7-6"],
  due: ["under way", "M6 3h8v3l-8 8v3h8v-3L6 6z"],
  none: ["none", "M10 10h.1"],
};

function markOf(hand, p, step, tick) {
  const fault = hand.faults?.find((f) => f.user === p.user && f.step === step), running = hand.step !== "over" && hand.players.includes(p);
  if (fault) return fault.what === "caught" ? "wrong" : "missing";
  if (tick !== undefined) return tick ? "right" : "wrong";
  const street = steps.indexOf(step) - 3, given = { key: p.key, shuffle: p.shuffled, deal: p.deal, show: p.show }[step] ?? p.opened?.[street];
  if (given || (running && hand.step === step && hand.due?.includes(hand.players.indexOf(p)))) return "due";
  return (step === "show" ? p.allIn : step === "deal" ? p.sealed : p.envelopes?.[street]) ? "sealed" : "none";
}

function showMark(cell, mark) {
  if (cell.className === mark) return;
  const [label, d] = marks[mark];
  [cell.className, cell.title] = [mark, label];
  cell.replaceChildren(svg("svg", { viewBox: "0 0 20 20", role: "img", "aria-label": label }, svg("path", { d })));
}

export function showTicks({ hand }, seen) {
  const players = hand.players ?? [], dropped = (hand.faults ?? []).filter((f) => f.hand < hand.number).map((f) => ({ user: f.user }));
  keyed(byID("ticks"), [...players, ...dropped], (p) => p.user,
    (p) => el("tr", {}, el("th", { scope: "row" }, p.user === user ? "you" : nameOf(p.user)), steps.map(() => el("td"))),
    (row, p) => steps.forEach((step, n) => showMark(row.cells[n + 1], markOf(hand, p, step, seen.ticks[players.indexOf(p)]?.[step]))));

  const all = seen.ticks.flatMap(Object.values), same = (ours, theirs = []) => (ours ?? []).every((card, n) => n >= theirs.length || card === theirs[n]);
  const lied = all.includes(false) || !same(seen.board, hand.board) || players.some((p, i) => !same(seen.cards[i], p.cards));
  byID("checked").className = lied ? "bad" : all.length > 0 ? "good" : "quiet";
  text(byID("checked"), lied ? "The hosts have accepted something invalid. Do not trust this hand."
    : all.length === 0 ? "Each step of a hand comes with a proof. All hosts check it, and so does your browser."
    : "Your browser has checked " + all.length + (all.length === 1 ? " proof." : " proofs.") + (seen.seconds ? " Your cards were there after " + seen.seconds.toFixed(1) + " s." : ""));
}
