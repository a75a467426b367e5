// @ts-nocheck
export type Checked = {
    page: import("./topic.js").Page;
    document: unknown;
};
/**
 * Returns the pages that prove a range of a topic to verifyTopic, or the whole topic. They have no value from outside the range.
 * @param {import("./range.js").Range | undefined} range
 * @param {(query: {changes: boolean, from?: number, since?: Date}, least: number) => AsyncIterable<Checked>} read iterates over the checked pages that
 *   answer a query, with proofs that are of the block least or a later one
 * @returns {Promise<Record<string, unknown>[]>}
 * @throws {TypeError | import("./error.js").ProofError} the step is "complete" if the range has not ended
 */
export declare function assemble(range: import("./range.js").Range | undefined, read: (query: {
    changes: boolean;
    from?: number;
    since?: Date;
}, least: number) => AsyncIterable<Checked>): Promise<Record<string, unknown>[]>;
