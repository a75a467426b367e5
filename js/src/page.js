// The members of a page of a topic: docs/proofs.md, "A page".

import { toHex } from "./bytes.js";
import { isName, noKey, parseKey } from "./entry.js";
import { need } from "./error.js";
import { Members } from "./members.js";

const maxEntries = 1000, hashSize = 32;

/** @param {unknown} text */
function decodeKey(text) {
  const key = text ?? noKey;
  need(typeof key === "string" && parseKey(key), "encoding", "a writer's key is malformed");
  return key;
}

/** @param {Members} m */
export const decodePolicy = (m) => ({ owner: decodeKey(m.any("owner")), writers: m.array("writers").map(decodeKey), anybody: m.flag("anybody") });

/** @param {unknown} object */
function decodeEntry(object) {
  const m = new Members(object ?? {});
  return {
    number: m.integer("number"), block: m.integer("block"), index: m.integer("index"), time: m.integer("time"),
    writer: decodeKey(m.any("writer")), digest: m.hex("digest", hashSize),
    change: m.flag("change"), policy: m.any("policy") === null ? null : decodePolicy(m.object("policy")),
    pruned: m.flag("pruned"), header: m.string("header"), value: m.base64("value"), signature: m.string("signature"),
  };
}

/** @typedef {ReturnType<typeof decodeEntry>} Claimed an entry according to a page */

/** @param {unknown} document */
export function decodePage(document) {
  const m = new Members(document), entries = m.array("entries");
  need(entries.length <= maxEntries, "encoding", `the page has more than ${maxEntries} entries`);
  const page = {
    cluster: toHex(m.hex("cluster", hashSize)), topic: m.string("topic"), writer: m.any("writer") === null ? null : decodeKey(m.any("writer")), changes: m.flag("changes"),
    height: m.integer("height"), count: m.integer("count"), offset: m.integer("offset"), entries: entries.map(decodeEntry),
    named: m.string("key"), proof: m.base64("proof"),
  };
  need(isName(page.topic), "encoding", "no topic can have this name");
  need(!(page.changes && page.writer), "encoding", "the page is of two lists");
  return page;
}
