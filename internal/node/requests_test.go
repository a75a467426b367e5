package node

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"testing/cryptotest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/attest"
	"abad/internal/codec"
	"abad/internal/decision"
	"abad/internal/logstore"
	"abad/internal/outcome"
	"abad/internal/wire"
)

var update = flag.Bool("update", false, "write testdata/requests.txt")

// Released nodes send and expect these bytes. A node with a fixed history gets each kind of request: a good one, an
// empty one, and one that is malformed.
func TestBytesOfRequests(t *testing.T) {
	var got strings.Builder
	inBubble(t, func(t *testing.T) {
		n, digest := withFixedHistory(t)
		topics := attest.EncodeRequest([]string{"t"})
		good := map[byte][]byte{
			wire.AskBatch:      digest[:],
			wire.AskBlocks:     codec.Marshal(wire.BlockRequest{From: 1, Whole: true}),
			wire.AskTip:        codec.Marshal(tipRequest{Silent: 1}),
			wire.AskDecided:    []byte("v"),
			wire.AskShares:     codec.Marshal(1),
			wire.AskAttested:   topics,
			wire.AskBeacon:     codec.Marshal(1),
			wire.AskOpenings:   codec.Marshal([]logstore.OpeningName{{1}}),
			wire.AskOutcome:    codec.Marshal(outcomeRequest{outcome.OfVote(decision.Result{Name: "v", Value: true}), true}),
			wire.AskLocks:      []byte("v"),
			wire.AwaitAttested: topics,
			wire.AskBlock:      codec.Marshal(1),
			wire.AskNames:      codec.Marshal(namesRequest{Height: 1, Whole: true}),
			wire.SwapStamp:     []byte("stamp"),
			wire.AskClaim:      []byte("v"),
		}
		for kind := range wire.AskClaim + 2 {
			fmt.Fprintf(&got, "%d costs %v", kind, n.peers.Cost(kind))
			for _, body := range [][]byte{good[kind], nil, {0xff}} {
				if answer, err := n.answer(t.Context(), 0, kind, body); err != nil {
					fmt.Fprintf(&got, " | %x: refusal %d %q", body, refusalCode(err), err)
				} else {
					fmt.Fprintf(&got, " | %x: %x", body, answer)
				}
			}
			got.WriteByte('\n')
		}
		signed, _ := readSigned(n.store, n.keys.Present)
		fmt.Fprintf(&got, "a beacon of an earlier key: %x\n", codec.Marshal(beaconAnswer{Beacon: []byte{1}, Signed: signed}))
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
	c, _ := newSimCluster(t, 1, time.Millisecond)
	group, secrets, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{}))
	must(nil, err)
	c.confs[0].CoinKey, err = coin.NewKey(group, secrets[0])
	must(nil, err)
	c.confs[0].Limits.MemberBytes = 1 << 30
	c.start(0)
	n := c.nodes[0]
	n.Reports.Want([]byte("change"))
	time.Sleep(time.Minute)
	cryptotest.SetGlobalRandom(t, 1)
	must(n.Mempool.Submit(t.Context(), batch.Value{ID: n.Mempool.NewID(), Payload: []byte("value")}))
	time.Sleep(time.Minute)
	must(nil, n.Outcomes.Vote(t.Context(), "v", true))
	time.Sleep(time.Minute)
	must(nil, n.Attester.Attest("t", []byte("said")))
	must(nil, n.Signer.Leave(1))
	block, err := n.Block(1)
	must(nil, err)
	return n, block.Batches[0].Digest
}
