// @ts-nocheck
import { ProofError } from "../error.js";
import { Members } from "../members.js";
import { Failure } from "./errors.js";
import { Call, Exchange } from "./http.js";
/** Milliseconds for one node while there are others: more than a block takes under load. */
export declare const turn = 5000;
/** Blocks by which nodes can differ that are not behind. */
export declare const heightSlack = 32;
/** @param {Members} m */
declare const decodeStatus: (m: Members) => {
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
};
export type Status = ReturnType<typeof decodeStatus>;
export type Node = {
    url: string;
    link: import("./http.js").Link;
    /**
     * the last one
     */
    status?: Status;
    follower?: boolean;
    /**
     * of the last request for it
     */
    failure?: Failure;
    /**
     * when that request ended
     */
    came: number;
    asking?: Promise<void>;
    /**
     * its time at its last answer, in Unix milliseconds
     */
    clock?: number;
    /**
     * its key follows from the caller's
     */
    hasKey?: boolean;
    /**
     * a request is under way whose answer nobody needs
     */
    straggling?: boolean;
};
export type Failures = Map<Node, Failure | ProofError>;
export type Payload = {
    size: number;
    entry?: boolean;
};
/**
 * @template T
 * @param {T[]} items
 * @param {(item: T) => unknown} nameOf
 * @returns {T[][]} those that are alike, the largest group first
 */
export declare function groups<T>(items: T[], nameOf: (item: T) => unknown): T[][];
export declare class Nodes {
    #private;
    /** The cluster's, from the caller or from f+1 nodes. */
    id: string | undefined;
    key: string | undefined;
    timeout: number;
    several: boolean;
    /** How many of these addresses can be faulty. A client with one trusts it. */
    liars: number;
    /** How many can be waited for. */
    most: number;
    /** @type {Node[]} */
    all: Node[];
    /**
     * @param {import("./http.js").Address[]} addresses
     * @param {import("./http.js").Connect} connect
     * @param {{id?: string, key?: string, size?: number, token?: string, timeout: number}} known
     */
    constructor(addresses: import("./http.js").Address[], connect: import("./http.js").Connect, { id, key, size, token, timeout }: {
        id?: string;
        key?: string;
        size?: number;
        token?: string;
        timeout: number;
    });
    /** Among so many nodes one is correct: f+1 of the cluster, which can have more than the client knows. */
    get needed(): number;
    /** @param {{signal?: AbortSignal, follow?: boolean}} options */
    call({ signal, follow }: {
        signal?: AbortSignal;
        follow?: boolean;
    }): Call;
    /**
     * Returns how long to wait for one node, leaving time for the others.
     * @param {Call} call
     */
    patience(call: Call): number;
    /**
     * Sends a request, and returns once its answer begins.
     * @param {Node} node
     * @param {Exchange} exchange
     * @param {string} path
     * @param {{body?: Uint8Array, headers?: Record<string, string>}} [request]
     */
    open(node: Node, exchange: Exchange, path: string, { body, headers }?: {
        body?: Uint8Array;
        headers?: Record<string, string>;
    }): Promise<import("./http.js").Response>;
    /**
     * Asks whether a request may wait at a node.
     * @param {Node} node
     * @returns {Promise<(() => void) | null>} what to call afterward, or null if the reader must poll
     */
    hold({ link }: Node): Promise<(() => void) | null>;
    /**
     * @param {Node} node
     * @param {Call} call
     * @param {string} path
     * @param {number} most bytes in the answer
     * @param {{body?: Uint8Array, headers?: Record<string, string>, wait?: number}} [request] wait is how long the node may hold it
     */
    request(node: Node, call: Call, path: string, most: number, { body, headers, wait }?: {
        body?: Uint8Array;
        headers?: Record<string, string>;
        wait?: number;
    }): Promise<any>;
    /** @type {(node: Node, call: Call, fresh?: boolean) => Promise<{document: any, status: Status}>} */
    status: (node: Node, call: Call, fresh?: boolean) => Promise<{
        document: any;
        status: Status;
    }>;
    /**
     * Has recent statuses of enough nodes, as far as they answer. All calls share the requests.
     * @param {Call} call
     * @param {number} [since] no status may have come before this
     */
    survey(call: Call, since?: number): Promise<Node[]>;
    /** @param {Node} node is not the first of the next tour */
    leave(node: Node): void;
    /**
     * Takes a job to one node after the other until one does it, nearly all have failed for good, or the call ends.
     * @template T
     * @param {Call} call
     * @param {(node: Node, heard: Node[]) => Promise<T>} ask
     * @param {object} [options]
     * @param {(failures: Failures) => unknown} [options.verdict] returns the error
     * @param {boolean} [options.surveyed] the job needs recent statuses
     * @param {Node[]} [options.heard] a survey for the first round
     * @param {() => T | undefined} [options.fallback] returns a result that will do once each node has had its turn
     * @returns {Promise<T>}
     */
    tour<T>(call: Call, ask: (node: Node, heard: Node[]) => Promise<T>, { verdict, surveyed, heard: given, fallback }?: {
        verdict?: (failures: Failures) => unknown;
        surveyed?: boolean;
        heard?: Node[];
        fallback?: () => T | undefined;
    }): Promise<T>;
    /**
     * Is a tour for a write. A faulty node that has seen it can log it, whatever all nodes answer. So with several it is refused only if none has seen
     * it, or the log rules it out.
     * @template T
     * @param {Call} call
     * @param {() => string} id
     * @param {Payload} payload
     * @param {(node: Node, heard: Node[]) => Promise<T>} ask
     */
    write<T>(call: Call, id: () => string, payload: Payload, ask: (node: Node, heard: Node[]) => Promise<T>): Promise<T>;
    /**
     * Asks all nodes at once, and again while their answers are not enough.
     * @template T, R
     * @param {Call} call
     * @param {(node: Node, call: Call) => Promise<T>} ask
     * @param {(answers: T[], needed: number) => R | undefined} judge gets the last answer of each node
     * @returns {Promise<R>}
     */
    canvass<T, R>(call: Call, ask: (node: Node, call: Call) => Promise<T>, judge: (answers: T[], needed: number) => R | undefined): Promise<R>;
    /**
     * Returns an answer on which f+1 nodes agree.
     * @template T
     * @param {Call} call
     * @param {(node: Node, call: Call) => Promise<T>} ask
     * @param {(answer: T) => string} [nameOf] what they must agree on
     */
    confirm<T>(call: Call, ask: (node: Node, call: Call) => Promise<T>, nameOf?: (answer: T) => string): Promise<T>;
    /**
     * Returns the height of the log at some moment during the call.
     * @param {Call} call
     */
    freshHeight(call: Call): Promise<number>;
    /** @param {Call} call */
    confirmedID(call: Call): Promise<string>;
    /**
     * Returns the caller's key, or else the one that f+1 nodes report. Those are asked again now and then, since a retired key may leak.
     * @param {Call} call
     */
    confirmedKey(call: Call): Promise<string>;
}
export {};
