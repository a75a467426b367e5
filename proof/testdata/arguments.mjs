// Calls the JavaScript checker wrongly, and with saved documents. It throws if an argument is dropped, or a file is refused.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import * as checker from "../../js/node.js";

const vectors = (name) => JSON.parse(readFileSync(`testdata/${name}.json`, "utf8"));

const checks = {
  value: checker.verifyValue, text: checker.verifyText, decision: checker.verifyDecision,
  attestation: checker.verifyAttestation, beacon: checker.verifyBeacon, eras: checker.verifyEras,
};
for (const [kind, check] of Object.entries(checks)) {
  const { key, document } = vectors("vectors").find((v) => v.kind === kind && !v.step), file = "\ufeff" + JSON.stringify(document) + "\r\n";
  for (const saved of [file, new TextEncoder().encode(file).buffer]) assert.deepEqual(check(key, saved), check(key, document));
  assert.throws(() => check(key, document, "the value that the caller expects"), TypeError);
}

const { key, document: { pages } } = vectors("ranges")[0];
for (const range of [2, null, new Date(), { start: 2 }, { from: "2" }, { to: 0 }, { from: 3, to: 2 }, { since: "7" }, { until: "2027-02-30" }, { to: 4, until: "2027-01-31" }]) {
  assert.throws(() => checker.verifyTopic(key, pages, range), TypeError, JSON.stringify(range));
}
assert.throws(() => checker.verifyTopic(key, pages, {}, 4), TypeError);
assert.throws(() => checker.verifyTopic(key, Promise.resolve(pages)), TypeError);
assert.throws(() => checker.verifyTopic(key, pages, { since: 0 }), { step: "complete" });
for (const query of [{ start: 2 }, { from: "2" }, { last: 0 }, { changes: "false" }, { from: 2, last: 1 }]) {
  assert.throws(() => new checker.TopicChecker(key, { topic: "audit", ...query }), TypeError, JSON.stringify(query));
}

// Releases export these objects of @noble/curves, whose version 2 lacks the methods.
for (const method of [checker.bls12_381.verifyShortSignature, checker.bls12_381.G1.ProjectivePoint, checker.ristretto255.Point.BASE.toRawBytes]) {
  assert.equal(typeof method, "function");
}
