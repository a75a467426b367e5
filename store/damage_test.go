package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/dgraph-io/badger/v4"

	"abad/internal/tier"
)

// everything returns all records of a store.
func everything(s *Store) (map[string]string, error) {
	all := map[string]string{}
	err := s.scan(nil, nil, func(key []byte, r record) error {
		if inFiles(key[0]) {
			data, err := s.readFile(key, r)
			all[string(key)] = string(data)
			return err
		}
		return r.value(func(value []byte) error {
			if key[0] != ownKey {
				all[string(key)] = string(value)
			}
			return nil
		})
	})
	if err == nil {
		err = s.Err() // badger may only have logged the error
	}
	return all, err
}

// fullStore makes a store with files of every kind. It returns two copies: one as after
// a crash, and one that was closed properly.
func fullStore(t *testing.T) (crashed, closed string, all map[string]string) {
	t.Helper()
	dir := t.TempDir()
	s := open(t, dir, Options{tune: small})
	step := func(n int) {
		err := writeStep(s, n)
		if err == nil && n%5 == 0 { // so that badger has some too
			err = s.SetMeta("large", bytes.Repeat([]byte{byte(n)}, maxRedo+1))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	for n := 1; n <= 30; n++ {
		step(n)
		if err := s.SetMeta(fmt.Sprint("filler ", n), make([]byte, valueThreshold-1)); err != nil {
			t.Fatal(err)
		}
	}
	putBatch(t, s, 1000, LargeBatch)
	s.Close()
	s = open(t, dir, Options{tune: func(o *badger.Options) {
		small(o)
		o.NumCompactors = 0 // otherwise files could change while they are copied
	}})
	for n := 31; n <= 50; n++ {
		step(n)
	}
	all, err := everything(s)
	if err != nil {
		t.Fatal(err)
	}
	crashed = crash(t, dir)
	s.Close()
	closed = crash(t, dir)
	for _, dir := range []string{crashed, closed} {
		if got := after(t, crash(t, dir), "untouched", all); got != "nothing lost" {
			t.Fatalf("an untouched store: %s", got)
		}
	}
	return crashed, closed, all
}

// after opens a store after a file was changed, and returns the outcome: the store was
// refused, a read found the damage, or nothing is missing. Any other outcome fails the
// test.
func after(t *testing.T, dir, what string, all map[string]string) string {
	t.Helper()
	s, err := Open(dir, Options{Log: quiet, tune: small})
	if err != nil {
		if !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), dir) {
			t.Errorf("%s: %v", what, err)
		}
		return "refused"
	}
	defer s.Close()
	got, err := everything(s)
	switch {
	case errors.Is(err, ErrFailed), errors.Is(err, ErrCorrupt):
		return "found when read"
	case err != nil:
		t.Errorf("%s: %v", what, err)
	case !maps.Equal(got, all):
		t.Errorf("%s: only %d of %d records are there, without an error", what, len(got), len(all))
	}
	return "nothing lost"
}

func kindOf(name string) string {
	if dir := filepath.Dir(name); dir != "." {
		return dir
	}
	if ext := filepath.Ext(name); ext != "" {
		return "*" + ext
	}
	return name
}

// If any byte in any file changes, the store detects it, or it has no effect. The test
// leaves out the last transaction of a store that was not closed, because damage there
// looks like that of a crash.
func TestAFlippedByte(t *testing.T) {
	tier.Slow(t)
	crashed, closed, all := fullStore(t)
	outcomes := map[string]map[string]int{}
	for state, from := range map[string]string{"crashed": crashed, "closed": closed} {
		for _, name := range filesOf(t, from) {
			data, err := os.ReadFile(filepath.Join(from, name))
			if err != nil {
				t.Fatal(err)
			}
			used := len(data)
			for used > 0 && data[used-1] == 0 {
				used--
			}
			kind := state + " " + kindOf(name)
			switch {
			case strings.HasSuffix(name, ".mem"):
				used = lastTransaction(t, data)
			case name == redoFile && state == "crashed":
				_, used, _ = lastRecord(t, from)
			}
			if outcomes[kind] == nil {
				outcomes[kind] = map[string]int{}
			}
			for _, at := range places(used) {
				to := crash(t, from)
				flipped := slices.Clone(data)
				flipped[at] ^= 0x10
				if err := os.WriteFile(filepath.Join(to, name), flipped, 0o600); err != nil {
					t.Fatal(err)
				}
				what := fmt.Sprintf("%s: byte %d of %d of %s", state, at, used, name)
				outcome := after(t, to, what, all)
				outcomes[kind][outcome]++
				if outcome == "refused" { // then a copy of the file can be put back
					if err := os.WriteFile(filepath.Join(to, name), data, 0o600); err != nil {
						t.Fatal(err)
					}
					if got := after(t, to, what+", put back", all); got != "nothing lost" {
						t.Errorf("%s, and put back: %s", what, got)
					}
				}
				os.RemoveAll(to)
			}
		}
	}
	for _, kind := range slices.Sorted(maps.Keys(outcomes)) {
		t.Logf("%-22s %v", kind, outcomes[kind])
	}
	for _, kind := range []string{"crashed *.mem", "crashed *.vlog", "crashed MANIFEST", "crashed REDO", "crashed batches", "closed batches", "closed *.sst", "closed MANIFEST"} {
		if outcomes[kind]["refused"]+outcomes[kind]["found when read"] == 0 {
			t.Errorf("%s: no flipped byte was found", kind)
		}
	}
}

// places returns some offsets within a file.
func places(size int) (list []int) {
	const most = 14
	for i := range min(most, size) {
		list = append(list, i*size/min(most, size))
	}
	return list
}

