// The list of levels, and the end of one.

import { byID, el } from "../page/dom.js";
import { patch } from "./patch.js";

const store = "abad-adversary-";

// A browser may refuse to keep anything. Then levels have no marks.
export function remember(level, outcome) {
  try {
    if (localStorage.getItem(store + level) !== "won") localStorage.setItem(store + level, outcome);
  } catch { /* see above */ }
}

function mark(level) {
  try {
    return { won: "won", lost: "played" }[localStorage.getItem(store + level)];
  } catch {
    return "";
  }
}

export function home(levels) {
  const card = (l) => el("li", {}, el("a", { href: `#${l.name}`, class: "panel" },
    el("strong", {}, l.title, " ", mark(l.name) ? el("span", { class: "mark" }, mark(l.name)) : null),
    el("span", { class: "quiet" }, l.without ? `${l.without[0].toUpperCase()}${l.without.slice(1)}.` : l.goal)));
  patch(byID("defended"), levels.filter((l) => !l.without).map(card));
  patch(byID("flawed"), levels.filter((l) => l.without).map(card));
}

const headlines = { won: "You have won.", lost: "The nodes have won.", found: "You have found a real bug." };

export function result(view, level, levels) {
  const { outcome, text } = view.verdict;
  const twin = levels.find((l) => l.name === level.twin), next = levels[levels.indexOf(level) + 1];
  const retry = outcome === "lost" && level.without;
  byID("result").className = `panel ${outcome}`;
  patch(byID("result"),
    el("h3", { id: "outcome", tabindex: -1 }, headlines[outcome]),
    el("p", {}, text),
    outcome === "found" ? el("p", {}, "Please report it privately to the maintainers of abad, with the address of this page.")
      : retry ? el("p", {}, level.miss) : el("p", {}, level.lesson),
    outcome === "won" && level.source && el("p", { class: "small" }, "It was shown in: ", el("cite", {}, level.source), "."),
    el("div", { class: "row" },
      el("button", { type: "button", class: retry ? null : "plain", "data-do": "again" }, "Try again"),
      twin && !retry ? el("a", { href: `#${twin.name}` }, twin.without ? "Try it without the defense" : "Try it with the defense") : null,
      next ? el("a", { href: `#${next.name}` }, `Next: ${next.title}`) : null,
      el("button", { type: "button", class: "link", "data-do": "copy" }, "Copy the address")));
}
