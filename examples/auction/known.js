// What each host says that it knows of a lot. That is the word of one, and may be anything.

import { el, byID, text } from "../page/dom.js";
import { nameOf } from "../web/keys.js";
import { site } from "../web/live.js";
import { bytesOf, ciphertextOf } from "./bids.js";

const maxShown = 32; // as many as a lot takes
const maxEnvelope = 1024; // characters; a true one has 268

const words = { gone: "It does not answer.", lying: "It was caught lying.", outvoted: "It was outvoted." };

function row(bid) {
  if (bid.envelope.length > maxEnvelope) throw new RangeError("too long");
  return el("li", {},
    el("b", {}, nameOf(bid.user)),
    bid.amount ? el("b", {}, String(Number(bid.amount))) : bid.void ? el("span", {}, "void") : el("span", { class: "nothing" }, "amount: unknown"),
    el("span", { class: "quiet" }, "block " + Number(bid.block) + " at " + new Date(bid.time).toLocaleTimeString("en-GB")),
    el("span", { class: "quiet" }, bytesOf(bid.envelope).length + " bytes: ", el("code", {}, ciphertextOf(bid.envelope).slice(0, 40))));
}

// watchHosts returns a function that takes the id of the lot to ask about.
export function watchHosts(auction) {
  const cards = site.hosts.map((_, i) => el("li", {}, el("h3", {}, "Machine " + i), el("p"), el("ol")));
  const said = cards.map(() => "");
  let asked, stops = [];
  byID("known").append(...cards);

  const show = () => cards.forEach((card, i) => {
    card.className = auction.states[i];
    text(card.querySelector("p"), words[auction.states[i]] ?? said[i]);
    card.querySelector("ol").hidden = auction.states[i] === "gone";
  });
  auction.addEventListener("hosts", show);

  function hear(host, lot) {
    let rows = [];
    try {
      rows = (lot.bids ?? []).slice(0, maxShown).map(row);
      said[host] = rows.length === 0 ? "No bids." : lot.certificate ? "With the signature, it reads:" : "Who and when, but not how much:";
    } catch {
      said[host] = "Its answer makes no sense.";
    }
    cards[host].querySelector("ol").replaceChildren(...rows);
    show();
  }

  return (id) => {
    if (id === asked) return;
    asked = id;
    stops.forEach((stop) => stop());
    cards.forEach((_, host) => hear(host, {}));
    stops = cards.map((_, host) => auction.overhear(host, "lot?id=" + id, (lot) => hear(host, lot)));
  };
}
