package node

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"abad/internal/node/mempool"
	"abad/internal/testing/tier"
	"abad/store"
)

// A node with a full disk asks to be opened again, and loses nothing. The others go on. Once
// there is room, it can start again.
func TestFullDisk(t *testing.T) {
	c := newCluster(t, 4)
	for i := range 3 {
		c.start(i)
	}
	size := func() int64 {
		n := int64(0)
		filepath.Walk(c.confs[3].Dir, func(_ string, info os.FileInfo, err error) error {
			if err == nil && info.Name() == "spare" { // the store gives it back
				return filepath.SkipDir
			} else if err == nil {
				n += info.Sys().(*syscall.Stat_t).Blocks * 512
			}
			return nil
		})
		return n
	}
	var quota int64
	c.confs[3].hooks.disk.BeforeWrite = func() error {
		if quota == 0 {
			quota = size() + 1<<20
		} else if size() > quota {
			return syscall.ENOSPC
		}
		return nil
	}
	n, err := New(c.confs[3])
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- n.Run(context.Background()) }()
	acknowledged := map[int]mempool.Receipt{}
	for i := 0; ; i++ {
		v := value(i)
		v.Payload = append(v.Payload, make([]byte, 64<<10)...)
		r, err := n.Mempool.Submit(within(t), v)
		if err != nil {
			if !errors.Is(err, ErrStopped) {
				t.Errorf("a value on a full disk: %v", err)
			}
			break
		}
		acknowledged[i] = r
	}
	err = <-ended
	if !errors.Is(err, syscall.ENOSPC) || !errors.Is(err, store.ErrFailed) || !errors.Is(err, ErrReopen) {
		t.Errorf("it ended with %v", err)
	}
	if len(acknowledged) == 0 {
		t.Error("the disk was full at once")
	}
	c.submitAll(100_000, 100_010, 0, 1, 2)

	c.confs[3].hooks.disk = store.Options{}
	c.start(3)
	if _, err := c.nodes[3].Mempool.Submit(within(t), value(200_000)); err != nil {
		t.Fatal(err)
	}
	log := strings.Join(c.oneLog(0, 1, 2, 3), "\n")
	for i, r := range acknowledged {
		if got, err := c.nodes[3].Find(within(t), value(i).ID); err != nil || got != (mempool.Receipt{Block: r.Block, Index: r.Index}) {
			t.Errorf("value %d was acknowledged at %+v and is at %+v, %v", i, r, got, err)
		}
		if !strings.Contains(log, value(i).ID.String()) {
			t.Errorf("value %d is not in the log", i)
		}
	}
	c.noFaults(0, 1, 2, 3)
}

// A receipt comes after the sync: if the block cannot be written, the client gets none.
func TestReceiptsFollowTheSync(t *testing.T) {
	for _, write := range []error{nil, errTorn} {
		c := newCluster(t, 1)
		full := error(nil)
		c.confs[0].hooks.disk.BeforeWrite = func() error { return full }
		n, err := New(c.confs[0])
		if err != nil {
			t.Fatal(err)
		}
		ticket, refused := n.Mempool.Enqueue(time.Now(), value(1))
		hold, _, err := n.Mempool.Pack()
		if refused != nil || err != nil {
			t.Fatal(refused, err)
		}
		n.driver.input(hold) // a single node decides at once
		full = write
		if err := n.driver.finishTick(); !errors.Is(err, write) {
			t.Errorf("the tick ended with %v, want %v", err, write)
		}
		if resolved(ticket) != (write == nil) {
			t.Errorf("the write ends with %v, and there is a receipt: %v", write, resolved(ticket))
		}
		n.store.Close()
	}
}

