// @ts-check
// The log, page by page. The API reads forwards, so the way back is found by the counts in the blocks' headers.

import { get, Refused } from "./api.js";
import { brief, describe } from "./content.js";
import { el, keyed, text } from "./dom.js";
import { count, plural } from "./format.js";
import { parsePosition, place, toLog, toValue } from "./links.js";
import { learnOutcomes } from "./outcomes.js";
import { heading, link, pager, pageSize, table, time, whenChanged } from "./view.js";

/**
 * @typedef {import("./content.js").Value} Value
 * @typedef {import("./links.js").Position} Position
 * @typedef {import("./view.js").Range} Range
 * @typedef {import("./view.js").Status} Status
 * @typedef {{start: Position, end: Position, values: Value[]}} Page the values from start on and before end
 */

const maxScanned = 200; // blocks for one page, since they can be empty
const together = 5; // headers that are requested at once
const maxHeaders = 2000; // that are kept
const maxRetries = 4; // of one load, if its blocks are pruned meanwhile

/** @type {Map<string, {time: number, values: number}>} */
const headers = new Map();

/** @param {number} height @param {Status} status */
async function header(height, status) {
  const key = `${height} ${status.started}`; // after a restart it may be another log
  const { time, values } = headers.get(key) ?? await get(`/v1/blocks/${height}?certificate=false`);
  if (headers.size >= maxHeaders) headers.clear();
  headers.set(key, { time, values });
  return { height, time, values };
}

/** @param {Status} status @returns {Range[]} the blocks whose values are not here */
const gapsOf = (status) => status.gaps ?? (status.first > 1 ? [{ first: 1, last: status.first - 1 }] : []);

/** @param {number} height @param {Status} status */
const gapAt = (height, status) => gapsOf(status).find((gap) => gap.first <= height && height <= gap.last);

/** @param {Status} status */
const lastPruned = (status) => gapAt(1, status)?.last ?? 0;

/** @param {Status} status @param {number} blocks @returns {Status} as it will be when so many more are pruned */
function afterPruning(status, blocks) {
  const due = Math.min(lastPruned(status) + blocks, status.height - 1), last = gapAt(due + 1, status)?.last ?? due;
  return { ...status, gaps: [{ first: 1, last }, ...gapsOf(status).filter((gap) => gap.first > last)] };
}

/**
 * aheadOfPruning repeats a load with a new status if its blocks were pruned meanwhile. A busy node prunes several times a second,
 * so a distant page could be late every time. From the second retry on, blocks that are about to go count as pruned.
 * @param {(status: Status) => Promise<void>} load
 */
const aheadOfPruning = (load) => async (/** @type {Status} */ status) => {
  for (let retries = 0, lead = 0; ; retries++) {
    try {
      return await load(lead > 0 ? afterPruning(status, lead) : status);
    } catch (error) {
      if (!(error instanceof Refused && error.status === 410) || retries === maxRetries) throw error;
    }
    const before = lastPruned(status);
    status = await get("/v1/status");
    lead = retries * (lastPruned(status) - before);
  }
};

/** @param {number} block @returns {Position} */
const startOf = (block) => ({ block, index: 0 });

/** @param {Position} a @param {Position} b */
const isBefore = (a, b) => a.block < b.block || (a.block === b.block && a.index < b.index);

/** @param {Position} end @returns {number} the last block that can have a value before it */
const blockBefore = (end) => (end.index > 0 ? end.block : end.block - 1);

/**
 * read returns the values from start on and before end, but no more than limit. An answer can have fewer if they are large.
 * @param {Position} start @param {Position} end @param {number} limit
 * @returns {Promise<Page>}
 */
async function read(start, end, limit) {
  /** @type {Value[]} */
  const values = [];
  let next = start;
  while (values.length < limit && isBefore(next, end)) {
    /** @type {{values: Value[], next: string}} */
    const answer = await get(`/v1/log?from=${place(next)}&limit=${limit - values.length}&records=true`);
    values.push(...answer.values.filter((v) => isBefore(v, end)));
    next = parsePosition(answer.next);
    if (answer.values.length === 0) break;
  }
  return { start, end: isBefore(next, end) ? next : end, values };
}

/**
 * pageBefore reads the page that ends at a position, or at the gap that this is in. A page never spans a gap.
 * @param {Position} end @param {Status} status
 * @returns {Promise<Page>}
 */
