package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/dgraph-io/badger/v4"

	"abad/bft"
)

func TestDroppedBatchesGiveTheirRoomBack(t *testing.T) {
	t.Run("small", func(t *testing.T) { droppedBatchesGiveTheirRoomBack(t, LargeBatch-1) })
	t.Run("large", func(t *testing.T) { droppedBatchesGiveTheirRoomBack(t, LargeBatch) })
}

func droppedBatchesGiveTheirRoomBack(t *testing.T, size int) {
	s, kept, dropped := withGarbage(t, size)
	before, err := s.Size()
	if err != nil || before < int64(128*size) {
		t.Fatalf("%d bytes before, %v", before, err)
	}
	s.maintain(context.Background())
	if after, err := s.Size(); err != nil || after > before/2 {
		t.Errorf("%d bytes of %d are left, %v", after, before, err)
	}
	for _, d := range kept {
		if _, err := s.Batch(d); err != nil {
			t.Error(err)
		}
	}
	s.Close()
	s = open(t, s.dir, Options{tune: byHand})
	for _, d := range dropped {
		if has, err := s.HasBatch(d); has || err != nil {
			t.Errorf("a dropped batch is back: %v", err)
		}
	}
}

// byHand makes small files. Flatten replaces time and traffic.
func byHand(o *badger.Options) {
	small(o)
	o.NumCompactors = 0
}

// withGarbage returns a store that has dropped 7 of 8 batches, and knows how much garbage that is.
func withGarbage(t *testing.T, size int) (s *Store, kept, dropped []bft.Hash) {
	t.Helper()
	return addGarbage(t, open(t, t.TempDir(), Options{tune: byHand}), size)
}

func addGarbage(t *testing.T, s *Store, size int) (_ *Store, kept, dropped []bft.Hash) {
	t.Helper()
	for n := range 128 {
		d := putBatch(t, s, n, size)
		if n%8 == 0 {
			kept = append(kept, d)
		} else {
			dropped = append(dropped, d)
		}
	}
	for _, d := range dropped {
		if err := s.DropBatch(d); err != nil {
			t.Fatal(err)
		}
	}
	for range 2 { // each opening makes one table of what was written before
		s.Close()
		s = open(t, s.dir, Options{tune: byHand})
		if err := s.SetMeta("m", nil); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.db.Flatten(1); err != nil {
		t.Fatal(err)
	}
	return s, kept, dropped
}

// Between finding a batch and reading it, the value log file that it was in can be collected. The file
// stays until the reader has left.
func TestReadersKeepTheirFiles(t *testing.T) {
	s, kept, _ := withGarbage(t, LargeBatch-1)
	logs := func() int {
		list, err := filepath.Glob(filepath.Join(s.dir, "*.vlog"))
		if err != nil {
			t.Fatal(err)
		}
		return len(list)
	}
	before, collected := logs(), 0
	_, want := payload(0, LargeBatch-1)
	err := s.findBatch(kept[0], func(r record, _ bool) error {
		for s.collectGarbage() {
			collected++
		}
		return r.value(func(data []byte) error {
			if !bytes.Equal(data, want) {
				t.Errorf("%d bytes, and not the right ones", len(data))
			}
			return nil
		})
	})
	if err != nil || s.Err() != nil || collected == 0 {
		t.Fatalf("%d files collected, %v, store: %v", collected, err, s.Err())
	}
	s.maintain(context.Background())
	if after := logs(); after > before-collected/2 { // the rest of the data has moved to new ones
		t.Errorf("%d files of %d are left, and %d were collected", after, before, collected)
	}
}

func TestRunEndsWithItsContextAndWithTheStore(t *testing.T) {
	s := open(t, t.TempDir(), Options{})
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if err := s.Run(ctx); err != nil {
		t.Errorf("cancelled: %v", err)
	}
	broken := errors.New("broken")
	s.failure.set(broken)
	if err := s.Run(context.Background()); !errors.Is(err, broken) {
		t.Errorf("failed: %v", err)
	}
}

func TestWrittenFilesLeaveResidentMemory(t *testing.T) {
	if _, err := os.Stat("/proc/self/smaps"); err != nil {
		return // other systems do not measure it, and have nothing to do
	}
	dir := t.TempDir()
	s := open(t, dir, Options{tune: small})
	for n := range 40 {
		if err := s.SetMeta(fmt.Sprint(n), bytes.Repeat([]byte{byte(n)}, 512<<10)); err != nil {
			t.Fatal(err)
		}
	}
	before := residentLogs(t, dir)
	s.maintain(context.Background())
	after := residentLogs(t, dir)
	if before < 10<<10 || after > 4<<10 { // the system may have taken some back itself
		t.Errorf("%d KiB of value log resident before, %d after", before, after)
	}
	for n := range 40 {
		if got, err := s.Meta(fmt.Sprint(n)); err != nil || !bytes.Equal(got, bytes.Repeat([]byte{byte(n)}, 512<<10)) {
			t.Fatalf("record %d: %v", n, err)
		}
	}
}

// residentLogs returns how many KiB of the value log files in dir are mapped and
// resident.
func residentLogs(t *testing.T, dir string) (kib int) {
	t.Helper()
	data, err := os.ReadFile("/proc/self/smaps")
	if err != nil {
		t.Fatal(err)
	}
	ours := false
	for line := range strings.Lines(string(data)) {
		fields := strings.Fields(line)
		if !strings.HasSuffix(fields[0], ":") {
			last := fields[len(fields)-1]
			ours = filepath.Dir(last) == dir && strings.HasSuffix(last, ".vlog")
		} else if ours && fields[0] == "Rss:" {
			n, err := strconv.Atoi(fields[1])
			if err != nil {
				t.Fatal(err)
			}
			kib += n
		}
	}
	return kib
}

func TestManyAtOnce(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir, Options{tune: small})
	ctx, cancel := context.WithCancel(context.Background())
	var run, all sync.WaitGroup
	run.Go(func() {
		if err := s.Run(ctx); err != nil {
			t.Error(err)
		}
	})
	const writers, each = 4, 30
	for w := range writers {
		all.Go(func() {
			for i := range each {
				n := w*each + i
				d, data := payload(n, 100+n%3*9000)
				if err := s.PutBatch(d, bft.ID(w), data); err != nil {
					t.Error(err)
				}
				if has, err := s.HasBatch(d); !has || err != nil {
					t.Errorf("batch %d: %v", n, err)
				}
				if err := s.Append([]Record{{uint64(w), []byte{byte(i)}}}); err != nil {
					t.Error(err)
				}
				if err := s.Trim(uint64(0)); err != nil {
					t.Error(err)
				}
			}
		})
	}
	all.Go(func() {
		for h := uint64(1); h <= each; h++ {
			if err := s.PutBlock(h, []byte("r"), make([]byte, 160), nil); err != nil {
				t.Error(err)
			}
			s.maintain(ctx)
		}
	})
	all.Wait()
	cancel()
	run.Wait()
	s.Close()
	s = open(t, dir, Options{tune: small})
	if got := len(pendingDigests(s)); got != writers*each {
		t.Errorf("%d batches", got)
	}
	for w := uint64(1); w < writers; w++ {
		got := journalOf(t, s, w)
		for i := range got {
			if got[i] != string([]byte{byte(i)}) {
				t.Fatalf("journal %d: record %d is %q", w, i, got[i])
			}
		}
		if len(got) != each {
			t.Errorf("journal %d: %d records", w, len(got))
		}
	}
	if s.Height() != each {
		t.Errorf("height %d", s.Height())
	}
}

