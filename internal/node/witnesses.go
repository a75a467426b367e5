package node

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/pace"
	"abad/internal/replica"
	"abad/internal/retry"
	"abad/internal/wire"
)

const (
	// unvouchedWait is how long a node waits for the last peers if no other vouches for it. It is enough for nodes
	// that are started together.
	unvouchedWait = 2 * time.Second
	// linkedTrips is for how many round trips it waits for a peer that has a link. A faulty one may never answer.
	linkedTrips = 4
	// A peer gets one request with a stamp in stampCost times the number of nodes, and those of stampBurst at once. So a node
	// makes 40 of them a second at most. Votes need none, since their frames have stamps.
	stampCost  = 25 * time.Millisecond
	stampBurst = time.Second
)

// witnesses are the peers as keepers of this node's stamps (see [stamper]). After each start the node's messages are
// withheld until enough of them have shown no stamp that the store does not know.
type witnesses struct {
	peers   peers
	stamper *stamper
	keeper  *stampKeeper
	linked  []chan struct{} // by peer: there is a new link
	spoke   pace.Broadcast  // signals that the node has said something outside of frames
	cleared atomic.Bool     // the node may speak

	past replica.Past // at the start
}

func (n *Node) newWitnesses() (*witnesses, error) {
	w := &witnesses{peers: n.peers}
	for range n.quorum.IDs() {
		w.linked = append(w.linked, make(chan struct{}, 1))
	}
	var err error
	if w.stamper, err = newStamper(n.store, n.config); err == nil {
		w.keeper, err = newStampKeeper(n.store, n.quorum.All())
	}
	return w, err
}

// begin withholds the node's messages, unless it has no peers or knows already that it has lost its store.
func (w *witnesses) begin(p replica.Past) {
	w.past = p
	w.cleared.Store(w.peers.quorum.All() == 1 || p.Silent == replica.Forgotten)
	w.peers.transport.Withhold(!w.cleared.Load())
}

// mayAttest reports whether statements may leave the node. A new one has made none that it could contradict.
func (w *witnesses) mayAttest() bool { return w.past.New || w.cleared.Load() }

// testimony is the first answer of a peer, if it has nothing against the store.
type testimony struct {
	from    bft.ID
	vouches bool
}

// consultWitnesses lets the node speak when the peers have answered, and from then on gives them its stamps.
func (n *Node) consultWitnesses(ctx context.Context) {
	w, d := n.witnesses, n.driver
	if d.waitStarted(ctx) != nil { // a new node that f+1 peers have heard is silent by then
		return
	}
	var asking sync.WaitGroup
	defer asking.Wait()
	answers := make(chan testimony, n.quorum.All())
	for id := range n.peers.others() {
		asking.Go(func() { n.keepStamping(ctx, id, answers) })
	}
	// A driver that has seen a stamp against the store runs no more functions.
	if w.cleared.Load() || w.awaitEnough(ctx, answers) != nil || d.do(ctx, func() { n.transport.Withhold(false) }) != nil {
		return
	}
	w.cleared.Store(true)
	w.spoke.Signal()
	n.attester.refreshAwaited()
	n.head.changed.Signal()
}

// awaitEnough waits for n-1-f peers, without which the node could not decide anything, and a while for the others.
func (w *witnesses) awaitEnough(ctx context.Context, answers <-chan testimony) error {
	var answered bft.IDSet
	var enough time.Time
	for vouched := w.past.New; answered.Len() < w.peers.quorum.All()-1; {
		changed := w.peers.transport.LinksChanged()
		var over <-chan time.Time
		if answered.Len() >= w.peers.quorum.Wait()-1 {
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
func (w *witnesses) patience(answered bft.IDSet, vouched bool) time.Duration {
	switch {
	case !vouched:
		return unvouchedWait + w.peers.trips(linkedTrips)
	case !w.peers.heardAll(answered):
		return w.peers.trips(linkedTrips)
	}
	return w.peers.trips(1) // for links that are nearly made
}

// keepStamping asks a peer for this node's last stamp on each new link. From then on every frame with votes has a new one, and
// a request brings one whenever the node has spoken in another way.
func (n *Node) keepStamping(ctx context.Context, id bft.ID, answers chan<- testimony) {
	w := n.witnesses
	var used pace.Bucket
	for first := true; n.transport.AwaitLink(ctx, id) == nil; first = false {
		setTrailer := n.transport.Trailer(id)
		// This request has no stamp, which would replace the proof even if the answer is lost.
		kept, keeps := n.swapStamp(ctx, id, false)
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
			if keeps && w.cleared.Load() {
				n.swapStamp(ctx, id, true)
			}
			used.Add(time.Duration(n.quorum.All())*stampCost, time.Now())
			select {
			case <-spoke:
			case <-w.linked[id]:
				relinked = true
			case <-ctx.Done():
			}
			_ = pace.Sleep(ctx, used.Delay(stampBurst, time.Now()))
		}
	}
}

// swapStamp asks a peer until it answers, and checks the stamp that it has kept. Release 34f4a9c keeps none.
func (n *Node) swapStamp(ctx context.Context, id bft.ID, give bool) (kept keptStamp, keeps bool) {
	s := n.witnesses.stamper
	retry.Ask(ctx, n.transport, id, func() retry.Result {
		if n.transport.AwaitLink(ctx, id) != nil {
			return retry.Done
		}
		var next []byte
		if give {
			next = s.seal(s.now())
		}
		answer, err := n.transport.Request(ctx, id, wire.SwapStamp, next, 2*maxStamp, nil)
		if err != nil && !refused(err) {
			return retry.InVain
		}
		keeps = err == nil && codec.Unmarshal(answer, &kept) == nil
		return retry.Done
	})
	if t, own := s.open(kept.Stamp); own && !s.knows(t) {
		_ = n.driver.do(ctx, func() { n.driver.wentBack(id, t.height+uint64(n.config.Epochs)) }) // an error means that the node is stopping
	}
	return kept, keeps
}

// wentBack ends the node, whose store does not know what it has said in epochs up to last. If it is or was silent in all
// of these, the loss is an old one.
func (d *driver) wentBack(witness bft.ID, last uint64) {
	if last > d.replica.Past().Silent {
		d.log.Warn("the store was rolled back: a peer has seen messages from this node that the store has no record of", "peer", witness)
		d.failed = errors.Join(ErrForgotten, markForgotten(d.store))
	}
}
