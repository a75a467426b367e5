// @ts-check
// Whether an entry in the log counts in its topic, according to the node.

import { get } from "./api.js";
import { asEntry } from "./content.js";
import { place } from "./links.js";

/**
 * @typedef {import("./content.js").Value} Value
 * @typedef {{receipts: {block: number, index: number, outcome: string}[], more: boolean, height: number}} Receipts api.TopicReceipts
 */

/**
 * learnOutcomes sets the outcome of the values that are entries, and reports whether all are known.
 * It does not fail, since the log is readable while topics are not.
 * @param {Value[]} values in the order of the log, without a gap
 * @param {import("./view.js").Status} status
 */
export async function learnOutcomes(values, { topics }) {
  const entries = values.filter(asEntry);
  if (entries.some((e) => !e.outcome) && topics && !topics.trouble) {
    /** @type {Receipts | null} */
    const found = await get(`/v1/topic-receipts?from=${place(entries[0])}&limit=${values.length}`).catch(() => null);
    const outcomes = new Map(found?.receipts.map((receipt) => [place(receipt), receipt.outcome]));
    for (const e of entries) if (found && reaches(found, e)) e.outcome = outcomes.get(place(e)) ?? "ignored";
  }
  return entries.every((e) => e.outcome);
}

/** reaches is api.TopicReceipts.Reaches. @param {Receipts} found @param {Value} value */
function reaches({ receipts, more, height }, { block, index }) {
  return more ? receipts.some((r) => r.block > block || (r.block === block && r.index >= index)) : block <= height;
}
