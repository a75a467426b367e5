// What a call can throw, besides a ProofError and a TypeError.

/** Refused says that a write is not in the log and will not be, or that the nodes refuse a read. */
export class Refused extends Error {
  name = "Refused";

  /**
   * @param {string} message
   * @param {{status: number, code: string, first?: number}} reason
   */
  constructor(message, { status, code, first }) {
    super(message);
    /** That of HTTP, or 0 if no node was reached. */
    this.status = status;
    /** One of docs/api.md, or "unreachable". */
    this.code = code;
    /** With the code "pruned": the block with which the log continues. */
    this.first = first;
  }
}

/** Unknown says that a write may be in the log. Repeat it with this id to find out. */
export class Unknown extends Error {
  name = "Unknown";

  /**
   * @param {string} id
   * @param {string} reason
   * @param {{status?: number, code?: string}} [answer]
   */
  constructor(id, reason, { status = 0, code = "" } = {}) {
    super(`${id} may or may not be in the log: ${reason}`);
    this.id = id;
    /** That of the nodes' error, or 0 if they have reported none. */
    this.status = status;
    /** One of docs/api.md, or empty. */
    this.code = code;
  }
}

/** Unavailable says that a read has got no usable answer. */
export class Unavailable extends Error {
  name = "Unavailable";
}

const passingStatuses = [408, 425, 429, 502, 503, 504, 507];

/** Failure is that of one request to one node. Callers never see it. */
export class Failure extends Error {
  /**
   * @param {string} message
   * @param {{status?: number, code?: string, first?: number, retryAt?: number, passing?: boolean, unsent?: boolean}} [details]
   */
  constructor(message, { status = 0, code = "", first, retryAt = 0, passing, unsent = false } = {}) {
    super(message);
    this.status = status;
    this.code = code;
    this.first = first;
    /** By performance.now. */
    this.retryAt = retryAt;
    /** The same node may answer later. */
    this.passing = passing ?? (status === 0 || passingStatuses.includes(status) || code === "uncertified");
    /** The request has not left this machine. */
    this.unsent = unsent;
  }

  /** The node says that it has done nothing. */
  get refusal() {
    return (this.status >= 300 && this.status < 500 && (!this.passing || this.status === 429)) || this.status === 501;
  }
}

/** @param {string} what */
export const malformed = (what) => new Failure(`its answer is not valid: ${what}`, { passing: false });

/** @type {(error: unknown, status: number) => error is Failure} */
export const hasStatus = (error, status) => error instanceof Failure && error.status === status;

/**
 * Reports whether a node denies having something, and does not just lack the route or a certificate.
 * @param {unknown} error
 */
export const isDenial = (error) => hasStatus(error, 404) && error.code === "not_found";
