package node

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"abad/acs"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/log/fresh"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/internal/protocol/replica"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/net"
	"abad/rbc"
)

// forgery answers a request in place of a node. honest does it for the node.
type forgery func(ctx context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error)

// claims is a forgery that always gives this frontier.
func claims(f replica.Frontier) forgery {
	return onFrontier(func(context.Context) ([]byte, error) { return codec.Marshal(f), nil })
}

func onFrontier(answer func(context.Context) ([]byte, error)) forgery {
	return func(ctx context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
		if kind == wire.AskFrontier {
			return answer(ctx)
		}
		return honest()
	}
}

// ofLastRelease answers like release 34f4a9c.
var ofLastRelease = onFrontier(func(context.Context) ([]byte, error) {
	return peers.Peers{}.Answer(context.TODO(), 0, wire.AskFrontier, nil)
})

// freshScene is a scene whose nodes can be made to lie.
type freshScene struct {
	scene
	forgeries []atomic.Pointer[forgery]
}

func newFreshScene(t *testing.T, nodes int) freshScene {
	const delay = 5 * time.Millisecond
	c := newClusterWithDelay(t, nodes, delay)
	network := c.network
	s := freshScene{scene{c, network, delay}, make([]atomic.Pointer[forgery], nodes)}
	for i := range c.confs {
		c.confs[i].hooks.answer = func(ctx context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			if forge := s.forgeries[i].Load(); forge != nil {
				return (*forge)(ctx, kind, honest)
			}
			return honest()
		}
	}
	s.startAll()
	s.submit(0, nil)
	s.rest()
	return s
}

func withFreshReads(t *testing.T, play func(*testing.T, freshScene)) {
	inBubble(t, func(t *testing.T) { play(t, newFreshScene(t, 4)) })
}

func (s freshScene) lies(node int, how forgery) { s.forgeries[node].Store(&how) }

// confirms makes a fresh read that must have a block.
func (s scene) confirms(node int, block uint64) func(context.Context) error {
	return func(ctx context.Context) error {
		height, err := s.nodes[node].Fresh(ctx)
		if err == nil && (height < block || height > s.nodes[node].Height()) {
			s.t.Errorf("a fresh read at node %d gives height %d: the log has block %d, and the node %d", node, height, block, s.nodes[node].Height())
		}
		return err
	}
}

// refuses makes a fresh read that must fail with a text, and returns whether it has waited for its deadline.
func (s scene) refuses(node int, text string) (waited bool) {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), 3*time.Second)
	defer cancel()
	height, err := s.nodes[node].Fresh(ctx)
	if !errors.Is(err, fresh.ErrUnconfirmed) || !strings.Contains(err.Error(), text) {
		s.t.Errorf("a fresh read at node %d gives height %d and %v, want %q", node, height, err, text)
	}
	return errors.Is(err, context.DeadlineExceeded)
}

// deafen keeps the votes of all peers from some nodes. They still answer requests.
func (s scene) deafen(pause time.Duration, nodes ...int) {
	for _, i := range nodes {
		for id := range s.nodes[i].peers.Others() {
			s.nodes[i].peers.Hold(id, pause)
		}
	}
}

// Whatever one node says, a read takes a round trip, and makes no block.
func TestFreshOnAnIdleCluster(t *testing.T) {
	withFreshReads(t, func(t *testing.T, s freshScene) {
		height := s.nodes[0].Height()
		s.takes(2.5, "a read", s.confirms(0, height))
		everything := bft.IDSet{math.MaxUint64, math.MaxUint64, math.MaxUint64, math.MaxUint64}
		for name, how := range map[string]forgery{
			"a large height": claims(replica.Frontier{Settled: math.MaxUint64}),
			"votes":          claims(replica.Frontier{Settled: height, Spoken: []bft.IDSet{everything}}),
			"nonsense":       onFrontier(func(context.Context) ([]byte, error) { return []byte("nonsense"), nil }),
			"too much":       onFrontier(func(context.Context) ([]byte, error) { return make([]byte, peers.AskFrontier.Limit+1), nil }),
			"silence":        onFrontier(func(ctx context.Context) ([]byte, error) { <-ctx.Done(); return nil, ctx.Err() }),
			"an old release": ofLastRelease,
		} {
			s.lies(3, how)
			s.takes(2.5, "a read beside "+name, s.confirms(0, height))
			s.takes(2.5, "another", s.confirms(0, height))
		}
		if s.rest(); s.nodes[0].Height() != height {
			t.Errorf("the reads have made %d blocks", s.nodes[0].Height()-height)
		}
		s.lies(3, ofLastRelease)
		s.lies(2, ofLastRelease)
		if s.refuses(0, "nodes [2 3] refuse") {
			t.Error("the read waits for nodes that do not know the request")
		}
	})
}

