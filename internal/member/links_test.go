package member

import (
	"slices"
	"testing"

	"abad/internal/member/home"
	"abad/proof"
)

func TestAFollowerTakesOnlyTrueLinks(t *testing.T) {
	c := newChanging(t)
	bare := home.Introduction{Roster: c.to.Roster}
	unsigned := slices.Clone(c.to.Links)
	unsigned[0].Certificate = nil
	for name, list := range map[string][]proof.Link{"another cluster's": newChanging(t).to.Links, "an unsigned one": unsigned, "one of no era": {{}}} {
		if !lacksLinks(withLinks(bare, list)) {
			t.Errorf("it takes %s", name)
		}
	}
	if got := withLinks(bare, slices.Repeat(c.to.Links, 2)); lacksLinks(got) || len(got.Links) != 1 {
		t.Errorf("%d links of the true one twice", len(got.Links))
	}
}

// After a forced restart the operator gives the follower another cluster.toml.
func TestAFollowerKeepsItsLinks(t *testing.T) {
	c := newChanging(t)
	h := &home.Home{Dir: t.TempDir(), Roster: c.to.Roster}
	if err := h.WriteFollowed(c.to); err != nil {
		t.Fatal(err)
	}
	h.Roster.Ended = slices.Repeat(h.Roster.Ended, 2)
	if known, err := latest(h); err != nil || known.Roster.Hash() != h.Roster.Hash() || lacksLinks(known) {
		t.Errorf("era %d with %d links: %v", known.Roster.Ended.Era(), len(known.Links), err)
	}
}
