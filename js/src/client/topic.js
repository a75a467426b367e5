// Writing and reading a topic: docs/topics.md.

import { hash, join, toBase64, toHex } from "../bytes.js";
import { verifyTopic } from "../coverage.js";
import { isName, isPolicy, policyText, signedBytes, writerKey } from "../entry.js";
import { need } from "../error.js";
import { Members } from "../members.js";
import { decodePage } from "../page.js";
import { TopicChecker } from "../topic.js";
import { Failure, malformed, Refused, Unavailable, Unknown } from "./errors.js";
import { bytesOf, decoded } from "./http.js";
import { random } from "./ids.js";
import { turn } from "./nodes.js";

/** A page has about 2 MiB of values and policies, and one entry more. */
const maxPage = 24 << 20, maxReceipt = 4 << 10;

/**
 * @typedef {import("./nodes.js").Node} Node
 * @typedef {import("./http.js").Call} Call
 * @typedef {import("./client.js").Read} Read
 * @typedef {import("../topic.js").Query} Query
 * @typedef {{publicKey: string, sign: (data: Uint8Array) => Uint8Array | Promise<Uint8Array>}} Writer like a Signer
 * @typedef {{id?: string, signal?: AbortSignal}} Write id is the nonce: with the same one, the same entry counts once
 */

/** @type {(name: string, number: unknown) => void} */
function checkNumber(name, number) {
  if (number !== undefined && !(Number.isSafeInteger(number) && Number(number) >= 0)) throw new TypeError(`${name} is not an integer from 0 on`);
}

/** @param {Members} m */
const decodeReceipt = (m) => ({
  topic: m.string("topic"), digest: toHex(m.hex("digest", 32)), outcome: m.string("outcome"), number: m.integer("number"), count: m.integer("count"),
  block: m.integer("block"), index: m.integer("index"), time: new Date(m.integer("time")),
});

/**
 * Gives a write the error of one that was not sent, if a read before it fails.
 * @param {unknown} error
 * @returns {never}
 */
function unsent(error) {
  throw error instanceof Unavailable ? new Refused(error.message, { status: 0, code: "unreachable" }) : error;
}

export class Topic {
  #nodes;

  /**
   * @param {import("./nodes.js").Nodes} nodes
   * @param {string} name
   */
  constructor(nodes, name) {
    if (typeof name !== "string" || !isName(name)) throw new TypeError('the name of a topic has up to 255 of a-z 0-9 / . - _ @ : +, and no part is empty, "." or ".."');
    this.#nodes = nodes;
    this.name = name;
  }

  /**
   * Signs an entry, and waits until it counts.
   * @param {string | Uint8Array} value
   * @param {Writer} signer
   * @param {Write & {ifCount?: number}} [options] with ifCount, the topic must have exactly so many entries
   * @throws {Refused | Unknown}
   */
  async append(value, signer, { ifCount, ...options } = {}) {
    checkNumber("ifCount", ifCount);
    return this.#write(bytesOf(value), signer, ifCount === undefined ? "" : `if-count ${ifCount}\n`, "appended", options);
  }

  /**
   * Replaces the policy, or creates the topic. Only the owner may.
   * @param {string[] | "anybody"} writers public keys, as in .pub files
   * @param {Writer} signer
   * @param {Write & {owner?: string, ifVersion?: number}} [options] by default the signer stays the owner, and the present version is replaced
   * @throws {Refused | Unknown}
   */
  async setWriters(writers, signer, { owner = signer.publicKey, ifVersion, ...options } = {}) {
    checkNumber("ifVersion", ifVersion);
    const anybody = writers === "anybody", policy = { owner: writerKey(owner).text, anybody, writers: anybody ? [] : [...new Set(writers.map((w) => writerKey(w).text))] };
    if (!isPolicy(policy)) throw new TypeError("a policy has an owner and up to 100 writers");
    ifVersion ??= (await this.policy({ fresh: true, signal: options.signal }).catch(unsent))?.version ?? 0;
    return this.#write(join(policyText(policy)), signer, `if-version ${ifVersion}\n`, "changed", options);
  }

  /**
   * @param {Uint8Array} value
   * @param {Writer} signer
   * @param {string} condition
   * @param {string} success the outcome
   * @param {Write} options
   */
  async #write(value, signer, condition, success, { id = toHex(random(16)), signal }) {
    if (!/^[\w-]{1,64}$/.test(id)) throw new TypeError("the id of an entry has 1 to 64 of a-z A-Z 0-9 - _");
    const nodes = this.#nodes, call = nodes.call({ signal }), writer = writerKey(signer?.publicKey).bytes;
    const message = join(`abad-entry/v1\ncluster ${await nodes.confirmedID(call).catch(unsent)}\ntopic ${this.name}\nnonce ${id}\n${condition}\n`, value);
    const signed = join(Uint8Array.of(0xff), "abad-entry", writer, await signer.sign(signedBytes(message)), message);
    const entry = toBase64(signed), digest = toHex(hash(writer, message));

