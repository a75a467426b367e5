package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/logstore"
	"abad/internal/replica"
	"abad/internal/testnet"
	"abad/ledger"
	"abad/store"
)

func someBatch() (bft.Hash, []byte, []batch.Name) {
	b := batch.NewBuilder([16]byte{1})
	b.Add(value(1))
	data := b.Bytes()
	return batch.Digest(data), data, []batch.Name{value(1).Name()}
}

// When a batch is durable, the ledger hears of it even if the link is lost meanwhile. Otherwise
// this node would never vouch for it: nobody fetches a batch that is already here.
func TestAStoredBatchIsToldOf(t *testing.T) {
	s := openStore(t)
	told := 0
	k := newIntake(4, 1<<30, s, newSealedLoad(true), func(ctx context.Context, in ledger.In) error {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		told++
		return nil
	})
	link, cancel := context.WithCancel(context.Background())
	cancel()
	digest, data, ids := someBatch()
	if err := k.deliver(link, account{id: 3}, digest, data, ids, false); err != nil || told != 1 {
		t.Errorf("told %d times, %v", told, err)
	}
}

// The ledger hears of a batch before it is on disk, but its messages wait until it is.
func TestNothingIsSentBeforeItsBatchIsStored(t *testing.T) {
	s := openStore(t)
	told := make(chan queuedBatch, 1)
	k := newIntake(4, 1<<30, s, newSealedLoad(true), func(_ context.Context, in ledger.In) error { told <- in.(queuedBatch); return nil })
	digest, data, ids := someBatch()
	if err := k.deliver(context.Background(), account{id: 3}, digest, data, ids, false); err != nil {
		t.Fatal(err)
	}
	if hold := <-told; hold.stored() != nil || !s.IsPending(digest) {
		t.Error("stored does not wait for the batch")
	}
	stored, durable := make(chan struct{}), errors.New("it ends with this")
	d := &driver{store: s, stored: []func() error{func() error { <-stored; return durable }}}
	persisted := make(chan error)
	go func() { persisted <- d.persist(replica.Ready{}) }()
	select {
	case err := <-persisted:
		t.Fatalf("the tick is durable before its batch: %v", err)
	case stored <- struct{}{}: // it waits
	}
	if err := <-persisted; !errors.Is(err, durable) {
		t.Errorf("persist says %v", err)
	}
}

// A catch-up may have stored a batch for a block that never came. When a header lists the batch,
// the ledger hears of it. This does not apply to batches of old blocks.
func TestAWantedBatchMayBeInTheStore(t *testing.T) {
	s := openStore(t)
	var told []queuedBatch
	k := newIntake(4, 1<<30, s, newSealedLoad(true), func(_ context.Context, in ledger.In) error {
		told = append(told, in.(queuedBatch))
		return nil
	})
	f := newFetcher(4)
	f.intake, f.height = k, s.Height
	digest, data, _ := someBatch()
	wanted := want{Want: ledger.Want{Epoch: 7, Digest: digest, Proposer: 2}}
	if f.needsNoPull(context.Background(), wanted) || len(told) > 0 {
		t.Error("a batch that is not here needs no pull")
	}
	f.height = func() uint64 { return 8 } // the epoch is over
	decided := wanted
	decided.Decided = true
	if f.needsNoPull(context.Background(), wanted) || !f.needsNoPull(context.Background(), decided) {
		t.Error("a batch that is not here is not looked for when its epoch is over, or one that a block needed is")
	}
	f.height = s.Height
	if err := s.PutBatch(digest, 1, data); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if !f.needsNoPull(context.Background(), wanted) {
			t.Error("a batch in the store is pulled")
		}
	}
	if len(told) != 1 || told[0].Digest != digest {
		t.Errorf("told %d times, want one Hold", len(told))
	}
	if err := s.Commit([]store.Block{{Height: 1, Record: []byte("r"), Taken: []bft.Hash{digest}}}, nil); err != nil {
		t.Fatal(err)
	}
	k.committed(1, []bft.Hash{digest}, false)
	if !f.needsNoPull(context.Background(), wanted) || len(told) != 1 {
		t.Errorf("a batch of an old block: told %d times", len(told))
	}
	wanted.Decided = true
	if !f.needsNoPull(context.Background(), wanted) || len(told) != 2 {
		t.Errorf("a batch of an old block that a block needs: told %d times", len(told))
	}
}

// Nobody blocks on a driver that has ended.
func TestTellingADriverThatHasEnded(t *testing.T) {
	d := &driver{inputs: make(chan ledger.In), ended: make(chan struct{})}
	close(d.ended)
	if err := d.tell(context.Background(), ledger.Clock{}); !errors.Is(err, ErrStopped) {
		t.Error(err)
	}
}

