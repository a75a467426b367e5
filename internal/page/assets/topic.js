// @ts-check
// One topic: its policy, and a page of its entries or its changes, or one of them.

import { ProofError } from "./abad-proof.js";
import { get } from "./api.js";
import { brief, content, full } from "./content.js";
import { el, keyed, text } from "./dom.js";
import { downloader } from "./download.js";
import { readList } from "./entries.js";
import { bytes, count, plural, visible } from "./format.js";
import { isTopicName, parseDate, parseNumber, place, toTopic, toTopics, toValue, withQuery } from "./links.js";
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
 * @property {string} since only the items from this date (UTC) on, or ""
 * @property {string} until only those before this date, or ""
 * @typedef {{list: List, policy: List, total: number, begin: number, end: number}} State the items between the dates are those after begin, up to end
 */

/** @param {string} name @param {URLSearchParams} parameters @returns {Selection} */
function select(name, parameters) {
  if (!isTopicName(name)) throw new Error(`“${name}” is not the name of a topic, which has only a-z, 0-9 and / . - _ @ : +`);
  const changes = parameters.has("version") || parameters.get("changes") === "true";
  const only = parseNumber(parameters.get(changes ? "version" : "entry"));
  const writer = changes || only ? undefined : parameters.get("writer") ?? undefined;
  if (writer !== undefined && !/^ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI[A-P][A-Za-z0-9+/]{42}$/.test(writer)) throw new Error("the writer is not a key like “ssh-ed25519 AAAA…”");
  const [since, until] = ["since", "until"].map((bound) => (only ? "" : parseDate(parameters.get(bound))));
  if (until && until <= since) throw new Error("the range is empty: until is not later than since");
  return { name, writer, changes, only, to: parseNumber(parameters.get("to")), since, until };
}

