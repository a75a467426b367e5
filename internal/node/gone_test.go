package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/store"
)

// In these tests f nodes never come back, and the others must go on alone.

// thirds is a cluster in which all nodes prune. With four nodes the groups are 0 and 1, 2, and 3.
type thirds struct {
	*cluster
	steady []int // f+1 nodes
	gone   []int // f nodes that stop for good
	away   []int // f nodes that return after the others have pruned
}

func newThirds(t *testing.T, n int) thirds {
	c := newCluster(t, n)
	var all []int
	for i := range c.confs {
		c.confs[i].Epochs, c.confs[i].hooks.limits = 4, ledger.Limits{Blocks: 8, Span: 1, Uncertified: ledger.MilestoneBlocks + 8}
		c.confs[i].Retain.Blocks, c.confs[i].PruneAnyway = retained, true
		all = append(all, i)
	}
	f := n / 3
	return thirds{c, all[:f+1], all[f+1 : n-f], all[n-f:]}
}

func withFourAndSeven(t *testing.T, test func(*testing.T, thirds)) {
	for _, n := range []int{4, 7} {
		t.Run(fmt.Sprint(n), func(t *testing.T) { inBubble(t, func(t *testing.T) { test(t, newThirds(t, n)) }) })
	}
}

func atEach(nodes []int, do func(int)) {
	for _, i := range nodes {
		do(i)
	}
}

// begin starts all nodes, and gives each a header in the log, so that it can vote ahead.
func (c thirds) begin() {
	c.startAll()
	for i := range c.nodes {
		c.makeBlocks(1, i)
	}
	c.quiet()
}

// outrun stops the nodes that are away, and makes blocks until all others have pruned what these need next.
func (c thirds) outrun() {
	atEach(c.away, c.kill)
	last := c.nodes[0].Height()
	for _, i := range slices.Concat(c.steady, c.gone) {
		for c.nodes[i].First() <= last+retained {
			c.makeBlocks(10, 0)
		}
	}
	c.quiet()
}

// await waits for a condition at all correct nodes. Meanwhile it opens them again after a state transfer, as their members would.
func (c thirds) await(what string, holds func(*Node) bool) {
	c.t.Helper()
	correct := slices.Concat(c.steady, c.away)
	if !testnet.Poll(2*time.Minute, 50*time.Millisecond, func() bool {
		for _, i := range correct {
			if c.nodes[i].head.IsClosed() {
				c.transferred(i)
			}
		}
		return !slices.ContainsFunc(correct, func(i int) bool { return !holds(c.nodes[i]) })
	}) {
		atEach(correct, func(i int) { c.t.Logf("node %d has block %d: %q", i, c.nodes[i].Height(), c.status(i).Unready) })
		c.t.Fatalf("waited in vain for %s", what)
	}
}

func (c thirds) awaitReady() {
	c.t.Helper()
	c.await("readiness", func(n *Node) bool { s, err := n.Status(c.t.Context()); return err == nil && s.Ready })
}

// logGrows wants a new value at all correct nodes, and all of them ready.
func (c thirds) logGrows() {
	c.t.Helper()
	v := batch.Value{ID: c.nodes[0].Mempool.NewID(), Payload: []byte("afterwards")}
	if _, err := c.nodes[0].Mempool.Enqueue(time.Now(), v); err != nil {
		c.t.Fatal(err)
	}
	c.await("a new value", func(n *Node) bool { _, err := n.Find(c.t.Context(), v.ID); return err == nil })
	c.awaitReady()
}

// withhold makes some nodes fail at one kind of request, while the result is set.
func (c *cluster) withhold(kind byte, nodes ...int) *atomic.Bool {
	on := new(atomic.Bool)
	for _, i := range nodes {
		c.confs[i].hooks.answer = func(_ context.Context, asked byte, honest func() ([]byte, error)) ([]byte, error) {
			if asked == kind && on.Load() {
				return nil, peers.ErrNotYet
			}
			return honest()
		}
	}
	return on
}

// The faulty nodes vote, but supply no snapshot. So the returning ones vote ahead, on blocks that only f correct nodes have.
func TestBlocksThatFewNodesHaveAreNotPruned(t *testing.T) {
	tier.Slow(t)
	withFourAndSeven(t, func(t *testing.T, c thirds) {
		c.withhold(wire.AskSnapshot, c.gone...).Store(true)
		c.begin()
		c.outrun()
		c.kill(1)
		atEach(c.away, c.start)
		c.makeBlocks(3*retained, 0)
		time.Sleep(5 * time.Second)
		if first, next := c.nodes[0].First(), c.nodes[1].Height()+1; first > next {
			t.Errorf("values begin with block %d, and node 1 needs block %d", first, next)
		}
		atEach(c.gone, c.kill)
		c.start(1)
		c.logGrows()
	})
}

