package mempool

import (
	"bytes"
	"errors"
	"slices"
	"testing"
	"time"

	"abad/internal/testing/testnet"

	"abad/batch"
	"abad/bft"
	"abad/internal/node/wire"
	"abad/internal/protocol/replica"
	"abad/ledger"
	"abad/store"
)

// A batch is in memory until a block has it, then on disk.
func TestABatchThatIsPushed(t *testing.T) {
	n := newPool(t)
	b, hold := launchOne(t, n, testnet.Value(1))
	if data, err := n.tracker.load(hold.Digest); err != nil || &data[0] != &b.data[0] {
		t.Errorf("on its way: %d bytes, %v", len(data), err)
	}
	if err := hold.Stored(); err != nil {
		t.Fatal(err)
	}
	if _, ours := n.batcher.landed(hold.Digest, 1); !ours {
		t.Fatal("it is not ours")
	}
	if data, err := n.tracker.load(hold.Digest); err != nil || !bytes.Equal(data, b.data) || &data[0] == &b.data[0] {
		t.Errorf("in a block: %d bytes, %v", len(data), err)
	}
	if _, err := n.tracker.load(bft.Sum(nil)); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("nobody's: %v", err)
	}
}

// Small batches travel with a header. If a block leaves that out, they are pushed.
func TestBatchesOfALeftOutHeaderArePushed(t *testing.T) {
	n := newPool(t)
	own, _ := launchOne(t, n, testnet.Value(1))
	for _, accepted := range [][]bft.ID{{0, 1, 2}, {1, 2, 3}} {
		n.GiveReceipts([]replica.Block{{Committed: ledger.Committed{Block: &ledger.Block{Header: ledger.BlockHeader{Accepted: accepted}}}}}, nil)
		if own.leftOut == slices.Contains(accepted, 0) {
			t.Errorf("a block has the headers of %v, and the batch is pushed: %v", accepted, own.leftOut)
		}
	}
}

// Each peer gets a batch once, by request or by push. It gets it again only if the link was lost. A
// malformed request gets an error.
func TestEachPeerGetsABatchOnce(t *testing.T) {
	n := newPool(t)
	_, small := launchOne(t, n, testnet.Value(1)) // no header may have taken it along
	_, first := launchOne(t, n, largeValue(2))
	_, second := launchOne(t, n, largeValue(3))
	if _, err := n.peers.Answer(t.Context(), 2, wire.AskBatch, first.Digest[:]); err != nil && !errors.Is(err, store.ErrNotFound) {
		t.Fatal(err)
	}
	if n.batcher.markGiven(first.Digest, 2) || !n.batcher.markGiven(first.Digest, 1) || n.batcher.markGiven(first.Digest, 1) {
		t.Error("a peer gets a batch twice, or not at all")
	}
	if again := n.batcher.resetGiven(1); !slices.Equal(again, []bft.Hash{small.Digest, first.Digest, second.Digest}) {
		t.Errorf("over a new link %v go again", again)
	}
	if !n.batcher.markGiven(first.Digest, 1) || n.batcher.markGiven(first.Digest, 2) {
		t.Error("a lost link counts for another peer")
	}
	for _, size := range []int{0, 1, 31, 33} {
		if _, err := n.peers.Answer(t.Context(), 2, wire.AskBatch, make([]byte, size)); err == nil {
			t.Errorf("a name of %d bytes is answered", size)
		}
	}
}

