// The members of a JSON document. One that is missing or null counts as zero or empty.

import { fromBase64, fromHex } from "./bytes.js";
import { need } from "./error.js";

export class Members {
  #object;

  /** @param {unknown} object as JSON.parse returns it */
  constructor(object) {
    need(typeof object === "object" && object !== null && !Array.isArray(object), "encoding", "expected a JSON object");
    this.#object = /** @type {Record<string, unknown>} */ (object);
  }

  /** @param {string} name */
  object(name) {
    return new Members(this.#object[name]);
  }

  /**
   * @param {string} name
   * @returns {unknown} null if it is missing
   */
  any(name) {
    return this.#object[name] ?? null;
  }

  /**
   * @param {string} name
   * @returns {unknown[]}
   */
  array(name) {
    const value = this.#object[name] ?? [];
    need(Array.isArray(value), "encoding", `${name} is not an array`);
    return value;
  }

  /** @param {string} name */
  flag(name) {
    return this.any(name) !== null && this.boolean(name);
  }

  /** @param {string} name of a member that must be there */
  boolean(name) {
    const value = this.#object[name];
    need(typeof value === "boolean", "encoding", `${name} is neither true nor false`);
    return value;
  }

  /**
   * JSON.parse rounds what is larger, so that two documents would look the same.
   * @param {string} name
   */
  integer(name) {
    const value = this.#object[name] ?? 0;
    need(typeof value === "number" && Number.isSafeInteger(value) && value >= 0, "encoding", `${name} is not an integer from 0 to 2^53 - 1`);
    return value;
  }

  /** @param {string} name */
  string(name) {
    const value = this.#object[name] ?? "";
    need(typeof value === "string", "encoding", `${name} is not a string`);
    return value;
  }

  /** @param {string} name */
  base64(name) {
    const bytes = fromBase64(this.string(name));
    need(bytes, "encoding", `${name} is not base64`);
    return bytes;
  }

  /**
   * @param {string} name
   * @param {number} [size] in bytes, if it is fixed
   */
  hex(name, size) {
    const bytes = (this.#object[name] ?? null) === null ? new Uint8Array(size ?? 0) : fromHex(this.string(name));
    need(bytes, "encoding", `${name} is not hexadecimal`);
    need(size === undefined || bytes.length === size, "encoding", `${name} does not have ${size} bytes`);
    return bytes;
  }
}
