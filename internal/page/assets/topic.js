// @ts-check
// One topic: its policy, and a page of its entries or its changes, or one of them.

import { ProofError } from "./abad-proof.js";
import { get } from "./api.js";
import { brief, content, full } from "./content.js";
import { el, keyed, text } from "./dom.js";
import { readList } from "./entries.js";
import { bytes, count, plural, visible } from "./format.js";
import { isTopicName, parseNumber, place, toTopic, toTopics, toValue, withQuery } from "./links.js";
import { typedKey, validKey } from "./proof.js";
import { fact, failure, heading, link, pager, pageSize, table, time, whenChanged } from "./view.js";
import { keyName, writerLink, writerList } from "./writers.js";

/**
 * @typedef {import("./entries.js").Entry} Entry
 * @typedef {import("./entries.js").List} List
 * @typedef {object} Selection what a link asks for
 * @property {string} name
 * @property {string} [writer] only the entries of this key
 * @property {boolean} changes the versions of the policy, in place of the entries
 * @property {number} only the number of one entry or version, or 0
 * @property {number} to the place in the list at which the page ends; 0 for the newest
 * @typedef {{list: List, policy: List, total: number}} State
 */

/** @param {string} name @param {URLSearchParams} parameters @returns {Selection} */
function select(name, parameters) {
  if (!isTopicName(name)) throw new Error(`“${name}” is not the name of a topic, which has only a-z, 0-9 and / . - _ @ : +`);
  const changes = parameters.has("version") || parameters.get("changes") === "true";
  const only = parseNumber(parameters.get(changes ? "version" : "entry"));
  const writer = changes || only ? undefined : parameters.get("writer") ?? undefined;
  if (writer !== undefined && !/^ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI[A-P][A-Za-z0-9+/]{42}$/.test(writer)) throw new Error("the writer is not a key like “ssh-ed25519 AAAA…”");
  return { name, writer, changes, only, to: parseNumber(parameters.get("to")) };
}

/** @param {Selection} selection @param {{key: string} | null} trust @returns {Promise<State>} */
async function read({ name, writer, changes, only, to }, trust) {
  const end = only || to, size = only ? 1 : Math.min(pageSize, end || pageSize);
  const list = await readList(name, { writer, changes, ...(end ? { offset: end - size } : { last: size }) }, size, trust);
  const policy = await readList(name, { changes: true, last: 1 }, 1, trust);
  return { list, policy, total: (writer || changes ? await readList(name, { last: 1 }, 1, trust) : list).count };
}

/** summary changes when a topic does, and is cheaper than to check its signatures again. @param {string} name */
async function summary(name) {
  /** @type {import("./topics.js").TopicList} */
  const { topics: [first] } = await get(withQuery("/v1/topics", { prefix: name, limit: 1 }));
  return first?.name === name && [first.count, first.version];
}

/**
 * @param {string} name
 * @param {URLSearchParams} parameters
 * @param {() => void} wake asks for a refresh
 * @returns {import("./view.js").View}
 */
export function topicView(name, parameters, wake) {
  const selection = select(name, parameters), { writer, changes, only, to } = selection;
  const facts = el("dl", { class: "facts" }), body = el(only ? "div" : "tbody"), none = el("p", { class: "note" });
  const tabs = [el("a", { href: toTopic(name), "aria-current": !changes && "true" }, "Entries"), el("a", { href: toTopic(name, { changes: true }), "aria-current": changes && "true" }, "Changes")];
  const pages = pager("Newest", "← Newer", "Older →", "Oldest");
  const said = el("div", { class: "proof" });
  let proofs = 0; // how often the user has asked for one. From then on, all that the view shows is proved
  const askProof = () => {
    proofs++;
    said.replaceChildren(el("p", {}, "checking …"));
    wake();
  };

  /** @param {State} state */
  function show({ list, policy, total }) {
    const present = policy.entries[0]?.policy;
    keyed(facts, present ? ["Owner", "Writers"] : [], (/** @type {string} */ role) => role + JSON.stringify(present),
      (/** @type {string} */ role) => present && fact(role, role === "Owner" ? writerLink(name, present.owner) : writerList(name, present)));
    text(tabs[0], plural(total, "entry", "entries"));
    text(tabs[1], plural(policy.count, "change"));
    const items = list.entries.map((entry, i) => ({ entry, number: changes ? list.offset + i + 1 : entry.number })).reverse();
    keyed(body, items, (/** @type {typeof items[0]} */ { entry: e, number }) => JSON.stringify([number, e.digest, e.writer, e.time, place(e), e.pruned, e.policy]),
      (/** @type {typeof items[0]} */ { entry, number }) => (only ? details : row)(selection, entry, number));
    text(none, items.length > 0 ? "" : !present ? "There is no topic with this name." : only ? `There is no ${changes ? "version" : "entry"} ${count(only)}.`
      : list.count > 0 ? "The list is not so long." : writer ? "This key has written no entry." : "This topic has no entries yet.");

    const step = only ? 1 : pageSize, end = list.offset + items.length;
    const at = (/** @type {number} */ n) => toTopic(name, only ? { [changes ? "version" : "entry"]: n } : { writer, changes, to: n < list.count && n });
    const newer = end < list.count, older = list.offset > 0;
    pages.set((newer || to > 0) && at(list.count), newer && at(Math.min(end + step, list.count)), older && at(list.offset), older && at(step));
  }

  const refresh = whenChanged(async () => [await summary(name), proofs], async () => {
    const asked = proofs, pasted = typedKey();
    try {
      let state, verdict = [];
      try {
        if (asked > 0) verdict = provedWords(state = await read(selection, { key: validKey(pasted) }), changes, pasted);
      } catch (error) {
        if (error instanceof ProofError) throw error;
        verdict.push(failure(error, "the proof is not checked: "));
      }
      if (!state) verdict.push(signedWords(state = await read(selection, null)));
      show(state);
      if (asked === proofs) said.replaceChildren(...verdict);
    } catch (error) {
      if (!(error instanceof ProofError)) throw error;
      for (const part of [facts, body, none]) part.replaceChildren();
      tabs.forEach((tab, i) => text(tab, ["Entries", "Changes"][i]));
      pages.set();
      said.replaceChildren(failure(new Error(`step ${error.step} fails: ${error.reason}`), "this node’s answer is invalid, and is not shown: "));
    }
  });

  return {
    element: el("article", { class: "one-topic" },
      el("header", {}, heading(path(name), only ? el("span", { class: "quiet" }, ` ${changes ? "version" : "entry"} ${count(only)}`) : null)),
      facts,
      el("header", {}, el("nav", { class: "tabs", "aria-label": "Lists of this topic" }, tabs), pages.element),
      writer ? el("p", { class: "note" }, "Only the entries of ", keyName(writer), " · ", link(toTopic(name), "show all")) : null,
      only ? body : table("entries", changes ? ["Version", "Time", "Signed by", "Policy"] : ["Number", "Time", "Writer", "Value"], body), none,
      el("footer", {}, said, el("button", { type: "button", class: "plain", id: "prove", click: askProof }, "Check the proof"))),
    refresh,
    rekey: () => proofs > 0 && askProof(),
  };
}

