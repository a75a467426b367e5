package mempool

import (
	"context"
	"errors"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/node/peers"
	"abad/internal/testing/testnet"
	"abad/ledger"
)

// Whatever a peer says, it is a grant that sums cannot overflow. Peers of earlier releases say nothing.
func FuzzGrant(f *testing.F) {
	if g, _ := askGrant(f.Context(), testnet.Always(nil, nil), 1, 7); g != noLimit {
		f.Errorf("no answer grants %+v", g)
	}
	f.Add(codec.Marshal(peers.GrantAnswer{Size: smallBudget, Left: smallBudget}))
	f.Add(codec.Marshal(peers.GrantAnswer{Size: 1<<64 - 1, Left: 1<<64 - 1}))
	f.Add(codec.Marshal(peers.GrantAnswer{}))
	f.Fuzz(func(t *testing.T, answer []byte) {
		if g, _ := askGrant(t.Context(), testnet.Always(answer, nil), 1, 7); g.size < 1 || g.size > unlimited || g.until < 7 || g.until > unlimited+7 {
			t.Errorf("%+v", g)
		}
	})
}

// The default is a share of the room that is left.
func TestBudgetFollowsTheDisk(t *testing.T) {
	n := newPool(t)
	for room, want := range map[int64]int64{80 << 30: 10 << 30, 8 << 20: 1 << 20, -5: 1} {
		n.treasurer.conf.FreeSpace = func() (uint64, error) { return uint64(int64(n.treasurer.reserve) + room), nil }
		if err := n.treasurer.refill(); err != nil || n.Budget().Size != want {
			t.Errorf("with %d bytes of room: %+v, %v", room, n.Budget(), err)
		}
	}
}

// In a stall the proposer that owes least comes first. What it gets is shelved until it has paid.
func TestLoansInAStall(t *testing.T) {
	n := newPool(t)
	n.budget.refill(smallBudget, time.Now())
	modest, greedy := account{1, true}, account{2, true}
	overdraw(n, modest, 5*smallBudget)
	overdraw(n, greedy, 6*smallBudget)
	overdraw(n, account{id: 1}, 5*smallBudget)
	for turns := range 3 {
		n.budget.setStalled(turns)
		if m, g, push := n.budget.admits(modest), n.budget.admits(greedy), n.budget.admits(account{id: 1}); m != (turns >= 1) || g != (turns >= 2) || push {
			t.Errorf("after %d turns: modest %v, greedy %v, a push %v", turns, m, g, push)
		}
	}
	digest, data, names := someBatch()
	if hold, err := n.intake.enqueue(greedy, digest, data, names, false); err != nil || !hold.Shelved {
		t.Errorf("%+v, %v", hold, err)
	}
	n.budget.refund(100 * smallBudget)
	var told []ledger.In
	n.treasurer.conf.Tell = func(_ context.Context, in ledger.In) error { told = append(told, in); return nil }
	n.treasurer.watchOverdrafts(t.Context())
	if len(told) != 1 || told[0] != ledger.In(ledger.Unshelve{Author: 2}) {
		t.Error("the batch stays shelved")
	}
}

// Each way in is closed for a peer that is over its budget, except for what a block needs.
func TestOverdrawnAccounts(t *testing.T) {
	n := newPool(t)
	n.budget.refill(smallBudget, time.Now())
	in, pushed, pulled := n.intake, account{id: 1}, account{1, true}
	overdraw(n, pushed, smallBudget+MinSlack-batchOverhead-1)
	if !n.budget.admits(pushed) {
		t.Error("a peer is refused within the slack")
	}
	overdraw(n, pushed, 1-batchOverhead)
	overdraw(n, pulled, 10*smallBudget)
	digest, data, names := someBatch()
	unread := readerFunc(func([]byte) (int, error) { return 0, errors.New("the push is read") })
	if err := in.push(t.Context(), 1, digest[:], int64(len(data)), unread); !errors.Is(err, errOverdrawn) {
		t.Errorf("a push: %v", err)
	}
	if received(n, 1, data) {
		t.Error("a frame is taken")
	}
	if err := in.accept(t.Context(), pulled, digest, data, false); !errors.Is(err, errOverdrawn) {
		t.Errorf("an answer: %v", err)
	}
	f := askedFetcher(nil)
	f.intake, f.height = in, func() uint64 { return 1 }
	for epoch := range uint64(2) {
		f.fetch(t.Context(), want{Want: ledger.Want{Proposer: 1, Digest: digest, Epoch: epoch + 1}}) // it would panic if it asked
	}
	if queue := f.queues[1].list; len(queue) != 1 || queue[0].Epoch != 2 {
		t.Errorf("the fetcher still wants %v", queue)
	}
	if hold, err := in.enqueue(pulled, digest, data, names, true); err != nil || hold.Shelved {
		t.Errorf("a batch that a block needs: %+v, %v", hold, err)
	}
}

// A large cluster asks rarely, but its clients must not wait for that when the grant runs low.
func TestWhenAGrantIsStale(t *testing.T) {
	for _, c := range []struct {
		nodes       int
		spent, half int64
		want        time.Duration
	}{
		{4, 0, 100, time.Second},
		{10, 0, 100, time.Second},
		{32, 99, 100, 47 * time.Second},
		{32, 100, 100, time.Second},
		{32, 0, 0, time.Second},
		{100, 0, 100, 2 * time.Minute},
	} {
		testnet.Bubble(t, func(t *testing.T) {
			quorum, err := bft.NewQuorum(c.nodes)
			if err != nil {
				t.Fatal(err)
			}
			b, began := newBudget(0, quorum), time.Now()
			b.spend(c.spent)
			if awaitStaleGrant(t.Context(), b, c.half); time.Since(began) != c.want {
				t.Errorf("%+v: after %v", c, time.Since(began))
			}
		})
	}
}

// overdraw charges an account with more than it may have.
func overdraw(n *Pool, of account, bytes int) { _, _ = n.budget.take(of, bytes, true) }

// A member that has gone beyond what its peers grant has to wait at their rate, and not at its own.
func TestWaitForPeers(t *testing.T) {
	n := newPool(t)
	n.budget.refill(1<<30, time.Now())
	for peer := range n.budget.quorum.IDs() {
		n.budget.setGrant(peer, grant{size: 2400, until: 2400})
	}
	if n.budget.spend(2399); n.Budget().Wait != 0 {
		t.Errorf("within the grant: %+v", n.Budget())
	}
	if n.budget.spend(500); n.Budget().Wait.Round(time.Hour) != 5*time.Hour {
		t.Errorf("beyond it: %+v", n.Budget())
	}
}
