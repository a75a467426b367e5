package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/node/offline"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

const retained = 20 // blocks, in an [oldCluster]

// oldCluster returns four nodes that do not run yet. These ones prune without waiting, and a start reads about 170 blocks.
func oldCluster(t *testing.T, pruning ...int) *cluster {
	c := newCluster(t, 4)
	for i := range c.confs {
		c.confs[i].Epochs, c.confs[i].hooks.limits = 4, ledger.Limits{Blocks: 8, Span: 1, Uncertified: ledger.MilestoneBlocks + 8}
	}
	for _, i := range pruning {
		c.confs[i].Retain.Blocks, c.confs[i].PruneAnyway = retained, true
	}
	return c
}

// age gives the log a vote, an agreement and an open proposal, and then so many blocks. It returns when node 0, and those that run
// with its retention, have pruned those three.
func (c *cluster) age(blocks int) {
	c.t.Helper()
	c.vote("x", true, 0, 1, 2)
	c.propose("y", "here", 0, 1, 2)
	c.propose("open", "there", 0, 1)
	c.outcome(within(c.t), "x", 0, 1, 2)
	c.agreed("y", "here", 3, 0, 1, 2)
	last := c.nodes[0].Height()
	c.submitEach(0, 1000, 1000+blocks)
	for i, n := range c.nodes {
		if i == 0 || n != nil && !n.head.IsClosed() && n.Height() > last+retained && c.confs[i].Retain == c.confs[0].Retain {
			eventually(c.t, "pruning", func() bool { return n.First() > last })
		}
	}
	c.quiet()
}

func (c *cluster) status(i int) Status {
	c.t.Helper()
	s, err := c.nodes[i].Status(within(c.t))
	if err != nil {
		c.t.Fatal(err)
	}
	return s
}

func (c *cluster) backup(i int) []byte {
	c.t.Helper()
	var backup bytes.Buffer
	if err := c.nodes[i].Backup(&backup); err != nil {
		c.t.Fatal(err)
	}
	return backup.Bytes()
}

// isWhole checks that node 3 of an aged cluster has the state of node 0, and can stand in for node 1.
func (c *cluster) isWhole() {
	c.t.Helper()
	eventually(c.t, "node 3 is ready", func() bool { return c.status(3).Ready })
	c.kill(1)
	r := c.submitEach(3, 5000, 5002)
	c.propose("open", "there", 3) // the third proposal, after two pruned ones
	c.agreed("open", "there", 3, 0, 3)
	c.agreed("y", "here", 3, 3)
	if !c.outcome(within(c.t), "x", 3).Value {
		c.t.Error("the vote has another outcome")
	}
	c.quiet()
	var digests [4]bft.Hash
	for _, i := range []int{0, 3} {
		_ = c.nodes[i].driver.look(within(c.t), func(m *ledger.Machine) { digests[i] = m.StateDigest() })
	}
	if digests[0] != digests[3] {
		c.t.Error("the ledgers differ")
	}
	if _, _, err := c.nodes[3].Prove(within(c.t), r.Block, 0); err != nil {
		c.t.Error(err)
	}
	eventually(c.t, "all headers", func() bool { return c.nodes[3].store.FirstBlock() == 1 })
	eventually(c.t, "all beacons", func() bool { _, has := c.nodes[3].StoredBeacon(2); return has })
	c.kill(3)
	if r, err := offline.Inspect(c.t.Context(), c.confs[3].Dir, c.nodes[3].keys, nil); err != nil || len(r.Problems) > 0 {
		c.t.Errorf("%v, %v", r.Problems, err)
	}
}

// hasValues checks the values of node 3 against those of another node, from a block on.
func (c *cluster) hasValues(from uint64, like int) {
	c.t.Helper()
	c.awaitOldValues(3)
	for h := from; h <= c.nodes[3].Height(); h++ {
		got, err := c.nodes[3].Values(h)
		if want, pruned := c.nodes[like].Values(h); pruned == nil && (err != nil || fmt.Sprint(got) != fmt.Sprint(want)) {
			c.t.Fatalf("block %d: %v, %v", h, got, err)
		}
	}
}

