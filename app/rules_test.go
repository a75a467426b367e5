package app

import (
	"bytes"
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"time"

	"go.dedis.ch/kyber/v3/group/edwards25519"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/client"
)

// open returns a machine until the test ends.
func open(t *testing.T, a App, c Config) *Machine {
	t.Helper()
	c.Name, c.Log = "tally", slog.New(slog.DiscardHandler)
	m, err := Open(a, c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { m.Close() })
	return m
}

var nobodysKey = "01" + strings.Repeat("00", 31)

// history has all that rules 1 treat differently, and wake-ups.
func history(t *testing.T, m *Machine, from, to uint64) bft.Hash {
	t.Helper()
	for height := from; height <= to; height++ {
		b := Block{Height: height, Time: time.Unix(int64(height), 0), Values: 5}
		for i, c := range [][2]string{{"alice", `{"Add":-1}`}, {"alice", `{"Add":1,"ADD":2}`}, {nobodysKey, `{"Add":4}`}, {"bob", `{"Add":8,"Later":true}`}, {"bob", `{`}} {
			b.Commands = append(b.Commands, Command{From: c[0], Number: 5*height + uint64(i), Body: []byte(c[1]), At: api.Position{Block: height, Index: uint64(i)}})
		}
		if err := m.Apply(t.Context(), b); err != nil {
			t.Fatal(err)
		}
	}
	hash, _ := m.Hash(to)
	return hash
}

// Blocks before the change have the hash that release 112e69c computes. Hosts meet again after it, wherever they come from.
func TestRulesChangeWithABlock(t *testing.T) {
	const released = "832ad32f783b511d5e3678207e6de5159c00958254a9173c6bd6178972cd1d40"
	dir := t.TempDir()
	old := open(t, tally{}, Config{Dir: dir, RulesFrom: 1000})
	if got := history(t, old, 1, 70); got.String() != released {
		t.Fatalf("%s, and the release has %s", got, released)
	}
	var snapshot bytes.Buffer
	if err := errors.Join(old.Snapshot(&snapshot), old.Close()); err != nil || !strings.HasPrefix(snapshot.String(), snapshotFormat) {
		t.Fatalf("%.20q %v", snapshot.String(), err)
	}
	refuses := func(from uint64) {
		t.Helper()
		if m, err := Open(tally{}, Config{Name: "tally", Dir: dir, RulesFrom: from}); err == nil {
			m.Close()
			t.Errorf("the rules can change with block %d", from)
		}
	}
	refuses(70)
	stored := open(t, tally{}, Config{Dir: dir, RulesFrom: 100})
	want := history(t, stored, 71, 130)
	if got, _, _ := stored.Ask("all", nil); string(got) != fmt.Sprint(99*(2+4)+129*8) {
		t.Errorf("the sum is %s", got)
	}
	if got := history(t, open(t, tally{}, Config{RulesFrom: 100}), 1, 130); got != want {
		t.Error("a host that reads the log again has another state")
	}
	restore := func(c Config) *Machine {
		m := open(t, tally{}, c)
		if err := m.Restore(&snapshot, func(uint64, bft.Hash) error { return nil }); err != nil {
			t.Fatal(err)
		}
		return m
	}
	if got := history(t, restore(Config{RulesFrom: 100}), 65, 130); got != want {
		t.Error("a host that begins with an old snapshot has another state")
	}
	if err := stored.Snapshot(&snapshot); err != nil || !strings.HasPrefix(snapshot.String(), snapshotFormat2) {
		t.Fatalf("%.20q %v", snapshot.String(), err)
	}
	if got := history(t, restore(Config{}), 129, 130); got != want {
		t.Error("a snapshot does not say its rules")
	}
	stored.Close()
	refuses(101)
}

// worded refuses with a text of its own, as hosts with another int or another version of Go do.
type worded struct {
	tally
	text string
}

func (w worded) Apply(*Tx, Command) (any, error) { return nil, errors.New(w.text) }

func TestTheReasonOfARefusalIsNotState(t *testing.T) {
	var hashes []bft.Hash
	var snapshot bytes.Buffer
	var c Command
	for _, text := range []string{"too large for an int", "too large"} {
		m := open(t, worded{text: text}, Config{})
		c = applyOne(t, m, attestEvery, "alice", "{}")
		if done, err := m.Outcome(c); err != nil || done.Refused != text {
			t.Errorf("%+v %v", done, err)
		}
		hash, _ := m.Hash(attestEvery)
		hashes = append(hashes, hash)
		snapshot.Reset()
		m.Snapshot(&snapshot)
	}
	if hashes[0] != hashes[1] {
		t.Error("the hosts differ")
	}
	m := open(t, tally{}, Config{})
	if err := m.Restore(&snapshot, func(uint64, bft.Hash) error { return nil }); err != nil {
		t.Fatal(err)
	}
	if done, err := m.Outcome(c); err != nil || done.Refused != noReason {
		t.Errorf("from a snapshot: %+v %v", done, err)
	}
}

// The log says which rules an application begins with, so a host that reads it later knows too.
func TestTheFirstCommandSaysTheRules(t *testing.T) {
	for want, id := range []func([]byte) batch.ValueID{func([]byte) batch.ValueID { return batch.ValueID{1} }, valueID} {
		conf := client.Config{URL: cluster(t, 1)[0]}
		node, err := client.New(conf)
		if err != nil {
			t.Fatal(err)
		}
		defer node.Close()
		host, _ := startHost(t, tally{}, Options{Node: conf})
		alice := NewSession(newKey(t), host)
		to, err := alice.prepare(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		first := Sign(alice.key, to.cluster, to.app, 1, []byte(`{"Add":1}`))
		if _, err := node.SubmitID(t.Context(), id(first), first); err != nil {
			t.Fatal(err)
		}
		last := do(t, alice, add{"Add": 1})
		later, _ := startHost(t, tally{}, Options{Node: conf})
		get(t, fmt.Sprint(later, "/ask/all?at=", last.Block))
		for _, host := range []string{host, later} {
			if got := get(t, host+"/status"); !strings.Contains(got, fmt.Sprint(`"rules":`, want)) {
				t.Errorf("%s, want rules %d", got, want)
			}
		}
		forged := fmt.Sprintf("%stally\n%s\n1\n%s%064d\n{}", commandFormat, nobodysKey, nobodysKey, 0)
		if got := answer(t)(http.Post(host+"/commands", "", strings.NewReader(forged))); !strings.HasPrefix(got, "403 ") || !strings.Contains(got, "small order") {
			t.Errorf("signed by nobody: %s", got)
		}
	}
}

// The list has the eight points, and their other encodings.
func TestKeysOfSmallOrder(t *testing.T) {
	curve, points := new(edwards25519.Curve), map[string]bool{}
	for _, y := range smallOrderY {
		for _, sign := range []byte{0, 0x80} {
			key, _ := hex.DecodeString(y)
			key[31] |= sign
			p := curve.Point()
			if err := p.UnmarshalBinary(key); err != nil {
				t.Fatalf("%x: %v", key, err)
			}
			if !curve.Point().Mul(curve.Scalar().SetInt64(8), p).Equal(curve.Point().Null()) || !smallOrder(hex.EncodeToString(key)) {
				t.Errorf("%x", key)
			}
			points[p.String()] = true
		}
	}
	if len(points) != 8 || smallOrder(hex.EncodeToString(newKey(t).Public().(ed25519.PublicKey))) {
		t.Errorf("%d points", len(points))
	}
}
