package member

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/member/home"
	"abad/internal/node/keygen"
	"abad/ledger"
	"abad/net"
	"abad/proof"
)

// changing has the homes of a cluster, and the next era: the same members with another key.
type changing struct {
	homes, next []*home.Home // next: only the shares count
	to          home.Introduction
}

func newChanging(t *testing.T) changing {
	t.Helper()
	var c changing
	for range 2 {
		var list []*home.Home
		dirs, err := home.Create(home.CreateOptions{Dir: t.TempDir(), Nodes: 4})
		if err != nil {
			t.Fatal(err)
		}
		for _, dir := range dirs {
			h, err := home.Load(dir)
			if err != nil {
				t.Fatal(err)
			}
			list = append(list, h)
		}
		c.homes, c.next = list, c.homes
	}
	old := c.homes[0].Roster
	change := home.Change{After: old.Hash(), Members: old.Cards()}
	group := c.next[0].Roster.Group
	header := ledger.BlockHeader{Version: 1, Cluster: old.Cluster, Era: 1, Epoch: 30, Last: true, Roster: old.Hash(), Next: old.Next(change, group, bft.Tip{}).Name()}
	c.to.Roster = old.Next(change, group, bft.Tip{Height: 30, Hash: header.Hash()})
	c.to.Links = []proof.Link{{Header: header, Certificate: c.sign(t, header), Key: group.PublicKey().Bytes(), Members: c.to.Roster.Members()}}
	return c
}

// sign returns the certificate that any node of the old era can get.
func (c *changing) sign(t *testing.T, header ledger.BlockHeader) []byte {
	t.Helper()
	message := coin.BlockMessage(header.Hash())
	certificate, err := c.homes[0].CoinKey.Combine(message, []coin.Share{{From: 1, Sig: c.homes[1].CoinKey.Sign(message)}, {From: 2, Sig: c.homes[2].CoinKey.Sign(message)}})
	if err != nil {
		t.Fatal(err)
	}
	return certificate
}

// The first key of the cluster, and no other one, leads to the present one in what a node says at /v1/eras.
func TestEras(t *testing.T) {
	c := newChanging(t)
	document := c.to.Document()
	old, next := c.homes[0].Roster, c.next[0].Roster.Group.PublicKey()
	for _, known := range []*coin.PublicKey{old.Group.PublicKey(), next} {
		if key, err := proof.CheckKey(known, document); err != nil || key.String() != next.String() {
			t.Errorf("from %s to %s, %v", known, key, err)
		}
	}
	if len(document.Before) != 1 || document.Before[0].Key != old.Group.PublicKey().String() {
		t.Errorf("before: %+v", document.Before)
	}
	back, err := home.ReadEras(document)
	if err != nil || !follows(back, old) {
		t.Errorf("who has the old roster does not get to the new one: %v", err)
	}
	stranger := newChanging(t)
	follower := &home.Home{Dir: t.TempDir(), Roster: old}
	for want, i := range map[bft.Hash]home.Introduction{c.to.Roster.Hash(): back, old.Hash(): stranger.to} {
		if err := follower.WriteFollowed(i); err != nil {
			t.Fatal(err)
		}
		if known, err := latest(follower); err != nil || known.Roster.Hash() != want {
			t.Errorf("a follower goes on with %s, %v", known.Roster, err)
		}
	}
	if _, err := proof.CheckKey(stranger.homes[0].Roster.Group.PublicKey(), document); !errors.Is(err, proof.ErrInvalid) {
		t.Errorf("another cluster's key: %v", err)
	}
	document.Links = stranger.to.Document().Links
	if _, err := proof.CheckKey(old.Group.PublicKey(), document); !errors.Is(err, proof.ErrInvalid) {
		t.Errorf("another cluster's links: %v", err)
	}
}

// A single peer can prove the next era to a node that was away, and cannot change anything in it.
func TestIntroduction(t *testing.T) {
	c := newChanging(t)
	old := c.homes[0].Roster
	again, err := home.ParseIntroduction(c.to.Encode())
	if err != nil || !follows(again, old) {
		t.Fatalf("%+v, %v", again, err)
	}
	for name, lie := range map[string]func(i *home.Introduction){
		"another key":    func(i *home.Introduction) { i.Roster.Group = old.Group },
		"another member": func(i *home.Introduction) { i.Roster.Nodes[1].Key = i.Roster.Nodes[2].Key },
		"a wrong way":    func(i *home.Introduction) { i.Roster.Nodes[1].Addr = "thief.example:7400" },
		"another end":    func(i *home.Introduction) { i.Roster.Ended[0].Height++ },
		"another past":   func(i *home.Introduction) { i.Roster.Former[0].Nodes++ },
		"no proof":       func(i *home.Introduction) { i.Links = nil },
		"another proof":  func(i *home.Introduction) { i.Links[0].Header.Time++ },
		"no last block": func(i *home.Introduction) { // any peer can have a certificate of the block that announces the end
			l := &i.Links[0]
			l.Header.Epoch, l.Header.Last = 25, false
			l.Certificate, i.Roster.Ended[0] = c.sign(t, l.Header), bft.Tip{Height: 25, Hash: l.Header.Hash()}
		},
		"a proof twice": func(i *home.Introduction) { i.Links = append(i.Links, i.Links...) },
		"a later era": func(i *home.Introduction) {
			i.Roster.Ended = append(i.Roster.Ended, bft.Tip{Height: 60, Hash: old.Cluster})
		},
	} {
		i, err := home.ParseIntroduction(c.to.Encode())
		if err != nil {
			t.Fatal(err)
		}
		if lie(&i); follows(i, old) {
			t.Errorf("%s is believed", name)
		}
	}
}

