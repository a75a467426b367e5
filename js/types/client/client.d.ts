// @ts-nocheck
import { Topic } from "./topic.js";
export type Node = import("./nodes.js").Node;
export type Call = import("./http.js").Call;
export type Position = import("./log.js").Position;
export type Receipt = {
    block: number;
    index: number;
    id: string;
};
export type Read = {
    fresh?: boolean;
    signal?: AbortSignal;
};
export type Options = {
    /**
     * the text of cluster.toml, which has the addresses and all keys
     */
    cluster?: string | Uint8Array | ArrayBuffer | undefined;
    /**
     * in place of its addresses
     */
    urls?: string[] | undefined;
    /**
     * the cluster's public key in hexadecimal or in another cluster.toml, in place of its key
     */
    key?: string | Uint8Array | undefined;
    token?: string | undefined;
    /**
     * milliseconds for one call, or one page of an iterator; 60,000 by default
     */
    timeout?: number | undefined;
    /**
     * further certificates to trust, in PEM; only in Node.js
     */
    ca?: string | Uint8Array | undefined;
};
export declare class Client {
    #private;
    /** The cluster's public key, if it was given. */
    key: string | undefined;
    /**
     * @param {Options} options
     * @param {import("./http.js").Connect} [connect]
     * @throws {TypeError}
     */
    constructor(options: Options, connect?: import("./http.js").Connect);
    /**
     * Returns the status of one node, as GET /v1/status has it.
     * @param {Read} [options]
     * @returns {Promise<{cluster: string, height: number, ready: boolean} & Record<string, any>>}
     */
    status(options?: Read): Promise<{
        cluster: string;
        height: number;
        ready: boolean;
    } & Record<string, any>>;
    /**
     * Returns an id for a value that is submitted soon. Store it first if a retry must survive a crash.
     * @param {{signal?: AbortSignal}} [options]
     */
    newId(options?: {
        signal?: AbortSignal;
    }): Promise<string>;
    /**
     * Puts a value into the log once, and waits until it is there.
     * @param {string | Uint8Array | ArrayBuffer} value
     * @param {{id?: string, signal?: AbortSignal}} [options]
     * @returns {Promise<Receipt>} the word of one node
     * @throws {Refused | Unknown}
     */
    submit(value: string | Uint8Array | ArrayBuffer, options?: {
        id?: string;
        signal?: AbortSignal;
    }): Promise<Receipt>;
    /**
     * Returns the first value with an id or the one at a position, or null. With a key it is proved.
     * @param {string | Position | {position: string}} what
     * @param {Read} [options]
     * @returns {Promise<Receipt & {value: Uint8Array} & Partial<import("../value.js").Proved> | null>}
     */
    get(what: string | Position | {
        position: string;
    }, options?: Read): Promise<(Receipt & {
        value: Uint8Array;
    } & Partial<import("../value.js").Proved>) | null>;
    /**
     * Returns the checked proof of a value for verifyValue, or null if the log does not have it.
     * @param {string | Position | {position: string}} what
     * @param {Read} [options]
     * @returns {Promise<unknown>}
     */
    prove(what: string | Position | {
        position: string;
    }, options?: Read): Promise<unknown>;
    /**
     * Iterates over the log. With follow it waits for new values, and reconnects without a gap or a repeat.
     * @param {Read & {from?: Position | string | number, follow?: boolean}} [options]
     */
    log(options?: Read & {
        from?: Position | string | number;
        follow?: boolean;
    }): AsyncGenerator<import("./log.js").LogEntry, void, any>;
    /** @param {string} name */
    topic(name: string): Topic;
    /**
     * Iterates over the topics whose names begin with a prefix, in the order of their names. Each page is the word of one node.
     * @param {string} [prefix]
     * @param {Read} [options]
     */
    topics(prefix?: string, options?: Read): AsyncGenerator<import("./names.js").Listed, void, any>;
}
