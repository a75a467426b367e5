// Documents as callers have them: parsed, or as the text or the bytes of a file.

import { ProofError } from "./error.js";
import { asBytes, decodeText } from "./text.js";

/** @type {(given: unknown) => string | null} null unless it is a file's text or bytes */
function savedText(given) {
  const bytes = asBytes(given);
  return bytes ? decodeText(bytes) : typeof given === "string" ? given : null;
}

/** @type {(text: string) => unknown} */
function parse(text) {
  try {
    return JSON.parse(text.trim());
  } catch {
    throw new ProofError("encoding", "the text is not JSON"); // the cause would repeat it, and it may be a secret
  }
}

/** @param {unknown} given */
export function documentIn(given) {
  const text = savedText(given);
  return text === null ? given : parse(text);
}

/**
 * @param {unknown} given an array of pages, or one. A file may also have one after the other
 * @returns {Iterable<unknown>}
 */
export function pagesIn(given) {
  const text = savedText(given);
  if (text !== null) return text.split(/(?<=\})[ \t\r]*\n\s*(?=\{)/).flatMap(parse); // within a document, a comma stands between two objects
  if (typeof given === "object" && given !== null && Symbol.iterator in given) return /** @type {Iterable<unknown>} */ (given);
  if (Object.prototype.toString.call(given) === "[object Object]") return [given];
  throw new TypeError("the proof of a topic is an array of pages, one page, or the text or bytes of a file with them");
}
