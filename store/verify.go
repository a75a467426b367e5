package store

import (
	"cmp"
	"io/fs"
	"path/filepath"
	"slices"

	"abad/internal/pace"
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
		whole, err := s.records.verify()
		if err := cmp.Or(s.checkOwn([]byte{metaKey}, err), s.redo.mendHead()); err != nil {
			return err
		}
		if !whole {
			s.name(damaged(recordsName(s.folded().Records.Generation), "it is written anew from badger's copy"))
			s.rewrite.Store(true)
			pace.Wake(s.upkeep)
		}
		if err := s.hashes.verify(step); err != nil {
			return err
		}
		return s.eachNote(0, func(uint64, entry) error { return step() })
	})
}

func (s *Store) allSeries() []*series { return []*series{s.blocks, s.names, s.values, s.notes} }

// checkFiles reads the labels of the segments and batch files, the newest first. It names those that are missing, cut short or
// not what they should be, and asks for a scrub, which finds their records.
func (s *Store) checkFiles(rest func() error) error {
	h := s.folded()
	for _, c := range []struct {
		name    func(uint64) string
		of      func(uint64) uint64
		dropped func() uint64
		last    uint64
	}{
		{s.blocks.fileName, segmentOf, s.headless.Load, h.Height},
		{s.values.fileName, segmentOf, s.pruned.Load, h.Height},
		{s.names.fileName, segmentOf, s.nameless.Load, h.Height},
		{s.notes.fileName, segmentOf, func() uint64 { return 0 }, h.Notes},
		{fileName, func(n uint64) uint64 { return n }, s.lastFreedFile, h.Files},
	} {
		for n := c.of(c.last); c.last > c.dropped() && n+1 > c.of(c.dropped()+1); n-- {
			garbled, err := s.checkLabel(c.name(n))
			if _, is := err.(damage); is && n >= c.of(c.dropped()+1) { // or it was pruned meanwhile
				s.name(err)
				pace.Wake(s.corruptions.found)
			}
			if garbled {
				_ = s.relabel(c.name(n)) // or each start would report it again
			}
			if err := cmp.Or(unlessDamaged(err), rest(), s.calls.closing()); err != nil {
				return err
			}
		}
	}
	return nil
}

// lastFreedFile returns the newest batch file that pruning may have deleted.
func (s *Store) lastFreedFile() uint64 {
	s.keeping.RLock()
	defer s.keeping.RUnlock()
	got, _ := s.readAt(blockKey, s.pruned.Load())
	return slices.Max(append(decodeBlock(got.data).inUse, s.freed.Load().Files, 1)) - 1
}
