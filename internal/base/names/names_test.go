package names

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"abad/bft"
)

func TestCheck(t *testing.T) {
	for _, name := range []string{"a", "alice", "ACME", "bank-2", "Li", "lol", "node", "node-a", strings.Repeat("x", MaxLength)} {
		if err := Check(name); err != nil {
			t.Error(err)
		}
	}
	for _, name := range []string{
		"", "0", "12", "-1", "+1", "l", "O", "l0", "node2", "Node-2", "n0de1", "2fast", "-a", "a-", "a b", "a_b", "a.b", "a@b", "a/b", "a\n", "<b>",
		"\u0430lice", "ali\u200bce", "\uff41", "\xff", strings.Repeat("x", MaxLength+1),
	} {
		if err := Check(name); err == nil {
			t.Errorf("%q is accepted", name)
		}
	}
}

func TestLookAlikes(t *testing.T) {
	for _, pair := range [][2]string{
		{"alice", "Alice"}, {"alice", "aIice"}, {"alice", "a1ice"}, {"bob", "b0b"}, {"acme", "acrne"}, {"acme", "acr-ne"}, {"west", "vvest"},
		{"dave", "clave"}, {"big-bank", "bigbank"}, {"a-b", "a--b"},
	} {
		l := List{"", pair[0]}
		if err := l.Add(pair[1]); err == nil || err.Error() != fmt.Sprintf("the names %q and %q look alike", pair[0], pair[1]) {
			t.Errorf("%q: %v", pair, err)
		}
	}
	var l List
	for _, name := range []string{"", "alice", "", "alicia", "bank1", "bank2", "bank11"} {
		if err := l.Add(name); err != nil {
			t.Error(err)
		}
	}
}

func TestFind(t *testing.T) {
	l := List{"alice", "", "Carol"}
	for typed, want := range map[string]bft.ID{"alice": 0, " ALICE\u00a0": 0, "1": 1, "carol": 2, "“carol”": 2, "2": 2} {
		if got, err := l.Find(typed); got != want || err != nil {
			t.Errorf("%q is member %d, %v", typed, got, err)
		}
	}
	for _, typed := range []string{"", " ", "3", "-1", "a1ice", "ali", "\u0430lice"} {
		if got, err := l.Find(typed); err == nil {
			t.Errorf("%q is member %d", typed, got)
		}
	}
}

func TestLogger(t *testing.T) {
	var out strings.Builder
	log := List{"alice", ""}.Logger(slog.New(slog.NewTextHandler(&out, nil))).With("part", "x")
	for want, args := range map[string][]any{
		"peer=0 peer_name=alice err=e": {"peer", bft.ID(0), "err", "e"},
		"node=0 node_name=alice":       {"node", 0},
		"peer=1":                       {"peer", 1},
		"peer=http://a height=0":       {"peer", "http://a", "height", 0},
	} {
		out.Reset()
		if log.Info("m", args...); !strings.HasSuffix(out.String(), " part=x "+want+"\n") {
			t.Errorf("got %q, want %q", out.String(), want)
		}
	}
}

func TestLabel(t *testing.T) {
	l := List{"alice", "", "\x1b[2J"}
	for id, want := range map[bft.ID]string{-1: "node -1", 0: "alice", 1: "node 1", 2: "node 2", 3: "node 3"} {
		if got := l.Label(id); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
