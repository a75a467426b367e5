package catchup

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/node/head"
	"abad/internal/node/peers"
	"abad/internal/protocol/replica"

	"abad/batch"
	"abad/bft"
	"abad/internal/node/mempool"
	"abad/internal/testing/testnet"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

// A catch-up accepts a batch only if it matches its digest.
func TestCatchUpChecksBatches(t *testing.T) {
	f, batches := newSyncer(t, 3)
	for id := range bft.ID(3) {
		f.positions.Set(id, net.Position{Committed: 1, Certified: 1})
	}
	good, bad := []byte("the batch"), []byte("another")
	d := batch.Digest(good)
	for honest := range bft.ID(4) { // 3: nobody
		batches.via = testnet.Requester(func(_ context.Context, to bft.ID, _ byte, _ []byte, _ int, _ func()) ([]byte, error) {
			if to == honest {
				return good, nil
			}
			return bad, nil
		})
		data, err := f.pull(t.Context(), 1, d)
		if honest < 3 && (err != nil || string(data) != string(good)) || honest == 3 && err == nil {
			t.Errorf("node %d is honest: %q, %v", honest, data, err)
		}
	}
}

// If a node knows the next block from votes and only lacks its batches, it does not request the
// block.
func TestCatchUpLeavesBatchesToTheFetcher(t *testing.T) {
	f, batches := newSyncer(t, 0)
	batches.StartJobs(&replica.Ready{Fetch: []ledger.Want{ledger.Want{Proposer: 1, Epoch: 1}}}, 0)
	if !f.standsAt(0, 0) {
		t.Error("no block needs what a header lists")
	}
	batches.StartJobs(&replica.Ready{Fetch: []ledger.Want{ledger.Want{Proposer: 1, Epoch: 1, Decided: true}}}, 0)
	if f.standsAt(0, 0) {
		t.Error("block 1 is decided here")
	}
}

// On saturated links, a node that asks for batches that it already has stays behind. One that was away has none of them.
func TestALaggingNodeAsksForBlocksWithoutBatches(t *testing.T) {
	for name, test := range map[string]struct {
		decided      bool // the next block
		behind, want uint64
	}{
		"late pushes":                   {true, 2 * ledger.DefaultEpochs, logsync.NoValues},
		"an outage":                     {false, 2 * ledger.DefaultEpochs, 1},
		"an outage while a block waits": {true, 4 * ledger.DefaultEpochs, 1},
	} {
		c, batches := newSyncer(t, 3)
		for id := range bft.ID(3) {
			c.positions.Set(id, net.Position{Committed: test.behind, Certified: test.behind})
		}
		batches.StartJobs(&replica.Ready{Fetch: []ledger.Want{{Proposer: 1, Epoch: 1, Decided: test.decided}}}, 0)
		ctx, cancel := context.WithCancel(t.Context())
		source := firstRequest{c.conf.Source(), make(chan logsync.Request, 3), cancel}
		c.Copier = logsync.New(logsync.Config{Source: source, Peers: 4, Turn: batches.Turn})
		c.askRanges(ctx, 1, nil)
		if got := <-source.requests; got.Values != test.want {
			t.Errorf("%s: it asks for the batches from block %d, want %d", name, got.Values, test.want)
		}
	}
}

// firstRequest records the first request to each peer, and ends the catch-up.
type firstRequest struct {
	logsync.Source
	requests chan logsync.Request
	end      context.CancelFunc
}

func (s firstRequest) Offer(ctx context.Context, _ bft.ID, r logsync.Request) (logsync.Offer, error) {
	s.requests <- r
	s.end()
	return logsync.Offer{}, ctx.Err()
}

// A batch that is arriving is not requested as well, as long as it makes progress.
func TestCatchUpWaitsForWhatIsOnItsWay(t *testing.T) {
	f, batches := newSyncer(t, 0)
	for id := range bft.ID(4) {
		f.positions.Set(id, net.Position{Committed: 1, Certified: 1})
	}
	builder := batch.NewBuilder([16]byte{1})
	v := testnet.Value(1)
	v.Payload = make([]byte, store.LargeBatch) // the driver would write small ones, but it does not run
	builder.Add(v)
	data := builder.Bytes()
	d := batch.Digest(data)
	pulled := false
	batches.via = testnet.Requester(func(context.Context, bft.ID, byte, []byte, int, func()) ([]byte, error) {
		pulled = true
		return data, nil
	})
	synctest.Test(t, func(t *testing.T) {
		in, out := io.Pipe()
		read := make(chan error)
		go func() { read <- batches.Push(t.Context(), 2, d[:], int64(len(data)), in) }()
		out.Write(data[:1])
		time.AfterFunc(batches.Turn()/2, func() { out.Write(data[1:]) })
		hold, err := f.storeBatch(t.Context(), 1, 0, d, nil)
		if err != nil || hold.Digest != d || len(hold.Values) != 1 {
			t.Errorf("%+v, %v", hold, err)
		}
		if pulled {
			t.Error("it was pulled while it was pushed")
		}
		if err := <-read; err != nil {
			t.Error(err)
		}
	})
}

