package store

import (
	"os"
	"slices"

	"abad/internal/pace"
)

// drop records that batches have lost their records.
func (f *files) drop(gone []place) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, p := range gone {
		f.live[p.file]--
	}
	f.dropped = append(f.dropped, gone...)
}

// reapAtOnce is how many places are freed before the upkeep looks whether it has to end. A
// hole can take a millisecond.
const reapAtOnce = 512

// reap frees the disk space of dropped batches. It waits for the readers that may have
// found a record before it was deleted. Nobody waits while the disk works.
func (s *Store) reap() error {
	f := s.files
	gone := f.take()
	if !s.outlastReaders() {
		f.giveBack(gone)
		return nil
	}
	for i, p := range gone {
		if err := f.free(p); err != nil {
			f.giveBack(gone[i:])
			return err
		}
	}
	if len(gone) >= reapAtOnce {
		pace.Wake(s.upkeep)
	}
	return nil
}

// take returns places to free, and forgets them. A file without batches is a place without
// a size.
func (f *files) take() (gone []place) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for number, batches := range f.live {
		if batches > 0 || number == f.writing {
			continue
		}
		gone = append(gone, place{file: number})
		delete(f.live, number)
		f.dropped = slices.DeleteFunc(f.dropped, func(p place) bool { return p.file == number })
	}
	n := min(len(f.dropped), reapAtOnce)
	gone = append(gone, f.dropped[:n]...)
	f.dropped = slices.Clone(f.dropped[n:])
	return gone
}

func (f *files) free(p place) error {
	if p.size == 0 {
		return os.Remove(f.path(p.file))
	}
	return f.punch(f.path(p.file), p.at, int64(p.size))
}

// giveBack keeps places for the next time.
func (f *files) giveBack(gone []place) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, p := range gone {
		if p.size == 0 {
			f.live[p.file] = 0
		} else {
			f.dropped = append(f.dropped, p)
		}
	}
}
