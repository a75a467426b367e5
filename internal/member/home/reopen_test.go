package home

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"abad/bft"
	"abad/coin"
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

// Only reopenings under rules 2 count, and no change of the members does, whether it keeps the key or not.
func TestReopenedEras(t *testing.T) {
	var groups []coin.Group
	var r Roster
	for range 2 {
		h, err := Load(create(t, CreateOptions{Nodes: 4})[0])
		if err != nil {
			t.Fatal(err)
		}
		r, groups = h.Roster, append(groups, h.Roster.Group)
	}
	r.Rules = 1
	var want []uint64
	for i, step := range strings.Fields("reopen keep reopen! renew reopen! reopen! keep reopen!") {
		last := bft.Tip{Height: uint64(i + 1), Hash: r.Cluster}
		switch step {
		case "keep":
			r = r.Next(Change{Members: r.Cards()}, r.Group, last)
			r.Rules = 2
		case "renew":
			r = r.Next(Change{Members: r.Cards()}, groups[0], last)
		default:
			r.Ended = append(r.Ended, last)
		}
		if strings.HasSuffix(step, "!") {
			want = append(want, r.Ended.Era())
		}
		read, err := ParseRoster("f", r.Encode())
		if err != nil {
			t.Fatal(err)
		}
		if got := (Introduction{Roster: read}).Document().Reopened; !slices.Equal(got, want) {
			t.Errorf("era %d: %v, want %v", r.Ended.Era(), got, want)
		}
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
		{"era = 2", "era = 3", `"era": it is 3, but must be 2`},
		{"812:", "813:", `"roster_hash": it is `},
		{`"812:`, `"x`, `"ended": "x`},
		{"812:", "0:", `is not the height and the hash of a block`},
	} {
		if _, err := ParseRoster("f", []byte(strings.Replace(string(data), c.old, c.text, 1))); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%v\nwant %s", err, c.want)
		}
	}
}
