// @ts-nocheck
/** @param {unknown} given */
export declare function documentIn(given: unknown): unknown;
/**
 * @param {unknown} given an array of pages, or one. A file may also have one after the other
 * @returns {Iterable<unknown>}
 */
export declare function pagesIn(given: unknown): Iterable<unknown>;
