package ledger

import (
	"errors"
	"fmt"
	"slices"

	"abad/acs"
	"abad/bft"
	"abad/rbc"
)

// MaxListed is the maximum number of batches in a header. With 33 bytes each, they
// easily fit into the payload of a broadcast, and refer to gigabytes of values. Further
// batches wait for the next epoch.
const MaxListed = 1024

// Compile-time check that a full header can be broadcast.
var _ [rbc.MaxPayload - MaxListed*(len(bft.Hash{})+2) - 64]struct{}

// MaxTime is the latest time that a UUID can hold, in Unix milliseconds.
const MaxTime = 1<<48 - 1

// Header is a proposal for a slot.
type Header struct {
	Time    uint64     `cbor:"0,keyasint"` // the proposer's clock, Unix milliseconds
	Batches []bft.Hash `cbor:"1,keyasint,omitempty"`
	Next    bft.Hash   `cbor:"2,keyasint,omitzero"` // the era that can follow, see [Succeed]
}

// ErrHeader marks a header that no correct node proposes.
var ErrHeader = errors.New("ledger: malformed header")

// Encode returns the canonical encoding.
func (h Header) Encode() []byte { return h.append(make([]byte, 0, 16+len(h.Batches)*hashItem)) }

// DecodeHeader decodes a header. It must be canonical, list at most [MaxListed] batches
// and none twice, and have a time up to [MaxTime]. The error is an [ErrHeader].
func DecodeHeader(data []byte) (Header, error) {
	h, err := decodeHeader(data)
	if err != nil {
		return Header{}, fmt.Errorf("%w: %w", ErrHeader, err)
	}
	if h.Time > MaxTime {
		return Header{}, fmt.Errorf("%w: time %d", ErrHeader, h.Time)
	}
	if len(h.Batches) > MaxListed {
		return Header{}, fmt.Errorf("%w: %d batches", ErrHeader, len(h.Batches))
	}
	seen := make(map[bft.Hash]bool, len(h.Batches))
	for _, d := range h.Batches {
		if seen[d] {
			return Header{}, fmt.Errorf("%w: batch %s twice", ErrHeader, d.Short())
		}
		seen[d] = true
	}
	return h, nil
}

// Msg is a message between nodes. It belongs to an epoch, and has either a message of
// the epoch's machine or a certificate share for its block.
type Msg struct {
	Epoch uint64
	ACS   acs.Msg
	Cert  Cert
}

// Cert has a node's shares of the certificate of a block, and of the beacon of the
// epoch.
type Cert struct {
	Block  []byte `cbor:"0,keyasint,omitempty"`
	Beacon []byte `cbor:"1,keyasint,omitempty"`
}

// IsZero reports whether there are no shares.
func (c Cert) IsZero() bool { return len(c.Block) == 0 && len(c.Beacon) == 0 }

// ShareSize is the size of a signature share in bytes. It is a compressed point of G1.
const ShareSize = 48

// Reasons for faults.
var (
	ErrMalformed = errors.New("ledger: malformed message")
	ErrAhead     = errors.New("ledger: message for an epoch beyond the window")
	ErrConflict  = errors.New("ledger: a second, different certificate share")
	ErrBadShare  = errors.New("ledger: certificate share does not verify")
)

// Kind returns the name of the message, for logs, traces and counts.
func (m Msg) Kind() string {
	if !m.Cert.IsZero() {
		return "CERT"
	}
	return m.ACS.Kind()
}

// Set is what travels: all that a node says of an epoch at once, or a share of the
// certificate for its block.
type Set struct {
	Epoch uint64  `cbor:"0,keyasint"`
	ACS   acs.Set `cbor:"1,keyasint,omitzero"`
	Cert  Cert    `cbor:"2,keyasint,omitzero"`
}

// Set returns the message as a set of its own.
func (m Msg) Set() Set {
	if m.Cert.IsZero() {
		return Set{Epoch: m.Epoch, ACS: acs.Set{m.ACS}}
	}
	return Set{Epoch: m.Epoch, Cert: m.Cert}
}

// Gather makes as few sets of messages as possible. Headers and certificate shares travel
// alone.
func Gather(list []bft.Envelope[Msg]) []bft.Envelope[Set] {
	var sets []bft.Envelope[Set]
	for _, e := range list {
		alone := !e.Msg.Cert.IsZero() || len(e.Msg.ACS.RBC.Payload) > 0
		i := slices.IndexFunc(sets, func(s bft.Envelope[Set]) bool {
			return !alone && s.To == e.To && s.Msg.Epoch == e.Msg.Epoch && len(s.Msg.ACS) > 0 && len(s.Msg.ACS) < acs.MaxSet && len(s.Msg.ACS[0].RBC.Payload) == 0
		})
		if i < 0 {
			sets = append(sets, bft.Envelope[Set]{To: e.To, Msg: e.Msg.Set()})
		} else {
			sets[i].Msg.ACS = append(sets[i].Msg.ACS, e.Msg.ACS)
		}
	}
	for _, s := range sets {
		slices.SortFunc(s.Msg.ACS, acs.Msg.Compare)
	}
	return sets
}

// check returns an [ErrMalformed] if the set does not have the form of its kind. The epoch's
// machine checks each of its messages.
func (set Set) check() error {
	switch {
	case set.Epoch == 0:
		return fmt.Errorf("%w: epoch 0", ErrMalformed)
	case set.Cert.IsZero() == (len(set.ACS) == 0):
		return fmt.Errorf("%w: neither or both of votes and a certificate share", ErrMalformed)
	case !set.Cert.IsZero() && (len(set.Cert.Block) != ShareSize || len(set.Cert.Beacon) != ShareSize):
		return fmt.Errorf("%w: certificate shares of %d and %d bytes", ErrMalformed, len(set.Cert.Block), len(set.Cert.Beacon))
	}
	return nil
}

// Encode returns the bytes of the set on the wire.
func (set Set) Encode() []byte { return set.Append(nil) }

// Decode decodes one set. It leaves its messages to the epoch's machine, which checks them.
func Decode(data []byte) (Set, error) {
	set, err := decodeSet(data)
	if err != nil {
		return Set{}, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	return set, set.check()
}
