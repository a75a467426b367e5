package node

import (
	"errors"
	"runtime"
	"slices"
	"testing"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/node/offline"
	"abad/ledger"
	"abad/store"
)

// repeat makes block at skip the value of the first block, as the first release did: the root does not say so.
func (f *forged) repeat(at int) {
	b := batch.NewBuilder([16]byte{15: 255})
	b.Add(batch.At(f.data[0], 0))
	fresh := batch.Value{ID: batch.ValueID{1, 2, 3}, Payload: []byte("fresh")}
	b.Add(fresh)
	f.data[at] = b.Bytes()
	name := fresh.Name()
	f.names[at] = name[:]
	digest := batch.Digest(f.data[at])
	f.blocks[at].Batches = []ledger.Taken{{Digest: digest, Total: 2, Skip: []byte{1}}}
	f.blocks[at].Header.Root = ledger.MerkleRoot([]bft.Hash{digest})
}

// lie returns the log with another batch in a block.
func (f *forged) lie(at int, t ledger.Taken) *forged {
	lie, block := *f, *f.blocks[at]
	lie.blocks = slices.Clone(f.blocks)
	block.Batches = []ledger.Taken{t}
	lie.blocks[at] = &block
	return &lie
}

// otherSkip says that the block skipped the other value.
func (f *forged) otherSkip(at int) *forged {
	t := f.blocks[at].Batches[0]
	t.Skip = []byte{2}
	return f.lie(at, t)
}

// A node that fetches blocks of the first release finds out itself what they skipped.
func TestOldBlocksFromALiar(t *testing.T) {
	const at = 3
	c := newCluster(t, 3)
	f := c.forge(7, 10)
	f.repeat(at)
	c.chain(f)
	c.catchUpDespite(f, f.otherSkip(at), at, at)
}

// A later block proves what it skipped. But a liar can name a batch that does not exist, with the same leaf.
func TestMissingBatchFromALiar(t *testing.T) {
	const at = 3
	c := newCluster(t, 3)
	f := c.forge(7, 10)
	f.repeat(at)
	block := f.blocks[at]
	block.Header.Root = bft.Hash{}
	block.Header.Root = ledger.MerkleRoot(block.Leaves())
	c.chain(f)
	c.catchUpDespite(f, f.lie(at, ledger.Taken{Digest: block.Batches[0].Leaf(), Total: 1}), at, 0)
}

// catchUpDespite lets the last node fetch the log from the second one, which lies about a block. It gets to a height
// that way, and to the end once the first one helps.
func (c *cluster) catchUpDespite(f, lie *forged, at, height uint64) {
	t := c.t
	t.Helper()
	c.give(0, f)
	c.give(1, lie)
	c.start(1)
	c.start(2)
	n := c.nodes[2]
	for ctx := within(t); !n.catchUp.Copier.Peers.Suspect(1); runtime.Gosched() {
		if ctx.Err() != nil {
			t.Fatal("nobody blames the liar")
		}
	}
	if h := n.Height(); h != height {
		t.Errorf("height %d", h)
	}
	c.start(0)
	if err := n.WaitHeight(within(t), uint64(len(f.blocks))); err != nil {
		t.Fatal(err)
	}
	c.oneLog(0, 2)
	v, p, err := n.Prove(t.Context(), at+1, 0)
	if err == nil {
		err = p.Verify(c.confs[2].CoinKey.Group().PublicKey(), v)
	}
	if err != nil || string(v.Payload) != "fresh" {
		t.Errorf("value %q: %v", v.Payload, err)
	}
}

// What a store has of the first release is checked like what comes from others.
func TestConvertALie(t *testing.T) {
	c := newCluster(t, 1)
	const at = 3
	f := c.forge(7, 10)
	f.repeat(at)
	c.chain(f)
	for _, lies := range []bool{false, true} {
		c.confs[0].Dir = t.TempDir()
		if lies {
			f = f.otherSkip(at)
		}
		c.give(0, f)
		from, err := store.Open(c.confs[0].Dir, store.Options{Log: c.confs[0].Log})
		if err != nil {
			t.Fatal(err)
		}
		to, err := store.Open(t.TempDir(), store.Options{Log: c.confs[0].Log})
		if err != nil {
			t.Fatal(err)
		}
		if err := offline.WithConversion(store.Options{Log: c.confs[0].Log}).Convert(from, to); errors.Is(err, ledger.ErrBlock) != lies || err != nil && !lies {
			t.Errorf("a lie is %v: %v", lies, err)
		}
		if err := errors.Join(from.Close(), to.Close()); err != nil {
			t.Error(err)
		}
	}
}

// A store without the names of recent values does not fit to a log that remembers them.
func TestConvertedWithoutNames(t *testing.T) {
	c := newCluster(t, 1)
	f := c.forge(7, 10)
	c.give(0, f)
	s, err := store.Open(c.confs[0].Dir, store.Options{Log: c.confs[0].Log})
	if err == nil {
		err = errors.Join(s.SetMeta("converted", codec.Marshal(uint64(2))), s.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
	if st := c.look(0); !st.Converted || st.Forgotten != 2 {
		t.Errorf("%+v", st)
	}
	last := bft.Tip{Height: 7, Hash: f.blocks[6].Hash()}
	for _, forgotten := range []uint64{0, 2} {
		last.Forgotten = forgotten
		c.confs[0].Ended = nil
		c.reopenAfter(last)
		n, err := New(c.confs[0])
		if (err == nil) != (forgotten == 2) {
			t.Errorf("all forget the blocks up to %d: %v", forgotten, err)
		}
		if err == nil {
			n.store.Close()
		}
	}
}
