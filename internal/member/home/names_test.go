package home

import (
	"bytes"
	"crypto/ed25519"
	"crypto/rand"
	"fmt"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"abad/bft"
)

func TestCardsWithDetails(t *testing.T) {
	key := ed25519.PublicKey(bytes.Repeat([]byte{7}, ed25519.PublicKeySize))
	lists := map[bft.Hash]bool{}
	for head, c := range map[string]Card{
		"a.example:1/":                     {Addr: "a.example:1"},
		"alice@a.example:1/":               {Addr: "a.example:1", Name: "alice"},
		"a.example:1/[::1]:2/":             {Addr: "a.example:1", API: "[::1]:2"},
		"Alice-2@a.example:1/b.example:2/": {Addr: "a.example:1", Name: "Alice-2", API: "b.example:2"},
	} {
		c.Key = key
		if got, err := ParseCard(c.String()); err != nil || !reflect.DeepEqual(got, c) || !strings.HasPrefix(c.String(), head+"0707") {
			t.Errorf("%s comes back as %+v, %v", c, got, err)
		}
		for _, edited := range []string{"@" + c.String(), "b" + c.String(), strings.Replace(c.String(), "/0707", "//0707", 1), strings.Replace(c.String(), "/0707", "/c:3/0707", 1)} {
			if _, err := ParseCard(edited); err == nil {
				t.Errorf("%s is accepted", edited)
			}
		}
		cards := []Card{c}
		lists[clusterOf(cards, 0)], lists[Change{Members: cards}.ID()] = true, true
		if got := string(Change{Members: cards}.Encode()); strings.Contains(got, "\nformat 5\n") != (head != "a.example:1/") {
			t.Errorf("the wrong format:\n%s", got)
		}
	}
	if len(lists) != 8 {
		t.Errorf("%d fingerprints for 8 lists", len(lists))
	}
	for _, c := range []Card{{Name: "7"}, {Name: "a\x1b"}, {API: "b.example"}, {API: "0.0.0.0:1"}} {
		c.Key, c.Addr = key, "a.example:1"
		if _, err := ParseCard(c.String()); err == nil {
			t.Errorf("%q is accepted", c)
		}
		if _, err := NewCard(filepath.Join(t.TempDir(), "a"), c, 1, rand.Reader); err == nil {
			t.Errorf("%q is made", c)
		}
	}
}

func TestListsWithClashes(t *testing.T) {
	for want, cards := range map[string][]Card{
		`list:3: two members have the name "bob"`:        {{Name: "bob"}, {Name: "bob"}},
		`list:3: the names "bob" and "B0b" look alike`:   {{Name: "bob"}, {Name: "B0b"}},
		`list:3: the same API address as in line 2: A:1`: {{API: "a:1"}, {API: "A:1"}},
	} {
		for i := range cards {
			cards[i].Key, cards[i].Addr = bytes.Repeat([]byte{byte(i)}, ed25519.PublicKeySize), fmt.Sprint("h:", i+1)
		}
		if _, err := ParseCards("list", cardLines(cards)); err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

// What is on the cards reaches every node, and what an operator has noted stays in that one home.
func TestDetailsInTheNextEra(t *testing.T) {
	h, err := Load(create(t, CreateOptions{Nodes: 4})[0])
	if err != nil {
		t.Fatal(err)
	}
	enter := func(cards []Card) Roster {
		t.Helper()
		next := h.Roster.Next(Change{Members: cards}, h.Roster.Group, bft.Tip{Height: h.Roster.Ended.Era(), Hash: bft.Hash{1}})
		told, err := ParseIntroduction(Introduction{Roster: next}.Encode())
		if err != nil || told.Roster.Members() != next.Members() {
			t.Fatalf("a node that was away learns %+v, %v", told.Roster.Nodes, err)
		}
		if err := Enter(h.Dir, told, nil); err != nil {
			t.Fatal(err)
		}
		if h, err = LoadWithoutShare(h.Dir); err != nil || !reflect.DeepEqual(h.Roster.Cards(), cards) {
			t.Fatalf("the home does not have %v: %v", cards, err)
		}
		return h.Roster
	}
	first, cards := h.Roster, h.Roster.Cards()
	if Detailed(cards) || bytes.Contains(first.Encode(), []byte("format =")) {
		t.Fatalf("earlier releases cannot read %s", first.Encode())
	}
	cards[0].Name, cards[1].API = "alice", "127.0.0.1:9"
	r := enter(cards)
	if APIURL(r.Nodes[1].API) != "https://127.0.0.1:9" || r.Nodes[2].API != first.Nodes[2].API || r.Label(0) != "alice" || r.Label(1) != "node 1" {
		t.Errorf("the nodes are %+v", r.Nodes)
	}
	if card, err := h.NextCard(rand.Reader); err != nil || card.Name != "alice" {
		t.Errorf("with a new key it is %v, %v", card, err)
	}
	if _, err := ParseRoster("c", bytes.Replace(r.Encode(), []byte("index = 1\n"), []byte("index = 1\nname = \"a1ice\"\n"), 1)); err == nil || !strings.Contains(err.Error(), `"alice" and "a1ice"`) {
		t.Errorf("look-alikes in cluster.toml: %v", err)
	}
	for _, edit := range []func(n []Node){func(n []Node) { n[0].Name = "bob" }, func(n []Node) { n[1].API += "9" }} {
		forged, _ := ParseRoster("c", r.Encode())
		if edit(forged.Nodes); forged.Hash() != r.Hash() || forged.Members() == r.Members() {
			t.Errorf("the wrong hashes cover %+v", forged.Nodes)
		}
	}
	cards[1].API = ""
	if r = enter(cards); r.Nodes[1].API != "" {
		t.Errorf("the API of an earlier card stays: %s", r.Nodes[1].API)
	}
}
