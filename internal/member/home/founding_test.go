package home

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"abad/coin"
)

// cards makes homes for so many founders, and returns their directories and cards.
func cards(t *testing.T, n int) (dirs []string, list []string) {
	t.Helper()
	for i := range n {
		dir := filepath.Join(t.TempDir(), "home")
		c, err := NewCard(dir, Card{Addr: fmt.Sprintf("127.0.0.1:%d", 7400+i)}, 7500+i, rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		dirs, list = append(dirs, dir), append(list, c.String())
	}
	return dirs, list
}

func TestCardsRefuse(t *testing.T) {
	_, list := cards(t, 3)
	good := strings.Join(list, "\n")
	if _, err := ParseCards("f", []byte("# us\n\n"+good+"  # the last\n")); err != nil {
		t.Error(err)
	}
	wrong := []byte(list[1])
	wrong[len(wrong)-20] = "01"[wrong[len(wrong)-20]&1^1] // another digit: the codes of 0 and 1 end in 0 and 1
	moved := strings.Replace(list[1], ":7401/", ":7402/", 1)
	same, err := ParseCard(list[1])
	if err != nil {
		t.Fatal(err)
	}
	same.Addr = "127.0.0.1:7499"
	for name, c := range map[string]struct{ text, says string }{
		"nothing":           {"# nobody\n", "f: no node identities"},
		"no card":           {good + "\nhello", "f:4: \"hello\" is not a node identity"},
		"half a card":       {list[0][:60], "f:1:"},
		"a wrong digit":     {list[0] + "\n" + string(wrong), "f:2: invalid node identity: checksum mismatch"},
		"a wrong address":   {moved, "invalid node identity: checksum mismatch"},
		"twice":             {good + "\n" + list[0], "f:4: the same member as in line 1"},
		"one at two places": {good + "\n" + same.String(), "f:4: the same member as in line 2"},
		"two at one place":  {good + "\n" + Card{Key: make([]byte, 32), Addr: same.Addr[:len(same.Addr)-2] + "00"}.String(), "f:4: the same address as in line 1"},
		"a moving cursor":   {Card{Key: same.Key, Addr: "[fe80::1%\x1bM\b]:7400"}.String(), "is neither a host name nor an IP address"},
		"the same, wrong":   {strings.Replace(list[1], "/", "\x1bM\b/", 1), `\x1bM\b`},
		"wildcard address":  {Card{Key: same.Key, Addr: "0.0.0.0:7400"}.String(), "which other machines cannot connect to"},
	} {
		if _, err := ParseCards("f", []byte(c.text)); err == nil || !strings.Contains(err.Error(), c.says) {
			t.Errorf("%s: %v", name, err)
		}
	}
	var many strings.Builder
	for i := range MaxFounders {
		fmt.Fprintln(&many, Card{Key: append(make([]byte, 31), byte(i)), Addr: fmt.Sprintf("h:%d", i+1)})
	}
	if _, err := ParseCards("f", []byte(many.String())); err != nil {
		t.Errorf("as many as possible: %v", err)
	}
	if _, err := ParseCards("f", []byte(many.String()+good)); err == nil {
		t.Error("more are accepted")
	}
}

// The order of the cards does not matter, and everything in them does.
func TestFoundersHaveTheSameList(t *testing.T) {
	dirs, list := cards(t, 4)
	var first *Founding
	for i, dir := range dirs {
		slices.Reverse(list[i/2:])
		cards, err := ParseCards("f", []byte(strings.Join(list, "\n")))
		if err != nil {
			t.Fatal(err)
		}
		f, err := Found(dir, cards)
		if err != nil {
			t.Fatal(err)
		}
		if first == nil {
			first = f
		}
		if f.Fingerprint() != first.Fingerprint() || int(f.Self) != i {
			t.Errorf("member %d: %v, fingerprint %s", i, f.Self, f.Fingerprint())
		}
	}
	if other, err := Found(dirs[0], first.Members[:3]); err != nil || other.Cluster == first.Cluster {
		t.Errorf("a shorter list: %v", err)
	}
	if _, err := Found(dirs[3], first.Members[:3]); !errors.Is(err, errNotListed) {
		t.Errorf("a list without this node: %v", err)
	}
	if _, err := Found(t.TempDir(), first.Members); err == nil {
		t.Error("a home without a card")
	}
	if _, err := NewCard(dirs[0], Card{Addr: "h:1"}, 7500, rand.Reader); err == nil {
		t.Error("a second card with another address")
	}
	if c, err := NewCard(dirs[0], Card{}, 7500, rand.Reader); err != nil || c.String() != first.Members[0].String() {
		t.Errorf("the card again: %v, %v", c, err)
	}
}

// When the cluster has its key, the home is that of a node. No crash on the way can change that, and
// nothing secret stays behind.
func TestFoundingEndsInAHome(t *testing.T) {
	dirs, list := cards(t, 4)
	members, err := ParseCards("f", []byte(strings.Join(list, "\n")))
	if err != nil {
		t.Fatal(err)
	}
	f, err := Found(dirs[2], members)
	if err != nil {
		t.Fatal(err)
	}
	journal := filepath.Join(f.Journal(), "secret")
	keep := func() {
		if err := errors.Join(os.MkdirAll(f.Journal(), 0o700), os.WriteFile(journal, nil, 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	keep()
	c, rows := coin.NewSharing(2).Deal(4, []byte("seed"))
	group, secret, err := coin.NewSecret(4, f.Self, rows[f.Self], c)
	if err != nil {
		t.Fatal(err)
	}
	if err := f.Finish(group, secret); err != nil {
		t.Fatal(err)
	}
	h, err := Load(dirs[2])
	if err != nil || !h.First || h.Roster.Cluster != f.Cluster || h.Self != 2 || h.Config.Listen != "127.0.0.1:7402" || h.Config.API != "127.0.0.1:7502" {
		t.Fatalf("%+v: %v", h, err)
	}
	if _, err := Found(dirs[2], members); !errors.Is(err, ErrFounded) {
		t.Errorf("founded twice: %v", err)
	}
	// A crash before the last step.
	keep()
	if err := os.WriteFile(filepath.Join(dirs[2], FoundersFile), []byte(strings.Join(list, "\n")), 0o600); err != nil {
		t.Fatal(err)
	}
	if f, err := LoadFounding(dirs[2]); f != nil || err != nil {
		t.Errorf("%v, %v", f, err)
	}
	if _, err := os.Stat(journal); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the journal is still there: %v", err)
	}
}

// Create can leave the key to the nodes. Then no home has any part of it, and each can found the cluster
// at once.
func TestCreateWithoutADealer(t *testing.T) {
	for i, dir := range create(t, CreateOptions{Nodes: 4, Found: true}) {
		f, err := LoadFounding(dir)
		if err != nil || f == nil || len(f.Members) != 4 || int(f.Self) != i {
			t.Fatalf("home %d: %+v, %v", i, f, err)
		}
		for _, name := range []string{CoinKeyFile, ClusterFile} {
			if _, err := os.Stat(filepath.Join(dir, name)); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("home %d has a %s: %v", i, name, err)
			}
		}
		if _, err := Load(dir); err == nil || !strings.Contains(err.Error(), "abad start bootstraps it") {
			t.Errorf("home %d: %v", i, err)
		}
	}
}

func TestAPILines(t *testing.T) {
	got := parseAPILines([]byte("rules 3\n#api a:1 a:2\r\n#api b:1 nonsense\n#api c:1\n#api d:1 d:2 d:3\n#api [::1]:1 [::1]:2"))
	if len(got) != 2 || got["a:1"] != "a:2" || got["[::1]:1"] != "[::1]:2" {
		t.Errorf("got %q", got)
	}
}
