package logstore

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"time"

	"abad/api"
	"abad/batch"
	"abad/coin"
	"abad/internal/protocol/chain"
	"abad/seal"
	"abad/store"
)

// Opens reports whether the sealed values of a block are opened.
func (k Keys) Opens(height uint64) bool { return chain.Opens(k.rulesAt(height)) }

// Sealed says what becomes of a sealed value in a block, from the results of [seal.Parse]. Only the block and the
// eras up to it matter, so all nodes say the same, for ever.
func (k Keys) Sealed(height uint64, key seal.KeyID, flaw error) api.Sealed {
	switch {
	case !k.Opens(height):
		return ""
	case errors.Is(flaw, seal.ErrMalformed):
		return api.SealedMalformed
	case flaw != nil:
		return api.SealedForged
	case key == seal.IDOf(k.Of(height)):
		return api.SealedOpen
	}
	for era := uint64(1); era < k.Ended.Of(height); era++ {
		if key == seal.IDOf(k.In(era)) {
			return api.SealedExpired
		}
	}
	return api.SealedForeign
}

// OpeningName says what an opening signs, and with which key: a key id, and the sender's key of a sealed value.
type OpeningName [len(seal.KeyID{}) + 32]byte

// NameOf returns the name of a value's opening.
func NameOf(v seal.Value) (name OpeningName) {
	copy(name[copy(name[:], v.Key[:]):], v.Sender[:])
	return name
}

// Key returns the id of the key that signs.
func (n OpeningName) Key() seal.KeyID { return seal.KeyID(n[:]) }

// Message returns what is signed.
func (n OpeningName) Message() []byte { return coin.OpeningMessage([32]byte(n[len(seal.KeyID{}):])) }

func (n OpeningName) String() string { return hex.EncodeToString(n[:]) }

// Opening is what the store has of one. The zero value is nothing.
type Opening struct {
	Signature []byte
	Lost      bool // nobody has it, and nobody can make it
}

// Known reports whether there is nothing to wait for.
func (o Opening) Known() bool { return o.Lost || len(o.Signature) > 0 }

// Openings are never pruned: a peer that is behind may need them, and after a change of the key nobody can make them again.
const (
	openingMeta = "opening-"
	lostRecord  = "lost"
)

// Record returns the stored form of an opening.
func (o Opening) Record(name OpeningName) store.Meta {
	if o.Lost {
		return store.Meta{Name: openingMeta + name.String(), Data: []byte(lostRecord)}
	}
	return store.Meta{Name: openingMeta + name.String(), Data: o.Signature}
}

// Opening returns what the store has of an opening.
func (r *Reader) Opening(name OpeningName) (Opening, error) {
	data, err := r.conf.Store.Meta(openingMeta + name.String())
	switch {
	case errors.Is(err, store.ErrNotFound):
		return Opening{}, nil
	case err != nil:
		return Opening{}, err
	case string(data) == lostRecord:
		return Opening{Lost: true}, nil
	case len(data) != coin.SignatureSize:
		return Opening{}, fmt.Errorf("opening %s has %d bytes", name, len(data))
	}
	return Opening{Signature: data}, nil
}

// WaitOpening waits until an opening is known.
func (r *Reader) WaitOpening(ctx context.Context, name OpeningName) error {
	return r.conf.Wait(ctx, func() bool {
		o, err := r.Opening(name)
		return o.Known() || err != nil // which the next read returns
	})
}

// Sealed is [Keys.Sealed].
func (r *Reader) Sealed(height uint64, key seal.KeyID, flaw error) api.Sealed {
	return r.conf.Keys.Sealed(height, key, flaw)
}

// Unsealed is what readers get beside a value. It is zero if the value is not sealed.
type Unsealed struct {
	State         api.Sealed
	Text, Opening []byte
	Name          OpeningName // to wait for, while it is pending
}

// TryUnseal opens a value of a block if its opening is here. That takes a millisecond.
func (r *Reader) TryUnseal(height uint64, v batch.Value) (Unsealed, error) {
	if !seal.Is(v.Payload) {
		return Unsealed{}, nil
	}
	s, flaw := seal.Parse(v)
	if state := r.Sealed(height, s.Key, flaw); state != api.SealedOpen {
		return Unsealed{State: state}, nil
	}
	o, err := r.Opening(NameOf(s))
	switch {
	case !o.Known():
		return Unsealed{State: api.SealedPending, Name: NameOf(s)}, err
	case o.Lost:
		return Unsealed{State: api.SealedLost}, nil
	}
	if text, err := s.Open(o.Signature); err == nil {
		return Unsealed{State: api.SealedOpen, Text: text, Opening: o.Signature}, nil
	}
	// Hosts would go separate ways if a damaged disk could make a value look garbled.
	if err := r.conf.Keys.Of(height).Verify(s.Message(), o.Signature); err != nil {
		return Unsealed{}, fmt.Errorf("stored opening %s: %w", NameOf(s), err)
	}
	return Unsealed{State: api.SealedGarbled, Opening: o.Signature}, nil
}

// Unseal opens the values of a block, and waits for their openings. It returns nil if none is sealed, and [ErrPruned] if the
// block is pruned first.
func (r *Reader) Unseal(ctx context.Context, height uint64, values []batch.Value) (list []Unsealed, err error) {
	for i, v := range values {
		u, err := r.TryUnseal(height, v)
		if err == nil && u.State == api.SealedPending {
			if err = r.waitWhileHeld(ctx, height, u.Name); err == nil {
				u, err = r.TryUnseal(height, v)
			}
		}
		if err != nil {
			return nil, err
		}
		if u.State != "" {
			if list == nil {
				list = make([]Unsealed, len(values))
			}
			list[i] = u
		}
	}
	return list, nil
}

// waitWhileHeld waits for an opening until its block is pruned, because nobody fetches it after that.
func (r *Reader) waitWhileHeld(ctx context.Context, height uint64, name OpeningName) error {
	const recheck = 5 * time.Second // pruning wakes no reader
	for {
		soon, cancel := context.WithTimeout(ctx, recheck)
		err := r.WaitOpening(soon, name)
		if cancel(); ctx.Err() != nil || !errors.Is(err, context.DeadlineExceeded) {
			return err
		}
		if err := r.checkHeld(height); err != nil {
			return err
		}
	}
}
