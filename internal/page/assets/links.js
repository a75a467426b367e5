// @ts-check
// Every view has an address in the URL's fragment, like #/topics/audit?entry=7. Links that users have saved must keep working.

/** @typedef {{block: number, index: number}} Position */
/** @typedef {Record<string, string | number | boolean | null | undefined>} Parameters */

/**
 * withQuery adds the parameters that have a value to a path.
 * @param {string} path
 * @param {Parameters} parameters
 */
export function withQuery(path, parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value).map(([name, value]) => [name, String(value)]);
  return given.length ? `${path}?${new URLSearchParams(given)}` : path;
}

/** @param {Position} position */
export const place = ({ block, index }) => `${block}.${index}`;

export const toLog = (/** @type {Parameters} */ parameters = {}) => withQuery("#/log", parameters);
export const toValue = (/** @type {Position} */ position) => "#/log/" + place(position);
export const toBlock = (/** @type {number} */ height) => "#/blocks/" + height;
export const toTopics = (/** @type {Parameters} */ parameters = {}) => withQuery("#/topics", parameters);
export const toTopic = (/** @type {string} */ name, /** @type {Parameters} */ parameters = {}) => withQuery("#/topics/" + name, parameters);
export const toSearch = (/** @type {string} */ q) => withQuery("#/search", { q });

/**
 * parse splits a fragment into the kind of its view, the rest of its path, and its parameters.
 * @param {string} fragment
 */
export function parse(fragment) {
  const [, kind = "", path = "", query = ""] = /^#\/([^/?]*)\/?([^?]*)\??(.*)$/s.exec(fragment) ?? [];
  // Mail programs escape some characters of names. No valid path has other bytes than ASCII.
  const rest = path.replace(/%([2-7][0-9a-f])/gi, (_, digits) => String.fromCharCode(parseInt(digits, 16)));
  return { kind, rest, parameters: new URLSearchParams(query) };
}

/**
 * isTopicName is topic.CheckName. Names go into the paths of requests, where ".." would lead to other routes.
 * @param {string} name
 */
export const isTopicName = (name) => /^[a-z0-9/._@:+-]{1,255}$/.test(name) && name.split("/").every((part) => !/^\.{0,2}$/.test(part));

/**
 * parsePosition reads 12.3, or 12 for the start of a block.
 * @param {string} text
 * @returns {Position}
 */
export function parsePosition(text) {
  const [, block, index = "0"] = /^(\d{1,15})(?:\.(\d{1,15}))?$/.exec(text) ?? [];
  if (!block) throw new Error(`“${text}” is not a position like 12.3`);
  return { block: Number(block), index: Number(index) };
}

/**
 * parseNumber returns 0 for a parameter that is not there.
 * @param {string | null} text
 */
export function parseNumber(text) {
  if (text !== null && !/^[1-9]\d{0,14}$/.test(text)) throw new Error(`“${text}” is not a number from 1 on`);
  return Number(text);
}

/**
 * parseDate returns "" for a parameter that is not there.
 * @param {string | null} text
 */
export function parseDate(text) {
  if (text !== null && !(/^[1-9]\d{3}-\d\d-\d\d$/.test(text) && new Date(text).toJSON()?.startsWith(text))) throw new Error(`“${text}” is not a date like 2027-01-31`);
  return text ?? "";
}
