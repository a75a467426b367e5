package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/attest"
	"abad/internal/codec"
	"abad/internal/wire"
	"abad/net"
)

// says makes nodes say a value on a topic.
func (c *cluster) says(name, value string, nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		if err := c.nodes[i].Attester.Attest(name, []byte(value)); err != nil {
			c.t.Fatalf("node %d: %v", i, err)
		}
	}
}

// attested waits until nodes know that a value is attested, and checks the certificate.
func (c *cluster) attested(ctx context.Context, name, value string, nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		st, err := c.nodes[i].Attester.WaitAttestation(ctx, name)
		if err != nil || string(st.Value) != value {
			c.t.Fatalf("node %d: %q is %q, not %q: %v", i, name, st.Value, value, err)
		}
		if err := attest.Verify(c.confs[0].CoinKey.Group().PublicKey(), name, st.Value, st.Certificate); err != nil {
			c.t.Errorf("node %d: %v", i, err)
		}
	}
}

// Node 2 is down and node 3 says something else. Nodes 0 and 1 are enough. What a node has said
// holds after a restart, and so does the certificate.
func TestAttestations(t *testing.T) {
	c := newCluster(t, 4)
	for _, i := range []int{0, 1, 3} {
		c.start(i)
	}
	c.says("x", "wrong", 3)
	c.says("x", "right", 0)
	ctx := within(t)
	eventually(t, "both statements, in the eyes of node 1", func() bool { // links may still come up
		st, err := c.nodes[1].Attester.Attestation(ctx, "x")
		if err != nil && !errors.Is(err, attest.ErrUnknown) || st.Certificate != nil || st.Said != nil {
			t.Fatalf("%+v, %v", st, err)
		}
		return len(st.Others) == 2
	})
	if _, err := c.nodes[0].Attester.Attestation(ctx, "y"); !errors.Is(err, attest.ErrUnknown) {
		t.Errorf("a topic that is nobody's: %v", err)
	}
	waits := make(chan error, 1)
	go func() {
		_, err := c.nodes[3].Attester.WaitAttestation(ctx, "x")
		waits <- err
	}()
	c.says("x", "right", 1)
	if err := <-waits; err != nil {
		t.Fatal(err)
	}
	c.attested(ctx, "x", "right", 0, 1, 3)

	for _, i := range []int{0, 1, 3} {
		c.kill(i)
	}
	c.start(3)
	if err := c.nodes[3].Attester.Attest("x", []byte("right")); !errors.Is(err, attest.ErrSaid) {
		t.Errorf("after a restart the node says another value: %v", err)
	}
	c.says("x", "wrong", 3)
	c.attested(ctx, "x", "right", 3) // nobody else is there
	c.start(0)
	c.start(1)
	c.start(2)
	c.attested(ctx, "x", "right", 2)
}

// A cluster of one attests what its node says.
func TestAttestationAlone(t *testing.T) {
	c := newCluster(t, 1)
	c.startAll()
	c.says("x", "v", 0)
	c.attested(within(t), "x", "v", 0)
}

// One liar answers with shares that are not his, another with nonsense. That costs them a fault, and
// the others nothing.
func TestAttestationWithLiars(t *testing.T) {
	c := newCluster(t, 7)
	c.startAll()
	share := c.confs[0].CoinKey.Sign(coin.AttestedMessage("x", []byte("v")))
	for liar, said := range map[int]attest.Statement{
		5: {Value: []byte("v"), Share: share},
		6: {Value: []byte("v"), Share: []byte("nonsense")},
	} {
		if err := c.nodes[liar].Attester.topics.change("x", func(t *topic) error { t.Said = said; return nil }); err != nil {
			t.Fatal(err)
		}
	}
	c.says("x", "v", 0, 1)
	ctx := within(t)
	n := c.nodes[0]
	eventually(t, "both liars are caught", func() bool {
		if st, err := n.Attester.Attestation(ctx, "x"); err != nil || st.Certificate != nil {
			t.Fatalf("%+v, %v", st, err)
		}
		kinds := n.peers.faults.kinds()
		return kinds[5][FaultBadShare] > 0 && kinds[6][FaultMalformed] > 0
	})
	c.says("x", "v", 2)
	c.attested(ctx, "x", "v", 0, 1, 2, 3, 4, 5, 6)
}

