// Makes the proof of a range from the pages of a node: docs/proofs.md, "Making the proof of a range".

import { join, toBase64 } from "./bytes.js";
import * as cbor from "./cbor.js";
import { checkRange, listID, lookUp, outside, recordOf } from "./lists.js";
import { decodePage } from "./page.js";
import { Bounds } from "./range.js";
import { proofMap } from "./topic.js";

/** @typedef {{page: import("./topic.js").Page, document: unknown}} Checked a page as a TopicChecker has returned it, and as the node has sent it */

/** @param {Uint8Array[]} hashes become the key 2 of a proof, with its value. A list has too few levels for 256 of them */
function encodeHashes(hashes) {
  const length = hashes.length < 24 ? [0x80 + hashes.length] : [0x98, hashes.length];
  return hashes.length === 0 ? join() : join(Uint8Array.of(2, ...length), ...hashes.flatMap((hash) => [Uint8Array.of(0x58, 32), hash]));
}

/**
 * Returns the proof of a page for its first n entries.
 * @param {unknown} document
 * @param {number} n
 */
function shortened(document, n) {
  const page = decodePage(document), { proof, count, offset } = page, { head, nodes, hashes, before } = cbor.decode(proofMap, proof, "encoding");
  const first = Math.max(offset - 1, 0), records = [...(offset > 0 ? [before] : []), ...page.entries.map((e) => recordOf(page.topic, e))];
  const subtree = checkRange({ count, root: lookUp(head.root, listID(page), nodes).root }, first, records, hashes);
  const fewer = outside(0, count, first, offset + n).map(([begin, end]) => subtree(begin, end));
  // The encoding is deterministic: only the key 3 with the record, which has at least 24 bytes, follows the hashes.
  const end = proof.length - (offset > 0 ? (before.length < 256 ? 3 : 4) + before.length : 0), begin = end - encodeHashes(hashes).length;
  const size = proof[0] - Math.sign(hashes.length) + Math.sign(fewer.length);
  return toBase64(join(Uint8Array.of(size), proof.subarray(1, begin), encodeHashes(fewer), proof.subarray(end)));
}

/**
 * Returns the pages that prove a range of a topic to verifyTopic, or the whole topic. They have no value from outside the range.
 * @param {import("./range.js").Range | undefined} range
 * @param {(query: {changes: boolean, from?: number, since?: Date}, least: number) => AsyncIterable<Checked>} read iterates over the checked pages that
 *   answer a query, with proofs that are of the block least or a later one
 * @returns {Promise<Record<string, unknown>[]>}
 * @throws {TypeError | import("./error.js").ProofError} the step is "complete" if the range has not ended
 */
export async function assemble(range, read) {
  const bounds = Bounds.of(range), { from, since } = bounds.range, /** @type {Record<string, unknown>[]} */ documents = [];
  let least = 0;
  for (const changes of [false, true]) {
    for await (const { page, document } of read({ changes, ...(from && { from }), ...(since && { since }) }, least)) {
      if (!changes) bounds.needEnded(page);
      const copy = { .../** @type {{entries: object[], proof: string, range?: unknown}} */ (document) };
      const n = page.entries.findIndex((e) => bounds.closedBy(e, changes)) + 1;
      delete copy.range; // a node has no say in it
      documents.push(copy);
      least = page.height;
      if (n === 0) continue;
      [copy.entries, copy.proof] = [copy.entries.slice(0, n), shortened(document, n)];
      if (bounds.beyond(page.entries[n - 1])) {
        const record = Object.entries(copy.entries[n - 1]).filter(([name]) => !["header", "value", "signature"].includes(name));
        copy.entries[n - 1] = { ...Object.fromEntries(record), pruned: true };
      }
      break;
    }
  }
  if (!bounds.none) documents[0] = { range: Object.fromEntries(Object.entries(bounds).filter(([, bound]) => bound > 0)), ...documents[0] };
  return documents;
}
