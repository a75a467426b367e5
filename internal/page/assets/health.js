// One sentence on top says how things are. The page must never look alive when the
// node is not: what is on it is greyed and dated then.

import { Refused } from "./api.js";
import { byID, text } from "./dom.js";
import { ago, clock, count, label, short } from "./format.js";

let last = null; // when the node last answered, ms
let downSince = null;
let why = null;

export const isDown = () => downSince !== null;

export function answered(status, [mood, headline, sentence]) {
  last = Date.now();
  downSince = null;
  const follower = status.node < 0;
  text(byID("who"), follower ? "follower" : `${status.name ? status.name + ", " : ""}node ${status.node} of ${status.nodes}`);
  text(byID("foot"), `Cluster ${short(status.cluster)} · era ${status.era} · signed by the cluster up to block ${count(status.certified)}, so that anyone can verify it`);
  document.title = (mood === "good" ? "" : "▲ ") + (follower ? "abad follower" : `abad ${label(status.node, status.names)}`);
  document.body.classList.toggle("follower", follower);
  document.body.classList.remove("stale", "empty");
  say(mood, headline, sentence);
}

export function failed(error) {
  downSince ??= last ?? Date.now();
  why = error;
  tick();
}

// tick keeps the time since when up to date.
export function tick() {
  if (downSince === null) return;
  document.body.classList.add("stale");
  document.body.classList.toggle("empty", last === null);
  if (last === null && why.status === 503) return say("warn", "This node is not ready yet", why.message.replaceAll("; ", "\n"));
  if (last === null) return say("bad", why instanceof Refused ? "This node denies access" : "This node is not responding", why.message);
  say("bad", `This node has not responded since ${clock(downSince)}`, `The page shows the state from ${ago(Date.now() - downSince)} ago (${why.message}).`);
}

function say(mood, headline, sentence) {
  byID("verdict").className = mood;
  text(byID("verdict-headline"), headline);
  text(byID("verdict-sentence"), sentence);
}
