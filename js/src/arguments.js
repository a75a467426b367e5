// The arguments of public calls. No error repeats a value, since any of them can be a secret in the wrong place.

/** @typedef {(value: unknown, name: string) => unknown} Reader returns the value to use, or throws a TypeError */

/**
 * Refuses arguments after the first count. Those that map and Array.from add are not the caller's.
 * @param {IArguments} args
 * @param {number} count
 */
export function atMost(args, count) {
  const [item, index, array] = args;
  const mapped = count <= 1 && Number.isInteger(index) && (Array.isArray(array) ? array[index] === item : item === undefined && array === undefined);
  if (!mapped && [...args].slice(count).some((arg) => arg !== undefined)) {
    throw new TypeError(`too many arguments: this call takes ${count > 0 ? `at most ${count}` : "none"}`);
  }
}

/**
 * Returns the names of an object's fields and getters, with those that it inherits, but not from Object.prototype: libraries add getters there.
 * @param {object | null} object
 * @returns {string[]}
 */
function namesOf(object) {
  if (object === null || Object.hasOwn(object, "isPrototypeOf")) return []; // it can be that of another realm
  const own = Object.entries(Object.getOwnPropertyDescriptors(object)).filter(([, { enumerable, get }]) => enumerable || get);
  return [...own.map(([name]) => name), ...namesOf(Object.getPrototypeOf(object))];
}

/**
 * Returns the options that are set, as their readers return them.
 * @template T
 * @param {T} given
 * @param {Record<string, Reader>} readers one for each option of the call
 * @returns {T}
 */
export function readOptions(given, readers) {
  const known = Object.keys(readers).join(", "), /** @type {Record<string, unknown>} */ options = {};
  if (!/^\[object (Object|Module)\]$/.test(Object.prototype.toString.call(given))) throw new TypeError(`the options are not a plain object like {${known}}`);
  for (const name of new Set(namesOf(Object(given)))) {
    if (!Object.hasOwn(readers, name)) throw new TypeError(`unknown option${/^\w{1,20}$/.test(name) ? " " + name : ""}: this call takes ${known}`);
    const value = Object(given)[name], read = value === undefined ? undefined : readers[name](value, name);
    if (read !== undefined) options[name] = read;
  }
  return /** @type {T} */ (options);
}

/**
 * Lets null stand for an option that is not set. That is not safe for ids and conditions.
 * @type {(read: Reader) => Reader}
 */
export const nullable = (read) => (value, name) => (value === null ? undefined : read(value, name));

export const readFlag = nullable((value, name) => {
  if (typeof value !== "boolean") throw new TypeError(`${name} is neither true nor false`);
  return value;
});

export const readSignal = nullable((value, name) => {
  const { aborted, addEventListener } = Object(value);
  if (typeof aborted !== "boolean" || typeof addEventListener !== "function") throw new TypeError(`${name} is not an AbortSignal`);
  return value;
});

/** @type {(least: number) => Reader} */
export const integerFrom = (least) => (value, name) => {
  if (!Number.isSafeInteger(value) || Number(value) < least) throw new TypeError(`${name} is not an integer from ${least} on`);
  return value;
};

/** RFC 3339, and the shorter forms of ISO 8601 that Date knows. */
const timeText = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d)?)(?:\.(\d+))?(Z|[+-]\d\d:\d\d)?)?$/i;
/** As milliseconds, smaller numbers are before 1974. They are meant as seconds, or as something else. */
const leastTime = 1e11;

/**
 * Date itself finds a time in nearly any text, like "7", and takes February 30 for a day in March.
 * @param {string} text
 * @returns {number} milliseconds, or NaN
 */
function parseTime(text) {
  const [, day, clock, fraction = "", zone = ""] = timeText.exec(text) ?? [];
  if (!day) {
    const date = new Date(text);
    return text === date.toUTCString() || text === date.toString() ? date.getTime() : NaN;
  }
  if (new Date(day).getUTCDate() !== Number(day.slice(-2))) return NaN;
  // Blocks have whole milliseconds, so rounding up keeps each on its side of the time.
  const milliseconds = Number(fraction.slice(0, 3).padEnd(3, "0")) + Number(/[1-9]/.test(fraction.slice(3)));
  return Date.parse(clock ? `${day}T${clock}${zone.toUpperCase()}` : day) + milliseconds;
}

/** Returns a Date. */
export const readTime = nullable((value, name) => {
  let time = NaN;
  if (typeof value === "string") time = parseTime(value.trim());
  else if (typeof value === "number" && (value === 0 || value >= leastTime)) time = value;
  else if (Object.prototype.toString.call(value) === "[object Date]") time = Number(value);
  const date = new Date(time), year = date.getUTCFullYear();
  if (!(year >= 0 && year <= 9999)) throw new TypeError(`${name} is not a valid Date, Unix milliseconds, or a text like "2027-01-31" or "2027-01-31T12:00:00Z"`);
  return date;
});
