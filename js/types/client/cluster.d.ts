// @ts-nocheck
/**
 * @param {unknown} api a URL, or host:port, which means https unless the host is this machine
 * @returns {string} one spelling for each address, so that no node is counted twice
 */
export function urlOf(api: unknown): string;
/**
 * @param {unknown} file its text or bytes
 * @returns {{id: string, key: string, size: number, addresses: Address[]}}
 */
export function parseCluster(file: unknown): {
    id: string;
    key: string;
    size: number;
    addresses: Address[];
};
/**
 * @param {unknown} given the cluster's key in hexadecimal, or cluster.toml, as the command's --key takes them
 * @returns {string}
 */
export function clusterKey(given: unknown): string;
/** @param {unknown} given */
export function tokenOf(given: unknown): string;
export function isExposed(url: string): boolean;
export type Address = import("./http.js").Address;
