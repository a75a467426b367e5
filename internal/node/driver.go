package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/decision"
	"abad/internal/logstore"
	"abad/internal/outcome"
	"abad/internal/pace"
	"abad/internal/replica"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

const (
	// tickEvents limits what one tick takes in before it syncs and sends. It is enough for many
	// messages to share a sync, and few enough to answer soon.
	tickEvents = 256
	// inputQueue is how far intake and certifier can run ahead of a tick.
	inputQueue = 256
	// tripsPause is how often the round trips are measured. With many peers this takes longer than
	// most messages.
	tripsPause = 100 * time.Millisecond
	// scratchSize is enough for the journal entries of a sync with some thirty nodes. More are allocated.
	scratchSize = 64 << 10
)

// driver is the goroutine that owns the replica. It gives it all inputs and does what the replica's
// Ready says.
type driver struct {
	self         bft.ID
	quorum       bft.Quorum
	replica      *replica.Replica
	store        *store.Store
	head         *head
	transport    *net.Transport
	batcher      *batcher
	receipts     receipts
	tracker      *batchTracker
	intake       *intake
	fetcher      *fetcher
	certifier    *certifier
	catchUp      *catchUp
	certificates *certificateWriter
	decider      *decider
	witnesses    *witnesses
	records      *recordQueue
	faults       *faults
	history      history
	log          *slog.Logger
	now          func() time.Time // for headers; nothing else depends on it

	inputs         chan ledger.In
	decisionInputs chan decision.In // from the certifier
	calls          chan func()      // functions to run on the driver's goroutine
	started        chan struct{}    // closed when the node takes part
	ended          chan struct{}    // closed when run has ended and nobody takes inputs any more
	stopped        chan struct{}    // closed when the node has stopped

	observers Observers
	skew      clockSkew

	stored    []func() error // these wait for the batches that the replica knows of
	wake      time.Time      // when the replica wants to be called again; zero: no such time
	scratch   []byte         // empty, with room for encodings that are copied at once
	failed    error
	trips     []replica.Trip
	measured  time.Time     // when the round trips were measured
	redundant []pace.Bucket // by peer: limits messages without news
	stuck     bool          // see warnStuck
	converted *uint64       // see [Status]
}

