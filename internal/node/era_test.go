package node

import (
	"errors"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"abad/bft"
	"abad/internal/logstore"
	"abad/internal/logsync"
	"abad/internal/replica"
	"abad/ledger"
	"abad/store"
)

// The last blocks of an ended era may have no certificate and be at only one node. The others still
// get them, and waiting values get into the log.
func TestEndWithoutCertificate(t *testing.T) {
	c := newCluster(t, 3)
	f := c.forge(logsync.OfferBlocks+20, 10)
	for k := 9; k < len(f.certs); k++ {
		f.certs[k] = ledger.Certificate{}
	}
	c.give(0, f)
	c.give(1, &forged{blocks: f.blocks[:15], certs: f.certs, data: f.data, names: f.names})
	if last := c.reopen(); last.Height != uint64(len(f.blocks)) {
		t.Fatalf("the last block is %d", last.Height)
	}
	c.startAll()
	for i := range 3 {
		if _, err := c.nodes[i].Submit(within(t), value(1_000_000+i)); err != nil {
			t.Fatal(err)
		}
	}
	if log := c.oneLog(0, 1, 2); len(log) != len(f.blocks)+3 {
		t.Errorf("%d values", len(log))
	}
	for i := range 3 {
		// Such a block gets a certificate when somebody asks for it.
		if _, err := c.nodes[i].Certificate(within(t), uint64(len(f.blocks))-3); err != nil {
			t.Errorf("node %d: %v", i, err)
		}
	}
	c.killAll()
	c.startAll() // once more from the store
	if _, err := c.nodes[1].Submit(within(t), value(2_000_000)); err != nil {
		t.Fatal(err)
	}
	c.noFaults(0, 1, 2)
}

// All nodes stop when the last block of an era is on their disks and its certificate is not. They make it after
// the restart, and notice that the era is over.
func TestRestartBeforeTheLastCertificate(t *testing.T) {
	c := newCluster(t, 3)
	const window, fixes = 4, 8
	f := c.forge(fixes+window, 10)
	next := bft.Sum([]byte("the next era"))
	f.blocks[fixes-1].Header.Next = next
	last := f.blocks[fixes+window-1]
	last.Header.Next, last.Header.Last = next, true
	c.chain(f)
	clear(f.certs[fixes-1:])
	for i := range c.confs {
		c.confs[i].Epochs = window
		c.give(i, f)
	}
	c.startAll()
	for i, n := range c.nodes {
		over, err := n.AwaitEnd(within(t))
		if err != nil || over == nil || over.Last != (bft.Tip{Height: last.Header.Epoch, Hash: last.Hash()}) || over.Header.Next != next {
			t.Errorf("node %d: %+v, %v", i, over, err)
		}
	}
}

// Blocks that were given up when the log was reopened have valid certificates, and a node that kept
// them may offer them. The others reject them, also as a proof of height.
func TestGivenUpBlocks(t *testing.T) {
	c := newCluster(t, 3)
	f := c.forge(40, 10)
	first := f.blocks[19]
	c.reopenAfter(bft.Tip{Height: 20, Hash: first.Hash()})
	c.reopenAfter(bft.Tip{Height: 60, Hash: bft.Sum([]byte("later"))}) // these blocks are before the last end, too
	n, err := New(c.confs[2])
	if err != nil {
		t.Fatal(err)
	}
	defer n.store.Close()
	offer := func(from, to int) error {
		var blocks []logsync.RawBlock
		for k := from; k <= to; k++ {
			blocks = append(blocks, logsync.RawBlock{Block: f.blocks[k-1].Encode(), Certificate: f.certs[k-1]})
		}
		_, err := logsync.Verify(n.rules, n.keys, uint64(from), blocks)
		return err
	}
	if err := offer(1, 20); err != nil {
		t.Errorf("blocks of the log: %v", err)
	}
	for _, r := range [][2]int{{1, 21}, {21, 21}, {21, 40}} {
		if err := offer(r[0], r[1]); !errors.Is(err, ledger.ErrEra) {
			t.Errorf("blocks %d to %d: %v", r[0], r[1], err)
		}
	}
}

