package beacons

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/testing/testnet"
	"abad/store"
)

func TestSpans(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var set spans
	var in [41]bool
	for range 2000 {
		from := 1 + random.Uint64N(40)
		to, add := min(from+random.Uint64N(6), 40), random.IntN(2) == 0
		if add {
			set = set.with(from, to)
		} else {
			set = set.without(from, to)
		}
		for h := from; h <= to; h++ {
			in[h] = add
		}
		want := span{To: 1 + random.Uint64N(40)}
		top := want.To
		for want.To >= from && in[want.To] {
			want.To--
		}
		for want.From = want.To; want.From > from && !in[want.From-1]; {
			want.From--
		}
		if got, found := set.lastGap(from, top); found != (want.To >= from) || found && got != want {
			t.Fatalf("%v from %d to %d: %v, want %v", set, from, top, got, want)
		}
	}
}

// A keeper asks for each held block once, in whatever order the blocks come.
func TestKeeperFindsTheBlocksWithoutABeacon(t *testing.T) {
	key := testnet.NewMembers(t, 1).CoinKeys[0]
	testnet.Bubble(t, func(t *testing.T) {
		s, keys := testnet.OpenStore(t), logstore.Keys{Present: key.Group().PublicKey()}
		var changed pace.Broadcast
		var mu sync.Mutex
		var asked []uint64
		conf := Config{Store: s, Keys: keys, Changed: &changed, Fetch: func(_ context.Context, g *Group) {
			mu.Lock()
			defer mu.Unlock()
			asked = append(asked, g.Missing()...)
			made := map[uint64][]byte{}
			for _, h := range g.Missing() {
				made[h] = key.Sign(coin.BeaconMessage(h))
			}
			if err := g.Offer(made); err != nil {
				t.Error(err)
			}
		}}
		conf.Reader = logstore.NewReader(logstore.ReaderConfig{Store: s, Dir: t.TempDir(), Keys: keys, Height: s.Height, Wait: changed.Wait})
		want := func(err error, heights ...uint64) {
			t.Helper()
			changed.Signal()
			time.Sleep(longestPause)
			synctest.Wait()
			mu.Lock()
			defer mu.Unlock()
			if slices.Sort(asked); err != nil || !slices.Equal(asked, heights) {
				t.Fatalf("asked for %v, want %v; %v", asked, heights, err)
			}
			asked = nil
		}
		block := func(h uint64) []store.Block { return []store.Block{{Height: h, Record: []byte{1}, AfterGap: true}} }
		start := func() (*Keeper, func()) {
			k := New(conf)
			return k, testnet.Go(t, func(ctx context.Context) error { k.Run(ctx); return nil })
		}
		want(s.Commit(block(1), nil))
		k, stop := start()
		want(nil, 1)
		want(s.Commit(block(9), nil), 9)
		err := s.Fill(slices.Concat(block(7), block(8)), nil)
		k.BlocksStored(7, 8)
		want(err, 7, 8)
		want(s.Commit(block(1<<20), nil), 1<<20)
		err = s.Keep(513, []byte{1})
		if !k.Has(1 << 20) {
			t.Error("it lacks a beacon")
		}
		stop()
		if k.BlocksStored(513, 513); k.Has(1 << 20) {
			t.Error("an era could end without the beacon of a kept block")
		}
		k, stop = start()
		want(err, 513)
		k.Scrub(8)
		want(nil)
		stop()
		err = s.Fill(block(3), nil) // nobody is told, as after a crash
		_, stop = start()
		want(err, 3)
		stop()
		// A start does not look at blocks that are done. So only the scrub finds that the disk has lost a beacon.
		err = errors.Join(s.Fill(block(5), nil), s.SetMeta(progressName, codec.Marshal(spans{{From: 1, To: 9}})))
		k, _ = start()
		want(err)
		k.Scrub(5)
		want(nil, 5)
	})
}

// The beacons of an earlier key may be out of reach for hours. Those of the present one are tried again meanwhile.
func TestTheEndOfAnEraDoesNotWaitForOldBeacons(t *testing.T) {
	const end = 20 * MaxGroup
	key := testnet.NewMembers(t, 1).CoinKeys[0]
	testnet.Bubble(t, func(t *testing.T) {
		s := testnet.OpenStore(t)
		keys := logstore.Keys{Present: key.Group().PublicKey(), Former: []logstore.Former{{Key: new(coin.PublicKey)}}, Ended: bft.Ended{{Height: end}}}
		var blocks []store.Block
		for h := range uint64(end + 1) {
			blocks = append(blocks, store.Block{Height: h + 1, Record: []byte{1}})
		}
		if err := s.Commit(blocks, nil); err != nil {
			t.Fatal(err)
		}
		var changed pace.Broadcast
		var tries atomic.Int32
		k := New(Config{
			Store: s, Keys: keys, Changed: &changed,
			Reader: logstore.NewReader(logstore.ReaderConfig{Store: s, Dir: t.TempDir(), Keys: keys, Height: s.Height, Wait: changed.Wait}),
			Fetch: func(_ context.Context, g *Group) {
				if g.Key == keys.Present && tries.Add(1) > 3 {
					g.Accept(map[uint64][]byte{end + 1: {1}})
				}
			},
		})
		defer testnet.Go(t, func(ctx context.Context) error { k.Run(ctx); return nil })()
		ctx, cancel := context.WithTimeout(t.Context(), 2*longestPause)
		defer cancel()
		if err := k.Await(ctx, s.Height); err != nil {
			t.Errorf("after %d tries: %v", tries.Load(), err)
		}
	})
}
