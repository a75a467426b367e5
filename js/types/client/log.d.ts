// @ts-nocheck
/**
 * @param {unknown} given like "12.3", a block, or an object with block and index or with such a position
 * @returns {Position}
 */
export function positionOf(given: unknown): Position;
/**
 * @param {Nodes} nodes
 * @param {{from?: Position | string | number, follow?: boolean, fresh?: boolean, signal?: AbortSignal}} options
 * @returns {AsyncGenerator<LogEntry, void>}
 */
export function readLog(nodes: Nodes, { from, follow, fresh, signal }: {
    from?: Position | string | number;
    follow?: boolean;
    fresh?: boolean;
    signal?: AbortSignal;
}): AsyncGenerator<LogEntry, void>;
/** A page has about 4 MiB of values and one more, and an event one value. That can have 8 MiB, and is in base64. */
export const maxPage: number;
export function textOfPosition({ block, index }: Position): string;
/** @type {(m: Members) => LogEntry} */
export const decodeEntry: (m: Members) => LogEntry;
/**
 * Returns the values of one node from a position on, until it has none for a while.
 */
export type Source = (nodes: Nodes, node: Node, call: Call, from: Position, quiet: number) => AsyncGenerator<LogEntry, void>;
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
import { Members } from "../members.js";
