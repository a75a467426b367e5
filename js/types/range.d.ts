// @ts-nocheck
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
    since?: Date | string | number | undefined;
    /**
     * up to, but excluding, this one
     */
    until?: Date | string | number | undefined;
};
export type Item = {
    number: number;
    time: number | Date;
    change?: boolean;
};
/** A range in the units of records. 0 is no bound. */
export declare class Bounds {
    #private;
    from: number;
    to: number;
    since: number;
    until: number;
    /** @param {{from: number, to: number, since: number, until: number}} bounds */
    constructor({ from, to, since, until }: {
        from: number;
        to: number;
        since: number;
        until: number;
    });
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
    /** Whether it is the whole topic. */
    get none(): boolean;
    /** The bounds that are set, as a caller gives them. */
    get range(): {
        from?: number | undefined;
        to?: number | undefined;
        since?: Date | undefined;
        until?: Date | undefined;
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
}
