package app_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net/url"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/app"
	"abad/app/apptest"
	"abad/bft"
	"abad/internal/testing/tier"
)

// script does what its commands say. Each is a list of words.
type script struct{}

func (script) Apply(tx *app.Tx, c app.Command) (any, error) {
	var lines []string
	words := strings.Fields(string(c.Body))
	for len(words) > 0 {
		do := words[0]
		words = words[1:]
		switch do {
		case "set":
			tx.Set(words[0], []byte(words[1]))
			words = words[2:]
		case "delete":
			tx.Delete(words[0])
			words = words[1:]
		case "clear": // changes what it goes over
			for key := range tx.Range(words[0], "") {
				tx.Delete(key)
				tx.Set(key[:1]+"x", []byte(key))
			}
			words = words[1:]
		case "random":
			tx.Set("random", fmt.Appendf(nil, "%x", tx.Random()))
		case "wake":
			tx.Wake(c.Time.Add(time.Duration(words[0][0]-'a')*time.Second), []byte("set "+words[0]+" woken"))
			words = words[1:]
		case "fill":
			tx.Set(strings.Repeat("k", len(words[0])), make([]byte, app.MaxWrites))
		case "say":
			tx.Say("topic", []byte(words[0]))
			words = words[1:]
		case "fail":
			return nil, errors.New("failed")
		case "odd":
			return nil, errors.New("\xff")
		case "nothing":
			return nil, errors.New("")
		}
		for key, value := range tx.Range("", "") {
			lines = append(lines, key+"="+string(value))
		}
	}
	return bft.Sum([]byte(strings.Join(lines, " "))).Short(), nil
}

func (script) Ask(v app.View, from string, _ url.Values) (any, error) {
	text := ""
	for key, value := range v.Range("", from) {
		text += key + "=" + string(value) + " "
	}
	return text, nil
}

func scripts(r *rand.Rand) (from string, body any) {
	text := ""
	for range r.IntN(6) {
		key := string(rune('a'+r.IntN(3))) + string(rune('a'+r.IntN(3)))
		text += []string{"set " + key + " 1", "set " + key + " 2", "delete " + key, "clear " + key[:1], "random", "wake " + key, "say " + key, "fail"}[r.IntN(8)] + " "
	}
	return []string{"alice", "bob"}[r.IntN(2)], text
}

// A crash in the middle of a block changes nothing, wherever the block was committed.
func TestCrashInsideBlock(t *testing.T) {
	tier.Slow(t)
	app.CommitAfterEach(t)
	apptest.Check(t, func() app.App { return script{} }, scripts, nil)
}

// Where a block is committed changes nothing.
func TestCommitsDoNotShow(t *testing.T) {
	var hashes []bft.Hash
	for _, each := range []bool{false, true} {
		if each {
			app.CommitAfterEach(t)
		}
		m, err := app.Open(script{}, app.Config{Name: "test"})
		if err != nil {
			t.Fatal(err)
		}
		defer m.Close()
		r := rand.New(rand.NewPCG(3, 4))
		for height := range uint64(200) {
			b := app.Block{Height: height + 1, Time: time.Unix(int64(height), 0), Values: 5, Beacon: func(context.Context) (b [32]byte, err error) { return b, nil }}
			for i := range uint64(5) {
				from, body := scripts(r)
				b.Commands = append(b.Commands, app.Command{From: from, Number: 5*height + i + 1, Body: []byte(body.(string)), At: api.Position{Block: height + 1, Index: i}})
			}
			if err := m.Apply(t.Context(), b); err != nil {
				t.Fatal(err)
			}
		}
		hash, ok := m.Hash(200)
		if !ok {
			t.Fatal("no hash")
		}
		hashes = append(hashes, hash)
	}
	if hashes[0] != hashes[1] {
		t.Error("the hashes differ")
	}
}

func TestState(t *testing.T) {
	run := apptest.New(t, script{})
	for _, c := range []struct{ body, want string }{
		{"set b 1 set a 1 set c 1", "a=1 b=1 c=1 "},
		{"set b 2 delete a fail", "a=1 b=1 c=1 "},
		{"set b 2 delete a", "b=2 c=1 "},
		{"set d 1 delete d set bb 1 clear b", "bx=bb c=1 "},
		{"fill x", "bx=bb c=1 "},
		{"set b 1 set " + strings.Repeat("k", app.MaxKey+1) + " 1", "bx=bb c=1 "},
	} {
		run.Do("alice", c.body)
		if got, err := run.Ask("", ""); err != nil || got != `"`+c.want+`"` {
			t.Errorf("%.50s: %s %v, want %s", c.body, got, err, c.want)
		}
	}
	if got, _ := run.Ask("bx", ""); got != `"bx=bb c=1 "` {
		t.Errorf("from bx: %s", got)
	}
}

