package store

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"abad/bft"
)

// Badger would cut the newest value log off at the first wrong byte. The store refuses to open instead,
// names the file and leaves it alone, so that a copy can be put back.
func TestNothingIsCutOff(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir, Options{tune: byHand})
	var batches []bft.Hash
	for n := range 30 {
		batches = append(batches, putBatch(t, s, n, 20<<10))
	}
	if err := s.fold(nil, size{}); err != nil { // from the redo log to badger
		t.Fatal(err)
	}
	const log = "000001.vlog"
	killed := crash(t, dir)
	// The memtable with the places of the batches goes to a table, and its write-ahead log is deleted.
	for n := 0; ; n++ {
		err := s.SetMeta(fmt.Sprint(n), make([]byte, valueThreshold-1))
		if err == nil && n%8 == 0 {
			err = s.fold(nil, size{})
		}
		if err != nil {
			t.Fatal(err)
		}
		if _, err := os.Stat(filepath.Join(dir, "00001.mem")); errors.Is(err, os.ErrNotExist) {
			break
		}
	}
	idle := crash(t, dir)
	s.Close()
	earlier := crash(t, dir) // closed by a version that does not write the file
	if err := os.Remove(filepath.Join(earlier, endFile)); err != nil {
		t.Fatal(err)
	}
	for state, from := range map[string]string{"killed": killed, "killed when idle": idle, "closed": dir, "closed by an earlier version": earlier} {
		for what, change := range map[string]func(data []byte) []byte{
			"a wrong byte":     func(data []byte) []byte { data[2000] ^= 1; return data },
			"zeros at the end": func(data []byte) []byte { clear(data[len(data)-4000:]); return data },
			"half of it":       func(data []byte) []byte { return data[:len(data)/2] },
			"nothing":          func(data []byte) []byte { return data[:0] },
			"not there":        func([]byte) []byte { return nil },
		} {
			if state == "closed by an earlier version" && what != "a wrong byte" && what != "half of it" {
				continue // it does not say how much there was
			}
			to := crash(t, from)
			path := filepath.Join(to, log)
			sound, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			data := change(bytes.TrimRight(bytes.Clone(sound), "\x00"))
			if err := os.WriteFile(path, data, 0o600); err != nil {
				t.Fatal(err)
			}
			if data == nil {
				os.Remove(path)
			}
			if _, err := Open(to, Options{Log: quiet, tune: byHand}); !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), log) {
				t.Errorf("%s, %s: %v", state, what, err)
				continue
			}
			if left, err := os.ReadFile(path); len(data) > 0 && !bytes.Equal(left, data) {
				t.Errorf("%s, %s: the file has changed, %v", state, what, err)
			}
			if err := os.WriteFile(path, sound, 0o600); err != nil {
				t.Fatal(err)
			}
			s := open(t, to, Options{tune: byHand})
			for _, d := range batches {
				if _, err := s.Batch(d); err != nil {
					t.Fatalf("%s, put back after %s: %v", state, what, err)
				}
			}
		}
	}
}

// A power cut can leave any part of the last transaction. That is no damage.
func TestATornEnd(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir, Options{})
	d := putBatch(t, s, 1, LargeBatch-1)
	if err := s.SetMeta("large", make([]byte, maxRedo+1)); err != nil { // a transaction of badger
		t.Fatal(err)
	}
	torn := crash(t, dir)
	had, err := loggedValues(filepath.Join(torn, "00001.mem"))
	if err != nil || had.File != 1 || had.End < maxRedo {
		t.Fatalf("%+v, %v", had, err)
	}
	log, err := os.OpenFile(filepath.Join(torn, valuesName(1)), os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	sound := make([]byte, 4<<10)
	if _, err := log.ReadAt(sound, logHead); err != nil {
		t.Fatal(err)
	}
	entry := make([]byte, had.End-logHead)
	if _, err := log.ReadAt(entry, logHead); err != nil {
		t.Fatal(err)
	}
	// A page is missing, and what was written after it is there.
	if _, err := log.WriteAt(slices.Concat(sound, make([]byte, 4<<10), entry), had.End); err != nil {
		t.Fatal(err)
	}
	s = open(t, torn, Options{})
	if _, err := s.Batch(d); err != nil {
		t.Error(err)
	}
	if _, err := s.Meta("large"); err != nil {
		t.Error(err)
	}
}

// The first transaction after a start is torn, and the next start ends before badger has cut the log.
func TestATornEndAndAnInterruptedStart(t *testing.T) {
	dir := t.TempDir()
	d := putBatch(t, open(t, dir, Options{}), 1, LargeBatch-1)
	torn := crash(t, dir)
	open(t, torn, Options{}).Close()
	open(t, torn, Options{})
	torn = crash(t, torn)
	newest, err := newestValues(torn)
	if err != nil {
		t.Fatal(err)
	}
	log, err := os.OpenFile(filepath.Join(torn, valuesName(newest)), os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	if _, err := log.WriteAt([]byte("a part of an entry"), logHead); err != nil {
		t.Fatal(err)
	}
	if _, err := inspect(torn, Options{}); err != nil { // what a start does before badger opens
		t.Fatal(err)
	}
	if _, err := open(t, torn, Options{}).Batch(d); err != nil {
		t.Error(err)
	}
}
