// @ts-nocheck
/**
 * @template T
 * @param {Type<T>} type
 * @param {Uint8Array} data
 * @param {import("./error.js").Step} step
 */
export function decode<T>(type: Type<T>, data: Uint8Array, step: import("./error.js").Step): T;
export function boolean(input: Input): boolean;
export function bytes(input: Input): Uint8Array<ArrayBufferLike>;
export function hash(input: Input): Uint8Array<ArrayBufferLike>;
export function optionalHash(input: Input): Uint8Array<ArrayBufferLike>;
export function integers(input: Input): void;
/**
 * A map whose keys count from 0 in the order of the fields, but a last field "format" has the key -1. Its own bytes are in "encoded".
 * @template {Record<string, Type<unknown>>} Fields
 * @param {Fields} fields
 * @param {{[Name in keyof Fields]?: ReturnType<Fields[Name]>}} [optional] what stands for those that may be left out
 * @returns {Type<{[Name in keyof Fields]: ReturnType<Fields[Name]>} & {encoded: Uint8Array}>}
 */
export function map<Fields extends Record<string, Type<unknown>>>(fields: Fields, optional?: { [Name in keyof Fields]?: ReturnType<Fields[Name]>; }): Type<{ [Name in keyof Fields]: ReturnType<Fields[Name]>; } & {
    encoded: Uint8Array;
}>;
export const laterFormat: "a later format, which needs a newer checker";
/** @type {Type<bigint>} */
export const uint64: Type<bigint>;
/** @type {(bits: 16 | 32) => Type<number>} */
export const uint: (bits: 16 | 32) => Type<number>;
/** @type {<T>(element: Type<T>, most?: number) => Type<T[]>} */
export const array: <T>(element: Type<T>, most?: number) => Type<T[]>;
export type Type<T> = (input: Input) => T;
/**
 * @template T
 * @typedef {(input: Input) => T} Type
 */
declare class Input {
    /**
     * @param {Uint8Array} data
     * @param {import("./error.js").Step} step to which its faults belong
     */
    constructor(data: Uint8Array, step: import("./error.js").Step);
    at: number;
    data: Uint8Array<ArrayBufferLike>;
    step: import("./error.js").Step;
    /**
     * @param {unknown} condition
     * @param {string} fault
     */
    need(condition: unknown, fault: string): void;
    /** @param {number} byte is passed over if it comes next */
    accept(byte: number): boolean;
    /** @param {number | bigint} size */
    skip(size: number | bigint): void;
    /**
     * @param {number} major the type that must come next
     * @returns {number | bigint} its argument, a bigint from 2^32 on
     */
    head(major: number): number | bigint;
    /** @param {number} most */
    elements(most: number): number;
}
export {};
