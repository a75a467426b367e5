package logstore

import (
	"context"
	"time"

	"abad/coin"
	"abad/internal/base/pace"
	"abad/store"
)

// Beacon returns the beacon of a block, by the key of the block's time. If it is not stored yet, other nodes are asked; the errors
// are those of [Reader.Certificate]. It is nil if an earlier release has retired the key without it.
func (r *Reader) Beacon(ctx context.Context, height uint64) ([]byte, error) {
	if beacon, _ := r.StoredBeacon(height); beacon != nil {
		return beacon, nil
	}
	if err := CheckRetained(r.conf.Store, height); err != nil && !r.conf.Store.IsKept(height) {
		return nil, err
	}
	key, unverified := r.conf.Keys.Of(height), UnverifiedBeacon(r.conf.Store, height)
	if unverified != nil && height <= r.conf.Store.Height() && key.Verify(coin.BeaconMessage(r.Round(height)), unverified) == nil {
		return unverified, nil
	}
	if height == 0 || height > r.conf.Store.Height() || unverified == nil && r.conf.Store.HasBlock(height) && key == r.conf.Keys.Present {
		c, err := r.Certificate(ctx, height)
		return c.Beacon, err
	}
	c, err := r.former.certifyOld(ctx, height)
	return c.Beacon, err
}

// StoredBeacon returns the beacon that package beacons has stored for a block. If it has found that nobody has it, it is nil but known.
func (r *Reader) StoredBeacon(height uint64) (beacon []byte, known bool) {
	beacon, err := r.conf.Store.Beacon(height)
	if len(beacon) == 0 {
		return nil, err == nil
	}
	return beacon, true
}

// WaitBeacon waits until [Reader.StoredBeacon] knows of a block, or the block is pruned.
func (r *Reader) WaitBeacon(ctx context.Context, height uint64) error {
	return r.conf.Wait(ctx, func() bool {
		_, known := r.StoredBeacon(height)
		return known || height <= r.conf.Store.Dropped()
	})
}

const (
	// resignSpan is how many beacons all waiting readers share, so that each has its turn soon however many there are.
	resignSpan = 32
	// resignPause is the time per beacon, and per request. That rate takes a third of what each peer spends on this node's requests.
	resignPause = 8 * time.Millisecond
)

// ResignBeacons has the members sign the first beacons of a range that this node has pruned. A follower needs that for blocks that
// it copied just before they were pruned. It returns nil if there are none by the present key, or too few members answer.
func (r *Reader) ResignBeacons(ctx context.Context, from, to uint64) map[uint64][]byte {
	isPruned := func(h uint64) bool {
		return r.conf.Keys.Of(h) == r.conf.Keys.Present && !r.conf.Store.HasBlock(h) && !r.conf.Store.IsKept(h)
	}
	from, to = max(from, 1), min(to, r.Height())
	for from <= to && !isPruned(from) {
		from++
	}
	if from > to || r.conf.SignBeacons == nil {
		return nil
	}
	end, err := r.resigning.await(ctx)
	if err != nil {
		return nil
	}
	heights := []uint64{from}
	for h, most := from+1, resignSpan/r.resigning.calls(); h <= to && len(heights) < most && isPruned(h); h++ {
		heights = append(heights, h)
	}
	err = pace.Sleep(ctx, time.Duration(len(heights)+1)*resignPause)
	if end(); err != nil {
		return nil
	}
	return r.conf.SignBeacons(ctx, heights)
}

// UnverifiedBeacon returns the beacon in the certificate of a block, or one that a backup or an earlier release has left; or nil.
func UnverifiedBeacon(s *store.Store, height uint64) []byte {
	if c, _ := ReadCertificate(s, height); len(c.Beacon) > 0 {
		return c.Beacon
	}
	if beacon, _ := RawMeta(s, store.BeaconNote(height)); len(beacon) > 0 {
		return beacon
	}
	return nil
}
