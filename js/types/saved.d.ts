// @ts-nocheck
/** @param {unknown} given */
export function documentIn(given: unknown): unknown;
/**
 * @param {unknown} given an array of pages, or one. A file may also have one after the other
 * @returns {Iterable<unknown>}
 */
export function pagesIn(given: unknown): Iterable<unknown>;
