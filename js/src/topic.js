// The pages of a topic: docs/proofs.md, "A page".

import { atMost, integerFrom, nullable, readFlag, readOptions, readTime } from "./arguments.js";
import { header } from "./block.js";
import { trustedKey } from "./bls.js";
import { hash, join, none, same, toHex } from "./bytes.js";
import * as cbor from "./cbor.js";
import { isPolicy, noKey, parseArmor, parseHeader, policyText, writerKey, writerSigned } from "./entry.js";
import { need } from "./error.js";
import { checkSigner, links } from "./keys.js";
import { checkRange, listID, lookUp, numberAndTime, recordOf } from "./lists.js";
import { decodePage } from "./page.js";

const head = cbor.map({ header, root: cbor.hash, certificate: cbor.bytes, links }, { links: [] });
export const proofMap = cbor.map({ head, nodes: cbor.array(cbor.bytes), hashes: cbor.array(cbor.hash), before: cbor.bytes }, { nodes: [], hashes: [], before: none });

/** @typedef {import("./entry.js").Policy} Policy */
/** @typedef {import("./page.js").Claimed} Claimed */
/** @typedef {ReturnType<typeof decodePage>} ClaimedPage */

/**
 * @typedef {object} Query the parameters of GET /v1/topics/NAME. At most one of offset, from, since and last may be set
 * @property {string} topic
 * @property {string | undefined} [writer] only the entries of this key
 * @property {boolean | undefined} [changes] the versions of the policy, in place of the entries
 * @property {number | undefined} [offset]
 * @property {number | undefined} [from]
 * @property {Date | string | undefined} [since]
 * @property {number | undefined} [last]
 */

/**
 * @typedef {object} Entry
 * @property {number} number
 * @property {number} block
 * @property {number} index
 * @property {Date} time of the block
 * @property {string} writer like "ssh-ed25519 AAAA..."
 * @property {string} digest in hexadecimal
 * @property {boolean} change it only changes the policy
 * @property {Policy | null} policy that it sets
 * @property {boolean} pruned the page has neither its value nor its signature
 * @property {Uint8Array | null} value null if it is pruned
 */

/**
 * @typedef {object} Page
 * @property {string} cluster in hexadecimal
 * @property {string} topic
 * @property {number} height the page shows the list as it was after this block
 * @property {number} count the length of the whole list
 * @property {number} offset how many of its items come before these
 * @property {Entry[]} entries
 * @property {boolean} end the list ends with this page
 * @property {{era: number, time: Date, hash: string, key: string} | null} signed that block and the key that has signed; null without a key
 */

/** @type {Record<string, import("./arguments.js").Reader>} A limit changes no check, and writerKey reads the writer. */
const queryReaders = {
  topic: String, writer: String, changes: readFlag, since: readTime, limit: nullable(integerFrom(0)),
  offset: nullable(integerFrom(0)), from: nullable(integerFrom(0)), last: nullable(integerFrom(1)),
};

/** @type {(query: Query, item: {number: number, time: number}) => boolean} */
const skips = ({ from, since }, { number, time }) => number < (from ?? 0) || time < new Date(since || 0).getTime();

/**
 * @param {ClaimedPage} page
 * @param {Claimed} e
 */
function checkEntry(page, e) {
  const { policy } = e, what = `entry ${e.number}`;
  need(e.change || !policy || (e.number === 1 && policyText(policy) === `owner ${e.writer}\n`), "entry", `${what} cannot have set this policy`);
  if (e.pruned && e.header === "" && e.value.length === 0 && e.signature === "") return;
  const writer = writerKey(e.writer).bytes, signed = parseHeader(e.header), signature = parseArmor(e.signature, writer), message = join(e.header, e.value);
  need(signed && signature && e.value.length > 0 && e.writer !== noKey, "entry", `${what} is malformed`);
  need(!e.pruned && same(hash(writer, message), e.digest), "entry", `${what}: its header, value, writer and digest do not fit together`);
  need(signed.cluster === page.cluster && signed.topic === page.topic, "entry", `${what} is signed for another cluster or topic`);
  need(e.change === signed.change && (!e.change || (policy && isPolicy(policy) && same(e.value, join(policyText(policy))))), "entry", `${what} is not the change that is signed`);
  need(signed.ifCount === null || signed.ifCount + 1 === e.number, "entry", `${what} is signed for another number`);
  need(writerSigned(writer, message, signature), "entry", `${what}: the signature does not match the message and the writer's key`);
}

/**
 * Checks the pages that answer a query, one after the other.
 *
 * Without a key it checks that each writer has signed its entry for this topic, and that the numbers fit. A node can then still hide,
 * repeat or reorder entries, add those of keys that were not allowed, and make up pruned ones. With a key, each page must prove that it does not.
 */
export class TopicChecker {
  /** @type {Query} what the next page must answer */
  query;

