// The addresses and keys of a cluster, from cluster.toml or from the caller.

import { parse } from "smol-toml";
import { hasPrivateKey, textOf } from "../text.js";

/** @typedef {import("./http.js").Address} Address */

/** Errors name addresses, so none may be a list of them, or 32 secret bytes in base64 or hexadecimal. */
const noAddress = /^[\w+/=-]{43,}$|^([a-z]+:\/\/)?[^/]*[\s,]/i;

/** @param {URL} url */
const isLoopback = ({ hostname }) => /^(localhost|127(\.\d+){3}|\[::1\]|\[::ffff:7f..:\w+\])$/.test(hostname);

/** @param {string} url */
export const isExposed = (url) => url.startsWith("http:") && !isLoopback(new URL(url));

/**
 * @param {unknown} api a URL, or host:port, which means https unless the host is this machine
 * @returns {string} one spelling for each address, so that no node is counted twice
 */
export function urlOf(api) {
  const text = typeof api === "string" || api instanceof URL ? String(api).trim() : "", bare = !text.includes("://");
  let url;
  try {
    url = new URL(bare ? "https://" + text : text);
    if (bare && isLoopback(url)) url = new URL("http://" + text);
  } catch {
    url = null;
  }
  if (!url || noAddress.test(text) || hasPrivateKey(text) || !/^https?:$/.test(url.protocol) || url.username || url.password || url.search || url.hash) {
    throw new TypeError("the address of a node is host:port, or an http or https URL without a user or a query");
  }
  return url.origin + url.pathname.replace(/\/+$/, "");
}

/**
 * @param {unknown} text
 * @param {number} digits
 * @param {string} name
 */
function hex(text, digits, name) {
  if (typeof text !== "string" || text.length !== digits || /[^0-9a-f]/i.test(text)) throw new TypeError(`cluster.toml: ${name} does not have ${digits} hexadecimal digits`);
  return text.toLowerCase();
}

/**
 * @param {unknown} file its text or bytes
 * @returns {{id: string, key: string, size: number, addresses: Address[]}}
 */
export function parseCluster(file) {
  const text = textOf(file, "cluster.toml");
  let /** @type {any} */ toml;
  try {
    toml = parse(text);
  } catch (error) {
    // Only the first line: the others quote the file, which may be a secret one by mistake.
    // eslint-disable-next-line preserve-caught-error -- a cause would have them too
    throw new TypeError(`cluster is not the text of a cluster.toml: ${/** @type {Error} */ (error).message.split("\n")[0]}`);
  }
  const /** @type {any[]} */ nodes = Array.isArray(toml.node) ? toml.node : [];
  return {
    id: hex(toml.cluster, 64, "cluster"), key: hex(toml.group?.commitments?.[0], 192, "the first of group.commitments"), size: nodes.length,
    addresses: nodes.filter((node) => node.api).map((node) => ({ url: urlOf(node.api), key: hex(node.new_key || node.key, 64, "a node's key") })),
  };
}

/**
 * @param {unknown} given the cluster's key in hexadecimal, or cluster.toml, as the command's --key takes them
 * @returns {string}
 */
export function clusterKey(given) {
  const text = textOf(given, "key");
  return /^[ \t]*cluster[ \t]*=/m.test(text) ? parseCluster(text).key : text;
}

/** @param {unknown} given */
export function tokenOf(given) {
  const token = textOf(given, "the token").trim();
  if (hasPrivateKey(token)) throw new TypeError("the token is a private key");
  if (!/^[!-~]*$/.test(token)) throw new TypeError("the token has spaces, or characters that are not printable ASCII");
  return token;
}
