// @ts-nocheck
/**
 * Returns the id for an idempotency key, as a node derives it.
 * @param {unknown} given
 */
export function idOf(given: unknown): string;
/**
 * Returns an id with a height that the faulty nodes cannot move past what correct ones say, or else with the time.
 * @param {import("./nodes.js").Node[]} heard
 * @param {number} liars
 */
export function newID(heard: import("./nodes.js").Node[], liars: number): string;
export function random(size: number): Uint8Array<ArrayBuffer>;
