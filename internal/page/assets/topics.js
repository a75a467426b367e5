// @ts-check
// The list of topics, by prefix.

import { get } from "./api.js";
import { el, keyed, text } from "./dom.js";
import { count, plural, visible } from "./format.js";
import { toTopic, toTopics, withQuery } from "./links.js";
import { heading, link, pager, pageSize, table, whenChanged } from "./view.js";
import { keyName } from "./writers.js";

/**
 * @typedef {{name: string, count: number, version: number, policy: import("./writers.js").Policy}} Topic api.Topic
 * @typedef {{topics: Topic[], more: boolean}} TopicList
 */

/**
 * @param {URLSearchParams} parameters
 * @returns {import("./view.js").View}
 */
export function topicsView(parameters) {
  const prefix = parameters.get("prefix") ?? "", after = parameters.get("after");
  const body = el("tbody"), none = el("p", { class: "note" }), pages = pager("First", "Next →");
  const field = /** @type {HTMLInputElement} */ (el("input", { id: "prefix", type: "text", value: prefix, spellcheck: "false", autocapitalize: "off", placeholder: "a prefix, like names/" }));
  const filter = (/** @type {Event} */ event) => {
    event.preventDefault();
    location.hash = toTopics({ prefix: field.value.trim().toLowerCase() });
  };
  const refresh = whenChanged((status) => status.topics?.entries, async () => {
    /** @type {TopicList} */
    const { topics, more } = await get(withQuery("/v1/topics", { prefix, after, limit: pageSize }));
    keyed(body, topics, (/** @type {Topic} */ t) => `${t.name} ${t.version}`, row, (/** @type {Element} */ tr, /** @type {Topic} */ t) => text(tr.children[1], count(t.count)));
    text(none, topics.length > 0 ? "" : after ? "There are no more topics." : prefix ? `No topic begins with “${visible(prefix)}”.`
      : "There are no topics yet. Create one with “abad topic create”, or write to one with “abad submit --topic”.");
    pages.set(after && toTopics({ prefix }), more && toTopics({ prefix, after: topics.at(-1)?.name }));
  });
  return {
    element: el("article", {},
      el("header", {}, heading("Topics"),
        el("form", { class: "row", autocomplete: "off", submit: filter },
          el("label", { for: "prefix", class: "unseen" }, "Only topics that begin with"), field, el("button", { class: "plain" }, "Filter")),
        pages.element),
      table("topics", ["Name", "Entries", "Owner", "Who may write"], body), none),
    refresh,
  };
}

/** @param {Topic} topic */
function row({ name, policy: { owner, writers = [], anybody } }) {
  return el("tr", {}, el("th", { scope: "row" }, link(toTopic(name), visible(name))), el("td", { "data-label": "Entries" }), el("td", { "data-label": "Owner" }, keyName(owner)),
    el("td", { "data-label": "Who may write" }, anybody ? "anybody who signs" : writers.length > 0 ? "the owner and " + plural(writers.length, "writer") : "only the owner"));
}

/** noTopicsView is for a cluster that answers 501 (no_topics). @returns {import("./view.js").View} */
export function noTopicsView() {
  return {
    element: el("article", {}, el("header", {}, heading("This cluster has no topics yet")),
      el("p", {}, "Topics need protocol version 3. Upgrade all nodes, and then run ", el("code", {}, "abad member renew"), " to activate it.")),
  };
}
