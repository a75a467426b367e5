// @ts-nocheck
export { ProofError } from "./error.js";
export { verifyEras } from "./keys.js";
export { fingerprint } from "./entry.js";
export { bls12_381 } from "@noble/curves/bls12-381.js";
export { ristretto255 } from "@noble/curves/ed25519.js";
export { verifyAttestation, verifyBeacon, verifyDecision } from "./signed.js";
export { TopicChecker, verifyTopic } from "./topic.js";
export { verifyText, verifyValue } from "./value.js";
export { certifies, lockOf, openEnvelope, openValue, sealTo, sealValue, Shut } from "./seal.js";
export { encodePairing, randomScalar } from "./bls.js";
