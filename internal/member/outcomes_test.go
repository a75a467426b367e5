package member

import (
	"context"
	"errors"
	"io"
	"sync"
	"testing"
	"time"

	"abad/internal/member/home"
	"abad/internal/server"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
)

// Under protocol version 1, a node takes no part in a change until n-f members have shown it their outcomes.
func TestAChangeWaitsForOldOutcomes(t *testing.T) {
	tier.Slow(t)
	var running sync.WaitGroup
	dirs := newHomes(t, 4)
	t.Cleanup(running.Wait)
	start := func(dir string) *Node {
		h := load(t, dir)
		h.Roster.Rules = 1
		n := newNode(h, Options{NoAPI: true, Output: io.Discard})
		if err := n.open(server.Config{}); err != nil {
			t.Fatal(err)
		}
		running.Go(func() { _ = n.Node.Run(t.Context()) })
		return n
	}
	n := start(dirs[0])
	change := home.Change{After: n.Home.Roster.Hash(), Members: n.Home.Roster.Cards()}
	alone, cancel := context.WithTimeout(t.Context(), 500*time.Millisecond)
	defer cancel()
	if err := n.makeNext(alone, change, false); !errors.Is(err, context.DeadlineExceeded) || n.hasDealt(change) {
		t.Fatalf("without peers, the node has dealt: %v, %v", n.hasDealt(change), err)
	}
	start(dirs[1])
	start(dirs[2])
	running.Go(func() { _ = n.makeNext(t.Context(), change, false) })
	if !testnet.Poll(time.Minute, 10*time.Millisecond, func() bool { return n.hasDealt(change) }) {
		t.Error("the change waits for node 3")
	}
}
