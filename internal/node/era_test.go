package node

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/node/offline"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/replica"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/store"
)

// The last blocks of an ended era may have no certificate and be at only one node. The others still
// get them, and waiting values get into the log.
func TestEndWithoutCertificate(t *testing.T) {
	inBubble(t, func(t *testing.T) {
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
			if _, err := c.nodes[i].Mempool.Submit(within(t), value(1_000_000+i)); err != nil {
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
		if _, err := c.nodes[1].Mempool.Submit(within(t), value(2_000_000)); err != nil {
			t.Fatal(err)
		}
		c.noFaults(0, 1, 2)
	})
}

// All nodes stop when the last block of an era is on their disks and its certificate is not. They make it after
// the restart, and notice that the era is over.
func TestRestartBeforeTheLastCertificate(t *testing.T) {
	inBubble(t, func(t *testing.T) {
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
	})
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
	if _, err := New(old); !errors.Is(err, offline.ErrLaterEra) || !strings.Contains(err.Error(), "abad reopen --home DIR --after 20:") {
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
		if st, err := offline.CheckStore(c.confs[i].Dir, rules, true); err != nil || st.Next != next {
			t.Errorf("node %d: %+v, %v", i, st, err)
		}
	}
}

// A node that crashes at any write while it enters a new era gets there at its next start, and says
// nothing more in the old one.
func TestCrashOnTheWayIntoAnEra(t *testing.T) {
	tier.Slow(t)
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
		if err != nil && !errors.Is(err, offline.ErrLaterEra) {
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
	if _, err := c.nodes[3].Mempool.Submit(within(t), value(1_000_000)); err != nil {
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
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		c.submitAll(0, 10, 0, 1, 2, 3)
		c.killAll()
		n, err := New(c.confs[0])
		if err != nil {
			t.Fatal(err)
		}
		_, refused := n.Mempool.Enqueue(time.Now(), value(10))
		waiting, _, err := n.Mempool.Pack()
		if err := errors.Join(refused, err, waiting.Stored(), n.store.Close()); err != nil {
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
	})
}

// reopen moves all nodes, which are stopped, into a new era after the highest block that any of
// them has. It returns that block.
func (c *cluster) reopen() bft.Tip {
	c.t.Helper()
	var last bft.Tip
	for i := range c.confs {
		if st := c.look(i); st.Last.Height > last.Height {
			last = st.Last
		}
	}
	c.reopenAfter(last)
	return last
}

// acceptBackups is the other thing that abad reopen does.
func (c *cluster) acceptBackups() {
	c.t.Helper()
	for _, conf := range c.confs {
		if _, err := offline.AcceptBackup(conf.Dir); err != nil {
			c.t.Fatal(err)
		}
	}
}

func (c *cluster) reopenAfter(last bft.Tip) {
	for i := range c.confs {
		conf := &c.confs[i]
		conf.Ended = append(slices.Clone(conf.Ended), last)
		conf.Roster, conf.First = bft.Sum(fmt.Append(nil, conf.Ended)), true
	}
}

func (c *cluster) look(i int) offline.StoreState {
	c.t.Helper()
	conf := c.confs[i]
	st, err := offline.CheckStore(conf.Dir, ledger.Config{Cluster: conf.Cluster, Ended: conf.Ended, Roster: conf.Roster}, conf.First)
	if err != nil {
		c.t.Fatalf("node %d: %v", i, err)
	}
	return st
}

// lose deletes the store of a stopped node, or replaces it by a backup.
func (c *cluster) lose(i int, backup []byte) {
	c.t.Helper()
	c.confs[i].Dir, c.confs[i].First = testnet.StoreDir(c.t), false
	if backup != nil {
		if err := offline.Restore(c.confs[i].Dir, store.Options{}, bytes.NewReader(backup)); err != nil {
			c.t.Fatal(err)
		}
	}
}

func (c *cluster) killAll() {
	for i := range c.nodes {
		c.kill(i)
	}
}

// However many nodes lose their stores or go back to old backups, the log continues with every
// block that some node still has. Up to f nodes recover by themselves, more need a new era.
func TestStoresLost(t *testing.T) {
	tier.Slow(t)
	cases := []struct{ nodes, lost int }{{1, 1}, {4, 1}, {4, 2}, {4, 4}, {7, 2}, {7, 1}, {7, 3}, {7, 7}}
	for _, s := range cases {
		t.Run(fmt.Sprintf("%d of %d", s.lost, s.nodes), func(t *testing.T) { testStoresLost(t, s.nodes, s.lost) })
	}
}

func testStoresLost(t *testing.T, nodes, lost int) {
	c := newCluster(t, nodes)
	c.startAll()
	var all []int
	for i := range nodes {
		all = append(all, i)
	}
	values, backups := 0, make([][]byte, lost)
	for i := range lost {
		c.submitAll(values, values+10, all...)
		values += 10
		var out bytes.Buffer
		if err := c.nodes[i].Backup(&out); err != nil {
			t.Fatal(err)
		}
		if i%3 != 1 { // some have none
			backups[i] = out.Bytes()
		}
	}
	c.submitAll(values, values+10, all...)
	before := c.oneLog(all...)
	if err := c.nodes[0].Outcomes.Vote(within(t), "half", true); err != nil {
		t.Fatal(err)
	}
	c.killAll()
	for i := range lost {
		c.lose(i, backups[i])
	}
	kept := len(before)
	if faulty := c.nodes[0].quorum.Faulty(); lost > faulty {
		c.startAll()
		for i := range lost {
			eventually(t, "a node that says that its silence cannot end", func() bool {
				for k := range lost { // a node has to hear from all of them
					if c.nodes[k].head.IsClosed() { // enough peers are left to confirm its backup
						c.transferred(k)
					}
				}
				s, err := c.nodes[i].Status(within(t))
				return err == nil && s.Stuck && !s.Ready && strings.Contains(s.Checks[0].Text, "abad reopen")
			})
		}
		c.killAll()
		last := c.reopen()
		c.acceptBackups()
		kept = slices.IndexFunc(before, func(line string) bool {
			var height uint64
			fmt.Sscan(line, &height)
			return height > last.Height
		})
		if kept < 0 {
			kept = len(before)
		}
		if lost < nodes && kept != len(before) {
			t.Errorf("%d of %d values are left, and a node had all", kept, len(before))
		}
	}
	c.startAll()
	for i := range nodes {
		if c.nodes[i].Halted() != nil {
			c.transferred(i)
		}
		if _, err := c.nodes[i].Mempool.Submit(within(t), value(1_000_000+i)); err != nil {
			t.Fatalf("a new value at node %d: %v", i, err)
		}
	}
	if lost > c.nodes[0].quorum.Faulty() { // otherwise nodes without a store do not vote any more in this era
		c.decideAll(all...)
	}
	after := c.oneLog(all...)
	if !slices.Equal(after[:kept], before[:kept]) || len(after) < kept+nodes {
		t.Errorf("the log has changed: %d values were left, and there are %d", kept, len(after))
	}
	c.noFaults(all...)
}

// More nodes lose their stores than may, while the only node with the latest blocks is away. They
// must not learn from each other, or from a node that is far behind, how long to be silent.
// Otherwise the log would continue by itself, with other votes than before.
func TestStoresLostWhileTheBestNodeIsAway(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		c.submitAll(0, 10, 0, 1, 2, 3)
		if err := c.nodes[3].WaitCertificate(within(t), 1); err != nil {
			t.Fatal(err)
		}
		c.kill(3)
		for i := 10; c.nodes[0].Height() < 4*ledger.DefaultEpochs; i++ {
			if _, err := c.nodes[0].Mempool.Submit(within(t), value(i)); err != nil {
				t.Fatal(err)
			}
		}
		c.killAll()
		c.lose(0, nil)
		c.lose(1, nil)
		for _, i := range []int{0, 1, 3} {
			c.start(i)
		}
		for _, i := range []int{0, 1} {
			if err := c.nodes[i].WaitHeight(within(t), 1); err != nil { // it has had answers
				t.Fatal(err)
			}
		}
		c.start(2)
		for _, i := range []int{0, 1} {
			var s Status
			eventually(t, "a node that knows how long to be silent", func() bool {
				var err error
				s, err = c.nodes[i].Status(within(t))
				return err == nil && s.Silent < math.MaxUint64
			})
			if !s.Stuck || s.Silent < 5*ledger.DefaultEpochs {
				t.Errorf("node %d is silent up to epoch %d, and may have voted in %d; for ever: %v", i, s.Silent, 5*ledger.DefaultEpochs, s.Stuck)
			}
		}
	})
}

