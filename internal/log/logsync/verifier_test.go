package logsync

import (
	"context"
	"runtime"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
	"abad/ledger"
)

func TestCopiesOfAnOfferAreVerifiedOnce(t *testing.T) {
	l := forge(t, 4, 0)
	synctest.Test(t, func(t *testing.T) {
		copyOf := after(time.Second, func(context.Context, Request) (Offer, error) { return Offer{Blocks: l.raw}, nil })
		s := newSource(copyOf, copyOf, copyOf, copyOf)
		c := l.copier(s, 0)
		c.Next(t.Context(), s.all(), Request{From: 1, AtOnce: 4}).Close()
		synctest.Wait()
		if len(s.asked) != 4 || c.verifier.work != len(l.raw) {
			t.Errorf("peers %v were asked for %d blocks, and %d certificates were checked", s.asked, len(l.raw), c.verifier.work)
		}
	})
}

func TestVerifiedCertificatesProveNothingElse(t *testing.T) {
	l, other := forge(t, 2, 0), forge(t, 1, 1)
	v := verifier{keys: l.keys}
	if err := v.certificates(l.blocks); err != nil {
		t.Fatal(err)
	}
	own, next := l.blocks[0].Certificate, l.blocks[1].Certificate
	for name, b := range map[string]Block{
		"another block":           {Block: other.blocks[0].Block, Certificate: own},
		"another block signature": {Block: l.blocks[0].Block, Certificate: ledger.Certificate{Block: next.Block, Beacon: own.Beacon}},
		"another beacon":          {Block: l.blocks[0].Block, Certificate: ledger.Certificate{Block: own.Block, Beacon: next.Beacon}},
	} {
		for range 2 {
			if v.certificates([]Block{b}) == nil {
				t.Errorf("%s is accepted", name)
			}
		}
	}
}

func TestVerifierStopsAtALie(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	l := forge(t, 2, 0)
	v := verifier{keys: l.keys}
	lies := slices.Repeat([]Block{{Block: l.blocks[0].Block, Certificate: l.blocks[1].Certificate}}, 10*verifyPart)
	if err := v.certificates(lies); err == nil || v.work > 2*verifyPart {
		t.Errorf("%d certificates were checked: %v", v.work, err)
	}
}

func TestVerifierForgets(t *testing.T) {
	l := forge(t, 2, 0)
	v := verifier{keys: l.keys, verified: map[certified]bool{}}
	for i := range maxVerified - 1 {
		v.verified[certified{hash: bft.Hash{byte(i), byte(i >> 8)}}] = true
	}
	for i, want := range []int{maxVerified, 1} {
		if err := v.certificates(l.blocks[i : i+1]); err != nil || len(v.verified) != want {
			t.Errorf("it remembers %d certificates, want %d: %v", len(v.verified), want, err)
		}
	}
}
