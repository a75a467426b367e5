package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/internal/testing/tier"
	"abad/store"
)

var errTorn = errors.New("the disk is gone")

// A node fails at its first write, restarts, fails at its second write, and so on. It must always
// start again, never contradict what it said before, lose no value, and have the same log as the
// others. Each start continues from the previous crash, so one epoch can see two crashes.
func TestCrashAtEveryWrite(t *testing.T) {
	tier.Slow(t)
	c := newCluster(t, 4)
	for i := range 3 {
		c.start(i)
	}
	load := c.load(0, 1)
	for k := 1; k <= 60; k++ {
		if err := c.liveUntilWrite(3, k); !errors.Is(err, store.ErrFailed) || !errors.Is(err, errTorn) {
			c.tell(0, 1, 2)
			t.Fatalf("at write %d: %v, want a store that has failed", k, err)
		}
	}
	c.confs[3].hooks.disk = store.Options{}
	c.start(3)
	if _, err := c.nodes[3].Mempool.Submit(within(t), value(900_000)); err != nil { // while the others are busy
		c.tell(0, 1, 2, 3)
		t.Fatal(err)
	}
	acknowledged := load.end()
	if got := c.oneLog(0, 1, 2, 3); len(got) < acknowledged+1 {
		t.Errorf("%d values in the log, %d were acknowledged", len(got), acknowledged+1)
	}
	c.noFaults(0, 1, 2, 3)
}

// liveUntilWrite runs a node under load until its k-th write fails. It returns the error of the
// node.
func (c *cluster) liveUntilWrite(i, k int) error {
	left := atomic.Int64{}
	left.Store(int64(k))
	c.confs[i].hooks.disk.BeforeWrite = func() error {
		if left.Add(-1) <= 0 {
			return errTorn
		}
		return nil
	}
	n, err := New(c.confs[i])
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(within(c.t))
	defer cancel()
	var client sync.WaitGroup
	client.Go(func() {
		for v := 0; ctx.Err() == nil; v++ {
			n.Mempool.Submit(ctx, value(500_000+1000*k+v)) // it may fail, because the node is about to
		}
	})
	c.nodes[i] = n
	err = n.Run(ctx)
	cancel()
	client.Wait()
	return err
}

// load submits values steadily to some nodes until end is called.
type load struct {
	stop  func()
	done  sync.WaitGroup
	count atomic.Int64
}

func (c *cluster) load(nodes ...int) *load {
	ctx, cancel := context.WithCancel(context.Background())
	l := &load{stop: cancel}
	for w, i := range nodes {
		l.done.Go(func() {
			for v := 0; ctx.Err() == nil; v++ {
				ticket, err := c.nodes[i].Mempool.Enqueue(time.Now(), value(100_000*w+v))
				if err == nil {
					_, err = ticket.Wait(within(c.t), 0)
				}
				if err != nil {
					c.t.Errorf("node %d: value %d: %v", i, v, err)
					return
				}
				l.count.Add(1)
			}
		})
	}
	c.t.Cleanup(func() { cancel(); l.done.Wait() })
	return l
}

// end stops the load. It returns how many of its values are in the log.
func (l *load) end() int {
	l.stop()
	l.done.Wait()
	return int(l.count.Load())
}

// oneLog checks that these nodes have the same log, with each value once, and returns it.
func (c *cluster) oneLog(nodes ...int) []string {
	c.t.Helper()
	height := uint64(0)
	for _, i := range nodes {
		height = max(height, c.nodes[i].Height())
	}
	var first []string
	for _, i := range nodes {
		if err := c.nodes[i].WaitHeight(within(c.t), height); err != nil {
			c.t.Fatalf("node %d is at %d of %d: %v", i, c.nodes[i].Height(), height, err)
		}
		log := c.log(i, height)
		if first == nil {
			first = log
		}
		if !slices.Equal(first, log) {
			c.t.Fatalf("up to block %d node %d has another log than node %d", height, i, nodes[0])
		}
	}
	seen := map[string]bool{}
	for _, line := range first {
		_, value, _ := strings.Cut(line, " ")
		if seen[value] {
			c.t.Errorf("twice: %s", line)
		}
		seen[value] = true
	}
	return first
}

// noFaults checks that these nodes have never seen a faulty message from each other.
func (c *cluster) noFaults(nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		s, err := c.nodes[i].Status(within(c.t))
		if err != nil {
			c.t.Fatal(fmt.Errorf("node %d: %w", i, err))
		}
		for _, p := range s.Peers {
			if p.Faults > 0 {
				c.t.Errorf("node %d finds %d faults in node %d", i, p.Faults, p.Node)
			}
		}
	}
}

// tell logs the state of the nodes when a test has failed.
func (c *cluster) tell(nodes ...int) {
	for _, i := range nodes {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		s, err := c.nodes[i].Status(ctx)
		c.t.Logf("node %d: %+v, %v; stored %d", i, s, err, c.nodes[i].head.Certified())
		for _, e := range s.Open {
			slots := make(chan string, 1)
			select {
			case c.nodes[i].driver.calls <- func() { slots <- fmt.Sprintf("%+v", c.nodes[i].driver.replica.Log().Slots(e.Epoch)) }:
				c.t.Logf("node %d, epoch %d: %s", i, e.Epoch, <-slots)
			case <-ctx.Done():
			}
		}
		cancel()
	}
}
