// @ts-nocheck
/** A page has about 2 MiB of values and policies, and one entry more. */
export const maxPage: number;
export function searchOf(parameters: Record<string, unknown>): URLSearchParams;
/** Pages reads one list once. */
export class Pages {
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
    #private;
}
export type Node = import("./nodes.js").Node;
export type Status = import("./nodes.js").Status;
export type Call = import("./http.js").Call;
export type Got = {
    node: Node;
    document: unknown;
    page: import("../topic.js").Page;
};
export type Reading = {
    follow?: boolean | undefined;
    fresh?: boolean | undefined;
    /**
     * proves the pages, also if the client needs none
     */
    key?: string | undefined;
    /**
     * the oldest block that a page may be of
     */
    least?: number | undefined;
    /**
     * the last number that is needed
     */
    to?: number | undefined;
    /**
     * the time up to which it follows, in Unix milliseconds
     */
    until?: number | undefined;
};
