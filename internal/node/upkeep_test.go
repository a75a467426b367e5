package node

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/node/offline"
	"abad/internal/testing/tier"
	"abad/store"
)

// Pruning deletes old payload, but not headers and certificates. Payload that an absent node may
// need stays for a while, unless the operator decides otherwise.
func TestPrune(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		for i := range 3 {
			c.confs[i].Retain.Blocks = 3
		}
		c.confs[1].PruneAnyway = true
		for i := range 3 {
			c.start(i)
		}
		ctx := within(t)
		for i := range 10 {
			c.submitAll(i*10, i*10+10, 0, 1, 2)
		}
		pruned := func(i int) uint64 {
			p, err := logstore.Pruned(c.nodes[i].store)
			if err != nil {
				t.Fatal(err)
			}
			return p
		}
		eventually(t, "node 1 prunes block 1", func() bool {
			_, err := c.nodes[1].Values(1)
			return errors.Is(err, logstore.ErrPruned)
		})
		if got := pruned(0); got != 0 {
			t.Errorf("node 0 has pruned %d blocks that node 3 needs", got)
		}
		eventually(t, "the proof of a value is refused because it was pruned", func() bool { // it may want signatures first
			_, _, err := c.nodes[1].Prove(ctx, 1, 0)
			return errors.Is(err, logstore.ErrPruned)
		})
		if b, err := c.nodes[1].Block(1); err != nil {
			t.Errorf("header of a pruned block: %v", err)
		} else if err := c.nodes[1].Mempool.Push(t.Context(), 3, b.Batches[0].Digest[:], 1, strings.NewReader("")); !strings.Contains(fmt.Sprint(err), "already stored") {
			t.Error("a batch that was pruned would be taken in again")
		}
		height := max(c.nodes[0].Height(), c.nodes[1].Height(), c.nodes[2].Height()) // the block with the last submitted value
		c.start(3)
		if err := c.nodes[3].WaitHeight(ctx, height); err != nil {
			t.Fatal(err)
		}
		c.sameLogs(100, 3)                                                                                         // the others may prune as soon as node 3 has it
		eventually(t, "node 0 learns that node 3 has caught up, and prunes", func() bool { return pruned(0) > 0 }) // without another block
	})
}

// A backup of a running node can be restored. Its node starts, catches up and takes part again,
// without contradicting what it said after the backup.
func TestBackupAndRestore(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		c.submitAll(0, 200, 0, 1, 2, 3)
		var backup bytes.Buffer
		if err := c.nodes[3].Backup(&backup); err != nil {
			t.Fatal(err)
		}
		c.submitAll(200, 400, 0, 1, 2, 3)
		c.kill(3)
		dir := t.TempDir()
		if err := offline.Restore(dir, store.Options{}, bytes.NewReader(backup.Bytes())); err != nil {
			t.Fatal(err)
		}
		c.confs[3].Dir, c.confs[3].First = dir, false
		c.start(3)
		ctx := within(t)
		first, err := c.nodes[3].Status(ctx)
		if err != nil {
			t.Fatal(err)
		}
		if first.Silent == 0 || first.Ready {
			t.Errorf("a restored node speaks at once: %+v", first)
		}
		c.transferred(3)
		for i := 400; ; i++ {
			if _, err := c.nodes[i%3].Mempool.Submit(ctx, value(i)); err != nil {
				t.Fatal(err)
			}
			s, err := c.nodes[3].Status(ctx)
			if err != nil {
				t.Fatal(err)
			}
			if s.Ready {
				break
			}
		}
		if _, err := c.nodes[3].Mempool.Submit(ctx, value(100_000)); err != nil {
			t.Fatal(err)
		}
		height := c.nodes[3].Height()
		for i := range 3 {
			if err := c.nodes[i].WaitHeight(ctx, height); err != nil {
				t.Fatal(err)
			}
			s, err := c.nodes[i].Status(ctx)
			if err != nil {
				t.Fatal(err)
			}
			if s.Peers[len(s.Peers)-1].Faults > 0 {
				t.Errorf("node %d finds %d faults in the restored node", i, s.Peers[2].Faults)
			}
		}
	})
}

