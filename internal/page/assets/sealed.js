// What the page says of a sealed value in the log. The node opens it, and proof.js checks the text.

import { el } from "./dom.js";
import { fromBase64 } from "./format.js";

// As api.Sealed.Reason has them.
const reasons = new Map([
  ["pending", "too few nodes have answered to open it yet"],
  ["lost", "nobody has its opening any more"],
  ["expired", "it is sealed to a key that the cluster no longer had"],
  ["foreign", "it is sealed to another cluster's key"],
  ["malformed", "it is cut short, or has a length that nothing sealed has"],
  ["forged", "its signature is wrong, or for another id"],
  ["garbled", "it does not decrypt"],
]);

export const reason = (sealed) => reasons.get(sealed) ?? "this page does not know why";

export const isShut = (entry) => Boolean(entry.sealed) && entry.sealed !== "open";

// contentOf returns what the sender has to say, like api.Entry.Content.
export const contentOf = (entry) => fromBase64(entry.sealed ? entry.text ?? "" : entry.value);

// mark stands before it.
export function mark(entry) {
  if (!entry.sealed) return null;
  const words = { open: "was sealed", pending: "sealed", lost: "sealed" }[entry.sealed] ?? "shut";
  return [el("span", { class: isShut(entry) ? "mark shut" : "mark" }, words), " "];
}
