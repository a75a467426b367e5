// @ts-nocheck
/** @typedef {"order" | "entry" | "list" | "range" | "complete"} TopicStep */
/** @typedef {"encoding" | "block" | "batch" | "taken" | "record" | "value" | "index" | "headers" | "key" | "certificate" | "opening" | TopicStep} Step */
export type TopicStep = "order" | "entry" | "list" | "range" | "complete";
export type Step = "encoding" | "block" | "batch" | "taken" | "record" | "value" | "index" | "headers" | "key" | "certificate" | "opening" | TopicStep;
/** ProofError says that a document does not hold. */
export declare class ProofError extends Error {
    step: Step;
    reason: string;
    name: string;
    /** The document is signed by the key that it names: it is of another cluster or an earlier key, and not damaged. */
    otherSigner: boolean;
    /**
     * @param {Step} step the first that fails
     * @param {string} reason
     */
    constructor(step: Step, reason: string);
}
/**
 * @param {unknown} condition
 * @param {Step} step
 * @param {string} reason
 * @returns {asserts condition}
 */
export declare function need(condition: unknown, step: Step, reason: string): asserts condition;
