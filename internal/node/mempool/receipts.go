package mempool

import (
	"cmp"
	"context"
	"sync"
	"sync/atomic"
	"time"

	"abad/batch"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/node/head"
	"abad/internal/protocol/chain"
	"abad/internal/protocol/replica"
	"abad/ledger"
	"abad/store"
)

// Receipt says where in the log a value is.
type Receipt = logstore.Receipt

// Enqueue submits the first value, and as many of the others as fit into the same batch. The ticket
// says how many. It copies the payloads and returns at once. [Receipt.Took] counts from came. The
// errors are those of the first value: [ErrEmpty], [ErrTooLarge], [ErrBusy], which may be [ErrLinksFull],
// [head.ErrStopped] and [ErrExpired].
func (p *Pool) Enqueue(came time.Time, vs ...batch.Value) (*Ticket, error) {
	t, err := p.batcher.enqueue(came, vs...)
	if err == nil {
		t.pool, t.births = p, birthsOf(vs[:t.count])
	}
	return t, err
}

// EnqueueRecord submits a record or a proposal of this node, which no client's value can hide.
func (p *Pool) EnqueueRecord(v batch.Value) (*Ticket, error) {
	return p.batcher.enqueueRecord(time.Now(), v)
}

// mayDrop reports whether values with these births could miss the log, as things stand now.
func (p *Pool) mayDrop(b births) bool {
	doubtful := func(s birthSpan) bool {
		return s.last > 0 && (p.ids.doubtful(s) || p.batcher.backlogged(0) || p.batcher.stranded())
	}
	return p.head.Leaving() || doubtful(b.times) || doubtful(b.heights)
}

// births has the extremes of the births of some values.
type births struct{ times, heights birthSpan }

func birthsOf(vs []batch.Value) (b births) {
	for i := range vs {
		if born := vs[i].ID.Birth(); born >= batch.FirstHeight {
			b.heights.add(born)
		} else if ledger.TimeOf(born) > 0 {
			b.times.add(born)
		}
	}
	return b
}

// birthSpan is the earliest and the latest of some births.
type birthSpan struct{ first, last uint64 }

func (s *birthSpan) add(birth uint64) {
	s.first, s.last = min(cmp.Or(s.first, birth), birth), max(s.last, birth)
}

// Submit enqueues a value, as soon as the links have room, and waits for its receipt.
func (p *Pool) Submit(ctx context.Context, v batch.Value) (Receipt, error) {
	came, waited := time.Now(), false
	t, err := Patiently(ctx, func() (*Ticket, error) {
		if waited { // its client may have tried another node meanwhile, or before
			if _, known, _ := p.Recall(ctx, true, v); known != nil {
				return known, nil
			}
		}
		waited = true
		return p.Enqueue(came, v)
	})
	if err != nil {
		return Receipt{}, err
	}
	return t.Wait(ctx, 0)
}

// Outcome says how a submission ended.
type Outcome string

// The outcomes. Empty and too large are mistakes of the client. Busy and stopped are failures of
// the node.
const (
	OutcomeAccepted Outcome = "accepted" // it will be in the log
	OutcomeBusy     Outcome = "busy"
	OutcomeStopped  Outcome = "stopped"
	OutcomeEmpty    Outcome = "empty"
	OutcomeTooLarge Outcome = "too_large"
)

// outcomes has the error of each outcome.
var outcomes = map[Outcome]error{
	OutcomeAccepted: nil, OutcomeBusy: ErrBusy, OutcomeStopped: head.ErrStopped, OutcomeEmpty: ErrEmpty, OutcomeTooLarge: ErrTooLarge,
}

// Ticket stands for consecutive values of one batch that were submitted together. It gives their
// receipts.
type Ticket struct {
	wake      chan struct{} // the batcher's
	submitted time.Time
	result    *batchResult
	first     int // index in the batch
	count     int
	births    births
	pool      *Pool // may be nil
}

// Len is the number of values, at least one.
func (t *Ticket) Len() int { return t.count }

// Wait waits until value i is in a block and returns its receipt. i counts from 0.
func (t *Ticket) Wait(ctx context.Context, i int) (Receipt, error) {
	result, index := t.result, t.first+i
	for {
		if err := awaitClosed(ctx, result.known); err != nil {
			return Receipt{}, err
		}
		at, err := logPosition{result.block, result.taken.Index(index)}, result.err
		if v, skipped := result.skipped[index]; skipped && v.again != nil {
			result, index = v.again, v.index
			continue
		} else if skipped {
			at, err = v.at, v.err
		}
		if err != nil {
			return Receipt{}, err
		}
		return Receipt{Block: at.block, Index: at.index, Ahead: result.ahead, Took: result.when.Sub(t.submitted)}, nil
	}
}

// Stored is [Ticket.StoredAt] for the first value.
func (t *Ticket) Stored(ctx context.Context) error { return t.StoredAt(ctx, 0) }

