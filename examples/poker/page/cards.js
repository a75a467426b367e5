// Pictures of cards. A card is 13 times its suit, plus its rank.

import { svg } from "../page/dom.js";

const ranks = ["2", "3", "4", "5", "6", "7", "8", "9", "10", "J", "Q", "K", "A"];
const spoken = { J: "jack", Q: "queen", K: "king", A: "ace" };

// Each is drawn in a box of 24 by 24.
const suits = [
  ["clubs", "M12 1a5.3 5.3 0 0 1 4.6 7.9 5.3 5.3 0 1 1-3.4 8.3c.2 2.4 1.1 4.3 2.8 5.8H8c1.7-1.5 2.6-3.4 2.8-5.8a5.3 5.3 0 1 1-3.4-8.3A5.3 5.3 0 0 1 12 1z"],
  ["diamonds", "M12 0q4 7 10 12-6 5-10 12Q8 17 2 12q6-5 10-12z"],
  ["hearts", "M12 23C9 18 1 14 1 7.5 1 1 10-.5 12 6.5 14-.5 23 1 23 7.5 23 14 15 18 12 23z"],
  ["spades", "M12 0c3 5 11 8 11 14 0 5.5-7.5 6.5-9.9 2.5.2 3 1.2 5 2.9 6.5H8c1.7-1.5 2.7-3.5 2.9-6.5C8.5 20.5 1 19.5 1 14 1 8 9 5 12 0z"],
];

const picture = (look, label, ...parts) =>
  svg("svg", { class: "card " + look, viewBox: "0 0 50 70", role: "img", "aria-label": label }, svg("rect", { class: "paper", x: 0.5, y: 0.5, width: 49, height: 69, rx: 6 }), parts);

export function face(card, look = "") {
  const rank = ranks[card % 13], [suit, d] = suits[Math.floor(card / 13)];
  return picture("face " + suit + " " + look, (spoken[rank] ?? rank) + " of " + suit, svg("text", { x: 5, y: 25 }, rank), svg("path", { d, transform: "translate(16 35) scale(1.2)" }));
}

export const back = () =>
  picture("back", "a hidden card", svg("rect", { class: "inner", x: 4, y: 4, width: 42, height: 62, rx: 3.5 }), svg("path", { d: "M25 17l13 18-13 18-13-18zM25 26l6.5 9-6.5 9-6.5-9z" }));

// envelope stands for a card of the board whose shares are sealed.
export const envelope = () => picture("sealed", "a sealed card", svg("path", { d: "M11 25h28v20H11zM11 25l14 11 14-11" }));

export const gap = () => picture("gap", "no card yet");
