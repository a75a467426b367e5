// The box that submits a value. A value has an id that is made here, so that
// sending it again after a lost answer cannot put it into the log twice.

import { get, now, post, Refused } from "./api.js";
import { byID, el, text } from "./dom.js";
import { count, ms } from "./format.js";
import { reason } from "./sealed.js";

const kept = 5;
const sealings = 3; // of one value; the second will do, unless the key changes again

// newID makes a UUID of version 7 (RFC 9562). It says when it was made, so the log
// knows a value again, however late it is repeated.
function newID() {
  const random = [...crypto.getRandomValues(new Uint8Array(9))].map((b) => b.toString(16).padStart(2, "0")).join("");
  return now().toString(16).padStart(12, "0") + "7" + random.slice(0, 3) + "8" + random.slice(3);
}

export function start(open) {
  const field = byID("submit-text");
  const submit = (value) => {
    send({ id: newID(), words: value, seal: byID("submit-seal").checked }, receipt(value), open);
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
  if (!window.isSecureContext) obstacle = "A browser seals only on a page that came by HTTPS, or from its own machine.";
  if (!(status.rules >= 1)) obstacle = "This cluster opens no sealed values: its log has rules 0 until “abad member renew”.";
  byID("submit-seal").disabled = obstacle !== "" && !byID("submit-seal").checked;
  explain();
}

function explain() {
  text(byID("seal-note"), obstacle || "The other nodes cannot read it until its place is final. This page and its key come from this node, so you trust this one.");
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
  const line = el("li", {}, el("q", {}, value.length > 40 ? value.slice(0, 40) + "…" : value), " ", el("span", {}));
  byID("receipts").prepend(line);
  while (byID("receipts").children.length > kept) byID("receipts").lastElementChild.remove();
  return line.lastElementChild;
}

async function send(value, line, open, sealed = 1) {
  const say = (...parts) => line.replaceChildren(...parts);
  const again = () => el("button", { type: "button", class: "link", click: () => send(value, line, open) }, "send again");
  say("is on its way …");
  const began = performance.now();
  try {
    const { status, document: r } = await post("/v1/values", await bodyOf(value),
      { "Content-Type": value.seal ? "application/octet-stream" : "text/plain; charset=utf-8", "Idempotency-Key": value.id });
    if (status === 202) return say("was accepted and is not in a block yet; ", again(), " to keep waiting");
    if (r.sealed === "expired" && value.seal && sealed < sealings) return send({ id: newID(), words: value.words, seal: true }, line, open, sealed + 1);
    const place = `${r.block}.${r.index}`;
    if (r.sealed && r.sealed !== "open") return say(el("b", { class: "bad" }, "✕"), ` stays shut in block ${count(r.block)}: ${reason(r.sealed)}`);
    say(el("b", { class: "good" }, "✓"), `${value.seal ? " sealed," : ""} in block ${count(r.block)} after ${ms(r.ms)} (${ms(performance.now() - began)} with the way to this browser) `,
      el("button", { type: "button", class: "link", click: () => open(place), "aria-label": "show value " + place }, "show"));
  } catch (error) {
    const hint = error instanceof Refused && error.hint ? ` (${error.hint})` : "";
    say(el("b", { class: "bad" }, "✕"), ` ${error.message}${hint}; `, again(), " (it cannot end up in the log twice)");
  }
}
