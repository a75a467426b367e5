package rollback

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"slices"
	"sync/atomic"

	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/node/wire"
	"abad/store"
)

// A store cannot tell that it is an old copy. So a node leaves stamps with its peers, and compares them with its
// store. Here stamps are made and checked; guard.go exchanges them, and keeper.go keeps those of others.

const (
	// runsMeta is the name of the last runs in the store.
	runsMeta = "runs"
	// maxRuns is how many a store remembers. A stamp of an earlier one is judged by its height alone.
	maxRuns = 64
)

// run is the time from one start of a node to the next. The count of writes alone would not do: an old copy
// reaches any count again, but with other runs.
type run struct {
	_      struct{} `cbor:",toarray"`
	ID     uint64   // random
	Writes uint64   // [store.Store.Transactions] at its start, and so at the end of the run before
	Height uint64   // at its start
}

// stamp says how far a store has come in a run.
type stamp struct{ run, writes, height uint64 }

// stamper makes this node's stamps. It is safe for concurrent use.
type stamper struct {
	store *store.Store
	key   []byte
	runs  []run // the last one is the present one
	last  atomic.Pointer[trailer]
}

// trailer is a stamp as it travels in a frame.
type trailer struct {
	stamp
	msg []byte
}

// newStamper begins a run. It must come before other writes, which would count for the run before.
func newStamper(s *store.Store, key []byte) (*stamper, error) {
	var runs []run
	if _, err := logstore.ReadMeta(s, runsMeta, &runs); err != nil {
		return nil, err
	}
	var id [8]byte
	rand.Read(id[:])
	runs = append(runs, run{ID: binary.BigEndian.Uint64(id[:]), Writes: s.Transactions(), Height: s.Height()})
	runs = runs[max(0, len(runs)-maxRuns):]
	err := s.SetMeta(runsMeta, codec.Marshal(runs))
	if errors.Is(err, store.ErrFailed) { // it takes no other writes either, so the node can only halt and serve readers
		err = nil
	}
	return &stamper{store: s, key: key, runs: runs}, err
}

// stampKey is known to this node alone, so one stamp is proof. It changes with the era, because what a node has said
// in an earlier one does not bind it.
func stampKey(c Config) []byte {
	return mac(c.NodeKey.Seed(), codec.Marshal([]any{"abad stamp", c.Cluster, c.Ended.Era(), c.Ended.Last().Hash}))
}

func mac(key, data []byte) []byte {
	h := hmac.New(sha256.New, key)
	h.Write(data)
	return h.Sum(nil)
}

// now returns a stamp for all that is on the disk.
func (s *stamper) now() stamp {
	return stamp{run: s.runs[len(s.runs)-1].ID, writes: s.store.Transactions(), height: s.store.Height()}
}

// trailer returns the present stamp as a message, which must not be changed. All peers get the same after a sync.
func (s *stamper) trailer() []byte {
	now, last := s.now(), s.last.Load()
	if last == nil || last.stamp != now {
		last = &trailer{now, wire.Frame(wire.StampMsg, s.seal(now))}
		s.last.Store(last)
	}
	return last.msg
}

// stampFields is the size of a sealed stamp without its MAC, in bytes.
const stampFields = 3 * 8

func (s *stamper) seal(t stamp) []byte {
	var data []byte
	for _, field := range []uint64{t.run, t.writes, t.height} {
		data = binary.BigEndian.AppendUint64(data, field)
	}
	return append(data, mac(s.key, data)...)
}

// older reports whether two sealed stamps are of one run, and the first has fewer writes. Any node can see that.
func older(a, b []byte) bool {
	field := binary.BigEndian.Uint64
	return len(a) >= stampFields && len(b) >= stampFields && field(a) == field(b) && field(a[8:]) < field(b[8:])
}

// open returns a stamp, and whether this node has sealed it in this era.
func (s *stamper) open(data []byte) (t stamp, own bool) {
	if len(data) < stampFields || !hmac.Equal(data[stampFields:], mac(s.key, data[:stampFields])) {
		return t, false
	}
	field := binary.BigEndian.Uint64
	return stamp{run: field(data), writes: field(data[8:]), height: field(data[16:])}, true
}

// knows reports whether the store has all that it had when it made a stamp.
func (s *stamper) knows(t stamp) bool {
	switch i := slices.IndexFunc(s.runs, func(r run) bool { return r.ID == t.run }); i {
	case -1:
		return len(s.runs) == maxRuns && t.height <= s.runs[0].Height
	case len(s.runs) - 1: // a snapshot may include the memory
		return t.writes <= s.store.Transactions()
	default:
		return t.writes <= s.runs[i+1].Writes
	}
}
