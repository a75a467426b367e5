package store

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"abad/bft"
)

func TestNoWriteAfterTheFirstFailure(t *testing.T) {
	// Fail each write in turn. After a new Open, the store has everything that was
	// acknowledged before, and nothing else. The failed store refuses all later writes.
	full := errors.New("disk full")
	d, data := payload(1, 10<<10)
	calls := []func(*Store) error{
		func(s *Store) error { return s.PutBatch(d, 2, data) },
		func(s *Store) error { return s.Append([]Record{{1, []byte("x")}}) },
		func(s *Store) error { return s.PutBlock(1, []byte("r"), nil, []bft.Hash{d}) },
		func(s *Store) error { return s.PutCertificate(1, []byte("c")) },
		func(s *Store) error { return s.SetMeta("m", []byte("m")) },
		func(s *Store) error { return s.Trim(1) },
		func(s *Store) error { return s.DropBatch(d) },
	}
	for k := range calls {
		dir := t.TempDir()
		fault := false
		s := open(t, dir, Options{BeforeWrite: func() error {
			if fault {
				return full
			}
			return nil
		}})
		for i, call := range calls {
			fault = fault || i == k
			err := call(s)
			if i < k && err != nil {
				t.Fatalf("write %d before the fault: %v", i, err)
			}
			// A later call may be refused because something is missing. But if it
			// reached the disk, it must return the failure of the store.
			if i == k && (!errors.Is(err, ErrFailed) || !errors.Is(err, full)) {
				t.Fatalf("write %d at the fault: %v", i, err)
			}
			if i > k && err == nil {
				t.Fatalf("write %d after the fault at %d: accepted", i, k)
			}
		}
		select {
		case <-s.Failed():
		default:
			t.Error("Failed does not say so")
		}
		if err := s.SetMeta("m", nil); !errors.Is(err, ErrFailed) || !errors.Is(s.Err(), full) {
			t.Errorf("a write later: %v, Err %v", err, s.Err())
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		verifyPrefix(t, open(t, dir, Options{}), k, d)
	}
}

// verifyPrefix checks that exactly the first k of the calls above took effect.
func verifyPrefix(t *testing.T, s *Store, k int, d bft.Hash) {
	t.Helper()
	has, err := s.HasBatch(d)
	if err != nil || has != (k > 0 && k < 7) {
		t.Errorf("fault at %d: batch %v, %v", k, has, err)
	}
	if pending := len(pendingDigests(s)) == 1; pending != (k == 1 || k == 2) {
		t.Errorf("fault at %d: pending %v", k, pending)
	}
	if journal := len(s.Epochs()) == 1; journal != (k > 1 && k < 6) {
		t.Errorf("fault at %d: journal %v", k, journal)
	}
	if block := s.Height() == 1; block != (k > 2) {
		t.Errorf("fault at %d: block %v", k, block)
	}
	if certificate := s.Certified() == 1; certificate != (k > 3) {
		t.Errorf("fault at %d: certificate %v", k, certificate)
	}
	if _, err := s.Meta("m"); (err == nil) != (k > 4) {
		t.Errorf("fault at %d: meta %v", k, err)
	}
}

func TestStoreFailsBeforeTheDiskIsFull(t *testing.T) {
	dir := t.TempDir()
	open(t, dir, Options{}).Close()
	s := open(t, dir, Options{MinFree: 1 << 62})
	if err := s.SetMeta("small", nil); err != nil {
		t.Errorf("the redo log has room of its own: %v", err)
	}
	err := s.SetMeta("m", make([]byte, maxRedo+1))
	if !errors.Is(err, ErrFailed) || !errors.Is(err, syscall.ENOSPC) {
		t.Fatal(err)
	}
	if _, err := s.Meta("m"); !errors.Is(err, ErrNotFound) {
		t.Errorf("it was written: %v", err)
	}
}

func TestWhatBadgerTriesForEver(t *testing.T) {
	for text, want := range map[string]error{
		"[Compactor: 1] LOG Compact FAILED with error: open 000007.sst: no space left on device": syscall.ENOSPC,
		"[Compactor: 1] LOG Compact FAILED with error: checksum mismatch in 000007.sst":          ErrDamaged,
		"Block cache might be too small": nil,
	} {
		var got error
		badgerLog{quiet, func(err error) { got = err }}.Warningf("%s", text)
		if !errors.Is(got, want) || (got == nil) != (want == nil) {
			t.Errorf("%s: %v, want %v", text, got, want)
		}
	}
}

func TestErrorsThatBadgerOnlyLogs(t *testing.T) {
	// If badger cannot sync a value log, it logs that and returns nil.
	s := open(t, t.TempDir(), Options{})
	ears := badgerLog{quiet, s.failure.set}
	s.options.BeforeWrite = func() error { ears.Errorf("Error while curlf sync: %v\n", syscall.EIO); return nil }
	err := s.SetMeta("m", make([]byte, maxRedo+1))
	if !errors.Is(err, ErrFailed) {
		t.Fatalf("the write was acknowledged: %v", err)
	}
	if _, err := s.Meta("m"); !errors.Is(err, ErrNotFound) {
		t.Errorf("data can be read that may not be on disk: %v", err)
	}
}

// closed reports whether a store was closed to the end.
func closed(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, endFile))
	return err == nil && Free(dir) == nil
}

// If badger cannot make a file, it tries again for ever, also when it closes. The store gives up, and
// nothing is lost.
func TestAStoreThatCannotBeClosed(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir, Options{Patience: time.Millisecond})
	d := putBatch(t, s, 1, 5000)
	for n := range 100 { // no table can be made under these names
		if err := os.Mkdir(filepath.Join(dir, fmt.Sprintf("%06d.sst", n)), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	if err := s.Close(); !errors.Is(err, ErrFailed) || !strings.Contains(err.Error(), ".sst") {
		t.Errorf("closed: %v", err)
	}
	if err := Free(dir); !errors.Is(err, ErrLocked) {
		t.Fatalf("badger has given up, so the test shows nothing: %v", err)
	}
	for n := range 100 {
		if err := os.Remove(filepath.Join(dir, fmt.Sprintf("%06d.sst", n))); err != nil {
			t.Fatal(err)
		}
	}
	for !closed(dir) { // otherwise the process would have to end
		runtime.Gosched()
	}
	if _, err := open(t, dir, Options{}).Batch(d); err != nil {
		t.Error(err)
	}
}
