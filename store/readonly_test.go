package store

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"testing"

	"abad/internal/testing/tier"
)

func treeOf(t *testing.T, dir string) map[string]string {
	tree := map[string]string{}
	must(t, filepath.Walk(dir, func(path string, info fs.FileInfo, err error) error {
		if err == nil {
			data, _ := os.ReadFile(path)
			tree[path] = fmt.Sprint(info.ModTime(), sha256.Sum256(data))
		}
		return err
	}))
	return tree
}

// Such a store gives all records, even where a start would repair or convert something, and changes nothing.
func TestReadOnly(t *testing.T) {
	tier.Slow(t)
	harmed := func(harm func(dir string)) func() (string, *model) {
		return func() (string, *model) { dir, m := stocked(t); harm(dir); return dir, m }
	}
	without := func(name string) func() (string, *model) {
		return harmed(func(dir string) { must(t, os.RemoveAll(filepath.Join(dir, name))) })
	}
	for what, prepare := range map[string]func() (string, *model){
		"closed":               harmed(func(string) {}),
		"without its index":    without(hashesDir),
		"without its redo log": without(redoFile),
		"without its format":   without(formatFile),
		"without its records":  without(recordsName(0)),
		"with leftovers":       harmed(func(dir string) { must(t, os.WriteFile(filepath.Join(dir, recordsName(7)), nil, 0o600)) }),
		"with a damaged head":  harmed(func(dir string) { changeByte(t, filepath.Join(dir, headFile), 3, 1) }),
		"with a damaged table": harmed(func(dir string) {
			changeByte(t, filepath.Join(dir, blocksDir, "000000000000.seg"), pageSize+200*slotSize+7, 1)
		}),
		"of format 8": func() (string, *model) { return badgerStore(t, true) },
		"after a crash": func() (string, *model) {
			dir, m := stocked(t)
			m.grow(t, open(t, dir, Options{unsynced: true}), 10)
			return crash(t, dir), m
		},
	} {
		dir, m := prepare()
		before := treeOf(t, dir)
		s := open(t, dir, Options{ReadOnly: true})
		m.check(t, s, what)
		_, err := s.Room()
		must(t, err, s.Verify(noRest), s.Backup(io.Discard))
		if err := s.SetMeta("name", nil); !errors.Is(err, ErrReadOnly) {
			t.Errorf("%s: a write: %v", what, err)
		}
		if must(t, s.Close()); !maps.Equal(before, treeOf(t, dir)) {
			t.Errorf("%s: the directory has changed", what)
		}
	}
	dir := filepath.Join(t.TempDir(), "none")
	if _, err := Open(dir, Options{ReadOnly: true}); !errors.Is(err, fs.ErrNotExist) || isThere(dir) {
		t.Errorf("without a store: %v", err)
	}
}

// A crash can leave parts of the journal that are trimmed. No start deletes them, because it may be unable to write.
func TestOpenAfterAnInterruptedTrim(t *testing.T) {
	s := open(t, t.TempDir(), Options{unsynced: true})
	var mark write
	mark.mark(keptName, 2)
	must(t, s.Append([]Record{{1, []byte("old")}, {2, []byte("next")}}), s.write(&mark), s.Close())
	for _, o := range []Options{{ReadOnly: true}, {BeforeWrite: func() error { return syscall.ENOSPC }}} {
		s = open(t, s.dir, o)
		if got := s.Epochs(); !slices.Equal(got, []uint64{2}) || journalOf(t, s, 1) != nil {
			t.Errorf("epochs %v", got)
		}
		must(t, s.Close())
	}
	s = open(t, s.dir, Options{unsynced: true})
	must(t, s.Trim(2), s.scan([]byte{journalKey}, func(key, _ []byte) error { return fmt.Errorf("part %x is left", key) }))
}

func TestReadOnlyMeasuresTheOldStore(t *testing.T) {
	dir, _ := badgerStore(t, true)
	want, err := (&Store{disk: disk{dir: dir}}).Size()
	must(t, err)
	if got, err := open(t, dir, Options{ReadOnly: true}).Size(); got != want || err != nil {
		t.Errorf("%d bytes, %v, want %d", got, err, want)
	}
}
