package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/node/attester"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/protocol/attest"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/internal/testing/tier"
	"abad/net"
	"abad/seal"
)

// scene is four nodes in simulated time, all linked and with a block.
type scene struct {
	*cluster
	network *simnet
	delay   time.Duration
}

// inDelays plays a scene on a short and on a long link, so that a wait for a constant shows in one of them.
func inDelays(t *testing.T, name string, play func(*testing.T, scene)) {
	for _, delay := range []time.Duration{3 * time.Millisecond, 80 * time.Millisecond} {
		t.Run(fmt.Sprint(name, "/", delay), func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := newClusterWithDelay(t, 4, delay)
				network := c.network
				c.startAll()
				s := scene{c, network, delay}
				for i := range c.nodes {
					s.submit(i, nil)
				}
				time.Sleep(time.Second + 20*delay)
				play(t, s)
			})
		})
	}
}

// submit submits a value, sealed if there is a text, and returns its block.
func (s scene) submit(node int, text []byte) uint64 {
	s.t.Helper()
	n := s.nodes[node]
	v := batch.Value{ID: n.Mempool.NewID(), Payload: []byte("plain")}
	if text != nil {
		v.Payload = seal.New(n.keys.Present, v.ID, text)
	}
	r, err := n.Mempool.Submit(within(s.t), v)
	if err != nil {
		s.t.Fatal(err)
	}
	return r.Block
}

// takes fails unless something is done within so many message delays.
func (s scene) takes(delays float64, what string, do func(context.Context) error) {
	s.t.Helper()
	began := time.Now()
	err := do(within(s.t))
	took := float64(time.Since(began)) / float64(s.delay)
	if s.t.Logf("%s: %.1f delays", what, took); err != nil || took > delays {
		s.t.Errorf("%s takes %.1f delays, want at most %.0f: %v", what, took, delays, err)
	}
}

// background begins something, and returns a function that waits for it.
func background(ctx context.Context, do func(context.Context) error) func(context.Context) error {
	done := make(chan error, 1)
	go func() { done <- do(ctx) }()
	return func(context.Context) error { return <-done }
}

// long is a time after which all pauses have grown to their limits, and none has just ended.
const long = 7300 * time.Millisecond

func (s scene) vote(name string, nodes ...int) func(context.Context) error {
	return func(ctx context.Context) (err error) {
		for _, i := range nodes {
			err = errors.Join(err, s.nodes[i].Outcomes.Vote(ctx, name, true))
		}
		return errors.Join(err, s.decided(name, nodes...)(ctx))
	}
}

func (s scene) decided(name string, nodes ...int) func(context.Context) error {
	return func(ctx context.Context) (err error) {
		for _, i := range nodes {
			_, failed := s.nodes[i].Outcomes.WaitDecision(ctx, name)
			err = errors.Join(err, failed)
		}
		return err
	}
}

func (s scene) awaitAttested(node int) func(context.Context) error {
	return func(ctx context.Context) error {
		_, err := s.nodes[node].Attester.WaitAttestation(ctx, "x")
		return err
	}
}

func (s scene) opened(node int, height uint64) func(context.Context) error {
	n := s.nodes[node]
	return func(ctx context.Context) error {
		return n.head.Wait(ctx, func() bool { return n.copy.Unsealer.Height() >= height })
	}
}

func TestNothingWaitsForAFrozenPeer(t *testing.T) {
	tier.Slow(t)
	inDelays(t, "node 3", func(t *testing.T, s scene) {
		s.network.Set(3, frozen)
		n := s.nodes[0]
		s.takes(30, "a topic that nobody knows", func(ctx context.Context) error {
			if _, err := n.Attester.Attestation(ctx, "x"); !errors.Is(err, attest.ErrUnknown) {
				return fmt.Errorf("error %v", err)
			}
			return nil
		})
		s.takes(4, "what the members want", func(ctx context.Context) error { _, err := n.Reports.Wants(ctx); return err })
		s.takes(3, "a certificate", func(ctx context.Context) error { _, err := n.Signer.Certify(ctx, 1); return err })
		s.says("x", "v", 0, 1)
		s.takes(3, "an attestation", s.awaitAttested(2))
		s.takes(6, "an opening", s.opened(0, s.submit(0, []byte("text"))))
		s.takes(30, "a vote", s.vote("x", 0, 1, 2))
		s.takes(35, "an agreement", func(ctx context.Context) error {
			for _, n := range s.nodes[:3] {
				defer background(ctx, func(ctx context.Context) error { _, err := n.Outcomes.Propose(ctx, "x", []byte("v")); return err })(ctx)
			}
			_, err := n.Outcomes.WaitAgreement(ctx, "x")
			return err
		})
	})
}

// However long a node has waited, it hears of a statement one message delay after it was made.
func TestLateStatement(t *testing.T) {
	inDelays(t, "node 1", func(t *testing.T, s scene) {
		s.says("x", "v", 0)
		attested := background(within(t), s.awaitAttested(0))
		time.Sleep(long)
		s.says("x", "v", 1)
		s.takes(3, "the attestation", attested)
	})
}

