package logstore

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/ledger"
	"abad/proof"
	"abad/seal"
	"abad/store"
)

// history is a store with a log of several eras. Each block has one value.
type history struct {
	t       *testing.T
	store   *store.Store
	keys    Keys
	links   []proof.Link
	signer  *coin.Key // of the present era
	last    ledger.BlockHeader
	answers bool // the nodes do
	seals   bool // its values
}

// certifiedEvery is the longest distance between two certificates of a log.
const certifiedEvery = ledger.MaxUncertified + 1

func (h *history) must(err error) {
	if h.t.Helper(); err != nil {
		h.t.Fatal(err)
	}
}

func newHistory(t *testing.T) *history {
	s, err := store.Open(t.TempDir(), store.Options{})
	h := &history{t: t, store: s}
	h.must(err)
	t.Cleanup(func() { s.Close() })
	h.signer, h.keys.Present = h.newKey()
	return h
}

// newKey returns a key of which one share is a signature.
func (h *history) newKey() (*coin.Key, *coin.PublicKey) {
	group, secrets, err := coin.Deal(1, 1, rand.Reader)
	h.must(err)
	key, err := coin.NewKey(group, secrets[0])
	h.must(err)
	return key, group.PublicKey()
}

func (h *history) sign(hash bft.Hash) ledger.Certificate {
	return ledger.Certificate{Block: h.signer.Sign(coin.BlockMessage(hash))}
}

// grow adds blocks, with as few certificates as a log can have. If next is not zero, the last block names it.
func (h *history) grow(count int, next bft.Hash) {
	var blocks []store.Block
	var certificates []store.Certificate
	var stored func() error
	for i := 1; i <= count; i++ {
		values := batch.NewBuilder([16]byte{})
		v := batch.Value{ID: batch.ValueID{1}, Payload: fmt.Append(nil, h.last.Epoch)}
		if h.seals {
			v.Payload = seal.New(h.keys.Present, v.ID, v.Payload)
		}
		values.Add(v)
		data := values.Bytes()
		stored = h.store.QueueBatch(batch.Digest(data), 0, data)
		b := ledger.Block{Batches: []ledger.Taken{{Digest: batch.Digest(data), Total: 1}}}
		b.Header = ledger.BlockHeader{
			Version: ledger.BlockVersion, Era: h.keys.Ended.Era(), Epoch: h.last.Epoch + 1, Previous: h.last.Hash(), Values: 1, Root: ledger.MerkleRoot(b.Leaves()),
		}
		if i == count {
			b.Header.Next, b.Header.Last = next, !next.IsZero()
		}
		h.last = b.Header
		blocks = append(blocks, store.Block{Height: h.last.Epoch, Record: b.Encode(), Taken: Digests(&b)})
		if i%certifiedEvery == 0 || h.last.Last {
			certificates = append(certificates, store.Certificate{Height: h.last.Epoch, Data: h.sign(b.Hash()).Encode()})
		}
	}
	h.must(errors.Join(stored(), h.store.Commit(blocks, nil), h.store.PutCertificates(certificates)))
}

func (h *history) endEra() {
	h.keys.Former = append(h.keys.Former, Former{Key: h.keys.Present})
	h.keys.Ended = append(h.keys.Ended, bft.Tip{Height: h.last.Epoch, Hash: h.last.Hash()})
}

// renew ends the era after so many more blocks, and changes the key.
func (h *history) renew(blocks int) {
	signer, key := h.newKey()
	h.grow(blocks, ledger.NextEra(key.Bytes(), bft.Hash{}))
	h.links = append(h.links, proof.Link{Header: h.last, Certificate: h.sign(h.last.Hash()).Block, Key: key.Bytes()})
	h.endEra()
	h.signer, h.keys.Present = signer, key
}

// reader returns a reader that remembers nothing, as after a restart.
func (h *history) reader() *Reader {
	return NewReader(ReaderConfig{
		Store: h.store, Dir: h.t.TempDir(), Log: slog.New(slog.DiscardHandler), Keys: h.keys, Links: h.links,
		Height: h.store.Height, Certified: h.store.Height, Wait: func(context.Context, func() bool) error { return nil },
		Certify: func(_ context.Context, height uint64) (ledger.Certificate, error) {
			if !h.answers {
				return ledger.Certificate{}, ErrUncertified
			}
			hash, err := HashAt(h.store, height)
			return h.sign(hash), err
		},
	})
}