func openStore(t *testing.T) *store.Store {
	t.Helper()
	s, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

// Pushes that come at once are all stored as they came.
func TestPushesDoNotShareBytes(t *testing.T) {
	s := openStore(t)
	k := newIntake(4, 1<<30, s, newSealedLoad(true), func(context.Context, ledger.In) error { return nil })
	batchOf := func(n int) (bft.Hash, []byte) {
		b := batch.NewBuilder([16]byte{byte(n), byte(n >> 8)})
		for b.Size() < store.LargeBatch+n {
			b.Add(batch.Value{ID: batch.ValueID{byte(n)}, Payload: bytes.Repeat([]byte{byte(n)}, 1000)})
		}
		return batch.Digest(b.Bytes()), b.Bytes()
	}
	var pushers sync.WaitGroup
	const peers, each = 4, 20
	for from := range peers {
		pushers.Go(func() {
			for i := range each {
				d, data := batchOf(from*each + i)
				if err := k.push(t.Context(), bft.ID(from), d[:], int64(len(data)), bytes.NewReader(data)); err != nil {
					t.Errorf("push %d of peer %d: %v", i, from, err)
				}
			}
		})
	}
	pushers.Wait()
	for n := range peers * each {
		d, want := batchOf(n)
		if got, err := s.Batch(d); err != nil || !bytes.Equal(got, want) {
			t.Errorf("batch %d: %d bytes, %v", n, len(got), err)
		}
	}
}

// While a slow peer pushes a batch or answers with one, it arrives from another peer, gets into the
// log and is forgotten. It must not get into the log again.
func TestASlowPeerBringsNoSecondBatch(t *testing.T) {
	digest, data, _ := someBatch()
	for name, bring := range map[string]func(n *Node, slowly func()) error{
		"push": func(n *Node, slowly func()) error {
			body := readerFunc(func(p []byte) (int, error) { slowly(); return copy(p, data), nil })
			if err := n.Mempool.intake.push(within(t), 0, digest[:], int64(len(data)), body); !errors.Is(err, errHave) {
				return fmt.Errorf("it ends with %v", err)
			}
			return nil
		},
		"answer": func(n *Node, slowly func()) error {
			n.Mempool.fetcher.puller.via = testnet.Requester(func(context.Context, bft.ID, byte, []byte, int, func()) ([]byte, error) {
				slowly()
				return data, nil
			})
			return n.Mempool.fetcher.askPeer(within(t), 0, want{Want: ledger.Want{Epoch: 1, Digest: digest}}, func() {})
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t, 1)
			c.confs[0].hooks.limits = ledger.Limits{Blocks: 20, Span: 1}
			c.startAll()
			n, fillers := c.nodes[0], 0
			submit := func() {
				t.Helper()
				fillers++
				if _, err := n.Mempool.Submit(within(t), batch.Value{ID: batch.ValueID{byte(fillers)}, Payload: []byte("filler")}); err != nil {
					t.Fatal(err)
				}
			}
			if err := bring(n, func() {
				if err := n.Mempool.intake.accept(within(t), account{}, digest, data, false); err != nil {
					t.Error(err)
				}
				for seen, known := false, true; known || !seen; seen = seen || known {
					submit()
					if err := n.driver.do(within(t), func() { known = n.driver.replica.Log().Logged(digest) }); err != nil {
						t.Fatal(err)
					}
				}
			}); err != nil {
				t.Error(err)
			}
			for range ledger.DefaultEpochs + 2 { // after that no block takes it
				submit()
			}
			var blocks []uint64
			for h := uint64(1); h <= n.Height(); h++ {
				b, err := n.Block(h)
				if err != nil {
					t.Fatal(err)
				}
				if slices.Contains(logstore.Digests(b), digest) {
					blocks = append(blocks, h)
				}
			}
			if len(blocks) != 1 {
				t.Errorf("the batch is in blocks %v", blocks)
			}
		})
	}
}

type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }

// A peer can push unlisted batches at unlistedRate. Once its header lists them, it can go on at
// once.
func TestPushesThatAreNotListed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const size = 1 << 20
		k := newIntake(4, 1<<30, nil, newSealedLoad(true), nil)
		push := func(i byte) time.Duration {
			began := time.Now()
			if err := k.beginPush(t.Context(), 2, size); err != nil {
				t.Fatal(err)
			}
			k.charge(bft.Hash{i}, pendingBatch{account: account{id: 2}, size: size})
			k.endPush(2, size)
			return time.Since(began)
		}
		const spare = unlistedBurst / size
		for i := range byte(spare + 1) {
			if took := push(i); took > 0 {
				t.Errorf("batch %d waits for %v", i, took)
			}
		}
		if took := push(spare + 1); took != size*time.Second/unlistedRate {
			t.Errorf("one too many waits for %v", took)
		}
		k.listed([]bft.Hash{{0}, {1}})
		if took := push(spare + 2); took > 0 {
			t.Errorf("after a header that lists two it waits for %v", took)
		}
		began := time.Now()
		if err := k.beginPush(t.Context(), 3, size); err != nil || time.Since(began) > 0 {
			t.Error("others wait too")
		}
	})
}
