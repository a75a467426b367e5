// @ts-nocheck
export type Node = import("./nodes.js").Node;
export type Status = import("./nodes.js").Status;
export type Call = import("./http.js").Call;
export type Block = {
    era: number;
    height: number;
};
/** @param {Node[]} heard */
export declare const statusesOf: (heard: Node[]) => {
    cluster: string;
    size: number;
    ready: boolean;
    height: number;
    behind: number;
    rules: number;
    idTime: number;
    maxValue: number;
    era: number;
    ended: number[];
    provable: number;
}[];
/** Floor is what one client knows of how far the topics have come. */
export declare class Floor {
    #private;
    /** @param {import("./nodes.js").Nodes} nodes */
    constructor(nodes: import("./nodes.js").Nodes);
    /** @param {Block} block of a verified page */
    saw({ era, height }: Block): void;
    /** @param {number} block of a receipt */
    wrote(block: number): void;
    /**
     * Reports whether f+1 nodes say that a forced restart has dropped a block.
     * @param {Status[]} statuses
     * @param {Block} block
     */
    dropped(statuses: Status[], { era, height }: Block): boolean;
    /**
     * Returns the height that f+1 nodes have reported, or that the client has seen. A client with one address trusts it.
     * @param {Status[]} statuses
     */
    height(statuses: Status[]): number;
    /**
     * Begins a read. It returns the nodes that have answered, and the height that the client's own writes or a linearizable read demand.
     * @param {Call} call
     * @param {boolean} [fresh]
     * @returns {Promise<{heard?: Node[], least: number}>}
     */
    begin(call: Call, fresh?: boolean): Promise<{
        heard?: Node[];
        least: number;
    }>;
    /**
     * Passes over a node whose page is of an era that is over.
     * @param {Status[]} statuses
     * @param {Block} block
     */
    checkEra(statuses: Status[], block: Block): void;
}
