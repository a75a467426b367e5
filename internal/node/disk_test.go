package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"abad/internal/node/mempool"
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
			if err == nil {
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

// With less than MinFree free bytes, a node does not write at all.
func TestAlmostFullDisk(t *testing.T) {
	c := newCluster(t, 1)
	c.confs[0].hooks.disk.MinFree = 1 << 62
	if _, err := New(c.confs[0]); !errors.Is(err, syscall.ENOSPC) {
		t.Errorf("it starts, or not because of that: %v", err)
	}
	c.confs[0].hooks.disk = store.Options{}
	c.start(0)
	if _, err := c.nodes[0].Mempool.Submit(within(t), value(1)); err != nil {
		t.Fatal(err)
	}
}

// A store that cannot be salvaged is refused. When it is removed, the node follows the rules for a lost store,
// fetches the log and takes part again.
func TestDamagedStore(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		c.submitAll(0, 50, 0, 1, 2, 3)
		c.sameLogs(50, 0, 1, 2, 3)
		c.kill(3)
		c.confs[3].First = false
		manifest := filepath.Join(c.confs[3].Dir, "MANIFEST")
		data, err := os.ReadFile(manifest)
		if err != nil {
			t.Fatal(err)
		}
		data[len(data)-1] ^= 1
		if err := os.WriteFile(manifest, data, 0o600); err != nil {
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

// A node ends although its store cannot be closed, because there is no room for another file.
func TestANodeEndsWithoutItsDisk(t *testing.T) {
	c := newCluster(t, 1)
	c.confs[0].hooks.grace = time.Millisecond
	n, err := New(c.confs[0])
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- n.Run(ctx) }()
	if _, err := n.Mempool.Submit(within(t), value(1)); err != nil {
		t.Fatal(err)
	}
	table := func(i int) string { return filepath.Join(c.confs[0].Dir, fmt.Sprintf("%06d.sst", i)) }
	for i := range 100 {
		if err := os.Mkdir(table(i), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	cancel()
	if err := <-ended; !errors.Is(err, store.ErrFailed) {
		t.Errorf("it ended with %v", err)
	}
	for i := range 100 {
		os.Remove(table(i))
	}
	closed := func() bool { _, err := os.Stat(filepath.Join(c.confs[0].Dir, "CLOSED")); return err == nil }
	for !closed() || store.Free(c.confs[0].Dir) != nil { // otherwise the process would have to end
		runtime.Gosched()
	}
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
