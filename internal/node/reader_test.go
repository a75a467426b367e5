package node

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"

	"abad/internal/testing/testnet"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/log/logstore"
	"abad/ledger"
	"abad/proof"
)

// onceASecond makes the blocks of a forged log a second apart. Block h has the value at(h), whose id
// says when the one before was made.
func (c *cluster) onceASecond(f *forged, at func(height int) batch.Value) {
	var previous bft.Hash
	for i, b := range f.blocks {
		v := at(i + 1)
		builder := batch.NewBuilder([16]byte{byte(i), byte(i >> 8)})
		builder.Add(v)
		f.data[i], f.names[i] = builder.Bytes(), logstore.JoinNames([]batch.Name{v.Name()})
		b.Header.Time, b.Header.Previous = bornAt(i+1), previous
		if b.Clock > 0 {
			b.Header.Time += 8 * 3_600_000
		}
		b.Batches[0].Digest = batch.Digest(f.data[i])
		b.Header.Root = ledger.MerkleRoot(b.Leaves())
		previous = b.Hash()
	}
	each(len(f.blocks), 4, func(i int) {
		if h := i + 1; h%proofEvery == 0 || h == len(f.blocks) {
			f.certs[i] = ledger.Certificate{Block: c.confs[0].CoinKey.Sign(coin.BlockMessage(f.blocks[i].Hash())), Beacon: f.certs[i].Beacon}
		}
	})
}

// bornAt is the time of a block, and of an id that is made then.
func bornAt(height int) uint64 { return uint64(testnet.Born().UnixMilli() + int64(height)*1000) }

// A search has three answers: where the value is, that no block has it, and that this node cannot
// tell. Only who hears the second may take a new id.
func TestFindHasThreeAnswers(t *testing.T) {
	const height, late, keyed, ahead = 100, 70, 20, 30
	madeAt := func(made int, tag byte) batch.ValueID {
		return batch.NewID(bornAt(made), [16]byte{14: tag, 15: byte(made)})
	}
	key, err := batch.ParseID("an id without a time")
	if err != nil {
		t.Fatal(err)
	}
	ids := map[int]batch.ValueID{late: madeAt(10, 1), keyed: key, ahead: madeAt(height+500, 1)}
	c := newCluster(t, 3)
	f := c.forge(height, 10)
	c.onceASecond(f, func(h int) batch.Value {
		id, special := ids[h]
		if !special {
			id = madeAt(h, 0)
		}
		return batch.Value{ID: id, Payload: []byte("pay 100 to bob")}
	})
	c.give(0, f)
	n, err := New(pruning(c.confs[0]))
	if err != nil {
		t.Fatal(err)
	}
	defer indexing(t, n)()

	is := func(what string, id batch.ValueID, block uint64, want error) {
		t.Helper()
		if at, err := n.Find(t.Context(), id); at.Block != block || !errors.Is(err, want) || want != logstore.ErrNotFound && errors.Is(err, logstore.ErrNotFound) {
			t.Errorf("%s: block %d, %v; want block %d, %v", what, at.Block, err, block, want)
		}
	}
	is("taken at once", madeAt(50, 0), 50, nil)
	is("taken long after its birth", ids[late], late, nil)
	is("without a time", key, keyed, nil)
	is("from a clock that is ahead of the log", ids[ahead], ahead, nil)
	is("not there", madeAt(50, 9), 0, logstore.ErrNotFound)
	is("not there, with a time before the log", madeAt(-500, 9), 0, logstore.ErrNotFound)

	prune(t, n)
	is("pruned", madeAt(50, 0), 0, logstore.ErrPruned)
	is("perhaps pruned", madeAt(50, 9), 0, logstore.ErrPruned)
	is("without a time, pruned", key, 0, logstore.ErrPruned)
	is("after what was pruned", madeAt(80, 0), 80, nil)
	is("not there, after what was pruned", madeAt(80, 9), 0, logstore.ErrNotFound)
}

// pruning keeps 40 blocks.
func pruning(conf Config) Config {
	conf.Retain.Blocks, conf.PruneAnyway, conf.Epochs = 40, true, 1
	conf.hooks.limits = ledger.Limits{Blocks: 1, Span: 1, Uncertified: 1}
	return conf
}

// prune prunes the log of a node that does not run.
func prune(t *testing.T, n *Node) {
	n.replicated.known = n.Height() // its peers do not run
	height := n.Height()
	inside[atomic.Uint64](n.Outcomes, "agreer.stored").Store(height)
	running, stop := context.WithCancel(t.Context())
	unsealing := make(chan error)
	go func() { unsealing <- n.copy.Unsealer.Run(running) }()
	var reading sync.WaitGroup
	defer reading.Wait()
	reading.Go(func() { n.copy.Topics.Run(running) })
	eventually(t, "the topics", func() bool { return n.copy.Topics.Prunable(height) == height })
	eventually(t, "the unsealer", func() bool { return n.copy.Unsealer.Height() == height })
	if stop(); <-unsealing != nil {
		t.Fatal("the unsealer has failed")
	}
	if _, err := n.copy.Pruner.Prune(height); err != nil {
		t.Fatal(err)
	}
}

