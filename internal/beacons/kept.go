package beacons

import (
	"context"
	"time"

	"abad/internal/logstore"
)

// fillKept gets the beacons of the single blocks that a store has kept among pruned headers, and reports whether it has them all.
// Pruning keeps a beacon with its block, so only a rebuilt or restored store has many to get.
func (k *Keeper) fillKept(ctx context.Context) (done bool) {
	done = true
	for _, blocks := range k.unchecked() {
		for _, h := range logstore.KeptIn(blocks.From, blocks.To, k.conf.Keys.Ended) {
			if _, known := k.conf.Reader.StoredBeacon(h); known || ctx.Err() != nil || !k.conf.Store.IsKept(h) {
				continue
			}
			began := time.Now()
			if !k.fillOne(ctx, h, false) {
				k.mu.Lock()
				k.checked, done = k.checked.without(blocks.From, blocks.To), false
				k.mu.Unlock()
			}
			k.rest(ctx, min(time.Since(began), longestPause))
		}
	}
	return done
}

// unchecked returns the ranges of pruned and skipped headers that fillKept has yet to look at, and counts them as checked.
func (k *Keeper) unchecked() (list []span) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, r := range logstore.Headless(k.conf.Store) {
		for gap, found := k.checked.lastGap(r.First, r.Last); found; gap, found = k.checked.lastGap(r.First, r.Last) {
			list, k.checked = append(list, gap), k.checked.with(gap.From, gap.To)
		}
	}
	return list
}
