package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"

	"abad/batch"
	"abad/internal/base/codec"
	"abad/internal/testing/tier"
)

// writeBadgerStore writes records as the releases with that format did, the last ones to the redo log. Without checksums, it is
// one of the earlier releases. The tests in test/faults convert what they have really written.
func writeBadgerStore(t *testing.T, dir string, s *Store, found uint64, checksums bool) {
	t.Helper()
	must(t, os.MkdirAll(filepath.Join(dir, filesDir), 0o700), createRedo(dir))
	var entries, last []entry
	file := uint64(0)
	must(t, s.export(nil, func(key, value []byte) error {
		e := entry{key: bytes.Clone(key), value: bytes.Clone(value)}
		switch {
		case key[0] == namesKey && len(value) == 0 && !checksums, string(key) == string(namedKey(prunedName)):
			return nil
		case string(key) == string(namedKey(formatName)):
			var r formatRecord
			must(t, codec.Unmarshal(value, &r))
			e.value = codec.Marshal(formatRecord{found, r.Identity})
		case key[0] == batchKey && len(value) >= LargeBatch:
			file, e.key[0], e.value = file+1, placeKey, make([]byte, placeSize)
			place{file, 0, len(value)}.put(e.value)
			must(t, os.WriteFile(filepath.Join(dir, fileName(file)), value, 0o600))
		}
		if key[0] == blockKey && number(key, 0) == s.Height() || last != nil {
			last = append(last, e)
		} else {
			entries = append(entries, e)
		}
		return nil
	}))
	o := badger.DefaultOptions(dir).WithLogger(nil).WithCompression(options.None).WithBlockCacheSize(0).WithNumCompactors(0)
	o = o.WithValueThreshold(1 << 10).WithValueLogFileSize(1 << 20).WithMemTableSize(memTable).WithBaseTableSize(64 << 10).WithBlockSize(512)
	var census [3]uint64
	version := uint64(0)
	for some := range slices.Chunk(entries, min(len(entries)/3+1, 2000)) { // a table each
		db, err := badger.OpenManaged(o)
		must(t, err)
		if version++; version == 3 {
			must(t, db.Flatten(1))
		}
		for _, e := range some {
			if strings.Contains("jmp", string(e.key[:1])) {
				census[0] += oldChecksum(e.key, nil, version)
			}
		}
		sum, _ := binary.Append(nil, binary.BigEndian, census)
		txn := db.NewTransactionAt(version-1, true)
		for _, e := range append(slices.Clone(some), entry{key: oldCensusKey, value: sum}, entry{key: oldFoldedKey, value: []byte{7: 41}}) {
			one := badger.NewEntry(e.key, e.value)
			if checksums {
				one.ExpiresAt = oldChecksum(e.key, e.value, version)
			}
			must(t, txn.SetEntry(one))
		}
		must(t, txn.CommitAt(version, nil), db.Close())
	}
	r, _, err := readRedo(dir, redoMagic, 0)
	must(t, err, os.WriteFile(filepath.Join(dir, oldMarkFile), nil, 0o600))
	r.file, err = disk{dir: dir, sync: false}.openPages(redoFile)
	must(t, err)
	copy(r.head, oldRedoMagic)
	copy(r.head[len(redoMagic)+redoKeyLen:], headSum(r.head))
	_, err = r.append(42, last, s.writePages)
	must(t, err, r.mendHead(), r.file.Close())
}

// badgerStore returns a store of format 8 that was pruned.
func badgerStore(t *testing.T, checksums bool) (dir string, m *model) {
	t.Helper()
	dir, m = t.TempDir(), newModel(2)
	s := open(t, t.TempDir(), Options{unsynced: true, Identity: []byte("me")})
	m.grow(t, s, 80)
	m.prune(t, s, 5)
	m.pending = append(m.pending, m.batch(30))
	must(t, s.PutBatch(batch.Digest(m.pending[len(m.pending)-1]), 0, m.pending[len(m.pending)-1]))
	writeBadgerStore(t, dir, s, badgerFormat, checksums)
	must(t, s.Close())
	return dir, m
}

// convertAll does what Run does of a conversion, up to the first error.
func convertAll(s *Store) error {
	if s.old.Load() == nil {
		return nil
	}
	for c := s.newConverter(); s.old.Load() != nil; {
		if err := c.next(); err != nil {
			return err
		}
	}
	return nil
}

// finishes checks that a store has everything before and after the rest of its conversion.
func finishes(t *testing.T, dir string, m *model, what string) {
	t.Helper()
	s := open(t, dir, Options{unsynced: true})
	m.check(t, s, what+", before")
	must(t, convertAll(s))
	kill(s)
	s = open(t, dir, Options{unsynced: true})
	m.check(t, s, what+", after")
	if must(t, s.checkFiles(t.Context(), map[string]uint{}), s.Close()); isThere(dir, oldDir) || len(s.CorruptionFound()) > 0 || s.pruned.Load() == 0 {
		t.Errorf("%s: pruned up to %d, and there are %v", what, s.pruned.Load(), filesOf(t, dir))
	}
}

// A store is used, backed up and pruned while it is converted.
func TestConvertInUse(t *testing.T) {
	for _, checksums := range []bool{false, true} {
		dir, m := badgerStore(t, checksums)
		s := open(t, dir, Options{unsynced: true})
		if s.Transactions() <= 42 {
			t.Errorf("the count of writes has gone back to %d, which peers take for a rollback", s.Transactions())
		}
		if must(t, s.checkFiles(t.Context(), map[string]uint{})); len(s.CorruptionFound()) > 0 {
			t.Error("a segment that is not converted yet is taken for lost")
		}
		d := batch.Digest(m.pending[0])
		must(t, s.DropBatch(d))
		if has, _ := s.HasBatch(d); has || len(pendingDigests(s)) == len(m.pending) {
			t.Error("a dropped batch comes back from the old store")
		}
		m.pending = m.pending[1:]
		m.grow(t, s, 40)
		m.check(t, restored(t, s), "restored")
		must(t, s.DropBatches(12), s.free(), convertAll(s), s.Close())
		m.pruned = 12
		finishes(t, dir, m, "in use")
	}
}

