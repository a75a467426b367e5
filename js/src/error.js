/** @typedef {"order" | "entry" | "list" | "range" | "complete"} TopicStep */
/** @typedef {"encoding" | "block" | "batch" | "taken" | "record" | "value" | "index" | "headers" | "key" | "certificate" | "opening" | TopicStep} Step */

/** ProofError says that a document does not hold. */
export class ProofError extends Error {
  name = "ProofError";

  /** The document is signed by the key that it names: it is of another cluster or an earlier key, and not damaged. */
  otherSigner = false;

  /**
   * @param {Step} step the first that fails
   * @param {string} reason
   */
  constructor(step, reason) {
    super(`step ${step}: ${reason}`);
    this.step = step;
    this.reason = reason;
  }
}

/**
 * @param {unknown} condition
 * @param {Step} step
 * @param {string} reason
 * @returns {asserts condition}
 */
export function need(condition, step, reason) {
  if (!condition) throw new ProofError(step, reason);
}