// StoredAt waits until value i is on this node's disk, or its result is known. After that the node does not drop it as
// early. If one of the values seems to be from the future or may soon expire, or the node leaves the cluster, it waits for the
// block instead.
func (t *Ticket) StoredAt(ctx context.Context, i int) error {
	if !t.result.awaited.Swap(true) {
		pace.Wake(t.wake)
	}
	select {
	case <-t.result.stored:
	case <-t.result.known:
	case <-ctx.Done(): // which must not hide that the value is stored
	}
	select {
	case <-t.result.stored:
	default:
		if err := awaitClosed(ctx, t.result.known); err != nil {
			return err
		}
		if t.result.err != nil {
			return t.result.err
		}
	}
	if t.pool != nil && t.pool.mayDrop(t.births) { // only now, because the log has moved on while the value waited
		_, err := t.Wait(ctx, i)
		return err
	}
	defer pace.Wake(t.wake) // a retry may wait for the share, and now goes first
	return t.result.promise(t.first + i)
}

// logPosition is where in the log a value is. Zero means nowhere.
type logPosition struct{ block, index uint64 }

// batchResult says what became of an own batch. Tickets refer only to this, so a client that does
// not read its receipts keeps no batch in memory.
type batchResult struct {
	awaited atomic.Bool // a client waits for stored
	once    sync.Once
	stored  chan struct{} // closed when the batch is on this node's disk
	known   chan struct{} // closed when the other fields are set

	err error // why there are no receipts

	when  time.Time
	block uint64
	taken chain.Batch
	ahead bool

	mu       sync.Mutex           // after known, skipped can be read without it
	skipped  map[int]skippedValue // by index in the batch: the values that the block skipped
	promised map[int]bool         // the values of which a client was told that they are on disk

	anyPromised atomic.Bool // for the batcher, whose lock comes after mu
}

func newBatchResult() *batchResult {
	return &batchResult{stored: make(chan struct{}), known: make(chan struct{})}
}

// markStored records that the batch is on disk.
func (r *batchResult) markStored() { r.once.Do(func() { close(r.stored) }) }

// promise makes the node keep a value however early it is, unless it has refused it already.
func (r *batchResult) promise(index int) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if v, skipped := r.skipped[index]; skipped && v.again != nil {
		return v.again.promise(v.index)
	} else if skipped {
		return v.err
	}
	if r.promised == nil {
		r.promised = map[int]bool{}
	}
	r.promised[index] = true
	r.anyPromised.Store(true)
	return nil
}

// skip records a skipped value. The caller holds the lock.
func (r *batchResult) skip(index int, v skippedValue) {
	if r.skipped == nil {
		r.skipped = map[int]skippedValue{}
	}
	r.skipped[index] = v
}

// skippedValue is a value that a block skipped, because the log already has it, it has expired, or it is early.
type skippedValue struct {
	at    logPosition
	err   error
	again *batchResult // the batch that tries it again
	index int          // in that batch
}

// awaitClosed waits for a channel to close.
func awaitClosed(ctx context.Context, closed <-chan struct{}) error {
	select {
	case <-closed: // the usual case for streams
		return nil
	default:
	}
	select {
	case <-closed:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// receipts tells clients where their values are in the log.
type receipts struct {
	batcher *batcher
	commit  store.Observer // see [node.Observers]
}

// give gives receipts to the clients whose batches are in these blocks.
func (r receipts) give(blocks []replica.Block, log *ledger.Machine) {
	for _, c := range blocks {
		height := c.Block.Header.Epoch
		for _, taken := range chain.Batches(c.Block) {
			if own, ok := r.batcher.landed(taken.Digest, height); ok {
				r.resolve(own, taken, height, log)
			}
		}
	}
}

// giveAhead gives receipts for a block that this node does not have yet (see [batchTracker]). If
// the block skipped a value, the client has to wait, because the answer needs the log.
func (r receipts) giveAhead(b *ledger.Block) {
	for _, taken := range chain.Batches(b) {
		if taken.Kept() == int(taken.Total) {
			if own, ok := r.batcher.landed(taken.Digest, b.Header.Epoch); ok {
				r.resolve(own, taken, b.Header.Epoch, nil)
			}
		}
	}
}

// resolve sets the result of a batch. A skipped value gets the receipt of its first occurrence.
// log is nil if this node does not have the block yet; then the block has skipped none.
func (r receipts) resolve(own *ownBatch, taken chain.Batch, height uint64, log *ledger.Machine) {
	result := own.result
	result.mu.Lock()
	defer result.mu.Unlock()
	result.when, result.block, result.taken, result.ahead = time.Now(), height, taken, log == nil
	for i, came := range own.submitted {
		if !taken.Skipped(i) {
			r.commit.Observe(result.when.Sub(came).Seconds())
			continue
		}
		if _, early := result.skipped[i]; early { // see Pool.retryEarly
			continue
		}
		name := batch.At(own.data, i).Name()
		block, at, _ := log.Place(name)
		v := skippedValue{at: logPosition{block, at}}
		if v.at == (logPosition{}) {
			v.err = expiryOf(log).explain(name.Birth())
		}
		result.skip(i, v)
	}
	close(result.known)
}