// Node 1 is about to leave. In the next era, node 3 could get its state from node 0 and the faulty node 2 only.
func TestMembersThatLeaveAreNoCopies(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 4)
		var leaving bft.IDSet
		leaving.Add(1)
		c.begin()
		c.outrun()
		prepared := make(chan error, 1)
		go func() { prepared <- c.nodes[0].PrepareToLose(t.Context(), leaving) }()
		prunesPast := func(block uint64) bool {
			c.makeBlocks(2*retained, 0)
			time.Sleep(5 * time.Second)
			return c.nodes[0].First() > block
		}
		if !prunesPast(c.nodes[0].Height()+1) || len(prepared) > 0 {
			t.Fatal("without node 3, the change must wait and pruning must not")
		}
		c.start(3)
		c.await("the change", func(*Node) bool { return len(prepared) > 0 })
		c.kill(3)
		time.Sleep(2 * time.Minute) // its snapshot holds up pruning too
		next := c.nodes[3].Height() + 1
		if prunesPast(next) {
			t.Error("node 0 has pruned what node 3 needs")
		}
		if c.nodes[0].SetLeaving(bft.IDSet{}); !prunesPast(next) {
			t.Error("pruning waits for a change that was aborted")
		}
	})
}

func TestTransferFromPeersWithDifferentHeaders(t *testing.T) {
	tier.Slow(t)
	withFourAndSeven(t, func(t *testing.T, c thirds) {
		c.confs[0].Retain.Headers = 200
		atEach(slices.Concat(c.steady[1:], c.away), func(i int) { c.confs[i].Retain.Blocks = 280 })
		c.begin()
		c.outrun()
		if values, headers := c.nodes[1].First(), c.nodes[0].store.FirstBlock(); values >= headers {
			t.Fatalf("node 1 has values from block %d on, and node 0 headers from %d on", values, headers)
		}
		atEach(c.gone, c.kill)
		atEach(c.away, c.start)
		c.logGrows()
		if got, want := c.nodes[c.away[0]].First(), c.nodes[0].store.FirstBlock(); got > want {
			t.Errorf("values begin with block %d, want %d", got, want)
		}
	})
}

// Only f peers have the headers after a node's last block, so it never gets them, nor the next certificate.
func TestBlocksBeforeAGapGetACertificate(t *testing.T) {
	tier.Slow(t)
	for _, newKey := range []bool{false, true} {
		t.Run(fmt.Sprint("new key ", newKey), func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := newThirds(t, 4)
				c.confs[0].Retain.Headers, c.confs[3].Retain.Blocks = 200, 0
				c.begin()
				c.makeBlocks(3, 3)
				c.network.Set(3, cutOff)
				time.Sleep(time.Second)
				first := c.nodes[3].store.Certified() + 1
				if first > c.nodes[3].Height() {
					t.Fatal("all blocks of node 3 have a certificate")
				}
				for c.outrun(); c.nodes[0].store.FirstBlock() < first+20; {
					c.makeBlocks(10, 0)
				}
				if c.quiet(); newKey {
					atEach([]int{0, 1, 2}, c.kill)
					c.renew()
					atEach([]int{0, 1, 2}, c.start)
					c.makeBlocks(1, 0)
				}
				c.kill(2)
				c.network.Set(3, present)
				c.start(3)
				c.logGrows()
				c.await("a stored certificate", func(*Node) bool { e, _ := c.nodes[3].Endorsement(first); return e != nil })
			})
		})
	}
}

// The lower peer needs the votes of the returning nodes, which cannot vote ahead.
func TestTransferFromPeersAtDifferentHeights(t *testing.T) {
	tier.Slow(t)
	for _, rules := range []bft.Rules{2, 3} {
		t.Run(fmt.Sprint("version ", rules), func(t *testing.T) {
			withFourAndSeven(t, func(t *testing.T, c thirds) {
				c.setRules(rules)
				if c.begin(); rules == 3 {
					c.killAll()
					c.renew()
					atEach(slices.Concat(c.steady, c.gone), c.start)
				}
				c.outrun()
				c.crashBetweenVotes()
				atEach(c.away, c.start)
				c.logGrows()
			})
		})
	}
}

