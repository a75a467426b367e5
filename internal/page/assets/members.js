// Changes of the members: what comes, who wants it, and who is missing. Members want it
// with a command at home, so there is nothing to click here.

import { get } from "./api.js";
import { byID, el, keyed, text } from "./dom.js";
import { count } from "./format.js";
import { list, subject } from "./story.js";

// look shows the panel only while somebody wants a change.
export async function look() {
  const known = await get("/v1/members");
  byID("members-panel").hidden = known.changes.length === 0;
  text(byID("members-note"), known.last ? `takes effect after block ${count(known.last)}` : "");
  keyed(byID("changes"), known.changes, (change) => JSON.stringify([change, known.needed]), (change) => show(change, known));
}

function show(change, known) {
  const wants = (m) => change.wanted.includes(m.node);
  const names = known.members.map((m) => m.name);
  const staying = change.members.filter((m) => m.node !== undefined), joining = change.members.filter((m) => m.node === undefined);
  const gone = known.members.filter((m) => !staying.some((s) => s.node === m.node));
  const rekeyed = gone.filter((m) => joining.some((j) => j.addr === m.addr)), leaving = gone.filter((m) => !rekeyed.includes(m));
  return el("li", {},
    el("h3", {}, headline(leaving, rekeyed, joining.length - rekeyed.length, staying.some((m) => m.name !== names[m.node]), change.keep_key, names)),
    el("p", {}, sentence(change, known.needed, staying.filter((m) => !wants(m)), joining.filter((m) => !m.ready), names)),
    el("table", {},
      el("thead", {}, el("tr", {}, el("th", { scope: "col" }, "Member"), el("th", { scope: "col" }, "State"))),
      el("tbody", {},
        staying.map((m) => row(subject([m.node], names) + (m.name === names[m.node] ? "" : ` → ${m.name ?? "no name"}`), m, wants(m) ? "has requested it" : "has not requested it yet", wants(m))),
        joining.map((m) => row((rekeyed.some((r) => r.addr === m.addr) ? "New key" : "New") + (m.name ? `: ${m.name}` : ""), m, m.ready ? "is ready" : m.here ? "is connected" : "is not connected yet", m.ready)),
        leaving.map((m) => row(subject([m.node], names), m, "leaves")))),
    el("p", { class: "quiet" }, "Fingerprint, identical on all members that request this change: ", el("code", {}, change.fingerprint)));
}

function headline(leaving, rekeyed, joining, renames, keepKey, names) {
  const parts = [];
  const who = (members) => (parts.length > 0 ? list : subject)(members.map((m) => m.node), names);
  if (rekeyed.length > 0) parts.push(`${who(rekeyed)} ${rekeyed.length > 1 ? "get new keys" : "gets a new key"}`);
  if (leaving.length > 0) parts.push(`${who(leaving)} ${leaving.length > 1 ? "leave" : "leaves"}`);
  if (joining > 0) parts.push(joining > 1 ? `${joining} new members join` : `${parts.length > 0 ? "a" : "A"} new member joins`);
  if (parts.length === 0 && renames) parts.push("Members get new names");
  if (parts.length === 0) return keepKey ? "The members reshare the same key" : "The members generate a new key";
  return parts.join(", and ") + (keepKey ? "; the cluster keeps its key" : "");
}

// sentence says what the change waits for.
function sentence(change, needed, silent, missing, names) {
  if (change.error) return `The change cannot be made: ${change.error}.`;
  if (change.yes < needed) return `The change needs ${needed} members, and ${change.yes} ${change.yes === 1 ? "has" : "have"} requested it. Waiting for ${list(silent.map((m) => m.node), names)}.`;
  if (missing.length > 0) return "Enough members have requested the change. Waiting for the new members.";
  return `Enough members have requested the change and are generating the new ${change.keep_key ? "shares" : "key"}.`;
}

const row = (name, member, state, good = false) => el("tr", {},
  el("th", { scope: "row" }, name, " ", el("span", { class: "quiet" }, member.addr)),
  el("td", { class: good ? "good" : "" }, state));
