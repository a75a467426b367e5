package store

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
)

// hashes is an index from keys to numbers: from the digest of a batch to the blocks that took it, and from the name of a note to
// its place. It gives candidates, which the caller checks. New entries are in memory, and older ones in sorted runs. These are
// merged so that their number is logarithmic, and all are rebuilt from the segments if one is damaged.
type hashes struct {
	disk
	name   string                           // of its directory
	source func(func([]byte, uint64)) error // gives all entries again
	wanted func(number uint64) bool         // a merge drops the other entries
	stop   func() error                     // ends long work

	flushing sync.Mutex
	merging  sync.Mutex // held by the one who takes runs away

	mu    sync.RWMutex
	fresh map[uint64][]uint64 // numbers by hash
	runs  []*run              // oldest first
	held  heldRun
}

// heldRun stands in for the first runs, while one is damaged and no new one can be written.
type heldRun struct {
	pairs []pair // in order
	last  uint64 // the last flush that it has
}

const (
	// maxFresh is how many entries are worth a run.
	maxFresh = 1 << 13
	// quickMerge is the number of entries that a flush merges itself.
	quickMerge = 1 << 15
)

// hash is keyed, so nobody can choose keys that crowd a page.
func (x *hashes) hash(key []byte) uint64 {
	sum := sha256.Sum256(append(binary.BigEndian.AppendUint64(make([]byte, 0, 64), x.id), key...))
	return binary.BigEndian.Uint64(sum[:])
}

// load opens the runs, which must have all flushes up to one. If they do not, the first lookup rebuilds them.
func (x *hashes) load(flushes uint64) error {
	x.fresh = map[uint64][]uint64{}
	files, _ := os.ReadDir(filepath.Join(x.dir, x.name)) // what cannot be listed is missing
	var all []*run
	for _, f := range files {
		r := &run{}
		if _, err := fmt.Sscanf(f.Name(), runFormat, &r.first, &r.last, &r.entries); err == nil {
			all = append(all, r)
		}
	}
	slices.SortFunc(all, func(a, b *run) int { return cmp.Or(cmp.Compare(a.first, b.first), cmp.Compare(b.last, a.last)) })
	for _, r := range all {
		if r.first == x.flushes()+1 {
			if err := r.open(x.disk, x.name); err != nil {
				return err
			}
			x.runs = append(x.runs, r)
		}
	}
	for _, f := range files { // what a crash has left
		if !x.readOnly && !slices.ContainsFunc(x.runs, func(r *run) bool { return r.name() == f.Name() }) {
			_ = os.RemoveAll(filepath.Join(x.dir, x.name, f.Name()))
		}
	}
	if x.flushes() < flushes {
		x.runs = append(x.runs, &run{first: x.flushes() + 1, last: flushes, entries: 1, file: file{name: x.name}})
	}
	return nil
}

// flushes counts those that the runs have. The caller holds a lock.
func (x *hashes) flushes() uint64 {
	if len(x.runs) == 0 {
		return 0
	}
	return x.runs[len(x.runs)-1].last
}

func (x *hashes) snapshot() (runs []*run, flushes uint64, fresh int) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return slices.Clone(x.runs), x.flushes(), len(x.fresh)
}

func (x *hashes) add(key []byte, number uint64) {
	hash := x.hash(key)
	x.mu.Lock()
	defer x.mu.Unlock()
	if !slices.Contains(x.fresh[hash], number) {
		x.fresh[hash] = append(x.fresh[hash], number)
	}
}

// find returns the numbers that a key may have, the highest first.
func (x *hashes) find(key []byte) ([]uint64, error) {
	numbers, broken, err := x.search(x.hash(key))
	if errors.Is(err, ErrDamaged) {
		if err = x.rebuild(broken); err == nil {
			numbers, _, err = x.search(x.hash(key))
		}
	}
	slices.Sort(numbers)
	slices.Reverse(numbers)
	return slices.Compact(numbers), err
}

func (x *hashes) search(hash uint64) (numbers []uint64, broken *run, err error) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	numbers = slices.Clone(x.fresh[hash])
	at, _ := slices.BinarySearchFunc(x.held.pairs, pair{hash: hash}, pair.compare)
	for ; at < len(x.held.pairs) && x.held.pairs[at].hash == hash; at++ {
		numbers = append(numbers, x.held.pairs[at].number)
	}
	for _, r := range x.runs {
		if r.last <= x.held.last {
			continue
		}
		if numbers, err = r.search(numbers, hash); err != nil {
			return nil, r, err
		}
	}
	return numbers, nil, nil
}