// anchor lets the nodes answer for the anchors only.
func (h *history) anchor() {
	h.answers = true
	h.reader().Anchor(h.t.Context())
	h.answers = false
}

// prove returns the proof of a block's value, which must hold under these keys and no other one of the cluster.
func (h *history) prove(height uint64, keys ...*coin.PublicKey) *proof.Proof {
	h.t.Helper()
	v, p, err := h.reader().Prove(h.t.Context(), height, 0)
	h.must(err)
	for era := uint64(1); era <= h.keys.Ended.Era(); era++ {
		if err := p.Verify(h.keys.In(era), v); (err == nil) != slices.Contains(keys, h.keys.In(era)) {
			h.t.Errorf("block %d under the key of era %d: %v", height, era, err)
		}
	}
	return p
}

// The first era is longer than a proof can be, so its blocks cannot rely on the certificates of later eras.
func TestACopyProvesAloneAcrossKeys(t *testing.T) {
	const certified, asked = certifiedEvery, 7
	h := newHistory(t)
	first := h.keys.Present
	h.renew(proof.MaxHeaders + 2*certified)
	second, end := h.keys.Present, h.last.Epoch
	if p := h.prove(1, first); len(p.Headers) != ledger.MaxUncertified {
		t.Errorf("%d headers up to the first certificate", len(p.Headers))
	}
	h.anchor()
	h.answers = true
	served := h.prove(asked, first, second)
	h.renew(3)
	third := h.keys.Present
	h.answers = false
	for _, height := range []uint64{1, certified, end, end + 1} {
		h.prove(height, first, second)
	}

	h.anchor()
	for _, height := range []uint64{1, anchorBlocks + 1, anchorBlocks + 2, end - 1, end, end + 1, end + 3} {
		if p := h.prove(height, first, second, third); len(p.Headers) >= anchorBlocks {
			t.Errorf("block %d has %d headers", height, len(p.Headers))
		}
	}
	// Released checkers know no headers.
	if p := h.prove(asked, first, second, third); !slices.Equal(p.Encode(), served.Encode()) || len(p.Headers) > 0 {
		t.Error("the proof that was served under the second key has changed")
	}
	if p := h.prove(certified, first, second, third); len(p.Headers) > 0 || !slices.Equal(p.Key, first.Bytes()) {
		t.Errorf("a block with its own certificate has %d headers, and the key %x", len(p.Headers), p.Key)
	}
	h.answers = true
	if p := h.prove(2, first, second, third); len(p.Headers) > 0 || p.Endorsement != nil {
		t.Error("headers, though the nodes answer")
	}
}

// A forced restart leaves the last blocks of an era without a certificate.
func TestACopyProvesAloneAfterAReopening(t *testing.T) {
	h := newHistory(t)
	h.grow(5, bft.Hash{})
	h.endEra()
	if _, _, err := h.reader().Prove(t.Context(), 1, 0); !errors.Is(err, ErrUncertified) {
		t.Errorf("without any certificate: %v", err)
	}
	h.anchor()
	h.prove(1, h.keys.Present)
}

func TestADamagedCertificateIsReplacedOrPassedOver(t *testing.T) {
	h := newHistory(t)
	h.grow(2*certifiedEvery, bft.Hash{})
	h.must(h.store.PutCertificate(certifiedEvery, []byte("no certificate")))
	for answers, headers := range map[bool]int{true: 0, false: certifiedEvery} {
		if h.answers = answers; len(h.prove(certifiedEvery, h.keys.Present).Headers) != headers {
			t.Errorf("the nodes answer: %v; the proof does not have %d headers", answers, headers)
		}
	}
}

// Another member's backup can have anything under the name of a certificate.
func TestAForgedAnchorIsPassedOver(t *testing.T) {
	h := newHistory(t)
	first := h.keys.Present
	h.renew(anchorBlocks + 2)
	h.anchor()
	h.must(h.store.SetMeta(resignedName(h.keys.Present, anchorBlocks+1), h.sign(bft.Hash{}).Block))
	h.prove(2, first, h.keys.Present)
}

