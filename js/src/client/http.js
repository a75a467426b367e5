// One request to one node, bounded in time and size.

import { join } from "../bytes.js";
import { ProofError } from "../error.js";
import { Members } from "../members.js";
import { asBytes } from "../text.js";
import { byProxy, Failure, malformed, redirected } from "./errors.js";
import { hold } from "./holds.js";

/**
 * @typedef {{url: string, key?: string}} Address key is the member's, in hexadecimal
 * @typedef {{headers: Record<string, string>, body?: Uint8Array, signal: AbortSignal}} Request a POST if it has a body
 * @typedef {{status: number, header: (name: string) => string, read: () => Promise<Uint8Array | undefined>}} Response
 *
 * @typedef {object} Link
 * @property {(path: string, request: Request) => Promise<Response>} send follows no redirect. Its error has `unsent` if nothing was
 *   written, `untrusted` if the reason is a certificate, and `lasting` if another attempt would fail too
 * @property {(() => void) | undefined} [leave] prefers another IP address of the name from now on
 * @property {(() => boolean) | undefined} [hasChoice] reports whether the name may have another IP address
 * @property {(() => Promise<(() => void) | null>) | undefined} [hold] asks whether a request may wait at the node. It returns what to call afterward, or null
 *
 * @typedef {(address: Address) => Link} Connect
 */

/** Bytes in a millisecond that a request needs at least, and below which a node is passed over for dripping its answer. */
const slowRequest = 64, slowAnswer = 4;
/** Limits the memory for parsed JSON. A full page of a topic has 110 elements for each of 1,000 entries. */
const maxElements = 1 << 18;
const maxError = 64 << 10, maxMessage = 500;

export const now = () => performance.now();

/** @type {Connect} */
export const connectByFetch = ({ url }) => ({
  hold: () => hold(url),
  async send(path, { headers, body, signal }) {
    const sending = fetch(url + path, { method: body ? "POST" : "GET", headers, body: /** @type {BodyInit} */ (body), signal, redirect: "manual", cache: "no-store" });
    const response = await sending.catch((error) => {
      throw new Error(`${error.message} (a browser does not say why: the node is down or does not allow this origin, or a proxy refuses)`);
    });
    const reader = response.body?.getReader(), status = response.type === "opaqueredirect" ? 300 : response.status; // a browser hides which it was
    return { status, header: (name) => response.headers.get(name) ?? "", read: async () => (await reader?.read())?.value };
  },
});

/** Call is the time that one call of the user has, and its signal. */
export class Call {
  /** @type {Set<() => void>} Not listeners, of which Node.js wants no more than ten. */
  #waiting = new Set();
  #stopped = false;

  /**
   * @param {number} ms
   * @param {AbortSignal} [signal]
   */
  constructor(ms, signal) {
    this.began = now();
    this.deadline = this.began + ms;
    this.signal = signal;
  }

  get left() {
    return this.#stopped || this.signal?.aborted ? 0 : Math.max(0, this.deadline - now());
  }

  /** @param {number} ms */
  within(ms) {
    return new Call(Math.min(ms, this.left), this.signal);
  }

