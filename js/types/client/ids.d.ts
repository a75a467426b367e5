// @ts-nocheck
/** @param {number} size */
export declare const random: (size: number) => Uint8Array<ArrayBuffer>;
/**
 * Returns the id for an idempotency key, as a node derives it.
 * @param {unknown} given
 */
export declare function idOf(given: unknown): string;
/**
 * Returns an id with a height that the faulty nodes cannot move past what correct ones say, or else with the time.
 * @param {import("./nodes.js").Node[]} heard
 * @param {number} liars
 */
export declare function newID(heard: import("./nodes.js").Node[], liars: number): string;