// A store without its files would take everything, and forget it at the end of the process.
func TestFilesThatVanish(t *testing.T) {
	for name, vanish := range map[string]func(dir string) error{
		"deleted": os.RemoveAll,
		"moved":   func(dir string) error { return os.Rename(dir, dir+".old") },
		"emptied": func(dir string) error {
			entries, err := os.ReadDir(dir)
			for _, e := range entries {
				err = errors.Join(err, os.RemoveAll(filepath.Join(dir, e.Name())))
			}
			return err
		},
		"replaced": func(dir string) error {
			err := os.Rename(dir, dir+".old")
			other, opening := Open(dir, Options{})
			return errors.Join(err, opening, other.SetMeta("m", []byte("other")), other.Close())
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "data")
			var s *Store
			for range 3 { // it is older than the one that replaces it
				if s != nil {
					s.Close()
				}
				s = open(t, dir, Options{})
				if err := s.SetMeta("m", []byte("mine")); err != nil {
					t.Fatal(err)
				}
			}
			s.maintain(context.Background())
			if err := vanish(dir); err != nil {
				t.Fatal(err)
			}
			s.maintain(context.Background())
			if err := s.SetMeta("m", nil); !errors.Is(err, ErrFailed) {
				t.Errorf("a write afterwards: %v", err)
			}
			if err := s.Close(); err == nil {
				t.Error("closed in order")
			}
			if name == "replaced" {
				s = open(t, dir, Options{})
				if data, err := s.Meta("m"); string(data) != "other" {
					t.Errorf("the store that is there now has %q, %v", data, err)
				}
			}
		})
	}
}

// observed counts the values that an Observer gets.
type observed struct{ times, negative atomic.Int64 }

func (o *observed) Observe(value float64) {
	o.times.Add(1)
	if value < 0 {
		o.negative.Add(1)
	}
}

func TestUsage(t *testing.T) {
	synced := new(observed)
	s := open(t, t.TempDir(), Options{Synced: synced})
	before := s.Transactions()
	d := putBatch(t, s, 1, 300<<10)
	if n := synced.times.Load(); n == 0 || uint64(n) != s.Transactions() || s.Transactions() == before {
		t.Errorf("%d transactions after %d, and %d were measured", s.Transactions(), before, n)
	}
	if synced.negative.Load() > 0 {
		t.Error("a transaction took less than no time")
	}
	u, err := s.Usage()
	if err != nil || u.Values < 300<<10 || u.Recent <= 0 || u.MinFree != s.options.MinFree {
		t.Fatalf("%+v %v", u, err)
	}
	size, err := s.Size()
	if err != nil || size < u.Values+u.Recent {
		t.Errorf("%d bytes, %v, of %+v", size, err, u)
	}
	if s.CommittedBytes() != 0 {
		t.Errorf("no block, and %d bytes committed", s.CommittedBytes())
	}
	if err := s.PutBlock(1, []byte("r"), nil, []bft.Hash{d}); err != nil {
		t.Fatal(err)
	}
	if got := s.CommittedBytes(); got != 300<<10 {
		t.Errorf("%d bytes committed", got)
	}
}
