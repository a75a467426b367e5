package idindex

import (
	"context"
	"errors"
	"slices"
	"time"

	"abad/internal/base/pace"
	"abad/internal/base/system"
)

// build fills the gaps, and merges, verifies and deletes runs. The tail does not wait for any of it.
func (x *Index) build(ctx context.Context) {
	pauses := pace.Backoff{Min: 10 * time.Millisecond, Max: 10 * time.Second}
	lines := pace.Throttle[struct{}]{Period: 10 * time.Minute}
	for ctx.Err() == nil {
		var again <-chan time.Time
		if err := errors.Join(x.fillGaps(ctx), x.verify(ctx), x.tidy(ctx)); err == nil {
			pauses.Reset()
		} else if ctx.Err() == nil {
			again = time.After(pauses.Next())
			if due, _ := lines.Allow(struct{}{}, time.Now()); due {
				x.logger.Warn("the id index is stalled", "err", err)
			}
		}
		select {
		case <-x.work:
		case <-again:
		case <-ctx.Done():
		}
	}
}

// snapshot returns the runs. Only the builder takes any away.
func (x *Index) snapshot() []*run {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return slices.Clone(x.runs)
}

// swap replaces runs and deletes their files.
func (x *Index) swap(old []*run, with *run) {
	x.update(func() {
		x.runs = slices.DeleteFunc(x.runs, func(r *run) bool { return slices.Contains(old, r) })
		x.insert(with)
	})
	for _, r := range old {
		r.remove()
	}
}

// verify reads the runs of earlier processes that get a filter.
func (x *Index) verify(ctx context.Context) error {
	for _, r := range slices.Backward(x.snapshot()) {
		if r.verified || r.entries > maxFiltered {
			continue
		}
		f, c := newFilter(r.entries), newCursor(r)
		for c.advance() {
			f.add(c.head.hash)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if c.err != nil {
			x.damaged(r, c.err)
		} else {
			x.update(func() { r.filter, r.verified = f, true })
		}
	}
	return nil
}

// prune deletes the runs that are damaged, or whose values are pruned. It returns the first block with values.
func (x *Index) prune() (first uint64) {
	first = firstWithValues(x.readSkipped())
	x.swap(slices.DeleteFunc(x.snapshot(), func(r *run) bool { return r.last >= first && !r.damaged.Load() }), nil)
	return first
}

// fillGaps indexes the blocks that no run has. It passes over those that cannot be read, and returns the last error.
func (x *Index) fillGaps(ctx context.Context) (unread error) {
	x.prune()
	x.mu.RLock()
	gaps := slices.Collect(x.gaps)
	x.mu.RUnlock()
	var entries []entry
	h, t := &hasher{cipher: x.cipher}, newTable(1)
	for _, gap := range gaps {
		t.reset(gap.first)
		for height := gap.first; height <= gap.last && ctx.Err() == nil; height++ {
			var bytes int
			var err error
			if entries, bytes, err = x.read(h, height, entries[:0]); err != nil {
				if _, skipped := around(x.readSkipped(), height); !skipped { // pruning may have overtaken the builder
					unread = err
				}
			} else if t.add(entries, bytes); !t.full(x.limits) && height < gap.last {
				continue
			}
			r, err := x.writeTable(t)
			if err != nil {
				return err
			}
			x.swap(nil, r)
			t.reset(height + 1)
			if height < gap.last {
				_ = x.tidy(ctx) // the caller does it again
			}
		}
	}
	return unread
}

// writeTable returns nil if the table has no blocks.
func (x *Index) writeTable(t *table) (*run, error) {
	if t.last < t.first {
		return nil, nil
	}
	return x.writeRun(t.span, len(t.entries), func(yield func(entry) bool) error { t.sorted(yield); return nil })
}

func (x *Index) writeRun(s span, most int, entries source) (*run, error) {
	block, err := x.log.Hash(s.last)
	if err != nil {
		return nil, err
	}
	r := &run{span: s, key: x.key}
	if err := r.write(x.dir, block, most, entries); err != nil {
		return nil, err
	}
	return r, nil
}

// tidy merges runs until there are few.
func (x *Index) tidy(ctx context.Context) error {
	for {
		first := x.prune()
		some := mergeable(x.snapshot(), first, x.limits.values/32)
		if some == nil {
			return nil
		}
		if time.Since(x.refused) < quotaPause {
			return errNoRoom
		}
		if err := x.merge(ctx, some, first); err != nil {
			if system.NoRoom(err) {
				x.refused = time.Now()
			}
			return err
		}
	}
}

// mergeable returns the next runs to merge, or nil: a run and the adjoining later ones, if these have three times its
// entries. So each entry is written again whenever the log has grown fourfold. Runs count as least entries at least. A run
// is also written again when half of its blocks are pruned.
func mergeable(runs []*run, first uint64, least int) (some []*run) {
	end, later := len(runs), 0
	for i, r := range slices.Backward(runs) {
		if i+1 < len(runs) && r.last+1 != runs[i+1].first {
			end, later = i+1, 0
		}
		size := max(r.entries, least, 1)
		if 3*size <= later {
			some = runs[i:end]
		} else if some == nil && first > r.first+(r.last-r.first)/2 {
			some = runs[i : i+1]
		}
		later += size
	}
	return some
}

// spareRoom is what a merge leaves free, so that it does not halt the node.
const spareRoom = 256 << 20

// quotaPause follows a merge that has run out of room. Nothing shows a quota beforehand, and each attempt can halt the node.
const quotaPause = 5 * time.Minute

var errNoRoom = errors.New("the disk has no space to merge its files")

// merge replaces adjoining runs by one, without the blocks before first.
func (x *Index) merge(ctx context.Context, runs []*run, first uint64) error {
	var all, open []*cursor
	most, s := 0, span{max(runs[0].first, first), runs[len(runs)-1].last}
	for _, r := range runs {
		c := newCursor(r)
		if all, most = append(all, c), most+r.entries; c.advance() {
			open = append(open, c)
		}
	}
	if free, err := system.FreeSpace(x.dir); err == nil && free < uint64(most)*entrySize+spareRoom {
		return errNoRoom
	}
	merged, err := x.writeRun(s, most, func(yield func(entry) bool) error {
		for n := 0; len(open) > 0 && (n%(1<<16) > 0 || ctx.Err() == nil); n++ {
			least := 0 // of equal hashes, that of the earliest run comes first
			for i, c := range open {
				if c.head.hash < open[least].head.hash {
					least = i
				}
			}
			if e := open[least].head; e.at>>indexBits >= s.first && !yield(e) {
				return nil
			}
			if !open[least].advance() {
				open = slices.Delete(open, least, least+1)
			}
		}
		for _, c := range all {
			if c.err != nil {
				x.damaged(c.run, c.err)
				return c.err
			}
		}
		return ctx.Err()
	})
	if err != nil {
		return err
	}
	x.swap(runs, merged)
	return nil
}
