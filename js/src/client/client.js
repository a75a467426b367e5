// The client of a cluster. Its rules are those of docs/api.md.

import { atMost, nullable, readFlag, readOptions, readSignal } from "../arguments.js";
import { trustedKey } from "../bls.js";
import { hash, same, toHex } from "../bytes.js";
import { isName } from "../entry.js";
import { need } from "../error.js";
import { Members } from "../members.js";
import { parseValue, Shut } from "../seal.js";
import { textOf } from "../text.js";
import { verifyValue } from "../value.js";
import { clusterKey, isExposed, parseCluster, tokenOf, urlOf } from "./cluster.js";
import { Failure, hasStatus, isDenial, malformed, Refused, Unknown } from "./errors.js";
import { Floor } from "./floor.js";
import { bytesOf, connectByFetch, decoded } from "./http.js";
import { idOf, newID } from "./ids.js";
import { decodeEntry, maxPage, positionOf, readLog, textOfPosition } from "./log.js";
import { listTopics } from "./names.js";
import { Nodes } from "./nodes.js";
import { Topic } from "./topic.js";

/** A proof has its value twice, once in base64 of base64. */
const maxProof = 40 << 20, maxReceipt = 4 << 10;

/**
 * @typedef {import("./nodes.js").Node} Node
 * @typedef {import("./http.js").Call} Call
 * @typedef {import("./log.js").Position} Position
 * @typedef {{block: number, index: number, id: string}} Receipt
 * @typedef {{fresh?: boolean, signal?: AbortSignal}} Read with fresh it is linearizable
 *
 * @typedef {object} Options
 * @property {string | Uint8Array | ArrayBuffer | undefined} [cluster] the text of cluster.toml, which has the addresses and all keys
 * @property {string[] | undefined} [urls] in place of its addresses
 * @property {string | Uint8Array | undefined} [key] the cluster's public key in hexadecimal or in another cluster.toml, in place of its key
 * @property {string | undefined} [token]
 * @property {number | undefined} [timeout] milliseconds for one call, or one page of an iterator; 60,000 by default
 * @property {string | Uint8Array | undefined} [ca] further certificates to trust, in PEM; only in Node.js
 */

/** @type {(m: Members) => Receipt} */
const decodeReceipt = (m) => ({ block: m.integer("block"), index: m.integer("index"), id: toHex(m.hex("id", 16)) });

/** @param {Uint8Array} value counts under no other id than this, if it is sealed */
function sealedID(value) {
  try {
    return toHex(parseValue(value).id);
  } catch (error) {
    if (!(error instanceof Shut)) throw error;
    return undefined;
  }
}

/** @param {unknown} what an id, or an object with a position */
const nameOf = (what) => (typeof what === "object" && what !== null ? { at: textOfPosition(positionOf(what)) } : { id: idOf(what) });

const reads = { fresh: readFlag, signal: readSignal };

/** @type {Record<keyof Options, import("../arguments.js").Reader>} */
const clientOptions = {
  cluster: (file) => file,
  urls: nullable((urls) => {
    if (!Array.isArray(urls)) throw new TypeError("urls is an array of addresses");
    return Array.from(urls, urlOf);
  }),
  key: nullable(clusterKey),
  token: nullable(tokenOf),
  timeout(timeout) {
    if (typeof timeout !== "number" || !(timeout > 0)) throw new TypeError("timeout is a positive number of milliseconds");
    return timeout;
  },
  ca(ca) {
    if (ca && !/-----BEGIN [A-Z0-9 ]*CERTIFICATE-----/.test(textOf(ca, "ca"))) throw new TypeError("ca has no certificate in PEM: pass the content of the file");
    return ca ? textOf(ca, "ca") : undefined;
  },
};

export class Client {
  #nodes;
  #floor;

  /**
   * @param {Options} options
   * @param {import("./http.js").Connect} [connect]
   * @throws {TypeError}
   */
  constructor(options, connect = connectByFetch) {
    atMost(arguments, 2);
    if (typeof connect !== "function") throw new TypeError("too many arguments: all options are in one object");
    const { cluster, urls, key: given, token, timeout = 60_000, ca } = readOptions(options, clientOptions);
    if (ca && connect === connectByFetch) throw new TypeError("ca works only in Node.js: a browser has its own certificates");
    const file = cluster === undefined ? undefined : parseCluster(cluster);
    const addresses = urls?.map((url) => file?.addresses.find((address) => address.url === url) ?? { url }) ?? file?.addresses;
    if (!addresses?.length) throw new TypeError("a client needs urls, or a cluster.toml whose nodes have an api");
    if (token && addresses.some(({ url }) => isExposed(url))) throw new TypeError("a token requires https: over http, anyone on the network path could read it");
    const key = /** @type {string | undefined} */ (given) ?? file?.key;
    /** The cluster's public key, if it was given. */
    this.key = key === undefined ? undefined : trustedKey(key).hex;
    this.#nodes = new Nodes(addresses, connect, { ...file, key: this.key, token, timeout });
    this.#floor = new Floor(this.#nodes);
  }

