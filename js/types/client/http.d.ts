// @ts-nocheck
import { Members } from "../members.js";
import { Failure } from "./errors.js";
export type Address = {
    url: string;
    key?: string;
};
export type Request = {
    headers: Record<string, string>;
    body?: Uint8Array;
    signal: AbortSignal;
};
export type Response = {
    status: number;
    header: (name: string) => string;
    read: () => Promise<Uint8Array | undefined>;
};
export type Link = {
    /**
     * follows no redirect. Its error has `unsent` if nothing was
     * written, `untrusted` if the reason is a certificate, and `lasting` if another attempt would fail too
     */
    send: (path: string, request: Request) => Promise<Response>;
    /**
     * prefers another IP address of the name from now on
     */
    leave?: (() => void) | undefined;
    /**
     * reports whether the name may have another IP address
     */
    hasChoice?: (() => boolean) | undefined;
    /**
     * asks whether a request may wait at the node. It returns what to call afterward, or null
     */
    hold?: (() => Promise<(() => void) | null>) | undefined;
};
export type Connect = (address: Address) => Link;
export declare const now: () => number;
/** @type {Connect} */
export declare const connectByFetch: Connect;
/** Call is the time that one call of the user has, and its signal. */
export declare class Call {
    #private;
    began: number;
    deadline: number;
    signal: AbortSignal | undefined;
    /**
     * @param {number} ms
     * @param {AbortSignal} [signal]
     */
    constructor(ms: number, signal?: AbortSignal);
    get left(): number;
    /** @param {number} ms */
    within(ms: number): Call;
    stop: () => void;
    /**
     * Waits for so long, or until the call ends or a promise settles.
     * @template T
     * @param {number} ms
     * @param {Promise<T>} [promise]
     * @returns {Promise<{value: T} | void>} nothing unless it was the promise
     */
    wait<T>(ms: number, promise?: Promise<T>): Promise<{
        value: T;
    } | void>;
}
/** Exchange is a request and its answer. Only time spent waiting for the node counts against its patience. */
export declare class Exchange {
    #private;
    /**
     * @param {Call} call
     * @param {number} patience in milliseconds; bytes that arrive restore it
     */
    constructor(call: Call, patience: number);
    /** Restores all patience. */
    renew(): void;
    /**
     * @param {Link} link
     * @param {string} path
     * @param {Omit<Request, "signal">} request
     * @param {boolean} coded the node is known to give each error a code
     * @returns {Promise<Response>} one of success
     */
    open(link: Link, path: string, request: Omit<Request, "signal">, coded: boolean): Promise<Response>;
    /**
     * @param {number} status
     * @param {any} document of an error
     * @param {number} [retryAt]
     */
    failure(status: number, document: any, retryAt?: number): Failure;
    /** Returns the next bytes, or nothing at the end. */
    read(): Promise<Uint8Array<ArrayBufferLike> | undefined>;
    /** @param {number} most bytes */
    json(most: number): Promise<any>;
    /**
     * Reads server-sent events as nodes write them. One that is cut off is dropped.
     * @param {number} most bytes for one
     * @returns {AsyncGenerator<{name: string, data: unknown}>}
     */
    events(most: number): AsyncGenerator<{
        name: string;
        data: unknown;
    }>;
    close(): void;
}
/**
 * Reads a document that is no proof.
 * @template T
 * @param {unknown} document
 * @param {(members: Members) => T} decode
 */
export declare function decoded<T>(document: unknown, decode: (members: Members) => T): T;
/**
 * @param {unknown} value
 * @returns {Uint8Array} a copy, which the caller cannot change between attempts
 */
export declare function bytesOf(value: unknown): Uint8Array;