// crashBetweenVotes stops the faulty nodes at such a moment that node 1 lacks their last votes, and so a block of node 0.
func (c thirds) crashBetweenVotes() {
	for try := range 300 {
		c.accept(0, batch.Value{ID: c.nodes[0].Mempool.NewID(), Payload: []byte("last")})
		time.Sleep(time.Duration(try%30) * 400 * time.Microsecond)
		c.network.Partition(func(from, to int) bool {
			return slices.Contains(c.gone, from) && to != 0 && slices.Contains(c.steady, to)
		})
		time.Sleep(2 * time.Millisecond)
		atEach(c.gone, func(i int) { c.network.Set(i, cutOff) })
		if time.Sleep(time.Second); c.nodes[0].Height() > c.nodes[1].Height() {
			atEach(c.gone, c.kill)
			return
		}
		atEach(c.gone, func(i int) { c.network.Set(i, present) })
		c.network.Partition(nil)
		c.makeBlocks(1, 0)
		c.quiet()
	}
	c.t.Fatal("the nodes are always level")
}

// The last block of an era is signed only when n-f nodes have it, and the faulty ones never say so.
func TestTransferBeforeTheLastCertificateOfAnEra(t *testing.T) {
	tier.Slow(t)
	withFourAndSeven(t, func(t *testing.T, c thirds) {
		c.begin()
		c.outrun()
		for _, i := range slices.Concat(c.steady, c.gone) {
			if err := c.nodes[i].Succeed(within(t), bft.Hash{1}); err != nil {
				t.Fatal(err)
			}
		}
		early := func(i int) bool { return c.nodes[i].Height() != c.nodes[i].head.EraEnd() }
		testnet.Poll(time.Minute, 100*time.Microsecond, func() bool { return !slices.ContainsFunc(c.steady, early) })
		atEach(c.gone, func(i int) { c.network.Set(i, cutOff) })
		atEach(c.gone, c.kill)
		if time.Sleep(5 * time.Second); early(0) || c.nodes[0].head.Over() {
			t.Fatal("the crash has missed its moment")
		}
		atEach(c.away, c.start)
		c.await("the end of the era", func(n *Node) bool { return n.head.Over() })
	})
}

// A node has voted ahead, and crashes at each write of its transfer in turn. Once it has begun, it needs no peer to finish.
func TestAnInterruptedTransferEndsWithoutPeers(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 4)
		c.begin()
		c.outrun()
		c.kill(2)
		c.accept(0, batch.Value{ID: c.nodes[0].Mempool.NewID(), Payload: []byte("ahead")})
		var running atomic.Pointer[Node]
		for last, done := int64(2), false; !done; last++ {
			conf, writes := c.confs[3], atomic.Int64{}
			conf.hooks.disk.BeforeWrite = func() error {
				if n := running.Load(); n != nil && n.head.HasStopped() && writes.Add(1) >= last {
					return errTorn
				}
				return nil
			}
			running.Store(nil)
			n, err := New(conf)
			if err != nil {
				t.Fatal(err)
			}
			running.Store(n)
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			if done = n.Halted() == nil && n.First() > retained; done {
				cancel()
			} else if n.Halted() != nil {
				c.network.Set(3, cutOff)
			}
			if err := n.Run(ctx); !done && !errors.Is(err, errTorn) && !errors.Is(err, ErrReopen) {
				t.Fatalf("the run with %d writes ends with: %v", last, err)
			}
			cancel()
		}
		c.network.Set(3, present)
		c.start(3)
		c.logGrows()
	})
}