  /** How long the list is known to be. No later page may be of a shorter one. */
  count = 0;

  #key;
  /** @type {Claimed | undefined} so far */
  #last;
  /** @type {Uint8Array | undefined} of the list up to that entry */
  #root;

  /**
   * @param {string | null} key the trusted one, in hexadecimal
   * @param {Query} query
   * @throws {TypeError}
   */
  constructor(key, query) {
    atMost(arguments, 2);
    const { from, since, last, offset } = readOptions({ ...query, since: query?.since || undefined }, queryReaders);
    if ([from, since, last, offset].filter(Boolean).length > 1) throw new TypeError("from, since, last and offset each say where to begin, and cannot be combined");
    this.#key = key === null ? null : trustedKey(key);
    this.query = { ...query, ...(query.writer && { writer: writerKey(query.writer).text }) };
  }

  /**
   * Checks the next page, and advances the query. If that fails, the checker is unchanged.
   * @param {unknown} document
   * @returns {Page}
   * @throws {ProofError}
   */
  check(document) {
    const page = decodePage(document), proof = this.#key && cbor.decode(proofMap, page.proof, "encoding");
    const { cluster, topic, writer, changes, height, count, offset, entries } = page, next = offset + entries.length;
    this.#checkOrder(page);
    for (const e of entries) checkEntry(page, e);
    const proved = this.#key && proof && this.#checkProof(this.#key, page, proof);

    if (proved) this.count = count;
    if (entries.length > 0) [this.count, this.#last, this.#root] = [Math.max(this.count, next), entries.at(-1), proved?.root];
    if (entries.length > 0 || this.query.last) this.query = { topic, ...(writer && { writer }), ...(changes && { changes }), offset: next };
    return {
      cluster, topic, height, count, offset, end: next >= count, signed: proved?.signed ?? null,
      entries: entries.map(({ number, block, index, time, writer, digest, change, policy, pruned, value }) => (
        { number, block, index, time: new Date(time), writer, digest: toHex(digest), change, policy, pruned, value: pruned ? null : value })),
    };
  }

  /** @param {ClaimedPage} page */
  #checkOrder({ topic, writer, changes, count, offset, entries }) {
    const q = this.query, whole = !writer && !changes;
    need(topic === q.topic && changes === Boolean(q.changes) && writer === (q.writer || null), "order", "the page is of another topic or list");
    need(count >= this.count, "order", `the list has shrunk from ${this.count} entries to ${count}`);
    let begin = offset;
    if (q.last) begin = count - Math.min(count, q.last);
    else if (q.from && whole) begin = Math.min(q.from - 1, count);
    else if (!q.from && !q.since) begin = Math.min(q.offset ?? 0, count);
    need(offset === begin && entries.length <= count - offset && (entries.length > 0 || offset === count), "order",
      `the page has ${entries.length} of ${count} entries after the first ${offset}, and should begin after ${begin}`);
    entries.forEach((e, i) => {
      const last = entries[i - 1] ?? this.#last;
      need((!whole || e.number === offset + i + 1) && !skips(q, e) && (!writer || e.writer === writer) && (changes ? e.policy : !e.change), "order",
        `entry ${e.number} does not belong at place ${offset + i + 1} of the list`);
      need(!last || last.block < e.block || (last.block === e.block && last.index < e.index), "order", `entry ${e.number} is not after entry ${last?.number} in the log`);
    });
  }

  /**
   * @param {import("./bls.js").Key} trusted
   * @param {ClaimedPage} page
   * @param {ReturnType<typeof proofMap>} proof
   */
  #checkProof(trusted, page, { head, nodes, hashes, before }) {
    const { count, offset } = page, { header } = head, block = hash(header.encoded), q = this.query;
    need(header.height === BigInt(page.height) && toHex(header.cluster) === page.cluster, "block", "the head is of another block or cluster than the page");

    const list = lookUp(head.root, listID(page), nodes);

    need(list.count === BigInt(count), "range", `the list has ${list.count} entries, not ${count}`);
    need((offset > 0) === (before.length > 0), "range", "the record before the entries is missing, or there can be none");
    const records = page.entries.map((e) => recordOf(page.topic, e));
    const subtree = checkRange({ count, root: list.root }, Math.max(offset - 1, 0), offset > 0 ? [before, ...records] : records, hashes);
    need(!this.#root || same(this.#root, subtree(0, offset)), "range", "the page continues other entries than those before it: has there been a forced restart?");
    need(offset === 0 || !(q.from || q.since) || skips(q, numberAndTime(before)), "range", "the page leaves out the entry before it");

    const { key } = checkSigner(trusted, head.links, { named: page.named, message: join("abad/topics/v1", block, head.root), certificate: head.certificate }, "head");
    return { root: subtree(0, offset + records.length), signed: { era: Number(header.era), time: new Date(Number(header.time)), hash: toHex(block), key: key.hex } };
  }
}
