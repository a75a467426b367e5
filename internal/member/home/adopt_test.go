package home

import (
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"abad/bft"
	"abad/internal/base/access"
)

func adopt(t *testing.T, bundle, dir string) bool {
	t.Helper()
	done, err := Adopt(bundle, dir)
	if err != nil {
		t.Fatal(err)
	}
	return done.Made
}

func TestAdoptFollower(t *testing.T) {
	bundle, dir, node := t.TempDir(), filepath.Join(t.TempDir(), "home"), create(t, CreateOptions{Nodes: 1})[0]
	refused := func(bundle, dir, why string) {
		t.Helper()
		if _, err := AdoptFollower(bundle, dir); err == nil || !strings.Contains(err.Error(), why) {
			t.Errorf("%v, and not: %s", err, why)
		}
	}
	refused(bundle, dir, "it has no config.toml")
	if _, err := NewFollower(bundle, 7700); err != nil {
		t.Fatal(err)
	}
	refused(node, dir, "is the home of a node")
	refused(bundle, node, "is the home of a node")
	key, _, err := TlogKeys(bundle, rand.Reader)
	if err == nil {
		_, err = AddToken(filepath.Join(bundle, TokensFile), "reader", access.Read)
	}
	if err := errors.Join(err, os.Chmod(filepath.Join(bundle, LogKeyFile), 0o440)); err != nil { // as orchestrators do
		t.Fatal(err)
	}
	if a, err := AdoptFollower(bundle, dir); err != nil || !a.Made {
		t.Fatalf("%+v, %v", a, err)
	}
	if adopted, _, err := TlogKeys(dir, nil); err != nil || !adopted.Equal(key) {
		t.Errorf("another key: %v", err)
	}
	if err := RemoveToken(filepath.Join(dir, TokensFile), "reader"); err != nil {
		t.Fatal(err)
	}
	if a, err := AdoptFollower(bundle, dir); err != nil || a.Made || len(a.Barred) != 1 {
		t.Errorf("a revoked token is back: %+v, %v", a, err)
	}
	replace(t, bundle, CosignerKeyFile, "BEGIN", "BEGUN")
	refused(bundle, dir, CosignerKeyFile)
}

func TestAdopt(t *testing.T) {
	bundles := create(t, CreateOptions{Nodes: 4})
	bundle, dir := bundles[1], filepath.Join(t.TempDir(), "home")
	if err := os.Chmod(filepath.Join(bundle, NodeKeyFile), 0o440); err != nil { // as orchestrators do
		t.Fatal(err)
	}
	if !adopt(t, bundle, dir) {
		t.Error("a home that was not there is not new")
	}
	h, err := Load(dir)
	if err != nil || h.Self != 1 || !h.First {
		t.Fatalf("%+v, %v", h, err)
	}
	// A node that has run stays that way, whatever the bundle says.
	if err := h.MarkStarted(); err != nil {
		t.Fatal(err)
	}
	replace(t, bundle, ClusterFile, "127.0.0.1:7402", "moved.example:7402")
	if adopt(t, bundle, dir) {
		t.Error("the home is new again")
	}
	if h, err = Load(dir); err != nil || h.First || h.Roster.Nodes[2].Addr != "moved.example:7402" {
		t.Errorf("%+v, %v", h, err)
	}
	// A bundle does not take a home back into an earlier era.
	ended := bft.Ended{{Height: 7, Hash: bft.Sum(nil)}}
	if err := h.Reopen(ended); err != nil {
		t.Fatal(err)
	}
	adopt(t, bundle, dir)
	if h, err = Load(dir); err != nil || !slices.Equal(h.Roster.Ended, ended) || h.Roster.Nodes[2].Addr != "moved.example:7402" {
		t.Errorf("%+v, %v", h, err)
	}
	// The store of the home was lost, and the bundle is one from after the first start.
	if err := os.Remove(filepath.Join(bundle, FirstFile)); err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	if !adopt(t, bundle, dir) {
		t.Error("a home that was lost is not made")
	}
	if h, err = Load(dir); err != nil || h.First {
		t.Errorf("a node that may have forgotten its votes counts as new: %+v, %v", h, err)
	}
}

// A node has another key since its bundle was made. It goes on with that, also after a crash on the way into the era
// with the new key. The bundle of another member does not pass for its own.
func TestAdoptAfterAnotherKey(t *testing.T) {
	c := newChanging(t)
	var bundles []string
	for _, h := range c.homes[:2] {
		bundle := t.TempDir()
		for _, name := range requiredFiles {
			data, err := os.ReadFile(filepath.Join(h.Dir, name))
			if err == nil {
				err = os.WriteFile(filepath.Join(bundle, name), data, 0o600)
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		bundles = append(bundles, bundle)
	}
	h := c.homes[1]
	card, err := h.NextCard(rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	c.to.Roster.Nodes[1].Key = card.Key
	if err := os.Mkdir(filepath.Join(h.Dir, "eras"), 0o700); err != nil { // the way stops there
		t.Fatal(err)
	}
	if beginEntry(h.Dir, c.to, nil) != nil || FinishEntry(h.Dir) == nil {
		t.Fatal("the home is in the next era already")
	}
	if err := os.Remove(filepath.Join(h.Dir, "eras")); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		adopt(t, bundles[1], h.Dir)
		if now, err := LoadWithoutShare(h.Dir); err != nil || now.Roster.Ended.Era() != 2 || !now.NodeKey.Public().(ed25519.PublicKey).Equal(card.Key) {
			t.Fatalf("%+v, %v", now, err)
		}
	}
	if _, err := Adopt(bundles[0], h.Dir); err == nil || !strings.Contains(err.Error(), "are homes of different nodes") {
		t.Error(err)
	}
}

func TestAdoptRefuses(t *testing.T) {
	bundles := create(t, CreateOptions{Nodes: 2})
	dir := t.TempDir()
	adopt(t, bundles[0], dir)
	if _, err := Adopt(bundles[1], dir); err == nil || !strings.Contains(err.Error(), "are homes of different nodes") {
		t.Error(err)
	}
	if h, err := Load(dir); err != nil || h.Self != 0 {
		t.Errorf("the home was touched: %v", err)
	}
	for _, name := range []string{ConfigFile, ClusterFile, NodeKeyFile, CoinKeyFile} {
		bundle := create(t, CreateOptions{Nodes: 1})[0]
		if err := os.Remove(filepath.Join(bundle, name)); err != nil {
			t.Fatal(err)
		}
		dir := filepath.Join(t.TempDir(), "home")
		if _, err := Adopt(bundle, dir); err == nil || !strings.Contains(err.Error(), "has no "+name) {
			t.Errorf("without %s: %v", name, err)
		}
		if _, err := os.Stat(dir); err == nil {
			t.Errorf("without %s a home was begun", name)
		}
	}
	bundle := create(t, CreateOptions{Nodes: 1})[0]
	if err := os.WriteFile(filepath.Join(bundle, ConfigFile), make([]byte, maxTOML+1), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := Adopt(bundle, filepath.Join(t.TempDir(), "home")); err == nil || !strings.Contains(err.Error(), "more than") {
		t.Errorf("a file that never ends: %v", err)
	}
}
