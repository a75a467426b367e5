package store

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/dgraph-io/badger/v4"

	"abad/bft"
	"abad/internal/tier"
)

// stock is what [stocked] stores, with a way to read each record.
type stock []struct {
	Corruption        // the kind is empty for a meta record
	want       []byte // nil: it was deleted
	read       func(*Store) ([]byte, error)
}

func (k *stock) add(c Corruption, want []byte, read func(*Store) ([]byte, error)) {
	*k = append(*k, stock{{c, want, read}}...)
}

func still(o *badger.Options) { o.NumCompactors, o.BlockSize = 0, 512 }

// stocked makes a closed store with two tables. The second one overwrites and deletes meta records of the first.
func stocked(t *testing.T) (dir string, all stock) {
	t.Helper()
	dir = t.TempDir()
	must := func(errs ...error) {
		t.Helper()
		if err := errors.Join(errs...); err != nil {
			t.Fatal(err)
		}
	}
	s := open(t, dir, Options{tune: still, unsynced: true})
	const metas = 3 * runLength
	for n := range metas {
		must(s.SetMeta(fmt.Sprint("name-", n), []byte("old")))
	}
	for h := uint64(1); h <= 24; h++ {
		d, data := payload(int(h), []int{40, 2 << 10, LargeBatch}[h%3])
		record, names := fmt.Append(nil, "block ", h), bytes.Repeat([]byte{byte(h)}, []int{0, 16, 2 << 10, LargeBatch}[h%4])
		must(s.PutBatch(d, 0, data), s.PutBlock(h, record, names, []bft.Hash{d}))
		all.add(Corruption{Kind: KindBlock, Height: h}, record, func(s *Store) ([]byte, error) { return s.Block(h) })
		all.add(Corruption{Kind: KindNames, Height: h}, names, func(s *Store) ([]byte, error) { return s.BlockNames(h) })
	}
	d, data := payload(100, 40)
	must(s.PutBatch(d, 0, data), s.PutCertificate(24, []byte("signed")), s.Append([]Record{{25, []byte("vote")}}), s.Close())
	all.add(Corruption{Kind: KindBatch, Digest: d}, data, func(s *Store) ([]byte, error) { return s.Batch(d) })
	all.add(Corruption{Kind: KindCertificate, Height: 24}, []byte("signed"), func(s *Store) ([]byte, error) { return s.Certificate(24) })
	s = open(t, dir, Options{tune: still, unsynced: true})
	for n := range metas {
		name, want := fmt.Sprint("name-", n), [][]byte{[]byte("old"), []byte("new"), nil}[n%3]
		if want == nil {
			must(s.DropMeta(name))
		} else if n%3 == 1 {
			must(s.SetMeta(name, want))
		}
		all.add(Corruption{}, want, func(s *Store) ([]byte, error) { return s.Meta(name) })
	}
	all.add(Corruption{}, fmt.Append(nil, metas*2/3), func(s *Store) ([]byte, error) {
		count := 0
		err := s.Metas("name-", func(string, []byte) error { count++; return nil })
		return fmt.Append(nil, count), err
	})
	must(s.Close())
	return dir, all
}

// check reads all records, and repairs those that are corrupt. It returns how many these were.
func (k stock) check(t *testing.T, s *Store, what string) (repaired int) {
	t.Helper()
	for i, r := range k {
		got, err := r.read(s)
		if errors.Is(err, ErrCorrupt) && s.Err() == nil {
			if !slices.Contains(s.Corruptions(), r.Corruption) {
				t.Errorf("%s: %s is not among %v", what, r.Corruption, s.Corruptions())
			}
			if err = s.Repair(r.Corruption, r.want); err == nil {
				got, err = r.read(s)
			}
			repaired++
		}
		switch {
		case errors.Is(err, ErrDamaged) && errors.Is(s.Err(), ErrDamaged):
		case r.want == nil && errors.Is(err, ErrNotFound):
		case err != nil || r.want == nil || !bytes.Equal(got, r.want):
			t.Errorf("%s: record %d (%s) is %.20q and not %.20q, %v", what, i, r.Kind, got, r.want, err)
		}
	}
	return repaired
}