// tell queues an input for the ledger.
func (d *driver) tell(ctx context.Context, in ledger.In) error {
	select {
	case d.inputs <- in:
		return nil
	case <-d.ended:
		return ErrStopped
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// tellDecisions queues an input for the decisions.
func (d *driver) tellDecisions(ctx context.Context, in decision.In) error {
	select {
	case d.decisionInputs <- in:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// run is the main loop. It ends with ctx, or when the store fails: a node that cannot write must
// not send.
func (d *driver) run(ctx context.Context) error {
	defer close(d.ended)
	if !d.waitForStart(ctx) {
		return d.failed
	}
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	links := d.lookAtLinks()
	for {
		timer.Reset(d.untilWake())
		select {
		case <-links:
			d.tellTime()
			links = d.lookAtLinks()
		case <-ctx.Done():
			return nil
		case look := <-d.calls:
			look()
		case in := <-d.decisionInputs:
			d.inputDecision(in)
		case in := <-d.inputs:
			d.tellTime()
			d.input(in)
		case <-d.transport.Inbox().Ready():
			d.tellTime()
		case <-d.head.wants:
			d.replica.Want(d.head.wanted.Load())
		case <-timer.C:
			d.tellTime()
		}
		woken := time.Now()
		d.drain()
		if err := d.finishTick(); err != nil {
			return err
		}
		d.replica.Worked(time.Since(woken))
	}
}

// drain takes what else has arrived, up to tickEvents.
func (d *driver) drain() {
	for range tickEvents {
		select {
		case in := <-d.inputs:
			d.input(in)
			continue
		default:
		}
		event, ok := d.transport.Inbox().Take()
		if !ok {
			return
		}
		d.handleEvent(event)
	}
}

// tellTime gives the replica the current time, and sometimes the round-trip times of its peers.
func (d *driver) tellTime() {
	if now := time.Now(); now.Sub(d.measured) >= tripsPause {
		d.measured = now
		for id := range d.quorum.IDs() {
			if id != d.self {
				d.trips[id] = replica.Trip{Least: d.transport.MinRTT(id), Usual: d.transport.RTT(id)}
			}
		}
		d.replica.Trips(d.trips)
	}
	d.input(ledger.Clock{Now: uint64(max(0, d.now().UnixMilli()))})
}

// untilWake returns how long to sleep if nothing happens.
func (d *driver) untilWake() time.Duration {
	if d.wake.IsZero() {
		return time.Hour
	}
	return max(time.Until(d.wake), 0)
}

// input gives the ledger an input.
func (d *driver) input(in ledger.In) {
	if s, ok := in.(queuedBatch); ok {
		d.stored = append(d.stored, s.stored)
		d.replica.Hold(time.Now(), s.Batch)
		if d.replica.Log().Logged(s.Digest) { // it arrived twice, the second time late
			d.intake.committed(d.replica.Log().Height(), []bft.Hash{s.Digest}, true)
		}
		return
	}
	if err := d.replica.Input(time.Now(), in); err != nil && d.failed == nil { // later ones follow from the first
		d.failed = fmt.Errorf("%T: %w", in, err)
	}
}

// pack closes the open batch, if there is one, and sends it off.
func (d *driver) pack() (replica.Batch, bool) {
	b := d.batcher.takeOpen()
	if b == nil {
		return replica.Batch{}, false
	}
	s, err := d.launch(b)
	if err != nil {
		d.failed = fmt.Errorf("batch: %w", err)
		return replica.Batch{}, false
	}
	d.stored = append(d.stored, s.stored)
	return s.Batch, true
}

// inputDecision gives the decisions an input from the certifier. Such an input is always valid.
func (d *driver) inputDecision(in decision.In) {
	if err := d.decider.input(in); err != nil {
		d.failed = fmt.Errorf("%T: %w", in, err)
	}
}

// do runs a function on the driver's goroutine and waits for it.
func (d *driver) do(ctx context.Context, look func()) error {
	done := make(chan struct{})
	select {
	case d.calls <- func() { look(); close(done) }:
		<-done
		return nil
	case <-d.stopped:
		return ErrStopped
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// A new node takes part only after its peers have confirmed that it is new (see [replica.Past]).

// waitForStart only runs functions of [driver.do] until the node may take part. It returns false if
// the node stops before, or fails.
func (d *driver) waitForStart(ctx context.Context) bool {
	for d.failed == nil {
		select {
		case <-d.started:
			return true
		case <-ctx.Done():
			return false
		case look := <-d.calls:
			look()
		}
	}
	return false
}

// hasStarted reports whether the node takes part.
func (d *driver) hasStarted() bool {
	select {
	case <-d.started:
		return true
	default:
		return false
	}
}

// waitStarted waits until the node takes part.
func (d *driver) waitStarted(ctx context.Context) error {
	select {
	case <-d.started:
		return nil
	case <-d.ended:
		return ErrStopped
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// restore brings the ledger to where the store is: blocks, batches, journal.
func (d *driver) restore() error {
	if err := d.restoreBlocks(); err != nil {
		return err
	}
	for p := range d.store.Pending() {
		data, err := logstore.ReadBatch(d.store, p.Digest)
		if err != nil {
			return err
		}
		names, err := batch.Check(data)
		if err != nil {
			return fmt.Errorf("stored batch %s: %w", p.Digest.Short(), err)
		}
		if !d.quorum.Valid(p.Author) { // it is ownBatches, or was a member once
			p.Author = d.self
		}
		sealed := countSealed(data)
		if d.intake.sealed.never(sealed) { // from an era with rules 0, and by no node of this release
			d.log.Warn("a pending batch has too many sealed values for any block and is skipped", "batch", p.Digest.Short())
			continue
		}
		d.intake.charge(p.Digest, pendingBatch{account: account{id: p.Author}, size: int64(p.Size), sealed: sealed, listed: true}) // as far as is known
		urgent := p.Author == d.self && logstore.HasAny(data, outcome.May)
		d.input(ledger.Hold{Digest: p.Digest, Author: p.Author, Values: names, Sealed: sealed, Urgent: urgent})
	}
	if err := d.decider.restore(); err != nil {
		return err
	}
	for _, epoch := range d.store.Epochs() {
		if epoch >= firstTopic {
			continue
		}
		err := d.store.Journal(epoch, func(data []byte) error {
			entry, err := ledger.DecodeEntry(d.quorum, data)
			if err != nil {
				return err
			}
			return d.replica.Replay(time.Now(), epoch, entry)
		})
		if err != nil {
			return fmt.Errorf("journal of epoch %d: %w", epoch, err)
		}
	}
	certified := d.replica.Log().CertifiedHeight()
	d.head.certified.Store(certified)
	d.transport.Release(certified)
	d.transport.SetPosition(d.position())
	return nil
}

// resume takes part from there. Messages that the journal makes us send again go to the outbox,
// for the peers that have not got them.
func (d *driver) resume() error {
	d.tellTime()
	if err := d.replica.Resume(time.Now()); err != nil {
		return err
	}
	close(d.started)
	return d.finishTick()
}

func (d *driver) restoreBlocks() error {
	last := new(ledger.Block)
	err := d.replica.RestoreLog(replica.Stored{
		Height: d.store.Height(), Certified: d.store.Certified(),
		Block: func(height uint64) (*ledger.Block, error) { return logstore.ReadBlock(d.store, height) },
		Names: func(b *ledger.Block) ([]batch.Name, error) { return logstore.ReadNames(d.store, b.Header) },
		Restored: func(b *ledger.Block, misfit error) error {
			if misfit == nil {
				d.history.restored(b)
				last = b
			} else if h := last.Header.Epoch; h > 0 && last.Hash() != b.Header.Previous { // either can be the wrong one
				return errors.Join(
					d.store.Corrupt(store.Corruption{Kind: store.KindBlock, Height: h + 1}, misfit),
					d.store.Corrupt(store.Corruption{Kind: store.KindBlock, Height: h}, misfit))
			}
			return misfit
		},
	})
	if err != nil {
		return err
	}
	d.publish(last)
	return nil
}

// head is how far the log is, for all goroutines. The driver and the writer of certificates move it.
type head struct {
	height    atomic.Uint64  // the last block that is durable
	claimed   atomic.Uint64  // the same for peers, see [replica.Replica.Claimed]
	certified atomic.Uint64  // the last block with a stored certificate, which also proves all earlier blocks
	end       atomic.Uint64  // the last block of the era; 0: the log does not say yet
	next, own atomic.Value   // the era that follows by the log, and the last one that [Node.Succeed] has named
	logTime   atomic.Uint64  // of the last block
	wanted    atomic.Uint64  // the last block for whose certificate a reader has waited
	wants     chan struct{}  // capacity 1: wanted has grown
	changed   pace.Broadcast // signals new durable blocks, certificates and results of decisions
	ended     chan struct{}  // closed when the node stops
}

// want asks the driver for a certificate that proves a block.
func (h *head) want(height uint64) {
	for old := h.wanted.Load(); old < height; old = h.wanted.Load() {
		if h.wanted.CompareAndSwap(old, height) {
			pace.Wake(h.wants)
		}
	}
}

// leaving reports whether the era ends, and this node has no part in the next one so far.
func (h *head) leaving() bool { return h.end.Load() > 0 && h.next.Load() != h.own.Load() }

// over reports whether the era has ended: its last block has a certificate.
func (h *head) over() bool {
	return replica.StageOf(h.end.Load(), h.height.Load(), h.certified.Load()) == replica.EndProved
}

// position is what this node tells its peers: how many durable blocks and certificates it has.
func (h *head) position() net.Position {
	return net.Position{Committed: h.claimed.Load(), Certified: h.certified.Load()}
}

// waitFor waits until a condition on the store holds, or the node stops.
func (h *head) waitFor(ctx context.Context, holds func() bool) error {
	return h.changed.WaitOrStop(ctx, h.ended, ErrStopped, holds)
}
