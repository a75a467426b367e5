// Reads vectors, one a line, and writes what the JavaScript checker says of each, as verdict of vectors_test.go has it.
// The last line is its peak memory in KiB.

import { Buffer } from "node:buffer";
import { existsSync, readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import * as checker from "../../js/node.js";

// Most changes leave the signatures alone, so the library does each piece of work on the curve once.
function memoise(object, name, keyOf) {
  const real = object[name].bind(object), results = new Map();
  object[name] = (...args) => {
    const key = keyOf(...args);
    if (!results.has(key)) results.set(key, real(...args));
    return results.get(key);
  };
}
const { bls12_381: bls } = checker, hex = (bytes) => Buffer.from(bytes).toString("hex");
memoise(bls.G1, "hashToCurve", hex);
memoise(bls.G1.Point, "fromBytes", hex);
memoise(bls.G2.Point, "fromBytes", hex);
memoise(bls, "pairing", (g1, g2) => g1.toHex() + g2.toHex());
memoise(bls, "pairingBatch", (pairs) => pairs.map(({ g1, g2 }) => g1.toHex() + g2.toHex()).join());

const checks = {
  value: checker.verifyValue, text: checker.verifyText, decision: checker.verifyDecision,
  attestation: checker.verifyAttestation, beacon: checker.verifyBeacon, eras: checker.verifyEras,
};

function ofRange({ complete, count, era, range, entries, missing, changes, initialPolicy, policy }) {
  const bounds = Object.fromEntries(Object.entries(range ?? {}).map(([name, bound]) => [name, Number(bound)]));
  return { complete, count, era, range: bounds, numbers: entries.map((e) => e.number), missing, changes: changes.length, initial_policy: initialPolicy, policy };
}

const topicChecks = {
  range(key, { range: { from, to, since, until } = {}, pages }) {
    return ofRange(checker.verifyTopic(key, pages, { from, to, since: since && new Date(since), until: until && new Date(until) }));
  },
  file: (key, bytes) => ofRange(checker.verifyTopic(key, Buffer.from(bytes, "base64"))),
  topic(key, pages) {
    const { complete, count, policy } = checker.verifyTopic(key, pages);
    return { complete, count, policy };
  },
  pages(key, { query, pages }) {
    const reader = new checker.TopicChecker(key || null, query);
    return { count: pages.map((page) => reader.check(page)).at(-1).count };
  },
};

function judge({ kind, key, document }) {
  try {
    if (kind in topicChecks) return topicChecks[kind](key, document);
    const { indexProved, text } = checks[kind](key, document);
    return text === null ? { other_key: true } : { index_proved: indexProved, text: text && Buffer.from(text).toString("base64") };
  } catch (error) {
    if (!(error instanceof checker.ProofError)) throw error;
    return { step: error.step, other_signer: error.otherSigner };
  }
}

for await (const line of createInterface({ input: process.stdin })) console.log(JSON.stringify(judge(JSON.parse(line))));

// On Linux, maxRSS begins with that of the parent process.
const status = "/proc/self/status";
console.log(existsSync(status) ? readFileSync(status, "utf8").match(/VmHWM:\s*(\d+)/)[1] : process.resourceUsage().maxRSS);
