package unseal

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/pace"
	"abad/store"
)

// lateMeta has a range around the blocks that were filled in, and may lack openings.
const lateMeta = "unsealing-late"

// Late gets the openings for blocks whose values are filled in after the [Unsealer] has passed them. So new values do not
// wait for old ones. It is safe for concurrent use. Only one call of Run may be under way.
type Late struct {
	u     *Unsealer
	added pace.Broadcast

	mu     sync.Mutex
	stored store.Range     // what lateMeta has
	left   logstore.Ranges // not begun yet
}

// NewLate continues where the store says.
func NewLate(conf Config) (*Late, error) {
	l := &Late{u: &Unsealer{conf: conf, distrust: map[bft.ID]time.Time{}}}
	_, err := logstore.ReadMeta(conf.Store, lateMeta, &l.stored)
	return l, err
}

// Add is [logstore.Filled] for blocks that may have sealed values.
func (l *Late) Add(first, last uint64) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	all := logstore.Ranges{}.With(l.stored.First, l.stored.Last).With(first, last)
	if err := l.store(store.Range{First: all[0].First, Last: all.Last()}); err != nil {
		return err
	}
	if l.left = l.left.With(first, last); len(l.left) > logstore.MaxGaps {
		l.left = logstore.Ranges{l.stored}
	}
	defer l.added.Signal()
	return logstore.Filled(l.u.conf.Store, first, last)
}

func (l *Late) store(r store.Range) error {
	if r == l.stored {
		return nil
	}
	l.stored = r
	return l.u.conf.Store.SetMeta(lateMeta, codec.Marshal(r))
}

// take returns the next blocks to look at, after all earlier ones are done. There are none if First is 0.
func (l *Late) take() (next store.Range, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.left = l.left.Minus(l.u.conf.Reader.Lacking()); len(l.left) == 0 {
		return next, l.store(next)
	}
	next = l.left[0]
	next.Last = min(next.Last, next.First+markStep-1)
	err = l.store(store.Range{First: next.First, Last: l.left.Last()})
	l.left = l.left.Without(next.First, next.Last)
	return next, err
}

// Run gets openings until ctx ends. An error is about the store.
func (l *Late) Run(ctx context.Context) error {
	l.mu.Lock()
	l.left = logstore.Ranges{}.With(l.stored.First, l.stored.Last)
	l.mu.Unlock()
	for ctx.Err() == nil {
		added := l.added.Next()
		next, err := l.take()
		if err == nil && next.First > 0 {
			err = l.open(ctx, next)
		} else if err == nil {
			select {
			case <-added:
			case <-ctx.Done():
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// open stores the openings of some blocks, unless ctx ends first.
func (l *Late) open(ctx context.Context, blocks store.Range) error {
	var queue []due
	for h := blocks.First; h <= blocks.Last || len(queue) > 0; {
		for ; h <= blocks.Last && len(queue) < MaxRun; h++ {
			found, err := l.u.find(h)
			if err != nil {
				return fmt.Errorf("block %d: %w", h, err)
			}
			queue = append(queue, found...)
		}
		run := firstRun(queue)
		openings := l.u.gather(ctx, run)
		if len(run) == 0 || pace.Sleep(ctx, runPause) != nil {
			return nil
		}
		var records []store.Meta
		for i, o := range openings {
			records = append(records, o.Record(run[i].name))
		}
		if err := l.u.conf.Store.SetMetas(records); err != nil {
			return err
		}
		l.u.conf.Passed(ctx, 0, len(run))
		queue = slices.Delete(queue, 0, len(run))
	}
	return nil
}
