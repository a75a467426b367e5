package faults

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/testing/tier"
)

// One node is paused until its links time out. The others continue, and it catches up when it runs
// again. A hunt adds a long pause, which would outlast the patience of that node's client.
func TestOneNodeStandsStill(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCluster(t, 4)
	c.startAll()
	c.ready(c.all()...)
	load := c.load(1)
	load.reach(10, time.Now().Add(patience))
	c.standStill(3, 4*time.Second)
	load.end()
	if long := tier.Hunt(t); long > 0 {
		c.standStill(3, long)
	}
	c.ready(c.all()...)
	load.check(c.oneLog())
	c.noFaults()
}

// standStill pauses a node while the log grows, and waits until it has caught up. Each thousand blocks have their own deadline.
func (c *cluster) standStill(node int, pause time.Duration) {
	reached := c.height(node)
	c.pause(node)
	for deadline := time.Now().Add(pause); time.Now().Before(deadline); {
		c.submit(0, "while a node stands still")
	}
	c.resume(node)
	for end := c.height(0); reached < end; {
		reached = min(reached+1000, end)
		c.poll("the node to catch up", func() error {
			if height := c.height(node); height < reached {
				return fmt.Errorf("it has %d of %d blocks", height, end)
			}
			return nil
		})
	}
}

// A node that goes on after a pause does not count on the links that it had before.
func TestNotReadyAfterAPause(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCluster(t, 4)
	c.startAll()
	c.ready(c.all()...)
	c.pause(3)
	paused := time.Now()
	c.kill(1, 2) // they cannot say that their links have ended
	c.poll("node 0 to end its links", func() error {
		if peers := c.status(0).Peers; time.Since(paused) < 2*time.Second || slices.ContainsFunc(peers, func(p api.Peer) bool { return p.Up }) {
			return fmt.Errorf("%+v", peers)
		}
		return nil
	})
	c.resume(3)
	if s := c.status(3); s.Ready {
		t.Errorf("with two of four nodes dead, node 3 is ready: %+v", s.Peers)
	}
}

// While f+1 nodes are paused, nothing is decided. When they run again, all waiting values are.
func TestTooManyNodesStandStill(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCluster(t, 4)
	c.startAll()
	c.ready(c.all()...)
	c.submit(0, "before")
	c.pause(2, 3)
	type answer struct {
		r   client.Receipt
		err error
	}
	answers := make(chan answer, 2)
	for i := range 2 {
		go func() {
			r, err := c.nodes[i].client.Submit(within(t), []byte("while two nodes stand still"))
			answers <- answer{r, err}
		}()
	}
	still, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	select {
	case a := <-answers:
		t.Errorf("two of four nodes have decided: %+v, %v", a.r, a.err)
	case <-still.Done():
	}
	for i := range 2 {
		for e, err := range c.nodes[i].client.Log(within(t), client.Position{}) {
			if err != nil {
				t.Fatal(err)
			}
			if string(e.Value) != "before" {
				t.Errorf("node %d has %q in its log", i, e.Value)
			}
		}
	}
	c.resume(2, 3)
	for range 2 {
		if a := <-answers; a.err != nil {
			t.Errorf("after all went on: %v", a.err)
		}
	}
	c.submit(3, "after")
	if places := c.oneLog(); len(places) != 4 {
		t.Errorf("%d values in the log, want 4", len(places))
	}
	c.noFaults()
}

// A second process for the same home is refused with a clear error. The first one is not affected.
func TestSecondProcess(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1)
	c.start(0)
	c.ready(0)
	c.submit(0, "before")
	first := c.nodes[0]
	// It needs another API address, because otherwise that would be the reason for the refusal.
	second := &daemon{home: copyHome(t, first.home), log: first.log + "2", client: first.client}
	c.nodes = append(c.nodes, second)
	c.start(1)
	select {
	case <-second.proc.Ended:
	case <-within(t).Done():
		t.Fatal("two processes run on one store")
	}
	if second.proc.Wait() == nil {
		t.Error("the second process ended without an error")
	}
	if !logSays(t, second, "the store is in use by another process") {
		t.Error("the second process does not say why it ended")
	}
	c.submit(0, "after")
	c.kill(0, 1)
	c.nodes = c.nodes[:1]
}
