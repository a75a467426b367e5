package home

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"abad/bft"
	"abad/coin"
	"abad/ledger"
	"abad/proof"
)

// changing has the homes of a cluster, and the next era: the same members with another key.
type changing struct {
	homes, next []*Home // next: only the shares count
	to          Introduction
}

func newChanging(t *testing.T) changing {
	t.Helper()
	var c changing
	for range 2 {
		var list []*Home
		dirs, err := Create(CreateOptions{Dir: t.TempDir(), Nodes: 4})
		if err != nil {
			t.Fatal(err)
		}
		for _, dir := range dirs {
			h, err := Load(dir)
			if err != nil {
				t.Fatal(err)
			}
			list = append(list, h)
		}
		c.homes, c.next = list, c.homes
	}
	old := c.homes[0].Roster
	change := Change{After: old.Hash(), Members: old.Cards()}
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

// However far a home was on its way into an era when its node was killed, the next start gets it there.
func TestEnter(t *testing.T) {
	c := newChanging(t)
	share := c.next[1].CoinKey.Secret()
	dir, next := c.homes[1].Dir, c.to.Roster
	key, err := encodeCoinKey(share)
	if err != nil {
		t.Fatal(err)
	}
	write := func(name string, data []byte) {
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	old, oldKey := c.homes[1].Roster.Encode(), []byte(nil)
	if oldKey, err = os.ReadFile(filepath.Join(dir, CoinKeyFile)); err != nil {
		t.Fatal(err)
	}
	for name, state := range map[string]func(){
		"not begun":          func() { write(nextShare, key); write(nextFile, next.Encode()) },
		"with its new share": func() { write(CoinKeyFile, key); write(nextFile, next.Encode()) },
		"almost there":       func() { write(CoinKeyFile, key); write(ClusterFile, next.Encode()); write(nextFile, next.Encode()) },
	} {
		write(ChangeFile, Change{After: c.homes[1].Roster.Hash(), Members: next.Cards()}.Encode())
		write(ClusterFile, old)
		write(CoinKeyFile, oldKey)
		state()
		if err := FinishEntry(dir); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		h, err := Load(dir)
		if err != nil || h.Roster.Hash() != next.Hash() || !h.First {
			t.Fatalf("%s: %+v, %v", name, h, err)
		}
		if _, err := os.Stat(filepath.Join(dir, nextFile)); err == nil {
			t.Errorf("%s: it would begin again", name)
		}
		if wants, err := ReadChange(dir); wants != nil || err != nil {
			t.Errorf("%s: it still wants %+v, %v", name, wants, err)
		}
	}

	// The operator wants another change already, before the home is quite there.
	write(nextFile, next.Encode())
	if err := errors.Join(WriteChange(dir, &Change{After: next.Hash(), Members: next.Cards()}), FinishEntry(dir)); err != nil {
		t.Fatal(err)
	}
	if wants, err := ReadChange(dir); wants == nil || err != nil {
		t.Errorf("it has forgotten what the operator wants: %v", err)
	}

	// Without a share the old one goes all the same.
	if err := Enter(c.homes[2].Dir, c.to, nil); err != nil {
		t.Fatal(err)
	}
	h, err := LoadWithoutShare(c.homes[2].Dir)
	if err != nil || h.HasShare() || h.Roster.Hash() != next.Hash() || h.Roster.KeyIn(1).String() != c.homes[2].Roster.Group.PublicKey().String() {
		t.Fatalf("%+v, %v", h, err)
	}
	if known, err := h.Introduction(); err != nil || !slices.Equal(known.Encode(), c.to.Encode()) {
		t.Errorf("%+v, %v", known, err)
	}
}

// A node that crashes before it has entered an era does not introduce it. At its second try the proof would be
// there twice, and nobody would believe it.
func TestCrashBeforeAnEra(t *testing.T) {
	c := newChanging(t)
	h := c.homes[1]
	full := filepath.Join(h.Dir, nextFile)
	if err := os.Mkdir(full, 0o700); err != nil { // so that the next file cannot be written
		t.Fatal(err)
	}
	if beginEntry(h.Dir, c.to, nil) == nil {
		t.Fatal("it does not notice")
	}
	if known, err := h.Introduction(); err != nil || len(known.Links) > 0 || known.Roster.Hash() != h.Roster.Hash() {
		t.Errorf("%+v, %v", known, err)
	}
	if err := os.Remove(full); err != nil {
		t.Fatal(err)
	}
	if err := Enter(h.Dir, c.to, nil); err != nil {
		t.Fatal(err)
	}
	if now, err := LoadWithoutShare(h.Dir); err != nil {
		t.Error(err)
	} else if known, err := now.Introduction(); err != nil || !slices.Equal(known.Encode(), c.to.Encode()) {
		t.Errorf("%+v, %v", known, err)
	}
}

// An orchestrator that brings the files of the first era again and again does not take a home back.
func TestAdoptAfterAChange(t *testing.T) {
	c := newChanging(t)
	bundle, dir := t.TempDir(), c.homes[1].Dir
	if err := os.CopyFS(bundle, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	if err := Enter(dir, c.to, nil); err != nil {
		t.Fatal(err)
	}
	share := c.next[1].CoinKey.Secret()
	for _, has := range []bool{false, true} {
		if has {
			if err := (&Home{Dir: dir}).SetShare(share); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := Adopt(bundle, dir); err != nil {
			t.Fatal(err)
		}
		if h, err := LoadWithoutShare(dir); err != nil || h.HasShare() != has || h.Roster.Hash() != c.to.Roster.Hash() {
			t.Errorf("%+v, %v", h, err)
		}
	}
	if _, err := Load(dir); err != nil {
		t.Error(err)
	}
}

// A share that waits for an era which this home has missed does not get into the next one.
func TestEnterAfterAMissedEra(t *testing.T) {
	c := newChanging(t)
	dir := c.homes[1].Dir
	key, err := encodeCoinKey(c.homes[1].CoinKey.Secret())
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, nextShare), key, 0o600); err != nil {
		t.Fatal(err)
	}
	if err := Enter(dir, c.to, nil); err != nil {
		t.Fatal(err)
	}
	if h, err := LoadWithoutShare(dir); err != nil || h.HasShare() {
		t.Errorf("%+v, %v", h, err)
	}
}

func TestChangeFile(t *testing.T) {
	r := newChanging(t).homes[0].Roster
	same := r.Cards()
	text := string(Change{After: r.Hash(), Members: append(r.Cards(), same[0])}.Encode())
	if _, err := ParseChange("next", []byte(text)); err == nil || !strings.Contains(err.Error(), "next:8: the same member as in line 4") {
		t.Errorf("a member twice: %v", err)
	}
	if _, err := ParseChange("next", []byte(same[0].String())); err == nil {
		t.Error("a list for no era is accepted")
	}
}

// However many eras there were, the next one can begin, and others can be told.
func TestManyEras(t *testing.T) {
	c := newChanging(t)
	h, to := c.homes[1], c.to
	for i := range uint64(500) {
		last := bft.Tip{Height: 100 + 30*i, Hash: bft.Sum([]byte("the last block"))}
		to.Roster = to.Roster.Next(Change{Members: to.Roster.Cards()}, to.Roster.Group, last)
		to.Links = append(to.Links, proof.Link{
			Header:      ledger.BlockHeader{Version: 1, Era: i, Epoch: last.Height, Accepted: []bft.ID{0, 1, 2, 3}, Last: true},
			Certificate: make([]byte, coin.SignatureSize), Key: make([]byte, coin.KeySize),
		})
	}
	if err := Enter(h.Dir, to, nil); err != nil {
		t.Fatal(err)
	}
	now, err := LoadWithoutShare(h.Dir)
	if err != nil {
		t.Fatal(err)
	}
	if told, err := now.Introduction(); err != nil || len(told.Links) != len(to.Links) || told.Roster.Name() != to.Roster.Name() || told.Roster.Hash() != to.Roster.Hash() {
		t.Errorf("it tells the others of %d eras: %v", len(told.Links), err)
	}
}

// The service starts every home from which abad start can make a node.
func TestServiceConditions(t *testing.T) {
	unit, err := os.ReadFile("../../../deploy/abad.service")
	if err != nil {
		t.Fatal(err)
	}
	for what, file := range map[string]string{"belongs to a cluster": ClusterFile, "founds one": FoundersFile, "joins one": ChangeFile} {
		if !strings.Contains(string(unit), "\nConditionPathExists=|/var/lib/abad/"+file+"\n") {
			t.Errorf("a node that %s does not start: %s", what, file)
		}
	}
}

// A change that keeps the key is another one, also in a file that an editor has saved.
func TestChangeThatKeepsTheKey(t *testing.T) {
	r := newChanging(t).homes[0].Roster
	plain, keeps := Change{After: r.Hash(), Members: r.Cards()}, Change{After: r.Hash(), Members: r.Cards(), KeepKey: true}
	if plain.ID() == keeps.ID() || strings.Contains(string(plain.Encode()), "format") {
		t.Errorf("%s\n%s", plain.Encode(), keeps.Encode())
	}
	text := string(keeps.Encode())
	for _, saved := range []string{text, "\ufeff" + strings.ReplaceAll(text, "\n", " \r\n"), strings.Replace(text, "keep-key", "\tkeep-key # as agreed", 1), strings.ReplaceAll(text, "\n", "\n    ")} {
		if again, err := ParseChange("next", []byte(saved)); err != nil || again.ID() != keeps.ID() {
			t.Errorf("%q: %+v, %v", saved, again, err)
		}
	}
	if _, err := ParseChange("next", []byte(strings.Replace(text, "keep-key", "keep-kye", 1))); err == nil || !strings.Contains(err.Error(), "next:4: ") {
		t.Errorf("a typo: %v", err)
	}
}

// A roster tells the eras that kept the key from those in which the log was reopened, and the name of the era covers that.
func TestRosterWithAKeptKey(t *testing.T) {
	c := newChanging(t)
	r := c.homes[0].Roster
	change := func(group coin.Group) {
		r = r.Next(Change{Members: r.Cards()}, group, bft.Tip{Height: 10 * r.Ended.Era(), Hash: r.Cluster})
	}
	change(r.Group)                                                // era 2
	r.Ended = append(r.Ended, bft.Tip{Height: 15, Hash: r.Hash()}) // era 3, reopened
	change(c.to.Roster.Group)                                      // era 4, with a new key
	change(r.Group)                                                // era 5
	text := string(r.Encode())
	again, err := ParseRoster("x", []byte(text))
	if err != nil || again.Name() != r.Name() || !strings.Contains(text, "\n#key_kept_in = [2, 5]\n") {
		t.Fatalf("%v\n%s", err, text)
	}
	if again.KeyIn(1) != again.KeyIn(3) || again.KeyIn(4) != again.Group.PublicKey() {
		t.Error("equal keys are not the same")
	}
	for list, refused := range map[string]bool{"5": false, "2, 3, 5": false, "2": true, "": true, "1, 5": true, "4, 5": true, "5, 6": true, "5, 99999999999999999999": true} {
		lie, err := ParseRoster("x", []byte(strings.Replace(text, "[2, 5]", "["+list+"]", 1)))
		if refused != (err != nil) || err == nil && lie.Name() == r.Name() {
			t.Errorf("[%s]: %v", list, err)
		}
	}

	// Members of release 112e69c compute the name without that.
	r = c.homes[0].Roster
	r.Rules = 0
	change(r.Group)
	name := r.Name()
	if r.Former[0].Kept = false; r.Name() != name {
		t.Error("with rules 0, an era that keeps the key has a name that old members do not know")
	}
}