// Inspect finds no problems in a good store, and reports those of a damaged one.
func TestInspect(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		c.submitAll(0, 199, 0, 1, 2, 3)
		ctx := within(t)
		large := value(199)
		large.Payload = bytes.Repeat(large.Payload, 5000)
		if _, err := c.nodes[0].Mempool.Submit(ctx, large); err != nil {
			t.Fatal(err)
		}
		if err := c.nodes[1].WaitHeight(ctx, c.nodes[0].Height()); err != nil {
			t.Fatal(err)
		}
		if err := c.nodes[0].WaitCertificate(ctx, c.nodes[0].Height()); err != nil {
			t.Fatal(err)
		}
		key := c.confs[0].CoinKey.Group().PublicKey()
		if _, err := offline.Inspect(t.Context(), c.confs[0].Dir, logstore.Keys{Present: key, Rules: bft.NewestRules}, nil); err == nil || !strings.Contains(err.Error(), "in use") {
			t.Errorf("a node that runs: %v", err)
		}
		for i := range 4 {
			c.kill(i)
		}
		blocks := uint64(0)
		r, err := offline.Inspect(t.Context(), c.confs[0].Dir, logstore.Keys{Present: key, Rules: bft.NewestRules}, func(done, of uint64) { blocks++ })
		if err != nil || len(r.Problems) > 0 || r.Values < 200 || r.Height == 0 || blocks != r.Height || r.Silent {
			t.Errorf("%+v, %v after %d blocks", r, err, blocks)
		}
		other := newCluster(t, 1).confs[0].CoinKey.Group().PublicKey()
		if r, err := offline.Inspect(t.Context(), c.confs[0].Dir, logstore.Keys{Present: other, Rules: bft.NewestRules}, nil); err != nil || len(r.Problems) == 0 || !strings.Contains(r.Problems[0], "certificate of block ") {
			t.Errorf("with another key: %+v, %v", r.Problems, err)
		}
		logs, err := filepath.Glob(filepath.Join(c.confs[1].Dir, "values", "*.seg"))
		if err != nil || len(logs) == 0 {
			t.Fatal(logs, err)
		}
		if err := os.Truncate(logs[0], 100); err != nil {
			t.Fatal(err)
		}
		if r, err := offline.Inspect(t.Context(), c.confs[1].Dir, logstore.Keys{Present: key, Rules: bft.NewestRules}, nil); err == nil && len(r.Problems) == 0 {
			t.Errorf("a segment of 100 bytes is found sound: %+v", r)
		}
	})
}

// Blocks without a certificate are not a problem, because they will get one.
func TestInspectUncertified(t *testing.T) {
	c := newCluster(t, 3)
	f := c.forge(20, 10)
	f.certs[18] = f.certs[17]
	c.give(0, f)
	key := c.confs[0].CoinKey.Group().PublicKey()
	r, err := offline.Inspect(t.Context(), c.confs[0].Dir, logstore.Keys{Present: key, Rules: bft.NewestRules}, nil)
	if err != nil || r.Certified != 20 || r.Uncertified != 0 || len(r.Problems) > 0 {
		t.Errorf("%+v, %v", r, err)
	}
	c.confs[0].Dir = t.TempDir()
	f.blocks = f.blocks[:19]
	c.give(0, f)
	r, err = offline.Inspect(t.Context(), c.confs[0].Dir, logstore.Keys{Present: key, Rules: bft.NewestRules}, nil)
	if err != nil || len(r.Problems) != 1 || !strings.Contains(r.Problems[0], "certificate of block 19") {
		t.Errorf("a certificate of another block: %+v, %v", r, err)
	}
	s, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for h, b := range f.blocks[:5] {
		if err := errors.Join(s.PutBatch(b.Batches[0].Digest, 0, f.data[h]), s.Commit([]store.Block{{Height: uint64(h) + 1, Record: b.Encode(), Names: f.names[h]}}, nil)); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.PutCertificate(3, f.certs[2].Encode()); err != nil {
		t.Fatal(err)
	}
	if r, err := offline.InspectStore(t.Context(), s, logstore.Keys{Present: key, Rules: bft.NewestRules}, nil); err != nil || r.Certified != 3 || r.Uncertified != 2 || len(r.Problems) > 0 {
		t.Errorf("%+v, %v", r, err)
	}
}

// If a crash interrupts pruning, the next start deletes the rest.
func TestPruningGoesOnAfterACrash(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 1)
		c.startAll()
		c.submitAll(0, 10, 0)
		last, err := c.nodes[0].Block(c.nodes[0].Height())
		if err != nil {
			t.Fatal(err)
		}
		c.kill(0)
		n, err := New(c.confs[0])
		if err != nil {
			t.Fatal(err)
		}
		// Only the first write of pruning happens.
		err = errors.Join(logstore.SetPruned(n.store, last.Header.Epoch), n.store.Close())
		if err != nil {
			t.Fatal(err)
		}
		c.start(0)
		c.submitAll(10, 11, 0)
		for _, d := range logstore.Digests(last) {
			eventually(t, "the batch is gone", func() bool {
				has, err := c.nodes[0].store.HasBatch(d)
				return !has && err == nil
			})
		}
	})
}
