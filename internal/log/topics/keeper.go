package topics

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/protocol/topictree"
	"abad/store"
	"abad/topic"
)

// The keeper sweeps the journal ahead of the pruner, and copies each topic's last entry from the log. So an entry costs nothing
// when it is written, and nothing at all where no block is pruned. An entry whose block is not here is wanted from the peers,
// whatever the cause: a state transfer, damage, or a time without the keeper.

const (
	// sweepPause is the least time between two sweeps that have caught up, since each syncs the disk. The keeper looks for work
	// at least every idlePause.
	sweepPause, idlePause = 50 * time.Millisecond, time.Second
	// valuesPatience is how long readiness waits for wanted values, besides the time that [leastSupply] allows for those that
	// arrive. A faulty peer may be as slow as it likes.
	valuesPatience = time.Minute
)

var errValuesAwaited = errors.New("it does not yet have their current values")

// keeping is what others know of the keeper. [Service.mu] guards it.
type keeping struct {
	values  currentValues // without a database while it is closed
	fail    context.CancelCauseFunc
	trouble error
	swept   swept     // it is durable
	due     uint64    // the pruner wants to delete the blocks up to this one
	awaited time.Time // until when readiness waits for wanted values
	exports int       // backups that need the slots as they are
}

// keeper has the current values open.
type keeper struct {
	*Service
	values   currentValues
	swept    swept
	imported bool
	damaged  []string // databases that have yet to be salvaged
	noSpare  bool     // the spare file could not be made since the disk was last low
	sources  []source // one for each peer
	next     int      // of the sources
}

// keepValues runs until ctx ends. Whatever fails, it tries again.
func (s *Service) keepValues(ctx context.Context) {
	dir := s.conf.Dir
	if s.conf.PruneCurrent {
		err := errors.Join(os.RemoveAll(filepath.Join(dir, valuesDir)), removeAll(damagedValues(dir)), dropSpare(dir), s.dropBackedUpValues())
		if err != nil {
			s.conf.Log.Warn("cannot delete the current values of topics", "err", err)
		}
		return
	}
	for pauses := (pace.Backoff{Min: 20 * time.Millisecond, Max: 30 * time.Second}); ctx.Err() == nil; {
		began := time.Now()
		values, err := openValues(dir)
		if err == nil {
			err = s.keepOpen(ctx, values)
		} else if stored, failed := readSwept(dir); failed == nil { // a full disk is pruned although the database does not open
			s.update(func() { s.keeping.swept = stored })
		}
		s.noteRefusal(err)
		damaged := errors.Is(err, errValuesDamaged)
		if damaged {
			s.conf.Log.Warn("repairing the current values of topics", "why", err)
		} else if ctx.Err() == nil && !errors.Is(err, ErrUnavailable) { // the index tells of its own trouble
			s.update(func() { s.keeping.trouble = err })
		}
		if time.Since(began) > pauses.Max {
			pauses.Reset()
		}
		_ = pauses.Wait(ctx) // readers still have the values, for example while the disk is full
		s.update(func() { s.keeping.values = currentValues{} })
		if values.db != nil {
			values.db.close()
		}
		if damaged {
			err = setValuesAside(dir)
			s.update(func() { s.keeping.swept, s.keeping.trouble = swept{}, err })
		}
	}
}

// keepOpen works until something fails, or a reader finds damage.
func (s *Service) keepOpen(ctx context.Context, values currentValues) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	stored, err := values.swept()
	unasked, failed := values.unasked()
	if err := cmp.Or(err, failed); err != nil {
		return err
	}
	k := &keeper{Service: s, values: values, swept: stored, sources: make([]source, len(s.conf.Peers))}
	if k.damaged = damagedValues(s.conf.Dir); stored.Records == 0 {
		if err := k.salvage(ctx, nil); err != nil {
			return err
		}
	}
	if len(k.damaged) > 0 {
		s.conf.Log.Warn("the repair of the current values of topics waits for free space", "dir", k.damaged[0])
	}
	if unasked {
		k.askAnew()
	}
	s.update(func() { s.keeping.values, s.keeping.fail, s.keeping.swept = values, fail, stored })
	for ctx.Err() == nil {
		busy, err := k.step(ctx)
		if err != nil {
			return cmp.Or(context.Cause(ctx), err)
		}
		s.mu.Lock()
		s.keeping.trouble = nil
		if s.mu.Unlock(); busy {
			continue
		}
		_ = pace.Sleep(ctx, sweepPause)
		select {
		case <-ctx.Done():
		case <-s.sweep:
		case <-time.After(idlePause):
		}
	}
	return context.Cause(ctx)
}

