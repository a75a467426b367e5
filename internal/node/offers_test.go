package node

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/fresh"
	"abad/internal/logstore"
	"abad/internal/replica"
	"abad/internal/wire"
	"abad/ledger"
	"abad/store"
)

// Each peer gets a batch once, by request or by push. It gets it again only if the link was lost. A
// malformed request gets an error.
func TestEachPeerGetsABatchOnce(t *testing.T) {
	n := unstarted(t)
	_, small := launchOne(t, n, value(1)) // no header may have taken it along
	_, first := launchOne(t, n, largeValue(2))
	_, second := launchOne(t, n, largeValue(3))
	if _, err := n.answer(t.Context(), 2, wire.AskBatch, first.Digest[:]); err != nil && !errors.Is(err, store.ErrNotFound) {
		t.Fatal(err)
	}
	if n.Mempool.batcher.markGiven(first.Digest, 2) || !n.Mempool.batcher.markGiven(first.Digest, 1) || n.Mempool.batcher.markGiven(first.Digest, 1) {
		t.Error("a peer gets a batch twice, or not at all")
	}
	if again := n.Mempool.batcher.resetGiven(1); !slices.Equal(again, []bft.Hash{small.Digest, first.Digest, second.Digest}) {
		t.Errorf("over a new link %v go again", again)
	}
	if !n.Mempool.batcher.markGiven(first.Digest, 1) || n.Mempool.batcher.markGiven(first.Digest, 2) {
		t.Error("a lost link counts for another peer")
	}
	for _, size := range []int{0, 1, 31, 33} {
		if _, err := n.answer(t.Context(), 2, wire.AskBatch, make([]byte, size)); err == nil {
			t.Errorf("a name of %d bytes is answered", size)
		}
	}
}

// A batch is in memory until a block has it, then on disk.
func TestABatchThatIsPushed(t *testing.T) {
	n := unstarted(t)
	b, hold := launchOne(t, n, value(1))
	if data, err := n.Mempool.tracker.load(hold.Digest); err != nil || &data[0] != &b.data[0] {
		t.Errorf("on its way: %d bytes, %v", len(data), err)
	}
	if err := hold.stored(); err != nil {
		t.Fatal(err)
	}
	if _, ours := n.Mempool.batcher.landed(hold.Digest, 1); !ours {
		t.Fatal("it is not ours")
	}
	if data, err := n.Mempool.tracker.load(hold.Digest); err != nil || !bytes.Equal(data, b.data) || &data[0] == &b.data[0] {
		t.Errorf("in a block: %d bytes, %v", len(data), err)
	}
	if _, err := n.Mempool.tracker.load(bft.Sum(nil)); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("nobody's: %v", err)
	}
}

// A node cannot get the blocks, because nobody has the payload of the first one any more. It still
// gives correct receipts for new values of its clients.
func TestReceiptsOfANodeThatIsBehind(t *testing.T) {
	c := newCluster(t, 4)
	for i := range 3 {
		c.start(i)
	}
	c.confs[3].hooks.askAheadAfter = 100 * time.Millisecond
	c.submitAll(0, 30, 0, 1, 2)
	ctx := within(t)
	first, err := c.nodes[0].Block(1)
	if err != nil {
		t.Fatal(err)
	}
	for i := range 3 {
		if err := c.nodes[i].WaitHeight(ctx, 1); err != nil {
			t.Fatal(err)
		}
		eventually(t, "node 3 is to be sent nothing more", func() bool { return c.nodes[i].peers.Held().Messages == 0 })
		for _, taken := range first.Batches {
			if err := c.nodes[i].store.DropBatch(taken.Digest); err != nil {
				t.Fatal(err)
			}
		}
	}
	c.start(3)
	for i := 30; i < 33; i++ {
		want := value(i)
		r, err := c.nodes[3].Mempool.Submit(ctx, want)
		if err != nil {
			t.Fatal(err)
		}
		if err := c.nodes[1].WaitHeight(ctx, r.Block); err != nil {
			t.Fatal(err)
		}
		if !r.Ahead {
			t.Errorf("receipt %+v does not say that the block is not here", r)
		}
		values, err := c.nodes[1].Values(r.Block)
		if err != nil || r.Index >= uint64(len(values)) || values[r.Index].ID != want.ID || !bytes.Equal(values[r.Index].Payload, want.Payload) {
			t.Fatalf("receipt %+v of value %d: %v", r, i, err)
		}
	}
	if _, err := c.nodes[3].Block(1); !errors.Is(err, logstore.ErrNotFound) {
		t.Errorf("node 3 has got block 1: %v", err)
	}
	soon, cancel := context.WithTimeout(ctx, 200*time.Millisecond)
	defer cancel()
	if height, err := c.nodes[3].Fresh(soon); !errors.Is(err, fresh.ErrUnconfirmed) {
		t.Errorf("a fresh read lacks what the node has acknowledged: height %d, %v", height, err)
	}
}

