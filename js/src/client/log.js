// Reading the log: pages, linearizable pages, and a stream that resumes.

import { hash, none, toHex } from "../bytes.js";
import { Members } from "../members.js";
import { Failure, hasStatus, isDenial, malformed } from "./errors.js";
import { pollTime } from "./holds.js";
import { decoded, Exchange, now } from "./http.js";
import { groups, turn } from "./nodes.js";

/** A page has about 4 MiB of values and one more, and an event one value. That can have 8 MiB, and is in base64. */
export const maxPage = 16 << 20;
const maxEvent = 12 << 20;
/** Milliseconds without a value after which a stream from the only node is opened anew. */
const silence = 45_000;
/** The largest value that an idle stream reads again at each turn. */
const maxRepeat = 16 << 10;

/**
 * @typedef {import("./nodes.js").Nodes} Nodes
 * @typedef {import("./nodes.js").Node} Node
 * @typedef {import("./http.js").Call} Call
 * @typedef {{block: number, index: number}} Position
 *
 * @typedef {object} LogEntry
 * @property {number} block
 * @property {number} index
 * @property {string} id
 * @property {Uint8Array} value as it was submitted
 * @property {string} type "" unless the nodes have written it themselves
 * @property {string} sealed "" or the state of a sealed value, like "open"
 * @property {Uint8Array} text of a sealed value that is open
 */

/** @param {Position} position */
export const textOfPosition = ({ block, index }) => `${block}.${index}`;

/**
 * @param {unknown} given like "12.3", a block, or an object with block and index or with such a position
 * @returns {Position}
 */
export function positionOf(given) {
  const named = Object(given), text = typeof given !== "object" ? given : named.block === undefined ? named.position : textOfPosition(named);
  // As a number, 12.10 is 12.1.
  const exact = typeof text === "string" || typeof text === "bigint" || Number.isInteger(text);
  const [, block, index = 0] = (exact && /^(\d{1,15})(?:\.(\d{1,15}))?$/.exec(String(text).trim())) || [];
  if (!block) throw new TypeError('a position is like "12.3", 12, {block: 12, index: 3} or {position: "12.3"}');
  // It may be a receipt or an entry, so other members are allowed.
  if (["fresh", "follow", "signal"].some((name) => name in named)) throw new TypeError("a position has no options: pass them beside it");
  return { block: Number(block), index: Number(index) };
}

/** @type {(a: Position, b: Position) => number} */
const compare = (a, b) => a.block - b.block || a.index - b.index;

/** @param {Position} position */
const after = ({ block, index }) => ({ block, index: index + 1 });

/** @type {(m: Members) => LogEntry} */
export const decodeEntry = (m) => ({
  block: m.integer("block"), index: m.integer("index"), id: toHex(m.hex("id", 16)), value: m.base64("value"),
  type: m.string("type"), sealed: m.string("sealed"), text: m.any("text") === null ? none : m.base64("text"),
});

/** @type {(next: Position, entry: Position) => Position} */
function step(next, entry) {
  if (compare(entry, next) !== 0 && (entry.block <= next.block || entry.index !== 0)) throw malformed(`it has ${textOfPosition(entry)} in place of ${textOfPosition(next)}`);
  return after(entry);
}

/**
 * Records are asked for and then dropped, or a gap would look like one.
 * @param {Nodes} nodes
 * @param {Node} node
 * @param {Call} call
 * @param {Position} from
 * @param {boolean} fresh
 */
async function page(nodes, node, call, from, fresh) {
  return decoded(await nodes.request(node, call, `/v1/log?from=${textOfPosition(from)}&records=true${fresh ? "&fresh=true" : ""}`, maxPage), (m) => {
    if (!/^\d{1,15}\.\d{1,15}$/.test(m.string("next"))) throw malformed("next is no position");
    const entries = m.array("values").map((entry) => decodeEntry(new Members(entry))), next = positionOf(m.string("next")), end = next.block > m.integer("height");
    if (compare(next, entries.reduce(step, from)) < 0 || (compare(next, from) === 0 && !end)) throw malformed(`the page continues at ${textOfPosition(next)}`);
    return { entries, next, end };
  });
}

/**
 * Returns as much of a page as f+1 nodes agree on. On a busy log each has another end, so all are cut at a height.
 * @param {Nodes} nodes
 * @param {Call} call
 * @param {Position} from
 * @param {number} height
 */
