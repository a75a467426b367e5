// @ts-nocheck
import { Members } from "../members.js";
/** A page has about 4 MiB of values and one more, and an event one value. That can have 8 MiB, and is in base64. */
export declare const maxPage: number;
export type Nodes = import("./nodes.js").Nodes;
export type Node = import("./nodes.js").Node;
export type Call = import("./http.js").Call;
export type Position = {
    block: number;
    index: number;
};
export type LogEntry = {
    block: number;
    index: number;
    id: string;
    /**
     * as it was submitted
     */
    value: Uint8Array;
    /**
     * "" unless the nodes have written it themselves
     */
    type: string;
    /**
     * "" or the state of a sealed value, like "open"
     */
    sealed: string;
    /**
     * of a sealed value that is open
     */
    text: Uint8Array;
};
/**
 * @typedef {import("./nodes.js").Nodes} Nodes
 * @typedef {import("./nodes.js").Node} Node
 * @typedef {import("./http.js").Call} Call
 * @typedef {{block: number, index: number}} Position
 *
 * @typedef {object} LogEntry
 * @property {number} block
 * @property {number} index
 * @property {string} id
 * @property {Uint8Array} value as it was submitted
 * @property {string} type "" unless the nodes have written it themselves
 * @property {string} sealed "" or the state of a sealed value, like "open"
 * @property {Uint8Array} text of a sealed value that is open
 */
/** @param {Position} position */
export declare const textOfPosition: ({ block, index }: Position) => string;
/**
 * @param {unknown} given like "12.3", a block, or an object with block and index or with such a position
 * @returns {Position}
 */
export declare function positionOf(given: unknown): Position;
/** @type {(m: Members) => LogEntry} */
export declare const decodeEntry: (m: Members) => LogEntry;
/**
 * @param {Nodes} nodes
 * @param {{from?: Position | string | number, follow?: boolean, fresh?: boolean, signal?: AbortSignal}} options
 * @returns {AsyncGenerator<LogEntry, void>}
 */
export declare function readLog(nodes: Nodes, { from, follow, fresh, signal }: {
    from?: Position | string | number;
    follow?: boolean;
    fresh?: boolean;
    signal?: AbortSignal;
}): AsyncGenerator<LogEntry, void>;
export type Source = (nodes: Nodes, node: Node, call: Call, from: Position, quiet: number) => AsyncGenerator<LogEntry, void>;
