package rollback

import (
	"errors"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/protocol/replica"
	"abad/store"
)

const (
	// pastMeta is the name of the node's [Past] in the store.
	pastMeta = "past"
	// metMeta is the name of [replica.Past].Met in the store.
	metMeta = "met"
)

// Past is the stored form of [replica.Past], without Met.
type Past struct {
	Ended  bft.Ended `cbor:"0,keyasint,omitempty"` // the store is of the era after these
	Silent uint64    `cbor:"1,keyasint,omitempty"`
	New    bool      `cbor:"2,keyasint,omitempty"`
}

// ErrForgotten says that the log has headers of this node, or a peer has a stamp of it, that its
// store does not know. So the node has run with another store, or with a later state of this one.
// After a restart it is silent at first.
var ErrForgotten = errors.New("the store is not the one that this node last ran with: restart the node, and it will not vote until it cannot contradict its earlier votes")

// MarkForgotten records that the store does not know what the node has said.
func MarkForgotten(s *store.Store) error {
	p, _, err := ReadPast(s)
	if err != nil {
		return err
	}
	p.Silent = replica.Forgotten
	return p.Write(s)
}

// ReadPast reads the past. An empty store has none.
func ReadPast(s *store.Store) (p Past, known bool, err error) {
	known, err = logstore.ReadMeta(s, pastMeta, &p)
	return p, known, err
}

// Write stores the past.
func (p Past) Write(s *store.Store) error { return s.SetMeta(pastMeta, codec.Marshal(p)) }

// ReadMet is the inverse of [WriteMet].
func ReadMet(s *store.Store) (met bft.IDSet, err error) {
	_, err = logstore.ReadMeta(s, metMeta, &met)
	return met, err
}

// WriteMet stores which members the node has heard in this era.
func WriteMet(s *store.Store, met bft.IDSet) error { return s.SetMeta(metMeta, codec.Marshal(met)) }

// DropMet forgets that, for the next era.
func DropMet(s *store.Store) error { return s.DropMeta(metMeta) }

// OwnsMeta reports whether a meta record is one of this package. After [MarkForgotten] none of them can make a node speak.
func OwnsMeta(name string) bool {
	return name == pastMeta || name == metMeta || name == runsMeta || name == keptMeta
}
