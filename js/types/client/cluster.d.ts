// @ts-nocheck
export type Address = import("./http.js").Address;
/** @param {string} url */
export declare const isExposed: (url: string) => boolean;
/**
 * @param {unknown} api a URL, or host:port, which means https unless the host is this machine
 * @returns {string} one spelling for each address, so that no node is counted twice
 */
export declare function urlOf(api: unknown): string;
/**
 * @param {unknown} file its text or bytes
 * @returns {{id: string, key: string, size: number, addresses: Address[]}}
 */
export declare function parseCluster(file: unknown): {
    id: string;
    key: string;
    size: number;
    addresses: Address[];
};
/**
 * @param {unknown} given the cluster's key in hexadecimal, or cluster.toml, as the command's --key takes them
 * @returns {string}
 */
export declare function clusterKey(given: unknown): string;
/** @param {unknown} given */
export declare function tokenOf(given: unknown): string;
