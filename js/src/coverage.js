// What a sequence of pages proves: docs/proofs.md, "A whole topic, one entry, or absence" and "A range".

import { atMost } from "./arguments.js";
import { trustedKey } from "./bls.js";
import * as cbor from "./cbor.js";
import { need } from "./error.js";
import { numberAndTime, policyOf } from "./lists.js";
import { decodePage } from "./page.js";
import { Bounds } from "./range.js";
import { pagesIn } from "./saved.js";
import { proofMap, TopicChecker } from "./topic.js";

/** @typedef {import("./entry.js").Policy} Policy */
/** @typedef {import("./topic.js").Entry} Entry */
/** @typedef {import("./topic.js").Page} Page */

/** The part of one list that a proof has. */
class Excerpt {
  /** @type {Page[]} */
  pages = [];
  /** @type {Entry[]} */
  items = [];
  /** @type {Uint8Array | null} the record before the first item; null if the list begins here */
  before = null;

  /**
   * @param {string} key
   * @param {import("./topic.js").Query} query
   */
  constructor(key, query) {
    this.checker = new TopicChecker(key, query);
  }

  get last() {
    return this.pages[this.pages.length - 1];
  }

  /**
   * @param {unknown} document
   * @param {Uint8Array} proof its member
   */
  add(document, proof) {
    const page = this.checker.check(document);
    // An empty page does not bind the next one to its history.
    if (this.items.length === 0 && page.offset > 0) this.before = cbor.decode(proofMap, proof, "encoding").before;
    this.pages.push(page);
    this.items.push(...page.entries);
  }

  /**
   * Whether it reaches both ends of a range, or of the list.
   * @param {Bounds} bounds
   */
  spans(bounds) {
    const item = this.items.at(-1), closed = item && bounds.closedBy(item, Boolean(this.checker.query.changes));
    return (!this.before || bounds.below(numberAndTime(this.before))) && (this.last.end || closed);
  }
}

/**
 * @param {Bounds} bounds
 * @param {Excerpt} entries
 * @param {Excerpt} [changes]
 */
function needCovered(bounds, entries, changes) {
  const head = entries.last;
  need(entries.spans(bounds), "complete", "entries are left out at the beginning or the end");
  bounds.needEnded(head);
  if (!changes) return;
  need(changes.spans(bounds), "complete", "changes of the policy are left out");
  // A forced restart begins an era, and the changes after it may not be those of the blocks that it has dropped.
  need(changes.last.height >= head.height && (head.height === 0 || changes.last.signed?.era === head.signed?.era), "complete",
    "the changes of the policy are of an earlier block or another era than the entries");
}

/**
 * @typedef {object} ProvedTopic a whole topic, a range of it, or else one entry
 * @property {string} cluster in hexadecimal
 * @property {string} topic
 * @property {number} height of the block up to which all this holds
 * @property {number} era of that block
 * @property {Page["signed"]} signed
 * @property {number} count of the topic's entries
 * @property {boolean} complete the proof has them all, and all changes of the policy
 * @property {{from?: number, to?: number, since?: Date, until?: Date} | null} range if there is one, entries has all of its entries, and complete is false
 * @property {Entry[]} entries
 * @property {number} missing how many of them have no value. A node may have pruned it, or whoever held the proof may have removed it
 * @property {Entry[]} changes in the range, up to that block
 * @property {Policy | null} policy at the end of the topic or the range; null: the topic did not exist, or the proof has no pages of changes
 * @property {Policy | null} initialPolicy likewise before the range
 */

/**
 * Checks the proof of a topic, of a range of it, or of one entry.
 * @param {string} key the trusted one, in hexadecimal
 * @param {Iterable<unknown> | object | string | Uint8Array | ArrayBuffer} proof what prove() returns, or the file that abad proof --topic prints
 * @param {import("./range.js").Range} [range] that the proof must cover. Without it, the result says what the proof's maker has chosen
 * @returns {ProvedTopic}
 * @throws {ProofError | TypeError}
 */
export function verifyTopic(key, proof, range) {
  atMost(arguments, 3);
  trustedKey(key); // null would check no proof
  const wanted = Bounds.of(range);
  let stated = wanted, bounds = wanted, /** @type {Excerpt | undefined} */ ofEntries, /** @type {Excerpt | undefined} */ ofChanges;
  for (const document of pagesIn(proof)) {
    const page = decodePage(document), states = Bounds.statedBy(document);
    if (!ofEntries) {
      [stated, bounds] = [states, wanted.none ? states : wanted];
      ofEntries = new Excerpt(key, { topic: page.topic, offset: page.offset });
    } else if (!ofChanges && page.changes && (!bounds.none || ofEntries.last.end)) {
      ofChanges = new Excerpt(key, { topic: ofEntries.last.topic, changes: true, offset: bounds.none ? 0 : page.offset });
    }
    (ofChanges ?? ofEntries).add(document, page.proof);
  }
  need(ofEntries, "complete", "it has no pages");
  const single = bounds.none && !ofChanges && ofEntries.pages.length === 1 && ofEntries.items.length === 1;
  need(single || ofChanges || (stated.none && !wanted.none), "complete", "it is not of a single entry, and lacks the changes of the policy");
  if (!stated.none) needCovered(stated, ofEntries, ofChanges);
  if (!single) needCovered(bounds, ofEntries, ofChanges);

  const { cluster, topic, height, signed, count } = ofEntries.last, within = (/** @type {Entry} */ e) => !bounds.below(e) && !bounds.beyond(e);
  const entries = ofEntries.items.filter(within), changes = ofChanges?.items.filter((e) => within(e) && e.block <= height) ?? [];
  const initialPolicy = ofChanges?.items.findLast((e) => bounds.below(e))?.policy ?? (ofChanges?.before ? policyOf(ofChanges.before) : null);
  return {
    cluster, topic, height, era: signed?.era ?? 0, signed, count, complete: bounds.none && !single, range: bounds.none ? null : bounds.range,
    entries, missing: entries.filter((e) => e.pruned).length, changes, policy: changes.at(-1)?.policy ?? initialPolicy, initialPolicy,
  };
}
