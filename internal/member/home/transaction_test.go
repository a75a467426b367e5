package home

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"abad/bft"
)

// A transaction that fails at any step leaves the old files, and one that crashes the old or the new ones.
func TestTransaction(t *testing.T) {
	for _, crash := range []bool{false, true} {
		for steps, done := 0, false; !done; steps++ {
			dir, elsewhere := t.TempDir(), t.TempDir()
			put(t, filepath.Join(dir, "a"), []byte("old"))
			put(t, filepath.Join(elsewhere, "b"), []byte("old"))
			do(t, os.Symlink(filepath.Join(elsewhere, "b"), filepath.Join(dir, "b")))
			old, changed, left := contents(t, dir, elsewhere), map[string]string{filepath.Join(elsewhere, "b"): "new"}, steps
			tx := transaction{fault: func() error {
				if left--; left >= 0 {
					return nil
				}
				if crash {
					panic("crash")
				}
				return fs.ErrClosed
			}}
			for _, name := range []string{"a", "b", "c", "d"} {
				tx.put(filepath.Join(dir, name), []byte("new"), 0o600)
				changed[filepath.Join(dir, name)] = "new"
			}
			func() {
				defer func() { _ = recover() }()
				done = tx.commit() == nil
			}()
			do(t, FinishEntry(dir))
			want := old
			if done || crash && steps >= 2 {
				want = changed
			}
			if got := contents(t, dir, elsewhere); !maps.Equal(got, want) {
				t.Fatalf("crash %v after %d steps: %v", crash, steps, got)
			}
		}
	}
}

func TestCommandsChangeAllOrNothing(t *testing.T) {
	homes, operator := secured(t)
	edit(t, filepath.Join(homes[1], ClusterFile), "10.0.0.2", "10.0.0.9")
	do(t, os.Remove(filepath.Join(operator, ClusterFile)), os.Mkdir(filepath.Join(operator, ClusterFile), 0o700))
	before := contents(t, homes[1], operator)
	if _, err := Publish(homes[1], operator, ""); err == nil || !maps.Equal(before, contents(t, homes[1], operator)) {
		t.Errorf("access has changed files: %v", err)
	}

	dir := t.TempDir()
	adopt(t, homes[0], dir)
	before = contents(t, dir)
	edit(t, filepath.Join(homes[0], ConfigFile), "# retain = 0", "retain = 1000")
	for name, wrong := range map[string]string{ConfigFile: "x = 1", TokensFile: "x = 1", CoinKeyFile: contents(t, homes[1])[filepath.Join(homes[1], CoinKeyFile)]} {
		path := filepath.Join(homes[0], name)
		right := contents(t, homes[0])[path]
		put(t, path, []byte(wrong))
		if _, err := Adopt(homes[0], dir); err == nil || !strings.Contains(err.Error(), path) || !maps.Equal(before, contents(t, dir)) {
			t.Errorf("adopt has changed files with a wrong %s: %v", name, err)
		}
		put(t, path, []byte(right))
	}
}

// A link stays a link, and the old share does not outlive its era where the link leads.
func TestEnterThroughLinks(t *testing.T) {
	c, elsewhere := newChanging(t), t.TempDir()
	dir, share := c.homes[1].Dir, c.next[1].CoinKey.Secret()
	for _, name := range []string{ClusterFile, CoinKeyFile} {
		do(t, os.Rename(filepath.Join(dir, name), filepath.Join(elsewhere, name)), os.Symlink(filepath.Join(elsewhere, name), filepath.Join(dir, name)))
	}
	// A stopped node has the same cluster.toml.
	stopped := c.homes[2]
	do(t, os.Remove(filepath.Join(stopped.Dir, ClusterFile)), os.Symlink(filepath.Join(elsewhere, ClusterFile), filepath.Join(stopped.Dir, ClusterFile)), stopped.KeepRoster())

	do(t, Enter(dir, c.to, nil))
	if got := contents(t, elsewhere); len(got) != 1 || got[filepath.Join(elsewhere, ClusterFile)] != string(mustLoad(t, dir).Roster.Encode()) {
		t.Errorf("behind the links: %v", got)
	}
	do(t, mustLoad(t, dir).SetShare(share))
	if _, err := Load(dir); err != nil || len(contents(t, elsewhere)) != 2 {
		t.Errorf("the new share is not behind the link: %v", err)
	}
	if h, err := Load(stopped.Dir); err != nil || h.Roster.Ended.Era() != 1 || h.KeepRoster() == nil {
		t.Errorf("the stopped node has lost its era, or does not warn: %v", err)
	}
}

