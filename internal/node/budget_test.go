package node

import (
	"bytes"
	"errors"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/codec"
	"abad/internal/testnet"
	"abad/internal/tier"
	"abad/ledger"
)

const (
	smallBudget = 1 << 20
	bulkSize    = 100 << 10
)

// withBudgets plays a scene in which the first nodes have these budgets, and the others what their disks allow.
func withBudgets(t *testing.T, meddle func(*Node), budgets []int64, play func(scene)) {
	inBubble(t, func(t *testing.T) {
		const delay = 3 * time.Millisecond
		c, network := newSimCluster(t, 4, delay)
		for i, size := range budgets {
			c.confs[i].Limits.MemberBytes = size
		}
		c.meddle = meddle
		c.startAll()
		time.Sleep(3 * time.Second)
		play(scene{c, network, delay})
	})
}

func bulk(n *Node) batch.Value {
	return batch.Value{ID: n.Mempool.NewID(), Payload: make([]byte, bulkSize)}
}

// fill submits large values one by one, and returns how many got into the log before one was refused.
func (c *cluster) fill(node, most int) (count int) {
	c.t.Helper()
	for ; count < most; count++ {
		if _, err := c.nodes[node].Mempool.Submit(within(c.t), bulk(c.nodes[node])); errors.Is(err, ErrBudget) {
			break
		} else if err != nil {
			c.t.Fatal(err)
		}
	}
	return count
}

// overdraw charges an account with more than it may have.
func overdraw(n *Node, of account, bytes int) { _, _ = n.Mempool.budget.take(of, bytes, true) }

// A member with a large disk refuses its clients before its peers refuse it. Other members and votes go on.
func TestClientsKeepToTheBudgetAtPeers(t *testing.T) {
	withBudgets(t, nil, []int64{smallBudget, smallBudget}, func(s scene) {
		if count := s.fill(3, 50); count != smallBudget/bulkSize+1 {
			s.t.Errorf("%d values were taken", count)
		}
		if b := s.nodes[3].Mempool.Budget(); b.Size != smallBudget {
			s.t.Errorf("it says %+v", b)
		}
		if a := s.nodes[0].Mempool.budget.describe().Members[3]; a.Refused > 0 {
			s.t.Errorf("a peer has refused a correct member: %+v", a)
		}
		s.submit(2, nil)
		if _, err := s.nodes[3].Outcomes.Propose(within(s.t), "name", []byte("value")); err != nil {
			s.t.Errorf("a proposal: %v", err)
		}
		for i := range 3 {
			s.nodes[i].Mempool.budget.refund(smallBudget)
		}
		time.Sleep(2 * grantPause)
		if s.fill(3, 1) != 1 {
			s.t.Error("it does not notice that there is room again")
		}
	})
}

// f nodes that grant nothing hold nobody up. They still get the blocks, also after a time away.
func TestOneNodeCannotTakeABudgetAway(t *testing.T) {
	tier.Slow(t)
	withBudgets(t, nil, []int64{1}, func(s scene) {
		const count = 30 // more than the slack of both accounts
		follows := func() {
			if err := s.nodes[0].WaitHeight(within(s.t), s.nodes[3].Height()); err != nil {
				s.t.Fatal(err)
			}
		}
		live := s.fill(3, count)
		follows()
		s.kill(0)
		missed := s.fill(3, count)
		s.start(0)
		follows()
		if live+missed != 2*count {
			s.t.Errorf("%d and %d values were taken", live, missed)
		}
	})
}

// A member that ignores its budget gets no further than its two accounts, however long it tries.
func TestAMemberThatIgnoresItsBudget(t *testing.T) {
	tier.Slow(t)
	reckless := func(n *Node) {
		if n.config.Self == 3 {
			n.Mempool.batcher.budget = new(budget)
		}
	}
	withBudgets(t, reckless, []int64{smallBudget, smallBudget, smallBudget}, func(s scene) {
		for range 70 {
			if _, err := s.nodes[3].Mempool.Enqueue(time.Now(), bulk(s.nodes[3])); err != nil {
				s.t.Fatal(err)
			}
			time.Sleep(100 * time.Millisecond)
		}
		for range 2 {
			time.Sleep(10 * minStallTurn) // its own open epoch is no stall
			s.submit(0, nil)
		}
		for i, n := range s.nodes[:3] {
			const most = 2 * (smallBudget + minSlack + smallBudget/2) // the last batch of an account can have several values
			if has := int64(n.store.CommittedBytes()) + n.Mempool.intake.held()[3]; has < smallBudget || has > most {
				s.t.Errorf("node %d has taken %d bytes", i, has)
			}
			if left := n.Mempool.Budget().Left; left < smallBudget*9/10 {
				s.t.Errorf("node %d has %d bytes left for its own clients", i, left)
			}
		}
	})
}

