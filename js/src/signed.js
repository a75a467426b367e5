// Documents that are one signature: docs/proofs.md, "A decision", "An attestation" and "A beacon".

import { atMost } from "./arguments.js";
import { trustedKey } from "./bls.js";
import { hash, join, toHex, uint64 } from "./bytes.js";
import { need } from "./error.js";
import { unreached } from "./keys.js";
import { Members } from "./members.js";
import { documentIn } from "./saved.js";

/** @typedef {{topic: string, value: import("./bytes.js").Part}} Statement */

/** @param {Statement} statement */
export const attestedMessage = ({ topic, value }) => join("abad/attested/v1", hash(topic), hash(value));

/**
 * @param {string} key the trusted one, in hexadecimal
 * @param {unknown} document parsed, or the text or bytes of its file
 * @returns {{name: string, value: boolean}}
 * @throws {import("./error.js").ProofError}
 */
export function verifyDecision(key, document) {
  atMost(arguments, 2);
  const trusted = trustedKey(key), members = new Members(documentIn(document)), name = members.string("name"), value = members.boolean("value");
  const proof = members.object("proof"), named = proof.string("key"), certificate = proof.hex("certificate");
  const message = join("abad/decided/v1", proof.hex("cluster", 32), uint64(proof.integer("era")), hash(name), Uint8Array.of(Number(value)));
  const signed = trusted.signed(message, certificate); // release 34f4a9c and before can name a later key than the one that has signed
  if (!signed && named !== "" && named !== trusted.hex) throw unreached("the decision names another key", trusted, { named, message, certificate });
  need(signed, "certificate", "the decision is not signed by this key");
  return { name, value };
}

/**
 * @param {string} key the trusted one, in hexadecimal
 * @param {unknown} document parsed, or the text or bytes of its file
 * @returns {{topic: string, value: Uint8Array}}
 * @throws {import("./error.js").ProofError}
 */
export function verifyAttestation(key, document) {
  atMost(arguments, 2);
  const trusted = trustedKey(key), members = new Members(documentIn(document)), statement = { topic: members.string("topic"), value: members.base64("value") };
  need(trusted.signed(attestedMessage(statement), members.hex("certificate")), "certificate", "the attestation is not signed by this key");
  return statement;
}

/**
 * @param {string} key that the cluster had in this round, in hexadecimal
 * @param {unknown} document parsed, or the text or bytes of its file
 * @returns {{round: number, randomness: Uint8Array}}
 * @throws {import("./error.js").ProofError}
 */
export function verifyBeacon(key, document) {
  atMost(arguments, 2);
  const trusted = trustedKey(key), members = new Members(documentIn(document)), round = members.integer("round"), signature = members.hex("signature");
  const randomness = hash(signature);
  need(members.string("randomness") === toHex(randomness), "value", "the randomness is not the hash of the signature");
  need(trusted.signed(hash(uint64(round)), signature), "certificate", "the round is not signed by this key");
  return { round, randomness };
}
