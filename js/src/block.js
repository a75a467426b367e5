// The header of a block, and the tree of its batches: docs/proofs.md, "The tree of a block".

import { hash, join, none } from "./bytes.js";
import * as cbor from "./cbor.js";

export const maxLeaves = 4096;

export const header = cbor.map({
  version: cbor.uint(16), cluster: cbor.hash, era: cbor.uint64, height: cbor.uint64, previous: cbor.hash, time: cbor.uint64,
  accepted: cbor.integers, root: cbor.hash, values: cbor.uint64, roster: cbor.hash, next: cbor.optionalHash, last: cbor.boolean,
}, { next: none, last: false });

/** @param {{encoded: Uint8Array}} header */
export const blockMessage = (header) => join("abad/block/v1", hash(header.encoded));

/** @param {{digest: Uint8Array, skip: Uint8Array}} batch */
export const leafOf = ({ digest, skip }) => (skip.length === 0 ? digest : hash(digest, skip));

/** @type {(leaf: Uint8Array) => Uint8Array} */
export const hashLeaf = (leaf) => hash(Uint8Array.of(0), leaf);

/** @type {(left: Uint8Array, right: Uint8Array) => Uint8Array} */
export const hashPair = (left, right) => hash(Uint8Array.of(1), left, right);

/** @param {number} leaves at least 2 */
const leftOf = (leaves) => 2 ** (31 - Math.clz32(leaves - 1));

/**
 * @param {Uint8Array[]} leaves at least one
 * @returns {Uint8Array}
 */
export function rootOf(leaves) {
  if (leaves.length === 1) return hashLeaf(leaves[0]);
  const left = leftOf(leaves.length);
  return hashPair(rootOf(leaves.slice(0, left)), rootOf(leaves.slice(left)));
}

/**
 * @param {Uint8Array} leaf
 * @param {number} place below leaves
 * @param {number} leaves
 * @param {Uint8Array[]} path
 * @returns {Uint8Array | null} the root to which the path leads, or null if it has the wrong length
 */
export function climb(leaf, place, leaves, path) {
  if (leaves === 1) return path.length === 0 ? hashLeaf(leaf) : null;
  if (path.length === 0) return null;
  const left = leftOf(leaves), sibling = path[path.length - 1], rest = path.slice(0, -1);
  const below = place < left ? climb(leaf, place, left, rest) : climb(leaf, place - left, leaves - left, rest);
  return below && (place < left ? hashPair(below, sibling) : hashPair(sibling, below));
}
