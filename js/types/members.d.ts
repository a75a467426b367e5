// @ts-nocheck
export declare class Members {
    #private;
    /** @param {unknown} object as JSON.parse returns it */
    constructor(object: unknown);
    /** @param {string} name */
    object(name: string): Members;
    /**
     * @param {string} name
     * @returns {unknown} null if it is missing
     */
    any(name: string): unknown;
    /**
     * @param {string} name
     * @returns {unknown[]}
     */
    array(name: string): unknown[];
    /** @param {string} name */
    flag(name: string): boolean;
    /** @param {string} name of a member that must be there */
    boolean(name: string): boolean;
    /**
     * JSON.parse rounds what is larger, so that two documents would look the same.
     * @param {string} name
     */
    integer(name: string): number;
    /** @param {string} name */
    string(name: string): string;
    /** @param {string} name */
    base64(name: string): Uint8Array<ArrayBufferLike>;
    /**
     * @param {string} name
     * @param {number} [size] in bytes, if it is fixed
     */
    hex(name: string, size?: number): Uint8Array<ArrayBufferLike>;
}
