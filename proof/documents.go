package proof

import (
	"encoding/hex"
	"fmt"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/attest"
	"abad/internal/codec"
	"abad/internal/decision"
	"abad/internal/text"
	"abad/ledger"
)

// CheckValue checks a proof from the API: the value is in the log of the cluster with
// this key, in the given block. The index in the block is not proved. The error is an
// [ErrInvalid].
func CheckValue(key *coin.PublicKey, document api.Proof) error {
	p, err := Decode(document.Proof)
	if err != nil {
		return err
	}
	if p.Header.Epoch != document.Block {
		return fmt.Errorf("%w: it is of block %d, not %d", ErrInvalid, p.Header.Epoch, document.Block)
	}
	return p.Verify(key, batch.Value{ID: document.ID, Payload: document.Value})
}

// CheckDecision checks a decision from the API: the cluster with this key has decided
// this value on this name. The number of rounds is not proved. The error is an
// [ErrInvalid].
func CheckDecision(key *coin.PublicKey, document api.Decision) error {
	if document.Value == nil || document.Proof == nil {
		return fmt.Errorf("%w: decision %q has no certificate", ErrInvalid, document.Name)
	}
	certificate, err := hex.DecodeString(document.Proof.Certificate)
	if err == nil {
		err = inEitherSpelling(document.Name, func(name string) error {
			result := decision.Result{Name: name, Value: *document.Value, Certificate: certificate}
			return decision.Verify(key, document.Proof.Cluster, document.Proof.Era, result)
		})
	}
	if err != nil {
		return fmt.Errorf("%w: decision %q: %w", ErrInvalid, document.Name, err)
	}
	return nil
}

// CheckAttestation checks an attestation from the API: f+1 nodes of the cluster with this
// key have said that the topic is this value. Only topic, value and certificate matter.
// The error is an [ErrInvalid].
func CheckAttestation(key *coin.PublicKey, document api.Attestation) error {
	certificate, err := hex.DecodeString(document.Certificate)
	if err == nil {
		err = inEitherSpelling(document.Topic, func(topic string) error {
			return attest.Verify(key, topic, document.Value, certificate)
		})
	}
	if err != nil {
		return fmt.Errorf("%w: topic %q: %w", ErrInvalid, document.Topic, err)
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

// Link leads from the key of an era to that of the next one: the last block of the era names its
// successor, and has a certificate by the old key.
type Link struct {
	Header      ledger.BlockHeader `cbor:"0,keyasint"`
	Certificate []byte             `cbor:"1,keyasint"`
	Key         []byte             `cbor:"2,keyasint"` // of the next era
	Members     bft.Hash           `cbor:"3,keyasint"` // of the next era, see [ledger.NextEra]
}

// Follow checks a link, and returns the key of the next era. The error is an [ErrInvalid].
func (l Link) Follow(key *coin.PublicKey) (*coin.PublicKey, error) {
	if err := key.Verify(coin.BlockMessage(l.Header.Hash()), l.Certificate); err != nil {
		return nil, fmt.Errorf("%w: the end of era %d: %w", ErrInvalid, l.Header.Era, err)
	}
	// The block that announces the end names the next era too, and anybody can get a certificate of it.
	if !l.Header.Last || l.Header.Next != ledger.NextEra(l.Key, l.Members) {
		return nil, fmt.Errorf("%w: block %d does not lead to this key", ErrInvalid, l.Header.Epoch)
	}
	next, err := coin.ParsePublicKey(l.Key)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	return next, nil
}

// CheckKey returns the present key of the cluster that had the old key, according to a document from the
// API. If the old key does not lead to it, the error is an [ErrInvalid]. Whoever has f+1 shares of a retired key can
// forge the links from there, so compare the result with that of f+1 nodes.
func CheckKey(old *coin.PublicKey, document api.Eras) (*coin.PublicKey, error) {
	_, key, err := CheckKeys(old, document)
	return key, err
}

// CheckKeys is [CheckKey], and also returns the keys that were retired on the way, from the old one on.
func CheckKeys(old *coin.PublicKey, document api.Eras) (retired []*coin.PublicKey, present *coin.PublicKey, err error) {
	var links []Link
	if err := codec.Unmarshal(document.Links, &links); err != nil {
		return nil, nil, fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	present = old
	for _, l := range links {
		if next, err := l.Follow(present); err == nil && next.String() != present.String() { // a change can keep the key
			retired, present = append(retired, present), next
		}
	}
	if present.String() != document.Key {
		return nil, nil, fmt.Errorf("%w: this key does not lead to that of era %d", ErrInvalid, document.Era)
	}
	return retired, present, nil
}

// latest returns the last key to which the links lead, if one of them begins with this key. If none
// does, it returns the key itself: it may be the latest.
func latest(key *coin.PublicKey, links []Link) *coin.PublicKey {
	for _, l := range links {
		if next, err := l.Follow(key); err == nil {
			key = next
		}
	}
	return key
}
