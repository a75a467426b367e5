package home

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"abad/bft"
)

func TestReopen(t *testing.T) {
	dir := create(t, CreateOptions{Nodes: 4})[1]
	h, err := Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := h.MarkStarted(); err != nil {
		t.Fatal(err)
	}
	first := h.Roster.Hash()
	ended := bft.Ended{{Height: 812, Hash: bft.Sum([]byte("x"))}}
	for range 2 { // the second time is like a repetition after a crash
		if err := h.Reopen(ended); err != nil {
			t.Fatal(err)
		}
		if h, err = Load(dir); err != nil || !h.First || !slices.Equal(h.Roster.Ended, ended) || h.Roster.Hash() == first {
			t.Fatalf("%+v, %v", h, err)
		}
	}
	if err := h.MarkStarted(); err != nil {
		t.Fatal(err)
	}
	if h, err = Load(dir); err != nil || h.First {
		t.Errorf("it has run in this era: %+v, %v", h, err)
	}

	// After a crash before the new roster was written, the node is still in the old era.
	// There it has run before.
	old := create(t, CreateOptions{Nodes: 4})[1]
	if err := os.Remove(filepath.Join(old, FirstFile)); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(old, FirstFile+"-2"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if h, err := Load(old); err != nil || h.First {
		t.Errorf("the node counts as new in the old era: %+v, %v", h, err)
	}
}

func TestEndedErrors(t *testing.T) {
	dir := create(t, CreateOptions{Nodes: 4})[0]
	h, err := Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := h.Reopen(bft.Ended{{Height: 812, Hash: bft.Sum([]byte("x"))}}); err != nil {
		t.Fatal(err)
	}
	data, err := os.ReadFile(filepath.Join(dir, ClusterFile))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ old, text, want string }{
		{"era = 2", "era = 3", `"era": it is 3, and must be 2`},
		{"812:", "813:", `"roster_hash": it says `},
		{`"812:`, `"x`, `"ended": "x`},
		{"812:", "0:", `is not the height and the hash of a block`},
	} {
		if _, err := ParseRoster("f", []byte(strings.Replace(string(data), c.old, c.text, 1))); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%v\nwant %s", err, c.want)
		}
	}
}