// A receipt that comes ahead counts the values before it. If the log already had a value of the
// batch, the client waits for the block, because only the log knows where that value is.
func TestReceiptsAhead(t *testing.T) {
	b := newBatcher(Limits{}.withDefaults(), newSealedLoad(true), 0)
	launched := func(name string, values int) (bft.Hash, []*Ticket) {
		var tickets []*Ticket
		for i := range values {
			ticket, err := b.enqueue(time.Now(), value(i))
			if err != nil {
				t.Fatal(err)
			}
			tickets = append(tickets, ticket)
		}
		digest := bft.Sum([]byte(name))
		b.launched(digest, b.takeOpen())
		return digest, tickets
	}
	whole, wholeTickets := launched("whole", 2)
	partly, partlyTickets := launched("partly", 3)
	block := &ledger.Block{Header: ledger.BlockHeader{Epoch: 7}, Batches: []ledger.Taken{
		{Digest: bft.Sum([]byte("another's")), Total: 10, Skip: []byte{1, 0}},
		{Digest: partly, Total: 3, Skip: []byte{2}},
		{Digest: whole, Total: 2},
	}}
	receipts{b, noObserver{}}.giveAhead(block)
	for i, ticket := range wholeTickets {
		select {
		case <-ticket.result.known:
		default:
			t.Fatalf("value %d has no receipt", i)
		}
		got, err := ticket.Wait(within(t), 0)
		if want := (Receipt{Block: 7, Index: uint64(9 + 2 + i), Ahead: true, Took: got.Took}); got != want || err != nil || got.Took <= 0 {
			t.Errorf("value %d: %+v, %v, want %+v", i, got, err, want)
		}
	}
	for i, ticket := range partlyTickets {
		select {
		case <-ticket.result.known:
			t.Errorf("value %d of a batch with a repeat has a receipt", i)
		default:
		}
	}
	if _, ours := b.landed(partly, 1); !ours {
		t.Error("the batch with a repeat does not wait any more")
	}
}

// The tracker looks for batches when it is woken, and then sleeps if there are none. So it must not be woken before
// the batch is there.
func TestTheTrackerIsWokenForABatch(t *testing.T) {
	n := unstarted(t)
	woken := func() bool {
		select {
		case <-n.Mempool.tracker.wake:
			return true
		default:
			return false
		}
	}
	if n.Mempool.tracker.launching(); woken() {
		t.Error("it is woken before there is a batch")
	}
	if launchOne(t, n, value(0)); !woken() {
		t.Error("it sleeps although there is a batch")
	}
}

// Small batches travel with a header. If a block leaves that out, they are pushed.
func TestBatchesOfALeftOutHeaderArePushed(t *testing.T) {
	n := unstarted(t)
	own, _ := launchOne(t, n, value(1))
	for _, accepted := range [][]bft.ID{{0, 1, 2}, {1, 2, 3}} {
		n.Mempool.GiveReceipts([]replica.Block{{Committed: ledger.Committed{Block: &ledger.Block{Header: ledger.BlockHeader{Accepted: accepted}}}}}, nil)
		if own.leftOut == slices.Contains(accepted, 0) {
			t.Errorf("a block has the headers of %v, and the batch is pushed: %v", accepted, own.leftOut)
		}
	}
}
