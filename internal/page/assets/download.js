// @ts-check
// The proof of a topic as a file, like that of abad proof --topic.

import { assembleTopic, ProofError } from "./abad-proof.js";
import { el, text } from "./dom.js";
import { provedPages } from "./entries.js";
import { bytes, count, plural } from "./format.js";
import { typedKey, validKey } from "./proof.js";
import { failure } from "./view.js";

/**
 * @typedef {import("./topic.js").Selection} Selection
 * @typedef {{pages: unknown[], entries: number, missing: number, height: number}} Proof with the number of its entries, and of those without a value
 */

const maxBytes = 128 << 20; // a tab holds the file several times
const step = 200; // entries that are checked at a time. The page does not respond meanwhile
const keptFor = 60_000; // ms, for the browser to begin saving the file

/**
 * collect reads and checks the proof of one entry, or else of all entries between the dates.
 * @param {Selection} selection
 * @param {{key: string}} trust
 * @param {(entries: number) => void} progress can throw to stop it
 * @returns {Promise<Proof>}
 */
async function collect({ name, changes, only, since, until }, trust, progress) {
  if (only && !changes) {
    for await (const { page, document } of provedPages(name, { from: only }, 1, 0, trust)) {
      if (page.entries.length === 1) return { pages: [document], entries: 1, missing: Number(page.entries[0].pruned), height: page.height };
      break;
    }
    throw new Error(`there is no entry ${count(only)}`);
  }
  let entries = 0, missing = 0, height = 0, size = 0;
  const pages = await assembleTopic({ ...(since && { since }), ...(until && { until }) }, async function* (query, least) {
    for await (const checked of provedPages(name, { ...query, since: query.since?.toJSON() }, step, least, trust)) {
      size += JSON.stringify(checked.document).length;
      if (size > maxBytes) throw new Error(`it has over ${bytes(maxBytes)}; choose fewer days, or run abad proof --topic ${name}`);
      if (!query.changes) {
        const within = checked.page.entries.filter((entry) => !until || entry.time < new Date(until));
        [entries, missing, height] = [entries + within.length, missing + within.filter((entry) => entry.pruned).length, checked.page.height];
      }
      progress(entries);
      yield checked;
    }
  });
  return { pages, entries, missing, height };
}

/** @param {string} file @param {unknown[]} pages */
function save(file, pages) {
  const href = URL.createObjectURL(new Blob(pages.map((page) => JSON.stringify(page) + "\n"), { type: "application/jsonl" }));
  el("a", { href, download: file }).click();
  setTimeout(() => URL.revokeObjectURL(href), keptFor);
}

/** @param {Selection} selection @param {Proof} proof @param {string} file */
function savedWords({ name, writer, changes, only, since, until }, { entries, missing, height }, file) {
  const single = only > 0 && !changes, dates = [since && `from ${since}`, until && `before ${until}`].filter(Boolean).join(" and ");
  const what = single ? `entry ${count(only)}` : `${dates ? `the topic ${dates}` : "the whole topic"}${writer ? ", with all writers" : ""}: ${plural(entries, "entry", "entries")}`;
  const flags = [!single && `--topic=${name}`, since && `--since ${since}`, until && `--until ${until}`, missing > 0 && "--allow-missing"].filter(Boolean);
  return [
    el("p", {}, el("code", {}, file), ` has ${what}, as of block ${count(height)}. `,
      missing > 0 ? el("b", { class: "warn" }, `${plural(missing, "value is", "values are")} missing from it.`) : "No value is missing from it.",
      missing > 0 ? " Try a follower that does not prune." : null),
    el("p", { class: "quiet" }, "Verify it with ", el("code", {}, ["abad verify --key cluster.toml --proof", file, ...flags].join(" "))),
  ];
}

/** fileName is safe in all file systems and shells. @param {Selection} selection */
function fileName({ name, changes, only, since, until }) {
  const parts = [name.slice(0, 100).replace(/^[.-]|[^a-z0-9.-]/g, "_"), !changes && only, since && `since-${since}`, until && `until-${until}`];
  return parts.filter(Boolean).join("-") + ".proof.jsonl";
}

/**
 * downloader makes the button, and the element that says what it has saved.
 * @param {Selection} selection
 */
export function downloader(selection) {
  const said = el("div", { class: "proof", id: "downloaded", role: "status" });
  const button = el("button", { type: "button", class: "plain", id: "download", click: download }, "Download the proof");
  let busy = false;

  async function download() {
    if (busy) return;
    busy = true;
    const line = el("p", {}, "reading the proof …");
    said.replaceChildren(line);
    try {
      const proof = await collect(selection, { key: validKey(typedKey()) }, (entries) => {
        if (!said.isConnected) throw new Error("the user has left the view");
        text(line, `reading the proof: ${plural(entries, "entry", "entries")} …`);
      });
      save(fileName(selection), proof.pages);
      said.replaceChildren(...savedWords(selection, proof, fileName(selection)));
    } catch (error) {
      const words = error instanceof ProofError && (error.step === "complete" ? `${error.reason}; choose an earlier end, or none` : `step ${error.step} fails: ${error.reason}`);
      said.replaceChildren(failure(words ? new Error(words) : error, "the proof is not downloaded: "));
    } finally {
      busy = false;
    }
  }
  return { button, said };
}
