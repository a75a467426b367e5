package node

import (
	"context"
	"errors"
	"iter"
	"log/slog"
	"maps"
	"sync"
	"time"

	"abad/aba"
	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/attest"
	"abad/internal/codec"
	"abad/internal/decision"
	"abad/internal/pace"
	"abad/ledger"
	"abad/net"
	"abad/rbc"
)

// askTimeout is for requests with small answers.
const askTimeout = 5 * time.Second

// peers are the other members, and the links to them.
type peers struct {
	self      bft.ID
	quorum    bft.Quorum
	transport *net.Transport
}

// others returns all members but this one.
func (p peers) others() iter.Seq[bft.ID] {
	return func(yield func(bft.ID) bool) {
		for id := range p.quorum.IDs() {
			if id != p.self && !yield(id) {
				return
			}
		}
	}
}

// askAll asks all peers at once. What ask returns uses the answer: one at a time, on this
// goroutine, until one reports that no more are needed. askAll returns after [sharesTimeout] at the
// latest, or three round trips where these are long, with the errors of the peers that did not answer.
func (p peers) askAll(ctx context.Context, ask func(context.Context, bft.ID) (use func() (enough bool), err error)) (failed error) {
	var asking sync.WaitGroup
	defer asking.Wait()
	patience := sharesTimeout
	for id := range p.quorum.IDs() {
		patience = max(patience, min(3*p.transport.RTT(id), askTimeout))
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	type answer struct {
		use func() bool
		err error
	}
	answers := make(chan answer, p.quorum.All())
	for id := range p.others() {
		asking.Go(func() {
			use, err := ask(ctx, id)
			answers <- answer{use, err}
		})
	}
	for range p.quorum.All() - 1 {
		a := <-answers
		if a.err != nil {
			failed = errors.Join(failed, a.err)
		} else if a.use() {
			break
		}
	}
	return failed
}

// faultLogPause is the least time between two log lines about a peer's faults. A faulty peer must
// not fill the disk.
const faultLogPause = time.Minute

// faults counts what peers did wrong.
type faults struct {
	log   *slog.Logger
	lines pace.Throttle[bft.ID]

	mu     sync.Mutex
	counts []uint64
	byKind []map[FaultKind]uint64
}

func newFaults(nodes int, log *slog.Logger) *faults {
	f := &faults{log: log, counts: make([]uint64, nodes), lines: pace.Throttle[bft.ID]{Period: faultLogPause}}
	for range nodes {
		kinds := make(map[FaultKind]uint64, len(faultKinds))
		for _, k := range faultKinds {
			kinds[k.kind] = 0
		}
		f.byKind = append(f.byKind, kinds)
	}
	return f
}

func (f *faults) record(fault bft.Fault) {
	kind := kindOf(fault)
	f.mu.Lock()
	f.counts[fault.Peer]++
	f.byKind[fault.Peer][kind]++
	count := f.counts[fault.Peer]
	f.mu.Unlock()
	if due, _ := f.lines.Allow(fault.Peer, time.Now()); due {
		f.log.Warn("peer misbehaves", "peer", fault.Peer, "err", fault.Why, "count", count)
	}
}

// kinds returns the counts of each peer. Kinds that did not occur are 0.
func (f *faults) kinds() []map[FaultKind]uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	list := make([]map[FaultKind]uint64, len(f.byKind))
	for i, kinds := range f.byKind {
		list[i] = maps.Clone(kinds)
	}
	return list
}

func (f *faults) count(id bft.ID) uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.counts[id]
}

// FaultKind classifies what peers do wrong.
type FaultKind string

// The kinds, the worst first.
const (
	FaultConflict  FaultKind = "conflict"  // two contradicting messages: the peer lies or has lost its store
	FaultBadShare  FaultKind = "bad_share" // an invalid signature share
	FaultForged    FaultKind = "forged"    // a message in another node's name, or bytes that do not match their hash
	FaultMalformed FaultKind = "malformed" // cannot be decoded, or makes no sense
	FaultAhead     FaultKind = "ahead"     // an epoch that the peer cannot have reached yet
	FaultOther     FaultKind = "other"
)

// faultKinds lists the errors of each kind. The first match counts.
var faultKinds = []struct {
	kind FaultKind
	why  []error
}{
	{FaultConflict, []error{rbc.ErrConflict, aba.ErrConflict, coin.ErrConflict, ledger.ErrConflict, decision.ErrConflict}},
	{FaultBadShare, []error{coin.ErrBadShare, coin.ErrBadShares, ledger.ErrBadShare, decision.ErrBadShare}},
	{FaultForged, []error{rbc.ErrImpostor, rbc.ErrWrongPayload}},
	{FaultAhead, []error{ledger.ErrAhead}},
	{FaultMalformed, []error{
		rbc.ErrMalformed, aba.ErrMalformed, acs.ErrMalformed, ledger.ErrMalformed, decision.ErrMalformed, attest.ErrMalformed,
		ledger.ErrHeader, codec.ErrNotCanonical, decision.ErrName, errKind, batch.ErrMalformed,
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