func mustLoad(t *testing.T, dir string) *Home {
	t.Helper()
	h, err := LoadWithoutShare(dir)
	do(t, err)
	return h
}

func TestOddDirectories(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "node[1]")
	do(t, os.MkdirAll(filepath.Join(dir, "lost+found"), 0o700), os.MkdirAll(filepath.Join(dir, DataDir, "lost+found"), 0o700), os.Mkdir(filepath.Join(dir, changeDir), 0o700))
	change := Change{After: bft.Hash{1}, Members: mustLoad(t, create(t, CreateOptions{Nodes: 1})[0]).Roster.Cards()}
	do(t, change.Store(dir))
	if list, err := StoredChanges(dir); len(list) != 1 {
		t.Errorf("the name of the home is taken for a pattern: %v", err)
	}
	if _, err := NewCard(dir, Card{Addr: "a.example:1"}, 1, strings.NewReader(strings.Repeat("x", 32))); !errors.Is(err, fs.ErrExist) {
		t.Error(err)
	}
	do(t, os.RemoveAll(filepath.Join(dir, changeDir)))
	if _, err := NewCard(dir, Card{Addr: "a.example:1"}, 1, strings.NewReader(strings.Repeat("x", 32))); err != nil {
		t.Errorf("new volumes: %v", err)
	}

	dir = create(t, CreateOptions{Nodes: 1})[0]
	do(t, os.Remove(filepath.Join(dir, DataDir)), os.Symlink("/not/mounted", filepath.Join(dir, DataDir)))
	if _, err := Load(dir); err == nil || !strings.Contains(err.Error(), "data is a link to /not/mounted, which does not exist") {
		t.Error(err)
	}
}

func TestRosterWithoutComments(t *testing.T) {
	strip := func(dir, lines string) string {
		path := filepath.Join(dir, ClusterFile)
		put(t, path, regexp.MustCompile(lines).ReplaceAll([]byte(contents(t, dir)[path]), nil))
		return path
	}
	for _, lines := range []string{`(?m)^#.*$`, `#.*rules_since.*`, `#later_rules_since.*\n\n`} {
		c := newChanging(t)
		share := c.next[1].CoinKey.Secret()
		do(t, Enter(c.homes[1].Dir, c.to, &share))
		for _, h := range c.homes[:2] { // in the first era and in a later one
			want := mustLoad(t, h.Dir).Roster
			strip(h.Dir, lines)
			if got := mustLoad(t, h.Dir).Roster; got.Name() != want.Name() || got.Rules != bft.NewestRules {
				t.Errorf("without %s: rules %d", lines, got.Rules)
			}
		}
		home := t.TempDir()
		if adopt(t, c.homes[0].Dir, home); mustLoad(t, home).Roster.Rules != bft.NewestRules {
			t.Errorf("without %s: the rules are lost on the way through a bundle", lines)
		}
	}

	// Nothing else tells the rules of the first eras of earlier releases.
	dir := create(t, CreateOptions{Nodes: 1})[0]
	edit(t, filepath.Join(dir, CoinKeyFile), shareFormats[bft.NewestRules], "")
	path := strip(dir, `(?m)^#.*$`)
	if _, err := Load(dir); err == nil || !strings.Contains(err.Error(), "cluster.toml has lost its comments") {
		t.Error(err)
	}
	bare := contents(t, dir)[path]
	for rules, key := range []string{"rules_since = []\n", "rules_since = [1]\n"} {
		if put(t, path, []byte(key+bare)); mustLoad(t, dir).Roster.Rules != bft.Rules(rules) {
			t.Errorf("%s is misread", key)
		}
	}
	if _, err := ParseRoster(path, []byte("rules_since = []\n#rules_since = [1]\n"+bare)); err == nil {
		t.Error("the key and the comment can differ")
	}
}
