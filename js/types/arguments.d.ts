// @ts-nocheck
export type Reader = (value: unknown, name: string) => unknown;
/** @typedef {(value: unknown, name: string) => unknown} Reader returns the value to use, or throws a TypeError */
/**
 * Refuses arguments after the first count. Those that map and Array.from add are not the caller's.
 * @param {IArguments} args
 * @param {number} count
 */
export declare function atMost(args: IArguments, count: number): void;
/**
 * Returns the options that are set, as their readers return them.
 * @template T
 * @param {T} given
 * @param {Record<string, Reader>} readers one for each option of the call
 * @returns {T}
 */
export declare function readOptions<T>(given: T, readers: Record<string, Reader>): T;
/**
 * Lets null stand for an option that is not set. That is not safe for ids and conditions.
 * @type {(read: Reader) => Reader}
 */
export declare const nullable: (read: Reader) => Reader;
export declare const readFlag: Reader;
export declare const readSignal: Reader;
/** @type {(least: number) => Reader} */
export declare const integerFrom: (least: number) => Reader;
/** Returns a Date. */
export declare const readTime: Reader;
