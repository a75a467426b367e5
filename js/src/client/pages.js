// Reading the pages of a topic: docs/topics.md, "What a reader accepts".

import * as cbor from "../cbor.js";
import { need } from "../error.js";
import { Members } from "../members.js";
import { decodePage } from "../page.js";
import { proofMap, TopicChecker } from "../topic.js";
import { Failure, Refused, Unavailable } from "./errors.js";
import { statusesOf } from "./floor.js";
import { pollTime } from "./holds.js";
import { now } from "./http.js";
import { turn } from "./nodes.js";

/** A page has about 2 MiB of values and policies, and one entry more. */
export const maxPage = 24 << 20;
/** Milliseconds after a page without news, in case a node does not wait. */
const idlePause = 50;

/**
 * @typedef {import("./nodes.js").Node} Node
 * @typedef {import("./nodes.js").Status} Status
 * @typedef {import("./http.js").Call} Call
 * @typedef {{node: Node, document: unknown, page: import("../topic.js").Page}} Got
 *
 * @typedef {object} Reading
 * @property {boolean} [follow]
 * @property {boolean} [fresh]
 * @property {string} [key] proves the pages, also if the client needs none
 * @property {number} [least] the oldest block that a page may be of
 * @property {number} [to] the last number that is needed
 * @property {number} [until] the time up to which it follows, in Unix milliseconds
 */

/** @param {Record<string, unknown>} parameters those that are zero, empty or false are left out */
export const searchOf = (parameters) => new URLSearchParams(Object.entries(parameters).filter(([, value]) => value).map(([name, value]) => [name, String(value)]));

/** Pages reads one list once. */
export class Pages {
  #nodes;
  #floor;
  #query;
  #reading;
  /** @type {string | null} */
  #key = null;
  #checker;
  /** The reader depends on the log up to this block. */
  #mark = { era: 0, height: 0 };
  /** The length of the list in the last page. */
  #count = 0;
  #first = true;
  #least = 0;
  /** @type {{nodes: Node[], came: number} | undefined} the statuses that the next page can use */
  #heard;
  /** Since when the cluster is known to work, and to be past the time until. */
  #pastSince = Infinity;

  /**
   * @param {import("./nodes.js").Nodes} nodes
   * @param {import("./floor.js").Floor} floor
   * @param {import("../topic.js").Query} query
   * @param {Reading} reading
   */
  constructor(nodes, floor, query, reading) {
    this.#nodes = nodes;
    this.#floor = floor;
    this.#query = query;
    this.#reading = reading;
    this.#checker = new TopicChecker(null, query);
  }

