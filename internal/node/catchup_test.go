package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/attest"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/logsync"
	"abad/internal/netem"
	"abad/internal/testnet"
	"abad/internal/tier"
	"abad/internal/wire"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

// A new node fetches the whole log, small batches with their blocks and large ones separately. Then
// it takes part.
func TestCatchUpFromNothing(t *testing.T) {
	tier.Slow(t)
	for _, shape := range []struct{ blocks, size int }{{2*logsync.NodeBlocks + 7, 100}, {20, 2 * logsync.SmallBatch}, {3, 2 * usualSize}} {
		c := newCluster(t, 3)
		f := c.forge(shape.blocks, shape.size)
		for i := range 2 {
			c.give(i, f)
			c.start(i)
		}
		c.start(2)
		n := c.nodes[2]
		if err := n.WaitCertificate(within(t), uint64(shape.blocks)); err != nil {
			t.Fatal(err)
		}
		if got := c.oneLog(0, 2); len(got) != shape.blocks {
			t.Errorf("%d values, want %d", len(got), shape.blocks)
		}
		for h := 1; h <= shape.blocks; h++ {
			cert, err := n.Certificate(t.Context(), uint64(h))
			if err != nil || !bytes.Equal(cert.Encode(), f.certs[h-1].Encode()) {
				t.Fatalf("certificate %d: %v", h, err)
			}
			if stored, err := n.store.Certificate(uint64(h)); err != nil || !bytes.Equal(stored, cert.Encode()) {
				t.Fatalf("certificate %d is not kept: %v", h, err)
			}
		}
		if _, err := n.Mempool.Submit(within(t), value(1_000_000)); err != nil {
			t.Fatal(err)
		}
		if s, err := n.Status(within(t)); err != nil || s.Behind != 0 || s.Left != 0 {
			t.Errorf("%+v, %v", s, err)
		}
		c.noFaults(0, 1, 2)
		for i := range 3 {
			c.kill(i)
		}
	}
}

// All batches arrive over links that carry fewer than ten of them within the timeout for an answer,
// and one link that is slower still.
func TestCatchUpOverSlowLinks(t *testing.T) {
	tier.Slow(t)
	t.Parallel() // it mostly waits
	for _, shape := range []struct{ blocks, size int }{{12, usualSize - 1<<10}, {1, 7 * usualSize}} {
		t.Run(fmt.Sprint(shape.blocks, " blocks"), func(t *testing.T) {
			t.Parallel()
			c := newCluster(t, 3)
			c.emulate(netem.Network{Bandwidth: 1})
			f := c.forge(shape.blocks, shape.size)
			for i := range 2 {
				c.give(i, f)
				c.start(i)
			}
			c.start(2)
			if err := c.nodes[2].WaitCertificate(within(t), uint64(shape.blocks)); err != nil {
				t.Fatal(err)
			}
			c.oneLog(0, 2)
			c.noFaults(0, 1, 2)
		})
	}
}

// emulate puts an emulated network between the nodes.
func (c *cluster) emulate(network netem.Network) {
	c.t.Helper()
	for i := range c.confs {
		var addrs []string
		for _, p := range c.confs[i].Peers {
			addrs = append(addrs, p.Addr)
		}
		wrap, err := network.Wrap(i, addrs)
		if err != nil {
			c.t.Fatal(err)
		}
		c.confs[i].Wrap = wrap
	}
}

// A node that keeps up by votes does not request blocks. It once never stopped, because on slow
// links blocks arrive before their certificates.
func TestCatchUpEnds(t *testing.T) {
	c := newCluster(t, 4)
	c.emulate(netem.Uniform(4, 60*time.Millisecond)) // a round trip takes at least as long as an epoch
	c.startAll()
	load := c.load(slices.Repeat([]int{0, 1, 2, 3}, 16)...)
	if err := c.nodes[0].WaitHeight(within(t), 10); err != nil {
		t.Fatal(err)
	}
	for range 3 {
		long := within(t)
		if c.nodes[0].catchUp.fetch(long); long.Err() != nil {
			t.Error("it goes on while there are new blocks")
		}
	}
	load.end()
}

