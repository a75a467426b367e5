package store

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/system"
)

// A store of [badgerFormat] is converted in place. [Open] moves its files into a directory of their own, and copies the records
// that are not part of the log. That takes seconds. [Store.Run] then copies the log, oldest first, and deletes each old file
// as soon as nothing in it is needed. Meanwhile reads look in both places. The name of that directory says how far Open has come:
//
//	format8.moving  some files are still outside
//	format8.new     the new store is not complete, and the next Open makes it anew
//	format8         the new store counts, and has the [progress]
const (
	badgerFormat = 8
	oldDir       = "format8"
	movingSuffix = ".moving"
	stagedSuffix = ".new"
	progressName = "\x00conversion"
	// inOldStore is the size of a [stored] batch that is not converted.
	inOldStore = -1
	// newStoreInodes must be free for a conversion to begin.
	newStoreInodes = 32
)

func isThere(path ...string) bool {
	_, err := os.Lstat(filepath.Join(path...))
	return !errors.Is(err, fs.ErrNotExist)
}

// isOld reports whether an existing store is in an earlier format, or has only begun to leave it.
func isOld(dir string) bool {
	if isThere(dir, oldDir+movingSuffix) || isThere(dir, oldDir+stagedSuffix) {
		return true
	}
	return !isThere(dir, headFile) && (!isThere(dir, formatFile) || isThere(dir, oldMarkFile))
}