/** @param {Selection} selection @param {{key: string} | null} trust @returns {Promise<State>} */
async function read({ name, writer, changes, only, to, since, until }, trust) {
  const firstFrom = (/** @type {string} */ date) => readList(name, { writer, changes, since: new Date(date).toJSON() }, 1, trust);
  const first = since ? await firstFrom(since) : null, after = until ? await firstFrom(until) : null;
  const begin = first?.offset ?? 0, end = after?.offset ?? first?.count;
  const last = Math.min(only || to || Infinity, end ?? Infinity), size = only ? 1 : Math.max(0, Math.min(pageSize, last - begin));
  const list = await readList(name, { writer, changes, ...(last < Infinity ? { offset: last - size } : { last: size }) }, Math.max(size, 1), trust);
  const policy = await readList(name, { changes: true, last: 1 }, 1, trust);
  const total = (writer || changes ? await readList(name, { last: 1 }, 1, trust) : list).count;
  const height = Math.min(...[first, after, list].map((read) => read?.height ?? Infinity)); // entries between the dates may follow the oldest answer
  return { list: { ...list, height, entries: list.entries.slice(0, size) }, policy, total, begin, end: end ?? list.count };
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
  const selection = select(name, parameters), { writer, changes, only, to, since, until } = selection;
  const facts = el("dl", { class: "facts" }), body = el(only ? "div" : "tbody"), none = el("p", { class: "note" });
  const tabs = [
    el("a", { href: toTopic(name, { since, until }), "aria-current": !changes && "true" }, "Entries"),
    el("a", { href: toTopic(name, { changes: true, since, until }), "aria-current": changes && "true" }, "Changes"),
  ];
  const pages = pager("Newest", "← Newer", "Older →", "Oldest");
  const said = el("div", { class: "proof" }), download = downloader(selection);
  let proofs = 0; // how often the user has asked for one. From then on, all that the view shows is proved
  const askProof = () => {
    proofs++;
    said.replaceChildren(el("p", {}, "checking …"));
    wake();
  };

  /** @param {State} state */
  function show({ list, policy, total, begin, end }) {
    const present = policy.entries[0]?.policy;
    keyed(facts, present ? ["Owner", "Writers"] : [], (/** @type {string} */ role) => role + JSON.stringify(present),
      (/** @type {string} */ role) => present && fact(role, role === "Owner" ? writerLink(name, present.owner) : writerList(name, present)));
    text(tabs[0], plural(total, "entry", "entries"));
    text(tabs[1], plural(policy.count, "change"));
    const items = list.entries.map((entry, i) => ({ entry, number: changes ? list.offset + i + 1 : entry.number })).reverse();
    keyed(body, items, (/** @type {typeof items[0]} */ { entry: e, number }) => JSON.stringify([number, e.digest, e.writer, e.time, place(e), e.pruned, e.policy]),
      (/** @type {typeof items[0]} */ { entry, number }) => (only ? details : row)(selection, entry, number));
    text(none, items.length > 0 ? "" : !present ? "There is no topic with this name." : only ? `There is no ${changes ? "version" : "entry"} ${count(only)}.`
      : (since || until) && begin === end ? `There is no ${changes ? "change" : "entry"} between these dates.` : list.count > 0 ? "The list is not so long." : writer ? "This key has written no entry." : "This topic has no entries yet.");

    const step = only ? 1 : pageSize, last = list.offset + items.length;
    const at = (/** @type {number} */ n) => toTopic(name, only ? { [changes ? "version" : "entry"]: n } : { writer, changes, since, until, to: n < end && n });
    const newer = last < end, older = list.offset > begin;
    pages.set((newer || to > 0) && at(end), newer && at(Math.min(Math.max(last, begin) + step, end)), older && at(list.offset), older && at(begin + step));
  }

  const refresh = whenChanged(async () => [await summary(name), proofs], async () => {
    const asked = proofs, pasted = typedKey();
    try {
      let state, verdict = [];
      try {
        if (asked > 0) verdict = provedWords(state = await read(selection, { key: validKey(pasted) }), selection, pasted);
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
      el("header", {}, heading(path(name), only ? el("span", { class: "quiet" }, ` ${changes ? "version" : "entry"} ${count(only)}`) : null),
        el("div", { class: "row offers" }, el("button", { type: "button", class: "plain", id: "prove", click: askProof }, "Check the proof"), download.button)),
      el("div", { class: "verdicts" }, said, download.said),
      facts,
      el("header", {}, el("nav", { class: "tabs", "aria-label": "Lists of this topic" }, tabs), only ? null : dateForm(selection), pages.element),
      writer ? el("p", { class: "note" }, "Only the entries of ", keyName(writer), " · ", link(toTopic(name, { since, until }), "show all")) : null,
      only ? body : table("entries", changes ? ["Version", "Time", "Signed by", "Policy"] : ["Number", "Time", "Writer", "Value"], body), none),
    refresh,
    rekey: () => proofs > 0 && askProof(),
  };
}

/** dateForm leads to the same list between other dates. @param {Selection} selection */
function dateForm({ name, writer, changes, since, until }) {
  const [first, after] = Object.entries({ since, until }).map(([id, value]) =>
    /** @type {HTMLInputElement} */ (el("input", { id, type: "date", value, min: "1970-01-01", max: "9999-12-31" })));
  const validate = () => after.setCustomValidity(after.value && after.value <= first.value ? "The range ends before this day, so it must be later than the first." : "");
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    location.hash = toTopic(name, { writer, changes, since: first.value, until: after.value });
  };
  return el("form", { class: "row dates", "aria-label": "Dates, in UTC", input: validate, submit },
    el("label", {}, "From ", first), el("label", {}, "before ", after), el("span", { class: "quiet" }, "UTC"), el("button", { class: "plain" }, "Filter"));
}

/** path links each prefix of a name to its topics. @param {string} name */
const path = (name) => name.split("/").map((part, i, parts) =>
  (i === parts.length - 1 ? part : link(toTopics({ prefix: parts.slice(0, i + 1).join("/") + "/" }), part + "/")));

/** @param {Selection} selection @param {Entry} entry @param {number} number */
function row({ name, changes, since, until }, entry, number) {
  return el("tr", {},
    el("th", { scope: "row" }, link(toTopic(name, { [changes ? "version" : "entry"]: number }), count(number))),
    el("td", {}, time(entry.time)),
    el("td", { class: "writer" }, writerLink(name, entry.writer, { since, until })),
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
      fact("In the log", link(toValue(entry), place(entry)), entry.value && `, ${bytes(entry.value.length)} after the header`),
      fact("Digest", el("code", {}, entry.digest)),
      entry.pruned ? null : [fact("Header", verbatim(entry.header?.trimEnd() ?? "")), fact("Signature", verbatim(entry.signature?.trimEnd() ?? ""))]));
}

const prunedMark = () => el("span", { class: "mark shut" }, "pruned");

/** @param {Entry} entry @param {number} most characters */
const valueOf = (entry, most) => (entry.value ? content(entry.value, most) : [prunedMark(), " ", el("i", { class: "quiet" }, "its value and signature are no longer here")]);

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

/** @param {State} state @param {Selection} selection @param {string} pasted the user's key of the cluster */
function provedWords({ list, begin, end }, { changes, since, until }, pasted) {
  const shown = list.entries.length, all = end - begin, missing = changes ? 0 : list.entries.filter((entry) => entry.pruned).length;
  return [
    pasted ? el("p", {}, el("b", { class: "good" }, "✓ the proof is valid under your key"))
      : el("p", {}, el("b", { class: "warn" }, "the proof is valid, but only under the key that this node reports."), " To confirm that it is the cluster’s key, paste a trusted key at the bottom of this page."),
    el("p", {}, `Up to block ${count(list.height)}${list.era ? ` (era ${list.era})` : ""} this list has ${changes ? plural(all, "change") : plural(all, "entry", "entries")}`,
      since || until ? " between these dates" : null,
      shown > 0 ? `, and ${shown === all ? "these are all of them" : `this page shows ${count(shown)} of them without a gap`}. ` : ". ",
      missing > 0 ? el("b", { class: "warn" }, `${plural(missing, "value is", "values are")} missing from this page’s proof.`)
        : shown > 0 && !changes ? "No value is missing from this page’s proof." : null),
    el("p", { class: "quiet" }, "This browser verified the proof with a script from this node. If you do not trust the node for that, download the proof and run ",
      el("code", {}, "abad verify"), "."),
  ];
}
