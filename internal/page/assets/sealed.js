// What the page says of a sealed value in the log. The node opens it, and proof.js checks the text.

import { el } from "./dom.js";
import { fromBase64 } from "./format.js";

// As api.Sealed.Reason has them.
const reasons = new Map([
  ["pending", "not enough nodes have responded to open it yet"],
  ["lost", "no node has its opening anymore"],
  ["expired", "it is sealed to a key that the cluster no longer had"],
  ["foreign", "it is sealed to another cluster's key"],
  ["malformed", "it is truncated or has an invalid length"],
  ["forged", "its signature is invalid or is for another id"],
  ["garbled", "it cannot be decrypted"],
]);

export const reason = (sealed) => reasons.get(sealed) ?? "the reason is unknown to this page";

export const isShut = (entry) => Boolean(entry.sealed) && entry.sealed !== "open";

// contentOf returns what the sender has to say, like api.Entry.Content.
export const contentOf = (entry) => fromBase64(entry.sealed ? entry.text ?? "" : entry.value);

// mark stands before it.
export function mark(entry) {
  if (!entry.sealed) return null;
  const words = { open: "was sealed", pending: "sealed", lost: "sealed" }[entry.sealed] ?? "unreadable";
  return [el("span", { class: isShut(entry) ? "mark shut" : "mark" }, words), " "];
}
