package mempool

import (
	"cmp"
	"context"
	"sync"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logsync"
	"abad/internal/node/head"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// launchPacked launches the batches that do not wait for an epoch.
func (p *Pool) launchPacked(ctx context.Context) error {
	for {
		b, err := p.batcher.next(ctx)
		if err != nil {
			return nil
		}
		hold, listable, err := p.launch(b)
		if err != nil {
			return err
		}
		if listable && p.conf.Tell(ctx, hold) != nil {
			return nil
		}
		// A small batch shares the driver's next sync, usually that of its header, which a sync of its own would delay.
		if hold.Data != nil && p.head.HasStarted() && !b.result.awaited.Load() {
			select {
			case <-b.result.stored:
			case <-ctx.Done():
			}
		}
		// Wait, so that batches are launched one by one. A link that gets more pushes than it has
		// streams drops some, and peers would have to request those.
		if err := hold.Stored(); err != nil {
			return err
		}
	}
}

// ownBatches is the author of a node's own batches in its store. The node's number can be another one in
// the next era.
const ownBatches bft.ID = bft.MaxNodes

// newRetry returns a batch for values that are tried again. It is stored before its launch, so it is stamped now: a later stamp
// would change its digest, and leave the stored copy pending.
func (p *Pool) newRetry() *ownBatch {
	salt := randomSalt()
	p.intake.stamp.put(salt[:])
	return &ownBatch{builder: batch.NewBuilder(salt), since: time.Now(), result: newBatchResult(), stamped: true}
}

// storeRetry makes such a batch durable, unless it is empty.
func (p *Pool) storeRetry(b *ownBatch) error {
	if len(b.submitted) == 0 {
		return nil
	}
	data := b.builder.Bytes()
	return p.conf.Store.PutBatch(batch.Digest(data), ownBatches, data)
}

// launch stores a batch and sends it to the peers. If a header may list it now, the caller must tell the ledger.
func (p *Pool) launch(b *ownBatch) (_ QueuedBatch, listable bool, _ error) {
	if !b.stamped {
		p.intake.stamp.put(b.data)
	}
	digest := batch.Digest(b.data)
	names, err := batch.Check(b.data)
	if err != nil {
		b.fail(head.ErrStopped)
		return QueuedBatch{}, false, err
	}
	p.intake.plain.examine(digest, b.data)
	p.intake.index(digest, b.data, len(names))
	queued := p.conf.Store.QueueBatch(digest, ownBatches, b.data)
	stored := func() error {
		err := queued()
		if err == nil {
			b.result.markStored()
		}
		return err
	}
	p.tracker.launching()
	p.batcher.launched(digest, b)
	p.tracker.launched()
	out := QueuedBatch{replica.Batch{Hold: ledger.Hold{Digest: digest, Author: p.peers.Self, Values: names, Urgent: b.urgent}}, stored}
	route := p.batcher.send(b)
	if route == inFrame {
		out.Data = b.data
		return out, true, nil
	}
	p.tracker.offer(digest)
	listable = route == besideHeader || pace.Closed(b.pushes.quorum)
	go p.followPushes(b, out, listable)
	return out, listable, nil
}

const (
	// askAheadAfter is how long the node must be behind, or a client must wait, before the node
	// asks peers for receipts. If the node will have the blocks soon, it waits for them, so that
	// clients find a value here when they have its receipt.
	askAheadAfter = 10 * time.Second
	// reofferAfter is how long a batch may be in no block before it is offered again.
	reofferAfter = time.Second
	// reofferSmallAfter is the same for small batches. They travel in frames, which the link
	// repeats by itself. So this is longer than an epoch takes on almost all networks.
	reofferSmallAfter = 4 * time.Second
	// trackInterval is how often the tracker looks while batches wait.
	trackInterval = 50 * time.Millisecond
)

// batchTracker watches this node's own batches until they are in a block. It offers them again to
// peers that were away or too busy. Headers of this node would list them in the end, but if the
// node is behind, its headers come too late.
//
// It also gives receipts while the node is behind. To have a block, the node needs the payload of
// all earlier blocks, which takes long on a slow link. But blocks without payload are small, and
// they say where its values are.
type batchTracker struct {
	conf     Config
	batcher  *batcher
	receipts receipts
	wake     chan struct{} // capacity 1: a batch was launched
	behind   time.Time     // since when the node is behind; zero: it is not

	mu   sync.Mutex
	next uint64 // the first block that may have an own batch
}

// launching must be called before a batch is sent. If no other batch is in flight, blocks that
// correct nodes already have cannot contain own batches.
func (t *batchTracker) launching() {
	if _, some := t.batcher.oldestInFlight(); !some {
		t.advance(t.conf.Peers.Positions.Credible().Certified + 1)
	}
}

// launched must be called when the batcher has the batch: until then there is nothing to watch.
func (t *batchTracker) launched() { pace.Wake(t.wake) }

// advance records that the blocks before to need no look. It returns the first block that does.
func (t *batchTracker) advance(to uint64) uint64 {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.next = max(t.next, to)
	return t.next
}

func (t *batchTracker) run(ctx context.Context) {
	patience := cmp.Or(t.conf.AskAheadAfter, askAheadAfter)
	for {
		wake, timer := t.wake, (<-chan time.Time)(nil)
		if since, some := t.batcher.oldestInFlight(); some {
			for _, d := range t.batcher.overdue(time.Now()) {
				t.offer(d)
			}
			from := t.advance(t.conf.Head.Certified() + 1)
			if far := t.conf.Peers.Positions.FarAheadOf(t.conf.Store.Height(), t.conf.Epochs); !far {
				t.behind = time.Time{}
			} else if t.behind.IsZero() {
				t.behind = time.Now()
			}
			late := !t.behind.IsZero() && time.Since(t.behind) > patience || time.Since(since) > patience
			if late && t.askAhead(ctx, from) >= logsync.OfferBlocks {
				continue // there may be more
			}
			wake, timer = nil, time.After(trackInterval)
		}
		select {
		case <-ctx.Done():
			return
		case <-wake:
		case <-timer:
		}
	}
}

// askAhead gives receipts for the next blocks that a peer can prove, and returns their number.
func (t *batchTracker) askAhead(ctx context.Context, from uint64) int {
	blocks := t.conf.FetchAhead(ctx, from, func(d bft.Hash) bool { return t.batcher.launchedAs(d) != nil }, t.receipts.giveAhead)
	t.advance(from + uint64(blocks))
	return blocks
}