// changeByte changes a byte in place, as a disk would.
func changeByte(t *testing.T, path string, at int, by byte) {
	t.Helper()
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	b := []byte{0}
	if _, err = f.ReadAt(b, int64(at)); err == nil {
		_, err = f.WriteAt([]byte{b[0] ^ by}, int64(at))
	}
	if err != nil {
		t.Fatal(err)
	}
}

// Whatever byte of a table changes, in an open store or a closed one, no record is wrong or absent: it is right, or it can be
// repaired, or the store says that it is damaged.
func TestAChangedByteInATable(t *testing.T) {
	tier.Long(t)
	from, all := stocked(t)
	tables, _ := filepath.Glob(filepath.Join(from, "*.sst"))
	outcomes := map[string]int{}
	for seed, n, end := tier.Seed(t, 1), 0, time.Now().Add(tier.Hunt(t)); n < 200 || time.Now().Before(end); seed, n = seed+1, n+1 {
		r, dir := rand.New(rand.NewPCG(seed, 0)), crash(t, from)
		path := filepath.Join(dir, filepath.Base(tables[r.IntN(len(tables))]))
		info, err := os.Stat(path)
		if err != nil {
			t.Fatal(err)
		}
		at, by := r.IntN(int(info.Size())), byte(1)<<r.IntN(8)
		what := fmt.Sprintf("seed %d, byte %d of %s", seed, at, filepath.Base(path))
		o := Options{Log: quiet, tune: still, unsynced: true, Salvage: true}
		if seed%2 == 0 {
			s := open(t, dir, o)
			changeByte(t, path, at, by)
			all.check(t, s, what+", while open")
			if err := s.Verify(noRest); !errors.Is(err, ErrDamaged) {
				t.Errorf("%s: verified: %v", what, err)
			}
			s.Close()
		} else {
			changeByte(t, path, at, by)
		}
		s, err := Open(dir, o)
		switch {
		case errors.Is(err, ErrDamaged):
			outcomes["refused"]++
		case err != nil:
			t.Errorf("%s: %v", what, err)
		default:
			outcomes[fmt.Sprint("repaired ", all.check(t, s, what) > 0)]++
			if !s.Salvaged() || s.Height() != 24 || s.Certified() != 24 || len(s.Epochs()) != 1 || len(pendingDigests(s)) != 1 || s.Verify(noRest) != nil {
				t.Errorf("%s: salvaged %v, %d blocks, epochs %v, %v", what, s.Salvaged(), s.Height(), s.Epochs(), s.Err())
			}
			s.Close()
		}
		os.RemoveAll(dir)
	}
	if t.Log(outcomes); len(outcomes) != 3 {
		t.Errorf("not all outcomes have occurred: %v", outcomes)
	}
}

// withoutStore changes the database of a closed store in one transaction, as another program would.
func withoutStore(t *testing.T, dir string, change func(*badger.Txn) error) {
	t.Helper()
	db, err := badger.OpenManaged(badgerOptions(dir, nil))
	if err != nil {
		t.Fatal(err)
	}
	txn := db.NewTransactionAt(db.MaxVersion(), true)
	if err := errors.Join(change(txn), txn.CommitAt(db.MaxVersion()+1, nil), db.Close(), os.Remove(filepath.Join(dir, endFile))); err != nil {
		t.Fatal(err)
	}
}

// What a release without checksums has written gets them, also if the program is killed meanwhile.
func TestRecordsOfAnEarlierRelease(t *testing.T) {
	dir, all := stocked(t)
	withoutStore(t, dir, func(txn *badger.Txn) error {
		return walk(txn, nil, nil, func(item *badger.Item) error {
			value, err := item.ValueCopy(nil)
			if len(value) == 0 && item.Key()[0] == namesKey {
				return txn.Delete(item.KeyCopy(nil))
			}
			return errors.Join(err, txn.Set(item.KeyCopy(nil), value))
		})
	})
	var killed string
	s := open(t, dir, Options{BeforeWrite: func() error {
		if killed == "" {
			killed = crash(t, dir)
		}
		return nil
	}})
	for _, s := range []*Store{s, open(t, killed, Options{})} {
		if repaired := all.check(t, s, "converted"); repaired > 0 || s.Err() != nil {
			t.Errorf("%d records were corrupt, %v", repaired, s.Err())
		}
		err := s.scan(nil, nil, func(key []byte, r record) error {
			if key[0] != batchKey && r.item.ExpiresAt() == 0 {
				t.Errorf("%q has no checksum", key)
			}
			return nil
		})
		if err != nil {
			t.Error(err)
		}
	}
}

