package store

import (
	"cmp"
	"fmt"
	"strings"

	"golang.org/x/sync/errgroup"

	"abad/internal/base/pace"
)

// A fold moves writes from the redo log to the files where they stay: the log to segments, and the rest to [records]. The head
// is written last. What a crash leaves before that is never read, and the redo log has it all again. Only blocks that were folded
// before can keep a part of what was added to them, see [Store.sharesPlace].

// foldHalf continues in the other half of the redo log. In the meantime the first half is folded, so votes need not wait for that.
func (s *Store) foldHalf() error {
	if err := s.awaitFold(); err != nil {
		return err
	}
	older, writes, folding := s.recent.age(), s.writes.Load(), make(chan error, 1)
	s.redo.switchHalf()
	s.folding = func() error { return <-folding }
	go func() {
		err := s.fold(older.sorted(), writes, func() {})
		if err != nil {
			s.failure.set(fmt.Errorf("write: %w", err)) // the data is in the redo log
		}
		folding <- err
	}()
	return nil
}

// awaitFold returns when the older layer of recent is folded.
func (s *Store) awaitFold() (err error) {
	if s.folding != nil {
		err, s.folding = s.folding(), nil
	}
	return err
}

// foldAll folds everything recent, together with new entries.
func (s *Store) foldAll(entries []entry) error {
	if err := s.awaitFold(); err != nil {
		return err
	}
	entries, _ = decodeEntries(encodeEntries(nil, entries)) // readers get a copy
	entries, left, err := s.expand(entries)
	if err != nil {
		return err
	}
	all, writes := layer{}, s.writes.Load()+uint64(min(len(entries), 1))
	all.put(s.recent.latest.sorted()...)
	all.put(entries...)
	err = s.fold(all.sorted(), writes, func() {
		s.show(entries, writes)
		s.recent.age()
	})
	if err == nil {
		s.redo.restart()
		s.files.release(left)
	}
	return err
}

// fold writes entries, which are in order and are those of all writes up to a number. It calls durable as soon as they are, and
// then drops the older layer of recent.
func (s *Store) fold(entries []entry, writes uint64, durable func()) error {
	if err := s.checkInPlace(); err != nil {
		return err
	}
	s.checkNewest()
	before := s.folded()
	next := *before
	next.Writes, next.Files, next.Freed = writes, s.files.newest(), *s.freed.Load()
	var own []entry
	repairs := false
	for _, e := range entries {
		switch family := e.key[0]; {
		case family == blockKey || family == valueKey:
			next.Height = max(next.Height, number(e.key, 0))
			repairs = repairs || number(e.key, 0) <= before.Height
		case family == certificateKey && !e.remove:
			next.Certified = max(next.Certified, number(e.key, 0))
		case strings.IndexByte(ownFamilies, family) >= 0 && !isNote(e.key):
			own = append(own, e)
		}
	}
	moved, own, err := s.planArchive(own)
	if err != nil {
		return err
	}
	var changes []record
	var files errgroup.Group // their syncs can share a request to the disk
	files.Go(func() error { return s.writeBlocks(entries, before.Height) })
	files.Go(func() error { return s.writeValues(entries, before.Height) })
	files.Go(func() error { return s.writeNames(entries) })
	files.Go(func() error { return s.writeBeacons(entries) })
	files.Go(func() error { return s.writeArchive(moved) })
	files.Go(func() (err error) { next.Notes, err = s.writeNotes(entries, before.Notes); return err })
	files.Go(func() (err error) { changes, next.Records, err = s.records.write(own); return err })
	if err := files.Wait(); err != nil {
		return err
	}
	// The index has what readers see, which the entries of a large write are not yet. A start finds them again, but for repairs and the archive.
	if _, _, fresh := s.hashes.snapshot(); repairs || len(moved) > 0 || fresh >= maxFresh || next.Height-next.Indexed.Height >= maxFresh {
		if err := s.flushHashes(&next, entries); err != nil {
			return err
		}
	}
	_, next.Indexed.Flushes, _ = s.hashes.snapshot()
	if err := s.setHead(next); err != nil {
		return err
	}
	s.archive.count.Add(uint64(len(moved)))
	durable()
	if err := s.records.apply(changes, next.Records); err != nil {
		return err
	}
	s.recent.forget()
	return s.rewriteRecords()
}

// indexed is how far [hashes] is durable.
type indexed struct{ Flushes, Height, Notes uint64 }

// flushHashes makes the index durable up to the next head, which will have these entries.
func (s *Store) flushHashes(next *head, entries []entry) error {
	s.index(entries)
	if err := s.hashes.flush(); err != nil {
		return err
	}
	_, flushes, _ := s.hashes.snapshot()
	next.Indexed = indexed{flushes, next.Height, next.Notes}
	pace.Wake(s.merges)
	return nil
}

// index adds the batches among some entries to [hashes].
func (s *Store) index(entries []entry) {
	for _, e := range entries {
		switch e.key[0] {
		case blockKey:
			for _, d := range decodeBlock(e.value).taken {
				s.hashes.add(d[:], number(e.key, 0))
			}
		case valueKey:
			s.hashes.add(e.key[9:], number(e.key, 0))
		}
	}
}

// reindex visits the entries of [hashes] that come after some.
func (s *Store) reindex(after indexed, visit func(key []byte, number uint64)) error {
	for h := s.skipped().after(max(after.Height, s.headless.Load())); h <= max(s.Height(), s.folded().Height); h = s.skipped().after(h) {
		digests, err := s.listed(h)
		if err := cmp.Or(err, s.calls.closing()); err != nil {
			return err
		}
		for _, d := range digests {
			visit(d[:], h)
		}
	}
	return s.eachNote(after.Notes, func(number uint64, e entry) error { visit(e.key, number|noteBit); return nil })
}

// rewriteDue reports whether the file of records is damaged, has no copy, or is mostly garbage. That can wait for room, and all but
// damage can wait until the file is small.
func (s *Store) rewriteDue() bool {
	e := s.folded().Records
	untidy := e.End >= 2*e.Live+spareGarbage || s.records.lacksCopy()
	return (s.rewrite.Load() || untidy && !s.archiveDue(0)) && s.hasRoomFor(2*uint64(e.Live))
}

func (s *Store) rewriteRecords() error {
	if !s.rewriteDue() {
		return nil
	}
	damaged := s.rewrite.Swap(false)
	records, err := s.records.rewrite()
	if outOfSpace(err) {
		s.NoteShortage()
		s.rewrite.CompareAndSwap(false, damaged)
		return nil
	}
	if err != nil {
		return err
	}
	next := *s.folded()
	next.Records = records.extent
	if err := s.setHead(next); err != nil {
		records.close()
		return err
	}
	s.records.replace(records)
	return nil
}
