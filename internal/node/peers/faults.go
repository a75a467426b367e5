package peers

import (
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"sync"
	"time"

	"abad/aba"
	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/base/names"
	"abad/internal/base/pace"
	"abad/internal/log/repair"
	"abad/internal/node/accusation"
	"abad/internal/protocol/attest"
	"abad/internal/protocol/decision"
	"abad/ledger"
	"abad/net"
	"abad/rbc"
)

// faultLogPause is the least time between two log lines about a peer's faults. A faulty peer must
// not fill the disk.
const faultLogPause = time.Minute

// Faults counts what peers did wrong, and enters it in the book of accusations.
type Faults struct {
	log   *slog.Logger
	lines pace.Throttle[bft.ID]

	book    *accusation.Book
	self    bft.ID
	members []accusation.Record // what all records about a member have in common

	mu     sync.Mutex
	counts []uint64
	byKind []map[FaultKind]uint64
}

func newFaults(c net.Config) *Faults {
	f := &Faults{log: c.Log, book: accusation.Open(""), self: c.Self, counts: make([]uint64, len(c.Peers)), lines: pace.Throttle[bft.ID]{Period: faultLogPause}}
	for id, p := range c.Peers {
		f.members = append(f.members, accusation.Record{Key: hex.EncodeToString(p.Key), Node: bft.ID(id), Era: c.Ended.Era()})
		kinds := make(map[FaultKind]uint64, len(faultKinds))
		for _, k := range faultKinds {
			kinds[k.kind] = 0
		}
		f.byKind = append(f.byKind, kinds)
	}
	return f
}

// Keep sets the book, and the names for its records. It must be called before the first fault.
func (f *Faults) Keep(book *accusation.Book, members names.List) {
	f.book = book
	for id := range f.members {
		f.members[id].Name = members.Of(bft.ID(id))
	}
}

// Record never waits for the disk.
func (f *Faults) Record(fault bft.Fault) {
	kind := kindOf(fault)
	f.mu.Lock()
	f.counts[fault.Peer]++
	f.byKind[fault.Peer][kind]++
	count := f.counts[fault.Peer]
	f.mu.Unlock()
	r := f.members[fault.Peer]
	r.Kind, r.Why, r.Time, r.Epoch, r.Instance = string(kind), fmt.Sprint(fault.Why), time.Now().UTC(), fault.Epoch, fault.Instance
	if c, ok := errors.AsType[*bft.Conflict](fault.Why); ok {
		r.Messages = []accusation.Message{accusation.Message(c.First), accusation.Message(c.Second)}
	}
	if fault.Peer != f.self {
		f.book.Add(r)
	}
	if due, _ := f.lines.Allow(fault.Peer, time.Now()); due {
		f.log.Warn("peer misbehaves", "peer", fault.Peer, "err", fault.Why, "count", count, "place", r.Place())
	}
}

// Kinds returns the counts of each peer. Kinds that did not occur are 0.
func (f *Faults) Kinds() []map[FaultKind]uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	list := make([]map[FaultKind]uint64, len(f.byKind))
	for i, kinds := range f.byKind {
		list[i] = maps.Clone(kinds)
	}
	return list
}

// Accused returns the count of a peer that lasts until the operator clears it, see [accusation.Book.Count].
func (f *Faults) Accused(id bft.ID) uint64 { return f.book.Count(f.members[id].Key) }

// Count returns that since the node was opened. It never falls.
func (f *Faults) Count(id bft.ID) uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.counts[id]
}

// FaultKind classifies what peers do wrong.
type FaultKind string

// The kinds, the worst first.
const (
	FaultConflict  FaultKind = accusation.Conflict // two contradicting messages: the peer lies or has lost its store
	FaultBadShare  FaultKind = "bad_share"         // an invalid signature share
	FaultForged    FaultKind = "forged"            // a message in another node's name, or bytes that do not match their hash
	FaultMalformed FaultKind = "malformed"         // cannot be decoded, or makes no sense
	FaultAhead     FaultKind = "ahead"             // an epoch that the peer cannot have reached yet
	FaultOther     FaultKind = "other"
)

// faultKinds lists the errors of each kind. The first match counts.
var faultKinds = []struct {
	kind FaultKind
	why  []error
}{
	{FaultConflict, []error{rbc.ErrConflict, aba.ErrConflict, coin.ErrConflict, ledger.ErrConflict, decision.ErrConflict}},
	{FaultBadShare, []error{coin.ErrBadShare, coin.ErrBadShares, ledger.ErrBadShare, decision.ErrBadShare}},
	{FaultForged, []error{rbc.ErrImpostor, rbc.ErrWrongPayload, repair.ErrWrongCopy, coin.ErrBadSignature}},
	{FaultAhead, []error{ledger.ErrAhead}},
	{FaultMalformed, []error{
		rbc.ErrMalformed, aba.ErrMalformed, acs.ErrMalformed, ledger.ErrMalformed, decision.ErrMalformed, attest.ErrMalformed,
		ledger.ErrHeader, codec.ErrNotCanonical, decision.ErrName, ErrKind, batch.ErrMalformed,
	}},
	{FaultOther, nil},
}

func kindOf(f bft.Fault) FaultKind {
	for _, k := range faultKinds {
		for _, why := range k.why {
			if errors.Is(f.Why, why) {
				return k.kind
			}
		}
	}
	return FaultOther
}

// ErrKind is the fault of a message whose first byte is unknown.
var ErrKind = errors.New("message of an unknown kind")
