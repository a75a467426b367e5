package node

import (
	"bytes"
	"context"
	"slices"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logsync"
	"abad/internal/node/catchup"
	"abad/internal/node/wire"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/net"
)

// certify returns a certificate of a block by nodes 0 and 1.
func (c *cluster) certify(b *ledger.Block) ledger.Certificate {
	c.t.Helper()
	var sigs [][]byte
	for _, msg := range [][]byte{coin.BlockMessage(b.Hash()), coin.BeaconMessage(b.Header.Epoch)} {
		sig, err := c.confs[0].CoinKey.Combine(msg, []coin.Share{{From: 0, Sig: c.confs[0].CoinKey.Sign(msg)}, {From: 1, Sig: c.confs[1].CoinKey.Sign(msg)}})
		if err != nil {
			c.t.Fatal(err)
		}
		sigs = append(sigs, sig)
	}
	return ledger.Certificate{Block: sigs[0], Beacon: sigs[1]}
}

// forgeForFour is [cluster.forge] for four nodes. The height is a multiple of proofEvery.
func (c *cluster) forgeForFour(height int) *forged {
	f := newCluster(c.t, 3).forge(height, 10)
	for h := proofEvery; h <= height; h += proofEvery {
		f.certs[h-1] = c.certify(f.blocks[h-1])
	}
	return f
}

// onlyLinks runs nothing of a node but its links, and waits for them. So the test says how far the peers are.
func (c *cluster) onlyLinks(n *Node) context.Context {
	ctx, stop := context.WithCancel(within(c.t))
	ended := background(ctx, n.peers.Run)
	c.t.Cleanup(func() { stop(); _ = ended(ctx); n.store.Close() })
	time.Sleep(time.Second)
	return ctx
}

// A header proves how many values a block has, but not how many each batch has. Node 3 is behind, and only node 0 offers it
// the block with its batch.
func TestALiarMovesNoReceipt(t *testing.T) {
	tier.Slow(t)
	const own, before = 9, 5 // values
	for name, lie := range map[string]func([]ledger.Taken){
		"the truth":         func([]ledger.Taken) {},
		"other counts":      func(b []ledger.Taken) { b[0].Total++; b[1].Total-- },
		"a short skip list": func(b []ledger.Taken) { b[0].Total++; b[1].Total--; b[1].Skip = []byte{0} },
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := newCluster(t, 4)
				n, err := New(c.confs[3])
				if err != nil {
					t.Fatal(err)
				}
				for i := range own {
					if _, err = n.Mempool.Enqueue(time.Now(), batch.Value{ID: batch.ValueID{15: byte(i)}, Payload: []byte("own")}); err != nil {
						t.Fatal(err)
					}
				}
				launched, _, err := n.Mempool.Pack()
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
					c.give(i, &forged{
						blocks: []*ledger.Block{&b}, certs: []ledger.Certificate{c.certify(&b)},
						data: [][]byte{other}, names: [][]byte{bytes.Repeat([]byte{1}, (before+own)*len(batch.Name{}))},
					})
					c.start(i)
				}
				ctx := c.onlyLinks(n)
				n.peers.Positions.Set(0, net.Position{Committed: 1, Certified: 1})
				var got []byte
				ahead := func() int {
					return n.catchUp.FetchAhead(ctx, 1, func(d bft.Hash) bool { return d == launched.Digest }, func(b *ledger.Block) { got = b.Encode() })
				}
				if ahead() == 0 {
					n.peers.Positions.Set(1, net.Position{Committed: 1, Certified: 1})
					ahead()
				}
				if !bytes.Equal(got, block.Encode()) {
					t.Errorf("receipts follow from the block %x, want %x", got, block.Encode())
				}
			})
		})
	}
}

// Node 0 offers a few blocks at a time, and so is always faster than those who send many. A node that took its offers
// would never catch up with a busy log.
func TestALiarFeedsNobodyBlockByBlock(t *testing.T) {
	tier.Slow(t)
	const height = 8 * proofEvery
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		whole := c.forgeForFour(height)
		for i := range 3 {
			c.give(i, whole)
			c.confs[i].hooks.answer = func(ctx context.Context, kind byte, answer func() ([]byte, error)) ([]byte, error) {
				if kind == wire.AskBlocks && i == 0 {
					few, _, err := logsync.Log{Store: c.nodes[0].store, Certified: proofEvery}.Message(1, logsync.NoValues)
					return few, err
				} else if kind == wire.AskBlocks {
					_ = pace.Sleep(ctx, time.Second)
				}
				return answer()
			}
		}
		n, err := New(c.confs[3])
		if err != nil {
			t.Fatal(err)
		}
		for i := range 3 {
			c.start(i)
		}
		ctx := c.onlyLinks(n)
		for _, claim := range []uint64{proofEvery, height} {
			for id, certified := range []uint64{claim, height, height} {
				n.peers.Positions.Set(bft.ID(id), net.Position{Committed: certified, Certified: certified})
			}
			if r := n.catchUp.AskRange(ctx, logsync.Request{From: 1, Values: logsync.NoValues}); len(r.Blocks) != height {
				t.Errorf("node 0 claims %d blocks, and the node takes %d from node %d", claim, len(r.Blocks), r.Peer)
			}
		}
	})
}

// The offers of node 0 have good certificates, so they end the requests to the others, whose answers take long on a slow link.
// Only the batches show that they are forged.
func TestAForgerKeepsNobodyBehind(t *testing.T) {
	tier.Slow(t)
	const slow = 3 * catchup.LongestPause
	inBubble(t, func(t *testing.T) {
		c := newClusterWithDelay(t, 4, 10*time.Millisecond)
		whole := c.forgeForFour(proofEvery)
		var forgery struct {
			Blocks []logsync.RawBlock `cbor:"0,keyasint"`
		}
		for i, b := range whole.blocks {
			b := ledger.Block{Header: b.Header, Batches: []ledger.Taken{{Digest: b.Batches[0].Digest, Total: 2, Skip: []byte{1}}}}
			forgery.Blocks = append(forgery.Blocks, logsync.RawBlock{Block: b.Encode()})
			if i == proofEvery-1 {
				forgery.Blocks[i].Certificate = whole.certs[i]
			}
		}
		for i := range 3 {
			c.give(i, whole)
			c.confs[i].hooks.answer = func(ctx context.Context, kind byte, answer func() ([]byte, error)) ([]byte, error) {
				if kind == wire.AskBlocks && i == 0 {
					return codec.Marshal(forgery), nil
				} else if kind == wire.AskBlocks {
					_ = pace.Sleep(ctx, slow)
				}
				return answer()
			}
		}
		for i := range c.confs {
			c.confs[i].hooks.timing.Answer = 2 * slow // as if bytes kept arriving
			c.start(i)
		}
		ctx, cancel := context.WithTimeout(t.Context(), 5*slow)
		defer cancel()
		if err := c.nodes[3].WaitHeight(ctx, proofEvery); err != nil {
			t.Errorf("the node has %d blocks: %v", c.nodes[3].Height(), err)
		}
	})
}
