package app

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"math"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/syndtr/goleveldb/leveldb/storage"

	"abad/bft"
	"abad/client"
	"abad/internal/testing/tier"
)

// badDisk has a quota, and a file that cannot be read.
type badDisk struct {
	room       atomic.Int64
	unreadable atomic.Value // the name
}

func newBadDisk(t *testing.T) *badDisk {
	d, before := new(badDisk), openStorage
	d.room.Store(math.MaxInt64)
	t.Cleanup(func() { openStorage = before })
	openStorage = func(dir string, readOnly bool) (storage.Storage, error) {
		s, err := before(dir, readOnly)
		if err != nil {
			return nil, err
		}
		return badFiles{s, d}, nil
	}
	return d
}

type badFiles struct {
	storage.Storage
	disk *badDisk
}

type badReader struct {
	storage.Reader
	disk *badDisk
	name string
}

type badWriter struct {
	storage.Writer
	disk *badDisk
	name string
}

func (f badFiles) Open(fd storage.FileDesc) (storage.Reader, error) {
	r, err := f.Storage.Open(fd)
	return badReader{r, f.disk, fd.String()}, err
}

func (f badFiles) Create(fd storage.FileDesc) (storage.Writer, error) {
	w, err := f.Storage.Create(fd)
	return badWriter{w, f.disk, fd.String()}, err
}

func (r badReader) read(read func() (int, error)) (int, error) {
	if r.disk.unreadable.Load() == r.name {
		return 0, &fs.PathError{Op: "read", Path: r.name, Err: syscall.EIO}
	}
	return read()
}

func (r badReader) Read(into []byte) (int, error) {
	return r.read(func() (int, error) { return r.Reader.Read(into) })
}

func (r badReader) ReadAt(into []byte, at int64) (int, error) {
	return r.read(func() (int, error) { return r.Reader.ReadAt(into, at) })
}

func (w badWriter) Write(data []byte) (int, error) {
	if left := w.disk.room.Add(-int64(len(data))); left < 0 {
		n, _ := w.Writer.Write(data[:max(0, int64(len(data))+left)])
		return n, &fs.PathError{Op: "write", Path: w.name, Err: syscall.EDQUOT}
	}
	return w.Writer.Write(data)
}

// A file that cannot be read is named, and the host repairs its state.
func TestAnUnreadableFile(t *testing.T) {
	s := newSpecimen(t)
	for path := range s.files {
		name := filepath.Base(path)
		if strings.HasPrefix(name, "CURRENT") || name == "LOG" { // the library reads these itself: see package disks
			continue
		}
		t.Run(name, func(t *testing.T) {
			dir, disk := s.copy(t), newBadDisk(t)
			disk.unreadable.Store(name)
			var log bytes.Buffer
			m, err := Open(tally{}, Config{Name: "tally", Dir: dir, Log: slog.New(slog.NewTextHandler(&log, nil))})
			if filepath.Ext(name) == ".log" {
				if check(t, err); m.Height() != 128 {
					t.Errorf("it is at block %d", m.Height())
				}
				check(t, m.Close())
			} else if !errors.Is(err, ErrDamaged) {
				t.Fatal(err)
			}
			if said := fmt.Sprint(err, &log); !strings.Contains(said, name) {
				t.Errorf("the file is not named: %s", said)
			}
			disk.unreadable.Store("")
			s.heals(t, dir)
		})
	}
}

// Wherever the room ends, in a start, a conversion or a block, the error says so, and nothing is damaged.
func TestAQuota(t *testing.T) {
	for name, s := range map[string]*specimen{"this release": newSpecimen(t), "badger": oldSpecimen(t, true), "new": {}} {
		t.Run(name, func(t *testing.T) {
			tier.Slow(t)
			disk := newBadDisk(t)
			for room, full := int64(0), true; full; room += 40 + room/3 {
				conf := Config{Name: "tally", Dir: s.copy(t), Log: slog.New(slog.DiscardHandler)}
				disk.room.Store(room)
				m, err := Open(tally{}, conf)
				if err == nil {
					err = errors.Join(applyAll(t, m, crowdedLog), m.Close())
				}
				if full = err != nil; full && (!errors.Is(err, ErrFull) || errors.Is(err, ErrDamaged)) {
					t.Fatalf("with %d bytes: %v", room, err)
				}
				disk.room.Store(math.MaxInt64)
				if m = open(t, tally{}, conf); s.files != nil && m.Height() < 129 || len(m.db.lost) > 0 {
					t.Fatalf("after %d bytes it is at block %d, and has lost %v", room, m.Height(), m.db.lost)
				}
				check(t, errors.Join(applyAll(t, m, crowdedLog), m.Close()))
			}
		})
	}
}

func TestAQuotaDuringARestore(t *testing.T) {
	var snapshot bytes.Buffer
	m := open(t, tally{}, Config{})
	check(t, errors.Join(applyAll(t, m, crowdedLog), m.Snapshot(&snapshot)))
	disk := newBadDisk(t)
	m = open(t, tally{}, Config{Dir: t.TempDir()})
	applyOne(t, m, 1, "alice", `{"Add":1}`)
	disk.room.Store(0)
	if err := m.Restore(&snapshot, func(uint64, bft.Hash) error { return nil }); !errors.Is(err, ErrFull) {
		t.Error(err)
	}
	check(t, m.Close())
	disk.room.Store(math.MaxInt64)
	if m = open(t, tally{}, m.config); m.Height() != 0 {
		t.Errorf("it is at block %d", m.Height())
	}
}

// The length in a footer has no checksum.
func TestAWrongFooter(t *testing.T) {
	s := newSpecimen(t)
	for name, data := range s.files {
		if filepath.Ext(name) == ".ldb" {
			copy(data[len(data)-48:], binary.AppendUvarint([]byte{0}, 1<<30))
		}
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err := Open(tally{}, Config{Name: "tally", Dir: s.copy(t)})
	if runtime.ReadMemStats(&after); !errors.Is(err, ErrDamaged) || after.TotalAlloc-before.TotalAlloc >= 1<<30 {
		t.Errorf("%v, after allocating %d bytes", err, after.TotalAlloc-before.TotalAlloc)
	}
}

// A host that cannot rebuild its state says what was damaged, and where the rest is.
func TestDamageThatCannotBeRepaired(t *testing.T) {
	s := newSpecimen(t)
	delete(s.files, recordsDir+"/CURRENT")
	delete(s.files, recordsDir+"/CURRENT.bak")
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusGone)
		io.WriteString(w, `{"error":"pruned"}`)
	}))
	defer node.Close()
	dir := s.copy(t)
	h := must(NewHost(tally{}, Options{Name: "tally", Dir: dir, Node: client.Config{URL: node.URL}, Log: slog.New(slog.DiscardHandler)}))
	aside := filepath.Join(dir, damagedDir)
	if err := h.Run(t.Context()); err == nil || !strings.Contains(err.Error(), "CURRENT") || !strings.Contains(err.Error(), aside) {
		t.Error(err)
	}
	for name, data := range s.files {
		if !bytes.Equal(filesIn(aside)[name], data) {
			t.Errorf("%s is not kept", name)
		}
	}
}
