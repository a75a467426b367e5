// Slices of a BLAKE3 tree, in the format of Bao. @noble/hashes does not give the chaining values of subtrees, so they
// are made here with its compression function (the BLAKE3 paper, sections 2.2 to 2.5).

import { compress } from "@noble/hashes/blake2.js";
import { same, view } from "./bytes.js";

const chunkSize = 1024, blockSize = 64, cvSize = 32, headSize = 8;
const chunkStart = 1, chunkEnd = 2, parent = 4, root = 8; // flags
const rounds = 7;
const iv = Uint32Array.of(0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19);
const permutation = [2, 6, 3, 10, 7, 0, 4, 13, 1, 11, 12, 5, 9, 14, 15, 8];
const schedule = new Uint8Array(16 * rounds);
schedule.forEach((_, i) => (schedule[i] = i < 16 ? i : schedule[(i & ~15) - 16 + permutation[i & 15]]));

/**
 * @param {Uint8Array} node the bytes of a chunk or a parent
 * @param {number} counter
 * @param {number} first the flags of its first block
 * @param {number} last those of its last block
 */
function chainingValue(node, counter, first, last) {
  const h = iv.slice(), words = new Uint32Array(16);
  for (let at = 0; at < node.length; at += blockSize) {
    const size = Math.min(blockSize, node.length - at), flags = (at === 0 ? first : 0) | (at + size === node.length ? last : 0);
    words.fill(0);
    for (let i = 0; i < size; i++) words[i >> 2] |= node[at + i] << (8 * (i & 3));
    const v = compress(schedule, 0, words, rounds, h[0], h[1], h[2], h[3], h[4], h[5], h[6], h[7], iv[0], iv[1], iv[2], iv[3], counter, 0, size, flags);
    h.set([v.v0 ^ v.v8, v.v1 ^ v.v9, v.v2 ^ v.v10, v.v3 ^ v.v11, v.v4 ^ v.v12, v.v5 ^ v.v13, v.v6 ^ v.v14, v.v7 ^ v.v15]);
  }
  return new Uint8Array(cvSize).map((_, i) => h[i >> 2] >>> (8 * (i & 3)));
}

/**
 * @param {Uint8Array} slice
 * @returns {number} the size of the whole that it names, rounded if it is huge, or 0
 */
export const sizeOf = (slice) => (slice.length < headSize ? 0 : Number(view(slice).getBigUint64(0, true)));

/**
 * The caller has checked that from < to <= sizeOf(slice), and that this size is small enough to allocate.
 * @param {Uint8Array} slice
 * @param {Uint8Array} digest of the whole
 * @param {number} from
 * @param {number} to
 * @returns {Uint8Array | null} these bytes of the whole, or null if the slice does not prove them
 */
export function open(slice, digest, from, to) {
  const opened = new Uint8Array(to - from);
  let at = headSize;

  /** @type {(begin: number, end: number, want: Uint8Array, flag: number) => boolean} */
  function subtree(begin, end, want, flag) {
    if (end <= from || begin >= to) return true;
    const isChunk = end - begin <= chunkSize, node = slice.subarray(at, (at += isChunk ? end - begin : 2 * cvSize));
    if (at > slice.length) return false;
    if (isChunk) {
      opened.set(node.subarray(Math.max(from - begin, 0), to - begin), Math.max(begin - from, 0));
      return same(chainingValue(node, begin / chunkSize, chunkStart, chunkEnd | flag), want);
    }
    const middle = begin + 2 ** (31 - Math.clz32(end - begin - 1));
    return same(chainingValue(node, 0, parent, flag), want) && subtree(begin, middle, node.subarray(0, cvSize), 0) && subtree(middle, end, node.subarray(cvSize), 0);
  }

  return subtree(0, sizeOf(slice), digest, root) && at === slice.length ? opened : null;
}