func TestStateTransfer(t *testing.T) {
	tier.Slow(t)
	for name, test := range map[string]struct {
		pruning []int
		lost    bool
	}{
		"a lost store, and all prune": {pruning: []int{0, 1, 2}, lost: true},
		"a lost store, and two prune": {pruning: []int{0, 1}, lost: true},
		"a long absence":              {pruning: []int{0, 1, 2}},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := oldCluster(t, test.pruning...)
				c.confs[2].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
					if kind == wire.AskBlocks || kind == wire.AskBatch { // or the node could replay its log
						time.Sleep(time.Second)
					}
					return honest()
				}
				c.startAll()
				early := c.submitEach(3, 0, 3)
				c.kill(3)
				c.age(200)
				if test.lost {
					c.lose(3, nil)
				}
				c.start(3)
				c.transferred(3)
				c.hasValues(1, 2)
				if _, err := c.nodes[3].Values(early.Block); (err == nil) != (!test.lost || len(test.pruning) == 2) {
					t.Errorf("an early block: %v", err)
				}
				c.noFaults(0, 1, 2, 3)
				c.isWhole()
			})
		})
	}
}

// Peers that are at different heights, and moving, capture their state at the same one, although one of them is silent.
func TestStateTransferUnderLoad(t *testing.T) {
	tier.Slow(t)
	for _, pause := range []time.Duration{0, 100 * time.Millisecond} {
		t.Run(fmt.Sprint(pause), func(t *testing.T) { testStateTransferUnderLoad(t, pause) })
	}
}

func testStateTransferUnderLoad(t *testing.T, pause time.Duration) {
	inBubble(t, func(t *testing.T) {
		c := oldCluster(t, 0, 1, 2)
		c.confs[2].hooks.answer = func(ctx context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			if kind == wire.AskSnapshot {
				<-ctx.Done()
			}
			return honest()
		}
		c.startAll()
		c.kill(3)
		c.age(30)
		c.lose(3, nil)
		ctx, stop := context.WithCancel(t.Context())
		var load sync.WaitGroup
		for i := range 3 {
			load.Go(func() {
				for v := 10_000 + i; ctx.Err() == nil; v += 3 {
					_, _ = c.nodes[i].Mempool.Submit(ctx, timeless(v))
					time.Sleep(pause)
				}
			})
		}
		defer stop()
		c.start(3)
		c.transferred(3)
		height := c.nodes[0].Height()
		if err := c.nodes[3].WaitHeight(within(t), height); err != nil {
			t.Fatal(err)
		}
		stop()
		load.Wait()
		c.noFaults(0, 1, 2, 3)
		c.isWhole()
	})
}

// A crash at any write of a transfer leaves a store from which the next one succeeds.
func TestStateTransferIsInterrupted(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := oldCluster(t, 0, 1, 2)
		c.startAll()
		c.submitEach(3, 0, 3)
		backup := c.backup(3)
		c.kill(3)
		c.age(200)
		for k := 1; ; k++ {
			c.lose(3, backup)
			conf, writes := c.confs[3], atomic.Int64{}
			conf.hooks.disk.BeforeWrite = func() error {
				if writes.Add(1) >= int64(k) {
					return errTorn
				}
				return nil
			}
			if n, err := New(conf); err == nil && n.Run(within(t)) != nil && writes.Load() < int64(k) {
				break
			}
			c.submitEach(0, 2000+k, 2001+k) // the next snapshot is another one
			if c.start(3); c.nodes[3].Halted() != nil {
				c.transferred(3)
			}
			c.hasValues(1, 0)
			c.agreed("y", "here", 3, 3)
			c.kill(3)
		}
		c.start(3)
		c.isWhole()
	})
}

