package node

import (
	"context"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"testing/cryptotest"
	"testing/synctest"
	"time"

	"abad/internal/testing/testnet"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	topicstate "abad/internal/log/topics"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/protocol/attest"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/store"
)

var update = flag.Bool("update", false, "write testdata/requests.txt")

// Released nodes send and expect these bytes. A node with a fixed history gets each kind of request: a good one, an
// empty one, and one that is malformed.
func TestBytesOfRequests(t *testing.T) {
	var got strings.Builder
	inBubble(t, func(t *testing.T) {
		n, digest := withFixedHistory(t)
		topics := attest.EncodeRequest([]string{"t"})
		good := map[byte][]byte{} // as the table encodes them
		record := testnet.Requester(func(_ context.Context, _ bft.ID, kind byte, body []byte, _ int, _ func()) ([]byte, error) {
			good[kind] = body
			return nil, nil
		})
		ctx := t.Context()
		peers.AskBatch.Ask(ctx, record, 0, digest)
		peers.AskBlocks.Ask(ctx, record, 0, wire.BlockRequest{From: 1, Whole: true})
		peers.AskTip.Ask(ctx, record, 0, peers.TipRequest{Silent: 1})
		peers.AskDecided.Ask(ctx, record, 0, "v")
		peers.AskShares.Ask(ctx, record, 0, 1)
		peers.AskAttested.Ask(ctx, record, 0, topics)
		peers.AskBeacon.Ask(ctx, record, 0, 1)
		peers.AskOpenings.Ask(ctx, record, 0, []logstore.OpeningName{{1}})
		peers.AskOutcome.Ask(ctx, record, 0, peers.OutcomeRequest{Outcome: outcome.OfVote(decision.Result{Name: "v", Value: true}), Certificate: true})
		peers.AskLocks.Ask(ctx, record, 0, "v")
		peers.AwaitAttested.Ask(ctx, record, 0, topics)
		peers.AskBlock.Ask(ctx, record, 0, 1)
		peers.AskNames.Ask(ctx, record, 0, peers.NamesRequest{Height: 1, Whole: true})
		peers.SwapStamp.Ask(ctx, record, 0, []byte("stamp"))
		peers.AskClaim.Ask(ctx, record, 0, "v")
		peers.AskBeacons.Ask(ctx, record, 0, peers.BeaconsRequest{From: 1, To: 1, Await: 1})
		peers.AskBeaconShares.Ask(ctx, record, 0, peers.BeaconsRequest{From: 1, To: 1})
		peers.AskLinks.Ask(ctx, record, 0, peers.Nothing{})
		peers.AskSnapshot.Ask(ctx, record, 0, peers.SnapshotRequest{Height: n.Height(), Parts: []string{"ledger", "outcomes"}, Next: 1})
		peers.AskChunk.Ask(ctx, record, 0, peers.ChunkRequest{Height: n.Height()})
		peers.AskOlder.Ask(ctx, record, 0, peers.OlderRequest{First: 1, Last: 2})
		peers.AskTopics.Ask(ctx, record, 0, topicstate.Request{Height: 1, From: 1})
		peers.AskTopicsShare.Ask(ctx, record, 0, 1)
		peers.AskTokenLists.Ask(ctx, record, 0, bft.Hash{})
		peers.AskBatches.Ask(ctx, record, 0, []bft.Hash{{1}, digest})
		peers.AskTopicValues.Ask(ctx, record, 0, []uint64{0, 7})
		for kind := range wire.AskTopicValues + 2 {
			fmt.Fprintf(&got, "%d costs %v", kind, n.peers.Cost(kind))
			for _, body := range [][]byte{good[kind], nil, {0xff}} {
				if answer, err := n.answer(t.Context(), 0, kind, body); err != nil {
					fmt.Fprintf(&got, " | %x: refusal %d %q", body, peers.RefusalCode(err), err)
				} else {
					fmt.Fprintf(&got, " | %x: %x", body, answer)
				}
			}
			got.WriteByte('\n')
		}
		signed := signedAsReleased(n.config.CoinKey, 1)
		fmt.Fprintf(&got, "a beacon of an earlier key: %x\n", codec.Marshal(peers.BeaconAnswer{Beacon: []byte{1}, Signed: signed}))
	})
	const file = "testdata/requests.txt"
	if *update {
		os.WriteFile(file, []byte(got.String()), 0o644)
	}
	want, err := os.ReadFile(file)
	if err != nil || got.String() != string(want) {
		t.Errorf("the requests differ from those in %s (%v):\n%s", file, err, &got)
	}
}

// withFixedHistory returns a node whose keys and blocks are always the same, and its first batch.
func withFixedHistory(t *testing.T) (*Node, bft.Hash) {
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	c := newCluster(t, 1)
	group, secrets, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{}))
	must(nil, err)
	c.confs[0].CoinKey, err = coin.NewKey(group, secrets[0])
	must(nil, err)
	c.confs[0].Limits.MemberBytes = 1 << 30
	c.start(0)
	n := c.nodes[0]
	n.Reports.Want([]byte("change"))
	time.Sleep(time.Minute)
	beacon := c.confs[0].CoinKey.Sign(coin.BeaconMessage(1))
	synctest.Wait() // nothing draws random bytes now
	cryptotest.SetGlobalRandom(t, 1)
	must(n.Mempool.Submit(t.Context(), batch.Value{ID: n.Mempool.NewID(), Payload: []byte("value")}))
	must(nil, n.store.PutBeacons([]store.Beacon{{Height: 1, Data: beacon}})) // making it would draw some
	time.Sleep(time.Minute)
	must(nil, n.Outcomes.Vote(t.Context(), "v", true))
	time.Sleep(time.Minute)
	must(nil, n.Attester.Attest("t", []byte("said")))
	block, err := n.Block(1)
	must(nil, err)
	return n, block.Batches[0].Digest
}

// loopback gives requests to a node as those of node 0.
func loopback(n *Node) testnet.Requester {
	return func(ctx context.Context, _ bft.ID, kind byte, body []byte, _ int, _ func()) ([]byte, error) {
		return n.answer(ctx, 0, kind, body)
	}
}