// indexing runs the index of a node that does not run. stop also closes its store.
func indexing(t testing.TB, n *Node) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { n.Index(ctx) })
	return func() { cancel(); running.Wait(); n.store.Close() }
}

// While the log's time is ahead of the clocks, a block has the time of a birth long before that.
func TestFindWhileTheTimeIsAhead(t *testing.T) {
	const height, jump, made, taken = 100, 41, 60, 95
	v := batch.Value{ID: batch.NewID(bornAt(made), [16]byte{}), Payload: []byte("pay 100 to bob")}
	c := newCluster(t, 3)
	c.confs[0].Rules = 1 // later blocks say when a time has expired, see TestAllClocksWereAhead
	f := c.forge(height, 10)
	for i, b := range f.blocks {
		if h := i + 1; h >= jump {
			b.Clock = bornAt(h)
		}
	}
	c.onceASecond(f, func(h int) batch.Value {
		if h == taken {
			return v
		}
		return batch.Value{ID: batch.NewID(bornAt(h), [16]byte{15: 1}), Payload: []byte("pay 100 to bob")}
	})
	c.give(0, f)
	n, err := New(c.confs[0])
	if err != nil {
		t.Fatal(err)
	}
	defer indexing(t, n)()
	if at, err := n.Find(t.Context(), v.ID); err != nil || at.Block != taken {
		t.Errorf("block %d, %v", at.Block, err)
	}
}

// The clock of a client was far ahead, and its value came into a block long before the time in its id.
func TestFindAValueFromAFastClock(t *testing.T) {
	const height, taken, made = 100, 5, 60
	fast := batch.Value{ID: batch.NewID(bornAt(made), [16]byte{15: 1}), Payload: []byte("pay 100 to bob")}
	c := newCluster(t, 3)
	f := c.forge(height, 10)
	c.onceASecond(f, func(h int) batch.Value {
		if h == taken {
			return fast
		}
		return batch.Value{ID: batch.NewID(bornAt(h), [16]byte{15: 2})}
	})
	for _, h := range []int{25, 45} { // the log had forgotten it otherwise
		f.names[h-1] = append(f.names[h-1], logstore.JoinNames([]batch.Name{fast.Name()})...)
	}
	c.give(0, f)
	n, err := New(c.confs[0])
	if err != nil {
		t.Fatal(err)
	}
	defer indexing(t, n)()
	if at, err := n.Find(t.Context(), fast.ID); at.Block != taken || err != nil {
		t.Errorf("block %d, %v; want block %d", at.Block, err, taken)
	}
	if at, err := n.Find(t.Context(), batch.NewID(bornAt(made), [16]byte{15: 3})); !errors.Is(err, logstore.ErrNotFound) {
		t.Errorf("another value of that time: block %d, %v", at.Block, err)
	}
}

// Every value in the log has a proof that needs only the public key, even if the block skipped
// duplicates.
func TestProve(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		c.submitAll(0, 100, 0, 1, 2, 3)
		ctx := within(t)
		again, err := c.nodes[2].Mempool.Submit(ctx, value(7))
		if err != nil {
			t.Fatal(err)
		}
		n := c.nodes[1]
		if err := n.WaitCertificate(ctx, c.nodes[2].Height()); err != nil {
			t.Fatal(err)
		}
		key, err := coin.ParsePublicKey(n.PublicKey())
		if err != nil {
			t.Fatal(err)
		}
		for i := range 100 {
			r, err := n.Find(ctx, value(i).ID)
			if err != nil {
				t.Fatal(err)
			}
			if i == 7 && (r.Block != again.Block || r.Index != again.Index) {
				t.Errorf("a repeat has receipt %+v, the log says %+v", again, r)
			}
			var v batch.Value
			p := onDemand(t, func() (p *proof.Proof, err error) {
				v, p, err = n.Prove(ctx, r.Block, r.Index)
				return p, err
			})
			if v.ID != value(i).ID || string(v.Payload) != string(value(i).Payload) {
				t.Errorf("value %d is proved as %q", i, v.Payload)
			}
			if err := p.Verify(key, value(i)); err != nil {
				t.Errorf("value %d: %v", i, err)
			}
		}
		if _, err := n.Find(ctx, value(100).ID); !errors.Is(err, logstore.ErrNotFound) {
			t.Errorf("an unknown value: %v", err)
		}
		if _, _, err := n.Prove(ctx, 1, 1000); !errors.Is(err, logstore.ErrNotFound) {
			t.Errorf("a value beyond the block: %v", err)
		}
		if _, _, err := n.Prove(ctx, n.Height()+1, 0); !errors.Is(err, logstore.ErrNotFound) {
			t.Errorf("a value of a block to come: %v", err)
		}
	})
}
