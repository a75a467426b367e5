// The log: a block, its values, and the check of a value's proof.

import { get } from "./api.js";
import { byID, el } from "./dom.js";
import { bytes, clock, count, fromBase64, hex, nodes, plural, readable, short } from "./format.js";
import { check, recheck } from "./proof.js";
import { contentOf, isShut, mark, reason } from "./sealed.js";

const page = 20; // values shown at a time

export function start() {
  byID("find").addEventListener("submit", (event) => {
    event.preventDefault();
    show(byID("find-what").value);
  });
  byID("key").addEventListener("input", recheck);
}

// show finds what was asked for: "12", "12.3" or 32 hexadecimal digits.
export async function show(what) {
  what = what.trim().toLowerCase().replaceAll(",", "");
  byID("find-what").value = what;
  const place = byID("found");
  try {
    if (/^[0-9a-f]{32}$/.test(what)) {
      const { block, index } = await get(`/v1/values/${what}/proof`);
      what = `${block}.${index}`;
      byID("find-what").value = what;
    }
    if (!/^\d+(\.\d+)?$/.test(what)) throw new Error("enter a block like 12, a value like 12.3, or a value’s id of 32 hexadecimal digits");
    const [height, index] = what.split(".");
    const block = await get("/v1/blocks/" + height);
    const values = block.values === 0 ? [] : await read(block, Number(index ?? 0));
    place.replaceChildren(blockView(block, values, index === undefined ? null : Number(index)));
    const chosen = place.querySelector(".chosen");
    (chosen ?? byID("explore")).scrollIntoView({ block: "nearest" });
    if (chosen) chosen.querySelector("button").click();
  } catch (error) {
    place.replaceChildren(el("p", {}, el("b", { class: "bad" }, "✕ "), error.message + (error.hint ? "; " + error.hint : "")));
  }
}

// read gets some of a block's values, from an index on.
async function read(block, from) {
  const answer = await get(`/v1/log?from=${block.height}.${from}&limit=${page}&records=true`);
  return answer.values.filter((v) => v.block === block.height);
}

function blockView(block, values, chosen) {
  const step = (to, words, usable) => el("button", { type: "button", class: "plain", disabled: !usable, click: () => show(String(to)) }, words);
  return el("article", { class: "block" },
    el("header", { class: "row" }, el("h3", {}, `Block ${count(block.height)}`),
      step(block.height - 1, "← previous", block.height > 1), step(block.height + 1, "next →", true)),
    el("dl", { class: "facts" },
      fact("Hash", el("code", {}, block.hash)),
      fact("Previous", el("code", {}, block.previous)),
      fact("Time", clock(block.time, true) + " (the median of the proposers’ clocks)"),
      fact("Proposers", nodes(block.accepted)),
      fact("Batches", block.batches.length === 0 ? "none" : block.batches.map((b) => short(b.digest)).join(" ")),
      fact("Block certificate", block.certificate ? el("code", {}, block.certificate.block)
        : block.endorsement ? "that of a later block or an earlier key: too few nodes respond to sign this one" : "not yet"),
      block.certificate ? fact("Beacon", el("code", {}, block.certificate.randomness)) : null),
    el("h4", {}, plural(block.values, "value")),
    valueList(block, values, chosen));
}

const fact = (name, ...content) => el("div", {}, el("dt", {}, name), el("dd", {}, ...content));

function valueList(block, values, chosen) {
  const list = el("ol", { class: "values" }, values.map((v) => valueView(v, v.index === chosen)));
  const more = el("button", { type: "button", class: "plain" }, "more values");
  let next = values.length ? values[values.length - 1].index + 1 : 0;
  more.addEventListener("click", async () => {
    try {
      const further = await read(block, next);
      list.append(...further.map((v) => valueView(v, false)));
      next = further.length ? further[further.length - 1].index + 1 : block.values;
      more.hidden = next >= block.values;
    } catch (error) {
      more.replaceWith(el("p", { class: "bad" }, "✕ " + error.message));
    }
  });
  more.hidden = next >= block.values;
  return el("div", {}, list, more);
}

function valueView(value, chosen) {
  const data = fromBase64(value.value);
  const said = el("div", { class: "proof" });
  return el("li", { class: chosen ? "chosen" : "" },
    el("span", { class: "place" }, `${value.block}.${value.index}`),
    value.type ? el("b", {}, value.type + " ") : null,
    mark(value),
    isShut(value) ? el("i", { class: "content" }, reason(value.sealed)) : content(contentOf(value)),
    el("span", { class: "quiet" }, `${bytes(data.length)}${value.sealed ? " in the log" : ""}, id `, el("code", {}, value.id), " "),
    el("button", { type: "button", class: "link", "aria-label": `check the proof of value ${value.block}.${value.index}`, click: () => check(value, said) }, "check the proof"),
    said);
}

const shownText = 400, shownBytes = 48;

function content(data) {
  const words = readable(data);
  if (words === null) return el("code", { class: "content" }, hex(data, shownBytes));
  return el("span", { class: "content" }, words.length > shownText ? words.slice(0, shownText) + "…" : words);
}