func TestLimits(t *testing.T) {
	run := apptest.New(t, script{})
	for body, want := range map[string]string{
		"fill x": "a command writes at most 262144 bytes",
		"set " + strings.Repeat("k", app.MaxKey+1) + " 1": "a key has at most 1024 bytes, not 1025",
		"set " + strings.Repeat("k", app.MaxKey) + " 1":   "",
		strings.Repeat("say x ", app.MaxSays):             "",
		strings.Repeat("say x ", app.MaxSays+1):           "a command can say 64 things",
		strings.Repeat("wake x ", app.MaxWakes):           "",
		strings.Repeat("wake x ", app.MaxWakes+1):         "a command can ask for 64 wake-ups",
		"odd":                              "\xff",
		"nothing":                          "refused",
		"say " + strings.Repeat("x", 1025): "a command can say values of 1 to 1024 bytes",
	} {
		_, err := run.Do("alice", body)
		if got := fmt.Sprint(err); got != want && (err != nil || want != "") {
			t.Errorf("%.20s: %s, want %s", body, got, want)
		}
	}
}

// greedy writes as much as one command may, in ways that the body says.
type greedy struct{ script }

func (greedy) Apply(tx *app.Tx, c app.Command) (any, error) {
	switch string(c.Body) {
	case "one":
		tx.Set(c.At.String(), make([]byte, app.MaxWrites-len(c.At.String())-128))
	case "many":
		for i := range app.MaxWrites / 136 {
			tx.Set(fmt.Sprintf("%08d", i), nil)
		}
	case "say":
		for i := range app.MaxSays {
			tx.Say(fmt.Sprintf("%s-%d", c.At, i), make([]byte, 1024))
		}
		return nil, nil
	}
	return strings.Repeat("x", app.MaxResult-2), nil
}

// No commands can make a block that is too large to be written: it would stop all hosts.
func TestGreedyBlocks(t *testing.T) {
	m, err := app.Open(greedy{}, app.Config{Name: "test", Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	defer m.Close()
	for height, body := range []string{"one", "many", "say"} {
		b := app.Block{Height: uint64(height + 1), Values: []uint64{10, 10, 100}[height]}
		for j := range b.Values {
			b.Commands = append(b.Commands, app.Command{From: "alice", Number: 100*b.Height + j, Body: []byte(body), At: api.Position{Block: b.Height, Index: j}})
		}
		if err := m.Apply(t.Context(), b); err != nil {
			t.Fatalf("%s: %v", body, err)
		}
		if done, err := m.Outcome(b.Commands[len(b.Commands)-1]); err != nil || done.Refused != "" {
			t.Errorf("%s: %v %q", body, err, done.Refused)
		}
	}
}

// A snapshot that is damaged, or that the cluster does not attest, leaves no state.
func TestBadSnapshots(t *testing.T) {
	open := func() *app.Machine {
		m, err := app.Open(script{}, app.Config{Name: "test", Log: slog.New(slog.DiscardHandler)})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { m.Close() })
		return m
	}
	m := open()
	if err := m.Snapshot(io.Discard); !errors.Is(err, app.ErrNoSnapshot) {
		t.Fatal(err)
	}
	for _, height := range []uint64{1, 64} {
		c := app.Command{From: "alice", Number: height, Body: fmt.Appendf(nil, "set a%d 1", height), At: api.Position{Block: height}}
		if err := m.Apply(t.Context(), app.Block{Height: height, Values: 1, Commands: []app.Command{c}}); err != nil {
			t.Fatal(err)
		}
	}
	var snapshot bytes.Buffer
	if err := m.Snapshot(&snapshot); err != nil {
		t.Fatal(err)
	}
	right, _ := m.Hash(64)
	attested := func(block uint64, hash bft.Hash) error {
		if block != 64 || hash != right {
			return errors.New("not attested")
		}
		return nil
	}
	data := snapshot.Bytes()
	other := open()
	for i := 0; i < len(data); i += 5 {
		for _, bad := range [][]byte{data[:i], append(append(bytes.Clone(data[:i]), data[i]^1), data[i+1:]...)} {
			err := other.Restore(bytes.NewReader(bad), attested)
			if err == nil && len(bad) < len(data) {
				t.Fatalf("%d of %d bytes are enough", i, len(data))
			}
			if hash, _ := other.Hash(64); err == nil && hash != right {
				t.Fatalf("byte %d may change", i)
			}
			if got, _, _ := other.Ask("", nil); err != nil && string(got) != `""` {
				t.Fatalf("%s is left after an error at byte %d", got, i)
			}
		}
	}
	if err := other.Restore(bytes.NewReader(data), attested); err != nil {
		t.Fatal(err)
	}
	if got, height, err := other.Ask("", nil); string(got) != `"a1=1 a64=1 "` || height != 64 || other.Next() != 65 || err != nil {
		t.Errorf("%s after block %d: %v", got, height, err)
	}
	if again := new(bytes.Buffer); other.Snapshot(again) != nil || !bytes.Equal(again.Bytes(), data) {
		t.Error("the snapshot of a snapshot differs")
	}
}
