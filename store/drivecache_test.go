package store

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/dgraph-io/badger/v4"
)

// medium has what a drive keeps in a power cut, if only a full sync takes a file there, as on macOS.
type medium struct {
	mu    sync.Mutex
	files map[string][]byte
}

func (m *medium) fullSync(f *os.File) (err error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.files[f.Name()], err = os.ReadFile(f.Name())
	return err
}

// lacks returns a log whose content is not on the medium, or "".
func (m *medium) lacks(t *testing.T, dir string, patterns ...string) string {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, pattern := range patterns {
		paths, _ := filepath.Glob(filepath.Join(dir, pattern))
		for _, path := range paths {
			data, err := os.ReadFile(path)
			if err != nil {
				t.Error(err)
			}
			if !bytes.Equal(data, m.files[path]) {
				return filepath.Base(path)
			}
		}
	}
	return ""
}

// When a write returns, all logs are on the medium, also if one has gone on in a new file.
func TestWritesPassTheDriveCache(t *testing.T) {
	dir, m := t.TempDir(), &medium{files: map[string][]byte{}}
	s := open(t, dir, Options{fullSync: m.fullSync, tune: func(o *badger.Options) { o.ValueLogFileSize = 1 << 20 }})
	for n, size := range []int{100, maxRedo + 1, 100, 600 << 10, 600 << 10, 100, maxRedo + 1} {
		var w write
		w.set(namedKey("vote"), bytes.Repeat([]byte{byte(n + 1)}, size))
		if err := s.write(&w); err != nil {
			t.Fatal(err)
		}
		if name := m.lacks(t, dir, redoFile, "*.vlog", "*.mem"); name != "" {
			t.Errorf("after write %d, of %d bytes, a power cut would change %s", n, size, name)
		}
	}
	if newest, err := newestValues(dir); newest < 2 {
		t.Errorf("the value log has one file: %v", err)
	}
}

// Values are on the medium before the write-ahead log has their places.
func TestValuesPassTheDriveCacheFirst(t *testing.T) {
	dir, m := t.TempDir(), &medium{files: map[string][]byte{}}
	var watching, first atomic.Bool
	s := open(t, dir, Options{tune: func(o *badger.Options) { o.ValueLogFileSize = 1 << 20 }, fullSync: func(f *os.File) error {
		err := m.fullSync(f)
		if watching.Swap(false) {
			first.Store(m.lacks(t, dir, "*.vlog", "*.mem") == "")
		}
		return err
	}})
	var w write
	w.set(namedKey("vote"), bytes.Repeat([]byte{1}, maxRedo+1))
	watching.Store(true)
	if err := s.write(&w); err != nil || !first.Load() {
		t.Errorf("the value log was not flushed before the write-ahead log changed: %v", err)
	}
}

func TestAFailedFullSyncFailsTheStore(t *testing.T) {
	for extension, size := range map[string]int{"": 100, ".vlog": maxRedo + 1, ".mem": maxRedo + 1} {
		var broken atomic.Bool
		s := open(t, t.TempDir(), Options{fullSync: func(f *os.File) error {
			if filepath.Ext(f.Name()) == extension && broken.Swap(false) {
				return syscall.EIO
			}
			return nil
		}})
		var w write
		w.set(namedKey("vote"), make([]byte, size))
		broken.Store(true)
		if err := s.write(&w); !errors.Is(err, ErrFailed) || !errors.Is(err, syscall.EIO) {
			t.Errorf("%q: %v", extension, err)
		}
	}
}