// A faulty peer never answers a request for a batch, and the returning node retains more than its peers.
func TestOldValuesComeAfterTheVotes(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 4)
		c.confs[3].Retain.Blocks = 0
		c.confs[2].hooks.answer = func(ctx context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			if kind == wire.AskBatch {
				<-ctx.Done()
			}
			return honest()
		}
		c.begin()
		c.outrun()
		sealed, old := c.submit(0, c.sealed(1)), c.submit(0, timeless(1))
		c.quiet()
		began := time.Now()
		c.start(3)
		c.transferred(3)
		c.makeBlocks(1, 3)
		if took := time.Since(began); took > 3*time.Second {
			t.Errorf("the node votes after %v", took)
		}
		if unused, _, err := c.nodes[3].Mempool.Recall(within(t), true, timeless(1)); unused > 0 || c.status(3).Ready {
			t.Errorf("without the old values the node is ready, or would log one again: %v", err)
		}
		if _, err := c.nodes[3].Values(old.Block - 3*retained/2); !errors.Is(err, logstore.ErrUnsure) {
			t.Errorf("a reader is not told to try again: %v", err)
		}
		if c.awaitReady(); time.Since(began) > time.Minute {
			t.Errorf("the node is ready after %v", time.Since(began))
		}
		c.hasValues(1, 0)
		if again, err := c.nodes[3].Mempool.SubmitOnce(within(t), timeless(1)); err != nil || again.Block != old.Block {
			t.Errorf("a retry gets block %d, want %d: %v", again.Block, old.Block, err)
		}
		values, _ := c.nodes[3].Values(sealed.Block)
		if opened, err := c.nodes[3].Unseal(within(t), sealed.Block, values); err != nil || len(opened) != 1 || opened[0].Text == nil {
			t.Errorf("the sealed value: %v, %v", opened, err)
		}
		if left := slices.Collect(c.nodes[3].store.Pending()); len(left) > 0 {
			t.Errorf("%d batches stay pending", len(left))
		}
	})
}

// Only a peer that is down has the old values. The node does without them, and gets them when that peer returns.
func TestOldValuesOfASilentPeer(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 4)
		c.confs[2].Retain.Blocks, c.confs[3].Retain.Blocks = 0, 0
		c.begin()
		c.kill(3)
		c.age(2 * retained)
		c.kill(2)
		c.start(3)
		c.logGrows()
		if gaps := c.status(3).Gaps; len(gaps) != 1 {
			t.Errorf("the status has the gaps %v", gaps)
		}
		c.start(2)
		eventually(t, "all values", func() bool { return c.nodes[3].First() == 1 })
		c.hasValues(1, 2)
	})
}

// Only a faulty peer has the old values, and it supplies them slowly.
func TestRareValuesDoNotHoldUpReadiness(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 4)
		c.confs[2].Retain.Blocks, c.confs[3].Retain.Blocks = 0, 0
		c.confs[2].hooks.answer = func(ctx context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			if kind == wire.AskBatch || kind == wire.AskBlocks {
				_ = pace.Sleep(ctx, 3*time.Second)
			}
			return honest()
		}
		c.begin()
		c.kill(3)
		c.age(4 * retained)
		c.start(3)
		c.transferred(3)
		if c.awaitReady(); c.nodes[3].First() == 1 {
			t.Error("the node has waited for all values")
		}
		c.hasValues(1, 0)
	})
}

// A peer that took such a snapshot would never help to open the value.
func TestNoSnapshotSkipsAnUnopenedValue(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		withheld := c.withhold(wire.AskOpenings, 1, 2, 3)
		withheld.Store(true)
		c.startAll()
		c.submit(0, c.sealed(1))
		c.quiet()
		supplied := func() bool { return c.snapshotDigests(0, c.nodes[0].Height()) != nil }
		if supplied() {
			t.Error("there is a snapshot")
		}
		withheld.Store(false)
		eventually(t, "a snapshot", supplied)
	})
}

// One peer has pruned the headers of a backup, one has them, and the third is silent.
func TestRestoreBesidePeersWithDifferentHeaders(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 4)
		c.confs[0].Retain.Headers = 200
		c.begin()
		c.age(retained)
		old, last := c.backup(3), c.nodes[3].Height()
		for c.nodes[0].store.FirstBlock() <= last {
			c.makeBlocks(10, 0)
		}
		c.quiet()
		recent := c.backup(3)
		c.kill(2)
		for _, backup := range [][]byte{old, recent} {
			c.kill(3)
			c.lose(3, backup)
			c.start(3)
			c.transferred(3)
			if _, err := c.nodes[3].Block(2); err != nil || c.nodes[3].Halted() != nil {
				t.Errorf("an old block: %v; halted: %v", err, c.nodes[3].Halted())
			}
		}

		c.kill(3)
		c.lose(3, old)
		c.change(3, func(s *store.Store) error {
			b, _ := logstore.ReadBlock(s, last)
			b.Header.Time++
			return s.Repair(store.Corruption{Kind: store.KindBlock, Height: last}, b.Encode())
		})
		c.start(3)
		eventually(t, "the end of the transfer", c.nodes[3].head.IsClosed)
		c.kill(3)
		if _, err := New(c.confs[3]); !errors.Is(err, store.ErrDamaged) {
			t.Errorf("a start with an edited backup gives %v", err)
		}
	})
}
