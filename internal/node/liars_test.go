package node

import (
	"bytes"
	"context"
	"slices"
	"testing"
	"time"

	"abad/batch"
	"abad/coin"
	"abad/ledger"
	"abad/net"
)

// certified returns a log of one block, with a certificate by nodes 0 and 1.
func (c *cluster) certified(b *ledger.Block, firstBatch []byte) *forged {
	c.t.Helper()
	var sigs [][]byte
	for _, msg := range [][]byte{coin.BlockMessage(b.Hash()), coin.BeaconMessage(1)} {
		sig, err := c.confs[0].CoinKey.Combine(msg, []coin.Share{{From: 0, Sig: c.confs[0].CoinKey.Sign(msg)}, {From: 1, Sig: c.confs[1].CoinKey.Sign(msg)}})
		if err != nil {
			c.t.Fatal(err)
		}
		sigs = append(sigs, sig)
	}
	return &forged{
		blocks: []*ledger.Block{b}, certs: []ledger.Certificate{{Block: sigs[0], Beacon: sigs[1]}},
		data: [][]byte{firstBatch}, names: [][]byte{bytes.Repeat([]byte{1}, int(b.Header.Values)*len(batch.Name{}))},
	}
}

// A header proves how many values a block has, but not how many each batch has. Node 3 is behind, and only node 0 offers it
// the block with its batch.
func TestALiarMovesNoReceipt(t *testing.T) {
	const own, before = 9, 5 // values
	for name, lie := range map[string]func([]ledger.Taken){
		"the truth":         func([]ledger.Taken) {},
		"other counts":      func(b []ledger.Taken) { b[0].Total++; b[1].Total-- },
		"a short skip list": func(b []ledger.Taken) { b[0].Total++; b[1].Total--; b[1].Skip = []byte{0} },
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c, _ := newSimCluster(t, 4, time.Millisecond)
				n, err := New(c.confs[3])
				if err != nil {
					t.Fatal(err)
				}
				defer n.store.Close()
				var last *Ticket
				for i := range own {
					if last, err = n.Enqueue(time.Now(), batch.Value{ID: batch.ValueID{15: byte(i)}, Payload: []byte("own")}); err != nil {
						t.Fatal(err)
					}
				}
				launched, err := n.driver.launch(n.batcher.takeOpen())
				if err != nil {
					t.Fatal(err)
				}
				builder := batch.NewBuilder([16]byte{})
				for i := range before {
					builder.Add(value(i))
				}
				other := builder.Bytes()
				block := ledger.Block{
					Header:  ledger.BlockHeader{Version: ledger.BlockVersion, Cluster: n.rules.Cluster, Era: n.rules.Ended.Era(), Roster: n.rules.Roster, Epoch: 1, Values: before + own},
					Batches: []ledger.Taken{{Digest: batch.Digest(other), Total: before}, {Digest: launched.Digest, Total: own}},
				}
				block.Header.Root = ledger.MerkleRoot(block.Leaves())
				for i := range 3 {
					b := block
					if b.Batches = slices.Clone(b.Batches); i == 0 {
						lie(b.Batches)
					}
					c.give(i, c.certified(&b, other))
					c.start(i)
				}
				ctx, stop := context.WithCancel(within(t))
				ended := background(ctx, n.transport.Run)
				defer func() { stop(); _ = ended(ctx) }()
				time.Sleep(time.Second)
				n.driver.catchUp.positions.set(0, net.Position{Committed: 1, Certified: 1})
				if n.driver.tracker.askAhead(ctx, 1) == 0 {
					n.driver.catchUp.positions.set(1, net.Position{Committed: 1, Certified: 1})
					n.driver.tracker.askAhead(ctx, 1)
				}
				if r, err := last.Wait(ctx, 0); err != nil || r.Block != 1 || r.Index != before+own-1 {
					t.Errorf("receipt %+v, want index %d: %v", r, before+own-1, err)
				}
			})
		})
	}
}
