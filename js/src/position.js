// Which records a block has taken, and the index that follows from it: docs/proofs.md, "The index".

import { countOf } from "./batch.js";
import { leafOf, maxLeaves, rootOf } from "./block.js";
import { hash, none, same, uint64 } from "./bytes.js";
import * as cbor from "./cbor.js";
import { need } from "./error.js";

const batch = cbor.map({ digest: cbor.hash, countSlice: cbor.bytes, skip: cbor.bytes }, { skip: none });
const indexProof = cbor.map({ batches: cbor.array(batch, maxLeaves), clock: cbor.uint64, horizon: cbor.uint64 }, { clock: 0n, horizon: 0n });

/** @type {(skip: Uint8Array, record: number) => boolean} */
export const isSkipped = (skip, record) => (((skip[record >>> 3] ?? 0) >> (record & 7)) & 1) === 1;

/** @type {(skip: Uint8Array, record: number) => number} */
function skippedBefore(skip, record) {
  let skipped = 0;
  for (let i = 0; i < record; i++) if (isSkipped(skip, i)) skipped++;
  return skipped;
}

/** @typedef {ReturnType<typeof batch>} Batch */

/** @param {Batch} batch */
function takenFrom(batch) {
  const count = countOf(batch, "index"), { skip } = batch;
  need(skip.length === 0 || skip.length === Math.ceil(count / 8), "index", "a batch's skip has the wrong size");
  const taken = count - skippedBefore(skip, 8 * skip.length);
  need(taken >= 0, "index", "a batch skips more records than it has");
  return taken;
}

/** @param {number[]} numbers */
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);

/**
 * @param {import("./value.js").Proof} proof whose record has been opened
 * @param {Uint8Array} encoded its index proof
 * @returns {number} the index of the record among the values of the block
 */
export function indexOf(proof, encoded) {
  const { batches, clock, horizon } = cbor.decode(indexProof, encoded, "index");
  const leaves = batches.map(leafOf);
  if (clock) leaves.push(hash("clock", uint64(clock)));
  if (horizon) leaves.push(hash("horizon", uint64(horizon)));
  need(leaves.length === proof.leaves && same(rootOf(leaves), proof.header.root), "index", "the batches are not those of the block");

  const taken = batches.map(takenFrom), own = batches[proof.place];
  need(BigInt(sum(taken)) === proof.header.values, "index", "the batches do not add up to the block's values");
  need(own && same(own.digest, proof.digest) && same(own.skip, proof.skip), "index", "the value's batch is not at its place");
  return sum(taken.slice(0, proof.place)) + proof.record - skippedBefore(proof.skip, proof.record);
}
