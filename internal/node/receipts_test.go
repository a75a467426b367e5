package node

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/chain"
	"abad/internal/replica"
	"abad/ledger"
)

// resolvedBatch returns the tickets of an own batch with five values. The last two were submitted
// together. The block has skipped the second and the fourth.
func resolvedBatch(t *testing.T) (tickets []*Ticket) {
	t.Helper()
	quorum, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	b := newBatcher(Limits{}.withDefaults(), newSealedLoad(true), 0)
	for i := 0; i < 5; i = len(tickets) {
		vs := []batch.Value{value(i), value(i + 1)}
		if i < 3 {
			vs = vs[:1]
		}
		ticket, err := b.enqueue(time.Now(), vs...)
		if err != nil {
			t.Fatal(err)
		}
		for range ticket.Len() {
			tickets = append(tickets, ticket)
		}
	}
	log := replica.New(replica.Config{Config: ledger.Config{Quorum: quorum, Epochs: 8}}).Log()
	header := ledger.BlockHeader{Version: ledger.BlockVersion, Era: 1, Epoch: 1, Values: 2}
	if err := log.Restore(&ledger.Block{Header: header}, []batch.Name{value(77).Name(), value(1).Name()}, true); err != nil {
		t.Fatal(err)
	}
	receipts{b, noObserver{}}.resolve(b.takeOpen(), chain.Batch{Taken: ledger.Taken{Total: 5, Skip: []byte{0b01010}}, First: 100}, 7, log)
	return tickets
}

// A skipped value has no position in the block. It gets the receipt of its first occurrence, if
// there is one.
func TestTicketsOfABatchWithRepeats(t *testing.T) {
	tickets := resolvedBatch(t)
	for i, index := range map[int]uint64{0: 100, 2: 101, 4: 102} {
		got, err := tickets[i].Wait(within(t), i-tickets[i].first)
		if want := (Receipt{Block: 7, Index: index, Took: got.Took}); err != nil || got != want {
			t.Errorf("value %d: %+v, %v, want %+v", i, got, err, want)
		}
	}
	if got, err := tickets[1].Wait(within(t), 0); err != nil || got.Block != 1 || got.Index != 1 {
		t.Errorf("the first one's receipt: %+v, %v", got, err)
	}
	if got, err := tickets[3].Wait(within(t), 0); !errors.Is(err, ErrExpired) || got != (Receipt{}) {
		t.Errorf("a value that has expired: %+v, %v", got, err)
	}
}

// If a ticket says that a value is stored, the value survives a stop of the node, even if no block
// could be made. It gets into the log when the others are there.
func TestStoredValuesOutliveAStop(t *testing.T) {
	c := newCluster(t, 4)
	c.start(0) // alone
	const values = 10
	for i := range values {
		ticket, err := c.nodes[0].Mempool.Enqueue(time.Now(), value(i))
		if err == nil {
			err = ticket.Stored(within(t))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	c.kill(0)
	c.startAll()
	for i := range values {
		eventually(t, fmt.Sprintf("value %d is in the log", i), func() bool {
			_, err := c.nodes[1].Find(within(t), value(i).ID)
			return err == nil
		})
	}
}

// If a batch is never stored, its tickets end with the node.
func TestStoredOfANodeThatStops(t *testing.T) {
	b := newBatcher(Limits{}.withDefaults(), newSealedLoad(true), 0)
	ticket, err := b.enqueue(time.Now(), value(1))
	if err != nil {
		t.Fatal(err)
	}
	short, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	if err := ticket.Stored(short); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("it is only in memory: %v", err)
	}
	b.stop()
	if err := ticket.Stored(within(t)); !errors.Is(err, ErrStopped) {
		t.Errorf("stopped: %v", err)
	}
}

// A value that the log has already gets the receipt of its first occurrence. If the log has forgotten
// that, the value has expired.
func TestReceiptsOfRepeats(t *testing.T) {
	quorum, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	b := newBatcher(Limits{}.withDefaults(), newSealedLoad(true), 0)
	ticket, err := b.enqueue(time.Now(), value(0), value(1))
	if err != nil {
		t.Fatal(err)
	}
	own := b.takeOpen()
	digest := batch.Digest(own.data)
	b.launched(digest, own)
	r := replica.New(replica.Config{Config: ledger.Config{Quorum: quorum, Epochs: 1}})
	first := ledger.Committed{Block: &ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Era: 1, Epoch: 1, Time: 1, Values: 2, Previous: r.Log().Hash()}}}
	first.Values = []batch.Name{value(7).Name(), value(0).Name()}
	if err := r.Log().Restore(first.Block, first.Values, true); err != nil {
		t.Fatal(err)
	}
	second := ledger.Committed{Block: &ledger.Block{Header: ledger.BlockHeader{Epoch: 2}, Batches: []ledger.Taken{{Digest: digest, Total: 2, Skip: []byte{3}}}}}
	receipts{b, noObserver{}}.give([]replica.Block{{Committed: first}, {Committed: second}}, r.Log())
	if got, err := ticket.Wait(within(t), 0); err != nil || got.Block != 1 || got.Index != 1 {
		t.Errorf("a value of block 1: %+v, %v", got, err)
	}
	if _, err := ticket.Wait(within(t), 1); !errors.Is(err, ErrExpired) {
		t.Errorf("a value that the log does not know: %v", err)
	}
}