// An answer ends with a certificate, even if that makes it longer than usual.
func TestServedBlocksAreProved(t *testing.T) {
	c := newCluster(t, 3)
	f := c.forge(logsync.NodeBlocks+proofEvery+1, 10)
	c.give(0, f)
	s, err := store.Open(c.confs[0].Dir, store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	last := uint64(len(f.blocks))
	proved := uint64(logsync.NodeBlocks + proofEvery - logsync.NodeBlocks%proofEvery)
	for _, c := range []struct{ from, certified, end uint64 }{{1, last, proved}, {3, last, proved}, {last, last, last}, {4, proofEvery, proofEvery}} {
		answer, _, err := offer(logsync.Log{Store: s, Certified: c.certified}, 0, wire.BlockRequest{From: c.from})
		if err != nil {
			t.Fatal(err)
		}
		a, err := logsync.DecodeMessage(answer)
		if blocks := a.Blocks; err != nil || c.from+uint64(len(blocks))-1 != c.end || blocks[len(blocks)-1].Certificate.IsZero() {
			t.Errorf("from block %d of %d on come %d blocks, want up to %d: %v", c.from, c.certified, len(a.Blocks), c.end, err)
		}
	}
}

// A node returns blocks even if their payload is pruned. Large batches are not included, nor those of blocks that the peer has.
func TestServeBlocks(t *testing.T) {
	c := newCluster(t, 3)
	for _, size := range []int{100, 2 * logsync.SmallBatch} {
		f := c.forge(5, size)
		c.confs[0].Dir = t.TempDir()
		c.give(0, f)
		s, err := store.Open(c.confs[0].Dir, store.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if err := s.DropBatch(f.blocks[1].Batches[0].Digest); err != nil {
			t.Fatal(err)
		}
		for _, whole := range []bool{true, false} {
			answer, _, err := offer(logsync.Log{Store: s, Certified: 5}, 1, wire.BlockRequest{From: 1, Whole: whole})
			if err != nil {
				t.Fatal(err)
			}
			a, err := logsync.DecodeMessage(answer)
			if err != nil || len(a.Blocks) != 5 {
				t.Fatalf("%d blocks, want 5: %v", len(a.Blocks), err)
			}
			want := 0
			if whole && size < logsync.SmallBatch {
				want = 3
			}
			if len(a.Batches) != want {
				t.Errorf("5 blocks come with %d batches of about %d bytes, want %d", len(a.Batches), size, want)
			}
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// If one node claims to be far ahead, nobody believes it. If two of four do, it must be true.
func TestFarBehind(t *testing.T) {
	f := unstarted(t).catchUp
	epochs := uint64(f.conf.Rules.Epochs)
	for name, c := range map[string]struct {
		certified []uint64 // what the peers claim
		want      bool
	}{
		"nobody":     {[]uint64{0, 0, 0}, false},
		"one boasts": {[]uint64{0, 0, 1 << 40}, false},
		"two":        {[]uint64{0, epochs + 1, 1 << 40}, true},
		"not far":    {[]uint64{epochs, epochs, 1 << 40}, false},
	} {
		for i, height := range c.certified {
			f.positions.set(bft.ID(i+1), net.Position{Certified: height})
		}
		if got := f.farBehind(); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

// Former members may keep their shares of the old key. With these they can certify another past, and a
// member that is faulty can offer it to a new one. But f+1 present members have to sign it, or it has to
// lead to the end of the era.
func TestAnotherPast(t *testing.T) {
	before, c := newCluster(t, 3), newCluster(t, 4)
	past, other := before.forge(logsync.OfferBlocks+40, 10), before.forge(logsync.OfferBlocks+40, 10)
	q, err := bft.NewQuorum(3)
	if err != nil {
		t.Fatal(err)
	}
	for i := range c.confs {
		c.confs[i].Former = []logstore.Former{{Quorum: q, Key: before.confs[0].CoinKey.Group().PublicKey()}}
		if i < 3 {
			c.give(i, past)
		}
	}
	c.reopenAfter(bft.Tip{Height: uint64(len(past.blocks)), Hash: past.blocks[len(past.blocks)-1].Hash()})
	c.startAll()
	c.submitAll(100, 110, 0, 1, 2)
	c.sameLogs(len(past.blocks)+10, 0, 1, 2, 3)
	for name, f := range map[string]*forged{"the log": past, "another past": other} {
		block := logsync.Block{Block: f.blocks[9], Certificate: f.certs[9]}
		for _, i := range []int{1, 3} {
			n := c.nodes[i]
			confirm := func() error { return n.catchUp.copier.Confirm(within(t), 0, block) }
			if f == past {
				onDemand(t, func() (bool, error) { return true, confirm() })
			} else if confirm() == nil {
				t.Errorf("node %d believes in %s", i, name)
			}
			alone := logsync.New(logsync.Config{Rules: n.rules, Keys: n.keys, Source: unsigned{catchUpConfig{Peers: n.peers}.Source()}, Peers: 4})
			if err := alone.Confirm(within(t), 0, block); (err == nil) != (f == past) {
				t.Errorf("nobody signs, and for node %d %s ends with %v", i, name, err)
			}
		}
	}
}

// A member that was away has taken another past while the old key was the latest that it knew. In the next era it
// must not sign that, nor what follows from it: with one faulty member, the present key would prove it to everybody.
func TestAnotherPastGetsNoShare(t *testing.T) {
	before, c := newCluster(t, 3), newCluster(t, 4)
	past, other := before.forge(20, 10), before.forge(19, 10)
	q, err := bft.NewQuorum(3)
	if err != nil {
		t.Fatal(err)
	}
	for i := range c.confs {
		c.confs[i].Former = []logstore.Former{{Quorum: q, Key: before.confs[0].CoinKey.Group().PublicKey()}}
	}
	c.give(0, past)
	c.give(1, other)
	c.reopenAfter(bft.Tip{Height: 20, Hash: past.blocks[19].Hash()})
	for i, want := range []error{nil, logstore.ErrUncertified} {
		n, err := New(c.confs[i])
		if err != nil {
			t.Fatal(err)
		}
		defer n.store.Close()
		if _, err := n.answer(t.Context(), 0, wire.AskShares, codec.Marshal(uint64(10))); !errors.Is(err, want) {
			t.Errorf("node %d: %v, want %v", i, err, want)
		}
		if err := n.Attester.Attest("app/block/10", []byte("what its host has read there")); err != nil {
			t.Fatal(err)
		}
		answer, err := n.answer(t.Context(), 0, wire.AskAttested, attest.EncodeRequest([]string{"app/block/10"}))
		said, wrong := attest.DecodeAnswer(answer, 1)
		if err := errors.Join(err, wrong); err != nil || said[0].Empty() != (want != nil) {
			t.Errorf("node %d says %q: %v", i, said, err)
		}
	}
}

// unsigned is a source whose members sign nothing.
type unsigned struct{ logsync.Source }

func (unsigned) Signed(context.Context, uint64, bft.Hash) error { return logstore.ErrUncertified }

// One peer can send many batches of usual size at once, but only a few large ones. The peer chooses
// the size of its answer, and all answers together need memory.
func TestLargePullsAreFew(t *testing.T) {
	const pulls = 20
	for name, c := range map[string]struct{ size, atOnce int }{
		"usual": {usualSize, 2 * pulls},
		"large": {usualSize + 1, 2 * largePulls},
	} {
		synctest.Test(t, func(t *testing.T) {
			var mu sync.Mutex
			flying, most := 0, 0
			p := newPuller(3, nil)
			p.via = testnet.Requester(func(_ context.Context, _ bft.ID, kind byte, _ []byte, limit int, _ func()) ([]byte, error) {
				if kind != wire.AskBatch || limit > batch.MaxSize {
					t.Errorf("request %d of up to %d bytes", kind, limit)
				}
				if c.size > limit {
					return nil, net.ErrTooLarge
				}
				mu.Lock()
				flying++
				most = max(most, flying)
				mu.Unlock()
				time.Sleep(time.Millisecond)
				mu.Lock()
				flying--
				mu.Unlock()
				return make([]byte, c.size), nil
			})
			var asking sync.WaitGroup
			for i := range 2 * pulls { // from two peers
				asking.Go(func() {
					if data, err := p.pull(t.Context(), bft.ID(1+i%2), bft.Hash{}, nil); err != nil || len(data) != c.size {
						t.Errorf("%s: %d bytes, %v", name, len(data), err)
					}
				})
			}
			asking.Wait()
			if most != c.atOnce {
				t.Errorf("%s: %d at once, want %d", name, most, c.atOnce)
			}
		})
	}
}

// A catch-up accepts a batch only if it matches its digest.
func TestCatchUpChecksBatches(t *testing.T) {
	n, err := New(newCluster(t, 4).confs[3])
	if err != nil {
		t.Fatal(err)
	}
	defer n.store.Close()
	f := n.catchUp
	f.positions.answers = func(bft.ID) bool { return true }
	for id := range bft.ID(3) {
		f.positions.set(id, net.Position{Committed: 1, Certified: 1})
	}
	good, bad := []byte("the batch"), []byte("another")
	d := batch.Digest(good)
	for honest := range bft.ID(4) { // 3: nobody
		f.conf.Batches.(*Pool).fetcher.puller.via = testnet.Requester(func(_ context.Context, to bft.ID, _ byte, _ []byte, _ int, _ func()) ([]byte, error) {
			if to == honest {
				return good, nil
			}
			return bad, nil
		})
		data, err := f.pull(t.Context(), 1, d)
		if honest < 3 && (err != nil || string(data) != string(good)) || honest == 3 && err == nil {
			t.Errorf("node %d is honest: %q, %v", honest, data, err)
		}
	}
}

// A batch that is arriving is not requested as well, as long as it makes progress.
func TestCatchUpWaitsForWhatIsOnItsWay(t *testing.T) {
	n := unstarted(t)
	f := n.catchUp
	f.positions.answers = func(bft.ID) bool { return true }
	for id := range bft.ID(4) {
		f.positions.set(id, net.Position{Committed: 1, Certified: 1})
	}
	builder := batch.NewBuilder([16]byte{1})
	v := value(1)
	v.Payload = make([]byte, store.LargeBatch) // the driver would write small ones, but it does not run
	builder.Add(v)
	data := builder.Bytes()
	d := batch.Digest(data)
	pulled := false
	f.conf.Batches.(*Pool).fetcher.puller.via = testnet.Requester(func(context.Context, bft.ID, byte, []byte, int, func()) ([]byte, error) {
		pulled = true
		return data, nil
	})
	synctest.Test(t, func(t *testing.T) {
		in, out := io.Pipe()
		read := make(chan error)
		go func() { read <- n.Mempool.intake.push(t.Context(), 2, d[:], int64(len(data)), in) }()
		out.Write(data[:1])
		time.AfterFunc(n.Mempool.Turn()/2, func() { out.Write(data[1:]) })
		hold, err := f.storeBatch(t.Context(), 1, 0, d, nil)
		if err != nil || hold.Digest != d || len(hold.Values) != 1 {
			t.Errorf("%+v, %v", hold, err)
		}
		if pulled {
			t.Error("it was pulled while it was pushed")
		}
		if err := <-read; err != nil {
			t.Error(err)
		}
	})
}

// If a node knows the next block from votes and only lacks its batches, it does not request the
// block.
func TestCatchUpLeavesBatchesToTheFetcher(t *testing.T) {
	n := unstarted(t)
	f := n.catchUp
	n.Mempool.fetcher.want(ledger.Want{Proposer: 1, Epoch: 1})
	if !f.standsAt(0, 0) {
		t.Error("no block needs what a header lists")
	}
	n.Mempool.fetcher.want(ledger.Want{Proposer: 1, Epoch: 1, Decided: true})
	if f.standsAt(0, 0) {
		t.Error("block 1 is decided here")
	}
}