func TestLiarsAboutSnapshots(t *testing.T) {
	tier.Slow(t)
	changed := func(change func(*peers.SnapshotAnswer)) func([]byte) []byte {
		return func(data []byte) []byte {
			var a peers.SnapshotAnswer
			_ = codec.Unmarshal(data, &a)
			if len(a.Digests) > 0 {
				change(&a)
			}
			return codec.Marshal(a)
		}
	}
	for name, test := range map[string]struct {
		kind    byte
		lie     func([]byte) []byte
		counted bool
	}{
		"false digests": {wire.AskSnapshot, changed(func(a *peers.SnapshotAnswer) { a.Digests = make([]byte, 32) }), true},
		"endless":       {wire.AskSnapshot, changed(func(a *peers.SnapshotAnswer) { a.Digests = make([]byte, 3<<20) }), true},
		"never ready":   {wire.AskSnapshot, changed(func(a *peers.SnapshotAnswer) { a.Digests, a.Pending = nil, true }), false},
		"far ahead": {wire.AskSnapshot, func([]byte) []byte {
			return codec.Marshal(peers.SnapshotAnswer{Height: 1 << 60, Able: true})
		}, false},
		"stale": {wire.AskSnapshot, func([]byte) []byte {
			return codec.Marshal(peers.SnapshotAnswer{Height: 2, Able: true, Digests: make([]byte, 32)})
		}, true},
		"false chunk":   {wire.AskChunk, func(data []byte) []byte { data[0]++; return data }, true},
		"endless chunk": {wire.AskChunk, func([]byte) []byte { return make([]byte, 8<<20) }, true},
		"false blocks":  {wire.AskOlder, func(data []byte) []byte { data[len(data)/2]++; return data }, false},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := oldCluster(t, 0, 1, 2)
				var lied atomic.Bool
				for _, i := range []int{0, 1, 2} {
					c.confs[i].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
						data, err := honest()
						switch {
						case i == 1 && kind == test.kind && err == nil:
							lied.Store(true)
							return test.lie(data), nil
						case kind == wire.AskChunk && kind == test.kind && !lied.Load(): // the liar is heard first
							return nil, errors.New("not now")
						case i == 2 && kind == wire.AskSnapshot, i != 1 && kind == test.kind:
							time.Sleep(200 * time.Millisecond)
						}
						return data, err
					}
				}
				c.startAll()
				c.kill(3)
				c.age(30)
				c.lose(3, nil)
				c.start(3)
				asker := c.nodes[3]
				c.transferred(3)
				if !lied.Load() || test.counted && asker.peers.Faults.Count(1) == 0 || asker.peers.Faults.Count(0)+asker.peers.Faults.Count(2) > 0 {
					t.Errorf("lied: %v; faults: %v", lied.Load(), asker.peers.Faults.Kinds())
				}
				c.isWhole()
			})
		})
	}
}

// A faulty member edits its backup, and a correct one restores it.
func TestAnEditedBackupIsNotBelieved(t *testing.T) {
	tier.Slow(t)
	no := outcome.OfVote(decision.Result{Name: "x"})
	invented := outcome.OfVote(decision.Result{Name: "invented", Value: true})
	forgeBlock := func(s *store.Store, height uint64) error {
		b, err := logstore.ReadBlock(s, height)
		if err != nil {
			return err
		}
		b.Header.Time++
		return s.Repair(store.Corruption{Kind: store.KindBlock, Height: height}, b.Encode())
	}
	opening := logstore.Opening{Lost: true}.Record(logstore.OpeningName{1})
	for name, test := range map[string]struct {
		edit    func(*store.Store) error
		refused bool
	}{
		"outcomes and other records": {edit: func(s *store.Store) error {
			return errors.Join(s.DropMeta("decided/x"), s.DropMeta(outcomeKey(outcome.Topic{Kind: outcome.Agreement, Name: "y"})), s.SetMetas([]store.Meta{
				{Name: outcomeKey(no.Topic), Data: codec.Marshal(no)}, {Name: outcomeKey(invented.Topic), Data: codec.Marshal(invented)},
				{Name: "said/00", Data: []byte{1}}, opening,
			}), s.Repair(store.Corruption{Kind: store.KindNames, Height: s.Height() - 25}, make([]byte, 16)))
		}},
		"the last block":     {func(s *store.Store) error { return forgeBlock(s, s.Height()) }, true},
		"the journal's mark": {func(s *store.Store) error { return s.Trim(1 << 40) }, true},
		"an old block":       {func(s *store.Store) error { return forgeBlock(s, 5) }, true},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := oldCluster(t, 0, 1, 2, 3)
				c.startAll()
				c.age(30)
				backup, height := c.backup(1), c.nodes[1].Height()
				c.killAll()
				if !test.refused { // or the membership file would name the last block
					c.renew()
				}
				c.lose(3, backup)
				c.confs[3].hooks.disk.Formerly = func([]byte) bool { return true }
				s, err := store.Open(c.confs[3].Dir, store.Options{})
				if err != nil {
					t.Fatal(err)
				}
				if err := errors.Join(test.edit(s), s.Close()); err != nil {
					t.Fatal(err)
				}

				c.start(3)
				c.start(0) // one peer is not enough
				eventually(t, "the reason", func() bool { return strings.Contains(c.status(3).Blocked, "1 peers can supply a snapshot") })
				_, unsigned := c.nodes[3].answer(within(t), 0, wire.AskShares, codec.Marshal(height))
				if _, err := c.nodes[3].Outcomes.Decision(within(t), "x"); err == nil || unsigned == nil || c.signs(3, no, true) || c.status(3).Halted != api.HaltTransfer {
					t.Errorf("the node speaks for its backup: %v, %v", err, unsigned)
				}
				c.start(1)
				c.start(2)
				if test.refused {
					eventually(t, "the end of the transfer", c.nodes[3].head.IsClosed)
					c.kill(3)
					if _, err := New(c.confs[3]); !errors.Is(err, store.ErrDamaged) {
						t.Errorf("a start gives %v", err)
					}
					return
				}
				c.transferred(3)
				if c.signs(3, no, true) || c.signs(3, invented, true) || logged(c.nodes[3], invented.Topic) {
					t.Error("the node has an outcome of the backup")
				}
				for _, name := range []string{"said/00", opening.Name} {
					if _, err := c.nodes[3].store.Meta(name); !errors.Is(err, store.ErrNotFound) {
						t.Errorf("%s: %v", name, err)
					}
				}
				c.propose("open", "there", 0, 1) // the book has begun anew with the key
				c.isWhole()
			})
		})
	}
}

