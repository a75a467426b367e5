package store

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"

	"abad/bft"
)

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

func TestManyAtOnce(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir, Options{})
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
			s.maintain()
		}
	})
	all.Wait()
	cancel()
	run.Wait()
	s.Close()
	s = open(t, dir, Options{})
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
			s.maintain()
			if err := vanish(dir); err != nil {
				t.Fatal(err)
			}
			s.maintain()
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
