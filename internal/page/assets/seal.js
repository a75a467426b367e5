// Sealing for pages: the functions of js/src/seal.js, as promises.
//
// Whoever gives you a wrong key can read the text: take it from a source that you trust, or from f+1 hosts.

import * as seal from "./abad-proof.js";

export const { Shut } = seal;

// canSeal is false on a page that came by plain HTTP from another machine: anybody on the way can have changed it.
export const canSeal = Boolean(globalThis.crypto?.subtle);

const secure = (work) => async (...args) => {
  if (!canSeal) throw new Error("a browser can seal and open values only on a page served over HTTPS or from this machine");
  return work(...args);
};

export const sealValue = secure(seal.sealValue);
export const openValue = secure(seal.openValue);
export const sealTo = secure(seal.sealTo);
export const openEnvelope = secure(seal.openEnvelope);
export const certifies = secure(seal.certifies);
export const lockOf = secure(seal.lockOf);
