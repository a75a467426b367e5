package store

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"abad/internal/base/pace"
)

const (
	// upkeepInterval is how often the upkeep looks for work that nobody has told it of.
	upkeepInterval = 10 * time.Second
	// upkeepPause is the least time between two rounds. A busy node prunes after each block.
	upkeepPause = 200 * time.Millisecond
)

// Run does the upkeep of the store until ctx ends. It frees the disk space of what was dropped, merges the index, watches
// whether all files are there, and converts the store of an earlier release. It returns nil when ctx ends, or the error if
// the store fails.
func (s *Store) Run(ctx context.Context) error {
	if s.options.ReadOnly {
		return ErrReadOnly
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go s.tend(ctx) // its steps can take long, and Close ends them
	tick := time.NewTicker(upkeepInterval)
	defer tick.Stop()
	for ctx.Err() == nil {
		s.maintain()
		select {
		case <-ctx.Done():
		case <-s.failure.broken:
			return s.failure.get()
		case <-tick.C:
		case <-s.upkeep:
			_ = pace.Sleep(ctx, upkeepPause)
		}
	}
	return nil
}

func (s *Store) maintain() {
	err := s.calls.do(func() error {
		if err := s.checkInPlace(); err != nil {
			s.failure.set(err)
			return nil
		}
		if room, _ := s.Room(); room > RoomLow && (s.rewriteDue() || s.archiveDue(0) && s.hasRoomFor(0)) {
			_ = s.write(&write{fold: true}) // or the store fails
		}
		return s.spare.with(s.free)
	})
	s.warn("cannot reclaim the space of dropped batches", err)
}

func (s *Store) warn(what string, err error) {
	if err != nil && !errors.Is(err, ErrClosed) && !errors.Is(err, ErrFailed) && !errors.Is(err, context.Canceled) {
		s.options.Log.Warn("store: "+what, "err", err)
	}
}

// tend does the part of the upkeep that pruning must not wait for.
func (s *Store) tend(ctx context.Context) {
	if s.convert(ctx); s.old.Load() != nil {
		return
	}
	go s.watchFiles(ctx)
	for ctx.Err() == nil {
		err := s.calls.do(func() error { return s.hashes.merge(math.MaxInt64) })
		if s.warn("cannot merge its index", err); err != nil {
			_ = pace.Sleep(ctx, time.Minute)
		}
		select {
		case <-ctx.Done():
		case <-s.merges:
		}
	}
}

// checkInPlace returns an error if the store's files are no longer at their place: somebody has deleted or
// moved them, or the disk is gone. All writes would still succeed, and be lost at the end of the process.
func (s *Store) checkInPlace() error {
	if !inPlace(s.headFile) {
		return fmt.Errorf("%s was deleted, moved or replaced while it was in use", s.dir)
	}
	return nil
}