// A member that leaves cannot promise a value that no block has taken. One that stays takes it along.
func TestALeaverPromisesNothing(t *testing.T) {
	c := newCluster(t, 4)
	c.startAll()
	for _, n := range c.nodes[:3] {
		if err := n.Succeed(within(t), bft.Hash{1}); err != nil {
			t.Fatal(err)
		}
	}
	for id, n := range c.nodes {
		eventually(t, "the end of the era", n.head.over)
		ticket, err := n.Mempool.Enqueue(time.Now(), batch.Value{ID: n.Mempool.NewID(), Payload: []byte("late")})
		if err != nil {
			t.Fatal(err)
		}
		ctx := within(t)
		if id == 3 { // no block follows, so it waits until its client gives up
			var giveUp context.CancelFunc
			ctx, giveUp = context.WithTimeout(ctx, 200*time.Millisecond)
			defer giveUp()
		}
		if err = ticket.Stored(ctx); (err == nil) != (id < 3) {
			t.Errorf("node %d: %v", id, err)
		}
	}
}

// A request with many values asks for each of them, and its time may run out meanwhile.
func TestStoredAfterTheContextHasEnded(t *testing.T) {
	c := newCluster(t, 1)
	c.startAll()
	ticket, err := c.nodes[0].Mempool.Enqueue(time.Now(), keyed("a", "text"))
	if err == nil {
		err = ticket.Stored(within(t))
	}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	for i := 0; i < 100 && err == nil; i++ {
		err = ticket.Stored(ended)
	}
	if err != nil {
		t.Error(err)
	}
}

// Who hears that an id has expired looks it up next, and a lookup reads up to the published height.
func TestHeightIsPublishedBeforeTheExpiry(t *testing.T) {
	quorum, _ := bft.NewQuorum(4)
	r := replica.New(replica.Config{Config: ledger.Config{Quorum: quorum, Epochs: 8}})
	last := &ledger.Block{Header: ledger.BlockHeader{Epoch: 1}}
	var current atomic.Pointer[driver]
	var done atomic.Bool
	var reading sync.WaitGroup
	defer reading.Wait()
	defer done.Store(true)
	reading.Go(func() {
		for !done.Load() {
			if d := current.Load(); d != nil && d.mempool.batcher.expiry.Load() != nil && d.head.Height() == 0 {
				t.Error("ids have expired by a block that no lookup reads")
				return
			}
		}
	})
	for range 100_000 {
		d := &driver{replica: r, head: new(head), mempool: &Pool{batcher: new(batcher)}}
		current.Store(d)
		d.publish(last)
	}
}
