package follow

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/store"
)

// longLog returns a store with so many certified blocks of one value each.
func longLog(t *testing.T, height uint64) (*store.Store, logstore.Keys) {
	t.Helper()
	must := func(err error) {
		if t.Helper(); err != nil {
			t.Fatal(err)
		}
	}
	group, secrets, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{}))
	must(err)
	key, err := coin.NewKey(group, secrets[0])
	must(err)
	s, err := store.Open(t.TempDir(), store.Options{})
	must(err)
	t.Cleanup(func() { s.Close() })
	keys := logstore.Keys{Present: group.PublicKey()}
	var blocks []store.Block
	var certificates []store.Certificate
	var previous bft.Hash
	for h := uint64(1); h <= height; h++ {
		builder := batch.NewBuilder([16]byte{byte(h)})
		builder.Add(batch.Value{ID: batch.ValueID{byte(h)}, Payload: []byte("value")})
		data := builder.Bytes()
		b := &ledger.Block{Batches: []ledger.Taken{{Digest: batch.Digest(data), Total: 1}}}
		b.Header = ledger.BlockHeader{Version: ledger.BlockVersion, Era: keys.Ended.Era(), Epoch: h, Previous: previous, Values: 1, Root: ledger.MerkleRoot(b.Leaves())}
		previous = b.Hash()
		msgs := keys.Messages(h, previous)
		s.QueueBatch(b.Batches[0].Digest, 0, data)
		blocks = append(blocks, store.Block{Height: h, Record: b.Encode(), Taken: logstore.Digests(b)})
		certificates = append(certificates, store.Certificate{Height: h, Data: ledger.Certificate{Block: key.Sign(msgs[0]), Beacon: key.Sign(msgs[1])}.Encode()})
	}
	must(s.Commit(blocks, nil))
	must(s.PutCertificates(certificates))
	return s, keys
}

// pipedSource has peers in memory.
type pipedSource struct {
	*source
	send sender
}

type sender func(ctx context.Context, peer bft.ID, r logsync.Request, w io.Writer) error

// piped returns a follower of so many nodes of four. It does not run.
func piped(t *testing.T, keys logstore.Keys, peers int, send sender) *Follower {
	t.Helper()
	quorum, _ := bft.NewQuorum(4)
	unused, _ := client.New(client.Config{URL: "127.0.0.1:1"})
	f, err := New(Config{Keys: keys, Quorum: quorum, Peers: slices.Repeat([]Peer{{API: unused}}, peers), Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { f.store.Close() })
	f.copier = logsync.New(logsync.Config{Keys: keys, Source: pipedSource{&f.source, send}, Peers: peers, Turn: f.turn})
	return f
}

func (s pipedSource) Offer(ctx context.Context, peer bft.ID, r logsync.Request) (logsync.Offer, error) {
	return logsync.Receive(ctx, r, 1, s.patience, func(ctx context.Context) (io.ReadCloser, error) {
		in, out := io.Pipe()
		context.AfterFunc(ctx, func() { out.CloseWithError(ctx.Err()) })
		go func() { out.CloseWithError(s.send(ctx, peer, r, out)) }()
		return in, nil
	})
}

// trickle writes the blocks of an offer at once, and then pauses before each byte.
type trickle struct {
	ctx    context.Context
	to     io.Writer
	writes int
}

func (w *trickle) Write(p []byte) (int, error) {
	if w.writes++; w.writes <= 2 { // a length, and the blocks
		return w.to.Write(p)
	}
	for i := range p {
		_ = pace.Sleep(w.ctx, 3*shortestTurn)
		if _, err := w.to.Write(p[i : i+1]); err != nil {
			return i, err
		}
	}
	return len(p), nil
}

// Peer 0 answers sooner than the others, and says nothing wrong. It still cannot set the pace of the copy.
func TestNoPeerSetsThePace(t *testing.T) {
	tier.Slow(t)
	const height, trip = 2*logsync.OfferBlocks + 8, 100 * time.Millisecond
	for name, c := range map[string]struct {
		send func(context.Context, *store.Store, logsync.Request, io.Writer) error
		most time.Duration
	}{
		"block by block": {func(ctx context.Context, s *store.Store, r logsync.Request, w io.Writer) error {
			return logsync.Log{Store: s, Certified: r.From}.Send(w, r.From, r.Values)
		}, 10 * trip},
		"byte by byte": {func(ctx context.Context, s *store.Store, r logsync.Request, w io.Writer) error {
			return logsync.Log{Store: s, Certified: height}.Send(&trickle{ctx: ctx, to: w}, r.From, r.Values)
		}, 3 * shortestPatience},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				log, keys := longLog(t, height)
				f := piped(t, keys, 4, func(ctx context.Context, peer bft.ID, r logsync.Request, w io.Writer) error {
					if _ = pace.Sleep(ctx, trip/10); peer == 0 {
						return c.send(ctx, log, r, w)
					}
					_ = pace.Sleep(ctx, trip)
					return logsync.Log{Store: log, Certified: height}.Send(w, r.From, r.Values)
				})
				began := time.Now()
				f.view.heard(1, api.Status{Cluster: bft.Hash{1}, Height: height, Certified: height}, nil, began, began)
				for f.certified() < height {
					if err := f.copyNext(t.Context()); err != nil {
						t.Fatal(err)
					}
				}
				took := time.Since(began)
				if t.Log(took); took > c.most {
					t.Errorf("the copy takes %v, want at most %v", took, c.most)
				}
			})
		})
	}
}

// For a while, the only peer says that it has pruned blocks which do not exist yet. The follower would never ask for values again.
func TestPrunedBeyondTheLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const height = 3
		log, keys := longLog(t, height)
		f := piped(t, keys, 1, func(_ context.Context, _ bft.ID, r logsync.Request, w io.Writer) error {
			return logsync.Log{Store: log, Certified: height}.Send(w, r.From, r.Values)
		})
		for _, change := range []func(*store.Store, uint64, uint64) error{logstore.SkipValues, logstore.Filled} {
			if err := errors.Join(change(log, 1, 1<<40), f.copyNext(t.Context()), f.copyNext(t.Context())); err != nil {
				t.Fatal(err)
			}
		}
		if values, err := f.Values(height); len(values) != 1 {
			t.Errorf("%d values: %v", len(values), err)
		}
	})
}

// The only source is away at first, and has pruned when it is back. Its failure must not count against it for ever.
func TestPrunedAfterAFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const height = 3
		log, keys := longLog(t, height)
		away := true
		f := piped(t, keys, 1, func(_ context.Context, _ bft.ID, r logsync.Request, w io.Writer) error {
			if away {
				return errors.New("away")
			}
			return logsync.Log{Store: log, Certified: height}.Send(w, r.From, r.Values)
		})
		err := errors.Join(f.copyNext(t.Context()), logstore.SetPruned(log, 1), log.DropBatches(1))
		away = false
		for range 5 {
			if f.Height() < height {
				err = errors.Join(err, f.copyNext(t.Context()))
			}
		}
		if err != nil || f.Height() != height || f.First() != 2 {
			t.Errorf("it has blocks %d to %d: %v", f.First(), f.Height(), err)
		}
	})
}
