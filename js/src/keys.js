// From the trusted key to the one that has signed: docs/proofs.md, "Changes of key".

import { atMost } from "./arguments.js";
import { blockMessage, header } from "./block.js";
import { Key, trustedKey } from "./bls.js";
import { fromHex, hash, same } from "./bytes.js";
import * as cbor from "./cbor.js";
import { need, ProofError } from "./error.js";
import { Members } from "./members.js";
import { documentIn } from "./saved.js";

export const links = cbor.array(cbor.map({ header, certificate: cbor.bytes, key: cbor.bytes, members: cbor.hash }));

/**
 * @typedef {object} Signed
 * @property {string} named the key according to the document
 * @property {Uint8Array} message
 * @property {Uint8Array} certificate
 */

/**
 * Is the error for a document that the trusted key does not reach. It may be whole, and of another key.
 * @param {string} reason
 * @param {Key} reached
 * @param {Signed} [signed]
 */
export function unreached(reason, reached, signed) {
  const key = signed && Key.from(fromHex(signed.named));
  if (!key || key.hex === reached.hex || !key.signed(signed.message, signed.certificate)) return new ProofError("key", reason);
  return Object.assign(new ProofError("key", "it is signed by another key: that of another cluster, or an earlier one"), { otherSigner: true });
}

/**
 * @param {Key} trusted
 * @param {ReturnType<typeof links>} all
 * @param {Signed} [signed] the document that has them
 * @returns {{key: Key, earlier: {era: bigint, key: Key}[]}} the key to which they lead, and who signed each link that was followed
 */
export function follow(trusted, all, signed) {
  all.forEach(({ header, key, members }, i) => {
    need(header.last && same(header.next, hash("abad/next/v1", key, members)), "key", "a link's block does not name its key");
    // A link that keeps the key follows from itself, and each repeat would cost a pairing.
    need(i === 0 || header.era > all[i - 1].header.era, "key", "the links are not in the order of their eras");
  });
  const earlier = [];
  let key = trusted;
  for (const link of all.slice(all.findLastIndex((link) => same(link.key, trusted.bytes)) + 1)) {
    if (!key.signed(blockMessage(link.header), link.certificate)) {
      throw earlier.length === 0 ? unreached("the links do not begin with the trusted key", key, signed) : new ProofError("key", "a link is not signed by the key before it");
    }
    earlier.push({ era: link.header.era, key });
    const next = Key.from(link.key);
    need(next, "key", "a link has an invalid key");
    key = next;
  }
  return { key, earlier };
}

/**
 * Is the steps "key" and "certificate".
 * @param {Key} trusted
 * @param {ReturnType<typeof links>} all
 * @param {Signed} signed
 * @param {string} what is signed, for the error
 */
export function checkSigner(trusted, all, signed, what) {
  const { key, earlier } = follow(trusted, all, signed);
  if (signed.named !== "" && signed.named !== key.hex) throw unreached("the proof names a key that does not follow from the trusted one", key, signed);
  need(key.signed(signed.message, signed.certificate), "certificate", `the ${what} is not signed by this key`);
  return { key, earlier };
}

/**
 * Checks the answer of GET /v1/eras.
 * @param {string} key the trusted one, in hexadecimal
 * @param {unknown} document parsed, or the text or bytes of its file
 * @returns {{key: string}} the later key that follows from it
 * @throws {ProofError}
 */
export function verifyEras(key, document) {
  atMost(arguments, 2);
  const trusted = trustedKey(key), members = new Members(documentIn(document)), named = members.string("key");
  const led = follow(trusted, cbor.decode(links, members.base64("links"), "encoding"));
  need(led.key.hex === named, "key", "the links do not lead to the named key");
  return { key: named };
}
