// Package rollback keeps a node silent whose store was lost, or is an old copy: it could contradict votes that it has forgotten.
//
//   - A node keeps leaving stamps with its peers: authenticated counts of the writes to its store.
//   - After each start the [Guard] makes the transport withhold the node's messages, and asks the peers for these stamps. It lets
//     the node speak when n-1-f have answered, the others have had a while, and no stamp is ahead of the store.
//   - If one is ahead, the driver calls [MarkForgotten], and the node stops and is opened again. A restored backup gets the same mark.
//   - That mark, and an empty store at a node that has run before, give a silent [Past]. The replica then casts no vote up to the
//     block that package node learns from the peers (past.go there, and [replica.Past]).
//
// It owns this node's stamps, those that it keeps for its peers, and the stored past. [Guard.Run] has a goroutine for each peer, and
// one that stores stamps. It may call head and peers, and reaches the driver only through its [Config].
package rollback

import (
	"context"
	"crypto/ed25519"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/node/head"
	"abad/internal/node/peers"
	"abad/internal/protocol/replica"
	"abad/store"
)

const (
	// UnvouchedWait is how long a node waits for the last peers if no other vouches for it. It is enough for nodes
	// that are started together.
	UnvouchedWait = 2 * time.Second
	// linkedTrips is for how many round trips it waits for a peer that has a link. A faulty one may never answer.
	linkedTrips = 4
	// A peer gets one request with a stamp in stampCost times the number of nodes, and those of stampBurst at once. So a node
	// makes 40 of them a second at most. Votes need none, since their frames have stamps.
	StampCost  = 25 * time.Millisecond
	StampBurst = time.Second
)

// Config is what a [Guard] needs.
type Config struct {
	Peers   peers.Peers
	Head    *head.Head
	Store   *store.Store
	NodeKey ed25519.PrivateKey
	Cluster bft.Hash
	Ended   bft.Ended
	Epochs  int // open at once

	// Do runs a function on the driver's goroutine, unless the driver has failed.
	Do func(context.Context, func()) error
	// RolledBack is called there if a peer proves that the node has said more than the store knows, in epochs up to last.
	RolledBack func(peer bft.ID, last uint64)
}

// Guard withholds the node's messages after each start, until enough peers have shown no stamp (see [stamper]) that the
// store does not know.
type Guard struct {
	conf    Config
	peers   peers.Peers
	stamper *stamper
	keeper  *stampKeeper
	linked  []chan struct{} // by peer: there is a new link
	spoke   pace.Broadcast  // signals that the node has said something outside of frames
	cleared chan struct{}   // closed when the node may speak

	past replica.Past // at the start
}

// New serves [peers.SwapStamp]. It must come before other writes to the store, see [newStamper].
func New(c Config) (w *Guard, err error) {
	w = &Guard{conf: c, peers: c.Peers, cleared: make(chan struct{})}
	for range c.Peers.Quorum.IDs() {
		w.linked = append(w.linked, make(chan struct{}, 1))
	}
	if w.stamper, err = newStamper(c.Store, stampKey(c)); err == nil {
		w.keeper, err = newStampKeeper(c.Store, c.Peers.Quorum.All())
		peers.SwapStamp.Serve(c.Peers, func(_ context.Context, from bft.ID, next []byte) (peers.KeptStamp, error) {
			return w.keeper.keep(from, next)
		})
	}
	return w, err
}

// Run exchanges stamps until ctx ends, or the store fails.
func (w *Guard) Run(ctx context.Context) error {
	tasks, ctx := errgroup.WithContext(ctx)
	tasks.Go(func() error { w.consult(ctx); return nil })
	tasks.Go(func() error { return w.keeper.run(ctx) })
	return tasks.Wait()
}

// Cleared returns a channel that is closed when the node may speak.
func (w *Guard) Cleared() <-chan struct{} { return w.cleared }

// Spoke must be called when the node has said something outside of frames.
func (w *Guard) Spoke() { w.spoke.Signal() }

// LinkUp must be called for each new link.
func (w *Guard) LinkUp(peer bft.ID) { pace.Wake(w.linked[peer]) }

// Trailer is for [net.Config].OnTrailer.
func (w *Guard) Trailer(from bft.ID, msg []byte) bool { return w.keeper.trailer(from, msg) }

// Begin withholds the node's messages, unless it has no peers or knows already that it has lost its store.
func (w *Guard) Begin(p replica.Past) {
	w.past = p
	if w.peers.Quorum.All() == 1 || p.Silent == replica.Forgotten {
		close(w.cleared)
	}
	w.peers.Withhold(!pace.Closed(w.cleared))
}

