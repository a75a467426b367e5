package node

import (
	"context"
	"fmt"
	"log/slog"
	"runtime"
	"time"

	"abad/bft"
	"abad/internal/decision"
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
	for {
		timer.Reset(d.untilWake())
		select {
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
		case <-timer.C:
			d.tellTime()
		}
		d.drain()
		// Let goroutines that hold received messages put them into the inbox, so that these share
		// the sync.
		runtime.Gosched()
		d.drain()
		if err := d.finishTick(); err != nil {
			return err
		}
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
			d.intake.committed([]bft.Hash{s.Digest}, true)
		}
		return
	}
	if err := d.replica.Input(time.Now(), in); err != nil {
		d.failed = fmt.Errorf("%T: %w", in, err)
	}
}

// seal closes the open batch, if there is one, and sends it off.
func (d *driver) seal() (replica.Batch, bool) {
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
