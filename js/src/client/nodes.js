// Several addresses as one cluster: which of them to ask, and how many to believe.

import { toHex } from "../bytes.js";
import { ProofError } from "../error.js";
import { verifyEras } from "../keys.js";
import { Members } from "../members.js";
import { Failure, Refused, Unavailable, Unknown } from "./errors.js";
import { Call, decoded, Exchange, now } from "./http.js";

/** Milliseconds for one node while there are others: more than a block takes under load. */
export const turn = 5000;
/** Milliseconds for which a status is used. The log remembers ids for at least five seconds. */
const reportAge = 1000;
/** A node that cannot confirm a linearizable read says why after a turn. */
const freshGrace = 1000;
/** Blocks by which nodes can differ that are not behind. */
export const heightSlack = 32;
/** Milliseconds for a request whose answer is no longer needed. */
const straggle = 1000;
const maxStatus = 1 << 20, maxEras = 8 << 20;
/** The first protocol version with topics. */
const topicRules = 3;
const minPause = 50, maxPause = 2000;

/**
 * Returns the height up to which a node can prove its topics. Only a member that is well can get a newer signature than it has.
 * @param {Members} m its status
 */
function provable(m) {
  const topics = new Members(m.any("topics") ?? {});
  return m.any("node") !== -1 && m.flag("ready") && !topics.string("trouble") ? m.integer("height") : topics.integer("signed");
}

/** @param {Members} m */
const decodeStatus = (m) => ({
  cluster: toHex(m.hex("cluster", 32)), size: m.integer("nodes"), ready: m.flag("ready"), height: m.integer("height"), behind: m.integer("behind"),
  rules: m.integer("rules"), idTime: m.integer("id_time"), maxValue: m.integer("max_value"),
  era: m.integer("era"), ended: m.array("ended").map((tip) => (typeof tip === "string" ? parseInt(tip, 10) : NaN)), provable: provable(m),
});

/**
 * @typedef {ReturnType<typeof decodeStatus>} Status ended has the last height of each earlier era
 *
 * @typedef {object} Node
 * @property {string} url
 * @property {import("./http.js").Link} link
 * @property {Status} [status] the last one
 * @property {boolean} [follower]
 * @property {Failure} [failure] of the last request for it
 * @property {number} came when that request ended
 * @property {Promise<void>} [asking]
 * @property {number} [clock] its time at its last answer, in Unix milliseconds
 * @property {boolean} [hasKey] its key follows from the caller's
 * @property {boolean} [straggling] a request is under way whose answer nobody needs
 *
 * @typedef {Map<Node, Failure | ProofError>} Failures
 * @typedef {{size: number, entry?: boolean}} Payload what a write would add to the log
 */

/** @param {number} size */
const faultyOf = (size) => Math.max(0, Math.floor((size - 1) / 3));

/** @param {number} round */
const backoff = (round) => Math.min(maxPause, minPause * 2 ** round) * (0.5 + Math.random() / 2);

/** @param {Failure | ProofError} [failure] */
const isFinal = (failure) => failure !== undefined && !(failure instanceof Failure && failure.passing);

/** @param {Failure | ProofError} [failure] */
const retryAt = (failure) => (isFinal(failure) ? Infinity : failure instanceof Failure ? failure.retryAt : 0);

/**
 * @template T
 * @param {T[]} items
 * @param {(item: T) => unknown} nameOf
 * @returns {T[][]} those that are alike, the largest group first
 */
export function groups(items, nameOf) {
  const /** @type {Map<unknown, T[]>} */ named = new Map();
  for (const item of items) {
    const name = nameOf(item);
    named.set(name, [...(named.get(name) ?? []), item]);
  }
  return [...named.values()].sort((a, b) => b.length - a.length);
}

/** @param {Failures} failures */
const reasons = (failures) =>
  groups([...failures], ([, { message }]) => message).map((alike) => `${alike.map(([{ url }]) => url).join(", ")}: ${alike[0][1].message}`).join("; ") || "no node was asked in time";

