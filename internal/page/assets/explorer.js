// @ts-check
// The browser of the log: shows the view that the URL's fragment names, and keeps it up to date.

import { get, Refused, Unreachable } from "./api.js";
import { blockView } from "./block.js";
import { byID, el } from "./dom.js";
import { parse, parseNumber, parsePosition, toLog, toSearch } from "./links.js";
import { recheck } from "./proof.js";
import { asPosition, searchView } from "./search.js";
import { logView } from "./values.js";
import { failure, link } from "./view.js";

/**
 * @typedef {import("./view.js").Status} Status
 * @typedef {import("./view.js").View} View
 * @typedef {object} Visit the stay at one address. Answers that arrive after its end change nothing
 * @property {string} fragment
 * @property {boolean} focus the view takes the focus when it appears
 * @property {View} [view]
 * @property {boolean} [busy]
 * @property {boolean} [again] something has changed while it was busy
 * @property {boolean} [failed] and it is of no use to try again
 */

/** @type {Visit} */
let visit;
let guessed = { what: "", fragment: "" }; // the last search that was taken for a position

const field = /** @type {HTMLInputElement} */ (byID("find-what"));

export function start() {
  byID("find").addEventListener("submit", (event) => {
    event.preventDefault();
    if (field.value.trim()) search(field.value.trim());
  });
  byID("key").addEventListener("input", () => {
    recheck();
    visit.view?.rekey?.();
  });
  byID("skip").addEventListener("click", (event) => {
    event.preventDefault(); // its fragment would replace the view's
    byID("main").focus();
  });
  addEventListener("hashchange", () => enter(true));
  enter(false);
}

/** go shows a view, anew if it is the present one. @param {string} fragment */
export function go(fragment) {
  if (new URL(fragment, location.href).hash === location.hash) enter(true);
  else location.hash = fragment;
}

/** @param {string} what */
async function search(what) {
  const began = visit, position = await get("/v1/status").then((status) => asPosition(what, status), () => null);
  if (position) guessed = { what, fragment: position };
  if (began === visit) go(position ?? toSearch(what));
}

/** look is called with each new status. @param {Status} status */
export function look(status) {
  if (status.node < 0 && !parse(location.hash).kind) location.replace(toLog()); // a follower has nothing else to show
  else if (!visit.busy) update(status);
}

/** @param {boolean} focus */
function enter(focus) {
  const { kind } = parse(location.hash);
  visit = { fragment: location.hash, focus };
  document.body.classList.toggle("browsing", kind !== "");
  for (const tab of byID("tabs").children) {
    tab.ariaCurrent = parse(tab.getAttribute("href") ?? "").kind === (kind === "blocks" ? "log" : kind) ? "page" : null;
  }
  byID("found-note").replaceChildren();
  if (kind) update();
  else byID("found").replaceChildren();
}

/**
 * open makes the view of an address, or returns the address to go to instead.
 * @param {string} fragment @param {Status} status
 * @returns {Promise<View | string>}
 */
async function open(fragment, status) {
  const { kind, rest, parameters } = parse(fragment);
  switch (kind) {
    case "log": {
      if (!rest) return logView(parameters);
      const { block, index } = parsePosition(rest);
      return blockView(block, index, status);
    }
    case "blocks":
      return blockView(parseNumber(rest), null, status);
    case "search":
      return searchView(parameters.get("q") ?? "", status);
    case "topics": // these load the checker, which is large
      return rest ? (await import("./topic.js")).topicView(rest, parameters, () => update()) : (await import("./topics.js")).topicsView(parameters);
  }
  throw new Error("this page has no such view");
}

/** update opens or refreshes the view. @param {Status} [known] a status that is new enough */
async function update(known) {
  const mine = visit;
  if (mine.failed || !parse(mine.fragment).kind) return;
  mine.again = mine.busy;
  if (mine.busy) return;
  mine.busy = true;
  byID("found").ariaBusy = String(!mine.view);
  try {
    const status = known ?? await get("/v1/status"), view = mine.view ?? await open(mine.fragment, status);
    if (typeof view !== "string") await view.refresh?.(status);
    if (mine !== visit) return;
    if (typeof view === "string") return location.replace(view);
    if (!mine.view) present(mine, view);
    byID("found-note").querySelector(".failure")?.remove();
  } catch (error) {
    const noTopics = error instanceof Refused && error.status === 501 ? (await import("./topics.js")).noTopicsView() : null;
    if (mine !== visit) return;
    mine.failed = !(error instanceof Unreachable || (error instanceof Refused && ![400, 501].includes(error.status))) && !mine.view;
    const shown = noTopics?.element ?? failure(error, mine.view ? "this view is out of date: " : ""), where = byID(mine.view ? "found-note" : "found");
    if (where.textContent !== shown.textContent) where.replaceChildren(shown);
  } finally {
    mine.busy = false;
    if (mine === visit) byID("found").ariaBusy = "false";
    if (mine === visit && mine.again) update();
  }
}

/** @param {Visit} mine @param {View} view */
function present(mine, view) {
  const before = document.activeElement, found = byID("found");
  const pressed = before?.closest(".pager") ? before.textContent : null; // so that Enter turns the next page too
  mine.view = view;
  found.replaceChildren(view.element);
  if (guessed.fragment === mine.fragment) {
    byID("found-note").append(el("p", { class: "quiet" }, link(toSearch(guessed.what), `Search for the id or topic “${guessed.what}” instead`)));
  }
  if (!mine.focus || before === field) return;
  const same = [...found.querySelectorAll("a")].find((a) => a.href && a.closest(".pager") && a.textContent === pressed);
  (same ?? found.querySelector("h2"))?.focus();
}