// A peer that never answers delays nobody who waits for the others.
func TestAttestationWithSilentPeer(t *testing.T) {
	c := newCluster(t, 4)
	asked, gaveUp := make(chan struct{}), make(chan struct{})
	// However slow this machine is, no link is lost and no answer is late.
	patient := net.Timing{Answer: time.Hour, Silence: time.Hour, IdleTimeout: time.Hour}
	silent, err := net.New(net.Config{
		Timing: patient,
		Self:   3, Key: c.confs[3].NodeKey, Peers: c.confs[3].Peers, Cluster: c.confs[3].Cluster, Rules: c.confs[3].Rules, Log: c.confs[3].Log,
		OnRequest: func(ctx context.Context, _ bft.ID, kind byte, _ []byte) ([]byte, error) {
			if kind == wire.AskAttested {
				close(asked) // a second request would be one too many
				<-ctx.Done()
				close(gaveUp)
			}
			return nil, errors.New("silent")
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- silent.Run(ctx) }()
	t.Cleanup(func() { stop(); <-done })

	for i := range 2 {
		c.confs[i].hooks.timing = patient
		c.start(i)
	}
	c.says("x", "v", 0)
	waiting, attested := within(t), make(chan error, 1)
	go func() {
		_, err := c.nodes[0].Attester.WaitAttestation(waiting, "x")
		attested <- err
	}()
	select {
	case <-asked:
	case err := <-attested:
		t.Fatal(err)
	}
	c.says("x", "v", 1)
	if err := <-attested; err != nil {
		t.Fatal(err)
	}
	select {
	case <-gaveUp:
		t.Error("the silent node was given up first")
	default:
	}
}

// A node remembers a limited number of topics, the newest, in the same order after a restart.
func TestTopicsAreBounded(t *testing.T) {
	n := unstarted(t)
	topics := n.Attester.topics
	say := func(names ...string) {
		t.Helper()
		for _, name := range names {
			if err := n.Attester.Attest(name, []byte("v")); err != nil {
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
	if topics, err = newTopics(n.store); err != nil {
		t.Fatal(err)
	}
	topics.limit, n.Attester.topics = 3, topics
	say("e")
	kept("a", "d", "e")
}

// A node never says the opposite of what it has said, however long ago that was. Who says much makes
// nobody else's topics go. Of the states of an application the newest stay, whatever came last.
func TestOldTopicsAreNotContradicted(t *testing.T) {
	n := unstarted(t)
	n.Attester.topics.limit, n.Attester.topics.states = 6, 2
	whole := func(name string) bool {
		found, err := n.Attester.topics.get(name)
		if err != nil {
			t.Fatal(err)
		}
		return !found.Said.Empty()
	}
	say := func(value string, names ...string) {
		t.Helper()
		for _, name := range names {
			if err := n.Attester.Attest(name, []byte(value)); err != nil {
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
			if err := n.Attester.Attest(name, []byte("w")); !errors.Is(err, attest.ErrSaid) {
				t.Errorf("%s: the node says another value: %v", name, err)
			}
		}
		topics, err := newTopics(n.store)
		if err != nil {
			t.Fatal(err)
		}
		topics.limit, topics.states, n.Attester.topics = 6, 2, topics
	}
}

// Whoever waits for many topics does not keep the node from asking for the next one.
func TestNewTopicsAreAskedFirst(t *testing.T) {
	n := unstarted(t)
	a := n.Attester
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

// Requests of peers are refused unless they are well formed.
func TestAttestationRequests(t *testing.T) {
	n := unstarted(t)
	if err := n.Attester.Attest("x", []byte("v")); err != nil {
		t.Fatal(err)
	}
	for _, bad := range [][]byte{nil, []byte("x"), codec.Marshal([]string{""}), codec.Marshal(make([]string, attest.MaxTopics+1))} {
		if _, err := n.answer(t.Context(), bft.ID(1), wire.AskAttested, bad); !errors.Is(err, attest.ErrMalformed) {
			t.Errorf("%q: %v", bad, err)
		}
	}
	data, err := n.answer(t.Context(), bft.ID(1), wire.AskAttested, attest.EncodeRequest([]string{"y", "x"}))
	if err != nil {
		t.Fatal(err)
	}
	said, err := attest.DecodeAnswer(data, 2)
	if err != nil || !said[0].Empty() || string(said[1].Value) != "v" {
		t.Errorf("%+v, %v", said, err)
	}
}
