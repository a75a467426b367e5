package store

import (
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"abad/internal/testing/tier"
)

// fold moves the contents of the redo log to the other files.
func fold(t *testing.T, s *Store) {
	t.Helper()
	if err := s.write(&write{fold: true}); err != nil {
		t.Fatal(err)
	}
}

// lastRecord reads a redo log, and returns the offsets of its last record.
func lastRecord(t *testing.T, dir string) (data []byte, begin, end int) {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(dir, redoFile))
	if err != nil {
		t.Fatal(err)
	}
	r, err := headed(data, redoMagic)
	if err != nil {
		t.Fatal(err)
	}
	last := uint64(0)
	for at := pageSize; at < len(data); at += pageSize {
		if number, _, size := r.read(data[at:]); size > 0 && number > last {
			begin, last = at, number
			end = at + redoHead + int(binary.BigEndian.Uint32(data[at+macLen+8:]))
		}
	}
	return data, begin, end
}

// Reads return the same whether the data is in memory, folded or both, and also
// after a crash.
func TestRecentAndFolded(t *testing.T) {
	tier.Slow(t)
	random := rand.New(rand.NewPCG(1, 2))
	dir := t.TempDir()
	s := open(t, dir, Options{})
	want := map[string]string{}
	name := func() string { return fmt.Sprint("name ", random.IntN(40)) }
	check := func() {
		t.Helper()
		got := map[string]string{}
		var names []string
		err := s.Metas("name", func(name string, data []byte) error {
			got[name] = string(data)
			names = append(names, name)
			return nil
		})
		if err != nil || !maps.Equal(got, want) || !slices.IsSorted(names) {
			t.Fatalf("%d of %d records, sorted %v, %v", len(got), len(want), slices.IsSorted(names), err)
		}
		for i := range 40 {
			name := fmt.Sprint("name ", i)
			data, err := s.Meta(name)
			if value, here := want[name]; here != (err == nil) || string(data) != value {
				t.Fatalf("%s: %q where %q is right, %v", name, data, value, err)
			}
		}
	}
	for i := range 600 {
		switch n := name(); random.IntN(13) {
		default:
			want[n] = strings.Repeat(fmt.Sprint(i), 1+random.IntN(50))
			if err := s.SetMeta(n, []byte(want[n])); err != nil {
				t.Fatal(err)
			}
		case 0, 1, 2:
			delete(want, n)
			if err := s.DropMeta(n); err != nil {
				t.Fatal(err)
			}
		case 3:
			want[n] = strings.Repeat("large", maxRedo/5+1) // is folded with everything before it
			if err := s.SetMeta(n, []byte(want[n])); err != nil {
				t.Fatal(err)
			}
		case 4:
			fold(t, s)
		case 6:
			if err := s.foldHalf(); err != nil {
				t.Fatal(err)
			}
		case 5:
			kill(s)
			s = open(t, dir, Options{})
		}
		if i%10 == 0 {
			check()
		}
	}
	check()
}

// When the log is full, it begins again. It can still be read completely, whatever
// older records remain after the end.
func TestRedoLogWrapsAround(t *testing.T) {
	tier.Slow(t)
	s := open(t, t.TempDir(), Options{})
	rounds, before := 0, int64(0)
	var last string
	for i := 0; rounds < 3; i++ {
		last = fmt.Sprint(i)
		if err := s.SetMeta("counter", append(make([]byte, 3*pageSize), last...)); err != nil {
			t.Fatal(err)
		}
		if s.redo.at < before {
			rounds++ // of both halves
		}
		before = s.redo.at
		if i%97 == 0 || s.redo.at < halves[s.redo.half].begin+6*pageSize {
			c := open(t, crash(t, s.dir), Options{})
			if data, err := c.Meta("counter"); err != nil || string(data[3*pageSize:]) != last {
				t.Fatalf("write %d is lost: %v", i, err)
			}
			if c.Transactions() != s.Transactions() {
				t.Fatalf("%d writes, and %d before the crash", c.Transactions(), s.Transactions())
			}
			c.Close()
		}
	}
}

// The process ends or the power fails while one half of the log is not folded
// yet, and the other half has newer records. The test does this several times.
func TestCrashDuringFold(t *testing.T) {
	tier.Slow(t)
	s := open(t, t.TempDir(), Options{})
	n := 0
	fill := func() {
		for half := s.redo.half; s.redo.half == half; {
			n++
			if err := s.SetMeta(fmt.Sprint("name ", n), make([]byte, 3*pageSize)); err != nil {
				t.Fatal(err)
			}
		}
	}
	for round := range 5 {
		before := crash(t, s.dir) // the other files before
		fill()
		log, err := os.ReadFile(filepath.Join(s.dir, redoFile))
		if err != nil {
			t.Fatal(err)
		}
		if err := s.awaitFold(); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(before, redoFile), log, 0o600); err != nil {
			t.Fatal(err)
		}
		for range 2 {
			c := open(t, before, Options{})
			for i := 1; i <= n; i++ {
				if _, err := c.Meta(fmt.Sprint("name ", i)); err != nil {
					t.Fatalf("round %d: write %d of %d is lost: %v", round, i, n, err)
				}
			}
			if c.Transactions() != s.Transactions() || c.redo.half != s.redo.half || c.redo.at != s.redo.at {
				t.Fatalf("round %d: the log goes on at %d with %d writes, not at %d with %d", round, c.redo.at, c.Transactions(), s.redo.at, s.Transactions())
			}
			// The other half is folded before it is written again.
			if err := c.awaitFold(); err != nil || c.folded().Writes != s.folded().Writes {
				t.Fatalf("round %d: all is folded up to %d, and should be up to %d: %v", round, c.folded().Writes, s.folded().Writes, err)
			}
			kill(c)
		}
	}
}

