// A part of a topic: docs/proofs.md, "A range".

import { integerFrom, readOptions, readTime } from "./arguments.js";
import { need } from "./error.js";
import { Members } from "./members.js";

/** The last millisecond of the year 9999, where the dates of some languages end. */
const maxTime = 253402300799999;

/**
 * @typedef {object} Range begins with from or since, and ends with to or until. Any may be left out
 * @property {number | undefined} [from] the number of its first entry
 * @property {number | undefined} [to] and of its last
 * @property {Date | string | number | undefined} [since] it has the entries from this time
 * @property {Date | string | number | undefined} [until] up to, but excluding, this one
 */

/** @typedef {{number: number, time: number | Date, change?: boolean}} Item an entry, a change, or the record of one */

const readers = { from: integerFrom(1), to: integerFrom(1), since: readTime, until: readTime };

/** @type {(time: unknown) => number} 0 would set no bound */
const millisOf = (time) => (time ? Math.max(1, Number(time)) : 0);

/** A range in the units of records. 0 is no bound. */
export class Bounds {
  /** @param {{from: number, to: number, since: number, until: number}} bounds */
  constructor({ from, to, since, until }) {
    this.from = from;
    this.to = to;
    this.since = since;
    this.until = until;
  }

  /**
   * Reads a caller's argument.
   * @param {Range} [range]
   * @throws {TypeError}
   */
  static of(range = {}) {
    const { from = 0, to = 0, since, until } = readOptions(range, readers);
    const bounds = new Bounds({ from, to, since: millisOf(since), until: millisOf(until) });
    if (bounds.#fault) throw new TypeError(bounds.#fault);
    return bounds;
  }

  /**
   * Reads what a page states.
   * @param {unknown} document
   */
  static statedBy(document) {
    const m = new Members(new Members(document).any("range") ?? {});
    const bounds = new Bounds({ from: m.integer("from"), to: m.integer("to"), since: m.integer("since"), until: m.integer("until") });
    need(!bounds.#fault, "encoding", bounds.#fault);
    return bounds;
  }

  get #fault() {
    const { from, to, since, until } = this;
    if (Math.max(since, until) > maxTime) return "a bound of the range is too large";
    if ((from && since) || (to && until)) return "a range begins with either from or since, and ends with either to or until";
    return (to && to < from) || (until && until <= since) ? "the range ends before it begins" : "";
  }

  /** Whether it is the whole topic. */
  get none() {
    return !(this.from || this.to || this.since || this.until);
  }

  /** The bounds that are set, as a caller gives them. */
  get range() {
    const { from, to, since, until } = this;
    return { ...(from && { from }), ...(to && { to }), ...(since && { since: new Date(since) }), ...(until && { until: new Date(until) }) };
  }

  /** @param {Item} item */
  below({ number, time }) {
    return number < this.from || Number(time) < this.since;
  }

  /** @param {Item} item a change has the number of the entry before it */
  beyond({ number, time, change }) {
    return (this.until > 0 && Number(time) >= this.until) || (this.to > 0 && number + (change ? 1 : 0) > this.to);
  }

  /**
   * Whether no later item of the same list can be in the range.
   * @param {Item} item
   * @param {boolean} changes
   */
  closedBy(item, changes) {
    return this.beyond(item) || (!changes && this.to > 0 && item.number === this.to);
  }

  /**
   * Throws unless the range has ended by the block of a page of entries.
   * @param {import("./topic.js").Page} page
   */
  needEnded({ count, signed }) {
    need(count >= this.to, "complete", `the range has not ended: the topic has only ${count} entries`);
    need(!(Number(signed?.time) < this.until), "complete", "the range has not ended: the last block is older than until, so entries before that time may follow");
  }
}