// If one node claims to be far ahead, nobody believes it. If two of four do, it must be true.
func TestFarBehind(t *testing.T) {
	f, _ := newSyncer(t, 0)
	epochs := uint64(f.conf.Rules.Epochs)
	for name, c := range map[string]struct {
		certified []uint64 // what the peers claim
		want      bool
	}{
		"nobody":     {[]uint64{0, 0, 0}, false},
		"one boasts": {[]uint64{0, 0, 1 << 40}, false},
		"two":        {[]uint64{0, epochs + 1, 1 << 40}, true},
		"not far":    {[]uint64{epochs, epochs, 1 << 40}, false},
	} {
		for i, height := range c.certified {
			f.positions.Set(bft.ID(i+1), net.Position{Certified: height})
		}
		if got := f.FarBehind(); got != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}

// The text of a refusal counts only where there is no code.
func TestWhichRefusalsSayThatABatchIsGone(t *testing.T) {
	c, batches := newSyncer(t, 3)
	for id := range bft.ID(3) {
		c.positions.Set(id, net.Position{Committed: 1, Certified: 1})
	}
	for no, gone := range map[net.AnswerError]bool{
		{Code: net.CodeNotFound, Text: "other words"}:             true,
		{Code: net.CodeNone, Text: "batch 00: not in the store"}:  true,
		{Code: net.CodeNone, Text: "other words"}:                 false,
		{Code: net.CodeOther, Text: "batch 00: not in the store"}: false,
		{Code: 255, Text: "other words"}:                          false,
	} {
		batches.via = testnet.Always(nil, &no)
		if _, err := c.pull(t.Context(), 1, bft.Hash{}); err == nil || errors.Is(err, errGone) != gone {
			t.Errorf("%+v: %v", no, err)
		}
	}
}

// A single peer cannot make a node believe that values are lost.
func TestLostValuesNeedSeveralPeers(t *testing.T) {
	c, _ := newSyncer(t, 0)
	for i, from := range []bft.ID{1, 1, 2} {
		c.blame(from, errGone)
		if c.Gone() != (i == 2) {
			t.Errorf("after %d answers they are gone: %v", i+1, c.Gone())
		}
	}
}

// The catch-up begins without a wait as soon as a correct peer has deleted the votes for the next block.
func TestMissedVotesWakeTheCatchUp(t *testing.T) {
	c, _ := newSyncer(t, 0)
	for peer, want := range []int{0, 1} {
		c.positions.Set(bft.ID(peer+1), net.Position{Committed: 1, Certified: 1})
		if c.Ticked(); len(c.missed) != want {
			t.Errorf("%d peers have a certificate: woken %d times, want %d", peer+1, len(c.missed), want)
		}
	}
}

// pulled is a real pool whose pulls a test answers.
type pulled struct {
	*mempool.Pool
	via testnet.Requester
}

func (p *pulled) Pull(ctx context.Context, peer bft.ID, d bft.Hash, progress func()) ([]byte, error) {
	return peers.AskBatch.Fetch(ctx, p.via, peer, d, batch.MaxSize, progress)
}

// newSyncer returns the syncer of one of 4 nodes. Nothing runs, and all peers seem to answer.
func newSyncer(t *testing.T, self bft.ID) (*Syncer, *pulled) {
	t.Helper()
	links, s, h := testnet.NewMembers(t, 4).Links(self), testnet.OpenStore(t), head.New(time.Now())
	others, err := peers.New(links)
	if err != nil {
		t.Fatal(err)
	}
	others.Positions.Answers = func(bft.ID) bool { return true }
	pool, err := mempool.New(mempool.Config{
		Peers: others, Head: h, Store: s, Limits: mempool.Limits{MemberBytes: 1 << 30}.WithDefaults(),
		Reader: logstore.NewReader(logstore.ReaderConfig{Store: s, Dir: t.TempDir(), Log: links.Log}),
		Tell:   func(context.Context, ledger.In) error { return nil },
	})
	if err != nil {
		t.Fatal(err)
	}
	batches := &pulled{Pool: pool}
	return New(Config{Peers: others, Head: h, Store: s, Batches: batches, Rules: ledger.Config{Epochs: ledger.DefaultEpochs}, Log: links.Log}), batches
}
