// How old a page of a topic may be: docs/topics.md, "What a reader accepts".

import { Failure, Refused, Unavailable } from "./errors.js";

/**
 * @typedef {import("./nodes.js").Node} Node
 * @typedef {import("./nodes.js").Status} Status
 * @typedef {import("./http.js").Call} Call
 * @typedef {{era: number, height: number}} Block
 */

/** @type {(status: Status, height: number) => number} */
const eraOf = ({ ended }, height) => ended.findLastIndex((last) => height > last) + 2;

/** @param {Node[]} heard */
export const statusesOf = (heard) => heard.flatMap(({ status }) => (status ? [status] : []));

/** Floor is what one client knows of how far the topics have come. */
export class Floor {
  #nodes;
  /** @type {Block} the latest that a verified page was of */
  #seen = { era: 0, height: 0 };
  /** The latest block in a receipt, and how many receipts there were. */
  #written = 0;
  #receipts = 0;

  /** @param {import("./nodes.js").Nodes} nodes */
  constructor(nodes) {
    this.#nodes = nodes;
  }

  /** @param {Block} block of a verified page */
  saw({ era, height }) {
    if ((era - this.#seen.era || height - this.#seen.height) > 0) this.#seen = { era, height };
  }

  /** @param {number} block of a receipt */
  wrote(block) {
    this.#written = Math.max(this.#written, block);
    this.#receipts++;
  }

  /**
   * Reports whether f+1 nodes say that a forced restart has dropped a block.
   * @param {Status[]} statuses
   * @param {Block} block
   */
  dropped(statuses, { era, height }) {
    return height > 0 && statuses.filter((status) => eraOf(status, height) > era).length >= this.#nodes.needed;
  }

  /**
   * Returns the height that f+1 nodes have reported, or that the client has seen. A client with one address trusts it.
   * @param {Status[]} statuses
   */
  height(statuses) {
    if (!this.#nodes.several) return 0;
    if (this.dropped(statuses, this.#seen)) this.#seen = { era: 0, height: 0 };
    const reports = statuses.map(({ era, provable }) => ({ era, height: provable })).filter((block) => !this.dropped(statuses, block));
    const reported = reports.map(({ height }) => height).sort((a, b) => b - a)[this.#nodes.needed - 1] ?? 0;
    return Math.max(reported, this.#seen.height);
  }

  /**
   * Begins a read. It returns the nodes that have answered, and the height that the client's own writes or a linearizable read demand.
   * @param {Call} call
   * @param {boolean} [fresh]
   * @returns {Promise<{heard?: Node[], least: number}>}
   */
  async begin(call, fresh) {
    const nodes = this.#nodes, written = this.#written, receipts = this.#receipts;
    if (!nodes.several) return { least: 0 };
    const heard = await nodes.survey(call, call.began);
    if (!fresh && written <= this.height(statusesOf(heard))) return { heard, least: written };
    let height;
    try {
      height = await nodes.freshHeight(fresh ? call : call.within(nodes.patience(call)));
    } catch (error) {
      if (fresh || !(error instanceof Unavailable || error instanceof Refused)) throw error;
      return { heard, least: written };
    }
    // A receipt can be one node's lie.
    if (receipts === this.#receipts) this.#written = Math.min(this.#written, height);
    return { heard, least: fresh ? height : Math.min(written, height) };
  }

  /**
   * Passes over a node whose page is of an era that is over.
   * @param {Status[]} statuses
   * @param {Block} block
   */
  checkEra(statuses, block) {
    if (!this.#nodes.several) return;
    if (this.dropped(statuses, block)) throw new Failure("a forced restart has dropped the block of its page");
    if (block.era < this.#seen.era) throw new Failure("it is behind");
  }
}
