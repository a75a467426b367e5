// What each correct node has: its log, the votes that it has heard, and why it has spoken last.

import { el } from "../page/dom.js";

export function cards(view) {
  return view.nodes.map((n, id) => !n.yours && el("section", { class: "panel card", "data-key": id, "aria-label": n.name },
    el("h3", {}, n.name, " ", el("span", { class: n.decided ? "good" : "quiet" }, state(n, view))),
    view.decides ? null : log(n),
    n.rows.length > 0 ? [el("h4", {}, `Votes received for ${n.voting}`), votes(n, !view.decides)] : null,
    n.said.length > 0 && !n.down ? [el("h4", {}, "Last sent"), el("ul", { class: "reasons" }, n.said.map((s) => el("li", {}, el("strong", {}, s.what), `: ${s.why}.`)))] : null));
}

function state(n, view) {
  const words = [n.down && "is down", n.stalled && "waits for its disk", n.frozen && "has a stopped clock", view.decides && n.for && `${n.decided ? "has decided to" : "is for"} ${n.for}`];
  return words.filter(Boolean).join(", ");
}

function log(n) {
  if (n.height === 0) return el("p", { class: "quiet small" }, "Its log is empty.");
  return el("ol", { class: "chain", "aria-label": "Its log" },
    n.height > n.blocks.length ? el("li", { class: "earlier" }, `${n.height - n.blocks.length} earlier`) : null,
    n.blocks.map((b) => el("li", { class: b.differs ? "differs" : null, title: `hash ${b.hash}` }, el("strong", {}, String(b.height)), " ", b.values, b.differs ? " (differs)" : "")));
}

function votes(n, ofLog) {
  return el("table", { class: "tallies" },
    el("thead", {}, el("tr", {}, el("th", { scope: "col" }, ofLog ? "proposal of" : "for"), n.rows[0].tallies.map((t) => el("th", { scope: "col" }, `${t.kind}, needs ${t.needs}`)),
      ofLog ? el("th", { scope: "col" }, "state") : null)),
    el("tbody", {}, n.rows.map((row) => el("tr", {}, el("th", { scope: "row" }, row.name), row.tallies.map(tally), ofLog ? el("td", { class: row.state }, row.says) : null))));
}

// tally has a box for each node, with the letter of the proposal that it is for.
function tally({ from }) {
  const letter = (mark) => (mark === "+" ? "" : mark);
  const words = from.flatMap((mark, id) => (mark ? [`${id}${letter(mark) && ` for ${mark === "–" ? "nothing" : mark}`}`] : [])).join(", ");
  const label = words ? `of ${words}` : "none";
  return el("td", {}, el("span", { class: "boxes", role: "img", "aria-label": label, title: label }, from.map((mark) => el("span", { class: mark ? `voted for-${letter(mark)}` : null }, letter(mark)))));
}