// beginConversion makes the new store, and opens its files. It changes nothing in an old one that it refuses.
func (s *Store) beginConversion() error {
	moving, staged := filepath.Join(s.dir, oldDir+movingSuffix), filepath.Join(s.dir, oldDir+stagedSuffix)
	var steps []func() error
	if !isThere(moving) && !isThere(staged) {
		old, err := s.options.openOld(s.dir)
		if old.close(); err != nil {
			return err
		}
		if err := cmp.Or(checkFreeSpace(s.dir, tidyRoom+2*old.ownBytes), system.CheckInodes(s.dir, newStoreInodes)); err != nil {
			return err
		}
		s.options.Log.Info("converting the store to format 9, which earlier releases cannot open")
		steps = append(steps, func() error { return os.Mkdir(moving, 0o700) })
	}
	if !isThere(staged) {
		steps = append(steps,
			func() error { return writeFormat(s.dir, format) },
			func() error { return s.moveOld(moving) },
			func() error { return moveDir(moving, staged) })
	}
	for _, step := range append(steps,
		func() error { return removeOwn(s.dir, oldDir+stagedSuffix) },
		func() error { return s.takeOver(staged) },
		func() error { return moveDir(staged, filepath.Join(s.dir, oldDir)) },
	) {
		err := s.options.beforeWrite()
		if err == nil {
			err = step()
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// moveOld moves the files of the old store into a directory.
func (s *Store) moveOld(to string) error {
	entries, err := os.ReadDir(s.dir)
	for _, e := range entries {
		if name := e.Name(); err == nil && name != filepath.Base(to) && (ownsFile(name) || name == "LOCK" || filepath.Ext(name) == ".damaged") {
			if err = s.options.beforeWrite(); err == nil {
				err = os.Rename(filepath.Join(s.dir, name), filepath.Join(to, name))
			}
		}
	}
	return errors.Join(err, system.SyncDir(to), system.SyncDir(s.dir))
}

// takeOver makes a store that goes on where an old one is.
func (s *Store) takeOver(dir string) error {
	old, err := s.options.openOld(dir)
	if err != nil {
		return err
	}
	defer old.close()
	if err := s.createAndOpen(head{Writes: old.writes, Height: old.Height, Certified: old.certified}); err != nil {
		return err
	}
	if err := s.importOwn(old); err != nil {
		return err
	}
	s.salvaged = old.flawed.Load()
	return s.setProgress(old.progress)
}

func (s *Store) setProgress(p progress) error {
	var w write
	data, _ := binary.Append(nil, binary.BigEndian, p) // it has a fixed size
	w.set(namedKey(progressName), data)
	return s.write(&w)
}

// loadOld opens what is left of the old store.
func (s *Store) loadOld() error {
	data, err := s.get(namedKey(progressName))
	if errors.Is(err, ErrNotFound) {
		if !s.readOnly {
			_ = os.RemoveAll(filepath.Join(s.dir, oldDir)) // a crash may have left it
		}
		return nil
	}
	var p progress
	if err == nil {
		_, err = binary.Decode(data, binary.BigEndian, &p)
	}
	if err != nil {
		return err
	}
	old, err := reopenOld(cmp.Or(s.options.reads, filepath.Join(s.dir, oldDir)), p)
	if err == nil {
		s.old.Store(old)
	}
	return err
}

// unconverted returns the old store if a block is only there.
func (s *Store) unconverted(height uint64) *oldStore {
	if old := s.old.Load(); old != nil && height > old.done.Load() && height <= old.Height {
		return old
	}
	return nil
}

// readOld reads a batch that was not converted a moment ago.
func (s *Store) readOld(d bft.Hash) ([]byte, error) {
	if old := s.old.Load(); old != nil {
		if data, err := old.get(digestKey(d)); !errors.Is(err, ErrNotFound) {
			return data, err
		}
	}
	return nil, damaged(oldDir, "it has lost a record")
}

// convert copies the log until that is done or ctx ends. It rests as long as it works, and waits while the disk is full.
func (s *Store) convert(ctx context.Context) {
	old := s.old.Load()
	if old == nil {
		return
	}
	c := s.newConverter()
	lines := pace.Throttle[bool]{Period: time.Minute}
	for s.old.Load() != nil && s.Err() == nil && s.calls.closing() == nil && ctx.Err() == nil {
		began := time.Now()
		err := s.calls.do(c.next)
		rest := time.Since(began)
		if due, _ := lines.Allow(err == nil, time.Now()); due && err == nil && c.Done < old.Height {
			s.options.Log.Info("converting the store", "blocks", c.Done, "of", old.Height)
		} else if due {
			s.warn("the conversion waits", err)
		}
		if err != nil {
			rest = time.Second
		}
		_ = pace.Sleep(ctx, rest)
	}
}

// converter does the steps of a conversion.
type converter struct {
	*Store
	from *oldStore
	progress
	needs map[string]int // by old file: how many of its records are not converted; nil: they are not counted yet
}

func (s *Store) newConverter() *converter {
	old := s.old.Load()
	return &converter{Store: s, from: old, progress: old.progress}
}

func (c *converter) next() error {
	if c.needs == nil {
		if err := c.count(); err != nil {
			return err
		}
	}
	c.keeping.Lock()
	defer pace.Wake(c.upkeep)
	defer c.keeping.Unlock()
	if err := c.from.dropFiles(c.needs, c.options.beforeWrite); err != nil {
		return err
	}
	// It must not make the node halt. But pruned blocks take little room, and free much.
	room := c.options.MinFree + c.options.MinFree/4 + 2*stepBytes
	if c.Done < c.pruned.Load() || c.Done == c.progress.Height {
		room = stepBytes
	}
	if err := checkFreeSpace(c.dir, room); err != nil {
		return err
	}
	if c.Done == c.progress.Height {
		return c.finish()
	}
	next, settled, err := c.importBlocks(c.from, c.progress)
	if err == nil {
		err = c.write(&write{fold: true}) // so that the head knows of the index
	}
	if err == nil {
		err = c.setProgress(next)
	}
	if err != nil {
		c.needs = nil // a part of the step may be settled
		return err
	}
	c.from.done.Store(next.Done)
	for h := c.Done + 1; h <= next.Done; h++ {
		c.release(c.from.keysOf(h)...)
	}
	for d := range settled {
		c.release(digestKey(d), placeOf(d), takenOf(d))
	}
	c.progress = next
	return nil
}

// count finds out which files have how many records that are still needed. Those that remove others count too.
func (c *converter) count() error {
	needs := map[string]int{}
	for _, family := range []byte{blockKey, certificateKey, namesKey, oldNamesPlaceKey, batchKey, placeKey, takenKey} {
		for e := range c.from.entries([]byte{family}, true) {
			done, err := true, c.calls.closing()
			if len(e.key) == len(digestKey(bft.Hash{})) && err == nil {
				done, err = c.settled(digestIn(e.key))
			} else if len(e.key) >= len(numberKey(family, 0)) {
				done = number(e.key, 0) <= c.Done
			}
			if err != nil {
				return err
			}
			for _, name := range e.files() {
				if !done {
					needs[name]++
				}
			}
		}
	}
	c.needs = needs
	return nil
}

func (c *converter) release(keys ...[]byte) {
	for _, key := range keys {
		if e, there := c.from.find(key); there {
			for _, name := range e.files() {
				c.needs[name]--
			}
		}
	}
}

func (c *converter) finish() error {
	if err := c.importRest(c.from); err != nil {
		return err
	}
	var w write
	w.remove(namedKey(progressName))
	if err := c.write(&w); err != nil {
		return err
	}
	c.old.Store(nil)
	c.from.close()
	c.options.Log.Info("the store is converted", "blocks", c.Done)
	return os.RemoveAll(c.from.dir)
}
