// The table: seats around the board. Cards come from what the browser has opened itself.

import { byID, el, keyed, text } from "../page/dom.js";
import { nameOf, user } from "../web/keys.js";
import { now } from "../web/live.js";
import { back, envelope, face, gap } from "./cards.js";

// draw makes an element's children anew if what they show has changed, so that cards turn only once.
function draw(element, shown, make) {
  if (element.dataset.shown === String(shown)) return;
  element.dataset.shown = String(shown);
  element.replaceChildren(...make());
}

// Places go round clockwise from the bottom, on a curve between an ellipse and its box.
function place(element, n, of) {
  const angle = (2 * Math.PI * n) / of, bulge = (x) => (Math.sign(x) * Math.abs(x) ** 0.8).toFixed(3);
  element.style.setProperty("--x", bulge(-Math.sin(angle)));
  element.style.setProperty("--y", bulge(Math.cos(angle)));
}

function saying(seat, p, hand) {
  const bet = (p?.stake ?? 0) - hand.floor;
  if (p?.won && hand.step === "over") return ["won", (hand.void ? "gets " : "wins ") + p.won];
  if (seat.out && !p?.allIn) return [seat.out === "caught" ? "caught" : "", { silent: "sits out", caught: "caught", broke: "no chips", left: "has left" }[seat.out]];
  if (hand.step === "over") return ["", p?.best?.kind ?? (p?.folded ? "folds" : "")];
  if (hand.step === "shuffle" && hand.players[hand.due[0]] === p) return ["", "shuffles"];
  return bet > 0 && !p.folded && p.said !== "checks" ? ["bet", p.said + " " + bet] : ["", p?.said ?? ""];
}

// faceAmong dims a card that is not among the best, if there are any.
const faceAmong = (best, card) => face(card, best.length === 0 || best.includes(card) ? "" : "idle");

function showSeat(item, seat, { hand }, seen, best) {
  const i = (hand.players ?? []).findIndex((p) => p.user === seat.user && p.seat === seat.at), p = hand.players?.[i], cards = seen.cards[i];
  const dealt = p && !hand.void && hand.players.every((other) => other.deal);
  item.className = ["seat", seat.user === user && "mine", hand.due?.includes(i) && "due", (p?.folded || (seat.out && !p?.allIn)) && "out"].filter(Boolean).join(" ");
  draw(item.querySelector(".held"), [cards, dealt, p?.folded, best], () => (cards ? cards.map((card) => faceAmong(best, card)) : dealt && !p.folded ? [back(), back()] : []));
  text(item.querySelector(".chips"), String(seat.chips ?? 0));
  item.querySelector(".button").hidden = !p || hand.button !== seat.at;
  const [look, words] = saying(seat, p, hand);
  item.querySelector(".said").className = "said " + look;
  text(item.querySelector(".said"), words);
}

export function showFelt(game, seen) {
  const { table, hand } = game, taken = table.seats.map((seat, at) => ({ ...seat, at })).filter((seat) => seat.user);
  const mine = Math.max(taken.findIndex((seat) => seat.user === user), 0);
  const best = hand.step === "over" ? (hand.players ?? []).flatMap((p) => (p.won && p.best?.cards) || []) : [];
  keyed(byID("seats"), taken, (seat) => seat.user, (seat) =>
    el("li", {}, el("div", { class: "held" }),
      el("div", { class: "plate" }, el("b", {}, seat.user === user ? "you" : nameOf(seat.user)), el("span", { class: "chips" }), el("span", { class: "button", title: "has the button" }, "D")),
      el("p", { class: "said" })),
  (item, seat) => {
    place(item, taken.indexOf(seat) - mine, taken.length);
    showSeat(item, seat, game, seen, best);
  });
  const sealed = hand.step !== "over" && hand.players.every((p) => p.envelopes);
  [...byID("board").children].forEach((slot, n) => {
    const card = seen.board[n];
    draw(slot, [card, sealed && card === undefined, best], () => [card !== undefined ? faceAmong(best, card) : sealed ? envelope() : gap()]);
  });
  text(byID("pot"), hand.pot ? "Pot " + hand.pot : "");
  showClock(game);
}

export function showClock({ table, hand }) {
  const left = hand.due ? Math.max(0, (Date.parse(hand.until) - now()) / 1000) : 0;
  for (const plate of document.querySelectorAll(".due .plate")) plate.style.setProperty("--left", Math.min(left / table.seconds, 1).toFixed(2));
  text(byID("clock"), hand.due && left < Math.min(60, table.seconds - 2) ? Math.ceil(left) + " s" : "");
}
