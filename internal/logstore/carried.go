package logstore

import (
	"cmp"
	"context"

	"abad/batch"
	"abad/ledger"
)

// carried is what is known of the names that blocks carry on, see [ledger.Committed].
type carried struct {
	turn
	read   uint64 // the last block that was looked at
	latest uint64 // of their times
}

// carriedOn reports whether rules 0 or 1 may have taken an id into a pruned block, before its time. Then the log has carried
// its name on, and so into the first blocks that are kept. A young id is not looked for: the log still tells a repeat.
func (r *Reader) carriedOn(ctx context.Context, id batch.ValueID, pruned uint64) (bool, error) {
	born, height := ledger.TimeOf(id.Birth()), r.Height()
	if born == 0 || r.conf.Keys.rulesAt(1) >= 2 {
		return false, nil
	}
	if last, err := ReadBlock(r.conf.Store, height); err != nil || born+ledger.MemorySpan > last.Header.Time+ledger.MaxSkew {
		return false, err
	}
	c := &r.carried
	end, err := c.await(ctx)
	if err != nil {
		return false, err
	}
	defer end()
	for c.read = max(c.read, pruned); c.read < min(height, pruned+2*ledger.MemoryBlocks); c.read++ {
		block, err := ReadBlock(r.conf.Store, c.read+1)
		if err != nil || ctx.Err() != nil {
			return false, cmp.Or(err, context.Cause(ctx))
		}
		raw, err := r.conf.Store.BlockNames(c.read + 1)
		if err != nil {
			return false, err
		}
		names, err := SplitNames(raw)
		if err != nil {
			return false, err
		}
		for _, name := range names[min(len(names), int(block.Header.Values)):] {
			c.latest = max(c.latest, ledger.TimeOf(name.Birth()))
		}
	}
	return born <= c.latest, nil
}
