package app

import (
	"bytes"
	"encoding/binary"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
)

func recordsOf(t *testing.T, v *version, prefix, from string) map[string]string {
	t.Helper()
	c := v.cursor(prefix, from)
	defer c.close()
	all := map[string]string{}
	for last := ""; ; {
		key, value, err := c.next()
		if check(t, err); key == "" {
			return all
		}
		if key <= last {
			t.Fatalf("%q follows %q", key, last)
		}
		all[key], last = string(value), key
	}
}

// oldSpecimen is [newSpecimen] as releases up to 0.4.0 store it. The first of them wrote no total.
func oldSpecimen(t *testing.T, total bool) *specimen {
	dir, m := t.TempDir(), open(t, tally{}, Config{})
	o := badger.DefaultOptions(dir).WithLogger(nil).WithMemTableSize(1 << 20).WithValueThreshold(1 << 17).
		WithValueLogFileSize(1 << 20).WithCompression(options.None).WithBlockCacheSize(0)
	var db *badger.DB
	var version uint64
	var before map[string]string
	for _, blocks := range []int{2, 4, storedBlocks} {
		if db != nil {
			check(t, db.Close())
		}
		db = must(badger.OpenManaged(o))
		check(t, applyAll(t, m, crowdedLog[:blocks]))
		for version = max(version+1, m.db.oldest); ; version++ {
			v, txn := m.db.at(version), db.NewTransactionAt(version, true)
			now := recordsOf(t, v, "", "")
			v.Discard()
			for key, value := range now {
				e := badger.NewEntry([]byte(key), []byte(value))
				if key == progressKey && total {
					e.ExpiresAt = 1<<62 | binary.BigEndian.Uint64([]byte(now[totalKey]))
				}
				if old, had := before[key]; key != totalKey && (!had || old != value) {
					check(t, txn.SetEntry(e))
				}
			}
			for key := range before {
				if _, has := now[key]; !has {
					check(t, txn.Delete([]byte(key)))
				}
			}
			check(t, txn.CommitAt(version, nil))
			if before = now; version == m.at.Version {
				break
			}
		}
	}
	defer db.Close()
	files := filesIn(dir)
	for name, data := range files {
		files[name] = data[:min(len(data), len(bytes.TrimRight(data, "\x00"))+16)]
	}
	return &specimen{files, told(t, m)}
}

// What badger had in tables and in its log is all there, with both points. Its files go, also the empty ones that a crash leaves.
func TestTheStateOfBadger(t *testing.T) {
	for _, total := range []bool{true, false} {
		s := oldSpecimen(t, total)
		for _, name := range []string{"00009.mem", "000099.vlog", "000099.sst", "checksums/MANIFEST", recordsDir + "/000007.log"} {
			s.files[name] = nil
		}
		m := open(t, tally{}, Config{Dir: s.copy(t)})
		if left := must(os.ReadDir(m.config.Dir)); len(left) != 1 {
			t.Errorf("the directory has %v", left)
		}
		check(t, m.Close())
		if m = open(t, tally{}, m.config); m.at.Points[1].Block != 64 || len(m.db.lost) > 0 || !s.honest(t, m) {
			t.Errorf("points %v, lost %v", m.at.Points, m.db.lost)
		}
	}
}

func TestBadgerHasLostATable(t *testing.T) {
	s := oldSpecimen(t, true)
	delete(s.files, "000001.sst")
	dir := s.copy(t)
	if _, err := Open(tally{}, Config{Name: "tally", Dir: dir}); !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), "000001.sst") {
		t.Error(err)
	}
	s.heals(t, dir)
	if kept := filesIn(filepath.Join(dir, damagedDir)); !maps.EqualFunc(kept, s.files, slices.Equal) {
		t.Errorf("it keeps %v", slices.Collect(maps.Keys(kept)))
	}
}

// An earlier release sees no state, and begins its own. That counts once it has a block.
func TestAnEarlierReleaseInBetween(t *testing.T) {
	s := newSpecimen(t)
	dir := s.copy(t)
	check(t, must(badger.OpenManaged(badger.DefaultOptions(dir).WithLogger(nil).WithMemTableSize(8<<20))).Close())
	if m := open(t, tally{}, Config{Dir: dir}); m.Height() != 129 || !s.honest(t, m) {
		t.Errorf("it is at block %d", m.Height())
	}
}
