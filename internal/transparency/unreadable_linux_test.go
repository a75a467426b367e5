package transparency

import (
	"io/fs"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"testing"
	"time"
)

// A process cannot read the first page of its own memory, and gets the error of a bad sector.
func TestAnUnreadableFile(t *testing.T) {
	for _, name := range []string{"tlog/signed", "www/checkpoint", "www/policy", "www/tile/entries/001", "www/tile/entries/002.p/88"} {
		t.Run(name, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				m, _, files := w.alone()
				w.check(w.stop(m))
				if w.lose(m, name); name == "www/tile/entries/001" {
					w.lose(m, "tlog") // so the writer meets it
				}
				w.check(os.Symlink("/proc/self/mem", filepath.Join(filepath.Dir(m.conf.Tiles), name)))
				w.start(m)
				w.decide(1)
				w.expect(3*time.Second, "m0", m)
				w.serves(m, files)
			})
		})
	}
}

// badPage cannot be read, or written in part, until its first page is written whole.
type badPage struct {
	file
	mended atomic.Bool
}

func (b *badPage) ReadAt(data []byte, at int64) (int, error) {
	if !b.mended.Load() {
		return 0, &fs.PathError{Op: "read", Path: b.Name(), Err: syscall.EIO}
	}
	return b.file.ReadAt(data, at)
}

func (b *badPage) WriteAt(data []byte, at int64) (int, error) {
	if !b.mended.Load() && (at > 0 || len(data) < os.Getpagesize()) {
		return 0, &fs.PathError{Op: "write", Path: b.Name(), Err: syscall.EIO}
	}
	b.mended.Store(true)
	return b.file.WriteAt(data, at)
}

func TestAnUnreadablePageOfTheSizes(t *testing.T) {
	for meets, values := range map[string]int{"a reader": 0, "the builder": 1} {
		t.Run(meets, func(t *testing.T) {
			simulate(t, 1, func(w *world) {
				m, _, files := w.alone()
				s := m.log.state.sizes
				w.check(os.WriteFile(s.Name(), make([]byte, len(files["tlog/sizes"])), 0o600))
				s.mu.Lock()
				s.file = &badPage{file: s.file}
				if s.mu.Unlock(); values > 0 {
					w.decide(values)
					w.expect(3*time.Second, "m0", m)
				}
				w.serves(m, files)
			})
		})
	}
}

// Pruning waits for the first signature, which must need no room.
func TestAStartWritesNoState(t *testing.T) {
	simulate(t, 1, func(w *world) {
		m, _, _ := w.alone()
		w.check(w.stop(m))
		path := filepath.Join(m.conf.State, signedFile)
		before := must(os.Stat(path))
		if w.start(m); m.log.Height() != 5 || !os.SameFile(before, must(os.Stat(path))) {
			w.Errorf("%s is written again, or block %d is the last that is signed", path, m.log.Height())
		}
	})
}
