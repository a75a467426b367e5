package attester

import (
	"bytes"
	"errors"
	"fmt"
	"testing"
	"time"

	"abad/internal/node/head"
	"abad/internal/node/peers"
	"abad/internal/node/rollback"
	"abad/internal/node/signer"
	"abad/internal/protocol/replica"
	"abad/internal/testing/testnet"

	"abad/internal/protocol/attest"
)

// Whoever waits for many topics does not keep the node from asking for the next one.
func TestNewTopicsAreAskedFirst(t *testing.T) {
	a := newAttester(t)
	for i := range 2*attest.MaxTopics - 1 {
		a.await(fmt.Sprint(i))
	}
	for range 2 {
		names, _ := a.unansweredTopics(1)
		a.markAsked(1, names)
	}
	a.await("new")
	if open, _ := a.unansweredTopics(1); len(open) != attest.MaxTopics || open[0] != "new" {
		t.Errorf("%d topics, the first is %q", len(open), open[0])
	}
}

// A node never says the opposite of what it has said, however long ago that was. Who says much makes
// nobody else's topics go. Of the states of an application the newest stay, whatever came last.
func TestOldTopicsAreNotContradicted(t *testing.T) {
	a := newAttester(t)
	a.topics.limit, a.topics.states = 6, 2
	whole := func(name string) bool {
		found, err := a.topics.get(name)
		if err != nil {
			t.Fatal(err)
		}
		return !found.Said.Empty()
	}
	say := func(value string, names ...string) {
		t.Helper()
		for _, name := range names {
			if err := a.Attest(name, []byte(value)); err != nil {
				t.Fatal(err)
			}
		}
	}
	shop := []string{"shop/a", "shop/b", "shop/c", "shop/d", "shop/e"}
	states := []string{"shop/state/1/64", "shop/state/1/128", "shop/state/1/1024/size", "shop/state/2/64"}
	say("v", "release")
	for range 2 { // after a restart the host says some again
		say("v", shop...)
		say("v", states...)
		for name, want := range map[string]bool{
			"release": true, "shop/a": false, "shop/e": true, states[0]: false, states[1]: false, states[2]: true, states[3]: true,
		} {
			if whole(name) != want {
				t.Errorf("%s is here: %v", name, !want)
			}
		}
		for _, name := range append(append(shop, states...), "release") {
			if err := a.Attest(name, []byte("w")); !errors.Is(err, attest.ErrSaid) {
				t.Errorf("%s: the node says another value: %v", name, err)
			}
		}
		topics, err := newTopics(a.conf.Store)
		if err != nil {
			t.Fatal(err)
		}
		topics.limit, topics.states, a.topics = 6, 2, topics
	}
}

// A node remembers a limited number of topics, the newest, in the same order after a restart.
func TestTopicsAreBounded(t *testing.T) {
	a := newAttester(t)
	topics := a.topics
	say := func(names ...string) {
		t.Helper()
		for _, name := range names {
			if err := a.Attest(name, []byte("v")); err != nil {
				t.Fatal(err)
			}
		}
	}
	kept := func(want ...string) {
		t.Helper()
		for _, name := range []string{"a", "b", "c", "d", "e"} {
			found, err := topics.get(name)
			if held := fmt.Sprint(want); err != nil || found.Said.Empty() == bytes.Contains([]byte(held), []byte(name)) {
				t.Errorf("%s: %+v, %v, want %s", name, found, err, held)
			}
		}
	}
	topics.limit = 3
	say("c", "b", "a", "c")
	kept("a", "b", "c")
	say("d")
	kept("a", "b", "d")
	var err error
	if topics, err = newTopics(a.conf.Store); err != nil {
		t.Fatal(err)
	}
	topics.limit, a.topics = 3, topics
	say("e")
	kept("a", "d", "e")
}

// newAttester returns the attester of a new node, one of 4. Nothing runs.
func newAttester(t *testing.T) *Attester {
	t.Helper()
	m, s := testnet.NewMembers(t, 4), testnet.OpenStore(t)
	others, first := peers.New(m.Links(0))
	guard, second := rollback.New(rollback.Config{Peers: others, Store: s, NodeKey: m.NodeKeys[0]})
	a, third := New(Config{Peers: others, Head: head.New(time.Now()), Store: s, Rollback: guard, Signer: signer.New(signer.Config{Peers: others, Head: head.New(time.Now())}), Key: m.CoinKeys[0]})
	if err := errors.Join(first, second, third); err != nil {
		t.Fatal(err)
	}
	guard.Begin(replica.Past{New: true})
	return a
}
