// From a block to the certificate that proves it: docs/proofs.md, "A later block's certificate".

import { blockMessage, header } from "./block.js";
import { hash, same } from "./bytes.js";
import * as cbor from "./cbor.js";
import { need, ProofError } from "./error.js";
import { checkSigner, links } from "./keys.js";

const maxHeaders = 4096;

/** The format of a proof with headers. */
export const headersFormat = 4;

export const headers = cbor.array(header, maxHeaders);
export const endorsementMap = cbor.map({ headers, certificate: cbor.bytes, links }, { headers: [], links: [] });

/** @typedef {ReturnType<typeof endorsementMap>} Endorsement */

/**
 * @param {import("./bls.js").Key} trusted
 * @param {string} named the key according to the document, or ""
 * @param {ReturnType<typeof header>} block
 * @param {Endorsement} endorsement
 */
function verify(trusted, named, block, { headers, certificate, links }) {
  let last = block;
  for (const next of headers) {
    need(same(next.previous, hash(last.encoded)), "headers", "a header does not follow the one before it");
    last = next;
  }
  return { ...checkSigner(trusted, links, { named, message: blockMessage(last), certificate }, "block"), signed: Number(last.height) };
}

/**
 * Checks that a block is in the log, by the proof's own certificate or else by a later key's.
 * @param {import("./bls.js").Key} trusted
 * @param {string} named the key according to the document, or ""
 * @param {ReturnType<typeof header>} block
 * @param {Endorsement} own
 * @param {Endorsement | null} later
 * @throws {ProofError} that of own
 */
export function checkBlock(trusted, named, block, own, later) {
  try {
    return verify(trusted, named, block, own);
  } catch (error) {
    if (!later || !(error instanceof ProofError)) throw error;
    try {
      return verify(trusted, "", block, later);
    } catch (second) {
      throw second instanceof ProofError ? error : second;
    }
  }
}