/** @param {Iterable<Failure | ProofError>} failures */
const commonestRefusal = (failures) => groups([...failures].filter((f) => f instanceof Failure).filter((f) => f.refusal), (f) => f.status)[0] ?? [];

const otherCluster = () => new Failure("it belongs to another cluster", { status: 412, code: "other_cluster", unsent: true });

export class Nodes {
  /** @type {Node[]} */
  all;
  /** Where the next tour begins. */
  #at = 0;
  /** @type {Record<string, string>} */
  #headers;
  #size;
  /** @type {{key: string, came: number} | undefined} */
  #confirmed;
  /** A node has confirmed the token's role. */
  #maySubmit = false;
  /** Only the caller's key says which cluster the addresses must be of. */
  #byKey;

  /**
   * @param {import("./http.js").Address[]} addresses
   * @param {import("./http.js").Connect} connect
   * @param {{id?: string, key?: string, size?: number, token?: string, timeout: number}} known
   */
  constructor(addresses, connect, { id, key, size = 0, token, timeout }) {
    this.all = groups(addresses, ({ url }) => url).map(([address]) => ({ url: address.url, link: connect(address), came: -Infinity }));
    this.#headers = token ? { Authorization: "Bearer " + token } : {};
    this.#size = size;
    this.#byKey = id === undefined;
    /** The cluster's, from the caller or from f+1 nodes. */
    this.id = id;
    this.key = key;
    this.timeout = timeout;
    this.several = this.all.length > 1;
    /** How many of these addresses can be faulty. A client with one trusts it. */
    this.liars = Math.min(this.all.length - 1, Math.max(1, faultyOf(this.all.length)));
    /** How many can be waited for. */
    this.most = Math.max(this.all.length - this.liars, this.liars + 1);
  }

