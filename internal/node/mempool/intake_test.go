package mempool

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/protocol/agree"
	"abad/internal/testing/testnet"
	"abad/ledger"
	"abad/store"
)

func someBatch() (bft.Hash, []byte, []batch.Name) {
	b := batch.NewBuilder([16]byte{1})
	b.Add(testnet.Value(1))
	data := b.Bytes()
	return batch.Digest(data), data, []batch.Name{testnet.Value(1).Name()}
}

// When a batch is durable, the ledger hears of it even if the link is lost meanwhile. Otherwise
// this node would never vouch for it: nobody fetches a batch that is already here.
func TestAStoredBatchIsToldOf(t *testing.T) {
	s := testnet.OpenStore(t)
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

// A catch-up may have stored a batch for a block that never came. When a header lists the batch,
// the ledger hears of it. This does not apply to batches of old blocks.
func TestAWantedBatchMayBeInTheStore(t *testing.T) {
	s := testnet.OpenStore(t)
	var told []QueuedBatch
	k := newIntake(4, 1<<30, s, newSealedLoad(true), func(_ context.Context, in ledger.In) error {
		told = append(told, in.(QueuedBatch))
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

// Pushes that come at once are all stored as they came.
func TestPushesDoNotShareBytes(t *testing.T) {
	s := testnet.OpenStore(t)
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

// While a slow peer pushes a batch or answers with one, it arrives from another peer, gets into the
// log and is forgotten. The ledger must not hear of it again.
func TestASlowPeerBringsNoSecondBatch(t *testing.T) {
	digest, data, _ := someBatch()
	for name, bring := range map[string]func(p *Pool, slowly func()) error{
		"push": func(p *Pool, slowly func()) error {
			body := readerFunc(func(into []byte) (int, error) { slowly(); return copy(into, data), nil })
			if err := p.Push(t.Context(), 1, digest[:], int64(len(data)), body); !errors.Is(err, errHave) {
				return fmt.Errorf("it ends with %v", err)
			}
			return nil
		},
		"answer": func(p *Pool, slowly func()) error {
			p.fetcher.puller.via = testnet.Requester(func(context.Context, bft.ID, byte, []byte, int, func()) ([]byte, error) {
				slowly()
				return data, nil
			})
			return p.fetcher.askPeer(t.Context(), 1, newWant(ledger.Want{Epoch: 1, Digest: digest}, time.Now(), time.Now()), func() {})
		},
	} {
		p, told := newPool(t), 0
		p.intake.tell = func(context.Context, ledger.In) error { told++; return nil }
		err := bring(p, func() {
			err := errors.Join(p.Inject(t.Context(), 2, false, data), p.intake.awaitStored(digest),
				p.conf.Store.Commit([]store.Block{{Height: 1, Record: []byte{1}, Taken: []bft.Hash{digest}}}, nil))
			if p.Committed(1, []bft.Hash{digest}, false); err != nil {
				t.Error(err)
			}
		})
		if err != nil || told != 1 {
			t.Errorf("%s: the ledger hears of it %d times: %v", name, told, err)
		}
	}
}

// A small batch counts as held when it arrives. A malformed one is the sender's fault. One that has no room is not.
func TestSmallBatches(t *testing.T) {
	p := newPool(t)
	digest, data, _ := someBatch()
	for i, bad := range [][]byte{{}, []byte("no batch"), data[:len(data)-1], testnet.Batch([]batch.Value{largeValue(1)})} {
		if received(p, 3, bad) || p.peers.Faults.Count(3) != uint64(i+1) || p.intake.held()[3] != 0 {
			t.Errorf("%d bytes: %d faults, %d bytes held", len(bad), p.peers.Faults.Count(3), p.intake.held()[3])
		}
	}
	if p.intake.limit = 0; received(p, 2, data) || p.intake.held()[2] != 0 {
		t.Error("it is taken over the limit")
	}
	p.intake.limit = 1 << 20
	frame := bytes.Clone(data)
	b, news := p.Receive(2, frame)
	if !news || received(p, 2, frame) || p.peers.Faults.Count(2) != 0 || p.intake.held()[2] != MaxSmall { // the second time it is known
		t.Fatalf("news: %v, %d faults, %d bytes held", news, p.peers.Faults.Count(2), p.intake.held()[2])
	}
	clear(frame) // its buffer will be reused
	stored := b.Stored()
	if got, err := p.conf.Store.Batch(digest); errors.Join(stored, err) != nil || !bytes.Equal(got, data) {
		t.Errorf("stored: %x, %v, %v", got, stored, err)
	}
}

func largeValue(i int) batch.Value {
	v := testnet.Value(i)
	v.Payload = make([]byte, MaxSmall)
	return v
}

// Only batches without proposals are remembered, and only recent ones.
func TestPlainBatches(t *testing.T) {
	p := newPlainBatches()
	name := func(i int) bft.Hash { return bft.Sum(binary.BigEndian.AppendUint64(nil, uint64(i))) }
	of := func(payloads ...[]byte) []byte {
		b := batch.NewBuilder([16]byte{})
		for i, payload := range payloads {
			b.Add(batch.Value{ID: batch.ValueID{byte(i)}, Payload: payload})
		}
		return b.Bytes()
	}
	proposal := agree.Proposal{}.Encode()
	p.examine(name(0), of([]byte("a value"), proposal, []byte("another")))
	if p.has(name(0)) {
		t.Error("a batch with a proposal is known to have none")
	}
	p.examine(name(0), of(append([]byte("not at the beginning: "), proposal...)))
	if !p.has(name(0)) {
		t.Error("a batch without a proposal is not known")
	}
	const more = 10
	for i := 1; i <= plainRemembered+more; i++ {
		p.examine(name(i), of([]byte("value")))
		p.examine(name(i), of([]byte("value"))) // again, from another peer
	}
	for i := 1; i <= plainRemembered+more; i++ {
		if p.has(name(i)) != (i > more) {
			t.Fatalf("batch %d of %d is known: %t", i, plainRemembered+more, p.has(name(i)))
		}
	}
	if len(p.set) != plainRemembered {
		t.Errorf("%d batches are remembered, at most %d", len(p.set), plainRemembered)
	}
}