// Node 0 needs one more share, and none of its peers is there. Then one comes back.
func TestPeerThatComesBackIsAsked(t *testing.T) {
	tier.Slow(t)
	for _, how := range []absence{frozen, cutOff} {
		inDelays(t, string(how), func(t *testing.T, s scene) {
			s.says("x", "v", 0, 1)
			for i := 1; i < 4; i++ {
				s.network.Set(i, how)
			}
			attested := background(within(t), s.awaitAttested(0))
			time.Sleep(long)
			if _, err := s.nodes[0].Signer.Certify(within(t), 1); !errors.Is(err, logstore.ErrUncertified) {
				t.Errorf("a certificate without anybody else: %v", err)
			}
			s.network.Set(1, present)
			certified := background(within(t), func(ctx context.Context) error {
				time.Sleep(s.delay)
				_, err := s.nodes[0].Signer.Certify(ctx, 1)
				return err
			})
			links := s.nodes[0].peers
			for changed := links.LinksChanged(); !links.Answers(1); changed = links.LinksChanged() {
				<-changed
			}
			s.takes(5, "the attestation", attested)
			s.takes(5, "the certificate", certified)
		})
	}
}

// Node 3 has missed a vote and a sealed value. When it comes back, another node freezes.
func TestNodeThatComesBackGetsWhatItMissed(t *testing.T) {
	inDelays(t, "node 3", func(t *testing.T, s scene) {
		s.network.Set(3, cutOff)
		s.takes(40, "the vote", s.vote("x", 0, 1, 2))
		height := s.submit(0, []byte("text"))
		time.Sleep(long)
		s.network.Set(3, present)
		s.network.Set(0, frozen)
		if err := s.nodes[3].WaitHeight(within(t), height); err != nil {
			t.Fatal(err)
		}
		s.takes(4, "the opening", s.opened(3, height))
		s.takes(12, "the certificate of the vote", s.decided("x", 3))
	})
}

// A peer keeps a request for the certificate of a vote until its log has the outcome.
func TestRequestForAnOutcomeIsHeld(t *testing.T) {
	inDelays(t, "node 1", func(t *testing.T, s scene) {
		decided := background(within(t), s.vote("x", 0, 1, 2))
		time.Sleep(s.delay)
		request := peers.OutcomeRequest{Outcome: outcome.OfVote(decision.Result{Name: "x", Value: true}), Certificate: true}
		if logged(s.nodes[1], request.Outcome.Topic) {
			t.Fatal("the request comes too late for this test")
		}
		if share, err := s.nodes[1].answer(within(t), 0, wire.AskOutcome, codec.Marshal(request)); len(share) == 0 {
			t.Errorf("no share: %v", err)
		}
		s.takes(30, "the vote", decided)
	})
}

// A peer of release 34f4a9c refuses to hold a request for statements. It is asked again and again, but not too often,
// however many clients come.
func TestPeerThatHoldsNoRequests(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.start(0)
		said, err := attest.Say(c.confs[1].CoinKey, "x", []byte("v"))
		if err != nil {
			t.Fatal(err)
		}
		var requests atomic.Int64
		conf, began := c.confs[1], time.Now()
		old, err := net.New(net.Config{
			Self: 1, Key: conf.NodeKey, Peers: conf.Peers, Cluster: conf.Cluster, Rules: conf.Rules, Conn: conf.hooks.socket(),
			OnRequest: func(_ context.Context, _ bft.ID, kind byte, body []byte) ([]byte, error) {
				if kind == wire.AskAttested || kind == wire.AwaitAttested {
					requests.Add(1)
				}
				names, err := attest.DecodeRequest(body)
				if err != nil || kind != wire.AskAttested {
					return nil, errors.New("unknown request")
				}
				answer := make([]attest.Statement, len(names))
				if at := slices.Index(names, "x"); at >= 0 && time.Since(began) > long {
					answer[at] = said
				}
				return attest.EncodeAnswer(answer), nil
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		ctx, stop := context.WithCancel(within(t))
		defer background(ctx, old.Run)(ctx)
		defer stop()
		c.says("x", "v", 0)
		attested := background(ctx, scene{cluster: c}.awaitAttested(0))
		const busy = 4 * time.Second
		for i := 0; time.Since(began) < busy; i++ {
			brief, done := context.WithTimeout(ctx, 5*time.Millisecond)
			_, _ = c.nodes[0].Attester.WaitAttestation(brief, fmt.Sprint(i))
			done()
		}
		if most := int64(busy/attester.RequestCost) + attester.RequestBurst + 1; requests.Load() > most {
			t.Errorf("%d requests, want at most %d", requests.Load(), most)
		}
		if err := attested(ctx); err != nil {
			t.Error(err)
		}
	})
}
