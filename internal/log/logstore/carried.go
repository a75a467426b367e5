package logstore

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"abad/batch"
	"abad/ledger"
	"abad/store"
)

const (
	// maxEarlyBirths bounds the memory of [carried] to about 2 MB.
	maxEarlyBirths = 1 << 16
	// maxEarly is by how many milliseconds an id can be ahead for rules 1 to carry its name on.
	maxEarly = 24 * 60 * 60 * 1000
)

// carried is what is known of the ids that rules 0 and 1 have taken before their time.
type carried struct {
	turn
	read     uint64          // the last block that was looked at
	complete bool            // later blocks add nothing
	latest   uint64          // of their times
	births   map[uint64]bool // their times, up to maxEarlyBirths
}

// carriedOn reports whether rules 0 or 1 may have taken an id into a pruned block, before its time. Then the log still remembers
// its name, or has carried it on into the first blocks that are kept. A young id must have the very time of such a name, or one
// wrong clock would cast doubt on all new ids.
func (r *Reader) carriedOn(ctx context.Context, id batch.ValueID, pruned uint64) (bool, error) {
	const reach = 2 * ledger.MemoryBlocks
	born, height := ledger.TimeOf(id.Birth()), r.Height()
	if born == 0 || r.conf.Keys.rulesAt(1) >= 2 {
		return false, nil
	}
	if r.conf.Nameless {
		return r.mayBeEarly(born, pruned), nil
	}
	last, err := ReadBlock(r.conf.Store, height)
	if err != nil {
		return false, err
	}
	c := &r.carried
	end, err := c.await(ctx)
	if err != nil {
		return false, err
	}
	defer end()
	for c.read = max(c.read, pruned-min(pruned, reach)); !c.complete && c.read < min(height, pruned+reach); c.read++ {
		if err := cmp.Or(context.Cause(ctx), r.noteEarly(c.read+1)); err != nil {
			return false, err
		}
	}
	c.complete = r.conf.Keys.rulesAt(pruned) >= 2
	if young := born+ledger.MemorySpan > last.Header.Time+ledger.MaxSkew; young && len(c.births) < maxEarlyBirths {
		return c.births[born], nil
	}
	return born <= c.latest, nil
}

// mayBeEarly is carriedOn without names: it doubts every id that is at most maxEarly ahead of a missing block of those rules.
func (r *Reader) mayBeEarly(born, pruned uint64) bool {
	keys := r.conf.Keys
	if lacking := r.Lacking(); len(lacking) > 0 && keys.rulesAt(lacking[0].First) >= 2 {
		return false
	}
	last := pruned
	for _, end := range slices.Backward(keys.Ended) {
		if end.Height < last && keys.rulesAt(last) >= 2 {
			last = end.Height
		}
	}
	block, err := ReadBlock(r.conf.Store, Headless(r.conf.Store).Next(last))
	return err != nil || born <= block.Header.Time+maxEarly
}

// noteEarly records the names in a block that were taken before their time, if the store still has them.
func (r *Reader) noteEarly(height uint64) error {
	var block *ledger.Block
	raw, err := r.conf.Store.BlockNames(height)
	if err == nil {
		block, err = ReadBlock(r.conf.Store, height)
		if errors.Is(err, store.ErrCorrupt) && r.Lacks(height) { // without the block's time, any of its names may be early
			block, err = &ledger.Block{}, nil
		}
	}
	if errors.Is(err, store.ErrNotFound) {
		return nil
	} else if err != nil {
		return err
	}
	names, err := SplitNames(raw)
	c := &r.carried
	if c.births == nil {
		c.births = map[uint64]bool{}
	}
	for i, name := range names {
		born := ledger.TimeOf(name.Birth())
		if uint64(i) < block.Header.Values && born <= block.Header.Time+ledger.MaxSkew {
			continue
		}
		if c.latest = max(c.latest, born); len(c.births) < maxEarlyBirths {
			c.births[born] = true
		}
	}
	return err
}
