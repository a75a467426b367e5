// @ts-nocheck
/** A range in the units of records. 0 is no bound. */
export class Bounds {
    /**
     * Reads a caller's argument.
     * @param {Range} [range]
     * @throws {TypeError}
     */
    static of(range?: Range): Bounds;
    /**
     * Reads what a page states.
     * @param {unknown} document
     */
    static statedBy(document: unknown): Bounds;
    /** @param {{from: number, to: number, since: number, until: number}} bounds */
    constructor({ from, to, since, until }: {
        from: number;
        to: number;
        since: number;
        until: number;
    });
    from: number;
    to: number;
    since: number;
    until: number;
    /** Whether it is the whole topic. */
    get none(): boolean;
    /** The bounds that are set, as a caller gives them. */
    get range(): {
        until?: Date | undefined;
        since?: Date | undefined;
        to?: number | undefined;
        from?: number | undefined;
    };
    /** @param {Item} item */
    below({ number, time }: Item): boolean;
    /** @param {Item} item a change has the number of the entry before it */
    beyond({ number, time, change }: Item): boolean;
    /**
     * Whether no later item of the same list can be in the range.
     * @param {Item} item
     * @param {boolean} changes
     */
    closedBy(item: Item, changes: boolean): boolean;
    /**
     * Throws unless the range has ended by the block of a page of entries.
     * @param {import("./topic.js").Page} page
     */
    needEnded({ count, signed }: import("./topic.js").Page): void;
    #private;
}
/**
 * begins with from or since, and ends with to or until. Any may be left out
 */
export type Range = {
    /**
     * the number of its first entry
     */
    from?: number | undefined;
    /**
     * and of its last
     */
    to?: number | undefined;
    /**
     * it has the entries from this time
     */
    since?: string | number | Date | undefined;
    /**
     * up to, but excluding, this one
     */
    until?: string | number | Date | undefined;
};
/**
 * an entry, a change, or the record of one
 */
export type Item = {
    number: number;
    time: number | Date;
    change?: boolean;
};