  /**
   * Returns the status of one node, as GET /v1/status has it.
   * @param {Read} [options]
   * @returns {Promise<{cluster: string, height: number, ready: boolean} & Record<string, any>>}
   */
  async status(options = {}) {
    atMost(arguments, 1);
    const { fresh, signal } = readOptions(options, reads), nodes = this.#nodes, call = nodes.call({ signal });
    return nodes.tour(call, async (node) => (await nodes.status(node, call, fresh)).document);
  }

  /**
   * Returns an id for a value that is submitted soon. Store it first if a retry must survive a crash.
   * @param {{signal?: AbortSignal}} [options]
   */
  async newId(options = {}) {
    atMost(arguments, 1);
    const call = this.#nodes.call(readOptions(options, { signal: readSignal }));
    return this.#nodes.tour(call, async (_, heard) => newID(heard, this.#nodes.liars), { surveyed: true });
  }

  /**
   * Puts a value into the log once, and waits until it is there.
   * @param {string | Uint8Array | ArrayBuffer} value
   * @param {{id?: string, signal?: AbortSignal}} [options]
   * @returns {Promise<Receipt>} the word of one node
   * @throws {Refused | Unknown}
   */
  async submit(value, options = {}) {
    atMost(arguments, 2);
    const { id: given, signal } = readOptions(options, { id: idOf, signal: readSignal });
    const nodes = this.#nodes, call = nodes.call({ signal }), body = bytesOf(value), /** @type {Set<Node>} */ denying = new Set();
    let id = given ?? sealedID(body) ?? "";

    /** @type {(node: Node, more?: Record<string, string>) => Promise<Receipt>} */
    const send = async (node, more) => {
      const wait = nodes.patience(call), headers = { "Content-Type": "application/octet-stream", "Idempotency-Key": id, ...more };
      const receipt = decoded(await nodes.request(node, call, `/v1/values?timeout=${wait}ms`, maxReceipt, { body, headers, wait }), decodeReceipt);
      if (receipt.id !== id || receipt.block === 0) throw malformed("the receipt is not one for this value");
      return receipt;
    };
    return nodes.write(call, () => id, { size: body.length }, async (node, heard) => {
      id ||= newID(heard, nodes.liars);
      try {
        return await send(node);
      } catch (error) {
        // Only now, since earlier releases do not let pages of other origins send this header.
        if (hasStatus(error, 409) && given === undefined) {
          return send(node, { "Abad-Own-Id": "true" }).catch((again) => {
            if (again.unsent && nodes.several) again.unsent = false; // the node has seen the first request
            throw again;
          });
        }
        if (hasStatus(error, 409) && nodes.several) {
          // Only the node that took the other value refuses this one, so the rest are asked what their logs have.
          const found = await Promise.all(nodes.all.map((other) => (other === node ? "other" : this.#locate(other, call, id, body))));
          if (found.filter((what) => what === "other").length > nodes.liars) throw new Unknown(id, error.message, error);
        }
        if (hasStatus(error, 410)) {
          const found = await this.#locate(node, call, id, body);
          if (typeof found === "object") return found;
          if (found === "absent" && denying.add(node).size >= nodes.needed) throw new Refused("the id has expired, and the log does not have the value: use a new id", error);
        }
        throw error;
      }
    });
  }

  /**
   * Looks for a value at one node.
   * @param {Node} node
   * @param {Call} call
   * @param {string} id
   * @param {Uint8Array} value
   * @returns {Promise<Receipt | "absent" | "other" | "unsure">}
   */
  async #locate(node, call, id, value) {
    let at;
    try {
      at = decoded(await this.#upToDate(node, call, `/v1/values/${id}`, maxReceipt), decodeReceipt);
      const entry = decoded(await this.#nodes.request(node, call, `/v1/log/${textOfPosition(at)}`, maxPage), decodeEntry);
      return entry.id !== id ? "unsure" : same(entry.value, value) ? { ...at, id } : "other";
    } catch (error) {
      return !at && isDenial(error) ? "absent" : "unsure";
    }
  }

  /**
   * Is a linearizable read at one node, unless its release has none.
   * @param {Node} node
   * @param {Call} call
   * @param {string} path
   * @param {number} most
   */
  #upToDate(node, call, path, most) {
    return this.#nodes.request(node, call, path + "?fresh=true", most).catch((error) => {
      if (!hasStatus(error, 400)) throw error;
      return this.#nodes.request(node, call, path, most);
    });
  }

  /**
   * Returns the first value with an id or the one at a position, or null. With a key it is proved.
   * @param {string | Position | {position: string}} what
   * @param {Read} [options]
   * @returns {Promise<Receipt & {value: Uint8Array} & Partial<import("../value.js").Proved> | null>}
   */
  async get(what, options = {}) {
    atMost(arguments, 2);
    const { fresh, signal } = readOptions(options, reads);
    return (await this.#find(nameOf(what), this.key, this.#nodes.call({ signal }), fresh))?.entry ?? null;
  }

  /**
   * Returns the checked proof of a value for verifyValue, or null if the log does not have it.
   * @param {string | Position | {position: string}} what
   * @param {Read} [options]
   * @returns {Promise<unknown>}
   */
  async prove(what, options = {}) {
    atMost(arguments, 2);
    const { fresh, signal } = readOptions(options, reads), name = nameOf(what), call = this.#nodes.call({ signal });
    return (await this.#find(name, await this.#nodes.confirmedKey(call), call, fresh))?.document ?? null;
  }

  /**
   * @param {{at?: string, id?: string}} name
   * @param {string | undefined} key
   * @param {Call} call
   * @param {boolean} [fresh]
   */
  #find({ at, id }, key, call, fresh) {
    const nodes = this.#nodes, path = at ? `/v1/log/${at}/proof` : `/v1/values/${id}/proof`;

    /** @param {Promise<unknown>} answer */
    const check = (answer) => answer.then((document) => {
      new Members(document); // verifyValue would take a string for a saved proof
      const entry = key ? verifyValue(key, document) : decoded(document, (m) => ({ ...decodeReceipt(m), value: m.base64("value") }));
      need(at ? textOfPosition(entry) === at : entry.id === id, "value", "the proof is of another value");
      need(!at || !("indexProved" in entry) || entry.indexProved, "index", "only the block is proved, and not the index");
      return { document, entry };
    }, (error) => (isDenial(error) ? null : Promise.reject(error)));
    const ask = (/** @type {Node} */ node, /** @type {Call} */ call) => check(nodes.request(node, call, path + (fresh ? "?fresh=true" : ""), maxProof));

    if (fresh && !key) return nodes.confirm(call, ask, (found) => (found ? textOfPosition(found.entry) + toHex(hash(found.entry.id, found.entry.value)) : ""));
    const denying = new Set();
    return nodes.tour(call, async (node) => {
      // A node that is behind denies in good faith.
      const found = (await ask(node, call)) ?? (fresh || !nodes.several ? null : await check(this.#upToDate(node, call, path, maxProof)));
      if (found || denying.add(node).size >= nodes.needed) return found;
      throw new Failure(`it does not have the value, which ${nodes.needed} nodes must confirm`, { passing: false });
    });
  }

  /**
   * Iterates over the log. With follow it waits for new values, and reconnects without a gap or a repeat.
   * @param {Read & {from?: Position | string | number, follow?: boolean}} [options]
   */
  async *log(options = {}) {
    atMost(arguments, 1);
    yield* readLog(this.#nodes, readOptions(options, { from: positionOf, follow: readFlag, ...reads }));
  }

  /** @param {string} name */
  topic(name) {
    atMost(arguments, 1);
    return new Topic(this.#nodes, this.#floor, name);
  }

  /**
   * Iterates over the topics whose names begin with a prefix, in the order of their names. Each page is the word of one node.
   * @param {string} [prefix]
   * @param {Read} [options]
   */
  async *topics(prefix = "", options = {}) {
    atMost(arguments, 2);
    if (typeof prefix !== "string" || !(isName(prefix) || isName(prefix + "a"))) throw new TypeError("the prefix is not the beginning of a topic's name");
    yield* listTopics(this.#nodes, this.#floor, prefix, readOptions(options, reads));
  }
}