function confirmedPage(nodes, call, from, height) {
  const last = from.block > height ? from : { block: height + 1, index: 0 };
  return nodes.canvass(call, async (node, call) => {
    const got = await page(nodes, node, call, from, true), entries = got.entries.filter((e) => e.block <= height), next = got.next.block > height ? last : got.next;
    const names = entries.map((e) => JSON.stringify([e.block, e.index, e.id, e.type, e.sealed, toHex(hash(e.value)), e.text.length > 0 && toHex(hash(e.text))]));
    return { entries, next, names: [...names, textOfPosition(next)] };
  }, (pages, needed) => {
    for (let agreed = 0, alike = pages; ; agreed++) {
      const more = groups(alike, (page) => page.names[agreed])[0], { entries, next } = more[0];
      if (more.length < needed) return agreed === 0 ? undefined : { entries: entries.slice(0, agreed), next: after(entries[agreed - 1]), end: false };
      if (agreed === entries.length) return { entries, next, end: next.block > height };
      alike = more;
    }
  });
}

/**
 * @param {Nodes} nodes
 * @param {{from?: Position | string | number, follow?: boolean, fresh?: boolean, signal?: AbortSignal}} options
 * @returns {AsyncGenerator<LogEntry, void>}
 */
export async function* readLog(nodes, { from = 1, follow = false, fresh = false, signal }) {
  let next = positionOf(from), /** @type {LogEntry | undefined} */ last;
  if (next.block === 0) next = { block: 1, index: 0 };
  const height = fresh && nodes.several ? await nodes.freshHeight(nodes.call({ signal })) : null;
  for (let end = follow && !fresh; !end; ) {
    const call = nodes.call({ signal });
    const got = await (height === null ? nodes.tour(call, (node) => page(nodes, node, call, next, fresh)) : confirmedPage(nodes, call, next, height));
    yield* got.entries.filter((entry) => !entry.type);
    [next, end, last] = [got.next, got.end, got.entries.at(-1) ?? last];
  }
  if (follow) yield* stream(nodes, nodes.call({ signal, follow }), next, last);
}

/**
 * Returns the values of one node from a position on, until it has none for a while.
 * @typedef {(nodes: Nodes, node: Node, call: Call, from: Position, quiet: number) => AsyncGenerator<LogEntry, void>} Source
 */

/** @type {Source} */
async function* streamed(nodes, node, call, from, quiet) {
  const exchange = new Exchange(call, quiet);
  try {
    await nodes.open(node, exchange, `/v1/log/stream?from=${textOfPosition(from)}&records=true`);
    for await (const { name, data } of exchange.events(maxEvent)) {
      if (name === "gap") throw exchange.failure(410, data);
      const entry = decoded(data, decodeEntry);
      exchange.renew();
      yield entry;
    }
  } finally {
    exchange.close();
  }
}

/** @type {Source} */
async function* polled(nodes, node, call, from, quiet) {
  for (let until = now() + quiet; now() < until && call.left > 0; ) {
    const { entries, next, end } = await page(nodes, node, call, from, false);
    yield* entries;
    if (entries.length > 0) until = now() + quiet;
    from = next;
    if (end) await call.wait(pollTime);
  }
  throw new Failure("it has nothing new", { code: "silent" });
}

/**
 * Moves on from a node that has no value for a turn, so none can withhold one for longer.
 * @param {Nodes} nodes
 * @param {Call} call
 * @param {Position} next
 * @param {LogEntry} [last] the one before it
 */
async function* stream(nodes, call, next, last) {
  const quiet = nodes.several ? turn : silence;
  let idle = false; // the last connection was to the same log, and had nothing new

  /**
   * @param {Node} node
   * @param {LogEntry} [known] is read again, to see that this is still the same log
   * @returns {AsyncGenerator<LogEntry, never>}
   */
  async function* connection(node, known) {
    const release = await nodes.hold(node);
    try {
      for await (const entry of (release ? streamed : polled)(nodes, node, call, known ?? next, quiet)) {
        if (known) {
          if (compare(entry, known) !== 0 || entry.id !== known.id) {
            throw new Failure(`its log is not the one that was read up to ${textOfPosition(known)}`, { status: 412, code: "other_log" });
          }
          known = undefined;
          continue;
        }
        [next, last] = [step(next, entry), { ...entry }];
        yield entry;
      }
      throw new Failure("the stream has ended");
    } catch (error) {
      idle = !known && error instanceof Failure && error.code === "silent";
      if (!known || !hasStatus(error, 410)) throw isDenial(error) && last ? new Failure("it is behind") : error;
    } finally {
      release?.();
    }
    return yield* connection(node); // that block has gone, but perhaps not the next
  }

  for (;;) {
    const { node, entries, first } = await nodes.tour(call, async (node) => {
      const entries = connection(node, idle && last && last.value.length > maxRepeat ? undefined : last);
      return { node, entries, first: (await entries.next()).value };
    });
    try {
      for (let entry = first; ; entry = (await entries.next()).value) if (!entry.type) yield entry;
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      nodes.leave(node); // if the failure lasts, the next tour finds it again
    } finally {
      await entries.return(/** @type {never} */ (undefined));
    }
  }
}
