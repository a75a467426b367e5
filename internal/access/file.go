package access

import (
	"os"
	"slices"
	"sync"
)

// File is a value that is read from files, and read again when one of them changes. It
// is safe for concurrent use.
type File[T any] struct {
	paths  []string
	read   func() (T, error)
	report func(error)

	mu    sync.Mutex
	value T
	seen  []os.FileInfo // nil for a file that does not exist
}

// Open reads the value for the first time, and returns the error of read. After each
// later change, report gets the error of read, or nil. After an error the old value
// remains.
func Open[T any](read func() (T, error), report func(error), paths ...string) (*File[T], error) {
	f := &File[T]{paths: paths, read: read, report: report}
	f.seen = f.refresh() // before reading, so that a change in between is noticed
	var err error
	f.value, err = read()
	return f, err
}

// Get returns the latest value. It looks at the files each time: that costs little compared with
// a request, and a script uses a token as soon as it has made it.
func (f *File[T]) Get() T {
	f.mu.Lock()
	defer f.mu.Unlock()
	if now := f.refresh(); !slices.EqualFunc(now, f.seen, same) {
		f.seen = now // even if it cannot be read, so that the error is reported only once
		value, err := f.read()
		if err == nil {
			f.value = value
		}
		f.report(err)
	}
	return f.value
}

func (f *File[T]) refresh() []os.FileInfo {
	infos := make([]os.FileInfo, len(f.paths))
	for i, path := range f.paths {
		if info, err := os.Stat(path); err == nil {
			infos[i] = info
		}
	}
	return infos
}

// same reports whether a file is unchanged.
func same(a, b os.FileInfo) bool {
	if a == nil || b == nil {
		return a == nil && b == nil
	}
	return os.SameFile(a, b) && a.Size() == b.Size() && a.Mode() == b.Mode() && a.ModTime().Equal(b.ModTime())
}
