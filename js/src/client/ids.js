// The ids of values: docs/api.md, "Value ids".

import { hash, toHex, uint64 } from "../bytes.js";
import { hasPrivateKey } from "../text.js";
import { now } from "./http.js";
import { heightSlack } from "./nodes.js";

/** Births from here on are heights, and no times. */
const firstHeight = 0xfff000000000, maxHeight = 2 ** 36 - 1;

/** @param {number} size */
export const random = (size) => crypto.getRandomValues(new Uint8Array(size));

/** @type {(bytes: Uint8Array, version: number) => string} */
function uuid(bytes, version) {
  bytes[6] = (version << 4) | (bytes[6] & 0x0f);
  bytes[8] = 0x80 | (bytes[8] & 0x3f);
  return toHex(bytes.subarray(0, 16));
}

/**
 * Returns the id for an idempotency key, as a node derives it.
 * @param {unknown} given
 */
export function idOf(given) {
  const text = typeof given === "string" ? given : "";
  const key = (text.endsWith("\n") ? text.trim() : text).replace(/^"(.*)"$/, "$1"); // a line that the command has printed
  if (!/^[ -~]{1,128}$/.test(key)) throw new TypeError("an id has 1 to 128 printable ASCII characters");
  if (hasPrivateKey(key)) throw new TypeError("the id is a private key");
  if (/^([0-9a-f]{32}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$/i.test(key)) return key.replaceAll("-", "").toLowerCase();
  return uuid(hash("abad/key/v1", key), 8);
}

/**
 * Returns an id with a height that the faulty nodes cannot move past what correct ones say, or else with the time.
 * @param {import("./nodes.js").Node[]} heard
 * @param {number} liars
 */
export function newID(heard, liars) {
  const descending = (/** @type {number[]} */ numbers) => numbers.sort((a, b) => b - a), plenty = heard.length > 2 * liars;
  const heights = descending(heard.flatMap(({ status }) => (status && status.rules >= 2 && !status.idTime ? [status.height + status.behind] : [])));
  const times = descending(heard.map(({ status, came }) => (status?.idTime ? status.idTime + now() - came : Date.now())));
  const byHeight = heights.length > liars && (plenty || heights[0] <= heights[liars] + heightSlack);
  const birth = byHeight ? firstHeight + Math.min(heights[liars], maxHeight) : Math.min(plenty ? times[times.length >> 1] : Date.now(), firstHeight - 1);
  const bytes = random(16);
  bytes.set(uint64(Math.floor(birth)).subarray(2));
  return uuid(bytes, 7);
}