// MayAttest reports whether statements may leave the node. A new one has made none that it could contradict.
func (w *Guard) MayAttest() bool { return w.past.New || pace.Closed(w.cleared) }

// testimony is the first answer of a peer, if it has nothing against the store.
type testimony struct {
	from    bft.ID
	vouches bool
}

// consult lets the node speak when the peers have answered, and from then on gives them its stamps.
func (w *Guard) consult(ctx context.Context) {
	if w.conf.Head.WaitStarted(ctx) != nil { // a new node that f+1 peers have heard is silent by then
		return
	}
	var asking sync.WaitGroup
	defer asking.Wait()
	answers := make(chan testimony, w.peers.Quorum.All())
	for id := range w.peers.Others() {
		asking.Go(func() { w.keepStamping(ctx, id, answers) })
	}
	// A driver that has seen a stamp against the store runs no more functions.
	if pace.Closed(w.cleared) || w.awaitEnough(ctx, answers) != nil || w.conf.Do(ctx, func() { w.peers.Withhold(false) }) != nil {
		return
	}
	close(w.cleared)
	w.spoke.Signal()
	w.conf.Head.Changed.Signal()
}

// awaitEnough waits for n-1-f peers, without which the node could not decide anything, and a while for the others.
func (w *Guard) awaitEnough(ctx context.Context, answers <-chan testimony) error {
	var answered bft.IDSet
	var enough time.Time
	for vouched := w.past.New; answered.Len() < w.peers.Quorum.All()-1; {
		changed := w.peers.LinksChanged()
		var over <-chan time.Time
		if answered.Len() >= w.peers.Quorum.Wait()-1 {
			if enough.IsZero() {
				enough = time.Now()
			}
			over = time.After(w.patience(answered, vouched) - time.Since(enough))
		}
		select {
		case a := <-answers:
			answered.Add(a.from)
			vouched = vouched || a.vouches
		case <-changed:
		case <-over:
			return nil
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}

// patience returns how long to wait for the last peers.
func (w *Guard) patience(answered bft.IDSet, vouched bool) time.Duration {
	switch {
	case !vouched:
		return UnvouchedWait + w.peers.Trips(linkedTrips)
	case !w.peers.HeardAll(answered):
		return w.peers.Trips(linkedTrips)
	}
	for id := range w.peers.Others() {
		if !answered.Has(id) && w.peers.HasPinged(id) {
			return w.peers.Trips(1) // its link is nearly made
		}
	}
	return 0
}

// keepStamping asks a peer for this node's last stamp on each new link. From then on every frame with votes has a new one, and
// a request brings one whenever the node has spoken in another way.
func (w *Guard) keepStamping(ctx context.Context, id bft.ID, answers chan<- testimony) {
	var used pace.Bucket
	for first := true; w.peers.AwaitLink(ctx, id) == nil; first = false {
		setTrailer := w.peers.Trailer(id)
		// This request has no stamp, which would replace the proof even if the answer is lost.
		kept, keeps := w.swapStamp(ctx, id, false)
		if ctx.Err() != nil { // that is no answer
			return
		}
		if keeps {
			setTrailer(w.stamper.trailer)
		}
		if first {
			answers <- testimony{id, kept.Vouches}
		}
		for relinked := false; !relinked && ctx.Err() == nil; {
			spoke := w.spoke.Next()
			if keeps && pace.Closed(w.cleared) {
				w.swapStamp(ctx, id, true)
			}
			used.Add(time.Duration(w.peers.Quorum.All())*StampCost, time.Now())
			select {
			case <-spoke:
			case <-w.linked[id]:
				relinked = true
			case <-ctx.Done():
			}
			_ = pace.Sleep(ctx, used.Delay(StampBurst, time.Now()))
		}
	}
}

// swapStamp asks a peer until it answers, and checks the stamp that it has kept. Release 34f4a9c keeps none.
func (w *Guard) swapStamp(ctx context.Context, id bft.ID, give bool) (kept peers.KeptStamp, keeps bool) {
	s := w.stamper
	retry.Ask(ctx, w.peers, id, func() retry.Result {
		if w.peers.AwaitLink(ctx, id) != nil {
			return retry.Done
		}
		var next []byte
		if give {
			next = s.seal(s.now())
		}
		answer, err := peers.SwapStamp.Ask(ctx, w.peers, id, next)
		if !peers.Answered(err) {
			return retry.InVain
		}
		kept, keeps = answer, err == nil
		return retry.Done
	})
	if t, own := s.open(kept.Stamp); own && !s.knows(t) {
		_ = w.conf.Do(ctx, func() { w.conf.RolledBack(id, t.height+uint64(w.conf.Epochs)) }) // an error means that the node is stopping
	}
	return kept, keeps
}