// flush makes the entries in memory durable.
func (x *hashes) flush() error {
	x.flushing.Lock()
	defer x.flushing.Unlock()
	var pairs []pair
	x.mu.RLock()
	for hash, numbers := range x.fresh {
		for _, number := range numbers {
			pairs = append(pairs, pair{hash, number})
		}
	}
	r := &run{first: x.flushes() + 1, last: x.flushes() + 1}
	if x.mu.RUnlock(); len(pairs) == 0 {
		return nil
	}
	slices.SortFunc(pairs, pair.compare)
	if err := r.write(x, []*cursor{{pairs: pairs}}); err != nil {
		return err
	}
	x.mu.Lock()
	x.runs = append(x.runs, r)
	for _, p := range pairs {
		if x.fresh[p.hash] = slices.DeleteFunc(x.fresh[p.hash], func(n uint64) bool { return n == p.number }); len(x.fresh[p.hash]) == 0 {
			delete(x.fresh, p.hash)
		}
	}
	if x.mu.Unlock(); x.merging.TryLock() {
		defer x.merging.Unlock()
		_, _ = x.mergeOnce(quickMerge) // the next one tries again
	}
	return nil
}

// flushIfFull is for one who adds many entries at once.
func (x *hashes) flushIfFull() error {
	if _, _, fresh := x.snapshot(); fresh < 16*maxFresh {
		return nil
	}
	if err := x.flush(); err != nil {
		return err
	}
	return x.merge(1 << 62)
}

// merge merges the runs that are due, if they have at most so many entries.
func (x *hashes) merge(most int64) error {
	x.merging.Lock()
	broken, err := x.mergeOnce(most)
	if x.merging.Unlock(); broken != nil {
		return x.rebuild(broken)
	}
	return err
}

// mergeOnce merges the oldest run that is no larger than all later ones, with these.
func (x *hashes) mergeOnce(most int64) (broken *run, err error) {
	runs, _, _ := x.snapshot()
	var some []*run
	later := int64(0)
	for i, r := range slices.Backward(runs) {
		if i < len(runs)-1 && max(r.entries, 1) <= 2*later && r.entries+later <= most {
			some = runs[i:]
		}
		later += max(r.entries, 1)
	}
	if some == nil {
		return nil, nil
	}
	if err = x.replace(some, some); errors.Is(err, ErrDamaged) {
		return some[0], err
	}
	return nil, err
}

// replace replaces adjoining runs by one with the entries of others.
func (x *hashes) replace(old, from []*run) error {
	var cursors []*cursor
	for _, r := range from {
		cursors = append(cursors, &cursor{run: r})
	}
	merged := &run{first: old[0].first, last: old[len(old)-1].last}
	if err := merged.write(x, cursors); err != nil {
		return err
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	i := slices.Index(x.runs, old[0])
	x.runs = slices.Replace(x.runs, i, i+len(old), merged)
	for _, r := range old {
		if r.file.Close(); r.name() != merged.name() {
			_ = x.remove(x.name + "/" + r.name()) // or the next start does
		}
	}
	return nil
}

// rebuild replaces all runs, unless the broken one is gone by now. If it cannot write, it holds their entries in memory.
func (x *hashes) rebuild(broken *run) (err error) {
	x.merging.Lock()
	defer x.merging.Unlock()
	old, flushes, _ := x.snapshot()
	if !slices.Contains(old, broken) {
		return nil
	}
	if !x.readOnly {
		err = x.rewrite(old)
	}
	var held heldRun
	if x.readOnly || outOfSpace(err) {
		if broken.last <= x.held.last {
			return nil
		}
		held.last = flushes
		err = x.source(func(key []byte, number uint64) { held.pairs = append(held.pairs, pair{x.hash(key), number}) })
		slices.SortFunc(held.pairs, pair.compare)
	}
	if err != nil {
		return fmt.Errorf("rebuild %s: %w", x.name, err)
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	x.held = held
	return nil
}

// rewrite replaces runs by one with all entries of the source.
func (x *hashes) rewrite(old []*run) (err error) {
	scratch := x.scratch(x.name + "/scratch")
	defer scratch.discard()
	if err := os.MkdirAll(filepath.Join(x.dir, x.name), 0o700); err != nil {
		return err
	}
	unread := x.source(func(key []byte, number uint64) {
		if err == nil {
			scratch.add(key, number)
			err = scratch.flushIfFull()
		}
	})
	if err := errors.Join(err, unread, scratch.flush()); err != nil {
		return err
	}
	return x.replace(old, scratch.runs)
}

// scratch returns an empty index for a while.
func (x *hashes) scratch(name string) *hashes {
	other := &hashes{disk: disk{dir: x.dir, id: x.id}, name: name, stop: x.stop, fresh: map[uint64][]uint64{}}
	other.wanted = func(uint64) bool { return true }
	other.source = func(func([]byte, uint64)) error { return damaged(name, "it was damaged while in use") }
	return other
}

func (x *hashes) discard() {
	x.close()
	_ = os.RemoveAll(filepath.Join(x.dir, x.name))
}

// verify reads all runs, and calls rest now and then.
func (x *hashes) verify(rest func() error) error {
	runs, _, _ := x.snapshot()
	for _, r := range runs {
		for page := range r.pages() {
			if _, err := r.page(page); errors.Is(err, ErrDamaged) {
				return x.rebuild(r)
			} else if err != nil {
				break // it was merged meanwhile
			}
			if page%1024 == 1023 {
				if err := rest(); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (x *hashes) close() {
	for _, r := range x.runs {
		r.file.Close()
	}
}
