// @ts-nocheck
/** Milliseconds between the requests of a reader that may not wait at the node. */
export declare const pollTime = 500;
/**
 * @param {string} url of a node
 * @returns {Promise<(() => void) | null>} what ends the hold, or null if there are enough
 */
export declare function hold(url: string): Promise<(() => void) | null>;
