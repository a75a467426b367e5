package node

import (
	"context"
	"fmt"
	"testing"
	"time"

	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/internal/node/wire"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/net"
	"abad/rbc"
)

// partial is a member that never votes and answers no request. Each of its headers lists new batches, which node 0 does not get.
type partial struct {
	batches, size int
	invents       uint64 // nobody gets those of every so many epochs; 0: never
}

func (p partial) start(c *cluster, node int) {
	conf, self := c.confs[node], bft.ID(node)
	peer, err := net.New(net.Config{
		Self: self, Key: conf.NodeKey, Peers: conf.Peers, Cluster: conf.Cluster, Rules: conf.Rules, Log: conf.Log, Conn: c.network.Listen(node),
		Window: uint64(c.nodes[0].config.Epochs),
		OnRequest: func(ctx context.Context, _ bft.ID, _ byte, _ []byte) ([]byte, error) {
			<-ctx.Done()
			return nil, ctx.Err()
		},
	})
	if err != nil {
		c.t.Fatal(err)
	}
	propose := func(epoch uint64) {
		header := ledger.Header{Time: uint64(time.Now().UnixMilli())}
		for range p.batches {
			b := batch.NewBuilder([16]byte{})
			b.Add(c.valueOfSize(0, p.size))
			header.Batches = append(header.Batches, batch.Digest(b.Bytes()))
			for to := 1; to < len(c.confs); to++ {
				if to != node && (p.invents == 0 || epoch%p.invents > 0) {
					peer.Send(net.Outgoing{Epoch: epoch, To: bft.ID(to), Msg: wire.Frame(wire.BatchMsg, b.Bytes())})
				}
			}
		}
		set := ledger.Set{Epoch: epoch, ACS: acs.Set{{Slot: self, RBC: rbc.Msg{Kind: rbc.Val, Payload: header.Encode()}}}}
		peer.Send(net.Outgoing{Epoch: epoch, To: bft.Everyone, Msg: wire.Frame(wire.LedgerMsg, set.Encode())})
	}
	done := make(chan error, 1)
	go func() { done <- peer.Run(c.t.Context()) }()
	c.t.Cleanup(func() { <-done })
	go func() {
		var height, proposed uint64
		for c.t.Context().Err() == nil {
			event, some := peer.Inbox().Take()
			if !some {
				select {
				case <-peer.Inbox().Ready():
				case <-c.t.Context().Done():
				}
			}
			if event.Position.Committed > height {
				height = event.Position.Committed
				peer.SetPosition(net.Position{Committed: height, Certified: event.Position.Certified})
				peer.Release(event.Position.Certified)
			}
			for _, msg := range event.Msgs {
				if set, err := ledger.Decode(msg[1:]); msg[0] == wire.LedgerMsg && err == nil && set.Epoch > proposed {
					proposed = set.Epoch
					propose(proposed)
				}
			}
		}
	}()
}

// Blocks take the batches, because the other nodes have them. And without the votes of their proposers, every block needs node 0.
// If that node pulls them one by one, a value can take over 100 delays.
func TestBatchesThatOneNodeDoesNotGet(t *testing.T) {
	tier.Slow(t)
	const delay = 50 * time.Millisecond
	for _, run := range []struct {
		nodes int
		partial
	}{{4, partial{64, 1, 0}}, {4, partial{16, 4000, 0}}, {4, partial{64, 1, 5}}, {7, partial{32, 1, 0}}} {
		t.Run(fmt.Sprintf("%d nodes, %+v", run.nodes, run.partial), func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := newClusterWithDelay(t, run.nodes, delay)
				correct := run.nodes - (run.nodes-1)/3
				for i := range correct {
					c.start(i)
				}
				for i := correct; i < run.nodes; i++ {
					run.start(c, i)
				}
				time.Sleep(2 * time.Second)
				c.usualWaits(correct, func(int) {})
				wait := c.usualWaits(correct, func(int) {})[0]
				status, err := c.nodes[0].Status(t.Context())
				if withheld := int(status.Values) - 200*correct; err != nil || withheld < run.batches {
					t.Fatalf("the log has %d of the withheld values: %v", withheld, err)
				}
				if t.Log(wait); wait > 20*delay {
					t.Error("want 20 delays at most")
				}
			})
		})
	}
}
