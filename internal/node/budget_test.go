package node

import (
	"errors"
	"reflect"
	"testing"
	"time"

	"abad/internal/testing/testnet"

	"abad/batch"
	"abad/internal/node/mempool"
	"abad/internal/node/signer"
	"abad/internal/testing/tier"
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
		c := newClusterWithDelay(t, 4, delay)
		network := c.network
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
		if _, err := c.nodes[node].Mempool.Submit(within(c.t), bulk(c.nodes[node])); errors.Is(err, mempool.ErrBudget) {
			break
		} else if err != nil {
			c.t.Fatal(err)
		}
	}
	return count
}

// A member with a large disk refuses its clients before its peers refuse it. Other members and votes go on.
func TestClientsKeepToTheBudgetAtPeers(t *testing.T) {
	withBudgets(t, nil, []int64{smallBudget, smallBudget}, func(s scene) {
		count := s.fill(3, 50)
		time.Sleep(2 * mempool.GrantPause) // a grant counts a value twice that was on its way, and the next one does not
		if count += s.fill(3, 50); count != smallBudget/bulkSize+1 {
			s.t.Errorf("%d values were taken", count)
		}
		if b := s.nodes[3].Mempool.Budget(); b.Size != smallBudget {
			s.t.Errorf("it says %+v", b)
		}
		if a := s.nodes[0].Mempool.Backlog().Accounts.Members[3]; a.Refused > 0 {
			s.t.Errorf("a peer has refused a correct member: %+v", a)
		}
		s.submit(2, nil)
		if _, err := s.nodes[3].Outcomes.Propose(within(s.t), "name", []byte("value")); err != nil {
			s.t.Errorf("a proposal: %v", err)
		}
		for i := range 3 {
			s.nodes[i].Mempool.Refund(smallBudget)
		}
		time.Sleep(2 * mempool.GrantPause)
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
			budget := field(n.Mempool, "batcher.budget")
			budget.Set(reflect.New(budget.Type().Elem())) // it has no limit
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
			time.Sleep(10 * mempool.MinStallTurn) // its own open epoch is no stall
			s.submit(0, nil)
		}
		for i, n := range s.nodes[:3] {
			const most = 2 * (smallBudget + mempool.MinSlack + smallBudget/2) // the last batch of an account can have several values
			if has := int64(n.store.CommittedBytes()) + n.Mempool.Backlog().Held[3]; has < smallBudget || has > most {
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
			n.Mempool.Overdraw(0, 10*smallBudget)
		}
		data := testnet.Batch([]batch.Value{value(-7)})
		if err := s.nodes[0].Mempool.Inject(s.t.Context(), 3, false, data); err != nil {
			s.t.Fatal(err)
		}
		for range ledger.AbsentAge {
			s.submit(0, nil)
			time.Sleep(mempool.GrantPause)
		}
		if _, err := s.nodes[1].Find(s.t.Context(), value(-7).ID); err != nil {
			s.t.Error("the orphan is in no block: ", err)
		}
	})
}

// A node keeps to its own budget too, unless pruning gives it back.
func TestPruningGivesTheBudgetBack(t *testing.T) {
	for retain, want := range map[uint64]int{0: smallBudget/bulkSize + 1, 1: 30} {
		inBubble(t, func(t *testing.T) {
			c := newCluster(t, 1)
			c.confs[0].Limits.MemberBytes, c.confs[0].Retain.Blocks = smallBudget, retain
			c.startAll()
			count := 0
			for range 30 {
				count += c.fill(0, 1)
				time.Sleep(signer.PrunePause)
			}
			if refunded := c.nodes[0].Mempool.Budget().Refunded; count != want || refunded > 0 != (retain > 0) {
				t.Errorf("retain %d: %d values were taken, want %d, and %d bytes came back", retain, count, want, refunded)
			}
		})
	}
}