  /** Among so many nodes one is correct: f+1 of the cluster, which can have more than the client knows. */
  get needed() {
    const sizes = this.all.map((node) => node.status?.size ?? 0).sort((a, b) => b - a);
    return this.several ? 1 + Math.max(this.liars, faultyOf(this.#size), faultyOf(sizes[faultyOf(sizes.length)])) : 1;
  }

  /** @param {{signal?: AbortSignal, follow?: boolean}} options */
  call({ signal, follow }) {
    return new Call(follow ? Infinity : this.timeout, signal);
  }

  /**
   * Returns how long to wait for one node, leaving time for the others.
   * @param {Call} call
   */
  patience(call) {
    return Math.ceil(this.several ? Math.min(turn, Math.max(call.left / 4, 400)) : Math.min(2 * turn, call.left));
  }

  /**
   * Sends a request, and returns once its answer begins.
   * @param {Node} node
   * @param {Exchange} exchange
   * @param {string} path
   * @param {{body?: Uint8Array, headers?: Record<string, string>}} [request]
   */
  open(node, exchange, path, { body, headers } = {}) {
    headers = { ...this.#headers, ...(this.id && { "Abad-Cluster": this.id }), ...headers };
    return exchange.open(node.link, path, { body, headers }, (node.status?.rules ?? 0) >= topicRules);
  }

  /**
   * Asks whether a request may wait at a node.
   * @param {Node} node
   * @returns {Promise<(() => void) | null>} what to call afterward, or null if the reader must poll
   */
  async hold({ link }) {
    return link.hold ? link.hold() : () => {};
  }

  /**
   * @param {Node} node
   * @param {Call} call
   * @param {string} path
   * @param {number} most bytes in the answer
   * @param {{body?: Uint8Array, headers?: Record<string, string>, wait?: number}} [request] wait is how long the node may hold it
   */
  async request(node, call, path, most, { body, headers, wait = 0 } = {}) {
    const exchange = new Exchange(call, wait + this.patience(call) + (path.includes("fresh=true") ? freshGrace : 0));
    try {
      const { status, header } = await this.open(node, exchange, path, { body, headers });
      node.clock = Date.parse(header("date")) || Date.now(); // a browser hides it from pages of other origins
      const document = await exchange.json(most);
      if (status === 202) throw new Failure("it is not in a block yet");
      return document;
    } finally {
      exchange.close();
    }
  }

  /** @type {(node: Node, call: Call, fresh?: boolean) => Promise<{document: any, status: Status}>} */
  status = async (node, call, fresh) => {
    const document = await this.request(node, call, "/v1/status" + (fresh ? "?fresh=true" : ""), maxStatus), status = decoded(document, decodeStatus);
    if (status.size === 0) throw new Failure("it is not a node of abad", { passing: false });
    if (this.#isForeign(status)) throw otherCluster();
    return { document, status };
  };

  /**
   * The first releases ignore the header that names the cluster, so only their status tells.
   * @param {Status} [status]
   */
  #isForeign(status) {
    return this.id !== undefined && status !== undefined && status.cluster !== this.id;
  }

  /** @param {Node} node */
  async #report(node) {
    try {
      const { document, status } = await this.status(node, new Call(4 * turn));
      [node.status, node.follower, node.failure] = [status, document.node === -1, undefined];
    } catch (error) {
      node.failure = /** @type {Failure} */ (error);
      node.link.leave?.();
    }
    if (node.status?.ready === false) node.link.leave?.();
    [node.came, node.asking] = [now(), undefined];
  }

  /**
   * Has recent statuses of enough nodes, as far as they answer. All calls share the requests.
   * @param {Call} call
   * @param {number} [since] no status may have come before this
   */
  async survey(call, since = -Infinity) {
    const began = now(), limit = began + this.patience(call), recent = (/** @type {Node} */ node) => node.came > began - reportAge && node.came >= since;
    for (const node of this.all.filter((node) => node.came < Math.max(since, began - reportAge / 2))) {
      // Nobody waits for an early one, so it lets the caller's request take the open connection.
      node.asking ??= recent(node) ? new Promise((later) => setTimeout(later)).then(() => this.#report(node)) : this.#report(node);
    }
    for (;;) {
      const heard = this.all.filter((node) => recent(node) && !node.failure), clusters = groups(heard, (node) => node.status?.cluster);
      const open = this.all.filter((node) => node.asking && !recent(node) && (heard.length === 0 || node.failure?.code !== "silent"));
      const enough = heard.length >= this.most && (this.id || clusters.length === 1);
      // Nodes are used in their order, so each gets a moment for its first status.
      const wait = (enough ? (open.some((node) => node.came < 0) ? Math.min(limit, began + reportAge) : 0) : limit) - now();
      if (open.length === 0 || wait <= 0 || call.left === 0) {
        if (!this.id) await this.#choose(clusters, call);
        return heard.filter((node) => !this.#isForeign(node.status));
      }
      await call.wait(wait, Promise.race(open.map((node) => node.asking)));
    }
  }

  /**
   * Finds the client's cluster: the one with its key, or else that of most addresses. With a tie it uses none.
   * @param {Node[][]} clusters
   * @param {Call} call
   */
  async #choose(clusters, call) {
    const { key } = this, heard = clusters.flat();
    if (key && clusters.length > 1) {
      const leads = await Promise.all(heard.map((node) => this.request(node, call, "/v1/eras", maxEras).then((eras) => verifyEras(key, eras)).catch(() => null)));
      clusters = groups(heard.filter((_, i) => leads[i]), (node) => node.status?.cluster);
    }
    const ours = clusters[0]?.length > (clusters[1]?.length ?? 0) ? clusters[0] : [];
    for (const node of heard) if (!ours.includes(node)) node.failure = new Failure("the addresses belong to different clusters", { status: 412, code: "other_cluster" });
    if (ours.length >= this.needed) this.id ??= ours[0].status?.cluster;
  }

  /**
   * Asks a node, unless its status says that this is useless.
   * @template T
   * @param {Node} node
   * @param {Failures} failures gets its failure
   * @param {(node: Node) => Promise<T>} ask
   * @param {Call} call
   */
  async #attempt(node, failures, ask, call) {
    try {
      if (node.failure || !node.status) throw new Failure(node.failure?.message ?? "it does not answer in time", { ...node.failure, unsent: true });
      if (this.#isForeign(node.status)) throw otherCluster();
      const value = await ask(node);
      failures.delete(node);
      return { value };
    } catch (error) {
      if (!(error instanceof Failure || error instanceof ProofError)) throw error;
      if (call.left > 0 || !failures.has(node)) failures.set(node, error); // the end of the call says less than the failure before it
      if (call.left > 0 && error instanceof Failure && !error.unsent && (error.status === 0 || error.status >= 500)) node.link.leave?.();
      return null;
    }
  }

  /** @param {Node} node is not the first of the next tour */
  leave(node) {
    if (this.all[this.#at] === node) this.#at = (this.#at + 1) % this.all.length;
  }

  /**
   * Returns the nodes in their turn, but last those that are not ready or are behind.
   * @param {Node[]} heard
   */
  #order(heard) {
    const height = heard.map((node) => node.status?.height ?? 0).sort((a, b) => b - a)[this.liars] ?? 0;
    const unfit = (/** @type {Node} */ { status }) => Number(!status?.ready || status.height + heightSlack < height);
    return [...this.all.slice(this.#at), ...this.all.slice(0, this.#at)].sort((a, b) => unfit(a) - unfit(b));
  }

  /** A read needs no new status if there is no other address to choose, and the request names the cluster. */
  get #settled() {
    const [{ link, status, failure }] = this.all;
    return !this.several && !link.hasChoice?.() && !failure && status !== undefined && status.cluster === this.id;
  }

  /**
   * Takes a job to one node after the other until one does it, nearly all have failed for good, or the call ends.
   * @template T
   * @param {Call} call
   * @param {(node: Node, heard: Node[]) => Promise<T>} ask
   * @param {object} [options]
   * @param {(failures: Failures) => unknown} [options.verdict] returns the error
   * @param {boolean} [options.surveyed] the job needs recent statuses
   * @param {Node[]} [options.heard] a survey for the first round
   * @param {() => T | undefined} [options.fallback] returns a result that will do once each node has had its turn
   * @returns {Promise<T>}
   */
  async tour(call, ask, { verdict = (failures) => this.#verdict(call, failures), surveyed = false, heard: given, fallback } = {}) {
    const /** @type {Failures} */ failures = new Map();
    for (let round = 0, since = -Infinity; call.left > 0; round++, given = undefined) {
      const heard = given ?? (surveyed || round > 0 || !this.#settled ? await this.survey(call, since) : this.all), began = now();
      for (const node of this.#order(heard)) {
        if (retryAt(failures.get(node)) > now() || (call.left === 0 && !node.failure)) continue;
        const done = await this.#attempt(node, failures, () => ask(node, heard), call);
        if (done) {
          this.#at = this.all.indexOf(node);
          return done.value;
        }
        this.leave(node);
      }
      const second = call.signal?.aborted ? undefined : fallback?.();
      if (second !== undefined) return second;
      // After a lost connection the address can have another node, or another log. Without any status, nothing can be asked.
      const lost = [...failures.values()].some((failure) => failure instanceof Failure && failure.status === 0 && !failure.unsent);
      if (lost || heard.length === 0) since = now();
      const next = Math.min(...this.all.map((node) => retryAt(failures.get(node))));
      if (next >= call.deadline || [...failures.values()].filter(isFinal).length >= this.most) break;
      await call.wait(Math.max(next, began + backoff(round)) - now());
    }
    throw verdict(failures);
  }

  /**
   * @param {Call} call
   * @param {Failures} failures
   * @param {string} [lack] what else the error says
   */
  #verdict(call, failures, lack = "") {
    if (call.signal?.aborted) return call.signal.reason;
    const refusals = commonestRefusal(failures.values());
    if (refusals.length >= Math.min(this.needed, this.all.length)) return new Refused(reasons(failures), refusals[0]);
    return [...failures.values()].find((failure) => failure instanceof ProofError) ?? new Unavailable(failures.size > 0 || !lack ? (lack && lack + ": ") + reasons(failures) : lack);
  }

  /**
   * Keeps a write from a cluster that has another key. Unlike a read, it has no proof that would show that.
   * @param {Node} node
   * @param {Call} call
   */
  async #matchKey(node, call) {
    if (!this.key || !this.#byKey || node.hasKey) return;
    const eras = await this.request(node, call, "/v1/eras", maxEras);
    try {
      if (new Members(eras).string("key") !== this.key) verifyEras(this.key, eras);
    } catch (error) {
      if (!(error instanceof ProofError)) throw error;
      throw new Failure(`its key does not follow from the client's: ${error.message}`, { status: 412, code: "other_cluster" });
    }
    node.hasKey = true;
  }

  /**
   * Keeps a write from a node that is known to refuse it, so that the usual mistakes have a certain outcome.
   * @param {Node} node
   * @param {Call} call
   * @param {Payload} payload
   */
  async #screen(node, call, { size, entry }) {
    const { rules = 0, maxValue = 0 } = node.status ?? {};
    if (node.follower) throw new Failure("it is a read-only follower", { status: 403, code: "read_only" });
    if (entry && rules < topicRules) throw new Failure(`this cluster has no topics, which need protocol version ${topicRules}`, { status: 501, code: "no_topics" });
    if (maxValue > 0 && size > maxValue) throw new Failure(`the write is too large: ${size} bytes, and the limit is ${maxValue}`, { status: 413, code: "too_large" });
    if (!this.#headers.Authorization || this.#maySubmit) return;
    // The status does not show the token's role. An empty value finds that out, and no block can have it.
    await this.request(node, call, "/v1/values", maxStatus, { body: new Uint8Array(), headers: { "Content-Type": "application/octet-stream" } }).catch((error) => {
      if (!error.status || error.status === 407 || error.status === 401 || error.status === 403) throw error;
      this.#maySubmit ||= error.status === 422;
    });
  }

  /**
   * Is a tour for a write. A faulty node that has seen it can log it, whatever all nodes answer. So with several it is refused only if none has seen
   * it, or the log rules it out.
   * @template T
   * @param {Call} call
   * @param {() => string} id
   * @param {Payload} payload
   * @param {(node: Node, heard: Node[]) => Promise<T>} ask
   */
  write(call, id, payload, ask) {
    let sent = false, held = false;
    return this.tour(call, async (node, heard) => {
      await this.#matchKey(node, call);
      if (this.several) await this.#screen(node, call, payload);
      return ask(node, heard).catch((error) => {
        if (!error.unsent) [sent, held] = [true, held || !error.refusal];
        if (error.status === 403) this.#maySubmit = false;
        throw error;
      });
    }, { surveyed: true, verdict: (failures) => {
      const answers = [...failures.values()].filter((f) => f instanceof Failure).filter((f) => f.status > 0);
      // A follower, or a node of another cluster, does not speak for the members.
      const members = answers.filter((f) => !["read_only", "other_cluster"].includes(f.code));
      const refusal = commonestRefusal(members)[0] ?? commonestRefusal(answers)[0];
      if (!sent) return call.signal?.aborted ? call.signal.reason : new Refused(reasons(failures), refusal ?? { status: 0, code: "unreachable" });
      const invalid = payload.entry && answers.filter((f) => f.code === "bad_entry").length >= this.needed;
      // An expired id may be that of a pruned value.
      const certain = refusal && (this.several ? invalid : !held && refusal.status !== 410);
      return certain ? new Refused(reasons(failures), refusal) : new Unknown(id(), reasons(failures), refusal ?? answers[0]);
    } });
  }

  /**
   * Asks all nodes at once, and again while their answers are not enough.
   * @template T, R
   * @param {Call} call
   * @param {(node: Node, call: Call) => Promise<T>} ask
   * @param {(answers: T[], needed: number) => R | undefined} judge gets the last answer of each node
   * @returns {Promise<R>}
   */
  async canvass(call, ask, judge) {
    if (!this.#settled) await this.survey(call);
    const /** @type {Failures} */ failures = new Map(), /** @type {Map<Node, T>} */ answers = new Map(), shared = call.within(Infinity);
    const possible = () => this.all.filter((node) => answers.has(node) || !isFinal(failures.get(node))).length >= this.needed;
    let /** @type {R | undefined} */ result;
    await Promise.all(this.all.map(async (node) => {
      for (let round = 0; shared.left > 0 && possible() && retryAt(failures.get(node)) < shared.deadline; round++) {
        if (round > 0) await shared.wait(Math.max(retryAt(failures.get(node)) - now(), backoff(round)));
        if (round > 0) await this.survey(shared, this.all.every((other) => other.failure) ? now() : undefined);
        if (shared.left === 0 || (answers.has(node) && answers.size < this.needed)) continue;
        const own = call.within(Infinity), attempt = this.#attempt(node, failures, () => ask(node, own), own);
        if (!(await shared.wait(Infinity, attempt)) && result !== undefined && !node.straggling) return this.#letFinish(node, own, attempt);
        own.stop();
        const done = await attempt;
        if (done) answers.set(node, done.value);
        if (done && answers.size >= this.needed) result ??= judge([...answers.values()], this.needed);
        if (result !== undefined || !possible()) shared.stop();
      }
    })).finally(shared.stop);
    if (result !== undefined) return result;
    const have = this.needed > this.all.length ? `the client knows only ${this.all.length}` : `${answers.size} have answered`;
    throw this.#verdict(call, failures, `${this.needed} nodes must agree, and ${have}`);
  }

  /**
   * Gives a request a moment in the background, since aborting it closes its connection. A node has only one of those, as it may hang.
   * @param {Node} node
   * @param {Call} call
   * @param {Promise<unknown>} attempt
   */
  #letFinish(node, call, attempt) {
    node.straggling = true;
    call.wait(straggle, attempt).catch(() => {}).then(() => {
      call.stop();
      node.straggling = false;
    });
  }

  /**
   * Returns an answer on which f+1 nodes agree.
   * @template T
   * @param {Call} call
   * @param {(node: Node, call: Call) => Promise<T>} ask
   * @param {(answer: T) => string} [nameOf] what they must agree on
   */
  confirm(call, ask, nameOf = JSON.stringify) {
    return this.canvass(call, ask, (answers, needed) => groups(answers, nameOf).find((alike) => alike.length >= needed)).then((alike) => alike[0]);
  }

  /**
   * Returns the height of the log at some moment during the call.
   * @param {Call} call
   */
  freshHeight(call) {
    // A correct node's answer is no lower than the log was, and no higher than it is. So a height is right if f+1 have said at most that, and f+1 at least that.
    const /** @type {Map<Node, number>} */ firsts = new Map();
    return this.canvass(call, async (node, call) => {
      const { height } = (await this.status(node, call, true)).status;
      if (!firsts.has(node)) firsts.set(node, height);
      return height;
    }, (lasts, needed) => {
      const height = [...firsts.values()].sort((a, b) => a - b)[needed - 1];
      return lasts.filter((last) => last >= height).length >= needed ? height : undefined;
    });
  }

  /** @param {Call} call */
  async confirmedID(call) {
    await this.survey(call);
    return (this.id ??= await this.confirm(call, async (node, call) => (await this.status(node, call)).status.cluster));
  }

  /**
   * Returns the caller's key, or else the one that f+1 nodes report. Those are asked again now and then, since a retired key may leak.
   * @param {Call} call
   */
  async confirmedKey(call) {
    const known = this.#confirmed;
    if (this.key || (known && now() - known.came < 2 * turn)) return /** @type {string} */ (this.key ?? known?.key);
    const ask = async (/** @type {Node} */ node, /** @type {Call} */ call) => decoded(await this.request(node, call, "/v1/eras", maxEras), (m) => toHex(m.hex("key", 96)));
    const key = await (known ? this.confirm(call.within(this.patience(call)), ask).catch(() => known.key) : this.confirm(call, ask));
    this.#confirmed = { key, came: now() };
    return key;
  }
}
