package proof

import (
	"encoding/hex"
	"fmt"
	"slices"

	"abad/api"
	"abad/batch"
	"abad/coin"
	"abad/internal/base/text"
	"abad/internal/protocol/attest"
	"abad/internal/protocol/decision"
)

// CheckValue verifies that the document's Value is in the log of the cluster with this key, in the document's Block. It
// also verifies Index if the document has an IndexProof, which nodes of version 0.2.0 and earlier do not send. The
// error wraps [ErrInvalid].
func CheckValue(key *coin.PublicKey, document api.Proof) error {
	_, err := KeyAt(key, document)
	return err
}

// KeyAt is like [CheckValue], but also returns the key that the cluster had in the value's block. If the given key is
// newer than that, KeyAt returns it unchanged, because links lead only forward.
func KeyAt(key *coin.PublicKey, document api.Proof) (*coin.PublicKey, error) {
	if err := exact(document.Block, document.Index); err != nil {
		return nil, err
	}
	p, err := Decode(document.Proof)
	if err != nil {
		return nil, err
	}
	if p.Endorsement, err = decodeEndorsement(document.Endorsement); err != nil {
		return nil, err
	}
	if p.Header.Epoch != document.Block {
		return nil, StepBlock.failf("it is of block %d, not %d", p.Header.Epoch, document.Block)
	}
	if err := p.verifyValue(batch.Value{ID: document.ID, Payload: document.Value}); err != nil {
		return nil, err
	}
	if err := p.verifyIndex(document.Index, document.IndexProof); err != nil {
		return nil, err
	}
	c, err := p.verifyBlock(key, document.Key)
	if err != nil {
		return nil, err
	}
	return c.keyIn(p.Header.Era), nil
}

// maxExact is the largest integer that all readers of JSON agree on (RFC 7493, section 2.2).
const maxExact = 1<<53 - 1

// exact refuses integers that other checkers would round.
func exact(members ...uint64) error {
	if n := slices.Max(members); n > maxExact {
		return StepEncoding.failf("the number %d is too large", n)
	}
	return nil
}

// checkSigner checks a signature, and that the document names no other key. named is "" if it names none.
func checkSigner(key *coin.PublicKey, named string, signs func(*coin.PublicKey) error) error {
	if signedByOther(key, named, signs) {
		return StepKey.failf("%w", ErrOtherSigner)
	}
	if named != "" && named != key.String() {
		return StepKey.failf("it names another key")
	}
	if err := signs(key); err != nil {
		return StepCertificate.failf("%w", err)
	}
	return nil
}

// signedByOther tells a true document of another key from a forgery, for the error alone.
func signedByOther(key *coin.PublicKey, named string, signs func(*coin.PublicKey) error) bool {
	if named == key.String() {
		return false
	}
	data, _ := hex.DecodeString(named)
	other, err := coin.ParsePublicKey(data)
	return err == nil && other.String() != key.String() && signs(other) == nil
}

// CheckDecision verifies that the cluster with this key decided the document's Value in the binary agreement with its
// Name. The number of rounds is not proved. The error wraps [ErrInvalid].
func CheckDecision(key *coin.PublicKey, document api.Decision) error {
	if document.Value == nil || document.Proof == nil {
		return StepEncoding.failf("decision %q has no certificate", document.Name)
	}
	if err := exact(document.Proof.Era); err != nil {
		return err
	}
	certificate, err := hex.DecodeString(document.Proof.Certificate)
	if err != nil {
		return StepEncoding.failf("decision %q: %w", document.Name, err)
	}
	signs := func(key *coin.PublicKey) error {
		err := inEitherSpelling(document.Name, func(name string) error {
			result := decision.Result{Name: name, Value: *document.Value, Certificate: certificate}
			return decision.Verify(key, document.Proof.Cluster, document.Proof.Era, result)
		})
		if err != nil {
			return fmt.Errorf("decision %q: %w", document.Name, err)
		}
		return nil
	}
	if signs(key) == nil { // release 34f4a9c and before name the present key, also beside a certificate of an earlier one
		return nil
	}
	return checkSigner(key, document.Proof.Key, signs)
}

// CheckAttestation verifies that f+1 nodes of the cluster with this key signed the statement that the document's Topic
// has its Value. It uses only those two fields and Certificate. The error wraps [ErrInvalid].
func CheckAttestation(key *coin.PublicKey, document api.Attestation) error {
	certificate, err := hex.DecodeString(document.Certificate)
	if err != nil {
		return StepEncoding.failf("topic %q: %w", document.Topic, err)
	}
	err = inEitherSpelling(document.Topic, func(topic string) error {
		return attest.Verify(key, topic, document.Value, certificate)
	})
	if err != nil {
		return StepCertificate.failf("topic %q: %w", document.Topic, err)
	}
	return nil
}

// CheckBeacon checks a beacon from the API. The key must be the one that the cluster had in that round. The error is an
// [ErrInvalid].
func CheckBeacon(key *coin.PublicKey, document api.Beacon) error {
	if err := exact(document.Round); err != nil {
		return err
	}
	signature, err := hex.DecodeString(document.Signature)
	if err != nil {
		return StepEncoding.failf("the beacon of round %d: %w", document.Round, err)
	}
	if coin.Randomness(signature).String() != document.Randomness {
		return StepValue.failf("the randomness of round %d is not that of its signature", document.Round)
	}
	signs := func(key *coin.PublicKey) error { return key.Verify(coin.BeaconMessage(document.Round), signature) }
	if err := signs(key); err != nil {
		return withSignature(StepCertificate.failf("the beacon of round %d: %w", document.Round, err), signs)
	}
	return nil
}

// inEitherSpelling checks a certificate of a name. Nodes certify names as [text.Normal] spells them, and answer clients
// of older releases with the name that those have asked for.
func inEitherSpelling(name string, check func(name string) error) error {
	err := check(name)
	if normal := text.Normal(name); err != nil && normal != name && check(normal) == nil {
		return nil
	}
	return err
}
