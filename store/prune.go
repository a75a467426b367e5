package store

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"sync/atomic"

	"abad/bft"
	"abad/internal/base/pace"
)

// Pruning raises a mark, which takes one small write. The upkeep then deletes files and makes holes in others. None of this needs
// free space, beyond the [spare].

// The names of the meta records with the marks. Up to these blocks, the batches, the names, and the blocks themselves are dropped.
const (
	prunedName   = "\x00pruned"
	namelessName = "\x00nameless"
	headlessName = "\x00headless"
)

func (w *write) mark(name string, height uint64) {
	w.set(namedKey(name), binary.BigEndian.AppendUint64(nil, height))
}

// noteMark raises the height or the mark that an entry is about.
func (s *Store) noteMark(e entry) {
	raise := func(mark *atomic.Uint64, to []byte) { mark.Store(max(mark.Load(), binary.BigEndian.Uint64(to))) }
	switch family := e.key[0]; {
	case family == metaKey && string(e.key[1:]) == gapsName:
		s.gaps.Store(new(decodeGaps(e.value)))
	case e.remove:
	case family == blockKey:
		raise(&s.height, e.key[1:])
	case family == certificateKey:
		raise(&s.certified, e.key[1:])
	case family != metaKey || len(e.value) != 8:
	case string(e.key[1:]) == prunedName:
		raise(&s.pruned, e.value)
	case string(e.key[1:]) == namelessName:
		raise(&s.nameless, e.value)
	case string(e.key[1:]) == headlessName:
		raise(&s.headless, e.value)
	}
}

// writeAndFree writes what makes space free, if there is anything.
func (s *Store) writeAndFree(w *write) error {
	if len(w.entries) == 0 {
		return nil
	}
	defer pace.Wake(s.upkeep)
	return s.write(w)
}

// DropBatches deletes the batches of all blocks up to a height. [Store.Run] frees their disk space at once, even on a full disk.
// Those of blocks that are not converted yet go when the conversion reaches them.
func (s *Store) DropBatches(last uint64) error {
	var w write
	if last = min(last, s.Height()); last > s.pruned.Load() {
		w.mark(prunedName, last)
	}
	if err := s.writeAndFree(&w); err != nil {
		return fmt.Errorf("drop the batches up to block %d: %w", last, err)
	}
	return nil
}

// DropBlocks deletes the blocks up to a height with their certificates and beacons, except for a few to keep. It stops at the first block that has
// its batches or names, and before the last certificate. It waits for the end of a conversion.
func (s *Store) DropBlocks(last uint64, keep []uint64) error {
	last = min(last, s.pruned.Load(), s.nameless.Load(), max(s.Certified(), 1)-1)
	if last <= s.headless.Load() || s.old.Load() != nil {
		return nil
	}
	var w write
	for _, h := range keep {
		if h <= s.headless.Load() || h > last {
			continue
		}
		if beacon, err := s.Beacon(h); err == nil {
			w.set(keptKey(beaconKey, h), beacon)
		}
		for family, kind := range map[byte]Kind{blockKey: KindBlock, certificateKey: KindCertificate} {
			if data, err := s.getAt(family, kind, h); err == nil {
				w.set(keptKey(family, h), data)
			} else if !errors.Is(err, ErrNotFound) {
				return err
			}
		}
	}
	w.mark(headlessName, last)
	if err := s.writeAndFree(&w); err != nil {
		return fmt.Errorf("drop the blocks up to %d: %w", last, err)
	}
	return nil
}

// DropBatch deletes a batch, pending or not. If a block had taken it, the store remembers that. Run frees its disk space later.
// [Store.DropBatches] is cheaper.
func (s *Store) DropBatch(digest bft.Hash) error {
	var w write
	w.remove(digestKey(digest))
	w.remove(placeOf(digest))
	gone := s.held.release(&w, []bft.Hash{digest})
	b, err := s.presence(digest)
	if len(gone) == 0 {
		if _, is := err.(damage); err != nil && !is {
			return unlessNotFound(err)
		}
		w.set(takenOf(digest), nil)
	} else if s.old.Load() != nil {
		w.set(takenOf(digest), neverTaken)
	}
	if len(gone) > 0 && s.sharesPlace(b) {
		b = stored{}
	}
	w.applied = func() {
		s.held.forget(gone)
		s.dropped.add(b)
	}
	if err := s.writeAndFree(&w); err != nil {
		return fmt.Errorf("drop batch %s: %w", digest.Short(), err)
	}
	return nil
}

// sharesPlace reports whether an unpruned block has a batch at the same place in a file. A [Store.Fill] that ends between the block's
// directory and the head leaves its batches pending too, and another block can take them.
func (s *Store) sharesPlace(b stored) (shared bool) {
	if b.file == 0 {
		return false
	}
	refused := s.calls.do(func() error { // without an answer the batch keeps its space
		heights, err := s.hashes.find(b.digest[:])
		shared = err != nil || slices.ContainsFunc(heights, func(h uint64) bool {
			if h <= s.pruned.Load() {
				return false
			}
			there, err := s.storedAt(h, b.digest)
			return unlessNotFound(err) != nil || there.place == b.place
		})
		return nil
	})
	return shared || refused != nil
}

// dropped has the batches that were dropped on their own, and still have their space.
type dropped struct {
	mu   sync.Mutex
	list []stored
}

func (d *dropped) add(b stored) {
	d.mu.Lock()
	defer d.mu.Unlock()
	b.data = nil
	d.list = append(d.list, b)
}