    /** @type {(node: Node, call: Call, after?: number) => Promise<ReturnType<typeof decodeReceipt>>} */
    const send = async (node, call, after) => {
      const wait = nodes.patience(call), body = join(JSON.stringify({ entries: [entry], after }));
      const answer = await nodes.request(node, call, `/v1/topics?timeout=${wait}ms`, maxReceipt, { body, wait, headers: { "Content-Type": "application/json" } });
      const receipt = decoded(answer, (m) => decodeReceipt(new Members(m.array("receipts")[0])));
      if (receipt.outcome === "pending") throw new Failure("it is not in a block yet");
      if (receipt.topic !== this.name || receipt.digest !== digest || ![success, "not_allowed", "condition_failed"].includes(receipt.outcome)) {
        throw malformed("the receipt is not one for this entry");
      }
      return receipt;
    };
    const receipt = await nodes.write(call, () => id, { size: signed.length, entry: true }, async (node) => {
      const receipt = await send(node, call);
      if (!nodes.several || (!condition && receipt.outcome === success)) return receipt;
      // One node's lie could make two writers win, or one repeat an entry that counts. If its block is a lie too, the next node has its turn.
      return nodes.confirm(call.within(2 * nodes.patience(call)), (node, call) => send(node, call, receipt.block)).catch((error) => {
        throw nodes.needed > nodes.all.length ? new Unknown(id, error.message) : new Failure(`its receipt is not confirmed: ${error.message}`);
      });
    });
    if (receipt.outcome === success) return receipt;
    const why = receipt.outcome === "not_allowed" ? "this key is not allowed to write" : "the condition failed";
    throw new Refused(`${why}: the count of the topic "${this.name}" is ${receipt.count}`, { status: 409, code: receipt.outcome });
  }

  /**
   * Iterates over the entries. Each is signed by its writer. With a key or several addresses, none is missing or added.
   * @param {Omit<Query, "topic"> & Read & {follow?: boolean}} [options]
   * @returns {AsyncGenerator<import("../topic.js").Entry, void>}
   */
  async *entries({ follow, fresh, signal, from, since, last, offset, writer, changes } = {}) {
    for await (const { page } of this.#pages({ from, since, last, offset, writer, changes }, { follow, fresh, signal })) yield* page.entries;
  }

  /**
   * Returns the last entry, or null if there is none.
   * @param {Read} [options]
   */
  async last(options = {}) {
    for await (const { page } of this.#pages({ last: 1 }, options)) return page.entries[0] ?? null;
    return null;
  }

  /**
   * Returns who may write, or null if the topic does not exist.
   * @param {Read} [options]
   */
  async policy(options = {}) {
    for await (const { page } of this.#pages({ changes: true, last: 1 }, options)) {
      const { policy } = page.entries[0] ?? {};
      if (policy) return { ...policy, version: page.count };
    }
    return null;
  }

  /**
   * Returns the proof of the whole topic or of its absence, for verifyTopic.
   * @param {Read} [options]
   * @returns {Promise<unknown[]>}
   */
  async prove({ fresh, signal } = {}) {
    const key = await this.#nodes.confirmedKey(this.#nodes.call({ signal })), documents = [];
    let least = 0;
    for (const changes of [false, true]) {
      for await (const { page, document } of this.#pages({ changes }, { fresh: fresh && !changes, signal, key, least })) {
        documents.push(document);
        least = page.height;
      }
    }
    verifyTopic(key, documents);
    return documents;
  }

  /**
   * @param {Omit<Query, "topic">} query
   * @param {Read & {follow?: boolean, key?: string, least?: number}} options least is the oldest block that a page may be of
   */
  async *#pages(query, { follow, fresh, signal, key, least = 0 }) {
    for (const name of /** @type {const} */ (["from", "last", "offset"])) checkNumber(name, query[name]);
    const nodes = this.#nodes, first = nodes.call({ signal });
    // Signatures are not enough: a node could show an entry that it has signed itself, or a claim that has lost.
    key ??= nodes.key || nodes.several ? await nodes.confirmedKey(first) : undefined;
    const checker = new TopicChecker(key ?? null, { ...query, topic: this.name });
    if (fresh && nodes.several) least = await nodes.freshHeight(first);
    fresh &&= !nodes.several; // a single node confirms its first page itself
    for (let end = false; follow || !end; ) {
      const call = nodes.call({ signal, follow }), got = await this.#page(call, checker, { proof: Boolean(key), height: least, fresh, wait: end ? turn : 0 });
      if (fresh) [fresh, least] = [false, got.page.height];
      yield got;
      if (end && got.page.entries.length === 0) {
        nodes.leave(got.node); // so none can withhold an entry for longer than a turn
        await call.wait(50);
      }
      end = got.page.end;
    }
  }

  /**
   * @param {Call} call
   * @param {TopicChecker} checker
   * @param {{proof: boolean, height: number, fresh?: boolean, wait: number}} options
   */
  #page(call, checker, { proof, height, fresh, wait }) {
    const nodes = this.#nodes, { topic, since, ...query } = checker.query;
    const parameters = Object.entries({ ...query, since: since && new Date(since).toISOString(), proof, height, fresh, wait: wait && wait + "ms" }).filter(([, value]) => value);
    const path = `/v1/topics/${topic}?${new URLSearchParams(parameters.map(([name, value]) => [name, String(value)]))}`;
    const /** @type {Map<Node, number>} */ visits = new Map();
    let longest = 0;
    return nodes.tour(call, async (node) => {
      const document = await nodes.request(node, call, path, maxPage, { wait }), claimed = decodePage(document);
      need(!nodes.id || claimed.cluster === nodes.id, "block", "the page is of another cluster");
      if (claimed.height < height || claimed.count < checker.count) throw new Failure("it is behind");
      // The first round looks for a node that has all values, and the second for the one that claims the most.
      const whole = claimed.entries.findIndex((entry) => entry.pruned), visit = visits.get(node) ?? 0;
      if (whole >= 0 && nodes.several && !claimed.changes && (visit === 0 || (visit === 1 && whole < longest))) {
        visits.set(node, visit + 1);
        longest = Math.max(longest, whole);
        throw new Failure("it has pruned the values of some entries");
      }
      return { node, document, page: checker.check(document) };
    });
  }
}
