package logstore

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/ledger"
)

// If too few peers answer, they are not asked again for as long as that took: a link that is still being made costs
// nothing. Nor is there a pause if the client gave up first.
func TestPeersAreAskedInVain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		asked, takes := 0, time.Duration(0)
		o := onDemandCertifier{gather: func(context.Context, uint64) (c ledger.Certificate, err error) {
			asked++
			time.Sleep(takes)
			return c, ErrUncertified
		}}
		gone, leave := context.WithCancel(t.Context())
		leave()
		for i, call := range []struct {
			ctx    context.Context
			takes  time.Duration
			pause  time.Duration // before
			served bool
		}{
			{ctx: gone, takes: time.Second, served: true},
			{ctx: t.Context(), served: true},
			{ctx: t.Context(), takes: 400 * time.Millisecond, served: true},
			{ctx: t.Context(), pause: 399 * time.Millisecond},
			{ctx: t.Context(), pause: time.Millisecond, takes: time.Minute, served: true},
			{ctx: t.Context(), pause: maxPause, served: true},
		} {
			time.Sleep(call.pause)
			before := asked
			takes = call.takes
			if _, err := o.gatherUnlessPaused(call.ctx, 1); !errors.Is(err, ErrUncertified) || asked > before != call.served {
				t.Errorf("call %d asks %d times: %v", i, asked-before, err)
			}
		}
	})
}

// The ids of old blocks take much memory, which is free again when no later block can need them.
func TestSkipCheckForgets(t *testing.T) {
	var c SkipCheck
	at := func(height uint64) *ledger.Block { return &ledger.Block{Header: ledger.BlockHeader{Epoch: height}} }
	if err := c.known.Add(at(9), nil); err != nil {
		t.Fatal(err)
	}
	for height, next := range map[uint64]uint64{10 + ledger.RepeatBlocks: 10, 11 + ledger.RepeatBlocks: 0} {
		check := c
		if err := check.Check(at(height)); err != nil || check.known.Next() != next {
			t.Errorf("block %d, and the next one is %d: %v", height, check.known.Next(), err)
		}
	}
}

// The rounds of earlier keys stay what they were.
func TestRounds(t *testing.T) {
	old, now := new(coin.PublicKey), new(coin.PublicKey)
	k := Keys{
		Present: now, Rules: 1, Former: []Former{{Key: old}, {Key: old}}, // the first key had the first rules
		Ended: bft.Ended{{Height: 10}, {Height: 20}, {Height: 30}, {Height: 25}}, // era 4 has given up five blocks
	}
	for height, want := range map[uint64]uint64{1: 1, 10: 10, 11: 11, 20: 20, 21: 21, 25: 25, 26: 2<<reopenedBit | 26, 31: 2<<reopenedBit | 31} {
		if got := k.Round(height); got != want {
			t.Errorf("block %d has round %d, want %d", height, got, want)
		}
	}
	k.Former[0].Rules, k.Former[1].Rules = 1, 1
	if got := k.Round(11); got != 1<<reopenedBit|11 {
		t.Errorf("block 11 has round %d", got)
	}
	if _, known := k.HeightOf(26); known {
		t.Error("a round that was given up has a block")
	}

	// Changes that keep the key make no jump, and undo none.
	k.Former = []Former{{Key: now, Kept: true}, {Key: now, Rules: 1}, {Key: now, Rules: 1, Kept: true}}
	k.Ended = bft.Ended{{Height: 10}, {Height: 20}, {Height: 30}}
	for height, want := range map[uint64]uint64{10: 10, 11: 11, 21: 1<<reopenedBit | 21, 31: 1<<reopenedBit | 31} {
		if got := k.Round(height); got != want {
			t.Errorf("with one key, block %d has round %d, want %d", height, got, want)
		}
	}
}