func TestFreshReadsShareQuestions(t *testing.T) {
	withFreshReads(t, func(t *testing.T, s freshScene) {
		var questions atomic.Int64
		s.lies(1, func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			if kind == wire.AskFrontier {
				questions.Add(1)
			}
			return honest()
		})
		var reads sync.WaitGroup
		for range 500 {
			reads.Go(func() { _ = s.confirms(0, 1)(within(t)) })
		}
		if reads.Wait(); questions.Load() > 2 {
			t.Errorf("500 reads ask a peer %d times", questions.Load())
		}
	})
}

func TestFreshAtANodeThatIsBehind(t *testing.T) {
	withFreshReads(t, func(t *testing.T, s freshScene) {
		s.set(cutOff, 2)
		block := s.submit(0, nil)
		s.refuses(2, "1 of 4 nodes responded, 3 required")
		s.lies(3, claims(replica.Frontier{}))
		read := background(within(t), s.confirms(2, block))
		s.set(present, 2)
		if err := read(nil); err != nil {
			t.Error(err)
		}
	})
}

// Node 0 alone has a block, and then is away. The others have only voted for it, and one of them denies that.
func TestFreshWaitsForAnEpochThatOneNodeHasDecided(t *testing.T) {
	withFreshReads(t, func(t *testing.T, s freshScene) {
		before := s.nodes[0].Height()
		s.lies(3, claims(replica.Frontier{}))
		s.offer()
		for _, i := range []int{1, 2, 3} {
			go func() {
				for voted := false; !voted; time.Sleep(s.delay / 10) {
					_ = s.nodes[i].driver.do(t.Context(), func() {
						slots := s.nodes[i].driver.replica.Log().Slots(before + 1)
						voted = len(slots) > 0 && !slices.ContainsFunc(slots, func(sl acs.Slot) bool { return !sl.Readied })
					})
				}
				s.deafen(10*time.Second, i)
			}()
		}
		if err := s.nodes[0].WaitHeight(within(t), before+1); err != nil {
			t.Fatal(err)
		}
		s.set(cutOff, 0)
		s.refuses(2, "there may be later ones")
		if s.nodes[1].Height() > before || s.nodes[2].Height() > before {
			t.Fatal("other nodes have the block too")
		}
		s.set(present, 0)
		if err := s.confirms(2, before+1)(within(t)); err != nil {
			t.Error(err)
		}
	})
}

// A faulty node proposes, and no correct one has a reason to. All vote on its header, and the epoch stays open.
func TestFreshBesideAnEpochThatNeverEnds(t *testing.T) {
	withFreshReads(t, func(t *testing.T, s freshScene) {
		height := s.nodes[0].Height()
		s.lies(3, claims(replica.Frontier{Settled: math.MaxUint64}))
		header := ledger.Msg{Epoch: height + 1, ACS: acs.Msg{Slot: 3, RBC: rbc.Msg{Kind: rbc.Val, Payload: ledger.Header{Time: 1}.Encode()}}}
		s.nodes[3].peers.Send(net.Outgoing{Epoch: height + 1, To: bft.Everyone, Msg: wire.Frame(wire.LedgerMsg, header.Set().Encode())})
		s.rest()
		if f, err := s.nodes[1].frontier(within(t)); err != nil || f.Settled != height || len(f.Spoken) != 1 {
			t.Fatalf("the frontier is %+v, %v", f, err)
		}
		s.takes(2.5, "a read", s.confirms(0, height))
	})
}

