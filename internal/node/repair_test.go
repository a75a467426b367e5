package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/internal/log/logstore"
	"abad/internal/node/offline"
	"abad/internal/node/peers"
	"abad/internal/node/rollback"
	"abad/internal/testing/tier"
	"abad/store"
)

// certifiedCluster returns a running cluster with some blocks that have a value and a certificate each.
func certifiedCluster(t *testing.T) (c *cluster, heights []uint64) {
	c = newCluster(t, 4)
	c.startAll()
	for i := range 5 {
		r, err := c.nodes[0].Mempool.Submit(within(t), value(i))
		if err != nil {
			t.Fatal(err)
		}
		for _, n := range c.nodes {
			if err = n.WaitCertificate(within(t), r.Block); err == nil {
				_, err = n.Certificate(within(t), r.Block)
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		heights = append(heights, r.Block)
	}
	for i := range c.confs {
		c.confs[i].First = false
	}
	return c, heights
}

// record returns a record of a block, and a wrong one that looks right.
func record(t *testing.T, s *store.Store, kind store.Kind, height uint64) (c store.Corruption, right, wrong []byte) {
	t.Helper()
	block, err := logstore.ReadBlock(s, height)
	if err != nil {
		t.Fatal(err)
	}
	switch c = (store.Corruption{Kind: kind, Height: height}); kind {
	case store.KindBlock:
		right = block.Encode()
		block.Header.Time++
		return c, right, block.Encode()
	case store.KindBatch:
		c.Digest = block.Batches[0].Digest
		right, err = s.Batch(c.Digest)
	case store.KindNames:
		right, err = s.BlockNames(height)
	case store.KindCertificate:
		right, err = s.Certificate(height)
	}
	if err != nil {
		t.Fatal(err)
	}
	wrong = slices.Clone(right)
	wrong[len(wrong)-1] ^= 1
	return c, right, wrong
}

// plant gives a record a wrong byte under a good checksum, as releases without checksums could.
func plant(t *testing.T, s *store.Store, kind store.Kind, height uint64) (c store.Corruption, right []byte) {
	t.Helper()
	c, right, wrong := record(t, s, kind, height)
	if err := s.Repair(c, wrong); err != nil {
		t.Fatal(err)
	}
	return c, right
}

// startWhenRepaired starts nodes that may be halted at first, and reports how many were.
func (c *cluster) startWhenRepaired(nodes ...int) (halted int) {
	c.t.Helper()
	ended := make(chan int, len(nodes))
	for _, i := range nodes {
		n, err := New(c.confs[i])
		if err != nil {
			c.t.Fatal(err)
		}
		if n.Halted() != nil {
			halted++
		}
		ctx, cancel := context.WithCancel(within(c.t))
		go func() {
			if n.Halted() == nil {
				cancel()
			}
			defer cancel()
			if err := n.Run(ctx); errors.Is(err, ErrReopen) != (n.Halted() != nil) {
				c.t.Errorf("node %d: %v", i, err)
			}
			ended <- i
		}()
	}
	for range nodes {
		c.start(<-ended)
	}
	return halted
}

var kinds = []store.Kind{store.KindBlock, store.KindBatch, store.KindCertificate, store.KindNames}

// The scrub finds what no checksum shows, and so does Inspect. Three of four nodes have the same record wrong, and names two.
func TestOneGoodCopyIsEnough(t *testing.T) {
	tier.Slow(t)
	c, heights := certifiedCluster(t)
	right := map[store.Kind][]byte{}
	for i, n := range c.nodes {
		for k, kind := range kinds[1:] {
			if i == k || kind == store.KindNames && i == 0 {
				continue
			}
			_, right[kind] = plant(t, n.store, kind, heights[k])
		}
		if i != 3 {
			_, right[store.KindBlock] = plant(t, n.store, store.KindBlock, heights[3])
		}
		c.kill(i)
		c.confs[i].Scrub = 100 * time.Millisecond
	}
	r, err := offline.Inspect(within(t), c.confs[1].Dir, c.nodes[1].keys, nil)
	found := strings.Join(r.Problems, "\n")
	for _, want := range []string{fmt.Sprint("corrupt block ", heights[3]), "corrupt batch", fmt.Sprint("corrupt names of block ", heights[2])} {
		if err != nil || !strings.Contains(found, want) {
			t.Errorf("%v, and no %q in\n%s", err, want, found)
		}
	}
	if halted := c.startWhenRepaired(0, 1, 2, 3); halted != 3 {
		t.Errorf("%d nodes were halted", halted)
	}
	since := time.Now()
	for i, n := range c.nodes {
		for range 2 { // the first scrub may have begun before
			eventually(t, "a whole store", func() bool { s := n.copy.Repairer.Status(); return s.Scrubbed.After(since) && s.Corrupt == 0 })
			since = time.Now()
		}
		for k, kind := range slices.Concat(kinds[1:], kinds[:1]) {
			if _, got, _ := record(t, n.store, kind, heights[k]); !bytes.Equal(got, right[kind]) {
				t.Errorf("node %d has a wrong %s", i, kind)
			}
		}
	}
	c.sameLogs(5, 0, 1, 2, 3)
}

// A zero hash would be that of another log.
func TestNoStatusWithoutTheLastBlock(t *testing.T) {
	c, _ := certifiedCluster(t)
	for i := range 4 {
		c.kill(i)
	}
	n, err := New(c.confs[0])
	if err != nil {
		t.Fatal(err)
	}
	last := store.Corruption{Kind: store.KindBlock, Height: n.Height()}
	if err := n.store.Repair(last, []byte("no block")); err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(within(t))
	stop()
	if err := n.Run(ctx); err != nil {
		t.Fatal(err)
	}
	if n, err = New(c.confs[0]); err != nil || n.Halted() == nil {
		t.Fatalf("the node is not halted: %v", err)
	}
	ctx, stop = context.WithCancel(within(t))
	ended := make(chan error)
	go func() { ended <- n.Run(ctx) }()
	if s, err := n.Status(ctx); !errors.Is(err, store.ErrCorrupt) {
		t.Errorf("block %d has the hash %s: %v", s.Height, s.Hash, err)
	}
	stop()
	<-ended
	if s, err := n.Status(within(t)); err == nil {
		t.Errorf("with a closed store, block %d has the hash %s", s.Height, s.Hash)
	}
}

// A peer with a wrong copy is blamed, and the record stays corrupt until others answer.
func TestWrongCopies(t *testing.T) {
	tier.Slow(t)
	for _, kind := range kinds {
		t.Run(string(kind), func(t *testing.T) {
			c, heights := certifiedCluster(t)
			c.kill(2)
			c.kill(3)
			plant(t, c.nodes[1].store, kind, heights[1])
			n := c.nodes[0]
			what, right := plant(t, n.store, kind, heights[1])
			asked := func() uint64 { return n.peers.Stats().Peers[1].Request.Out }
			before := asked()
			_ = n.store.Corrupt(what, errors.New("a test says so"))
			if kind != store.KindCertificate { // two nodes can sign again
				eventually(t, "several requests", func() bool { return asked() > before+5 })
				if s := n.copy.Repairer.Status(); s.Corrupt != 1 || s.Repaired != 0 || !slices.Equal(s.Blocks, heights[1:2]) {
					t.Errorf("with the wrong copy: %+v", s)
				}
			} else {
				eventually(t, "a new certificate", func() bool { return n.copy.Repairer.Status().Repaired > 0 })
			}
			c.start(2)
			c.start(3)
			eventually(t, "the repair", func() bool { return n.copy.Repairer.Status().Repaired > 0 })
			if _, got, _ := record(t, n.store, kind, heights[1]); !bytes.Equal(got, right) {
				t.Error("the record is wrong")
			}
			faults := n.peers.Faults.Kinds()
			if faults[1][peers.FaultForged] == 0 && kind != store.KindNames || n.peers.Faults.Count(2)+n.peers.Faults.Count(3) > 0 {
				t.Errorf("blamed: %v", faults)
			}
		})
	}
}

// A node whose blocks are not the certified ones stays up and says so, also after a restart.
func TestTwoLogs(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		other := c.confs[0].Dir
		for round := range 2 { // the same members make two logs
			for i := range c.confs {
				if round > 0 {
					c.confs[i].Dir = t.TempDir()
				}
				c.start(i)
			}
			for i := range 1 + 3*round {
				c.submitAll(10*round+i, 10*round+i+1, 0)
			}
			c.sameLogs(1+3*round, 0, 1, 2, 3)
			if round == 0 {
				for i := range c.confs {
					c.kill(i)
				}
			}
		}
		c.kill(0)
		if err := os.RemoveAll(c.confs[0].Dir); err != nil {
			t.Fatal(err)
		}
		c.confs[0].Dir, c.confs[0].First = other, false
		s, err := store.Open(other, store.Options{})
		if err == nil {
			err = errors.Join(rollback.MarkForgotten(s), s.DropMeta("stamps"), s.Close()) // with these the others would notice their own loss
		}
		if err != nil {
			t.Fatal(err)
		}
		for range 2 {
			c.start(0)
			eventually(t, "two logs", func() bool {
				s, err := c.nodes[0].Status(within(t))
				return err == nil && s.Halted == api.HaltTwoLogs && !s.Ready
			})
			if _, err := c.nodes[0].Mempool.Submit(within(t), value(100)); !errors.Is(err, ErrStopped) {
				t.Errorf("a value: %v", err)
			}
			for i := range c.confs {
				c.kill(i)
			}
		}
	})
}
