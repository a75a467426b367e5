package beacons

import (
	"slices"

	"abad/internal/log/logstore"
)

// keptStep is how many pruned headers are searched for kept blocks at once.
const keptStep = 1 << 16

// lastGap returns the last run of held blocks up to a height that needs work.
func (k *Keeper) lastGap(height uint64) (span, bool) {
	headless := logstore.Headless(k.conf.Store)
	k.mu.Lock()
	defer k.mu.Unlock()
	needless := k.done
	for _, r := range headless {
		needless = needless.with(r.First, r.Last)
	}
	gap, found := needless.lastGap(1, height)
	if found {
		headless = headless.Within(gap.To+1, height)
	}
	for _, r := range slices.Backward(headless) {
		if h := k.lastKept(r.First, min(r.Last, height)); h > 0 {
			return span{From: h, To: h}, true
		}
	}
	return gap, found
}

// lastKept returns the last block without a beacon that the store has kept among some pruned headers, or 0. Pruning keeps a beacon
// with its block, so only a rebuilt, restored or upgraded store has many of these. The caller holds k.mu.
func (k *Keeper) lastKept(first, last uint64) uint64 {
	for {
		open, found := k.checked.lastGap(first, last)
		if !found {
			return 0
		}
		open.From = max(open.From, open.To-min(open.To, keptStep))
		for _, h := range slices.Backward(logstore.KeptIn(open.From, open.To, k.conf.Keys.Ended)) {
			if _, known := k.conf.Reader.StoredBeacon(h); !known && k.conf.Store.IsKept(h) {
				if h < open.To {
					k.checked = k.checked.with(h+1, open.To)
				}
				return h
			}
		}
		k.checked = k.checked.with(open.From, open.To)
	}
}
