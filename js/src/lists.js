// The hashes that commit to all topics: docs/proofs.md, "Records and lists" and "The map".

import { hashLeaf, hashPair } from "./block.js";
import { hash, join, same, uint64, view } from "./bytes.js";
import { policyText, writerKey } from "./entry.js";
import { need } from "./error.js";

const hashSize = 32, listSize = 72, fanOut = 16, bucket = 0, branch = 1;
const timeAt = 80, countAt = 88, nameAt = 98; // in a record
const zero = new Uint8Array(hashSize);

/** @param {{topic: string, writer: string | null, changes: boolean}} list */
export function listID({ topic, writer, changes }) {
  const id = hash(changes ? "c" : writer ? "w" : "e", writer ? writerKey(writer).bytes : zero, topic);
  id.set(hash(topic).subarray(0, 3));
  return id;
}

/**
 * @param {string} topic
 * @param {import("./page.js").Claimed} e
 */
export const recordOf = (topic, e) => join(
  e.digest, writerKey(e.writer).bytes, ...[e.block, e.index, e.time, e.number].map(uint64), Uint8Array.of(e.change ? 1 : 0, topic.length), topic, policyText(e.policy),
);

/** @param {Uint8Array} record a short one is in no tree that a cluster signs, and counts as zeros */
export function numberAndTime(record) {
  const read = (/** @type {number} */ at) => (record.length < nameAt ? 0 : Number(view(record).getBigUint64(at)));
  return { number: read(countAt), time: read(timeAt) };
}

/**
 * @param {Uint8Array} record of a signed list of changes
 * @returns {import("./entry.js").Policy}
 */
export function policyOf(record) {
  const lines = new TextDecoder().decode(record.subarray(nameAt + record[nameAt - 1])).split("\n").slice(0, -1);
  const [owner, ...writers] = lines.map((line) => line.slice(line.indexOf(" ") + 1)), anybody = writers[0] === "anybody";
  return { owner, writers: anybody ? [] : writers, anybody };
}

/**
 * @param {Uint8Array} root of the map
 * @param {Uint8Array} id
 * @param {Uint8Array[]} nodes on the path
 * @returns {{count: bigint, root: Uint8Array}} the list, which is empty if the map does not have it
 */
export function lookUp(root, id, nodes) {
  let list = { count: 0n, root: /** @type {Uint8Array} */ (zero) }, depth = 0;
  for (let next = root; !same(next, zero); depth++) {
    const node = nodes[depth];
    need(node && same(hash(node), next), "list", "the path does not lead from the signed root");
    if (node[0] === branch && node.length === 1 + fanOut * hashSize && depth < 2 * hashSize) {
      const at = 1 + hashSize * (depth % 2 ? id[depth >> 1] & 15 : id[depth >> 1] >> 4);
      next = node.subarray(at, at + hashSize);
      continue;
    }
    need(node[0] === bucket && node.length % listSize === 1, "list", "a node of the map is malformed");
    let at = 1;
    while (at < node.length && !same(node.subarray(at, at + hashSize), id)) at += listSize;
    if (at < node.length) list = { count: view(node).getBigUint64(at + hashSize), root: node.subarray(at + hashSize + 8, at + listSize) };
    next = zero;
  }
  need(depth === nodes.length, "list", "the path is too long");
  return list;
}

/**
 * Checks that a list has some records from index first on.
 * @param {{count: number, root: Uint8Array}} list
 * @param {number} first
 * @param {Uint8Array[]} records within the list
 * @param {Uint8Array[]} hashes of the subtrees outside them
 * @returns {(begin: number, end: number) => Uint8Array} the hash of a subtree that consists of these records and hashes
 */
export function checkRange(list, first, records, hashes) {
  const last = first + records.length, /** @type {Map<string, Uint8Array>} */ known = new Map();
  let used = 0;

  /** @type {(begin: number, end: number) => Uint8Array} */
  function subtree(begin, end) {
    if (begin === end) return zero;
    let found = known.get(`${begin} ${end}`);
    if (found) return found;
    if (end <= first || begin >= last) {
      found = hashes[used++] ?? zero;
    } else if (end - begin === 1) {
      found = hashLeaf(records[begin - first]);
    } else {
      const middle = split(begin, end);
      found = hashPair(subtree(begin, middle), subtree(middle, end));
    }
    known.set(`${begin} ${end}`, found);
    return found;
  }

  need(same(subtree(0, list.count), list.root) && used === hashes.length, "range", "the entries are not those of the signed list");
  return subtree;
}

/** @type {(begin: number, end: number) => number} where the right half of a subtree begins */
function split(begin, end) {
  let left = 1;
  while (2 * left < end - begin) left *= 2;
  return begin + left;
}

/**
 * Returns the largest subtrees between begin and end that have none of the records from first up to last, from the left.
 * @type {(begin: number, end: number, first: number, last: number) => [number, number][]}
 */
export function outside(begin, end, first, last) {
  if (end <= first || begin >= last) return [[begin, end]];
  if (begin >= first && end <= last) return [];
  const middle = split(begin, end);
  return [...outside(begin, middle, first, last), ...outside(middle, end, first, last)];
}
