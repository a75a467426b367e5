package rbc

import (
	"testing"

	"abad/bft"
)

// The page of a node tells by the minority of the ECHOs who was told something else.
func TestMinority(t *testing.T) {
	for _, c := range []struct {
		votes string // node i votes for the i-th letter
		want  []bft.ID
	}{
		{"", nil},
		{"aaaa", nil},
		{"ab", []bft.ID{1}},
		{"abb", []bft.ID{0}},
		{"abca", []bft.ID{1, 2}},
	} {
		var votes tally
		var want bft.IDSet
		for id, letter := range c.votes {
			if _, err := votes.add(bft.ID(id), Msg{Kind: Echo, Hash: bft.Hash{byte(letter)}}); err != nil {
				t.Fatal(err)
			}
		}
		for _, id := range c.want {
			want.Add(id)
		}
		if got := votes.minority(); got != want {
			t.Errorf("%q: %v, not %v", c.votes, got, want)
		}
	}
}
