package node

import (
	"context"
	"testing"
	"time"

	"abad/batch"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
)

// Node 0 is far from nodes 1 and 2. The faulty node 3 copies each of its proposals behind a forged one, and gets that into
// the log first.
func TestAProposalCannotBeHiddenForEver(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		network := c.network
		seen := make(chan batch.Value, 100)
		c.meddle = func(n *Node) {
			*inside[func([]byte)](n.Mempool, "intake.plain.other") = func(data []byte) {
				v := batch.At(data, 0)
				switch p, err := agree.Decode(v.Payload); {
				case err != nil || p.Node != 0:
				case n.config.Self == 0:
					network.Partition(func(from, to int) bool { return from == 0 && to != 3 })
				case n.config.Self == 3:
					seen <- v
				}
			}
		}
		c.startAll()
		c.propose("x", "here", 1, 2)
		c.quiet()
		forged := agree.Proposal{Name: "y", Node: 3, Value: []byte("forged"), Signature: make([]byte, coin.SignatureSize)}
		ctx, cancel := context.WithCancel(within(t))
		defer cancel()
		proposed := make(chan error, 1)
		go func() {
			_, err := c.nodes[0].Outcomes.Propose(ctx, "x", []byte("here"))
			proposed <- err
		}()
		for range 5 {
			select {
			case err := <-proposed:
				if err != nil {
					t.Fatal(err)
				}
				c.agreed("x", "here", 3, 0, 1, 2)
				return
			case v := <-seen:
				ticket, err := c.nodes[3].Mempool.Enqueue(time.Now(), batch.Value{ID: c.nodes[3].Mempool.NewID(), Payload: forged.Encode()}, v)
				if err == nil {
					_, err = ticket.Wait(ctx, 1)
				}
				if err != nil {
					t.Fatal(err)
				}
				network.Partition(nil)
			}
		}
		t.Error("the log has five proposals of node 0, and none counts")
	})
}

// Node 0 lacks the last block of the old key, so that key may have forged the blocks that it has. It reads an outcome in one of
// them, on a name that a faulty member has spoken of.
func TestNoCertificateOnTheWordOfARetiredKey(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		c.submit(0, keyed("a", "first"))
		c.kill(0)
		c.submit(1, keyed("b", "last"))
		c.killAll()
		c.renew()
		for i := 1; i < 4; i++ {
			c.confs[i].hooks.answer = func(_ context.Context, kind byte, answer func() ([]byte, error)) ([]byte, error) {
				if kind == wire.AskBlocks || kind == wire.AskBlock {
					return nil, peers.ErrNotYet
				}
				return answer()
			}
		}
		c.startAll()
		n, forged := c.nodes[0], outcome.OfVote(decision.Result{Name: "x", Value: true})
		c.vote("x", true, 3)
		eventually(t, "node 0 has heard of the name", func() bool { _, err := n.Outcomes.Decision(within(t), "x"); return err == nil })
		if err := n.store.SetMeta(outcomeKey(forged.Topic), codec.Marshal(forged)); err != nil || n.Height() >= n.keys.Ended.Last().Height {
			t.Fatal("node 0 has caught up, or: ", err)
		}
		n.driver.tellDecisions(within(t), decision.Logged{Name: "x"})
		share := decision.Msg{Name: "x", Cert: c.confs[3].CoinKey.Sign(n.Outcomes.DecidedMessage("x", true))}
		c.nodes[3].peers.Send(wire.Decision(0, share))
		time.Sleep(5 * time.Second)
		if st, err := n.Outcomes.Decision(within(t), "x"); err != nil || st.Certificate != nil {
			t.Errorf("the present key has signed it: %+v, %v", st, err)
		}
	})
}
