package mempool

import (
	"context"
	"errors"
	"testing"
	"time"

	"abad/internal/testing/testnet"

	"abad/batch"
	"abad/bft"
	"abad/internal/node/head"
	"abad/internal/protocol/chain"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// A value that the log has already gets the receipt of its first occurrence. If the log has forgotten
// that, the value has expired.
func TestReceiptsOfRepeats(t *testing.T) {
	quorum, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
	ticket, err := b.enqueue(time.Now(), testnet.Value(0), testnet.Value(1))
	if err != nil {
		t.Fatal(err)
	}
	own := b.takeOpen()
	digest := batch.Digest(own.data)
	b.launched(digest, own)
	r := replica.New(replica.Config{Config: ledger.Config{Quorum: quorum, Epochs: 1}})
	first := ledger.Committed{Block: &ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Era: 1, Epoch: 1, Time: 1, Values: 2, Previous: r.Log().Hash()}}}
	first.Values = []batch.Name{testnet.Value(7).Name(), testnet.Value(0).Name()}
	if err := r.Log().Restore(first.Block, first.Values, true); err != nil {
		t.Fatal(err)
	}
	second := ledger.Committed{Block: &ledger.Block{Header: ledger.BlockHeader{Epoch: 2}, Batches: []ledger.Taken{{Digest: digest, Total: 2, Skip: []byte{3}}}}}
	receipts{b, discard{}}.give([]replica.Block{{Committed: first}, {Committed: second}}, r.Log())
	if got, err := ticket.Wait(t.Context(), 0); err != nil || got.Block != 1 || got.Index != 1 {
		t.Errorf("a value of block 1: %+v, %v", got, err)
	}
	if _, err := ticket.Wait(t.Context(), 1); !errors.Is(err, ErrExpired) {
		t.Errorf("a value that the log does not know: %v", err)
	}
}

// If a batch is never stored, its tickets end with the node.
func TestStoredOfANodeThatStops(t *testing.T) {
	b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
	ticket, err := b.enqueue(time.Now(), testnet.Value(1))
	if err != nil {
		t.Fatal(err)
	}
	short, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	if err := ticket.Stored(short); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("it is only in memory: %v", err)
	}
	b.stop()
	if err := ticket.Stored(t.Context()); !errors.Is(err, head.ErrStopped) {
		t.Errorf("stopped: %v", err)
	}
}

// A value can wait for its batch to be stored, or its client for a timeout. What counts for a 202 is the log at the end of that wait.
func TestStoredGoesByTheLogAsItIsThen(t *testing.T) {
	calm, crowded := ledger.Newer{Blocks: 100, Share: 10, Orphan: 10}, ledger.Newer{Blocks: 100, Share: 10, Orphan: 10, Crowded: true}
	for name, c := range map[string]struct {
		meanwhile func(*Pool)
		want      error
	}{
		"nothing happens":       {func(*Pool) {}, nil},
		"the memory is crowded": {func(p *Pool) { p.batcher.expiry.Store(&expiry{newer: crowded}) }, context.Canceled},
		"the id gets old":       {func(p *Pool) { p.head.SetHeight(101, 1) }, context.Canceled},
		"the node is to leave":  {func(p *Pool) { p.head.SetEraEnd(50, bft.Hash{1}) }, context.Canceled},
	} {
		p := newPool(t)
		p.ids = heightIDs{p}
		p.batcher.expiry.Store(&expiry{newer: calm})
		ticket, err := p.Enqueue(time.Now(), batch.Value{ID: batch.NewIDAfter(0, [16]byte{}), Payload: []byte("value")})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		stored := make(chan error)
		go func() { stored <- ticket.Stored(ctx) }()
		for !ticket.result.awaited.Load() {
			time.Sleep(time.Millisecond)
		}
		c.meanwhile(p)
		ticket.result.markStored()
		cancel()
		if err := <-stored; !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
}

// A skipped value has no position in the block. It gets the receipt of its first occurrence, if
// there is one.
func TestTicketsOfABatchWithRepeats(t *testing.T) {
	tickets := resolvedBatch(t)
	for i, index := range map[int]uint64{0: 100, 2: 101, 4: 102} {
		got, err := tickets[i].Wait(t.Context(), i-tickets[i].first)
		if want := (Receipt{Block: 7, Index: index, Took: got.Took}); err != nil || got != want {
			t.Errorf("value %d: %+v, %v, want %+v", i, got, err, want)
		}
	}
	if got, err := tickets[1].Wait(t.Context(), 0); err != nil || got.Block != 1 || got.Index != 1 {
		t.Errorf("the first one's receipt: %+v, %v", got, err)
	}
	if got, err := tickets[3].Wait(t.Context(), 0); !errors.Is(err, ErrExpired) || got != (Receipt{}) {
		t.Errorf("a value that has expired: %+v, %v", got, err)
	}
}

// resolvedBatch returns the tickets of an own batch with five values. The last two were submitted
// together. The block has skipped the second and the fourth.
func resolvedBatch(t *testing.T) (tickets []*Ticket) {
	t.Helper()
	quorum, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
	for i := 0; i < 5; i = len(tickets) {
		vs := []batch.Value{testnet.Value(i), testnet.Value(i + 1)}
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
	if err := log.Restore(&ledger.Block{Header: header}, []batch.Name{testnet.Value(77).Name(), testnet.Value(1).Name()}, true); err != nil {
		t.Fatal(err)
	}
	receipts{b, discard{}}.resolve(b.takeOpen(), chain.Batch{Taken: ledger.Taken{Total: 5, Skip: []byte{0b01010}}, First: 100}, 7, log)
	return tickets
}
