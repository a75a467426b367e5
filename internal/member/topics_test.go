package member

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"abad/internal/log/logstore"
	"abad/internal/member/home"
	"abad/internal/server"
	"abad/store"
)

// withoutTopics returns a node that lacks a block, and has not yet asked its peers for the topics.
func withoutTopics(t *testing.T) *Node {
	h := load(t, newHomes(t, 4)[0])
	open := func() *Node {
		n := newNode(h, Options{NoAPI: true, Output: io.Discard})
		if err := n.open(server.Config{}); err != nil {
			t.Fatal(err)
		}
		return n
	}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	_ = open().Node.Run(ended) // it makes the store, and closes it
	s, err := store.Open(h.Data(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(logstore.SkipValues(s, 1, 1), s.Close()); err != nil {
		t.Fatal(err)
	}
	n := open()
	t.Cleanup(func() { _ = n.Node.Run(ended) })
	return n
}

func TestANodeDoesNotDealWhileItRecoversItsTopics(t *testing.T) {
	n := withoutTopics(t)
	change := home.Change{After: n.Home.Roster.Hash(), Members: n.Home.Roster.Cards()}
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if err := n.makeNext(ctx, change, false); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("the change does not wait: %v", err)
	}
	if n.hasDealt(change) {
		t.Error("the node has dealt without its topics")
	}
}

// With f nodes dead, their removal needs every other node, whatever keeps it from its topics.
func TestTheWaitForTopicsEnds(t *testing.T) {
	n := withoutTopics(t)
	synctest.Test(t, func(t *testing.T) {
		for _, want := range []time.Duration{3 * time.Minute, 3 * time.Minute} { // a change may be aborted and requested again
			began := time.Now()
			if err := n.Node.AwaitTopics(t.Context()); err != nil || time.Since(began) != want {
				t.Errorf("%v after %v, want to go on after %v", err, time.Since(began), want)
			}
		}
	})
}