// The other files are much older than the redo log.
func TestTheHeadIsBehind(t *testing.T) {
	s := open(t, t.TempDir(), Options{unsynced: true})
	for _, writes := range []int{1, redoSize / pageSize, 3 * redoSize / pageSize} {
		if err := s.SetMeta("x", nil); err != nil {
			t.Fatal(err)
		}
		before := crash(t, s.dir)
		fold(t, s) // so that not everything is in the log
		for range writes {
			if err := s.SetMeta("x", []byte("y")); err != nil {
				t.Fatal(err)
			}
		}
		log, err := os.ReadFile(filepath.Join(s.dir, redoFile))
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(s.awaitFold(), os.WriteFile(filepath.Join(before, redoFile), log, 0o600)); err != nil {
			t.Fatal(err)
		}
		if _, err := Open(before, Options{Log: quiet}); !errors.Is(err, ErrDamaged) {
			t.Errorf("%d writes later: %v", writes, err)
		}
	}
}

// The log never overwrites records that are not folded yet, and folds are
// in order. So whoever needs the other half, or a fold, waits for the running
// fold.
func TestOneFoldAtATime(t *testing.T) {
	large := make([]byte, maxRedo+1)
	for name, call := range map[string]func(*Store) error{
		"the next half": (*Store).foldHalf,
		"a large write": func(s *Store) error { return s.SetMeta("large", large) },
		"Close":         (*Store).Close,
	} {
		s := open(t, t.TempDir(), Options{})
		folding, done := make(chan error), make(chan error)
		s.folding = func() error { return <-folding }
		go func() { done <- call(s) }()
		select {
		case err := <-done:
			t.Errorf("%s did not wait: %v", name, err)
			close(folding)
		case folding <- nil:
			if err := <-done; err != nil {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}

// Clients cannot forge records with the values that they choose. Neither the remains of
// a torn record nor a record of another store is accepted.
func TestForgedRecords(t *testing.T) {
	other := open(t, t.TempDir(), Options{})
	forged := func(number uint64) []byte {
		data := make([]byte, redoHead)
		binary.BigEndian.PutUint64(data[macLen:], number)
		data = encodeEntries(data, []entry{{key: namedKey("forged"), value: []byte("x")}})
		binary.BigEndian.PutUint32(data[macLen+8:], uint32(len(data)-redoHead))
		copy(data, other.redo.sum(data[macLen:]))
		return append(data, make([]byte, pageSize-len(data))...)
	}
	s := open(t, t.TempDir(), Options{})
	last := s.Transactions()
	log, err := os.OpenFile(filepath.Join(s.dir, redoFile), os.O_WRONLY, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()
	for i := range uint64(8) {
		if _, err := log.WriteAt(forged(last+1+i), s.redo.at+int64(i)*pageSize); err != nil {
			t.Fatal(err)
		}
	}
	c := open(t, crash(t, s.dir), Options{})
	if _, err := c.Meta("forged"); !errors.Is(err, ErrNotFound) || c.Transactions() != last {
		t.Errorf("%d writes where there were %d, %v", c.Transactions(), last, err)
	}
	other.redo.mac = s.redo.mac // with the key of this store it is accepted
	if _, err := log.WriteAt(forged(last+1), s.redo.at); err != nil {
		t.Fatal(err)
	}
	if _, err := open(t, crash(t, s.dir), Options{}).Meta("forged"); err != nil {
		t.Errorf("the test forges badly: %v", err)
	}
}

func TestRedoLogOfAnotherSize(t *testing.T) {
	for _, size := range []int64{0, redoSize - 1, redoSize + 1} {
		dir := t.TempDir()
		must(t, createRedo(dir), os.Truncate(filepath.Join(dir, redoFile), size))
		if _, _, err := readRedo(dir, redoMagic, 0); !errors.Is(err, ErrDamaged) {
			t.Errorf("%d bytes: got %v, want %v", size, err, ErrDamaged)
		}
	}
}

// The remains of a value can look like a record that reaches beyond the end of the file.
func TestRecordBeyondTheRedoLog(t *testing.T) {
	dir := t.TempDir()
	must(t, createRedo(dir))
	data, _, _ := lastRecord(t, dir)
	lastPage := data[redoSize-pageSize:]
	binary.BigEndian.PutUint64(lastPage[macLen:], 2)
	binary.BigEndian.PutUint32(lastPage[macLen+8:], pageSize-redoHead+1)
	must(t, os.WriteFile(filepath.Join(dir, redoFile), data, 0o600))
	if _, records, err := readRedo(dir, redoMagic, 0); err != nil || len(records) > 0 {
		t.Errorf("got %d records and %v, want an empty log", len(records), err)
	}
}

func FuzzDecodeEntries(f *testing.F) {
	f.Add(encodeEntries(nil, []entry{{key: []byte("k"), value: []byte("v")}, {key: []byte("gone"), remove: true}}))
	f.Fuzz(func(t *testing.T, data []byte) {
		entries, err := decodeEntries(data)
		if err != nil {
			return
		}
		again, err := decodeEntries(encodeEntries(nil, entries))
		if err != nil || len(again) != len(entries) {
			t.Fatalf("%d entries, and %d read back: %v", len(entries), len(again), err)
		}
	})
}
