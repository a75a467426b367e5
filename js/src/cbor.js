// Deterministic CBOR (RFC 8949, section 4.2.1), read by a schema: the input cannot choose how deep it nests, and
// nothing is allocated for a length that it only claims.

import { none } from "./bytes.js";
import { need } from "./error.js";

const maxSize = 16 << 20, maxElements = 65536;
const unsigned = 0, negative = 1, byteString = 2, list = 4, dictionary = 5; // major types
const cborFalse = 0xf4, cborTrue = 0xf5, cborNull = 0xf6;
const formatKey = 0x20; // -1

export const laterFormat = "a later format, which needs a newer checker";

/**
 * @template T
 * @typedef {(input: Input) => T} Type
 */

class Input {
  at = 0;

  /**
   * @param {Uint8Array} data
   * @param {import("./error.js").Step} step to which its faults belong
   */
  constructor(data, step) {
    this.data = data;
    this.step = step;
  }

  /**
   * @param {unknown} condition
   * @param {string} fault
   */
  need(condition, fault) {
    if (!condition) need(false, this.step, `CBOR at byte ${this.at}: ${fault}`);
  }

  /** @param {number} byte is passed over if it comes next */
  accept(byte) {
    if (this.data[this.at] !== byte) return false;
    this.at++;
    return true;
  }

  /** @param {number | bigint} size */
  skip(size) {
    this.need(size <= this.data.length - this.at, "cut short");
    this.at += Number(size);
  }

  /**
   * @param {number} major the type that must come next
   * @returns {number | bigint} its argument, a bigint from 2^32 on
   */
  head(major) {
    this.skip(1);
    const first = this.data[this.at - 1], short = first & 31;
    this.need(first >> 5 === major && short < 28, "wrong type");
    if (short < 24) return short;
    const size = 1 << (short - 24);
    this.skip(size);
    let n = 0n;
    for (let i = this.at - size; i < this.at; i++) n = (n << 8n) | BigInt(this.data[i]);
    this.need(n >= (size === 1 ? 24 : 2 ** (4 * size)), "a number is longer than needed");
    return size === 8 ? n : Number(n);
  }

  /** @param {number} most */
  elements(most) {
    const count = this.accept(cborNull) ? 0 : this.head(list);
    this.need(count <= most, "too many elements");
    return Number(count);
  }
}

/**
 * @template T
 * @param {Type<T>} type
 * @param {Uint8Array} data
 * @param {import("./error.js").Step} step
 */
export function decode(type, data, step) {
  const input = new Input(data, step);
  input.need(data.length <= maxSize, "more than 16 MiB");
  const value = type(input);
  input.need(input.at === data.length, "bytes are left over");
  return value;
}

/** @type {Type<bigint>} */
export const uint64 = (input) => BigInt(input.head(unsigned));

/** @type {(bits: 16 | 32) => Type<number>} */
export const uint = (bits) => (input) => {
  const n = input.head(unsigned);
  input.need(n < 2 ** bits, "a number is too large");
  return Number(n);
};

/** @type {Type<boolean>} */
export function boolean(input) {
  if (input.accept(cborTrue)) return true;
  input.need(input.accept(cborFalse), "wrong type");
  return false;
}

/** @type {Type<Uint8Array>} */
export function bytes(input) {
  if (input.accept(cborNull)) return none;
  const size = input.head(byteString), from = input.at;
  input.skip(size);
  return input.data.subarray(from, input.at);
}

/** @type {Type<Uint8Array>} */
export function hash(input) {
  const value = bytes(input);
  input.need(value.length === 32, "a hash does not have 32 bytes");
  return value;
}

/** @type {Type<Uint8Array>} */
export function optionalHash(input) {
  const value = hash(input);
  input.need(value.some(Boolean), "a hash is zero and not left out");
  return value;
}

/** @type {<T>(element: Type<T>, most?: number) => Type<T[]>} */
export const array = (element, most = maxElements) => (input) => {
  const values = [];
  for (let left = input.elements(most); left > 0; left--) values.push(element(input));
  return values;
};

/**
 * An array of signed 64-bit integers, which is checked and not kept: it would take eight times its size.
 * @type {Type<void>}
 */
export function integers(input) {
  for (let left = input.elements(maxElements); left > 0; left--) {
    input.need(input.head(input.data[input.at] >> 5 === negative ? negative : unsigned) < 2 ** 63, "a number is too large");
  }
}

/** @param {unknown} value */
const isEmpty = (value) => !value || (typeof value === "object" && "length" in value && value.length === 0);

/**
 * A map whose keys count from 0 in the order of the fields, but a last field "format" has the key -1. Its own bytes are in "encoded".
 * @template {Record<string, Type<unknown>>} Fields
 * @param {Fields} fields
 * @param {{[Name in keyof Fields]?: ReturnType<Fields[Name]>}} [optional] what stands for those that may be left out
 * @returns {Type<{[Name in keyof Fields]: ReturnType<Fields[Name]>} & {encoded: Uint8Array}>}
 */
export function map(fields, optional = {}) {
  const entries = Object.entries(fields);
  return (input) => {
    const from = input.at, /** @type {any} */ value = {};
    let left = Number(input.head(dictionary));
    entries.forEach(([name, type], key) => {
      if (left > 0 && input.accept(name === "format" ? formatKey : key)) {
        left--;
        value[name] = type(input);
        if (name in optional) input.need(!isEmpty(value[name]), `${name} is empty and not left out`);
      } else {
        if (!(name in optional)) input.need(false, `${name} is missing`);
        value[name] = optional[name];
      }
    });
    input.need(left === 0, input.data[input.at] === formatKey ? laterFormat : "unknown key");
    value.encoded = input.data.subarray(from, input.at);
    return value;
  };
}