// decideAll lets all nodes vote and propose, also on names that were open at the end of the last
// era.
func (c *cluster) decideAll(nodes ...int) {
	c.t.Helper()
	ctx := within(c.t)
	for _, i := range nodes {
		for _, name := range []string{"half", "new"} {
			if err := c.nodes[i].Outcomes.Vote(ctx, name, false); err != nil && !errors.Is(err, decision.ErrDecided) {
				c.t.Fatalf("node %d votes on %q: %v", i, name, err)
			}
		}
		if _, err := c.nodes[i].Outcomes.Propose(ctx, "place", []byte("here")); err != nil && !errors.Is(err, agree.ErrAgreed) {
			c.t.Fatalf("node %d proposes: %v", i, err)
		}
	}
	for _, name := range []string{"half", "new"} {
		if st := c.outcome(ctx, name, nodes...); st.Value && len(nodes) > 1 {
			c.t.Errorf("%q is yes, and all said no", name)
		}
	}
	for _, i := range nodes {
		if a, err := c.nodes[i].Outcomes.WaitAgreement(ctx, "place"); err != nil || string(a.Value) != "here" {
			c.t.Errorf("node %d: %+v, %v", i, a, err)
		}
	}
}

// The only node with the last blocks loses them before the others have them. The nodes say what
// they look for, and the log continues after the remaining blocks.
func TestTheLastBlockIsGone(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 3)
		f := c.forge(20, 10)
		c.give(0, f)
		for i := 1; i < 3; i++ {
			c.give(i, &forged{blocks: f.blocks[:15+i], certs: f.certs, data: f.data, names: f.names})
		}
		c.reopen()
		c.confs[0].Dir = t.TempDir()
		c.startAll()
		for i, n := range c.nodes {
			var s Status
			var err error
			eventually(t, "a node that takes part and sees the others", func() bool {
				s, err = n.Status(within(t))
				return err != nil || s.Checks[0].OK && s.Checks[1].OK
			})
			if err != nil || s.Ready || !strings.Contains(s.Checks[2].Text, "the log continues after block 20") {
				t.Errorf("node %d: %+v, %v", i, s, err)
			}
		}
		c.killAll()
		if last := c.reopen(); last.Height != 17 {
			t.Fatalf("the last block is %d", last.Height)
		}
		c.startAll()
		if _, err := c.nodes[0].Mempool.Submit(within(t), value(1_000_000)); err != nil {
			t.Fatal(err)
		}
		if log := c.oneLog(0, 1, 2); len(log) != 17+1 {
			t.Errorf("%d values", len(log))
		}
		c.noFaults(0, 1, 2)
	})
}
