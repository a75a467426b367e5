package member

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"

	"abad/bft"
	"abad/client"
	"abad/internal/follow"
	"abad/internal/member/home"
	"abad/ledger"
	"abad/net"
	"abad/proof"
)

// history is an introduction, with the homes that have the key of its era.
type history struct {
	home.Introduction
	holders []*home.Home
}

// next ends the era at a height. Whoever has f+1 shares can do that, also long after it has really ended.
func (h history) next(t *testing.T, height uint64) history {
	t.Helper()
	old, holders := h.Roster, newChanging(t).homes
	change, group := home.Change{After: old.Hash(), Members: old.Cards()}, holders[0].Roster.Group
	header := ledger.BlockHeader{Version: 1, Cluster: old.Cluster, Era: old.Ended.Era(), Epoch: height, Last: true, Roster: old.Hash(), Next: old.Next(change, group, bft.Tip{}).Name()}
	r := old.Next(change, group, bft.Tip{Height: height, Hash: header.Hash()})
	link := proof.Link{Header: header, Certificate: (&changing{homes: h.holders}).sign(t, header), Key: group.PublicKey().Bytes(), Members: r.Members()}
	return history{home.Introduction{Roster: r, Links: append(h.Links[:len(h.Links):len(h.Links)], link)}, holders}
}

// A member and a follower have missed a change, and former members have signed other eras with the retired key.
func TestRetiredKeyLeadsToNoOtherEra(t *testing.T) {
	dirs := newHomes(t, 4)
	var first history
	for _, dir := range dirs {
		first.holders = append(first.holders, load(t, dir))
	}
	first.Roster = first.holders[0].Roster
	second := first.next(t, 30)
	third, forged := second.next(t, 60), first.next(t, 31).next(t, 61).next(t, 91)
	for name, c := range map[string]struct {
		peers []history
		want  *history // nil: none
	}{
		"f+1 have the true one":        {[]history{forged, second, second}, &second},
		"one has the true one":         {[]history{forged, second, first}, nil},
		"the true ones are not as far": {[]history{forged, second, third}, nil},
		"one has gone on":              {[]history{first, second, first}, &second},
		"two have gone on":             {[]history{first, second, third}, &third},
	} {
		t.Run(name, func(t *testing.T) {
			check := func(who string, got *home.Introduction) {
				t.Helper()
				if (got == nil) != (c.want == nil) || got != nil && got.Roster.Hash() != c.want.Roster.Hash() {
					t.Errorf("the %s believes %v", who, got)
				}
			}
			var stances []stance
			var nodes []follow.Peer
			for _, p := range c.peers {
				stances = append(stances, func(_ *testing.T, peer *net.Config, _ *home.Home) { peer.Roster = p.Encode() })
				node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { json.NewEncoder(w).Encode(p.Document()) }))
				defer node.Close()
				api, err := client.New(client.Config{URL: node.URL})
				if err != nil {
					t.Fatal(err)
				}
				defer api.Close()
				nodes = append(nodes, follow.Peer{API: api})
			}
			// All peers answer, however busy the machine is. TestInquiry has those that do not.
			check("follower", askNodes(t.Context(), first.Roster, nodes, maxLook))
			runPeers(t, dirs, first.holders[3], stances...)
			check("member", askAfter(t.Context(), first.holders[3], inquiry{patience: maxLook}, bft.IDSet{}).era)
		})
	}
}