  stop = () => {
    this.#stopped = true;
    for (const wake of this.#waiting) wake();
  };

  /**
   * Waits for so long, or until the call ends or a promise settles.
   * @template T
   * @param {number} ms
   * @param {Promise<T>} [promise]
   * @returns {Promise<{value: T} | void>} nothing unless it was the promise
   */
  wait(ms, promise) {
    let /** @type {() => void} */ wake, /** @type {ReturnType<typeof setTimeout>} */ timer;
    return new Promise((resolve, reject) => {
      this.#waiting.add((wake = () => resolve(undefined)));
      this.signal?.addEventListener("abort", this.stop);
      timer = setTimeout(wake, Math.max(0, Math.min(ms, this.left, 2 ** 31 - 1)));
      promise?.then((value) => resolve({ value }), reject);
    }).finally(() => {
      clearTimeout(timer);
      this.#waiting.delete(wake);
      if (this.#waiting.size === 0) this.signal?.removeEventListener("abort", this.stop);
    });
  }
}

/** Exchange is a request and its answer. Only time spent waiting for the node counts against its patience. */
export class Exchange {
  #abort = new AbortController();
  #call;
  /** @type {Response | undefined} */
  #response;
  #ended = false;
  #token = "";
  #patience;
  #most;

  /**
   * @param {Call} call
   * @param {number} patience in milliseconds; bytes that arrive restore it
   */
  constructor(call, patience) {
    this.#call = call;
    this.#patience = this.#most = patience;
  }

  /** Restores all patience. */
  renew() {
    this.#patience = this.#most;
  }

  /**
   * @template T
   * @param {Promise<T>} promise
   */
  async #await(promise) {
    const began = now();
    let got;
    try {
      got = await this.#call.wait(this.#patience, promise);
    } catch (error) {
      const { message, unsent, lasting, untrusted } = /** @type {Error & {unsent?: boolean, lasting?: boolean, untrusted?: boolean}} */ (error);
      throw new Failure(this.#printable(untrusted ? `its certificate is not trusted: ${message}` : message), { unsent, passing: !lasting && !untrusted });
    }
    if (!got) throw new Failure("it does not answer in time", { code: "silent" });
    this.#patience -= now() - began;
    return got.value;
  }

  /** @param {unknown} text from a node */
  #printable(text) {
    if (typeof text !== "string") return "";
    return (this.#token ? text.replaceAll(this.#token, "[token]") : text).slice(0, maxMessage).replace(/[\p{Cc}\p{Cf}]/gu, " ");
  }

  /**
   * @param {Link} link
   * @param {string} path
   * @param {Omit<Request, "signal">} request
   * @param {boolean} coded the node is known to give each error a code
   * @returns {Promise<Response>} one of success
   */
  async open(link, path, request, coded) {
    this.#token = request.headers.Authorization?.slice("Bearer ".length) ?? "";
    this.#patience += (request.body?.length ?? 0) / slowRequest;
    const response = (this.#response = await this.#await(link.send(path, { ...request, signal: this.#abort.signal })));
    if (response.status === 200 || response.status === 202) {
      if (/^text\/html/i.test(response.header("content-type"))) throw byProxy(response.status);
      return response;
    }
    if (response.status >= 300 && response.status < 400) throw redirected(response.status, this.#printable(response.header("location")));
    const after = response.header("retry-after"), wait = /^\d+$/.test(after) ? 1000 * Number(after) : Date.parse(after) - Date.now();
    const document = await this.json(maxError).catch(() => null), retryAt = now() + (wait || 0);
    throw isOfNode(document, coded) ? this.failure(response.status, document, retryAt) : byProxy(response.status, retryAt);
  }

  /**
   * @param {number} status
   * @param {any} document of an error
   * @param {number} [retryAt]
   */
  failure(status, document, retryAt) {
    const text = this.#printable(document?.error), hint = this.#printable(document?.hint);
    const code = this.#printable(document?.code) || (text && status === 404 ? "not_found" : ""); // the first releases send none
    const first = Number.isSafeInteger(document?.first) ? document.first : undefined;
    return new Failure((text || `HTTP status ${status}`) + (hint && ` (${hint})`), { status, code, first, retryAt });
  }

  /** Returns the next bytes, or nothing at the end. */
  async read() {
    const chunk = await this.#await(/** @type {Response} */ (this.#response).read());
    if (chunk) this.#patience = Math.min(this.#most, this.#patience + chunk.length / slowAnswer);
    else this.#ended = true;
    return chunk;
  }

  /** @param {number} most bytes */
  async json(most) {
    const decoder = new TextDecoder();
    let text = "", size = 0;
    for (let chunk; (chunk = await this.read()); text += decoder.decode(chunk, { stream: true })) {
      if ((size += chunk.length) > most) throw malformed(`it has more than ${most} bytes`);
    }
    return parse(text);
  }

  /**
   * Reads server-sent events as nodes write them. One that is cut off is dropped.
   * @param {number} most bytes for one
   * @returns {AsyncGenerator<{name: string, data: unknown}>}
   */
  async *events(most) {
    const decoder = new TextDecoder();
    let line = "", name = "", data = "", size = 0;
    for (let chunk; (chunk = await this.read()); ) {
      for (const [i, part] of decoder.decode(chunk, { stream: true }).split("\n").entries()) {
        if (i > 0) {
          if (line.startsWith("event:")) name = line.slice(6).trim();
          else if (line.startsWith("data:")) data += line.slice(5);
          else if (line === "" || line === "\r") {
            if (name === "value" || name === "gap") yield { name, data: parse(data) };
            [name, data, size] = ["", "", 0];
          }
          line = "";
        }
        if ((size += part.length + 1) > most) throw malformed(`an event has more than ${most} bytes`);
        line += part;
      }
    }
  }

  close() {
    if (!this.#ended) this.#abort.abort();
  }
}

/** All that an error of the first releases can have, which send no code. */
const errorMembers = ["error", "hint", "height", "first", "request_id"];

/**
 * Tells a node's error from a proxy's, which can be JSON too.
 * @type {(document: any, coded: boolean) => boolean}
 */
function isOfNode(document, coded) {
  if (typeof document?.error !== "string") return false;
  if (document.code !== undefined) return typeof document.code === "string" && /^[a-z][a-z0-9_]*$/.test(document.code);
  return !coded && Object.keys(document).every((name) => errorMembers.includes(name));
}

/**
 * @param {string} text
 * @returns {any}
 */
function parse(text) {
  for (let elements = 0, marks = /[,[{]/g; marks.test(text); ) if (++elements > maxElements) throw malformed("it has too many elements");
  try {
    return JSON.parse(text);
  } catch {
    throw malformed("it is not JSON");
  }
}

/**
 * Reads a document that is no proof.
 * @template T
 * @param {unknown} document
 * @param {(members: Members) => T} decode
 */
export function decoded(document, decode) {
  try {
    return decode(new Members(document));
  } catch (error) {
    throw error instanceof ProofError ? malformed(error.reason) : error;
  }
}

/**
 * @param {unknown} value
 * @returns {Uint8Array} a copy, which the caller cannot change between attempts
 */
export function bytesOf(value) {
  const content = typeof value === "string" ? value : asBytes(value);
  if (content === null) throw new TypeError("a value is a string, a Uint8Array or an ArrayBuffer");
  if (content.length === 0) throw new TypeError("a value has at least one byte");
  return join(content);
}
