// @ts-nocheck
export type Listed = {
    name: string;
    count: number;
    version: number;
    policy: import("../entry.js").Policy;
};
/**
 * @param {import("./nodes.js").Nodes} nodes
 * @param {import("./floor.js").Floor} floor
 * @param {string} prefix
 * @param {import("./client.js").Read} options
 * @returns {AsyncGenerator<Listed, void>}
 */
export declare function listTopics(nodes: import("./nodes.js").Nodes, floor: import("./floor.js").Floor, prefix: string, { fresh, signal }: import("./client.js").Read): AsyncGenerator<Listed, void>;