func (d *dropped) take() (list []stored) {
	d.mu.Lock()
	defer d.mu.Unlock()
	list, d.list = d.list, nil
	return list
}

// freed has the heights up to which the series have given back their space, and the batch file below which some may be deleted.
type freed struct{ Values, Names, Blocks, Files uint64 }

// free gives back the space of what was dropped. A backup makes it wait.
func (s *Store) free() error {
	if !s.keeping.TryLock() {
		return nil
	}
	defer s.keeping.Unlock()
	if err := s.freeDropped(); err != nil {
		return err
	}
	done, written := *s.freed.Load(), s.folded().Height
	pruned, nameless, headless := s.pruned.Load(), s.nameless.Load(), s.headless.Load()
	files, err := s.freeFiles(max(done.Values, s.punched), pruned)
	done.Files = max(done.Files, files)
	if s.freed.Store(new(done)); err != nil { // some files may be gone, whatever fails
		return err
	}
	s.punched = pruned
	err = errors.Join(s.values.free(done.Values, pruned, written), s.names.free(done.Names, nameless, written), s.blocks.free(done.Blocks, headless, written))
	err = errors.Join(err, s.beacons.free(done.Blocks, headless, written))
	if err == nil { // a fold may still write what is pruned already
		s.freed.Store(&freed{min(pruned, written), min(nameless, written), min(headless, written), done.Files})
	}
	return err
}

// freeFiles frees the large batches of the blocks after one and up to another. It returns the newest file that was in use then.
func (s *Store) freeFiles(after, last uint64) (newest uint64, err error) {
	if after >= last || s.files.newest() == 0 {
		return 0, nil
	}
	if got, err := s.readAt(blockKey, last); err == nil { // otherwise a later block tells
		if newest, err = s.files.keepOnly(decodeBlock(got.data).inUse); err != nil {
			return newest, err
		}
	}
	for _, e := range s.recent.from([]byte{valuePlaceKey}, func() {}) {
		if h := number(e.key, 0); h > after && h <= last {
			err = errors.Join(err, s.punch(stored{place: decodePlace(e.value)}))
		}
	}
	for h := s.skipped().after(after); h <= min(last, s.folded().Height) && err == nil; h = s.skipped().after(h) {
		list, broken := s.directory(h, s.values.peek)
		err = unlessDamaged(broken)
		for _, b := range list {
			if b.file > 0 && !s.IsPending(b.digest) && !s.sharesPlace(b) {
				err = errors.Join(err, s.punch(b))
			}
		}
		err = cmp.Or(err, s.calls.closing()) // the next start frees what sharesPlace could not tell
	}
	return newest, err
}

// recallFreed finds out which batch files were deleted since the last fold, so that nobody misses them.
func (s *Store) recallFreed() error {
	done, pruned := *s.freed.Load(), s.pruned.Load()
	if done.Values >= pruned {
		return nil
	}
	inUse := sync.OnceValue(func() []uint64 { return s.filesInUseFrom(pruned) })
	for n := s.files.newest(); n > max(done.Files, 1); n-- {
		if !isThere(s.dir, fileName(n-1)) && n <= slices.Max(inUse()) && !slices.Contains(inUse(), n-1) {
			done.Files = n
		}
	}
	s.freed.Store(&done)
	return nil
}

// filesInUseFrom returns the batch files of the first block from a height on that names any. Pruning up to that height has deleted
// neither these nor newer ones. A block that was filled in names none.
func (s *Store) filesInUseFrom(height uint64) []uint64 {
	for h := height; h <= s.Height(); h = s.skipped().after(h) {
		got, _ := s.readAt(blockKey, h)
		if inUse := decodeBlock(got.data).inUse; len(inUse) > 0 {
			return inUse
		}
	}
	return []uint64{s.files.newest()}
}

// punch frees the whole pages of a batch.
func (s *Store) punch(b stored) error {
	name, end := fileName(b.file), wholePage(b.at+int64(b.size))
	if b.at == 0 {
		return nil // it is not in a file yet
	}
	if b.file == 0 {
		name, b.at, end = s.values.fileName(segmentOf(b.height)), b.at+frameHead, b.at+frameHead+int64(b.size)
	}
	f, err := s.open(name, os.O_WRONLY)
	if err != nil {
		return unlessDamaged(err)
	}
	return errors.Join(f.punch(b.at, end), f.Close())
}

// freeDropped frees batches that were dropped on their own. Small ones share their pages. So it also raises the mark over the
// blocks that have lost all their batches in this way.
func (s *Store) freeDropped() (err error) {
	list, last := s.dropped.take(), uint64(0)
	for _, b := range list {
		last, err = max(last, b.height), errors.Join(err, s.punch(b))
	}
	if last == 0 || err != nil {
		return err
	}
	var w write
	pruned := s.pruned.Load()
	for h := s.skipped().after(pruned); h <= s.Height(); h = s.skipped().after(h) {
		got, err := s.readAt(blockKey, h)
		taken := decodeBlock(got.data).taken
		if err != nil || slices.ContainsFunc(taken, func(d bft.Hash) bool { return !s.has(takenOf(d)) }) || s.unconverted(h) != nil {
			break
		}
		for _, d := range taken {
			w.remove(takenOf(d))
			pruned = h
		}
	}
	if len(w.entries) == 0 {
		return nil
	}
	w.mark(prunedName, pruned)
	return s.write(&w)
}
