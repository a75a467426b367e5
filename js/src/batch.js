// The records of a batch: docs/proofs.md, "Records".

import { view } from "./bytes.js";
import { need } from "./error.js";
import { open, sizeOf } from "./slice.js";

export const idSize = 16;
const saltSize = 16, endSize = 4, countSize = 4;
const leastRecord = idSize + 1 + endSize, maxSize = 8 << 20;

/**
 * @param {{digest: Uint8Array, countSlice: Uint8Array}} batch
 * @param {import("./error.js").Step} step
 * @returns {number} how many records it has
 */
export function countOf({ digest, countSlice }, step) {
  const size = sizeOf(countSlice);
  need(size >= saltSize + leastRecord + countSize && size <= maxSize, step, "no batch has this size");
  const opened = open(countSlice, digest, size - countSize, size);
  need(opened, step, "the count slice does not match the batch's digest");
  const count = view(opened).getUint32(0);
  need(saltSize + leastRecord * count + countSize <= size, step, "the batch is too small for its count");
  return count;
}

/**
 * @param {{digest: Uint8Array, record: number, begin: number, countSlice: Uint8Array, endsSlice: Uint8Array, recordSlice: Uint8Array}} proof
 * @returns {Uint8Array} the id and the value
 */
export function recordOf(proof) {
  const { digest, record, endsSlice, recordSlice } = proof;
  const count = countOf(proof, "record"), size = sizeOf(proof.countSlice);
  need(record < count, "record", "the batch has no such record");
  need(sizeOf(endsSlice) === size && sizeOf(recordSlice) === size, "record", "the slices name different sizes");

  const after = size - endSize * (count - record), ends = open(endsSlice, digest, after - (record === 0 ? 1 : 2) * endSize, after);
  need(ends, "record", "the ends slice does not match the batch's digest");
  const begin = record === 0 ? saltSize : view(ends).getUint32(0), end = view(ends).getUint32(ends.length - endSize);
  need(begin === proof.begin, "record", "the record begins elsewhere");
  need(begin + idSize < end && end <= size, "record", "the record's bounds are impossible");

  const opened = open(recordSlice, digest, begin, end);
  need(opened, "record", "the record slice does not match the batch's digest");
  return opened;
}
