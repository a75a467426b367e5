package store

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"math/bits"
	"path/filepath"
	"slices"
	"time"

	"abad/internal/base/pace"
)

// Verify checks what no read of the log would: the indexes, the notes, and the records that only this node has. It
// mends what it can. Other damage to those records makes the store fail with [ErrDamaged]. Verify also drops the files from the
// system's cache, so that the next reads come from the disk. It calls rest after each step, and ends if that returns an error.
func (s *Store) Verify(rest func() error) error {
	step := func() error { return cmp.Or(rest(), s.calls.closing()) }
	return s.calls.do(func() error {
		_ = filepath.WalkDir(s.dir, func(path string, _ fs.DirEntry, _ error) error { dropFromCache(path); return nil })
		for _, r := range s.allSeries() {
			r.mu.Lock()
			clear(r.scanned)
			r.mu.Unlock()
		}
		if err := s.verifyOwn(step); err != nil {
			return err
		}
		if err := s.hashes.verify(step); err != nil {
			return err
		}
		return s.eachNote(0, func(uint64, entry) error { return step() })
	})
}

// verifyOwn checks the records that only this node has.
func (s *Store) verifyOwn(step func() error) error {
	if err := s.checkOwn([]byte{metaKey}, s.records.each(func(_, _ []byte) error { return nil })); err != nil {
		return err
	}
	if err := s.records.check(); errors.Is(err, ErrDamaged) {
		s.name(err)
		s.rewrite.Store(true)
		pace.Wake(s.upkeep)
	} else if err != nil {
		return err
	}
	for which := range s.archive.copies {
		if err := s.eachArchived(which, s.archive.count.Load(), func(uint64, entry) error { return step() }); err != nil {
			return err
		}
	}
	if s.readOnly {
		return nil
	}
	return s.redo.mendHead()
}

func (s *Store) allSeries() []*series {
	return []*series{s.blocks, s.names, s.values, s.notes, s.archive.copies[0], s.archive.copies[1]}
}

// fileRange is the segments or batch files that the store must have.
type fileRange struct {
	name    func(uint64) string
	of      func(uint64) uint64 // the file of a number
	dropped func() uint64
	last    uint64
	gaps    gaps // of its numbers
	// old has the blocks that are still to be converted. Their segments need not exist yet.
	old *oldStore
}

func (r fileRange) has(file uint64) bool {
	dropped := r.dropped()
	if r.last <= dropped || file < r.of(dropped+1) || file > r.of(r.last) {
		return false
	}
	if r.old != nil && file >= r.of(r.old.done.Load()+1) && file <= r.of(r.old.Height) {
		return false
	}
	return len(r.gaps) == 0 || segmentOf(r.gaps.after(max(dropped, max(file*segmentNumbers, 1)-1))) == file
}

func (s *Store) fileRanges() []fileRange {
	skipped, h, old := s.skipped(), s.folded(), s.old.Load()
	none, archived := func() uint64 { return 0 }, s.archive.count.Load()
	return []fileRange{
		{s.blocks.fileName, segmentOf, s.headless.Load, h.Height, skipped, old},
		{s.values.fileName, segmentOf, s.pruned.Load, h.Height, skipped, old},
		{s.names.fileName, segmentOf, s.nameless.Load, h.Height, skipped, old},
		{s.notes.fileName, segmentOf, none, h.Notes, nil, nil},
		{s.archive.copies[0].fileName, segmentOf, none, archived, nil, nil},
		{s.archive.copies[1].fileName, segmentOf, none, archived, nil, nil},
	}
}

// watchFiles reads the labels of the segments and batch files again and again, the more rarely the more there are.
func (s *Store) watchFiles(ctx context.Context) {
	for rounds := map[string]uint{}; ctx.Err() == nil; {
		s.warn("cannot check its files", s.calls.do(func() error { return s.checkFiles(ctx, rounds) }))
		newest := s.files.newest()
		files := 4*segmentOf(s.Height()) + newest - min(newest, s.freed.Load().Files)
		_ = pace.Sleep(ctx, upkeepInterval+time.Duration(files)*10*time.Millisecond)
	}
}

// checkFiles names the files that are missing, cut short or not what they should be, and asks for a scrub, which finds their
// records. rounds counts how often each was found so. It asks less and less often, because there may be no peer to repair from.
func (s *Store) checkFiles(ctx context.Context, rounds map[string]uint) error {
	freed := s.lastFreedFile()
	batches := fileRange{fileName, func(n uint64) uint64 { return n }, func() uint64 { return freed }, s.files.newest(), nil, nil}
	for _, r := range append(s.fileRanges(), batches) {
		for n := r.of(r.dropped() + 1); n <= r.of(r.last); n++ {
			if !r.has(n) {
				continue
			}
			name := r.name(n)
			garbled, err := s.checkLabel(name)
			if err != nil { // the label may just have been written, or the file pruned
				garbled, err = s.checkLabel(name)
				freed = s.lastFreedFile()
			}
			if !errors.Is(err, ErrDamaged) || !r.has(n) {
				delete(rounds, name)
			} else if rounds[name]++; bits.OnesCount(rounds[name]) == 1 {
				s.fileDamaged(err)
			}
			if garbled {
				_ = s.relabel(name) // or it would be reported for ever
			}
			if err := cmp.Or(unlessDamaged(err), ctx.Err(), s.calls.closing()); err != nil {
				return err
			}
		}
	}
	return nil
}

// checkNewest reports whether the segments that a fold appends to are sound. The fold gives them new labels, which show no damage.
func (s *Store) checkNewest() (sound bool) {
	if s.old.Load() != nil || s.options.reads != "" || isThere(s.dir, oldDir+stagedSuffix) { // the conversion has yet to make them
		return true
	}
	sound = true
	for _, r := range s.fileRanges() {
		if n := r.of(r.last); r.has(n) {
			if _, err := s.checkLabel(r.name(n)); errors.Is(err, ErrDamaged) && r.has(n) {
				s.fileDamaged(err)
				sound = false
			}
		}
	}
	return sound
}

func (s *Store) fileDamaged(err error) {
	s.name(err)
	s.corruptions.inFiles.Store(true)
	pace.Wake(s.corruptions.found)
}

// lastFreedFile returns the newest batch file that pruning may have deleted.
func (s *Store) lastFreedFile() uint64 {
	s.keeping.RLock()
	defer s.keeping.RUnlock()
	got, _ := s.readAt(blockKey, s.pruned.Load())
	return slices.Max(append(decodeBlock(got.data).inUse, s.freed.Load().Files, 1)) - 1
}