// Node 2 lacks a block, and node 1 is away. Node 3 denies the block, and node 0 has forgotten it.
func TestFreshBesideANodeThatHasForgotten(t *testing.T) {
	tier.Slow(t)
	for name, forget := range map[string]func(s freshScene, old string){
		"a lost store":   func(s freshScene, _ string) { s.lose(0, nil) },
		"an old store":   func(s freshScene, old string) { s.confs[0].Dir = old },
		"an unused home": func(s freshScene, _ string) { s.confs[0].Dir = s.t.TempDir() },
	} {
		t.Run(name, func(t *testing.T) {
			withFreshReads(t, func(t *testing.T, s freshScene) {
				s.set(cutOff, 2)
				old := s.snapshot(0)
				s.submit(0, nil)
				s.kill(0)
				s.set(cutOff, 1)
				s.lies(3, func(ctx context.Context, kind byte, _ func() ([]byte, error)) ([]byte, error) {
					if kind != wire.AskFrontier {
						<-ctx.Done()
					}
					return codec.Marshal(replica.Frontier{}), ctx.Err()
				})
				s.nodes[3].peers.Withhold(true)
				forget(s, old)
				s.start(0)
				s.set(present, 2)
				s.rest()
				s.refuses(2, "2 of 4 nodes responded")
				s.refuses(0, "2 of 4 nodes responded")
			})
		})
	}
}

// A node that has lost its store reads freshly on the word of the others, and counts again when its silence has ended.
func TestFreshAfterALostStore(t *testing.T) {
	tier.Slow(t)
	withFreshReads(t, func(t *testing.T, s freshScene) {
		block := s.submit(0, nil)
		s.kill(0)
		s.lose(0, nil)
		s.start(0)
		if err := s.confirms(0, block)(within(t)); err != nil {
			t.Error(err)
		}
		s.takesPart()
		s.set(cutOff, 3)
		s.takes(2.5, "a read that needs the node", s.confirms(1, block))
	})
}

func TestFreshAtAHaltedOrStoppedNode(t *testing.T) {
	withFreshReads(t, func(t *testing.T, s freshScene) {
		s.kill(0)
		var full atomic.Bool
		s.confs[0].hooks.disk.BeforeWrite = func() error {
			if full.Load() {
				return syscall.ENOSPC
			}
			return nil
		}
		n, err := New(s.confs[0])
		if err != nil {
			t.Fatal(err)
		}
		ctx, stop := context.WithCancel(t.Context())
		defer background(ctx, n.Run)(nil)
		defer stop()
		s.nodes[0] = n
		s.rest()
		full.Store(true)
		block := s.submit(1, nil)
		if s.refuses(0, "halted (disk_full)") {
			t.Error("a halted node lets the read wait")
		}
		if err := s.confirms(1, block)(within(t)); err != nil {
			t.Error(err)
		}

		s.set(cutOff, 1)
		read := background(within(t), s.confirms(1, block))
		synctest.Wait()
		s.kill(1)
		if err := read(nil); !errors.Is(err, ErrStopped) {
			t.Errorf("a read at a node that stops: %v", err)
		}
	})
}

// All members have the last block of their era, and agree that there is none after it. But the next era may have some.
func TestFreshAtTheEndOfAnEra(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 3)
		const window, fixes = 4, 8
		f := c.forge(fixes+window, 10)
		next, last := bft.Sum([]byte("the next era")), f.blocks[fixes+window-1]
		f.blocks[fixes-1].Header.Next = next
		last.Header.Next, last.Header.Last = next, true
		c.chain(f)
		for i := range c.confs {
			c.confs[i].Epochs = window
			c.give(i, f)
		}
		c.startAll()
		if height, err := c.nodes[0].Fresh(within(t)); !errors.Is(err, fresh.ErrUnconfirmed) || !strings.Contains(err.Error(), "the era has ended") {
			t.Errorf("height %d, %v", height, err)
		}
	})
}

// A node that is still in the era before confirms nothing. In the new one, nodes that lack its first blocks do not either.
func TestFreshAcrossEras(t *testing.T) {
	tier.Slow(t)
	withFreshReads(t, func(t *testing.T, s freshScene) {
		s.set(cutOff, 1, 2, 3)
		before := s.confs[3]
		s.killAll()
		last := s.reopen()
		for _, i := range []int{1, 2} {
			s.confs[i].Dir = t.TempDir()
		}
		later := s.confs[3]
		s.confs[3] = before
		s.set(present, 1, 2, 3)
		s.startAll()
		block := s.submit(0, nil)
		s.refuses(3, "0 of 4 nodes responded")

		s.killAll()
		s.confs[3] = later
		for _, i := range []int{1, 2, 3} {
			s.confs[i].Dir = t.TempDir()
			s.start(i)
		}
		s.rest()
		if s.refuses(3, "has block 0, and there may be later ones"); block <= last.Height {
			t.Errorf("block %d is of the era that has ended with %d", block, last.Height)
		}
	})
}

