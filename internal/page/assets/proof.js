// The check of a value's proof, in this browser.

import { get } from "./api.js";
import { byID, el } from "./dom.js";
import { clock, count, fromBase64, short } from "./format.js";
import { contentOf } from "./sealed.js";

const checks = new WeakMap(); // the newest of each element that shows one

const same = (a, b) => a.length === b.length && a.every((byte, i) => byte === b[i]);
const verdict = (mood, words, ...more) => el("p", {}, el("b", { class: mood }, words), more);
const refusal = (step, reason) => [verdict("bad", "✕ the proof is invalid: ", "step ", el("code", {}, step), " fails: ", reason)];

// typedKey is the cluster's key according to the user, or "".
export const typedKey = () => byID("key").value.replace(/[\s"']/g, "").toLowerCase();

export function validKey(pasted) {
  if (!/^([0-9a-f]{192})?$/.test(pasted)) throw new Error("a cluster’s key has 192 hexadecimal digits");
  return pasted;
}

// check shows in an element whether the proof of an entry of the log holds.
export async function check(entry, said) {
  const mine = { entry };
  checks.set(said, mine);
  said.replaceChildren(el("p", {}, "checking …"));
  const lines = await judge(entry, typedKey()).catch((error) => [verdict("bad", "✕ not checked: ", error.message + (error.hint ? "; " + error.hint : ""))]);
  if (checks.get(said) === mine) said.replaceChildren(...lines.filter(Boolean));
}

// recheck leaves no verdict that was reached with another key.
export function recheck() {
  for (const said of document.querySelectorAll(".proof")) if (checks.has(said)) check(checks.get(said).entry, said);
}

async function judge(entry, pasted) {
  validKey(pasted);
  const [{ ProofError, verifyText, verifyValue }, proof] = await Promise.all([import("./abad-proof.js"), get(`/v1/log/${entry.block}.${entry.index}/proof`)]);
  const key = pasted || proof.key;
  let proved;
  try {
    proved = entry.sealed === "open" ? verifyText(key, { ...proof, opening: entry.opening }) : verifyValue(key, proof);
  } catch (error) {
    if (!(error instanceof ProofError)) throw error;
    return refusal(error.step, error.reason);
  }
  // A true proof says nothing of what the page shows beside it.
  if (proved.block !== entry.block) return refusal("block", "the proof is for another block");
  if (proved.id !== entry.id || !same(proved.value, fromBase64(entry.value))) return refusal("value", "the proof is for another value");
  if (proved.index !== entry.index) return refusal("index", "the proof is for another index");
  if (proved.text && !same(proved.text, contentOf(entry))) return refusal("opening", "the value has a different plaintext");
  return holds(proved, pasted);
}

function holds({ block, index, indexProved, hash, time, key, signed, text }, pasted) {
  return [
    pasted
      ? verdict("good", "✓ the proof is valid under your key")
      : verdict("warn", "the proof is valid, but only under the key that this node reports.", " To confirm that it is the cluster’s key, paste a trusted key below."),
    el("ol", {},
      el("li", {}, `the value is in block ${count(block)}`, indexProved ? `, at index ${index}` : "; its index is not proved"),
      el("li", {}, "the block’s header ", el("code", {}, short(hash)), ` of ${clock(time, true)} `,
        signed === block ? null : `leads by hashes to block ${count(signed)}, which `, "is signed with the key ", el("code", {}, short(key)),
        pasted && pasted !== key ? ", which follows from yours" : null),
      text && el("li", {}, "the proof covers the sealed bytes, and the cluster’s signature decrypts them to this text"),
      text === null ? el("li", {}, "the proof covers the sealed bytes. Their text is not checked: that requires the key of their era, or an older one") : null),
    el("p", { class: "quiet" }, "This browser verified the proof with a script from this node. If you do not trust the node for that, ",
      el("code", {}, "abad proof"), " writes the proof and ", el("code", {}, "abad verify"), " checks it."),
  ];
}
