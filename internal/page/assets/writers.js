// @ts-check
// Keys, as ssh-keygen -l names them.

import { fingerprint } from "./abad-proof.js";
import { el } from "./dom.js";
import { toTopic } from "./links.js";
import { link } from "./view.js";

/** @typedef {{owner: string, writers?: string[], anybody?: boolean}} Policy topic.Policy */

/**
 * keyName shows the whole fingerprint, because anybody can make a key whose fingerprint begins like another.
 * @param {string} key
 */
export const keyName = (key) => el("code", { class: "key", title: key }, fingerprint(key));

/**
 * writerLink leads to the entries that a key has written to a topic.
 * @param {string} name @param {string} writer @param {{since?: string, until?: string}} dates
 */
export const writerLink = (name, writer, dates = {}) => link(toTopic(name, { writer, ...dates }), keyName(writer));

/**
 * writerList shows who may write besides the owner.
 * @param {string} name @param {Policy} policy
 */
export function writerList(name, { writers = [], anybody }) {
  if (writers.length === 0) return anybody ? "anybody who signs" : "only the owner";
  return el("ol", { class: "keys" }, writers.map((writer) => el("li", {}, writerLink(name, writer))));
}
