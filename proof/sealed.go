package proof

import (
	"errors"
	"fmt"
	"slices"

	"abad/api"
	"abad/batch"
	"abad/coin"
	"abad/seal"
)

// KeyAt is [CheckValue], and returns the key that the cluster had in the value's block. If the given key is of a later
// era, it is returned itself: links lead only forward.
func KeyAt(key *coin.PublicKey, document api.Proof) (*coin.PublicKey, error) {
	if err := CheckValue(key, document); err != nil {
		return nil, err
	}
	p, err := Decode(document.Proof)
	if err != nil {
		return nil, err
	}
	return latest(key, slices.DeleteFunc(p.Links, func(l Link) bool { return l.Header.Era >= p.Header.Era })), nil
}

// ErrOtherKey means that a value is in the log, and that the given key does not lead to the one that it is sealed to.
var ErrOtherKey = errors.New("it is sealed to an earlier key than this one, or to one that the cluster did not have then")

// CheckText is [CheckValue] for a sealed value, and returns its text. The opening is that of the value's entry in the
// log. The key must not be of a later era than the value. The error is an [ErrInvalid], or [ErrOtherKey].
func CheckText(key *coin.PublicKey, document api.Proof, opening []byte) ([]byte, error) {
	key, err := KeyAt(key, document)
	if err != nil {
		return nil, err
	}
	v, err := seal.Parse(batch.Value{ID: document.ID, Payload: document.Value})
	if err != nil {
		return nil, fmt.Errorf("%w: the value has no text: %w", ErrInvalid, err)
	}
	if v.Key != seal.IDOf(key) {
		return nil, ErrOtherKey
	}
	if err := key.Verify(v.Message(), opening); err != nil {
		return nil, fmt.Errorf("%w: the opening is not the cluster's: %w", ErrInvalid, err)
	}
	text, err := v.Open(opening)
	if err != nil {
		return nil, fmt.Errorf("%w: the value has no text: %w", ErrInvalid, err)
	}
	return text, nil
}