// After a fresh read and WaitOutcomes, a node that had only heard some votes and proposals shows their outcomes.
func TestFreshOutcomes(t *testing.T) {
	withFreshReads(t, func(t *testing.T, s freshScene) {
		ctx, n := within(t), s.nodes[3]
		if err := n.Outcomes.Vote(ctx, "x", true); err != nil {
			t.Fatal(err)
		}
		s.set(cutOff, 3)
		if err := s.vote("x", 0, 1, 2)(ctx); err != nil {
			t.Fatal(err)
		}
		for _, other := range s.nodes[:3] {
			if _, err := other.Outcomes.Propose(ctx, "y", []byte("dawn")); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := s.nodes[0].Outcomes.WaitAgreement(ctx, "y"); err != nil {
			t.Fatal(err)
		}
		s.set(present, 3)
		height, err := n.Fresh(ctx)
		if err = errors.Join(err, n.Outcomes.WaitOutcomes(ctx, height)); err != nil {
			t.Fatal(err)
		}
		if a, err := n.Outcomes.Agreement("y"); err != nil || !a.Agreed {
			t.Errorf("%+v, %v", a, err)
		}
		if d, err := n.Outcomes.Decision(ctx, "x"); err != nil || d.State != decision.Done || !d.Value {
			t.Errorf("%+v, %v", d, err)
		}
		soon, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		if err := n.Outcomes.WaitOutcomes(soon, height+100); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("the outcomes of blocks that do not exist: %v", err)
		}
	})
}

// The agreer has stored an outcome, and the driver has not heard of it yet.
func TestDecisionShowsWhatTheAgreerHasRead(t *testing.T) {
	withFreshReads(t, func(t *testing.T, s freshScene) {
		n, o := s.nodes[0], outcome.OfVote(decision.Result{Name: "x", Value: true})
		if err := errors.Join(n.Outcomes.Vote(within(t), "x", true), n.store.SetMeta(outcomeKey(o.Topic), codec.Marshal(o))); err != nil {
			t.Fatal(err)
		}
		if d, err := n.Outcomes.Decision(within(t), "x"); err != nil || d.State != decision.Done {
			t.Errorf("%+v, %v", d, err)
		}
	})
}

func TestNoFreshOutcomesBeforeRules2(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 1)
		c.confs[0].Rules = 1
		c.startAll()
		height, err := c.nodes[0].Fresh(within(t))
		if err != nil {
			t.Fatal(err)
		}
		if err := c.nodes[0].Outcomes.WaitOutcomes(within(t), height); !errors.Is(err, fresh.ErrUnconfirmed) {
			t.Error(err)
		}
	})
}

func largestFrontier() replica.Frontier {
	all := bft.IDSet{math.MaxUint64, math.MaxUint64, math.MaxUint64, math.MaxUint64}
	return replica.Frontier{Settled: math.MaxUint64 - 1, Spoken: slices.Repeat([]bft.IDSet{all}, 64)}
}

func TestLargestFrontierFits(t *testing.T) {
	if size := len(codec.Marshal(largestFrontier())); size > peers.AskFrontier.Limit {
		t.Errorf("it has %d bytes, and the limit is %d", size, peers.AskFrontier.Limit)
	}
}

// No answer of one node confirms a height.
func FuzzFrontier(f *testing.F) {
	f.Add(codec.Marshal(replica.Frontier{}), uint64(0))
	f.Add(codec.Marshal(largestFrontier()), uint64(math.MaxUint64))
	q, _ := bft.NewQuorum(4)
	f.Fuzz(func(t *testing.T, data []byte, height uint64) {
		if heard, err := peers.AskFrontier.Ask(t.Context(), testnet.Always(data, nil), 1, peers.Nothing{}); err == nil && heard != nil && replica.NoneAfter(q, height, []replica.Frontier{*heard, {}}) {
			t.Errorf("%+v confirms %d", heard, height)
		}
	})
}
