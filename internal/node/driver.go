package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/system"
	"abad/internal/log/logstore"
	"abad/internal/node/catchup"
	"abad/internal/node/head"
	"abad/internal/node/mempool"
	"abad/internal/node/outcomes"
	"abad/internal/node/peers"
	"abad/internal/node/rollback"
	"abad/internal/node/signer"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/replica"
	"abad/ledger"
	"abad/store"
)

const (
	// tickEvents limits what one tick takes in before it syncs and sends. It is enough for many
	// messages to share a sync, and few enough to answer soon.
	tickEvents = 256
	// inputQueue is how far the parts can run ahead of a tick.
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
	replica *replica.Replica
	window  uint64 // K
	store   *store.Store
	head    *head.Head
	peers   peers.Peers
	history history
	log     *slog.Logger
	now     func() time.Time // for headers; nothing else depends on it

	rollback *rollback.Guard
	signer   *signer.Signer
	mempool  *mempool.Pool
	catchUp  *catchup.Syncer
	outcomes *outcomes.Service
	decider  *outcomes.Decider

	inputs         chan ledger.In
	decisionInputs chan decision.In // from package outcomes
	calls          chan func()      // functions to run on the driver's goroutine
	ended          chan struct{}    // closed when run has ended and nobody takes inputs any more

	observers Observers
	skew      clockSkew

	stored    []func() error // these wait for the batches that the replica knows of
	wake      time.Time      // when the replica wants to be called again; zero: no such time
	scratch   []byte         // empty, with room for encodings that are copied at once
	failed    error
	trips     []replica.Trip
	measured  time.Time     // when the round trips were measured
	load      *system.Load  // nil on a simulated network, where processors take no time
	redundant []pace.Bucket // by peer: limits messages without news
	previewed bool          // peers may send a preview
	previews  []preview     // by peer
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
	case <-d.ended:
		return ErrStopped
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
			d.decider.Inform(in)
		case in := <-d.inputs:
			d.tellTime()
			d.input(in)
		case <-d.peers.Inbox().Ready():
			d.tellTime()
		case <-d.head.Wants():
			d.replica.Want(d.head.Wanted())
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
		event, ok := d.peers.Inbox().Take()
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
		for id := range d.peers.Quorum.IDs() {
			if id != d.peers.Self {
				d.trips[id] = replica.Trip{Least: d.peers.MinRTT(id), Usual: d.peers.RTT(id)}
			}
		}
		d.replica.Trips(d.trips)
		if d.load != nil {
			d.replica.Load(d.load.Busy())
		}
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
	if s, ok := in.(mempool.QueuedBatch); ok {
		d.stored = append(d.stored, s.Stored)
		d.replica.Hold(time.Now(), s.Batch)
		if d.replica.Log().Logged(s.Digest) { // it arrived twice, the second time late
			d.mempool.Committed(d.replica.Log().Height(), []bft.Hash{s.Digest}, true)
		}
		return
	}
	if err := d.replica.Input(time.Now(), in); err != nil && d.failed == nil { // later ones follow from the first
		d.failed = fmt.Errorf("%T: %w", in, err)
	}
}

// pack closes the open batch, if there is one, and sends it off.
func (d *driver) pack() (replica.Batch, bool) {
	b, some, err := d.mempool.Pack()
	if err != nil {
		d.failed = fmt.Errorf("batch: %w", err)
	} else if some {
		d.stored = append(d.stored, b.Stored)
	}
	return b.Batch, some
}

// do runs a function on the driver's goroutine and waits for it.
func (d *driver) do(ctx context.Context, look func()) error {
	done := make(chan struct{})
	select {
	case d.calls <- func() { look(); close(done) }:
		<-done
		return nil
	case <-d.head.Stopped():
		return ErrStopped
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// look calls a function with the ledger, on the driver's goroutine.
func (d *driver) look(ctx context.Context, at func(*ledger.Machine)) error {
	return d.do(ctx, func() { at(d.replica.Log()) })
}

// A new node takes part only after its peers have confirmed that it is new (see [replica.Past]).

// waitForStart only runs functions of [driver.do] until the node may take part. It returns false if
// the node stops before, or fails.
func (d *driver) waitForStart(ctx context.Context) bool {
	for d.failed == nil {
		select {
		case <-d.head.Started():
			return true
		case <-ctx.Done():
			return false
		case look := <-d.calls:
			look()
		}
	}
	return false
}

// restore brings the ledger to where the store is: blocks, batches, journal.
func (d *driver) restore() error {
	if err := d.restoreBlocks(); err != nil {
		return err
	}
	if err := d.mempool.Restore(d.input); err != nil {
		return err
	}
	if err := d.decider.Restore(); err != nil {
		return err
	}
	for _, epoch := range d.store.Epochs() {
		if epoch >= outcomes.FirstJournal {
			continue
		}
		err := d.store.Journal(epoch, func(data []byte) error {
			entry, err := ledger.DecodeEntry(d.peers.Quorum, data)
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
	d.head.SetCertified(certified)
	d.peers.Release(certified)
	d.peers.SetPosition(d.position())
	return nil
}

// resume takes part from there. Messages that the journal makes us send again go to the outbox,
// for the peers that have not got them.
func (d *driver) resume() error {
	d.tellTime()
	if err := d.replica.Resume(time.Now()); err != nil {
		return err
	}
	d.head.Start()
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
