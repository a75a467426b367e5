package proof

import (
	"errors"

	"abad/api"
	"abad/batch"
	"abad/coin"
	"abad/seal"
)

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
		return nil, StepOpening.failf("the value has no text: %w", err)
	}
	if v.Key != seal.IDOf(key) {
		return nil, ErrOtherKey
	}
	if err := key.Verify(v.Message(), opening); err != nil {
		return nil, StepOpening.failf("the opening is not the cluster's: %w", err)
	}
	text, err := v.Open(opening)
	if err != nil {
		return nil, StepOpening.failf("the value has no text: %w", err)
	}
	return text, nil
}
