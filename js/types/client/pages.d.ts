// @ts-nocheck
/** A page has about 2 MiB of values and policies, and one entry more. */
export declare const maxPage: number;
export type Node = import("./nodes.js").Node;
export type Status = import("./nodes.js").Status;
export type Call = import("./http.js").Call;
export type Got = {
    node: Node;
    document: unknown;
    page: import("../topic.js").Page;
};
export type Reading = {
    follow?: boolean;
    fresh?: boolean;
    /**
     * proves the pages, also if the client needs none
     */
    key?: string;
    /**
     * the oldest block that a page may be of
     */
    least?: number;
    /**
     * the last number that is needed
     */
    to?: number;
    /**
     * the time up to which it follows, in Unix milliseconds
     */
    until?: number;
};
/**
 * @typedef {import("./nodes.js").Node} Node
 * @typedef {import("./nodes.js").Status} Status
 * @typedef {import("./http.js").Call} Call
 * @typedef {{node: Node, document: unknown, page: import("../topic.js").Page}} Got
 *
 * @typedef {object} Reading
 * @property {boolean} [follow]
 * @property {boolean} [fresh]
 * @property {string} [key] proves the pages, also if the client needs none
 * @property {number} [least] the oldest block that a page may be of
 * @property {number} [to] the last number that is needed
 * @property {number} [until] the time up to which it follows, in Unix milliseconds
 */
/** @param {Record<string, unknown>} parameters those that are zero, empty or false are left out */
export declare const searchOf: (parameters: Record<string, unknown>) => URLSearchParams;
/** Pages reads one list once. */
export declare class Pages {
    #private;
    /**
     * @param {import("./nodes.js").Nodes} nodes
     * @param {import("./floor.js").Floor} floor
     * @param {import("../topic.js").Query} query
     * @param {Reading} reading
     */
    constructor(nodes: import("./nodes.js").Nodes, floor: import("./floor.js").Floor, query: import("../topic.js").Query, reading: Reading);
    /**
     * @param {Call} call for the first page; each further one has a time of its own
     * @returns {AsyncGenerator<Got, void>}
     */
    read(call: Call): AsyncGenerator<Got, void>;
}
