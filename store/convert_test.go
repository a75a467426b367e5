package store

import (
	"errors"
	"math"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/testing/tier"
)

// oldSteps is the number of steps (see [writeStep]) in the stores of these tests.
const oldSteps = 12

// firstStore makes a store in the old format, and returns its directory.
func firstStore(t *testing.T) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "data")
	s := open(t, t.TempDir(), Options{Identity: []byte("me")})
	for n := range oldSteps {
		must(t, writeStep(s, n+1))
	}
	putBatch(t, s, oldSteps+1, 100+(oldSteps+1)%5*20<<10)
	writeBadgerStore(t, dir, s, oldFormat, false)
	return dir
}

// readFirst opens such a store as a conversion does.
func readFirst(t *testing.T, dir string) *Store {
	return open(t, t.TempDir(), Options{format: oldFormat, reads: dir})
}

// copySteps converts such a store.
func copySteps(from, to *Store) error {
	for n := range int(from.Height()) {
		if err := writeStep(to, n+1); err != nil {
			return err
		}
	}
	return nil
}

// Open converts an old store, and leaves the old one beside it. Wherever a crash comes, the next Open finishes that,
// and meanwhile nobody takes the store for a missing one.
func TestConvert(t *testing.T) {
	tier.Slow(t)
	dir := firstStore(t)
	if _, err := Open(dir, Options{Log: quiet}); !errors.Is(err, ErrVersion) {
		t.Fatalf("nobody says how to convert it: %v", err)
	}
	var crashed []string // copies of the directories as they were then
	writes := 0
	o := Options{Identity: []byte("me"), Convert: copySteps, BeforeWrite: func() error {
		finished, _ := exists(dir) // then Open binds it to the identity
		if writes++; writes%5 != 1 || finished {
			return nil
		}
		at := t.TempDir()
		for _, name := range []string{dir, oldStoreDir(dir)} {
			if _, err := os.Stat(name); err != nil {
				continue
			}
			if err := os.Rename(crash(t, name), filepath.Join(at, filepath.Base(name))); err != nil {
				return err
			}
		}
		crashed = append(crashed, filepath.Join(at, "data"))
		return nil
	}}
	s := open(t, dir, o)
	verifySteps(t, s, oldSteps)
	s.Close()
	o.BeforeWrite = nil
	verifySteps(t, open(t, dir, o), oldSteps)
	verifySteps(t, readFirst(t, oldStoreDir(dir)), oldSteps)

	if len(crashed) < 4 {
		t.Errorf("only %d crashes", len(crashed))
	}
	for _, dir := range crashed {
		if there, err := Exists(dir); !there || err != nil {
			t.Errorf("the store is taken for a missing one: %v", err)
		}
		if _, err := Open(dir, Options{Log: quiet}); !errors.Is(err, ErrVersion) {
			t.Errorf("somebody who cannot convert it begins a new one: %v", err)
		}
		verifySteps(t, open(t, dir, o), oldSteps)
	}
}

// A link to another disk stays, and both stores are there.
func TestConvertBehindALink(t *testing.T) {
	dir := firstStore(t)
	link := filepath.Join(t.TempDir(), "link")
	if err := os.Symlink(dir, link); err != nil {
		t.Fatal(err)
	}
	verifySteps(t, open(t, link, Options{Convert: copySteps}), oldSteps)
	if to, err := os.Readlink(link); to != dir || err != nil {
		t.Errorf("the link leads to %q, %v", to, err)
	}
	if _, err := os.Stat(oldStoreDir(dir)); err != nil {
		t.Error(err)
	}
}

// A mount point cannot get another name, nor can the directory in which the process is.
func TestConvertAMountPoint(t *testing.T) {
	dir := firstStore(t)
	t.Chdir(dir)
	if _, err := Open(".", Options{Log: quiet, Convert: copySteps}); err == nil || !strings.Contains(err.Error(), "create a symbolic link") {
		t.Error(err)
	}
	verifySteps(t, readFirst(t, dir), oldSteps)
}

// A store that cannot be converted stays where it is.
func TestNoConversion(t *testing.T) {
	dir := firstStore(t)
	for name, c := range map[string]struct {
		o    Options
		want error
	}{
		"another node": {Options{Identity: []byte("you")}, ErrIdentity},
		"no room":      {Options{MinFree: math.MaxInt64}, syscall.ENOSPC},
	} {
		c.o.Log, c.o.Convert = quiet, copySteps
		if _, err := Open(dir, c.o); !errors.Is(err, c.want) {
			t.Errorf("%s: %v", name, err)
		}
		if _, err := os.Stat(oldStoreDir(dir)); err == nil {
			t.Errorf("%s: the store was moved", name)
		}
	}
	if err := os.Mkdir(oldStoreDir(dir), 0o700); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(dir, Options{Log: quiet, Convert: copySteps}); err == nil {
		t.Error("another old store is there, and was replaced")
	}
	verifySteps(t, readFirst(t, dir), oldSteps)
}

// Nodes of the first release spoke of blocks that were not durable yet. After a kill, these are in a file.
func TestEarlyBlocks(t *testing.T) {
	dir := firstStore(t)
	s := readFirst(t, dir)
	d := pendingDigests(s)[0]
	blocks := codec.Marshal([]any{
		[]any{oldSteps, []byte("durable already"), []byte{}, []bft.Hash{}},
		[]any{oldSteps + 1, []byte("next"), d[:16], []bft.Hash{d}},
	})
	record := append(make([]byte, macLen), 0, 0, byte(len(blocks)>>8), byte(len(blocks)))
	record = append(record, blocks...)
	mac := s.old.Load().mac.Clone()
	mac.Reset()
	mac.WriteString("\xff\xff\xff\xff\xff\xff\xff\xffEARLY")
	mac.Write(record[macLen:])
	copy(record[:macLen], mac.Sum(nil))
	s.Close()
	if err := os.WriteFile(filepath.Join(dir, "EARLY"), append(record, "an older record"...), 0o600); err != nil {
		t.Fatal(err)
	}
	open(t, dir, Options{Convert: func(from, _ *Store) error {
		data, err := from.Block(oldSteps + 1)
		if string(data) != "next" || from.Height() != oldSteps+1 || len(pendingDigests(from)) != 0 {
			t.Errorf("block %q of %d, %v", data, from.Height(), err)
		}
		return nil
	}})
}