// An earlier release that is killed soon has written only to the redo log, and no names for an empty block.
func TestRedoLogOfAnEarlierRelease(t *testing.T) {
	dir, _ := stocked(t)
	s := open(t, dir, Options{})
	var w write
	if w.set(numberKey(blockKey, 25), []byte("empty")); s.write(&w) != nil {
		t.Fatal(s.Err())
	}
	if names, err := open(t, crash(t, dir), Options{}).BlockNames(25); len(names) > 0 || err != nil {
		t.Errorf("%d bytes, %v", len(names), err)
	}
}

// A compaction gives damage a good checksum. Then only the census tells that an own record is gone, or is an older one.
func TestTheCensusMissesARecord(t *testing.T) {
	for _, key := range [][]byte{namedKey("name-0"), namedKey("name-1"), namedKey("name-2"), pairKey(journalKey, 25, 0), numberKey(pendingKey, 24), summaryKey, foldedKey} {
		dir, _ := stocked(t)
		tables, _ := filepath.Glob(filepath.Join(dir, "*.sst"))
		for _, path := range slices.Backward(tables) {
			data, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			entries := readableEntries(data)
			if rest := slices.DeleteFunc(slices.Clone(entries), func(e tableEntry) bool { return bytes.Equal(e.key[:len(e.key)-8], key) }); len(rest) < len(entries) {
				if err := os.WriteFile(path, buildTable(rest, len(data)), 0o600); err != nil {
					t.Fatal(err)
				}
				break
			}
		}
		if s, err := Open(dir, Options{Log: quiet, Salvage: true}); !errors.Is(err, ErrDamaged) {
			t.Errorf("without %q: %v", key, errors.Join(err, s.Close()))
		}
	}
}

// Files that only hold what peers have too, or nothing, do not cost the store.
func TestSalvagedFiles(t *testing.T) {
	from, all := stocked(t)
	change := func(at int) func(string) { return func(path string) { changeByte(t, path, at, 1) } }
	remove := func(path string) { os.Remove(path) }
	for _, c := range []struct {
		file     string
		harm     func(path string)
		repaired bool
	}{
		{"000001.vlog", change(0), false}, {"000001.vlog", remove, true}, {"000002.vlog", change(logHead + 30), false}, {"000002.vlog", remove, false},
		{"batches/00000001", remove, true}, {"batches/00000001", func(path string) { os.Truncate(path, 1) }, true},
		{markFile, change(3), false}, {badger.KeyRegistryFileName, change(20), false},
	} {
		dir := crash(t, from)
		c.harm(filepath.Join(dir, c.file))
		s, err := Open(dir, Options{Log: quiet, Salvage: true})
		if err != nil {
			t.Errorf("%s: %v", c.file, err)
			continue
		}
		if repaired := all.check(t, s, c.file); repaired > 0 != c.repaired || s.Close() != nil || s.Err() != nil {
			t.Errorf("%s: %d records repaired, %v", c.file, repaired, s.Err())
		}
		if s = open(t, dir, Options{Salvage: true}); all.check(t, s, c.file+", again") > 0 {
			t.Errorf("%s: the repairs are gone", c.file)
		}
	}
}

// A store that is set aside is kept whole, and an empty one takes its place.
func TestSetAside(t *testing.T) {
	dir, all := stocked(t)
	aside, err := SetAside(dir)
	if err != nil || !Replacing(dir) {
		t.Fatal(err)
	}
	if err := os.Symlink(aside, oldStoreDir(dir)); err != nil { // what a conversion has left is not converted again
		t.Fatal(err)
	}
	if s := open(t, dir, Options{}); s.Height() != 0 {
		t.Errorf("%d blocks", s.Height())
	}
	old := open(t, aside, Options{})
	if all.check(t, old, "set aside") > 0 || old.Close() != nil {
		t.Error("it has lost records")
	}
	if err := DropSetAside(dir); err != nil || Replacing(dir) {
		t.Error(err)
	}
}