// Neither its header nor the derived state shows the list of batches of an old block.
func TestOldBlocksOfABackup(t *testing.T) {
	tier.Slow(t)
	moveCount := func(s *store.Store, b *ledger.Block) error {
		b.Batches[0].Total, b.Batches[1].Total = 0, b.Batches[0].Total+b.Batches[1].Total
		return s.Repair(store.Corruption{Kind: store.KindBlock, Height: b.Header.Epoch}, b.Encode())
	}
	for name, test := range map[string]struct {
		pruning []int
		edit    func(s *store.Store, old *ledger.Block) error
		refusal string
	}{
		"a pruned block":      {[]int{0, 1, 2, 3}, moveCount, "lists other batches"},
		"a block with values": {[]int{0}, moveCount, "lists other batches"},
		"a kept certificate": {[]int{0, 1, 2, 3}, func(s *store.Store, old *ledger.Block) error {
			other, err := s.Certificate(s.Certified())
			return errors.Join(err, s.Repair(store.Corruption{Kind: store.KindCertificate, Height: 1}, other), s.DropBlocks(old.Header.Epoch+1, []uint64{1}))
		}, "the certificate of block 1"},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := oldCluster(t, test.pruning...)
				c.startAll()
				old := &ledger.Block{}
				for i := 0; len(old.Batches) < 2; i += 8 {
					c.submitAll(i, i+8, 0, 1, 2, 3)
					c.quiet()
					for h := c.nodes[3].Height(); h > 1 && len(old.Batches) < 2; h-- { // block 1 has a check of its own
						old, _ = logstore.ReadBlock(c.nodes[3].store, h)
					}
				}
				c.age(250)
				backup := c.backup(3)
				c.kill(3)
				c.lose(3, backup)
				c.change(3, func(s *store.Store) error { return test.edit(s, old) })
				c.start(3)
				eventually(t, "the end of the transfer", c.nodes[3].head.IsClosed)
				c.kill(3)
				if _, err := New(c.confs[3]); !errors.Is(err, store.ErrDamaged) || !strings.Contains(err.Error(), test.refusal) {
					t.Errorf("a start gives %v", err)
				}
			})
		})
	}
}

// What is signed stays in a backup, unless another node has said it.
func TestABackupKeepsWhatIsSigned(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		c.vote("x", true, 0, 1, 2, 3)
		c.outcome(within(t), "x", 0, 1, 2, 3)
		c.says("topic", "mine", 3)
		c.says("topic", "theirs", 2)
		c.quiet()
		c.confs[3].hooks.disk.Formerly = func([]byte) bool { return true }
		for said, backup := range map[string][]byte{"mine": c.backup(3), "": c.backup(2)} {
			c.kill(3)
			c.lose(3, backup)
			c.start(3)
			c.transferred(3)
			_, kept := c.nodes[3].store.Meta("topic/topic")
			if list, _, err := c.nodes[3].Outcomes.Decisions(within(t), 0, 10); err != nil || len(list) != 1 || (kept == nil) != (said != "") {
				t.Errorf("decisions %v, %v; the statement %q: %v", list, err, said, kept)
			}
		}
	})
}