async function pageBefore(end, status) {
  if (blockBefore(end) > status.height) end = startOf(status.height + 1);
  const within = gapAt(blockBefore(end), status);
  if (within) end = startOf(within.first);
  const top = blockBefore(end);
  const floor = Math.max(1, top - maxScanned + 1, ...gapsOf(status).filter((gap) => gap.last < top).map((gap) => gap.last + 1));
  let start = end, found = 0;
  for (let height = top; height >= floor && found < pageSize; height -= together) {
    const some = Array.from({ length: Math.min(together, height - floor + 1) }, (_, i) => header(height - i, status));
    for (const block of await Promise.all(some)) {
      if (found === pageSize) break;
      const has = block.height === end.block ? Math.min(block.values, end.index) : block.values, taken = Math.min(has, pageSize - found);
      start = { block: block.height, index: has - taken };
      found += taken;
    }
  }
  return { ...await read(start, end, found), start, end };
}

/**
 * pageFrom reads the page that starts at a position, or after the gap that this is in.
 * @param {Position} start @param {Status} status
 */
function pageFrom(start, status) {
  if (start.block < 1 || start.block > status.height) start = startOf(start.block < 1 ? 1 : status.height + 1);
  const within = gapAt(start.block, status);
  if (within) start = startOf(within.last + 1);
  const end = Math.min(status.height + 1, ...gapsOf(status).map((gap) => gap.first).filter((first) => first > start.block));
  return read(start, startOf(end), pageSize);
}

/**
 * logView shows the newest values as they come, or those before or from a position.
 * @param {URLSearchParams} parameters
 * @returns {import("./view.js").View}
 */
export function logView(parameters) {
  const [before, from] = ["before", "from"].map((name) => parameters.get(name)).map((given) => (given === null ? null : parsePosition(given)));
  const note = el("p", { class: "quiet" }), body = el("tbody"), above = el("p", { class: "note" }), below = el("p", { class: "note" });
  const pages = pager("Newest", "← Newer", "Older →", "Oldest");
  /** @type {Page | undefined} */
  let page;
  let pending = 0; // counts the loads that have found a value still sealed or an outcome unknown, so that another follows
  let full = false; // new blocks do not change the page

  const refresh = whenChanged((status) => [status.height, pending], aheadOfPruning(async (status) => {
    const last = startOf(status.height + 1);
    if (!page || !full || gapAt(page.start.block, status)) page = await (from ? pageFrom(from, status) : pageBefore(before ?? last, status));
    const { start, end, values } = page, shut = values.some((v) => v.sealed === "pending");
    const blocks = await Promise.all([...new Set(values.map((v) => v.block))].map((height) => header(height, status)));
    const times = new Map(blocks.map((block) => [block.height, block.time]));
    if (!await learnOutcomes(values, status) || shut) pending++;
    full = !shut && values.length === pageSize && isBefore(end, last);

    keyed(body, [...values].reverse(), (/** @type {Value} */ v) => `${place(v)} ${v.id} ${v.sealed} ${v.outcome}`, (/** @type {Value} */ v) =>
      el("tr", {}, el("th", { scope: "row" }, link(toValue(v), place(v))), el("td", {}, time(times.get(v.block) ?? 0)), el("td", { class: "wide" }, describe(v, brief))));
    const gapAbove = gapAt(end.block, status), gapBelow = gapAt(blockBefore(start), status);
    const newer = isBefore(end, last), older = blockBefore(start) >= 1 && gapBelow?.first !== 1;
    text(note, plural(status.height, "block") + (before || from ? "" : ", newest first, live"));
    text(above, gapAbove ? pruned(gapAbove) : "");
    text(below, gapBelow ? pruned(gapBelow) : values.length > 0 || gapAbove ? "" : status.height === 0 ? "The log is empty." : "This part of the log has no values.");
    pages.set((before || from) && toLog(), newer && toLog({ from: place(end) }), older && toLog({ before: place(start) }), older && toLog({ from: "1.0" }));
  }));
  return {
    element: el("article", {}, el("header", {}, heading("The log"), note, pages.element), above, table("log", ["Position", "Time", "Value"], body), below),
    refresh,
  };
}

/** @param {Range} gap */
const pruned = ({ first, last }) =>
  `The values of ${first === last ? "block " + count(first) : `blocks ${count(first)} to ${count(last)}`} are pruned here. Ask a node or a follower that keeps more blocks.`;
