// @ts-nocheck
export class Topic {
    /**
     * @param {import("./nodes.js").Nodes} nodes
     * @param {string} name
     */
    constructor(nodes: import("./nodes.js").Nodes, name: string);
    name: string;
    /**
     * Signs an entry, and waits until it counts.
     * @param {string | Uint8Array} value
     * @param {Writer} signer
     * @param {Write & {ifCount?: number}} [options] with ifCount, the topic must have exactly so many entries
     * @throws {Refused | Unknown}
     */
    append(value: string | Uint8Array, signer: Writer, { ifCount, ...options }?: Write & {
        ifCount?: number;
    }): Promise<{
        topic: string;
        digest: string;
        outcome: string;
        number: number;
        count: number;
        block: number;
        index: number;
        time: Date;
    }>;
    /**
     * Replaces the policy, or creates the topic. Only the owner may.
     * @param {string[] | "anybody"} writers public keys, as in .pub files
     * @param {Writer} signer
     * @param {Write & {owner?: string, ifVersion?: number}} [options] by default the signer stays the owner, and the present version is replaced
     * @throws {Refused | Unknown}
     */
    setWriters(writers: string[] | "anybody", signer: Writer, { owner, ifVersion, ...options }?: Write & {
        owner?: string;
        ifVersion?: number;
    }): Promise<{
        topic: string;
        digest: string;
        outcome: string;
        number: number;
        count: number;
        block: number;
        index: number;
        time: Date;
    }>;
    /**
     * Iterates over the entries. Each is signed by its writer. With a key or several addresses, none is missing or added.
     * @param {Omit<Query, "topic"> & Read & {follow?: boolean}} [options]
     * @returns {AsyncGenerator<import("../topic.js").Entry, void>}
     */
    entries({ follow, fresh, signal, from, since, last, offset, writer, changes }?: Omit<Query, "topic"> & Read & {
        follow?: boolean;
    }): AsyncGenerator<import("../topic.js").Entry, void>;
    /**
     * Returns the last entry, or null if there is none.
     * @param {Read} [options]
     */
    last(options?: Read): Promise<import("../topic.js").Entry | null>;
    /**
     * Returns who may write, or null if the topic does not exist.
     * @param {Read} [options]
     */
    policy(options?: Read): Promise<{
        version: number;
        owner: string;
        writers: string[];
        anybody: boolean;
    } | null>;
    /**
     * Returns the proof of the whole topic or of its absence, for verifyTopic.
     * @param {Read} [options]
     * @returns {Promise<unknown[]>}
     */
    prove({ fresh, signal }?: Read): Promise<unknown[]>;
    #private;
}
export type Node = import("./nodes.js").Node;
export type Call = import("./http.js").Call;
export type Read = import("./client.js").Read;
export type Query = import("../topic.js").Query;
/**
 * like a Signer
 */
export type Writer = {
    publicKey: string;
    sign: (data: Uint8Array) => Uint8Array | Promise<Uint8Array>;
};
/**
 * id is the nonce: with the same one, the same entry counts once
 */
export type Write = {
    id?: string;
    signal?: AbortSignal;
};