func TestConvertRefuses(t *testing.T) {
	from, _ := badgerStore(t, true)
	tables, _ := filepath.Glob(filepath.Join(from, "*.sst"))
	for name, want := range map[string]error{"": ErrIdentity, badger.ManifestFilename: ErrDamaged, redoFile: ErrDamaged, filepath.Base(tables[0]): ErrDamaged} {
		dir, o := crash(t, from), Options{Log: quiet, Identity: []byte("you")}
		if name != "" {
			o.Identity = nil
			must(t, os.Remove(filepath.Join(dir, name)))
		}
		before := filesOf(t, dir)
		if _, err := Open(dir, o); !errors.Is(err, want) || !slices.Equal(filesOf(t, dir), before) {
			t.Errorf("without %q: %v, and there are %v", name, err, filesOf(t, dir))
		}
	}
}

// A conversion survives a kill before each of its steps.
func TestConvertWithKills(t *testing.T) {
	tier.Slow(t)
	dir, m := badgerStore(t, true)
	var killed []string
	s := open(t, dir, Options{unsynced: true, BeforeWrite: func() error { killed = append(killed, crash(t, dir)); return nil }})
	if must(t, convertAll(s)); len(killed) < 20 {
		t.Errorf("only %d steps", len(killed))
	}
	for step, dir := range killed {
		finishes(t, dir, m, fmt.Sprint("killed at step ", step))
	}
}

// Whatever byte of the old store has changed, the new one has no wrong record.
func TestConvertAChangedByte(t *testing.T) {
	tier.Slow(t)
	from, m := badgerStore(t, true)
	names := slices.DeleteFunc(filesOf(t, from), func(name string) bool { return name == redoFile || len(usedBytes(t, filepath.Join(from, name))) == 0 })
	seen := map[string]int{}
	for seed, n, end := tier.Seed(t, 1), 0, time.Now().Add(tier.Hunt(t)); n < 3*len(names) || time.Now().Before(end); seed, n = seed+1, n+1 {
		r, dir, name := rand.New(rand.NewPCG(seed, 0)), crash(t, from), names[n%len(names)]
		used := usedBytes(t, filepath.Join(dir, name))
		at := used[r.IntN(len(used))]
		changeByte(t, filepath.Join(dir, name), at, 1<<r.IntN(8))
		what := fmt.Sprintf("seed %d, byte %d of %s", seed, at, name)
		s, err := Open(dir, Options{Log: quiet, unsynced: true})
		if errors.Is(err, ErrDamaged) {
			seen["refused"]++
			continue
		}
		must(t, err, convertAll(s))
		for h, b := range m.blocks { // package repair asks the peers for these
			if _, err := s.Certificate(uint64(h + 1)); b.certificate != nil && errors.Is(err, ErrNotFound) {
				must(t, s.PutCertificate(uint64(h+1), b.certificate))
			}
		}
		must(t, s.DropBatches(m.pruned)) // as a node does
		seen[outcome(t, s, dir, m, what)]++
		os.RemoveAll(dir)
	}
	if t.Log(seen); seen["repaired"] == 0 || seen["whole"] == 0 {
		t.Errorf("not all outcomes have occurred: %v", seen)
	}
}

// Badger takes a record with too large a length for a torn one, and would forget the tables from there on.
func TestEveryBitOfTheManifest(t *testing.T) {
	dir, _ := badgerStore(t, true)
	path := filepath.Join(dir, badger.ManifestFilename)
	sound, err := os.ReadFile(path)
	must(t, err)
	load := func(manifest []byte) error {
		must(t, os.WriteFile(path, manifest, 0o600))
		o := &oldStore{disk: disk{dir: dir}}
		defer o.close()
		return o.loadTables()
	}
	for bit := range 8 * len(sound) {
		changed := bytes.Clone(sound)
		changed[bit/8] ^= 1 << (bit % 8)
		if err := load(changed); !errors.Is(err, ErrDamaged) {
			t.Errorf("bit %d of byte %d: %v", bit%8, bit/8, err)
		}
	}
	const firstRecord = 16 // after the magic number and an empty record
	for torn := range 8 + int(binary.BigEndian.Uint32(sound[firstRecord:])) {
		if err := load(slices.Concat(sound, sound[firstRecord:][:torn])); err != nil {
			t.Errorf("%d bytes of a further record: %v", torn, err)
		}
	}
}

// The old files go as their records are copied, also if each step is that of a new process.
func TestConvertInLittleRoom(t *testing.T) {
	tier.Slow(t)
	dir, m := t.TempDir(), newModel(1)
	s := open(t, t.TempDir(), Options{unsynced: true})
	m.extend(t, s, 4000, 20_000)
	writeBadgerStore(t, dir, s, badgerFormat, true)
	s = open(t, dir, Options{unsynced: true})
	before, most := valueBytes(t, s), int64(0)
	for steps, c := 0, s.newConverter(); s.old.Load() != nil; steps++ {
		if steps%3 == 2 {
			kill(s)
			s = open(t, dir, Options{unsynced: true})
			c = s.newConverter()
		}
		must(t, c.next())
		most = max(most, valueBytes(t, s))
	}
	if m.check(t, s, "converted"); most > before*3/2 {
		t.Errorf("%d bytes for a store of %d", most, before)
	}
}
