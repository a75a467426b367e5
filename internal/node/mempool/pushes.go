package mempool

import (
	"context"
	"errors"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/net"
)

// pushes says how far an own batch has got. The batcher's lock protects it.
type pushes struct {
	queued  bft.IDSet // peers for which a push is queued or under way
	served  bft.IDSet // peers for which it has left
	refused bft.IDSet // peers that have cancelled a push

	took time.Duration // duration of the push that has closed the channel first; fixed from then on

	// These are nil for a batch that went in a frame.
	first  chan struct{} // closed when it has left for a peer, or f+1 have refused it, or with quorum
	quorum chan struct{} // closed when it has left for a quorum, or is in a block, or no push is under way
	all    chan struct{} // closed when no push is under way
}

func closeOnce(c chan struct{}) {
	if c != nil && !pace.Closed(c) {
		close(c)
	}
}

// offer pushes an own batch to all peers that may not have it. The batch is loaded when a push
// starts, so waiting pushes need no memory. A peer that has requested the batch before that does not
// get it twice.
func (t *batchTracker) offer(digest bft.Hash) {
	var others bft.IDSet
	for id := range t.conf.Peers.Others() {
		others.Add(id)
	}
	t.offerTo(others, digest)
}

func (t *batchTracker) offerTo(peers bft.IDSet, digest bft.Hash) {
	state, peers := t.batcher.queuePushes(digest, peers)
	began := time.Now()
	for id := range peers.All() {
		load := func() ([]byte, error) {
			if !t.batcher.markGiven(digest, id) {
				return nil, errHave
			}
			return t.load(digest)
		}
		ended := func(err error) { t.batcher.pushEnded(state, id, err, time.Since(began), t.conf.Peers.Quorum) }
		if !t.conf.Peers.PushThen(id, digest[:], load, ended) {
			ended(net.ErrDown)
		}
	}
}

// load returns an own batch: from memory until it is in a block, then from disk.
func (t *batchTracker) load(digest bft.Hash) ([]byte, error) {
	if data, some := t.batcher.inFlight(digest); some {
		return data, nil
	}
	return t.conf.Store.Batch(digest)
}

// queuePushes returns those of the peers that need a push. A second one in the queue would be sent too, if a block took the batch
// before its turn.
func (b *batcher) queuePushes(d bft.Hash, peers bft.IDSet) (state *pushes, need bft.IDSet) {
	b.mu.Lock()
	defer b.mu.Unlock()
	own := b.packed[d]
	if own == nil { // it is from before the start
		return new(pushes), peers
	}
	for id := range peers.All() {
		if !own.given.Has(id) && own.pushes.queued.Add(id) {
			need.Add(id)
		}
	}
	own.pushes.settle()
	return own.pushes, need
}

func (b *batcher) pushEnded(state *pushes, id bft.ID, err error, took time.Duration, q bft.Quorum) {
	b.mu.Lock()
	defer b.mu.Unlock()
	served := err == nil || errors.Is(err, errHave)
	if state.queued.Remove(id); served {
		state.served.Add(id)
	} else if !errors.Is(err, net.ErrDown) { // a new link gets the batch again
		state.refused.Add(id)
	}
	// Peers cancel a push if they have the batch already. But a faulty one alone must not cut the wait short.
	if state.first != nil && !pace.Closed(state.first) && (served || state.refused.Len() >= q.Amplify()) {
		state.took = took
		close(state.first)
	}
	if state.served.Len()+1 >= q.Wait() {
		state.release()
	}
	state.settle()
}

// release ends the waits of a batch for its quorum.
func (p *pushes) release() {
	closeOnce(p.first)
	closeOnce(p.quorum)
}

func (p *pushes) settle() {
	if p.queued.Len() == 0 {
		p.release()
		closeOnce(p.all)
	}
}

// After the first push of a batch, the others get listPatience, plus listTimes the time that it took. Then the batch is listed all the
// same, because the peers may never read. On thin links, an earlier header would make them request many copies.
const listPatience, listTimes = 5 * time.Second, 4

// followPushes tells the [uplink] how a batch leaves. When that has left for a quorum, it tells the ledger, unless that was told before.
func (p *Pool) followPushes(b *ownBatch, out QueuedBatch, told bool) {
	await := func(done <-chan struct{}, limit <-chan time.Time) {
		select {
		case <-done:
		case <-limit:
		case <-p.head.Stopped():
		}
	}
	if !told {
		if out.Stored() == nil { // a 202 waits for that; after an error, the driver must hear of it
			if await(b.pushes.first, nil); pace.Closed(b.pushes.first) {
				await(b.pushes.quorum, time.After(listPatience+listTimes*b.pushes.took))
			}
		}
		if p.batcher.launchedAs(out.Digest) != nil { // a peer may have listed it meanwhile
			_ = p.conf.Tell(context.Background(), out) // it fails only if the node stops
		}
	}
	await(b.pushes.quorum, nil)
	p.batcher.left(b)
	await(b.pushes.all, time.After(2*trailTime))
	p.batcher.leftForAll(b)
}
