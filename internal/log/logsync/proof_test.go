package logsync

import (
	"context"
	"errors"
	"slices"
	"testing"

	"abad/bft"
	"abad/coin"
	"abad/internal/log/logstore"
	"abad/internal/testing/tier"
	"abad/ledger"
)

// No certificate covers an empty skip list. A node that stored one could not prove the indexes of the block's values.
func TestEmptySkipList(t *testing.T) {
	l := forge(t, 1, 0)
	b := *l.blocks[0].Block
	b.Batches = slices.Clone(b.Batches)
	b.Batches[0].Skip = []byte{0}
	if _, err := Verify(l.rules, l.keys, 1, []RawBlock{{Block: b.Encode(), Certificate: l.raw[0].Certificate}}); !errors.Is(err, ledger.ErrBlock) {
		t.Errorf("%v, want ErrBlock", err)
	}
}

// A node that took blocks without their certificates could not offer them in turn, and its scrub would call its disk damaged.
func TestCertificatesAreLeftOut(t *testing.T) {
	l := forge(t, ledger.MaxUncertified+2, 0)
	for _, gap := range []int{ledger.MaxUncertified, ledger.MaxUncertified + 1} {
		for i := range gap {
			l.raw[i].Certificate = ledger.Certificate{}
		}
		if _, err := Verify(l.rules, l.keys, 1, l.raw); (err == nil) != (gap == ledger.MaxUncertified) {
			t.Errorf("%d blocks without a certificate: %v", gap, err)
		}
	}
}

// An archive has the first blocks of a retired key, and then a gap or its end. Only the present key can vouch for them.
func TestRetiredKeyBeforeAGap(t *testing.T) {
	tier.Slow(t)
	testRetiredKey(t, Gone{First: 8000, Err: errors.New("pruned")})
	testRetiredKey(t, nil)
}

func testRetiredKey(t *testing.T, afterLast error) {
	const anchor, last = 513, 520
	l := forge(t, last, 0)
	l.rules.Ended = bft.Ended{{Height: 9000}}
	l.keys = logstore.Keys{Present: new(coin.PublicKey), Former: []logstore.Former{{Key: l.keys.Present}}, Ended: l.rules.Ended}
	s := newSource(func(ctx context.Context, r Request) (Offer, error) {
		if r.From > last {
			return Offer{}, afterLast
		}
		return l.honest(ctx, r)
	})
	c := l.copier(s, 0)
	if err := c.Confirm(t.Context(), 0, l.blocks[anchor-9]); err == nil {
		t.Error("the retired key is believed")
	}
	s.signed = l.blocks[anchor-1].Hash()
	if err := c.Confirm(t.Context(), 0, l.blocks[anchor-9]); err != nil {
		t.Errorf("before the anchor: %v", err)
	}
	if err := c.Confirm(t.Context(), 0, l.blocks[anchor]); err == nil {
		t.Error("the retired key is believed after the anchor")
	}
	if r, err := c.Ask(t.Context(), 0, Request{From: anchor - 1, Values: NoValues}); err != nil || len(r.Blocks) != 2 {
		t.Errorf("an offer around the anchor: %v, %v", r, err)
	}
}