// Nodes that start on full disks prune, though not before they have opened the sealed values and read the proposals, and
// their peers have the blocks.
func TestHaltedNodesPrune(t *testing.T) {
	tier.Slow(t)
	for _, nodes := range []int{1, 4} {
		inBubble(t, func(t *testing.T) {
			c := newCluster(t, nodes)
			c.meddle = deaf(nil)
			c.startAll()
			c.propose("port", "piraeus", 0)
			bid := c.sealed(0)
			sealed := c.submit(0, bid)
			for i := range 5 {
				c.submit(0, value(1+i))
			}
			time.Sleep(time.Minute) // until all have all certificates
			last := c.nodes[0].head.Certified() - 1
			c.killAll()
			for i := range c.confs {
				s, err := store.Open(c.confs[i].Dir, store.Options{})
				if err == nil { // a crash loses the marks of the agreer
					err = errors.Join(s.DropMeta("agreements"), s.DropMeta("outcomes-read"), s.Close())
				}
				if err != nil {
					t.Fatal(err)
				}
				c.confs[i].Retain.Blocks, c.confs[i].hooks.disk.MinFree = 1, 1<<62
			}
			keepsFrom := func(first uint64, why string) {
				t.Helper()
				time.Sleep(time.Minute)
				if n := c.nodes[0]; n.First() != first || !errors.Is(n.Halted(), ErrDiskFull) {
					t.Fatalf("%d nodes, %s: the values begin with block %d, want %d; halted: %v", nodes, why, n.First(), first, n.Halted())
				}
			}
			if nodes > 1 {
				c.start(0)
				keepsFrom(1, "the peers are away")
				for i := 1; i < nodes; i++ {
					c.start(i)
				}
				keepsFrom(sealed.Block, "a value is still sealed")
				c.killAll()
			}
			c.meddle = nil
			c.startAll()
			keepsFrom(last+1, "nothing is needed")

			c.killAll()
			for i := range c.confs {
				c.confs[i].hooks.disk.MinFree = 0
			}
			c.startAll()
			if o, err := c.nodes[0].Opening(openingOf(t, bid)); err != nil || !o.Known() {
				t.Errorf("the opening is lost: %v", err)
			}
			if a, err := c.nodes[0].Outcomes.Agreement("port"); err != nil || !a.Agreed && len(a.Proposals) != 1 {
				t.Errorf("the proposal is lost: %+v, %v", a, err)
			}
		})
	}
}

// A failed store cannot be pruned. So it is opened again although the disk is still full, unless nothing is to be pruned.
func TestAFailedStoreIsReopenedForPruning(t *testing.T) {
	for _, retain := range []uint64{0, 1} {
		inBubble(t, func(t *testing.T) {
			c := newCluster(t, 1)
			var full error
			c.confs[0].Retain.Blocks = retain
			c.confs[0].hooks.disk = store.Options{MinFree: 1 << 62, BeforeWrite: func() error { return full }}
			n, err := New(c.confs[0])
			if err != nil {
				t.Fatal(err)
			}
			full = syscall.ENOSPC
			if err := n.store.SetMeta("name", []byte{1}); !errors.Is(err, store.ErrFailed) {
				t.Fatal(err)
			}
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			if err := n.Run(ctx); errors.Is(err, ErrReopen) != (retain > 0) {
				t.Errorf("with retain = %d it ends with %v", retain, err)
			}
		})
	}
}

// A store that has lost its own records is refused. When it is removed, the node follows the rules for a lost store,
// fetches the log and takes part again.
func TestDamagedStore(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		c.submitAll(0, 50, 0, 1, 2, 3)
		c.sameLogs(50, 0, 1, 2, 3)
		c.kill(3)
		c.confs[3].First = false
		if err := os.Truncate(filepath.Join(c.confs[3].Dir, "HEAD"), 0); err != nil {
			t.Fatal(err)
		}
		if _, err := New(c.confs[3]); !errors.Is(err, store.ErrDamaged) {
			t.Fatalf("a damaged store: %v", err)
		}
		if err := os.RemoveAll(c.confs[3].Dir); err != nil {
			t.Fatal(err)
		}
		c.start(3)
		for i := 50; ; i++ { // epochs must pass
			if _, err := c.nodes[0].Mempool.Submit(within(t), value(i)); err != nil {
				t.Fatal(err)
			}
			if s, err := c.nodes[3].Status(within(t)); err != nil || s.Ready {
				break
			}
		}
		if _, err := c.nodes[3].Mempool.Submit(within(t), value(1000)); err != nil {
			t.Fatal(err)
		}
		c.oneLog(0, 1, 2, 3)
		c.noFaults(0, 1, 2)
	})
}

// Only one process can open a store.
func TestOneProcessPerStore(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 1)
		c.start(0)
		if _, err := New(c.confs[0]); !errors.Is(err, store.ErrLocked) {
			t.Errorf("a second node on one store: %v", err)
		}
		if _, err := c.nodes[0].Mempool.Submit(within(t), value(1)); err != nil {
			t.Fatal(err)
		}
	})
}
