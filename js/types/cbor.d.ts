// @ts-nocheck
export declare const laterFormat = "a later format, which needs a newer checker";
export type Type<T> = (input: Input) => T;
/**
 * @template T
 * @typedef {(input: Input) => T} Type
 */
declare class Input {
    data: Uint8Array<ArrayBufferLike>;
    step: import("./error.js").Step;
    at: number;
    /**
     * @param {Uint8Array} data
     * @param {import("./error.js").Step} step to which its faults belong
     */
    constructor(data: Uint8Array, step: import("./error.js").Step);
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
/**
 * @template T
 * @param {Type<T>} type
 * @param {Uint8Array} data
 * @param {import("./error.js").Step} step
 */
export declare function decode<T>(type: Type<T>, data: Uint8Array, step: import("./error.js").Step): T;
/** @type {Type<bigint>} */
export declare const uint64: Type<bigint>;
/** @type {(bits: 16 | 32) => Type<number>} */
export declare const uint: (bits: 16 | 32) => Type<number>;
/** @type {Type<boolean>} */
export declare function boolean(input: Input): boolean;
/** @type {Type<Uint8Array>} */
export declare function bytes(input: Input): Uint8Array<ArrayBufferLike>;
/** @type {Type<Uint8Array>} */
export declare function hash(input: Input): Uint8Array<ArrayBufferLike>;
/** @type {Type<Uint8Array>} */
export declare function optionalHash(input: Input): Uint8Array<ArrayBufferLike>;
/** @type {<T>(element: Type<T>, most?: number) => Type<T[]>} */
export declare const array: <T>(element: Type<T>, most?: number) => Type<T[]>;
/**
 * An array of signed 64-bit integers, which is checked and not kept: it would take eight times its size.
 * @type {Type<void>}
 */
export declare function integers(input: Input): void;
/**
 * A map whose keys count from 0 in the order of the fields, but a last field "format" has the key -1. Its own bytes are in "encoded".
 * @template {Record<string, Type<unknown>>} Fields
 * @param {Fields} fields
 * @param {{[Name in keyof Fields]?: ReturnType<Fields[Name]>}} [optional] what stands for those that may be left out
 * @returns {Type<{[Name in keyof Fields]: ReturnType<Fields[Name]>} & {encoded: Uint8Array}>}
 */
export declare function map<Fields extends Record<string, Type<unknown>>>(fields: Fields, optional?: { [Name in keyof Fields]?: ReturnType<Fields[Name]>; }): Type<{ [Name in keyof Fields]: ReturnType<Fields[Name]>; } & {
    encoded: Uint8Array;
}>;
export {};
