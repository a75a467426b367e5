// @ts-check
// Reads the lists of a topic, and believes the node as little as it can.

import { TopicChecker } from "./abad-proof.js";
import { get } from "./api.js";
import { withQuery } from "./links.js";

/**
 * @typedef {ReturnType<TopicChecker["check"]>["entries"][0] & {header?: string, signature?: string}} Entry
 * @typedef {{writer?: string, changes?: boolean, offset?: number, from?: number, since?: string, last?: number}} Query a part of api.TopicQuery
 * @typedef {{count: number, offset: number, height: number, era?: number, entries: Entry[]}} List a range of a list with count items, as of a block
 */

/**
 * readList returns the first items that answer a query, after it has checked them. It throws a ProofError if they are invalid.
 * @param {string} topic a valid name
 * @param {Query} query
 * @param {number} limit
 * @param {{key: string} | null} trust null checks only signatures. Otherwise it checks proofs, and fills in the node's key for an empty one
 * @returns {Promise<List>}
 */
export async function readList(topic, query, limit, trust) {
  const ask = (/** @type {Query} */ q, /** @type {number} */ most) => get(withQuery("/v1/topics/" + topic, { ...q, limit: most, proof: trust !== null }));
  let page = await ask(query, limit);
  if (trust) trust.key ||= String(page.key);
  const checker = new TopicChecker(trust && trust.key, { topic, ...query }), offset = page.offset, entries = [];
  for (;;) { // an answer has fewer if they are large
    const sent = page.entries, checked = checker.check(page);
    entries.push(...checked.entries.map((entry, i) => ({ ...entry, header: sent[i].header, signature: sent[i].signature })));
    if (entries.length >= limit || offset + entries.length >= page.count) {
      return { count: page.count, offset, height: page.height, era: checked.signed?.era, entries: entries.slice(0, limit) };
    }
    page = await ask({ writer: query.writer, changes: query.changes, offset: offset + entries.length }, limit - entries.length);
  }
}

/**
 * provedPages iterates over all pages that answer a query, as checked and as sent.
 * @param {string} topic a valid name
 * @param {Query} query
 * @param {number} limit of a page
 * @param {number} height they are of this block or a later one
 * @param {{key: string}} trust as for readList
 */
export async function* provedPages(topic, query, limit, height, trust) {
  for (let checker, next = query; ;) {
    const document = await get(withQuery("/v1/topics/" + topic, { ...next, limit, height, proof: true }));
    trust.key ||= String(document.key);
    checker ??= new TopicChecker(trust.key, { topic, ...query });
    const page = checker.check(document);
    if (page.height < height) throw new Error(`the node has answered with block ${page.height}, after block ${height}`);
    yield { page, document };
    if (page.end) return;
    [next, height] = [{ writer: query.writer, changes: query.changes, offset: page.offset + page.entries.length }, page.height];
  }
}