// A faulty member leaves orphans at a correct one, beyond what the others pull for that, and falls silent. The log needs
// the header that lists them, and the correct member's clients need their budget.
func TestOrphansCannotStallTheLog(t *testing.T) {
	withBudgets(t, nil, []int64{smallBudget, smallBudget, smallBudget}, func(s scene) {
		s.kill(3)
		for _, n := range s.nodes[1:3] {
			overdraw(n, account{0, true}, 10*smallBudget)
		}
		digest, data, _ := someBatch()
		if err := s.nodes[0].Mempool.intake.push(s.t.Context(), 3, digest[:], int64(len(data)), bytes.NewReader(data)); err != nil {
			s.t.Fatal(err)
		}
		for range ledger.AbsentAge {
			s.submit(0, nil)
			time.Sleep(grantPause)
		}
		if in := s.nodes[1].Mempool.intake; !in.has(digest) || in.isPending(digest) {
			s.t.Error("the orphan is in no block")
		}
	})
}

// Each way in is closed for a peer that is over its budget, except for what a block needs.
func TestOverdrawnAccounts(t *testing.T) {
	n := unstarted(t)
	n.Mempool.budget.refill(smallBudget, time.Now())
	in, pushed, pulled := n.Mempool.intake, account{id: 1}, account{1, true}
	overdraw(n, pushed, smallBudget+minSlack-batchOverhead-1)
	if !n.Mempool.budget.admits(pushed) {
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

// In a stall the proposer that owes least comes first. What it gets is shelved until it has paid.
func TestLoansInAStall(t *testing.T) {
	n := unstarted(t)
	n.Mempool.budget.refill(smallBudget, time.Now())
	modest, greedy := account{1, true}, account{2, true}
	overdraw(n, modest, 5*smallBudget)
	overdraw(n, greedy, 6*smallBudget)
	overdraw(n, account{id: 1}, 5*smallBudget)
	for turns := range 3 {
		n.Mempool.budget.setStalled(turns)
		if m, g, push := n.Mempool.budget.admits(modest), n.Mempool.budget.admits(greedy), n.Mempool.budget.admits(account{id: 1}); m != (turns >= 1) || g != (turns >= 2) || push {
			t.Errorf("after %d turns: modest %v, greedy %v, a push %v", turns, m, g, push)
		}
	}
	digest, data, names := someBatch()
	if hold, err := n.Mempool.intake.enqueue(greedy, digest, data, names, false); err != nil || !hold.Shelved {
		t.Errorf("%+v, %v", hold, err)
	}
	n.Mempool.budget.refund(100 * smallBudget)
	n.Mempool.treasurer.watchOverdrafts(t.Context())
	if len(n.driver.inputs) != 1 || <-n.driver.inputs != ledger.In(ledger.Unshelve{Author: 2}) {
		t.Error("the batch stays shelved")
	}
}

// The default is a share of the room that is left.
func TestBudgetFollowsTheDisk(t *testing.T) {
	n := unstarted(t)
	for room, want := range map[int64]int64{80 << 30: 10 << 30, 8 << 20: 1 << 20, -5: 1} {
		n.Mempool.treasurer.conf.FreeSpace = func() (uint64, error) { return uint64(int64(n.Mempool.treasurer.reserve) + room), nil }
		if err := n.Mempool.treasurer.refill(); err != nil || n.Mempool.Budget().Size != want {
			t.Errorf("with %d bytes of room: %+v, %v", room, n.Mempool.Budget(), err)
		}
	}
}

// A node keeps to its own budget too, unless pruning gives it back.
func TestPruningGivesTheBudgetBack(t *testing.T) {
	for retain, want := range map[uint64]int{0: smallBudget/bulkSize + 1, 1: 30} {
		inBubble(t, func(t *testing.T) {
			c, _ := newSimCluster(t, 1, time.Millisecond)
			c.confs[0].Limits.MemberBytes, c.confs[0].Retain.Blocks = smallBudget, retain
			c.startAll()
			count := 0
			for range 30 {
				count += c.fill(0, 1)
				time.Sleep(prunePause)
			}
			if refunded := c.nodes[0].Mempool.Budget().Refunded; count != want || refunded > 0 != (retain > 0) {
				t.Errorf("retain %d: %d values were taken, want %d, and %d bytes came back", retain, count, want, refunded)
			}
		})
	}
}

// Whatever a peer says, it is a grant that sums cannot overflow. Peers of earlier releases say nothing.
func FuzzGrant(f *testing.F) {
	if g, _ := askGrant(f.Context(), testnet.Always(nil, nil), 1, 7); g != noLimit {
		f.Errorf("no answer grants %+v", g)
	}
	f.Add(codec.Marshal(grantAnswer{Size: smallBudget, Left: smallBudget}))
	f.Add(codec.Marshal(grantAnswer{1<<64 - 1, 1<<64 - 1}))
	f.Add(codec.Marshal(grantAnswer{}))
	f.Fuzz(func(t *testing.T, answer []byte) {
		if g, _ := askGrant(t.Context(), testnet.Always(answer, nil), 1, 7); g.size < 1 || g.size > unlimited || g.until < 7 || g.until > unlimited+7 {
			t.Errorf("%+v", g)
		}
	})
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
		inBubble(t, func(t *testing.T) {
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
