package follow

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/health"
	"abad/internal/logstore"
	"abad/store"
)

// silentAfter is how long no peer needs to answer until the follower is not ready.
const silentAfter = time.Minute

// nextEra says what to do at the end of an era.
const nextEra = "the members or the key have changed, and no node proves what comes next. Start the follower again with the new cluster.toml"

// eraOver reports whether the copy ends with its era.
func (f *Follower) eraOver() (bool, error) {
	height := f.store.Height()
	if height == 0 || height <= f.conf.Rules.Ended.Last().Height {
		return false, nil
	}
	block, err := f.Block(height)
	return err == nil && block.Header.Last, err
}

// view is what the API shows of the peers.
type view struct {
	started time.Time

	mu    sync.Mutex
	peers []api.Peer
	heard time.Time // when a peer last gave a good answer
	last  uint64    // the last block that this peer could prove
}

// good records a good answer, and reports whether the one before was bad.
func (v *view) good(peer bft.ID, last uint64) (back bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	p := &v.peers[peer]
	back = !p.Up
	p.Up, p.Error, p.Height, p.Certified = true, "", last, last
	v.heard, v.last = time.Now(), last
	return back
}

// failed records a bad answer, and reports whether it is news: the one before was good, or this is the peer's first fault.
func (v *view) failed(peer bft.ID, err error, lied bool) (first bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	p := &v.peers[peer]
	first = p.Up || lied && p.Faults == 0
	p.Up, p.Error = false, err.Error()
	if lied {
		p.Faults++
	}
	return first
}

// Cluster returns the id of the cluster.
func (f *Follower) Cluster() bft.Hash { return f.conf.Rules.Cluster }

// Status describes the follower in the words of a node. Its peers are those that it asks, in the given
// order.
func (f *Follower) Status(context.Context) (s health.Status, err error) {
	s = health.New(f.conf.Quorum, f.conf.Rules.Cluster, f.conf.Rules.Ended, f.conf.Rules.Rules)
	s.Node, s.Started = -1, f.view.started
	s.First, s.Height, s.Certified, s.Unindexed = f.First(), f.Height(), f.certified(), f.Unindexed()
	over := false
	if s.Hash, err = logstore.HashAt(f.store, s.Height); err == nil {
		over, err = f.eraOver()
	}
	if err != nil && !errors.Is(err, store.ErrCorrupt) {
		return s, err
	}
	s.Integrity = f.repairer.Status()
	f.view.mu.Lock()
	defer f.view.mu.Unlock()
	s.Peers = slices.Clone(f.view.peers)
	s.Behind = max(f.view.last, s.Height) - s.Height
	checks := []api.ReadyCheck{
		{Name: "peers", OK: time.Since(f.view.heard) < silentAfter, Text: fmt.Sprintf("a node has to answer within %v", silentAfter)},
		{Name: "caught_up", OK: s.Behind == 0, Text: fmt.Sprintf("the follower is %d blocks behind", s.Behind)},
	}
	if f.full.Load() {
		s.Halted, checks = api.HaltDiskFull, append(checks, api.ReadyCheck{Name: "store", Text: fullText})
	}
	if over {
		checks = append(checks, api.ReadyCheck{Name: "members", Text: nextEra})
	}
	s.SetChecks(checks...)
	return s, nil
}
