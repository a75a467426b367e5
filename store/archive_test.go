package store

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"abad/internal/testing/tier"
)

// outcomes has the lasting records that a store must have.
type outcomes map[string]string

// add writes so many more, a few of them large.
func (o outcomes) add(t testing.TB, s *Store, count int) {
	t.Helper()
	var some []Meta
	for left, n := count, len(o); left > 0; left, n = left-1, n+1 {
		name, data := fmt.Sprint(lastingPrefixes[n%len(lastingPrefixes)], n, "-", s.Transactions()), fmt.Sprint("data ", n)
		if n%1000 == 7 {
			data = strings.Repeat(data, maxInline)
		}
		if o[name], some = data, append(some, Meta{name, []byte(data)}); len(some) == 2000 || left == 1 {
			must(t, s.SetMetas(some))
			some = nil
		}
	}
}

func (o outcomes) check(t *testing.T, s *Store, what string) {
	t.Helper()
	got, last := outcomes{}, ""
	must(t, s.Metas("", func(name string, data []byte) error {
		if name <= last {
			return fmt.Errorf("%q comes after %q", name, last)
		}
		got[name], last = string(data), name
		return nil
	}))
	if !maps.Equal(got, o) {
		t.Fatalf("%s: the list differs: %d records, want %d", what, len(got), len(o))
	}
	n := 0
	for name, want := range o {
		if data, err := s.Meta(name); err != nil || string(data) != want {
			t.Fatalf("%s: %s is %.20q, %v", what, name, data, err)
		}
		if n++; n == 500 {
			break
		}
	}
}

// archivedStore returns a closed store with most of its outcomes in the archive.
func archivedStore(t *testing.T) (dir string, o outcomes) {
	dir, o = t.TempDir(), outcomes{}
	s := open(t, dir, Options{unsynced: true})
	for o.add(t, s, firstArchive); s.archiveDue(0) || !s.Archived(); {
		fold(t, s)
	}
	must(t, s.Close())
	return dir, o
}

func formatLine(t *testing.T, dir string) string {
	text, err := os.ReadFile(filepath.Join(dir, formatFile))
	must(t, err)
	line, _, _ := strings.Cut(string(text), "\n")
	return line
}

// Release 0.4.0 may open a store for as long as it would find all records there.
func TestOnlyAnArchiveChangesTheFormat(t *testing.T) {
	s, o := open(t, t.TempDir(), Options{unsynced: true}), outcomes{}
	o.add(t, s, firstArchive/2)
	if fold(t, s); s.Archived() || formatLine(t, s.dir) != "format 9" {
		t.Errorf("with few outcomes: %s", formatLine(t, s.dir))
	}
	o.add(t, s, firstArchive/2)
	if fold(t, s); !s.Archived() || formatLine(t, s.dir) != "format 10" {
		t.Errorf("with many outcomes: %s", formatLine(t, s.dir))
	}
	must(t, s.Close())
	changeByte(t, filepath.Join(s.dir, formatFile), len("format 1"), 1)
	if o.check(t, open(t, s.dir, Options{}), "after a changed digit"); formatLine(t, s.dir) != "format 10" {
		t.Errorf("then: %s", formatLine(t, s.dir))
	}
}

// What a start reads and a fold rewrites does not grow with the outcomes.
func TestOutcomesLeaveTheRecords(t *testing.T) {
	tier.Slow(t)
	dir, o := archivedStore(t)
	s := open(t, dir, Options{unsynced: true})
	for range 20 {
		o.add(t, s, 5000)
		if fold(t, s); s.records.lasting.weight >= archiveStep || s.folded().Records.End > spareGarbage+4<<20 {
			t.Fatalf("with %d outcomes: %+v", len(o), s.folded().Records)
		}
	}
	o.check(t, s, "at the end")
}

