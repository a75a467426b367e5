package member

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/home"
	"abad/internal/keygen"
	"abad/internal/pace"
	"abad/net"
)

// A cluster from before there were numbers for the rules gets the newest ones with its next key.
func TestNewRulesComeWithANewKey(t *testing.T) {
	dirs := newCluster(t, 1)
	dir := dirs[0]
	h, err := home.Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	if h.Roster.Rules != bft.NewestRules {
		t.Errorf("a new cluster has rules %d", h.Roster.Rules)
	}
	h.Roster.Rules = 0
	if err := os.WriteFile(filepath.Join(dir, home.ClusterFile), h.Roster.Encode(), 0o644); err != nil {
		t.Fatal(err)
	}
	if err := home.WriteChange(dir, &home.Change{After: h.Roster.Hash(), Members: h.Roster.Cards()}); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	ended := make(chan error, 1)
	go func() { ended <- Run(ctx, dir, Options{NoAPI: true}, func(context.Context, *Node) {}) }()
	now := h
	for now.Roster.Ended.Era() == 1 && pace.Sleep(ctx, 10*time.Millisecond) == nil {
		if next, err := home.Load(dir); err == nil { // otherwise it is being written
			now = next
		}
	}
	cancel()
	if err := <-ended; err != nil && !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	if r := now.Roster; r.Ended.Era() != 2 || r.Rules != bft.NewestRules || r.Former[0].Rules != 0 {
		t.Errorf("era %d has rules %d, after %v", r.Ended.Era(), r.Rules, r.Former)
	}
}

func TestRulesThatAllMembersKnow(t *testing.T) {
	newest := keygen.Member{Rules: bft.NewestRules}
	for _, c := range []struct {
		now, want bft.Rules
		members   []keygen.Member
	}{
		{0, bft.NewestRules, []keygen.Member{newest, newest}},
		{0, 0, []keygen.Member{newest, {}}},
		{bft.NewestRules, bft.NewestRules, []keygen.Member{newest, {}}}, // its program is not there, and had to know them before
	} {
		if got := nextRules(c.now, c.members); got != c.want {
			t.Errorf("after rules %d, %v get rules %d", c.now, c.members, got)
		}
	}
}

// A member takes part in a change before this node has a link to it for that.
func TestRulesOfAMemberWithoutALink(t *testing.T) {
	old, joins := home.Card{Key: make([]byte, 32)}, home.Card{Key: []byte("somebody else")}
	now := home.Roster{Nodes: []home.Node{{Key: joins.Key[:5]}, {Key: old.Key}}}
	members := make([]keygen.Member, 2)
	lastKnown(members, []home.Card{old, joins}, now, []net.PeerStats{{}, {Rules: bft.NewestRules}})
	if members[0].Rules != bft.NewestRules || members[1].Rules != 0 {
		t.Errorf("the rules that they know are %+v", members)
	}
}
