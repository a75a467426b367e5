package node

import (
	"context"
	"errors"
	"testing"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/protocol/attest"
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
	inBubble(t, func(t *testing.T) {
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
	})
}

// A cluster of one attests what its node says.
func TestAttestationAlone(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 1)
		c.startAll()
		c.says("x", "v", 0)
		c.attested(within(t), "x", "v", 0)
	})
}

// One liar answers with shares that are not his, another with nonsense. That costs them a fault, and
// the others nothing.
func TestAttestationWithLiars(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 7)
		c.startAll()
		share := c.confs[0].CoinKey.Sign(coin.AttestedMessage("x", []byte("v")))
		for liar, said := range map[int]attest.Statement{
			5: {Value: []byte("v"), Share: share},
			6: {Value: []byte("v"), Share: []byte("nonsense")},
		} {
			if err := c.nodes[liar].store.SetMeta("topic/x", codec.Marshal(map[int]any{0: 1, 1: said})); err != nil {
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
			kinds := n.peers.Faults.Kinds()
			return kinds[5][peers.FaultBadShare] > 0 && kinds[6][peers.FaultMalformed] > 0
		})
		c.says("x", "v", 2)
		c.attested(ctx, "x", "v", 0, 1, 2, 3, 4, 5, 6)
	})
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
