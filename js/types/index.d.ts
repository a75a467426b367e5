// @ts-nocheck
export { ProofError } from "./error.js";
export { verifyEras } from "./keys.js";
export { verifyAttestation, verifyBeacon, verifyDecision } from "./signed.js";
export { fingerprint } from "./entry.js";
export { TopicChecker } from "./topic.js";
export { assemble as assembleTopic } from "./assemble.js";
export { verifyTopic } from "./coverage.js";
export { verifyText, verifyValue } from "./value.js";
export { certifies, lockOf, openEnvelope, openValue, sealTo, sealValue, Shut } from "./seal.js";
export { bls12_381 } from "@noble/curves/bls12-381.js";
export { ristretto255 } from "@noble/curves/ed25519.js";
export { encodePairing, randomScalar } from "./bls.js";
