// @ts-nocheck
/**
 * @param {string} url of a node
 * @returns {Promise<(() => void) | null>} what ends the hold, or null if there are enough
 */
export function hold(url: string): Promise<(() => void) | null>;
/** Milliseconds between the requests of a reader that may not wait at the node. */
export const pollTime: 500;