  /**
   * @param {Call} call for the first page; each further one has a time of its own
   * @returns {AsyncGenerator<Got, void>}
   */
  async *read(call) {
    const nodes = this.#nodes, { fresh, key, until, least = 0 } = this.#reading, { signal } = call;
    let { follow } = this.#reading;
    // Signatures are not enough: a node could show an entry that it has signed itself, or a claim that has lost.
    this.#key = key ?? (nodes.key || nodes.several ? await nodes.confirmedKey(call) : null);
    this.#checker = new TopicChecker(this.#key, this.#query);
    const begun = await this.#floor.begin(call, fresh);
    this.#least = Math.max(least, begun.least);
    this.#heard = begun.heard && { nodes: begun.heard, came: now() };
    for (let end = false; follow || !end; ) {
      if (follow || !this.#first) call = nodes.call({ signal, follow });
      const /** @type {Got} */ got = await this.#next(call, end).catch((error) => this.#explain(error, signal));
      // A forced restart could put this height out of reach. What the client has seen, and the length of the list, now take its place.
      this.#least = follow ? 0 : nodes.several ? least : fresh ? got.page.height : least;
      this.#first = false;
      yield got;
      if (end && got.page.entries.length === 0) {
        nodes.leave(got.node); // so none can withhold an entry for longer than a turn
        await call.wait(idlePause);
      }
      end = got.page.end;
      const final = follow && end && until ? await this.#finalHeight(call, until) : null;
      if (final !== null) [follow, end, this.#least] = [false, false, final];
    }
  }

  /**
   * Returns a height that has all blocks before a time, or null if more may come. An idle cluster makes no block that shows the time,
   * and a stalled one finishes its blocks late. So the cluster must have worked for a turn after that time, by the nodes' clocks.
   * @param {Call} call
   * @param {number} until
   */
  async #finalHeight(call, until) {
    const nodes = this.#nodes;
    if (nodes.all.filter(({ clock = 0 }) => clock >= until).length < nodes.needed) return null;
    try {
      const asked = now(), height = await nodes.freshHeight(call.within(nodes.patience(call)));
      this.#pastSince = Math.min(this.#pastSince, now());
      return asked - this.#pastSince >= turn ? height : null;
    } catch (error) {
      if (!(error instanceof Unavailable || error instanceof Refused)) throw error;
      this.#pastSince = Infinity;
      return null;
    }
  }

  /** @param {Status[]} statuses */
  #checkMark(statuses) {
    if (!this.#floor.dropped(statuses, this.#mark)) return;
    const message = `a forced restart has dropped entries of the topic "${this.#query.topic}" that may have been read: their numbers are given out again`;
    throw new Refused(message, { status: 412, code: "other_log" });
  }

  /**
   * Throws the error that ends the reader, unless a forced restart is its cause.
   * @param {unknown} error
   * @param {AbortSignal} [signal]
   * @returns {Promise<never>}
   */
  async #explain(error, signal) {
    const nodes = this.#nodes;
    if (this.#mark.height > 0 && !signal?.aborted) this.#checkMark(statusesOf(await nodes.survey(nodes.call({ signal }), now())));
    throw error;
  }

  /**
   * Returns the next page from a node that has all its values, or else from the one that has the most.
   * @param {Call} call
   * @param {boolean} waits for an entry
   */
  #next(call, waits) {
    const nodes = this.#nodes, floor = this.#floor, kept = this.#heard && now() - this.#heard.came < turn ? this.#heard.nodes : undefined;
    let /** @type {{node: Node, document: unknown, era: number, values: number} | undefined} */ best;
    return nodes.tour(call, async (node, heard) => {
      if (nodes.several && heard !== this.#heard?.nodes) this.#heard = { nodes: heard, came: now() };
      const statuses = statusesOf(heard);
      this.#checkMark(statuses);
      const least = Math.max(this.#least, floor.height(statuses)), document = await this.#ask(node, call, least, waits && !best), claimed = decodePage(document);
      need(!nodes.id || claimed.cluster === nodes.id, "block", "the page is of another cluster");
      if (claimed.height < least || claimed.count < this.#checker.count) throw new Failure("it is behind");
      const era = await this.#eraOf(node, call, document, claimed);
      floor.checkEra(statuses, { era, height: claimed.height });

      const values = claimed.entries.findIndex((entry) => entry.pruned);
      if (values < 0 || !nodes.several || claimed.changes) return this.#accept({ node, document, era });
      new TopicChecker(this.#key, this.#checker.query).check(document);
      floor.saw({ era, height: claimed.height }); // so no older page can win for having its values
      if (values >= (best?.values ?? 0)) best = { node, document, era, values };
      throw new Failure("it has pruned the values of some entries");
    }, { heard: kept, fallback: () => best && this.#accept(best) });
  }

  /**
   * @param {Node} node
   * @param {Call} call
   * @param {number} height
   * @param {boolean} waits
   */
  async #ask(node, call, height, waits) {
    const nodes = this.#nodes, release = waits ? await nodes.hold(node) : null, wait = release ? turn : 0;
    try {
      if (waits && !release) height = Math.max(height, await this.#poll(node, call));
      const fresh = this.#first && this.#reading.fresh && !nodes.several; // a single node confirms its first page itself
      return await nodes.request(node, call, this.#path({ proof: Boolean(this.#key), height, fresh, wait: wait && wait + "ms" }), maxPage, { wait });
    } finally {
      release?.();
    }
  }

  /**
   * Waits a turn for the list to change, without holding a connection. It asks for no proof, since the page is then read again.
   * @param {Node} node
   * @param {Call} call
   * @returns {Promise<number>} a height that has the change, or 0
   */
  async #poll(node, call) {
    for (const end = now() + turn; now() < end && call.left > 0; ) {
      await call.wait(pollTime);
      const { count, height } = decodePage(await this.#nodes.request(node, call, this.#path({ limit: 1 }), maxPage));
      if (count !== this.#count) return height;
    }
    return 0;
  }

  /** @param {Record<string, unknown>} more parameters */
  #path(more) {
    const { topic, writer, changes, from, since, last, offset } = this.#checker.query, { to } = this.#reading;
    const limit = to && !writer && !changes && !since && Math.min(Math.max(to - (offset ?? (from || 1) - 1), 1), 1000);
    return `/v1/topics/${topic}?${searchOf({ writer, changes, from, since: since && new Date(since).toISOString(), last, offset, limit, ...more })}`;
  }

  /**
   * Returns the era that a page claims. Without a proof nothing ties it to the earlier pages, so the status must vouch for those in a new era.
   * @param {Node} node
   * @param {Call} call
   * @param {unknown} document
   * @param {ReturnType<typeof decodePage>} claimed
   */
  async #eraOf(node, call, document, { proof, offset, entries, count }) {
    if (this.#key) return Number(cbor.decode(proofMap, proof, "encoding").head.header.era);
    const era = new Members(document).integer("era"), only = !this.#reading.follow && offset + entries.length >= count;
    if (this.#first ? era > 0 || only : era > 0 && era === this.#mark.era) return era;
    const { status } = await this.#nodes.status(node, call);
    this.#checkMark([status]);
    return era || status.era;
  }

  /** @type {(found: {node: Node, document: unknown, era: number}) => Got} */
  #accept({ node, document, era }) {
    const page = this.#checker.check(document), last = page.entries.at(-1);
    if (page.signed) this.#floor.saw({ era, height: page.height });
    let { height } = page;
    if (last && page.end) height = last.block;
    else if (!last && page.count === this.#count) height = this.#mark.height;
    this.#mark = { era, height };
    this.#count = page.count;
    return { node, document, page };
  }
}
