// @ts-nocheck
/**
 * @param {unknown} condition
 * @param {Step} step
 * @param {string} reason
 * @returns {asserts condition}
 */
export function need(condition: unknown, step: Step, reason: string): asserts condition;
/** @typedef {"order" | "entry" | "list" | "range" | "complete"} TopicStep */
/** @typedef {"encoding" | "block" | "batch" | "taken" | "record" | "value" | "index" | "headers" | "key" | "certificate" | "opening" | TopicStep} Step */
/** ProofError says that a document does not hold. */
export class ProofError extends Error {
    /**
     * @param {Step} step the first that fails
     * @param {string} reason
     */
    constructor(step: Step, reason: string);
    /** The document is signed by the key that it names: it is of another cluster or an earlier key, and not damaged. */
    otherSigner: boolean;
    step: Step;
    reason: string;
}
export type TopicStep = "order" | "entry" | "list" | "range" | "complete";
export type Step = "encoding" | "block" | "batch" | "taken" | "record" | "value" | "index" | "headers" | "key" | "certificate" | "opening" | TopicStep;