// A receipt that comes ahead counts the values before it. If the log already had a value of the
// batch, the client waits for the block, because only the log knows where that value is.
func TestReceiptsAhead(t *testing.T) {
	b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
	launched := func(name string, values int) (bft.Hash, []*Ticket) {
		var tickets []*Ticket
		for i := range values {
			ticket, err := b.enqueue(time.Now(), testnet.Value(i))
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
	receipts{b, discard{}}.giveAhead(block)
	for i, ticket := range wholeTickets {
		select {
		case <-ticket.result.known:
		default:
			t.Fatalf("value %d has no receipt", i)
		}
		got, err := ticket.Wait(t.Context(), 0)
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
	n := newPool(t)
	woken := func() bool {
		select {
		case <-n.tracker.wake:
			return true
		default:
			return false
		}
	}
	if n.tracker.launching(); woken() {
		t.Error("it is woken before there is a batch")
	}
	if launchOne(t, n, testnet.Value(0)); !woken() {
		t.Error("it sleeps although there is a batch")
	}
}

// A batch that travelled in a frame is not pushed again while epochs take long.
func TestWhenBatchesAreOfferedAgain(t *testing.T) {
	n := newPool(t)
	small, _ := launchOne(t, n, testnet.Value(1))
	made, large := launchOne(t, n, largeValue(2))
	made.since = small.since
	after := func(d time.Duration) int { return len(n.batcher.overdue(small.since.Add(d))) }
	if got := after(reofferAfter / 2); got != 0 {
		t.Errorf("%d are offered again at once", got)
	}
	if got := n.batcher.overdue(small.since.Add(2 * reofferAfter)); len(got) != 1 || got[0] != large.Digest {
		t.Errorf("after %v: %v, want the large one", 2*reofferAfter, got)
	}
	n.batcher.epochOpens(time.Now(), reofferSmallAfter)
	if got := after(3 * reofferSmallAfter); got != 1 {
		t.Errorf("%d are offered again after %v although epochs are slow, want the large one", got, 3*reofferSmallAfter)
	}
	n.batcher.epochOpens(time.Time{}, time.Millisecond/2)
	if got := after(7 * reofferSmallAfter); got != 2 {
		t.Errorf("%d are offered again after %v, want both", got, 7*reofferSmallAfter)
	}
}

// launchOne launches a batch with one value.
func launchOne(t *testing.T, n *Pool, v batch.Value) (*ownBatch, QueuedBatch) {
	t.Helper()
	if _, err := n.batcher.enqueue(time.Now(), v); err != nil {
		t.Fatal(err)
	}
	b := n.batcher.takeOpen()
	hold, _, err := n.launch(b)
	if err != nil {
		t.Fatal(err)
	}
	return b, hold
}

// Peers list orphans in order of arrival. A batch that came late could expire while a newer one gets in.
func TestBatchesGoAgainOldestFirst(t *testing.T) {
	n := newPool(t)
	var want []bft.Hash
	for i := range 12 {
		own, hold := launchOne(t, n, testnet.Value(i))
		own.since = time.Unix(int64(i), 0)
		if want = append(want, hold.Digest); hold.Stored() != nil {
			t.Fatal("it is not stored")
		}
	}
	if err := n.Restore(func(ledger.In) {}); err != nil {
		t.Fatal(err)
	}
	for name, got := range map[string][]bft.Hash{
		"left out": n.batcher.onlyFramed(), "overdue": n.batcher.overdue(time.Now()), "restored": n.restoredToList(),
	} {
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", name, got, want)
		}
	}
}

func TestValuesThatWereSetAsideKeepTheirOrder(t *testing.T) {
	n := newPool(t)
	s := n.conf.Store
	var want, got []batch.ValueID
	for range 2 { // a second transfer begins before the values of the first are proposed again
		for range 8 {
			v := batch.Value{ID: batch.NewIDAfter(0, randomSalt()), Payload: []byte("value")}
			own := n.newRetry()
			own.add(v, time.Now())
			if want = append(want, v.ID); n.storeRetry(own) != nil {
				t.Fatal("it is not stored")
			}
		}
		for b := range s.Pending() { // each attempt drops one, and is interrupted
			if err := errors.Join(SetAside(s, 0), s.DropBatch(b.Digest)); err != nil {
				t.Fatal(err)
			}
		}
	}
	if err := n.Resubmit(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	for own, _ := n.batcher.take(); own != nil; own, _ = n.batcher.take() {
		got = append(got, batch.At(own.data, 0).ID)
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}