// step does a bounded piece of work, and reports whether there may be more.
func (k *keeper) step(ctx context.Context) (busy bool, err error) {
	lacking := k.conf.Reader.Lacking().Last()
	k.mu.Lock()
	v, due := k.shown, k.keeping.due
	if k.keeping.exports > 0 {
		due = 0
	}
	k.mu.Unlock()
	room, _ := k.conf.Store.Room()
	if v == nil || v.unchecked && room >= store.RoomAmple { // a disk that runs low is pruned by unchecked records too
		return false, nil
	}
	defer func() { err = v.explain(err) }()
	if err := k.checkSwept(*v); err != nil {
		return false, err
	}
	if !k.imported && v.height >= lacking {
		if err := k.importValues(*v); err != nil {
			return false, err
		}
	}
	// A disk that runs low takes no more than lets the pruner go on.
	target := min(max(due, lacking), v.height)
	if k.swept.Height < target && (room >= store.RoomAmple || k.swept.Height <= lacking) {
		if err := k.sweepTo(*v, target); err != nil || k.swept.Height < target {
			return true, err
		}
	}
	if room < store.RoomAmple {
		k.noSpare = false
		k.awaitUntil(time.Time{})
		return false, nil
	}
	if k.swept.Height >= lacking {
		if err := k.salvage(ctx, v); err != nil {
			return false, err
		}
	}
	if !k.noSpare && v.Records > 0 && v.height > spareFrom && k.roomToSpare() {
		k.reserveRoom()
	}
	return k.fetchValues(ctx, *v)
}

// reserveRoom adds to the spare file, which the pruner may delete at any time. A failure ends that, and nothing else.
func (k *keeper) reserveRoom() {
	whole, err := growSpare(k.conf.Dir)
	if err != nil {
		k.conf.Log.Warn("cannot reserve room for the current values of topics", "err", err)
	}
	k.noteRefusal(err)
	if k.noSpare = err != nil && !lacksRoom(err); !whole && err == nil {
		pace.Wake(k.sweep)
	}
}

// checkSwept begins the sweep anew if the journal is shorter than it was, or another one, as after a forced restart.
func (k *keeper) checkSwept(v view) error {
	if k.swept.Records <= v.Records {
		last, err := v.hashBefore(k.swept.Records)
		if err != nil {
			return err
		}
		if last == k.swept.Last {
			return k.checkNext(v)
		}
	}
	k.values.setSwept(swept{})
	return k.commit(swept{})
}

// checkNext goes back if a forced restart has put entries where the log had only plain blocks.
func (k *keeper) checkNext(v view) error {
	if k.swept.Records == v.Records {
		return nil
	}
	next, err := v.state.record(topictree.Journal, k.swept.Records)
	if err != nil || next.Block > k.swept.Height || k.swept.Height == 0 {
		return err
	}
	return k.commit(swept{k.swept.Records, max(next.Block, 1) - 1, k.swept.Last})
}

// hashBefore returns the hash of the last of so many records.
func (v view) hashBefore(count uint64) (bft.Hash, error) {
	if count == 0 {
		return bft.Hash{}, nil
	}
	data, err := v.state.item(topictree.Journal, count-1)
	return bft.Sum(data), err
}

// commit flushes, and only then lets the pruner know.
func (k *keeper) commit(now swept) error {
	if err := k.values.flush(); err != nil {
		return err
	}
	k.swept = now
	k.update(func() { k.keeping.swept = now })
	return nil
}

// sweepTo sweeps the next records, up to a block.
func (k *keeper) sweepTo(v view, target uint64) error {
	first, now := k.swept.Records, swept{Records: k.swept.Records, Height: target}
	var records []topictree.Record
	last := map[string]int{}
	for first+uint64(len(records)) < v.Records {
		r, err := v.state.record(topictree.Journal, first+uint64(len(records)))
		if err != nil {
			return err
		}
		if r.Block > target || len(records) == chunkRecords {
			now.Height = min(target, max(r.Block, 1)-1)
			break
		}
		if r.Outcome == api.EntryAppended {
			last[r.Topic] = len(records)
		}
		records = append(records, r)
	}
	log := k.conf.Reader.NewCursor()
	for i, r := range records {
		if k.values.db.size >= flushBytes || log.Work() >= pageWork {
			now.Height = max(r.Block, 1) - 1
			break
		}
		if r.Outcome == api.EntryAppended && last[r.Topic] == i {
			if err := k.keepFromLog(v, now.Records, r, log); err != nil {
				return err
			}
		}
		now.Records++
	}
	var err error
	if now.Last, err = v.hashBefore(now.Records); err != nil {
		return err
	}
	// A log without entries needs no database. The height alone is worth a write, for a start on a full disk.
	if now.Records > first || v.Records > 0 && logstore.HasRoom(k.conf.Store) {
		k.values.setSwept(now)
	}
	return k.commit(now)
}

