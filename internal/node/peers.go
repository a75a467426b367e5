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
	"abad/internal/repair"
	"abad/internal/retry"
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
	waitQuiet bool // see [peers.patient]
}

// patient returns peers that also wait for quiet links. A busy peer can be quiet, and that must not cause a refusal which
// clients do not retry.
func (p peers) patient() peers {
	p.waitQuiet = true
	return p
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

// trips returns the time of so many round trips.
func (p peers) trips(count int) time.Duration { return retry.Trips(p.transport, count) }

// question asks one peer. The function that it returns uses the answer.
type question func(context.Context, bft.ID) (use func() (enough bool), err error)

// errNotYet is the error of a [question] whose answer the peer will have later.
var errNotYet = errors.New("the peer has not reached that point yet")

// askUntil asks all peers at once, and each again until it answers or refuses (see [retry.Ask]). Answers are used one at
// a time, on this goroutine. It returns when one is enough, when [peers.heardAll], or when ctx ends, with the last
// errors of the peers that did not answer.
func (p peers) askUntil(ctx context.Context, ask question) error {
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	type answer struct {
		from bft.ID
		use  func() bool
	}
	answers, failed := make(chan answer, p.quorum.All()), make([]error, p.quorum.All())
	for id := range p.others() {
		asking.Go(func() {
			retry.Ask(ctx, p.transport, id, func() retry.Result {
				use, err := ask(ctx, id)
				if failed[id] = err; refused(err) {
					use = func() bool { return false }
				} else if err != nil {
					return retry.InVain
				}
				answers <- answer{id, use}
				return retry.Done
			})
		})
	}
	var heard bft.IDSet
	for ctx.Err() == nil {
		changed := p.transport.LinksChanged()
		if len(answers) == 0 && p.heardAll(heard) {
			break
		}
		select {
		case a := <-answers:
			if heard.Add(a.from); a.use() {
				cancel()
			}
		case <-changed:
		case <-ctx.Done():
		}
	}
	cancel()
	asking.Wait()
	return errors.Join(failed...)
}

// askAll is [peers.askUntil] for a caller that can do without enough answers. It gives up after [peers.patience].
func (p peers) askAll(ctx context.Context, ask question) error {
	ctx, cancel := context.WithTimeout(ctx, p.patience())
	defer cancel()
	return p.askUntil(ctx, ask)
}

// patience is how long a client waits until it hears that peers do not answer.
func (p peers) patience() time.Duration { return retry.Hold + p.trips(4) }

// heardAll reports whether it is useless to wait for more peers than these: with this node they are n-f, and the
// links of the others are down or quiet.
func (p peers) heardAll(heard bft.IDSet) bool {
	for id := range p.others() {
		if !heard.Has(id) && (p.transport.Answers(id) || p.waitQuiet && p.transport.RTT(id) > 0) {
			return false
		}
	}
	return heard.Len()+1 >= p.quorum.Wait()
}

// refused reports whether an error is a peer's answer.
func refused(err error) bool {
	_, is := errors.AsType[*net.AnswerError](err)
	return is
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
	{FaultForged, []error{rbc.ErrImpostor, rbc.ErrWrongPayload, repair.ErrWrongCopy}},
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