// Whatever else halts a node with a backup, it signs nothing.
func TestABackupCannotChooseItsHalt(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		height := c.submitEach(0, 0, 2).Block
		c.quiet()
		backup := c.backup(3)
		c.killAll()
		c.lose(3, backup)
		c.change(3, func(s *store.Store) error { return s.SetMeta(twoLogsMeta, codec.Marshal("planted")) })
		c.start(3)
		if _, err := c.nodes[3].answer(within(t), 0, wire.AskShares, codec.Marshal(height)); err == nil || c.status(3).Halted != api.HaltTransfer {
			t.Errorf("%v, halted for %s", err, c.status(3).Halted)
		}
		c.kill(3)
		c.renew()
		c.change(3, func(s *store.Store) error {
			return s.Commit([]store.Block{{Height: 1 << 20, Record: []byte("no block"), AfterGap: true}}, nil)
		})
		if _, err := New(c.confs[3]); !errors.Is(err, store.ErrDamaged) {
			t.Errorf("a start gives %v", err)
		}
	})
}

// A node whose peers cannot help names their release, whether its store is empty or damaged.
func TestPeersOfAnEarlierRelease(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := oldCluster(t, 0, 1, 2)
		var unknown atomic.Value
		unknown.Store([]byte{wire.AskSnapshot})
		for i := range 3 {
			c.confs[i].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
				if slices.Contains(unknown.Load().([]byte), kind) {
					return nil, fmt.Errorf("unknown request %d", kind)
				}
				return honest()
			}
		}
		c.startAll()
		c.kill(3)
		c.age(30)
		c.lose(3, nil)
		c.start(3)
		eventually(t, "the release in the status", func() bool { return strings.Contains(c.status(3).Blocked, "0.3.0") })
		if why := strings.Join(c.status(3).Unready, "; "); !strings.Contains(why, "pruned") || strings.Contains(why, "automatically") {
			t.Errorf("the node says: %s", why)
		}
		c.kill(3)

		conf := c.confs[3]
		for release, kinds := range map[string][]byte{"0.3.0": {wire.AskSnapshot}, "0.2.0": {wire.AskSnapshot, wire.AskHoldings}, "": {}} {
			unknown.Store(kinds)
			ctx, cancel := context.WithCancel(within(t))
			links := net.Config{Self: 3, Key: conf.NodeKey, Peers: conf.Peers, Cluster: conf.Cluster, Rules: conf.Rules, Window: 4, Log: conf.Log, Conn: conf.hooks.socket()}
			err := offline.AwaitReplacement(ctx, links, func(why string) {
				if release != "" && strings.Contains(why, release) {
					cancel()
				}
			})
			if cancel(); release == "" && err != nil || release != "" && !errors.Is(err, context.Canceled) {
				t.Errorf("release %q: %v", release, err)
			}
		}
	})
}

// A member that is down, or says that it has no block, holds up pruning for a bounded number of blocks.
func TestPruningGoesOnWithoutAPeer(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := oldCluster(t)
		for i := range 3 {
			c.confs[i].Retain.Blocks = retained
		}
		c.startAll()
		c.submitEach(3, 0, 3)
		c.quiet()
		c.kill(3)
		c.submitEach(0, 3, 400)
		if first := c.nodes[0].First(); first > 4 {
			t.Errorf("values begin with block %d, and a peer needs earlier ones", first)
		}
		c.age(150)
		eventually(t, "the usual retention", func() bool { return c.nodes[0].First()+retained > c.nodes[0].Height() })
		c.start(3)
		c.transferred(3)
		c.isWhole()
	})
}

// A peer cannot hold up pruning by asking for the snapshot of a block that the log has passed, not even for one without parts.
func TestNoLeaseOfThePast(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := oldCluster(t, 0)
		c.startAll()
		c.kill(3)
		c.submitEach(0, 0, 3)
		c.quiet()
		n := c.nodes[0]
		for _, test := range []struct{ asked, held uint64 }{{n.Height(), n.Height()}, {1, math.MaxUint64}} {
			if _, err := n.answer(within(t), 3, wire.AskSnapshot, codec.Marshal(peers.SnapshotRequest{Height: test.asked})); err != nil {
				t.Fatal(err)
			}
			if held := n.transfer.Oldest(); held != test.held {
				t.Errorf("a request for block %d holds the blocks from %d on, want %d", test.asked, held, test.held)
			}
		}
	})
}
