package member

import (
	"crypto/ed25519"
	"slices"
	"testing"

	"abad/client"
	"abad/internal/member/home"
)

// A follower keeps the last era that it has learned, but its operator may edit the addresses in cluster.toml afterward.
func TestFollowerUsesEditedAddresses(t *testing.T) {
	roster := func(window int, apis ...string) home.Roster {
		r := home.Roster{Window: window} // it stands for the era, as both are in the hash
		for i, api := range apis {
			r.Nodes = append(r.Nodes, home.Node{Key: ed25519.PublicKey{31: byte(i)}, API: api})
		}
		return r
	}
	const a, b, c = "https://a.example:7500", "https://b.example:7500", "https://c.example:7500"
	for name, test := range map[string]struct {
		learned home.Roster
		want    []string
	}{
		"the same era, without addresses": {roster(1, "", ""), []string{a, b}},
		"the same era, before a move":     {roster(1, a, c), []string{a, b}},
		"a later era, without addresses":  {roster(2, "", ""), []string{a, b}},
		"a later era, after a move":       {roster(2, a, c), []string{a, c}},
		"a later era, after a removal":    {roster(2, ""), []string{a}},
	} {
		l := follower{home: &home.Home{Roster: roster(1, a, b)}, nodes: []client.Config{{}}}
		if err := l.connect(test.learned); err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, p := range l.peers {
			got = append(got, p.Name)
		}
		if l.disconnect(); !slices.Equal(got, test.want) {
			t.Errorf("%s: follows %q, not %q", name, got, test.want)
		}
	}
}