// No anchor reaches across a gap, so each new key must sign the block before it.
func TestBlocksBeforeAGapOutliveTheKey(t *testing.T) {
	h := newHistory(t)
	first := h.keys.Present
	h.grow(3, bft.Hash{})
	h.last.Epoch += 10
	after := ledger.Block{Header: h.last}
	h.must(h.store.Commit([]store.Block{{Height: h.last.Epoch, Record: after.Encode(), AfterGap: true}}, nil))
	anchorGaps := func() {
		h.answers = true
		h.reader().AnchorGaps(t.Context())
		h.answers = false
	}
	anchorGaps()
	h.prove(2, first)
	h.renew(1)
	h.anchor()
	anchorGaps()
	h.prove(2, first, h.keys.Present)
}

// A node that has pruned its headers can still sign what an archive needs after the next change of the key.
func TestAnchorsOutlastPruning(t *testing.T) {
	h := newHistory(t)
	h.grow(5*certifiedEvery, bft.Hash{})
	p, err := NewPruner(PrunerConfig{
		Store: h.store, Retain: Retention{Blocks: 1, Headers: 1}, Log: slog.New(slog.DiscardHandler), Unneeded: h.store.Height,
	})
	for more := true; more && err == nil; {
		more, err = p.Prune(h.store.Height())
	}
	h.must(err)
	for height := uint64(1); height <= 2*anchorBlocks+2; height++ {
		if _, err := ReadBlock(h.store, height); (err == nil) != (height%anchorBlocks == 1) {
			t.Errorf("block %d: %v", height, err)
		}
	}
}

func TestProofsDoNotWaitForAbsentPeers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var a absence
		var answers bool
		gather := a.watching(func(ctx context.Context, _ uint64) (c ledger.Certificate, err error) {
			if !answers {
				<-ctx.Done()
			}
			return c, ctx.Err()
		})
		for i, call := range []struct {
			after   time.Duration
			answers bool
			takes   time.Duration
		}{
			{takes: presentPatience},
			{after: absentPause - 1},
			{after: 1, takes: absentPatience},
			{after: absentPause, answers: true},
			{takes: presentPatience},
			{after: absentPeriod, takes: presentPatience},
		} {
			time.Sleep(call.after)
			answers = call.answers
			began := time.Now()
			_, err := a.ask(t.Context(), func(ctx context.Context) (ledger.Certificate, error) { return gather(ctx, 1) })
			if errors.Is(err, ErrUncertified) == answers || time.Since(began) != call.takes {
				t.Errorf("call %d after %v: %v", i, time.Since(began), err)
			}
		}

		// A long queue is no absence.
		answers = true
		_, _ = gather(t.Context(), 1)
		_, err := a.ask(t.Context(), func(ctx context.Context) (c ledger.Certificate, err error) {
			for range 5 {
				time.Sleep(presentPatience - time.Millisecond)
				c, err = gather(ctx, 1)
			}
			return c, err
		})
		if err != nil {
			t.Errorf("behind other readers: %v", err)
		}
	})
}

// An empty block has no batch whose absence shows that it is pruned. No certificate could give it a value to prove.
func TestAProofInAnEmptySparedBlockNeedsNoPeers(t *testing.T) {
	h := newHistory(t)
	h.last = ledger.BlockHeader{Version: ledger.BlockVersion, Era: 1, Epoch: 1}
	empty := ledger.Block{Header: h.last}
	empty.Header.Root = ledger.MerkleRoot(empty.Leaves())
	h.last = empty.Header
	h.must(h.store.Commit([]store.Block{{Height: 1, Record: empty.Encode()}}, nil))
	h.grow(certifiedEvery, bft.Hash{})
	p, err := NewPruner(PrunerConfig{
		Store: h.store, Retain: Retention{Blocks: 1, Headers: 1}, Log: slog.New(slog.DiscardHandler), Unneeded: h.store.Height,
	})
	for i := 0; !h.store.IsKept(1) && err == nil && i < 10; i++ {
		_, err = p.Prune(h.store.Height())
	}
	if h.must(err); !h.store.IsKept(1) {
		t.Fatal("block 1 is not spared, want its neighbors pruned")
	}
	if _, _, err := h.reader().Prove(t.Context(), 1, 0); !errors.Is(err, ErrPruned) && !errors.Is(err, ErrNotFound) {
		t.Errorf("a proof in block 1: %v, want %v or %v", err, ErrPruned, ErrNotFound)
	}
}
