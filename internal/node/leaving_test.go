package node

import (
	"context"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/net"
)

// beforeARemoval returns a node that does not run. All members have block 100, except node 3. Node 1 is to leave.
func beforeARemoval(t *testing.T, edit func(*Config)) (n *Node, leaving bft.IDSet) {
	c := newCluster(t, 4)
	c.start(0)
	c.kill(0)
	edit(&c.confs[0])
	n, err := New(c.confs[0])
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = n.Run(t.Context()) }) // which closes it
	claimBlock(n, 100, 1, 2)
	leaving.Add(1)
	return n, leaving
}

func claimBlock(n *Node, height uint64, peers ...bft.ID) {
	n.head.SetCertified(height)
	for _, id := range peers {
		n.peers.Positions.Set(id, net.Position{Committed: height, Certified: height})
	}
}

func TestALowDiskCountsMembersThatLeave(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		n, leaving := beforeARemoval(t, func(c *Config) { c.hooks.disk.MinFree = 1 << 62 })
		if n.SetLeaving(leaving); n.replicated.height() != 100 {
			t.Error("pruning waits for node 3")
		}
	})
}

func TestALateAbortKeepsTheCopies(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		n, leaving := beforeARemoval(t, func(*Config) {})
		n.SetLeaving(leaving)
		n.head.SetEraEnd(110, bft.Hash{1})
		if n.SetLeaving(bft.IDSet{}); n.replicated.height() != 0 {
			t.Error("pruning does not wait for node 3")
		}
	})
}

func TestAChangeWaitsForWhatWasPrunedMeanwhile(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		n, leaving := beforeARemoval(t, func(c *Config) { c.Retain.Blocks = retained })
		time.AfterFunc(time.Second, func() {
			claimBlock(n, 200, 1, 2)
			n.replicated.height()
			n.peers.Positions.Set(3, net.Position{Committed: 100, Certified: 100})
		})
		wantWaitForCopies(t, n, leaving)
	})
}

func TestAChangeWaitsForWhatAnArchiveLacks(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		n, leaving := beforeARemoval(t, func(*Config) {})
		if err := logstore.SetPruned(n.store, 50); err != nil {
			t.Fatal(err)
		}
		wantWaitForCopies(t, n, leaving)
	})
}

func wantWaitForCopies(t *testing.T, n *Node, leaving bft.IDSet) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
	defer cancel()
	if n.PrepareToLose(ctx, leaving) == nil {
		t.Error("the change does not wait for node 3")
	}
}
