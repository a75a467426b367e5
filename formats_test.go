package abad

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"abad/app"
	"abad/bft"
	"abad/internal/base/access"
	"abad/internal/base/codec"
	"abad/internal/base/release"
	"abad/internal/member/home"
	"abad/proof"
)

// newerText is a text as a later release may write it.
func newerText(text []byte) []byte {
	return append([]byte("# This is a new comment.\r\n\r\nformat = 9 # since today\r\nlisten = [[1.5], [{a = 1}]]\r\n"), text...)
}

// newerMap is a CBOR map as a later release may write it.
func newerMap() []byte { return codec.Marshal(map[int]any{-1: 9, 0: 1.5, 1: []any{"x"}, 77: nil}) }

// refused reports whether an error says that only a newer release can read something.
func refused(err error, what string) bool {
	newer, ok := errors.AsType[*release.NewerError](err)
	return ok && newer.Error() == what+" was written by a newer release (format 9, this program supports 5): run that release"
}

// files returns the contents of all files in a directory.
func files(t *testing.T, dir string) string {
	var all strings.Builder
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		fmt.Fprintf(&all, "%s %q\n", path, data)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return all.String()
}

func write(t *testing.T, path string, data []byte) {
	t.Helper()
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
}

// A program that is older than a file in a home changes nothing there, whatever it is asked to do.
func TestHomesOfNewerReleases(t *testing.T) {
	homes, err := home.Create(home.CreateOptions{Dir: t.TempDir(), Nodes: 1})
	if err != nil {
		t.Fatal(err)
	}
	member := homes[0]
	if _, err := home.AddToken(filepath.Join(member, home.TokensFile), "bob", access.Read); err != nil {
		t.Fatal(err)
	}
	founder := filepath.Join(t.TempDir(), "founder")
	card, err := home.NewCard(founder, home.Card{Addr: "127.0.0.1:7400"}, 7500, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	follower := filepath.Join(t.TempDir(), "follower")
	if _, err := home.NewFollower(follower, 7700); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		home  string
		files string // those that the home can have
		do    map[string]func(dir string) error
	}{
		{member, "cluster.toml config.toml tokens.toml node.key coin.key eras next-members.txt next-node.key next-cluster.toml next-coin.key next-eras", map[string]func(string) error{
			"start":         func(dir string) error { return home.FinishEntry(dir) },
			"load":          func(dir string) error { _, err := home.Load(dir); return err },
			"get a share":   func(dir string) error { _, err := home.LoadWithoutShare(dir); return err },
			"adopt over it": func(dir string) error { _, err := home.Adopt(member, dir); return err },
			"adopt it":      func(dir string) error { _, err := home.Adopt(dir, filepath.Join(t.TempDir(), "new")); return err },
		}},
		{founder, "card.txt config.toml node.key founders.txt next-members.txt", map[string]func(string) error{
			"found": func(dir string) error { _, err := home.Found(dir, []home.Card{card}); return err },
			"join":  func(dir string) error { return home.Join(dir, home.Change{Members: []home.Card{card}}) },
		}},
		{follower, "config.toml eras", map[string]func(string) error{
			"follow": func(dir string) error { _, err := home.NewFollower(dir, 7700); return err },
		}},
	} {
		for name, do := range test.do {
			fresh := func() string {
				dir := filepath.Join(t.TempDir(), "home")
				if err := os.CopyFS(dir, os.DirFS(test.home)); err != nil {
					t.Fatal(err)
				}
				for _, secret := range []string{"node.key", "coin.key", "tokens.toml"} {
					os.Chmod(filepath.Join(dir, secret), 0o600) // CopyFS has opened them to others
				}
				return dir
			}
			if err := do(fresh()); err != nil {
				t.Errorf("%s: %v", name, err)
			}
			for file := range strings.FieldsSeq(test.files) {
				dir := fresh()
				path := filepath.Join(dir, file)
				data, _ := os.ReadFile(path) // it may not be there yet
				if strings.HasSuffix(file, "eras") {
					write(t, path, newerMap())
				} else {
					write(t, path, newerText(data))
				}
				before := files(t, dir)
				if err := do(dir); !refused(err, path) {
					t.Errorf("%s with a newer %s: %v", name, file, err)
				}
				if files(t, dir) != before {
					t.Errorf("%s with a newer %s has changed files", name, file)
				}
			}
		}
	}
}