func TestChange(t *testing.T) {
	r := newChanging(t).homes[0].Roster
	card := func(i byte) home.Card {
		return home.Card{Key: slices.Repeat([]byte{i}, 32), Addr: "host" + string('a'+rune(i)) + ":7400"}
	}
	same := r.Cards()
	for name, c := range map[string]struct {
		members []home.Card
		ok      bool
	}{
		"the same":       {same, true},
		"one more":       {append(r.Cards(), card(1)), true},
		"two more":       {append(r.Cards(), card(1), card(2)), false},
		"one fewer":      {same[1:], true},
		"two fewer":      {same[2:], false},
		"one replaced":   {append(r.Cards()[1:], card(1)), true},
		"two replaced":   {append(r.Cards()[2:], card(1), card(2)), false},
		"only strangers": {[]home.Card{card(1), card(2), card(3), card(4)}, false},
	} {
		change := home.Change{After: r.Hash(), Members: c.members}
		if err := check(change, r); errors.Is(err, errTooMuch) == c.ok || (err == nil) != c.ok {
			t.Errorf("%s: %v", name, err)
		}
		again, err := home.ParseChange("next", change.Encode())
		if err != nil || again.ID() != change.ID() {
			t.Errorf("%s: %+v, %v", name, again, err)
		}
	}
	small := r
	small.Nodes = r.Nodes[:3]
	for name, members := range map[string][]home.Card{"replaced": append(small.Cards()[1:], card(1)), "removed": small.Cards()[1:]} {
		if err := check(home.Change{After: small.Hash(), Members: members}, small); err == nil || !strings.Contains(err.Error(), "a cluster of 3 can only grow") {
			t.Errorf("%s: %v", name, err)
		}
	}
	if err := check(home.Change{After: small.Hash(), Members: same}, small); err != nil {
		t.Errorf("3 members do not get a fourth: %v", err)
	}
	if err := check(home.Change{After: r.Cluster, Members: same}, r); err == nil {
		t.Error("a change for another era is possible")
	}
}

// Whatever change is allowed leaves enough members to keep the key, see package dkg.
func TestEveryChangeCanKeepTheKey(t *testing.T) {
	var cards []home.Card
	for i := range byte(40) {
		cards = append(cards, home.Card{Key: []byte{i}})
	}
	allowed := 0
	for n := 1; n <= 20; n++ {
		var r home.Roster
		for _, c := range cards[:n] {
			r.Nodes = append(r.Nodes, home.Node{Key: c.Key})
		}
		for stay := 1; stay <= n; stay++ {
			for join := range 12 {
				if check(home.Change{After: r.Hash(), Members: cards[n-stay : n+join], KeepKey: true}, r) != nil {
					continue
				}
				allowed++
				if f, next := (n-1)/3, (stay+join-1)/3; stay < f+next+1 || next > 0 && join > next {
					t.Errorf("of %d members %d stay, and %d join", n, stay, join)
				}
			}
		}
	}
	if allowed < 100 {
		t.Errorf("only %d changes are allowed", allowed)
	}
}

// A cluster from before there were numbers for the rules gets the newest ones with its next key.
func TestNewRulesComeWithANewKey(t *testing.T) {
	dirs := newHomes(t, 1)
	dir := dirs[0]
	h, err := home.Load(dir)
	if err != nil {
		t.Fatal(err)
	}
	if h.Roster.Rules != bft.NewestRules {
		t.Errorf("a new cluster has rules %d", h.Roster.Rules)
	}
	h.Roster.Rules = 0
	if err := h.SetShare(h.CoinKey.Secret()); err != nil { // it tells the rules too
		t.Fatal(err)
	}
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
		{1, bft.NewestRules, []keygen.Member{newest, newest}},
		{0, 0, []keygen.Member{newest, {}}},
		{1, 1, []keygen.Member{newest, {Rules: 1}}},
		{0, 0, []keygen.Member{newest, {Rules: 1}}},                     // or a liar could have three nodes name three eras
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

// A member on an earlier release could not enter an era with names.
func TestNamesWaitForUpgrades(t *testing.T) {
	old := newChanging(t).homes[0].Roster
	old.Rules = 2
	peers := []net.PeerStats{{}, {Rules: 3}, {Rules: 3}, {Rules: 2}}
	plain, named, served := old.Cards(), old.Cards(), old.Cards()
	named[0].Name, served[1].API = "alice", "b.example:7500"
	for _, c := range []struct {
		cards []home.Card
		waits bool
	}{{plain, false}, {named, true}, {served, true}, {named[:3], false}} {
		err := checkReaders(home.Change{Members: c.cards}, old, 0, peers)
		if (err != nil) != c.waits || c.waits && !strings.HasPrefix(err.Error(), "node 3 has not been seen") {
			t.Errorf("%v: %v", c.cards, err)
		}
	}
	old.Rules = 3 // no earlier release runs in this era, so a member that is down holds nothing up
	if err := checkReaders(home.Change{Members: named}, old, 0, make([]net.PeerStats, 4)); err != nil {
		t.Error(err)
	}
}
