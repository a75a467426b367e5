// The newest values of the log, as they come.

import { get } from "./api.js";
import { describe } from "./content.js";
import { byID, el, keyed, text } from "./dom.js";
import { count, plural } from "./format.js";
import { toValue } from "./links.js";
import { learnOutcomes } from "./outcomes.js";

const shown = 9; // values
const letters = 120; // of a value

let height = -1; // what was read last

// look reads the newest values when there are new blocks.
export async function look({ status, activity }) {
  const empty = status.height === 0;
  byID("log-empty").hidden = !empty;
  byID("log-more").hidden = empty;
  if (empty || status.height === height) return;
  const from = start(activity.blocks.filter((block) => block.height >= status.first));
  const values = from ? (await get(`/v1/log?from=${from}&limit=${shown}&records=true`)).values : [];
  const known = await learnOutcomes(values, status);
  height = !known || values.some((v) => v.sealed === "pending") ? -1 : status.height; // then they are read again
  const last = Math.max(status.height, values.at(-1)?.block ?? 0); // blocks may have come since the status
  text(byID("log-note"), `${plural(last, "block")}, the same on every node`);
  keyed(byID("log"), values.reverse(), (v) => `${v.block}.${v.index}${v.sealed === "pending" ? "?" : ""} ${v.outcome}`, row);
}

// start is the place from which on the newest values are.
function start(blocks) {
  let missing = shown, from = "";
  for (let i = blocks.length - 1; i >= 0 && missing > 0; i--) {
    if (blocks[i].values === 0) continue;
    from = `${blocks[i].height}.${Math.max(0, blocks[i].values - missing)}`;
    missing -= blocks[i].values;
  }
  return from;
}

function row(v) {
  return el("li", {}, el("a", { class: "entry", href: toValue(v) },
    el("span", { class: "place" }, count(v.block)),
    el("span", { class: "what" }, describe(v, letters, false))));
}