// A follower that was in a later era must not begin again in an earlier one.
func TestErasOfNewerReleases(t *testing.T) {
	h := home.Home{Dir: t.TempDir()}
	path := filepath.Join(h.Dir, "eras")
	write(t, path, codec.Marshal(map[int]any{0: newerText(nil)}))
	if _, err := h.ReadFollowed(); !refused(err, path) {
		t.Error(err)
	}
}

// Everything that comes in files elsewhere, or from others.
func TestDocumentsOfNewerReleases(t *testing.T) {
	machine, err := app.Open(nil, app.Config{Name: "test", Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	defer machine.Close()
	text := newerText([]byte("127.0.0.1:7400/00\n"))
	for name, test := range map[string]struct {
		what string
		read func() error
	}{
		"roster":       {"x", func() error { _, err := home.ParseRoster("x", text); return err }},
		"settings":     {"x", func() error { _, err := home.ParseConfig("x", text); return err }},
		"tokens":       {"x", func() error { _, err := home.ParseTokens("x", text); return err }},
		"cards":        {"x", func() error { _, err := home.ParseCards("x", text); return err }},
		"members":      {"x", func() error { _, err := home.ParseChange("x", text); return err }},
		"card":         {"the node identity", func() error { _, err := home.ParseCard(string(text)); return err }},
		"introduction": {"the introduction", func() error { _, err := home.ParseIntroduction(newerMap()); return err }},
		"proof": {"the proof", func() error {
			_, err := proof.Decode(newerMap())
			if !errors.Is(err, proof.ErrInvalid) {
				t.Error("programs that look for ErrInvalid miss a newer proof")
			}
			return err
		}},
		"snapshot": {"the snapshot", func() error {
			return machine.Restore(strings.NewReader("abad/state/v9\nx"), func(uint64, bft.Hash) error { return nil })
		}},
	} {
		if err := test.read(); !refused(err, test.what) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// The state of an application is refused before its database is opened, which would change files.
func TestStatesOfNewerReleases(t *testing.T) {
	c := app.Config{Name: "test", Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler)}
	m, err := app.Open(nil, c)
	if err == nil {
		err = m.Close()
	}
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(c.Dir, "format"), newerText(nil))
	before := files(t, c.Dir)
	if _, err := app.Open(nil, c); !refused(err, c.Dir) {
		t.Error(err)
	}
	if files(t, c.Dir) != before {
		t.Error("files have changed")
	}
	write(t, filepath.Join(c.Dir, "format"), []byte("format 1\n"))
	if m, err = app.Open(nil, c); err != nil {
		t.Fatal(err)
	}
	m.Close()
}

// Settings without a format, and with the first one, mean the same, however an editor has saved them.
func TestFirstFormat(t *testing.T) {
	want, err := home.ParseConfig("x", []byte("api = \"127.0.0.1:1\"\n[log]\nformat = \"json\"\n"))
	if err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{
		"format = 1\napi = \"127.0.0.1:1\"\n[log]\nformat = \"json\"\n",
		"\ufeffformat = 1 \r\napi = \"127.0.0.1:1\"\r\n\r\n[log]\r\nformat = \"json\"  \r\n",
		"\ufeff# mine\r\napi = \"127.0.0.1:1\"\r\n  [log]\r\nformat = \"json\"",
	} {
		if got, err := home.ParseConfig("x", []byte(text)); err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("%q: %+v, %v", text, got, err)
		}
	}
	if _, err := home.ParseConfig("x", []byte("format = 1\n\n[log]\nlevle = 1")); err == nil || !bytes.HasPrefix([]byte(err.Error()), []byte("x:4: ")) {
		t.Errorf("the line of an error has moved: %v", err)
	}
}
