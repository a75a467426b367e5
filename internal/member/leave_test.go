package member

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"abad/bft"
	"abad/internal/member/home"
	"abad/internal/node"
)

// secrets returns the files of a home that have a share of a threshold key, or a journal that leads to one.
func secrets(t *testing.T, dir string) (list []string) {
	t.Helper()
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		name, _ := filepath.Rel(dir, path)
		if top, _, _ := strings.Cut(filepath.ToSlash(name), "/"); top == "next" || top == "founding" || bytes.Contains(data, []byte("COIN KEY SHARE")) {
			list = append(list, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return list
}

// copyShare writes the share of a home to other files there.
func copyShare(t *testing.T, dir string, names ...string) {
	t.Helper()
	share, err := os.ReadFile(filepath.Join(dir, home.CoinKeyFile))
	for _, name := range names {
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, name), share, 0o600))
	}
	if err != nil {
		t.Fatal(err)
	}
}

// The member has dealt its share for a change that was given up, and crashes have left copies.
func TestLeaverDeletesItsShare(t *testing.T) {
	dirs := newHomes(t, 4)
	makeKeyIn(t, dirs, func(c *home.Change) { c.KeepKey = true })
	for i, end := range []*node.Over{{Last: bft.Tip{Height: 30}}, nil} {
		dir := dirs[i]
		copyShare(t, dir, "next-coin.key", ".new-123")
		if had := secrets(t, dir); len(had) < 4 {
			t.Fatalf("it has only %q", had)
		}
		if _, err := (&life{dir: dir}).work(t.Context(), left, news{end: end}); !errors.Is(err, ErrLeft) {
			t.Fatal(err)
		}
		if kept := secrets(t, dir); kept != nil {
			t.Errorf("it has left, and keeps %q", kept)
		}
		if _, err := home.Load(dir); !errors.Is(err, ErrLeft) {
			t.Errorf("its home does not say why: %v", err)
		}
	}
}

// After a crash on the way out, the next start deletes the rest. It needs no peer for that.
func TestLeavingGoesOnAfterACrash(t *testing.T) {
	dir := newHomes(t, 4)[0]
	h := load(t, dir)
	path := filepath.Join(dir, home.CoinKeyFile)
	share, err := os.ReadFile(path)
	if err := errors.Join(err, h.Leave(), os.WriteFile(path, share, 0o600)); err != nil {
		t.Fatal(err)
	}
	leaves(t, dir)
	leaves(t, dir)
}

// An orchestrator copies the first files into the home before each start.
func TestBundleBringsNoShareBack(t *testing.T) {
	bundle, dir := newHomes(t, 4)[0], filepath.Join(t.TempDir(), "home")
	if _, err := home.Adopt(bundle, dir); err != nil {
		t.Fatal(err)
	}
	if err := load(t, dir).Leave(); err != nil {
		t.Fatal(err)
	}
	if _, err := home.Adopt(bundle, dir); err != nil || secrets(t, dir) != nil {
		t.Errorf("%q, %v", secrets(t, dir), err)
	}
}

// A home that has left becomes a member again, and then has no other share than its new one.
func TestLeaverCanComeBack(t *testing.T) {
	c := newChanging(t)
	h, share := c.homes[0], c.next[0].CoinKey.Secret()
	if err := errors.Join(h.Leave(), h.SetShare(h.CoinKey.Secret())); err != nil {
		t.Fatal(err)
	}
	load(t, h.Dir)
	if err := errors.Join(h.Leave(), os.WriteFile(filepath.Join(h.Dir, ".new-123"), []byte("-----BEGIN ABAD COIN KEY SHARE-----"), 0o600), home.Enter(h.Dir, c.to, &share)); err != nil {
		t.Fatal(err)
	}
	if s, err := (&life{dir: h.Dir}).load(); s != running || err != nil || !slices.Equal(secrets(t, h.Dir), []string{home.CoinKeyFile}) {
		t.Errorf("it is %s with %q: %v", s, secrets(t, h.Dir), err)
	}
	load(t, h.Dir)
}