// A node does not start with blocks that the log has given up, or if its home is of an earlier era
// than its store.
func TestStoresThatDoNotFit(t *testing.T) {
	c := newCluster(t, 3)
	f := c.forge(20, 10)
	c.give(0, f)
	old := c.confs[0]
	c.reopenAfter(bft.Tip{Height: 19, Hash: f.blocks[18].Hash()})
	if _, err := New(c.confs[0]); !errors.Is(err, ledger.ErrEra) {
		t.Errorf("a block too many: %v", err)
	}
	c.confs[0] = old
	c.confs[0].Ended = bft.Ended{{Height: 20, Hash: f.blocks[18].Hash()}}
	if _, err := New(c.confs[0]); !errors.Is(err, ledger.ErrEra) {
		t.Errorf("another last block: %v", err)
	}
	c.confs[0].Ended = bft.Ended{{Height: 20, Hash: f.blocks[19].Hash()}}
	n, err := New(c.confs[0])
	if err != nil {
		t.Fatal(err)
	}
	if err := n.store.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := New(old); !errors.Is(err, ErrLaterEra) || !strings.Contains(err.Error(), "abad reopen --home DIR --after 20:") {
		t.Errorf("back in the first era: %v", err)
	}
}

// An era that ended with a change of the members is not reopened: its key is another one now. Only the
// certificate of the last block says so.
func TestStoreKnowsAChange(t *testing.T) {
	c := newCluster(t, 3)
	f := c.forge(20, 10)
	last := f.blocks[19]
	last.Header.Last = true
	c.chain(f)
	c.give(0, f)
	f.certs = make([]ledger.Certificate, 20)
	c.give(1, f)
	for i, next := range []bool{true, false} {
		rules := ledger.Config{Cluster: c.confs[i].Cluster, Ended: bft.Ended{{Height: 20, Hash: last.Hash()}}}
		if st, err := CheckStore(c.confs[i].Dir, rules, true); err != nil || st.Next != next {
			t.Errorf("node %d: %+v, %v", i, st, err)
		}
	}
}

// A node that crashes at any write while it enters a new era gets there at its next start, and says
// nothing more in the old one.
func TestCrashOnTheWayIntoAnEra(t *testing.T) {
	c := newCluster(t, 4)
	c.startAll()
	c.submitAll(0, 100, 0, 1, 2, 3)
	c.killAll()
	old := c.confs[3]
	n, err := New(old)
	if err != nil {
		t.Fatal(err)
	}
	journals := n.store.Epochs()
	n.store.Close()
	c.reopen()
	for k := 1; ; k++ {
		writes := atomic.Int64{}
		c.confs[3].hooks.disk = store.Options{BeforeWrite: func() error {
			if writes.Add(1) >= int64(k) {
				return errTorn
			}
			return nil
		}}
		n, err := New(c.confs[3])
		if err == nil {
			if err := n.store.Close(); err == nil && k < 3 {
				t.Errorf("only %d writes", k)
			}
			break
		}
		if !errors.Is(err, errTorn) {
			t.Fatal(err)
		}
		back, err := New(old)
		if err != nil && !errors.Is(err, ErrLaterEra) {
			t.Fatal(err)
		}
		if err == nil {
			if back.driver.replica.Log().Muted() != replica.Forgotten && !slices.Equal(back.store.Epochs(), journals) {
				t.Errorf("write %d: back in the old era it would speak without its journal", k)
			}
			back.store.Close()
		}
	}
	c.confs[3].hooks.disk = store.Options{}
	c.startAll()
	if _, err := c.nodes[3].Submit(within(t), value(1_000_000)); err != nil {
		t.Fatal(err)
	}
	if s, err := c.nodes[3].Status(within(t)); err != nil || s.Silent > 0 || s.Era != 2 {
		t.Errorf("%+v, %v", s, err)
	}
	c.oneLog(0, 1, 2, 3)
}

// A node can have another number after its members have changed. It still proposes the values that
// waited before.
func TestOwnBatchesOfAnotherNumber(t *testing.T) {
	c := newCluster(t, 4)
	c.startAll()
	c.submitAll(0, 10, 0, 1, 2, 3)
	c.killAll()
	n, err := New(c.confs[0])
	if err != nil {
		t.Fatal(err)
	}
	_, waiting := launchOne(t, n, value(10))
	if err := errors.Join(waiting.stored(), n.store.Close()); err != nil {
		t.Fatal(err)
	}
	end := c.reopen()
	for i := range c.confs {
		c.confs[i].Former = []logstore.Former{{Quorum: n.quorum, Key: c.confs[i].CoinKey.Group().PublicKey()}}
	}
	c.confs[1].Dir = c.confs[0].Dir
	for i := 1; i < 4; i++ {
		c.start(i)
	}
	if err := c.nodes[2].WaitHeight(within(t), end.Height+1); err != nil {
		t.Fatal(err)
	}
	if log := c.oneLog(1, 2, 3); len(log) != 11 {
		t.Errorf("%d values, want 11", len(log))
	}
}
