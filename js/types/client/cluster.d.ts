// @ts-nocheck
/**
 * @param {unknown} api a URL, or host:port, which means https unless the host is this machine
 * @returns {string} one spelling for each address, so that no node is counted twice
 */
export function urlOf(api: unknown): string;
/**
 * @param {string | Uint8Array} file
 * @returns {string} without a byte order mark
 */
export function textOf(file: string | Uint8Array): string;
/**
 * @param {string | Uint8Array} file
 * @returns {{id: string, key: string, size: number, addresses: Address[]}}
 */
export function parseCluster(file: string | Uint8Array): {
    id: string;
    key: string;
    size: number;
    addresses: Address[];
};
export function isExposed(url: string): boolean;
export type Address = import("./http.js").Address;
