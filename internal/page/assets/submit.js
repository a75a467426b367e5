// The box that submits a value. A value has an id that is made here, so that
// sending it again after a lost answer cannot put it into the log twice.

import { get, now, post, Refused } from "./api.js";
import { byID, el, text } from "./dom.js";
import { count, ms, visible } from "./format.js";
import { toValue } from "./links.js";
import { reason } from "./sealed.js";

const kept = 5;
const firstHeight = 0xfff * 2 ** 36; // batch.FirstHeight

/**
 * newID makes a UUID of version 7 (RFC 9562) that says when it was made, so the log never takes its value twice.
 * That is the log's height, as in batch.NewIDAfter, or a time that the node names: never the browser's.
 * @returns {Promise<string>} 32 hexadecimal digits
 */
async function newID() {
  const status = await get("/v1/status");
  const born = status.rules >= 2 ? (status.id_time ?? firstHeight + status.height + status.behind) : Math.round(now() - (status.skew_s ?? 0) * 1000);
  const random = [...crypto.getRandomValues(new Uint8Array(9))].map((b) => b.toString(16).padStart(2, "0")).join("");
  return born.toString(16).padStart(12, "0") + "7" + random.slice(0, 3) + "8" + random.slice(3);
}

export function start(open) {
  const field = byID("submit-text");
  const submit = (value) => {
    send({ words: value, seal: byID("submit-seal").checked }, receipt(value), open);
    field.value = "";
    field.focus();
  };
  byID("submit").addEventListener("submit", (event) => {
    event.preventDefault();
    if (field.value === "") return field.focus();
    submit(field.value);
  });
  byID("submit-seal").addEventListener("change", explain);
  byID("first-value").addEventListener("click", () => submit("hello, world"));
  field.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    byID("submit").requestSubmit();
  });
}

let obstacle = ""; // why this page cannot seal

// look offers to seal if the cluster opens what is sealed. A tick stays, so that nothing goes out in the clear by surprise.
export function look(status) {
  obstacle = "";
  if (!window.isSecureContext) obstacle = "A browser can seal values only on a page served over HTTPS or from its own machine.";
  if (!(status.rules >= 1)) obstacle = "This cluster cannot open sealed values: it uses protocol version 0 until you run “abad member renew”.";
  byID("submit-seal").disabled = obstacle !== "" && !byID("submit-seal").checked;
  explain();
}

function explain() {
  text(byID("seal-note"), obstacle || "The other nodes cannot read it until its position in the log is final. This page and its key come from this node, so you must trust this node.");
  byID("seal-note").hidden = !obstacle && !byID("submit-seal").checked;
}

// bodyOf seals a value once, since the log knows it again only by the same bytes.
async function bodyOf(value) {
  if (!value.seal) return value.words;
  if (value.sealed) return value.sealed;
  if (obstacle) throw new Error("it cannot be sealed");
  const [{ sealValue }, { key }] = await Promise.all([import("./seal.js"), get("/v1/eras")]);
  return (value.sealed = await sealValue(key, value.id, new TextEncoder().encode(value.words)));
}

// receipt makes the line that tells what becomes of a value.
function receipt(value) {
  const line = el("li", {}, el("q", {}, visible(value.length > 40 ? value.slice(0, 40) + "…" : value)), " ", el("span", {}));
  byID("receipts").prepend(line);
  while (byID("receipts").children.length > kept) byID("receipts").lastElementChild.remove();
  return line.lastElementChild;
}

/**
 * placeOf asks where the log has a value whose id has expired.
 * @param {string} id
 * @returns {Promise<{block: number, index: number} | null>} null if it does not have it
 */
async function placeOf(id) {
  try {
    const found = await get("/v1/values/" + id);
    if (found.state === "decided") return found;
  } catch (error) {
    if (error instanceof Refused && error.status === 404) return null;
    throw error;
  }
  throw new Error("its id has expired, and the node does not know yet whether the log has it");
}

/**
 * send submits a value under its one id. Only the user gives the same words another one.
 * @param {{words: string, seal: boolean, id?: string, sealed?: Uint8Array}} value
 * @param {Element} line says what becomes of it
 * @param {(fragment: string) => void} open follows a link
 */
async function send(value, line, open) {
  const say = (...parts) => line.replaceChildren(...parts);
  const button = (words, click, more) => el("button", { type: "button", class: "link", click, ...more }, words);
  const again = () => button("send again", () => send(value, line, open));
  const anew = () => button("submit as a new value", () => send({ words: value.words, seal: value.seal }, line, open));
  const show = (r) => button("show", () => open(toValue(r)), { "aria-label": `show value ${r.block}.${r.index}` });
  const good = el("b", { class: "good" }, "✓"), bad = el("b", { class: "bad" }, "✕");
  say("is on its way …");
  const began = performance.now();
  try {
    value.id ??= await newID();
    const answer = await post("/v1/values", await bodyOf(value),
      { "Content-Type": value.seal ? "application/octet-stream" : "text/plain; charset=utf-8", "Idempotency-Key": value.id })
      .catch((error) => (error instanceof Refused && error.status === 410 ? error : Promise.reject(error)));
    const r = answer.status === 410 ? await placeOf(value.id) : answer.document;
    if (answer.status === 202) return say("was accepted and is not in a block yet; ", again(), " to keep waiting");
    if (!r) return say(bad, " is not in the log, and its id has expired; ", anew());
    if (answer.status === 410) return say(good, ` in block ${count(r.block)} `, show(r));
    if (r.sealed && r.sealed !== "open") return say(bad, ` cannot be opened in block ${count(r.block)}: ${reason(r.sealed)}`, ...(r.sealed === "expired" ? ["; ", anew()] : []));
    say(good, `${value.seal ? " sealed," : ""} in block ${count(r.block)} after ${ms(r.ms)} (${ms(performance.now() - began)} including the round trip from this browser) `, show(r));
  } catch (error) {
    const hint = error instanceof Refused && error.hint ? ` (${error.hint})` : "";
    say(bad, ` ${error.message}${hint}; `, again(), " (it cannot end up in the log twice)");
  }
}