/** path links each prefix of a name to its topics. @param {string} name */
const path = (name) => name.split("/").map((part, i, parts) =>
  (i === parts.length - 1 ? part : link(toTopics({ prefix: parts.slice(0, i + 1).join("/") + "/" }), part + "/")));

/** @param {Selection} selection @param {Entry} entry @param {number} number */
function row({ name, changes }, entry, number) {
  return el("tr", {},
    el("th", { scope: "row" }, link(toTopic(name, { [changes ? "version" : "entry"]: number }), count(number))),
    el("td", {}, time(entry.time)),
    el("td", { class: "writer" }, writerLink(name, entry.writer)),
    el("td", { class: "wide" }, changes ? policyOf(name, entry) : valueOf(entry, brief)));
}

/** @param {Selection} selection @param {Entry} entry */
function details({ name, changes }, entry) {
  const verbatim = (/** @type {string} */ words) => el("pre", {}, visible(words));
  return el("div", {}, el("div", { class: "whole" }, changes ? policyOf(name, entry) : valueOf(entry, full)),
    el("dl", { class: "facts" },
      fact(changes ? "Signed by" : "Writer", writerLink(name, entry.writer)),
      fact("Public key", el("code", {}, entry.writer)),
      fact("Time", time(entry.time)),
      fact("In the log", link(toValue(entry), place(entry)), entry.pruned ? null : `, ${bytes(entry.value.length)} after the header`),
      fact("Digest", el("code", {}, entry.digest)),
      entry.pruned ? null : [fact("Header", verbatim(entry.header?.trimEnd() ?? "")), fact("Signature", verbatim(entry.signature?.trimEnd() ?? ""))]));
}

const prunedMark = () => el("span", { class: "mark shut" }, "pruned");

/** @param {Entry} entry @param {number} most characters */
const valueOf = (entry, most) => (entry.pruned ? [prunedMark(), " ", el("i", { class: "quiet" }, "its value and signature are no longer here")] : content(entry.value, most));

/** @param {string} name @param {Entry} entry */
function policyOf(name, { policy, number, change, pruned }) {
  return policy && [el("dl", { class: "facts" }, fact("Owner", writerLink(name, policy.owner)), fact("Writers", writerList(name, policy))),
    el("p", { class: "quiet" }, pruned ? [prunedMark(), " "] : null, !change ? "by the first entry" : number > 0 ? `after entry ${count(number)}` : "before the first entry")];
}

/** @param {State} state */
function signedWords({ list, policy }) {
  const signed = list.entries.filter((entry) => !entry.pruned).length, pruned = [...list.entries, ...policy.entries].some((entry) => entry.pruned);
  return el("p", {}, signed > 0 ? el("b", { class: "good" }, `✓ This browser has verified ${plural(signed, "signature")}. `) : null,
    pruned ? "What is pruned has no signature to verify. " : null,
    "Only the proof shows that the node hides nothing, that the order and the times are right, and that the writers were allowed.");
}

/** @param {State} state @param {boolean} changes @param {string} pasted the user's key of the cluster */
function provedWords({ list }, changes, pasted) {
  return [
    pasted ? el("p", {}, el("b", { class: "good" }, "✓ the proof is valid under your key"))
      : el("p", {}, el("b", { class: "warn" }, "the proof is valid, but only under the key that this node reports."), " To confirm that it is the cluster’s key, paste a trusted key below."),
    el("p", {}, `Up to block ${count(list.height)} this list has ${changes ? plural(list.count, "change") : plural(list.count, "entry", "entries")}`,
      list.entries.length > 0 ? `, and ${list.entries.length === list.count ? "these are all of them" : `this page shows ${count(list.entries.length)} of them without a gap`}.` : "."),
    el("p", { class: "quiet" }, "This browser verified the proof with a script from this node. If you do not trust the node for that, ",
      el("code", {}, "abad proof --topic"), " writes the proof and ", el("code", {}, "abad verify"), " checks it."),
  ];
}
