package app

import (
	"net/url"
	"testing"
)

// sayer says the body of each command.
type sayer struct{}

func (sayer) Apply(tx *Tx, c Command) (any, error) { tx.Say("topic", c.Body); return nil, nil }

func (sayer) Ask(View, string, url.Values) (any, error) { return nil, nil }

// What the node has not taken is still to be said after a restart, and nothing is forgotten.
func TestStatementsOutliveTheHost(t *testing.T) {
	dir := t.TempDir()
	var m *Machine
	height := uint64(0)
	reopen := func() {
		t.Helper()
		if m != nil {
			if err := m.Close(); err != nil {
				t.Fatal(err)
			}
		}
		var err error
		if m, err = Open(sayer{}, Config{Name: "test", Dir: dir}); err != nil {
			t.Fatal(err)
		}
	}
	say := func(text string) {
		t.Helper()
		height++
		c := Command{From: "alice", Number: height, Body: []byte(text)}
		c.At.Block = height
		if err := m.Apply(t.Context(), Block{Height: height, Values: 1, Commands: []Command{c}}); err != nil {
			t.Fatal(err)
		}
	}
	want := func(texts string) {
		t.Helper()
		list, err := m.statements()
		got := ""
		for _, s := range list {
			got += string(s.value)
		}
		if got != texts || err != nil {
			t.Errorf("%q %v, want %q", got, err, texts)
		}
	}
	reopen()
	defer func() { m.Close() }()
	say("a")
	say("b")
	want("ab")
	reopen()
	want("ab")
	m.markSaid()
	want("b")
	reopen() // the host said a, and did not get to write that down
	want("ab")
	m.markSaid()
	say("c")
	reopen()
	want("bc")
	say("d")
	want("bcd")
}
