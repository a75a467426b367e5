// @ts-check
// What the views of the log are made of.

import { el } from "./dom.js";
import { clock, visible } from "./format.js";

/**
 * @typedef {{first: number, last: number}} Range blocks from first to last
 * @typedef {{node: number, height: number, first: number, gaps?: Range[], started: string, ended: string[], names?: string[], topics?: {entries: number, trouble?: string}}} Status a part of api.Status
 * @typedef {object} View
 * @property {HTMLElement} element
 * @property {(status: Status) => Promise<void>} [refresh] fills the element, and is called again with each later status
 * @property {() => void} [rekey] withdraws what it has said under another key of the cluster
 */

/** How many rows a page has. */
export const pageSize = 20;

/** @param {string} href @param {...unknown} content */
export const link = (href, ...content) => el("a", { href }, ...content);

/** @param {...unknown} content */
export const heading = (...content) => el("h2", { tabindex: "-1" }, ...content);

/** @param {string} name @param {...unknown} content */
export const fact = (name, ...content) => el("div", {}, el("dt", {}, name), el("dd", {}, ...content));

/** @param {Date | number} when a number is in Unix milliseconds */
export function time(when) {
  const exact = new Date(when).toJSON();
  return el("time", { datetime: exact, title: exact }, clock(when, true));
}

/**
 * failure shows an error, which may quote a link or a node.
 * @param {unknown} error
 * @param {string} words come before its message
 */
export function failure(error, words = "") {
  const { message, hint } = /** @type {Error & {hint?: string}} */ (error);
  return el("p", { class: "failure", role: "alert" }, el("b", { class: "bad" }, "✕ " + words), visible(message + (hint ? "; " + hint : "")));
}

/**
 * table is hidden while its body is empty. On a phone each row becomes a card.
 * @param {string} kind its class
 * @param {string[]} columns
 * @param {HTMLElement} body
 */
export const table = (kind, columns, body) =>
  el("table", { class: "rows " + kind }, el("thead", {}, el("tr", {}, columns.map((name) => el("th", { scope: "col" }, name)))), body);

/**
 * pager makes links to other pages. They stay the same elements, so that they keep the focus while the list grows.
 * @param {...string} labels
 */
export function pager(...labels) {
  const links = labels.map((label) => el("a", {}, label));
  return {
    element: el("nav", { class: "pager", "aria-label": "Pages" }, links),
    /** @param {...(string | false | null)} targets one for each label, if there is such a page */
    set(...targets) {
      links.forEach((a, i) => (targets[i] ? a.setAttribute("href", targets[i]) : a.removeAttribute("href")));
    },
  };
}

/**
 * whenChanged makes the refresh of a view, which loads only if pruning or its own part of the state has changed since the last success.
 * @param {(status: Status) => unknown} part
 * @param {(status: Status) => Promise<void>} load
 */
export function whenChanged(part, load) {
  let loaded = "";
  return async (/** @type {Status} */ status) => {
    const now = JSON.stringify([status.started, status.first, status.gaps, await part(status)]);
    if (now === loaded) return;
    loaded = "";
    await load(status);
    loaded = now;
  };
}
