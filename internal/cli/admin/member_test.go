package admin

import (
	"slices"
	"strings"
	"testing"

	"abad/api"
	"abad/bft"
)

func TestAChangeThatWaitsForADeadNodeNamesTheWayOut(t *testing.T) {
	for name, c := range map[string]struct {
		stay, down []bft.ID
		want       string
	}{
		"a running node leaves": {[]bft.ID{0, 1, 3}, []bft.ID{3}, "down: node 3\nstart it, or if it is gone for good, replace or remove it first"},
		"too few run":           {[]bft.ID{0, 1, 2}, []bft.ID{2, 3}, "down: carol\nstart it: no change is possible with fewer than 3"},
		"the dead node leaves":  {[]bft.ID{0, 1, 2}, []bft.ID{3}, ""},
		"all stay":              {[]bft.ID{0, 1, 2, 3}, []bft.ID{3}, ""},
		"all run":               {[]bft.ID{0, 1, 3}, nil, ""},
	} {
		now, change := api.Members{Needed: 3}, api.Change{Wanted: []bft.ID{0, 1}, Yes: 2}
		for id := range bft.ID(4) {
			now.Members = append(now.Members, api.Member{Node: id, Up: !slices.Contains(c.down, id)})
		}
		now.Members[2].Name = "carol"
		for _, id := range c.stay {
			change.Members = append(change.Members, api.NextMember{Node: &id})
		}
		var out strings.Builder
		printChange(&out, change, now)
		if _, advice, given := strings.Cut(out.String(), "the change waits"); given != (c.want != "") || !strings.Contains(advice, c.want) {
			t.Errorf("%s:%s", name, &out)
		}
	}
}
