package node

import (
	"context"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/logstore"
	"abad/internal/pace"
	"abad/ledger"
	"abad/net"
)

const (
	// followAfter is how long a node that is slightly behind waits for votes before it requests
	// blocks.
	followAfter = 200 * time.Millisecond
	// certificateAfter is the same for certificates, which come less often than blocks.
	certificateAfter = time.Second
	// maxBackoff is how often this time can double while peers have nothing to offer.
	maxBackoff = 5
)

// follower fetches certified blocks if peers have already deleted the votes that this node would
// need. It need not trust them, because certificates are proofs.
type follower struct {
	driver     *driver
	rules      ledger.Config
	blockPeers *peerSelector // chooses whom to ask for blocks
	batchPeers *peerSelector // chooses whom to ask for batches
	windows    []*pullWindow // by peer
	progress   catchUpProgress
	skips      logstore.SkipCheck
	without    bft.IDSet                                                     // peers whose blocks have values that are gone
	told       sync.Once                                                     // that they are
	signed     func(ctx context.Context, height uint64, hash bft.Hash) error // asks f+1 members to sign a block
	chain      chain                                                         // of an earlier key
	chainTime  time.Duration                                                 // how long a peer may take for it
	chainSlow  bool                                                          // some peer has taken longer

	mu        sync.Mutex
	positions []net.Position
	wake      chan struct{} // capacity 1: some peer is ahead
	linked    chan struct{} // capacity 1: a link is up again
}

func newFollower(d *driver, rules ledger.Config, signed func(context.Context, uint64, bft.Hash) error) *follower {
	n := d.quorum.All()
	return &follower{
		driver: d, rules: rules, signed: signed, skips: logstore.SkipCheck{Store: d.store}, blockPeers: newPeerSelector(n), batchPeers: newPeerSelector(n), windows: newPullWindows(n), chainTime: chainTime,
		positions: make([]net.Position, n), wake: make(chan struct{}, 1), linked: make(chan struct{}, 1),
	}
}

// setPosition notes what a peer reports about its log.
func (f *follower) setPosition(from bft.ID, p net.Position) {
	f.mu.Lock()
	f.positions[from] = p
	f.mu.Unlock()
	if mayHave(p) > f.certified() {
		pace.Wake(f.wake)
	}
}

// mayHave is the highest block that a peer may have with a certificate by now. In an idle cluster
// nobody announces the last certificates, so the last committed block counts.
func mayHave(p net.Position) uint64 { return max(p.Committed, p.Certified) }

// position returns what a peer last reported.
func (f *follower) position(id bft.ID) net.Position {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.positions[id]
}

// certified is the last block that is proved here.
func (f *follower) certified() uint64 { return f.driver.head.certified.Load() }

// credibleHeight is a height that some correct node has certified: the (f+1)th highest claim.
func (f *follower) credibleHeight() uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	claims := make([]uint64, 0, len(f.positions))
	for _, p := range f.positions {
		claims = append(claims, p.Certified)
	}
	slices.Sort(claims)
	return claims[len(claims)-f.driver.quorum.Amplify()]
}

// peersWith returns the peers that may have block h with its certificate.
func (f *follower) peersWith(h uint64) (peers []bft.ID) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for id, p := range f.positions {
		if mayHave(p) >= h && bft.ID(id) != f.driver.self {
			peers = append(peers, bft.ID(id))
		}
	}
	return peers
}

func (f *follower) run(ctx context.Context) {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	var blocks, certificates stallTimer
	failures := 0 // failed attempts in a row
	for {
		if len(f.peersWith(f.certified()+1)) == 0 {
			select {
			case <-ctx.Done():
				return
			case <-f.wake:
				blocks, certificates = stallTimer{}, stallTimer{} // there was nothing to wait for until now
				continue
			}
		}
		// Blocks may arrive without certificates, if peers have deleted their shares. Then this
		// node could never delete its journal.
		now := time.Now()
		stuck := blocks.stalledFor(f.driver.store.Height(), now) >= followAfter && f.missesBlock() ||
			certificates.stalledFor(f.certified(), now) >= certificateAfter && f.certified() < f.driver.store.Height()
		if !stuck {
			failures = 0
		}
		if stuck || f.farBehind() {
			if f.catchUp(ctx) {
				failures = 0
				continue
			}
			failures = min(failures+1, maxBackoff)
		}
		timer.Reset(max(followAfter<<failures, f.driver.fetcher.grace()))
		select {
		case <-ctx.Done():
			return
		case <-f.linked:
			failures = 0 // this peer may have what the others lack
		case <-timer.C:
		}
	}
}

// stallTimer watches a number that should grow.
type stallTimer struct {
	value uint64
	since time.Time
}

// stalledFor returns for how long the number has not changed.
func (r *stallTimer) stalledFor(value uint64, now time.Time) time.Duration {
	if r.since.IsZero() || value != r.value {
		r.value, r.since = value, now
	}
	return now.Sub(r.since)
}

// missesBlock reports whether a peer has the next block and this node is not just waiting for
// batches of it. The fetcher looks for those already, and a second request would make a slow link
// slower.
func (f *follower) missesBlock() bool {
	next := f.driver.store.Height() + 1
	return len(f.peersWith(next)) > 0 && !f.driver.fetcher.blockWaits(next)
}

// farBehind reports whether a correct node has certified blocks whose votes are gone. The claim of
// a single peer does not count here. That peer is asked if blocks stop coming.
func (f *follower) farBehind() bool {
	return f.credibleHeight() > f.driver.store.Height()+uint64(f.rules.Epochs)
}