// keepFromLog gives a topic's slot to the record at a place, unless it has that entry or a later one.
func (k *keeper) keepFromLog(v view, place uint64, r topictree.Record, log *logstore.Cursor) error {
	old, known, err := k.values.slot(r.Topic)
	if err != nil {
		return err
	}
	if known && old.place >= place { // it is from an earlier sweep, or a backup
		if _, good, err := v.holds(old); good || err != nil {
			return err
		}
	}
	if known && len(old.data) == 0 {
		k.values.dropWanted(old.place)
	}
	e, err := loggedEntry(r, log)
	switch {
	case errors.Is(err, logstore.ErrPruned), errors.Is(err, logstore.ErrNotFound), errors.Is(err, store.ErrCorrupt):
		k.values.setSlot(r.Topic, slot{place: place})
		k.askAnew()
	case err != nil:
		return err
	case isCurrent(r, e):
		k.values.setSlot(r.Topic, slot{place, e.Encode()})
	default:
		k.values.dropSlot(r.Topic)
	}
	return nil
}

// holds reports whether a slot has the true entry of its place, and returns its topic.
func (v view) holds(s slot) (name string, good bool, err error) {
	if s.place >= v.Records {
		return "", false, nil
	}
	r, err := v.state.record(topictree.Journal, s.place)
	if err != nil {
		return "", false, err
	}
	e := s.entry()
	return r.Topic, e != nil && isCurrent(r, e), nil
}

func (k *keeper) awaitUntil(deadline time.Time) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.keeping.awaited = deadline
}

// awaitLonger adds to a wait that has not ended.
func (k *keeper) awaitLonger(more time.Duration) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if left := time.Until(k.keeping.awaited); left > 0 {
		k.keeping.awaited = time.Now().Add(min(left+more, valuesPatience))
	}
}

// keptUpTo returns the last block up to a height whose current values are safe, if the journal has so many records up to there.
// It has the keeper get further.
func (s *Service) keptUpTo(height, records uint64) uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.conf.PruneCurrent || s.keeping.swept.Records >= records || s.keeping.swept.Height >= height {
		return height
	}
	s.keeping.due = height
	pace.Wake(s.sweep)
	return s.keeping.swept.Height
}

// AwaitsValues reports whether current values of pruned blocks may be about to arrive. That ends when each peer has been asked
// for them, or after [valuesPatience]. Otherwise operators could replace one node after another until none has them.
func (s *Service) AwaitsValues() bool {
	lacking := s.conf.Reader.Lacking().Last()
	s.mu.Lock()
	k, v := s.keeping, s.shown
	if s.mu.Unlock(); s.conf.PruneCurrent || v == nil || v.unchecked || k.trouble != nil {
		return false
	}
	if k.swept.Height < min(lacking, v.height) && k.swept.Records < v.Records {
		// Blocks without entries are pruned ahead of the sweep.
		if next, err := v.state.record(topictree.Journal, k.swept.Records); err != nil || next.Block <= lacking {
			pace.Wake(s.sweep)
			return true
		}
	}
	return time.Now().Before(k.awaited)
}

// withValues calls use with the open database, and has it repaired if use finds damage.
func (s *Service) withValues(use func(currentValues, swept) error) error {
	var k keeping
	settled := func() bool {
		s.mu.Lock()
		defer s.mu.Unlock()
		k = s.keeping
		return k.values.db != nil || k.trouble != nil || s.stopped
	}
	if !settled() { // it is being opened
		brief, cancel := context.WithTimeout(context.Background(), readPatience)
		defer cancel()
		_ = s.changed.Wait(brief, settled)
	}
	if k.values.db == nil {
		return fmt.Errorf("%w: %v", ErrUnavailable, cmp.Or(k.trouble, errValuesAwaited))
	}
	err := use(k.values, k.swept)
	if errors.Is(err, errValuesDamaged) {
		k.fail(err)
		return fmt.Errorf("%w: %v", ErrUnavailable, errValuesDamaged)
	} else if errors.Is(err, errClosed) {
		return fmt.Errorf("%w: %v", ErrUnavailable, err)
	}
	return err
}

// keptEntry returns the entry that is kept of a topic, or nil.
func (s *Service) keptEntry(name string) (e *topic.Signed, err error) {
	if s.conf.PruneCurrent {
		return nil, nil
	}
	err = s.withValues(func(values currentValues, done swept) error {
		kept, _, err := values.slot(name)
		if len(kept.data) == 0 {
			return err
		}
		if e = kept.entry(); e == nil && kept.place < done.Records { // otherwise the sweep will replace it
			return fmt.Errorf("%w: that of %q does not match its signature", errValuesDamaged, name)
		}
		return nil
	})
	return e, err
}

// scrubValues reads all slots for damage.
func (s *Service) scrubValues(ctx context.Context) {
	const step, pause = 100, 10 * time.Millisecond
	_ = s.withValues(func(values currentValues, _ swept) error { return ofValues(values.db.scrub(ctx, pause)) })
	for after := ""; pace.Sleep(ctx, pause) == nil; {
		var names []string
		err := s.withValues(func(values currentValues, _ swept) (err error) {
			names, err = values.names(after, step)
			return err
		})
		if err != nil || len(names) < step {
			return
		}
		after = names[step-1]
	}
}