// lastTransaction returns the offset of the last transaction in a write-ahead log.
func lastTransaction(t *testing.T, data []byte) int {
	t.Helper()
	at, begin, last := logHead, logHead, logHead
	for {
		size, fin, _ := entryAt(data[at:])
		if size == 0 {
			return last
		}
		if at += size; fin {
			begin, last = at, begin
		}
	}
}

// If a file is missing, the store detects it, or the file is not needed.
func TestADeletedFile(t *testing.T) {
	tier.Slow(t)
	crashed, closed, all := fullStore(t)
	outcomes := map[string][]string{}
	for state, from := range map[string]string{"crashed": crashed, "closed": closed} {
		for _, name := range filesOf(t, from) {
			to := crash(t, from)
			if err := os.Remove(filepath.Join(to, name)); err != nil {
				t.Fatal(err)
			}
			kind := state + " " + kindOf(name)
			outcomes[kind] = append(outcomes[kind], after(t, to, state+" without "+name, all))
		}
	}
	for kind, want := range map[string]string{
		"crashed *.mem": "refused", "crashed MANIFEST": "refused", "closed MANIFEST": "refused", "closed *.sst": "refused",
		"crashed REDO": "refused", "closed REDO": "refused",
	} {
		if !slices.Contains(outcomes[kind], want) || slices.Contains(outcomes[kind], "nothing lost") {
			t.Errorf("%s: %v", kind, outcomes[kind])
		}
	}
	for _, kind := range slices.Sorted(maps.Keys(outcomes)) {
		t.Logf("%-22s %v", kind, outcomes[kind])
	}
}

// Badger leaves out a table with a wrong byte, and panics if the end of one is damaged. The store finds that
// first, names the file, and changes nothing.
func TestADamagedTable(t *testing.T) {
	_, closed, all := fullStore(t)
	tables, err := filepath.Glob(filepath.Join(closed, "*.sst"))
	if err != nil || len(tables) == 0 {
		t.Fatal("no tables", err)
	}
	for _, path := range tables {
		data, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		size := len(data)
		for what, wrong := range map[string][]byte{
			"missing":        nil,
			"empty":          {},
			"a wrong byte":   append([]byte{data[0] ^ 1}, data[1:]...),
			"three bytes":    data[:3],
			"half":           data[:size/2],
			"cut by one":     data[:size-1],
			"without an end": append(slices.Clone(data[:size-size/4]), make([]byte, size/4)...),
			"a long end":     append(slices.Clone(data[:size-4]), 0x7f, 0xff, 0xff, 0xff),
		} {
			err := os.WriteFile(path, wrong, 0o600)
			if wrong == nil {
				err = os.Remove(path)
			}
			if err != nil {
				t.Fatal(err)
			}
			before := filesOf(t, closed)
			_, err = Open(closed, Options{Log: quiet, tune: small})
			if !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), filepath.Base(path)) {
				t.Errorf("%s, %s: %v", filepath.Base(path), what, err)
			}
			if now := filesOf(t, closed); !slices.Equal(now, before) {
				t.Errorf("%s, %s: there were %v, and are %v", filepath.Base(path), what, before, now)
			}
		}
		if err := os.WriteFile(path, data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if got := after(t, closed, "all put back", all); got != "nothing lost" {
		t.Error(got)
	}
}

// If the manifest seems to end early, badger cuts it there and deletes the tables that the rest lists.
// The store refuses it before that, so a copy of the file can be put back.
func TestADamagedManifest(t *testing.T) {
	crashed, closed, all := fullStore(t)
	const head = 8 // of the file, and of each record
	longer := func(data []byte, last int) []byte { data[last+3]++; return data }
	for _, c := range []struct {
		what, from string
		change     func(data []byte, last int) []byte
	}{
		{"closed, cut within the last record", closed, func(data []byte, _ int) []byte { return data[:len(data)-1] }},
		{"closed, without the last record", closed, func(data []byte, last int) []byte { return data[:last] }},
		{"closed, too great a length", closed, longer},
		{"crashed, too great a length", crashed, longer},
		{"crashed, too small a length", crashed, func(data []byte, last int) []byte { data[last+3]--; return data }},
		{"crashed, a wrong checksum", crashed, func(data []byte, last int) []byte { data[last+4] ^= 1; return data }},
	} {
		dir := crash(t, c.from)
		path := filepath.Join(dir, badger.ManifestFilename)
		sound, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		last := head
		for at := head; at < len(sound); at += head + int(binary.BigEndian.Uint32(sound[at:])) {
			last = at
		}
		if err := os.WriteFile(path, c.change(slices.Clone(sound), last), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := after(t, dir, c.what, all); got != "refused" {
			t.Errorf("%s: %s", c.what, got)
		}
		if err := os.WriteFile(path, sound, 0o600); err != nil {
			t.Fatal(err)
		}
		if got := after(t, dir, c.what+", put back", all); got != "nothing lost" {
			t.Errorf("%s, and put back: %s", c.what, got)
		}
	}
}

// A store can be opened again after it was closed, killed while closing, or refused.
func TestTheMarkComesFirst(t *testing.T) {
	crashed, closed, all := fullStore(t)
	for _, dir := range []string{crashed, closed} {
		for _, identity := range []string{"one", "another", "one"} {
			s, err := Open(dir, Options{Log: quiet, tune: small, Identity: []byte(identity)})
			if err == nil {
				err = s.Close()
			}
			if want := identity == "another"; errors.Is(err, ErrIdentity) != want || (err != nil) != want {
				t.Fatalf("as %s: %v", identity, err)
			}
		}
		s := open(t, dir, Options{tune: small})
		if got, err := everything(s); err != nil || len(got) != len(all) {
			t.Errorf("%d of %d records, %v", len(got), len(all), err)
		}
		s.Close()
	}
}
