package unseal

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"abad/api"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/store"
)

// lateMeta has a range around the blocks that the unsealer has passed, and that may lack openings.
const lateMeta = "unsealing-late"

// late gets the openings for blocks that the [Unsealer] has passed: their values were filled in afterwards or are corrupt, or the
// peers that answer did not have the openings. So new values do not wait for old ones.
type late struct {
	u       *Unsealer      // has its own run, and is used only for that
	changed pace.Broadcast // of the ranges

	mu      sync.Mutex
	stored  store.Range     // what lateMeta has
	untried logstore.Ranges // the peers have yet to be asked
	awaited logstore.Ranges // they were asked in vain
}

func newLate(conf Config) (*late, error) {
	l := &late{u: newUnsealer(conf)}
	l.u.background = true
	_, err := logstore.ReadMeta(conf.Store, lateMeta, &l.stored)
	l.untried = l.untried.With(l.stored.First, l.stored.Last)
	return l, err
}

// Filled is [logstore.Filled] for blocks that may have sealed values. Run gets their openings, also after a restart.
func (u *Unsealer) Filled(first, last uint64) error {
	l := u.late
	l.mu.Lock()
	defer l.mu.Unlock()
	l.untried = l.untried.With(first, last)
	if err := l.save(); err != nil {
		return err
	}
	return logstore.Filled(u.conf.Store, first, last)
}

// AwaitFilled waits until the blocks that were filled in have their openings, or all peers but f were asked for them in vain.
func (u *Unsealer) AwaitFilled(ctx context.Context) error {
	l := u.late
	return l.changed.Wait(ctx, func() bool {
		l.mu.Lock()
		defer l.mu.Unlock()
		return len(l.untried) == 0
	})
}

// Unopened returns the blocks with sealed values whose openings the peers were asked for in vain.
func (u *Unsealer) Unopened() (list []api.Range) {
	u.late.mu.Lock()
	defer u.late.mu.Unlock()
	for _, r := range u.late.awaited {
		list = append(list, api.Range(r))
	}
	return list
}

// Complete returns the last block up to which all values that are here have their openings.
func (u *Unsealer) Complete() uint64 {
	height := u.Height()
	u.late.mu.Lock()
	defer u.late.mu.Unlock()
	if first := u.late.stored.First; first > 0 {
		return min(height, first-1)
	}
	return height
}

// postpone takes over blocks whose openings the peers were asked for in vain.
func (l *late) postpone(blocks logstore.Ranges) error {
	if len(blocks) == 0 {
		return nil
	}
	l.u.conf.Log.Warn("going on without the openings of some sealed values: a peer that does not respond may have them", "block", blocks[0].First)
	return l.finish(nil, blocks)
}

// finish records that of some blocks, only the unopened ones still lack openings.
func (l *late) finish(blocks, unopened logstore.Ranges) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.untried, l.awaited = l.untried.Minus(blocks), union(l.awaited.Minus(blocks), unopened)
	return l.save()
}

// save must follow each change of the ranges. The caller holds mu.
func (l *late) save() error {
	defer l.changed.Signal()
	l.untried, l.awaited = bounded(l.untried), bounded(l.awaited)
	all := around(union(l.untried, l.awaited))
	if all == l.stored {
		return nil
	}
	if err := l.u.conf.Store.SetMeta(lateMeta, codec.Marshal(all)); err != nil {
		return err
	}
	l.stored = all
	return nil
}

func union(set, more logstore.Ranges) logstore.Ranges {
	for _, r := range more {
		set = set.With(r.First, r.Last)
	}
	return set
}

// around returns the shortest range that covers a set.
func around(set logstore.Ranges) store.Range {
	if len(set) == 0 {
		return store.Range{}
	}
	return store.Range{First: set[0].First, Last: set.Last()}
}

// bounded merges the ranges of a set that has too many.
func bounded(set logstore.Ranges) logstore.Ranges {
	if len(set) > logstore.MaxGaps {
		return logstore.Ranges{around(set)}
	}
	return set
}

// next returns the blocks to look at after some others; there are none if First is 0. Awaited ones come last, and take turns.
func (l *late) next(after store.Range) (blocks store.Range, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	lacking := l.u.conf.Reader.Lacking()
	l.untried, l.awaited = l.untried.Minus(lacking), l.awaited.Minus(lacking)
	if order := slices.Concat(l.untried, l.awaited.Without(0, after.Last), l.awaited); len(order) > 0 {
		blocks = store.Range{First: order[0].First, Last: min(order[0].Last, order[0].First+markStep-1)}
	}
	return blocks, l.save()
}

func (l *late) hasWork() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.stored.First > 0
}

// run gets openings until ctx ends. An error is about the store.
func (l *late) run(ctx context.Context) (err error) {
	var blocks store.Range
	for err == nil && ctx.Err() == nil && l.changed.Wait(ctx, l.hasWork) == nil {
		if blocks, err = l.next(blocks); err == nil && blocks.First > 0 {
			err = l.open(ctx, blocks)
		}
	}
	return err
}

// open stores those openings of some blocks that can be had now, unless ctx ends first.
func (l *late) open(ctx context.Context, blocks store.Range) error {
	var queue []due
	var unopened, corrupt logstore.Ranges
	for h := blocks.First; h <= blocks.Last || len(queue) > 0; {
		for ; h <= blocks.Last && len(queue) < MaxRun; h++ {
			found, err := l.u.find(h)
			if errors.Is(err, store.ErrCorrupt) { // the other blocks do not wait for the repair
				corrupt = corrupt.With(h, h)
			} else if err != nil {
				return fmt.Errorf("block %d: %w", h, err)
			}
			queue = append(queue, found...)
		}
		run := firstRun(queue)
		if len(run) == 0 {
			break
		}
		records, missing := sortOut(run, l.u.gather(ctx, run))
		if pace.Sleep(ctx, runPause) != nil {
			return nil
		}
		if len(records) > 0 {
			if err := l.u.conf.Store.SetMetas(records); err != nil {
				return err
			}
			l.u.opened.Add(uint64(len(records)))
			l.u.conf.Passed(ctx, 0, len(records))
		}
		queue, unopened = queue[len(run):], union(unopened, missing)
	}
	err := l.finish(logstore.Ranges{blocks}, union(unopened, corrupt))
	if err == nil && len(corrupt) > 0 {
		_ = pace.Sleep(ctx, Patience)
	}
	return err
}