// Archived records can be changed and deleted like others, whatever happens in between.
func TestArchivedRecordsChange(t *testing.T) {
	tier.Slow(t)
	dir, o := archivedStore(t)
	r, s := rand.New(rand.NewPCG(tier.Seed(t, 1), 0)), open(t, dir, Options{unsynced: true})
	var names []string
	for n := range 40 {
		must(t, s.Metas(fmt.Sprint(lastingPrefixes[n%len(lastingPrefixes)], n, "-"), func(name string, _ []byte) error { names = append(names, name); return nil }))
	}
	for round := range 12 {
		for range 30 {
			name := names[r.IntN(len(names))]
			if delete(o, name); r.IntN(2) == 0 {
				must(t, s.DropMeta(name))
			} else {
				o[name] = fmt.Sprint(r.Uint64())
				must(t, s.SetMeta(name, []byte(o[name])))
			}
		}
		switch o.add(t, s, r.IntN(2)*archiveStep); round % 4 {
		case 0:
			fold(t, s)
		case 1:
			kill(s)
			s = open(t, s.dir, Options{unsynced: true})
		case 2:
			must(t, s.Close(), os.RemoveAll(filepath.Join(s.dir, hashesDir)))
			s = open(t, s.dir, Options{unsynced: true})
		case 3:
			s = restored(t, s)
		}
		for _, name := range names {
			want, there := o[name]
			if data, err := s.Meta(name); string(data) != want || there == errors.Is(err, ErrNotFound) {
				t.Fatalf("round %d: %s is %q, %v, want %q", round, name, data, err, want)
			}
		}
		o.check(t, s, fmt.Sprint("round ", round))
	}
}

// A crash before the head leaves archived records that do not count, and their numbers are used again.
func TestACrashWhileArchiving(t *testing.T) {
	dir, o := archivedStore(t)
	s := open(t, dir, Options{unsynced: true})
	must(t, s.writeArchive([]entry{{key: namedKey("said/never"), value: []byte("x")}}), s.hashes.flush())
	kill(s)
	s = open(t, dir, Options{unsynced: true})
	for range 2 {
		if data, err := s.Meta("said/never"); !errors.Is(err, ErrNotFound) {
			t.Fatalf("%q, %v", data, err)
		}
		o.check(t, s, "after the crash")
		o.add(t, s, archiveStep)
		fold(t, s)
	}
}

// Either copy repairs the other. A record that both have lost does not count as absent.
func TestADamagedArchive(t *testing.T) {
	tier.Slow(t)
	from, o := archivedStore(t)
	segment := func(dir string, which int) string {
		return filepath.Join(dir, archiveDir+[]string{"", copySuffix}[which], "000000000000.seg")
	}
	whole, err := os.ReadFile(segment(from, 0))
	must(t, err)
	at := bytes.Index(whole, []byte("data "))
	harms := map[string]func(path string){
		"a record": func(path string) { changeByte(t, path, at, 1) },
		"the file": func(path string) { must(t, os.Remove(path)) },
	}
	for what, harm := range harms {
		dir := crash(t, from)
		for _, which := range []int{0, 1, 0} {
			harm(segment(dir, which))
			s := open(t, dir, Options{unsynced: true})
			o.check(t, s, what)
			must(t, s.Verify(noRest), s.Close())
		}
		dir = crash(t, from)
		harm(segment(dir, 0))
		harm(segment(dir, 1))
		s := open(t, dir, Options{unsynced: true})
		for name := range o {
			if _, err = s.Meta(name); err != nil {
				break
			}
		}
		if !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), "archive/000000000000.seg") || s.Err() == nil {
			t.Errorf("%s in both copies: %v", what, err)
		}
		s.Close()
		if _, err := Open(dir, Options{Log: quiet}); !errors.Is(err, ErrDamaged) {
			t.Errorf("%s in both copies, at the next start: %v", what, err)
		}
		must(t, copySparse(segment(from, 1), segment(dir, 1)))
		o.check(t, open(t, dir, Options{unsynced: true}), "with a copy put back")
	}
}

// What a crash has left under a number does not stand in for the record that both copies have lost.
func TestALostRecordAfterACrashWhileArchiving(t *testing.T) {
	s := open(t, t.TempDir(), Options{unsynced: true})
	for _, name := range []string{"said/before the crash", "said/after it"} {
		must(t, s.writeArchive([]entry{{key: namedKey(name), value: []byte("x")}}))
	}
	s.archive.count.Store(1)
	for _, r := range s.archive.copies {
		got, err := r.peek(archiveKind, 1)
		must(t, err)
		changeByte(t, filepath.Join(s.dir, r.fileName(0)), int(got.end)-got.size-frameHead, 1)
	}
	if _, err := s.Meta("said/after it"); !errors.Is(err, ErrDamaged) {
		t.Errorf("%v, want ErrDamaged", err)
	}
}
