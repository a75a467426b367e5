package app_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	mathrand "math/rand/v2"
	"net/url"
	"testing"

	"abad/api"
	"abad/app"
	"abad/app/apptest"
	"abad/bft"
	"abad/coin"
	"abad/internal/testing/tier"
	"abad/seal"
)

// box keeps envelopes, and opens them. It writes down all calls.
type box struct{}

type letter struct {
	Envelope []byte
	Close    string // a topic
	Fail     bool   // the command
	Later    string // the body of the call
}

func (box) Apply(tx *app.Tx, c app.Command) (any, error) {
	note := func(what string) { tx.Set("notes", fmt.Appendf(tx.Get("notes"), "%s %s;", c.At, what)) }
	if c.Certificate != nil {
		if note(c.From + string(c.Body)); string(c.Body) == "fail" {
			return nil, errors.New("failed")
		}
		for key, envelope := range tx.Range("from ", "") {
			text, err := c.Open(key[len("from "):], envelope)
			tx.Delete(key)
			tx.Set("text "+key, fmt.Appendf(nil, "%s %v", text, err))
		}
		return nil, nil
	}
	var l letter
	if err := c.Decode(&l); err != nil {
		return nil, err
	}
	if _, err := c.Open(c.From, l.Envelope); err == nil {
		panic("opened early")
	}
	if l.Envelope != nil {
		tx.Set("from "+c.From, l.Envelope)
	} else if l.Close != "" {
		tx.Reveal(l.Close, []byte("closed"), []byte(l.Later))
	} else {
		note("command")
	}
	if l.Fail {
		return nil, errors.New("failed")
	}
	return nil, nil
}

func (box) Ask(v app.View, path string, _ url.Values) (any, error) { return string(v.Get(path)), nil }

func dealKey(t *testing.T) *coin.Key {
	t.Helper()
	group, secrets, err := coin.Deal(1, 1, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	key, err := coin.NewKey(group, secrets[0])
	if err != nil {
		t.Fatal(err)
	}
	return key
}

func TestEnvelopes(t *testing.T) {
	run := apptest.New(t, box{})
	closed, bid := []byte("closed"), []byte("12")
	alices := apptest.Envelope("1", closed, "alice", bid)
	cases := []struct {
		from     string
		envelope []byte
		want     string
	}{
		{"alice", alices, "12 <nil>"},
		{"copy", alices, " " + seal.ErrGarbled.Error()},
		{"topic", apptest.Envelope("2", closed, "topic", bid), " " + seal.ErrGarbled.Error()},
		{"short", alices[:len(alices)-1], " " + seal.ErrMalformed.Error()},
		{"key", seal.To(dealKey(t).Group().PublicKey(), seal.Statement{Topic: "test/1", Value: closed}, "key", bid), " " + app.ErrOtherKey.Error()},
	}
	for _, c := range cases {
		if _, err := run.Do(c.from, letter{Envelope: c.envelope}); err != nil {
			t.Fatal(err)
		}
	}
	run.Do("bob", letter{Close: "1", Later: "never", Fail: true})
	run.Do("bob", letter{Close: "2", Later: "fail"}) // comes once, and changes nothing
	run.Do("bob", letter{Close: "1", Later: "open"})
	run.Do("bob", letter{})
	run.Pass(0)
	run.Read(func(v app.View) {
		if got := string(v.Get("notes")); got != "9.0 command;9.1 open;" {
			t.Error(got)
		}
		for _, c := range cases {
			if got := string(v.Get("text from " + c.from)); got != c.want {
				t.Errorf("%s: %q, want %q", c.from, got, c.want)
			}
		}
	})
}

// Hosts that crash or begin with a snapshot open the same.
func TestEnvelopesAreTheSameEverywhere(t *testing.T) {
	tier.Slow(t)
	app.CommitAfterEach(t)
	envelope := apptest.Envelope("1", []byte("closed"), "alice", []byte("12"))
	opened := false
	apptest.Check(t, func() app.App { return box{} }, func(r *mathrand.Rand) (string, any) {
		if r.IntN(20) == 0 {
			return "bob", letter{Close: "1", Fail: r.IntN(4) == 0}
		}
		return "alice", letter{Envelope: envelope}
	}, func(v app.View) error {
		opened = opened || string(v.Get("text from alice")) == "12 <nil>"
		return nil
	})
	if !opened {
		t.Error("nothing was opened")
	}
}

// eras is a machine whose log has another key in each era.
type eras struct {
	*testing.T
	*app.Machine
	keys   []*coin.Key // by era
	checks int
}

func newEras(t *testing.T, keys []*coin.Key) *eras {
	m, err := app.Open(box{}, app.Config{Name: "test", Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { m.Close() })
	return &eras{T: t, Machine: m, keys: keys}
}

// block makes the next one of bodies and certificates.
func (e *eras) block(era uint64, values ...any) app.Block {
	b := app.Block{Height: e.Next(), Era: era, Values: uint64(len(values))}
	b.Key = func(_ context.Context, era uint64) (*coin.PublicKey, error) {
		e.checks++
		return e.keys[era].Group().PublicKey(), nil
	}
	for i, v := range values {
		at := api.Position{Block: b.Height, Index: uint64(i)}
		if c, ok := v.(app.Certificate); ok {
			c.At = at
			b.Certificates = append(b.Certificates, c)
		} else {
			b.Commands = append(b.Commands, app.Command{From: "bob", Number: 64*at.Block + at.Index, Body: []byte(v.(string)), At: at})
		}
	}
	return b
}

func (e *eras) apply(b app.Block) (notes string) {
	e.Helper()
	if err := e.Apply(e.Context(), b); err != nil {
		e.Fatal(err)
	}
	e.Read(func(v app.View) { notes = string(v.Get("notes")) })
	return notes
}

func (e *eras) certificate(by api.Position, era uint64, topic string) app.Certificate {
	return app.Certificate{For: app.RevealID{By: by}, Era: era, Signature: e.keys[era].Sign(coin.AttestedMessage(topic, []byte("closed")))}
}

const closing = `{"Close":"1","Later":"open"}`

func TestFalseCertificates(t *testing.T) {
	keys := []*coin.Key{nil, dealKey(t), dealKey(t), dealKey(t), dealKey(t)}
	for _, era := range []uint64{2, 3} { // that of the command, and a later one
		e, by := newEras(t, keys), api.Position{Block: 1}
		e.apply(e.block(2, closing))
		good := e.certificate(by, era, "test/1")
		got := e.apply(e.block(3,
			e.certificate(by, 1, "test/1"), e.certificate(by, 4, "test/1"), e.certificate(api.Position{Block: 1, Index: 1}, 2, "test/1"), // cost nothing
			e.certificate(by, 2, "other/1"), e.certificate(by, 2, "test/2"),
			app.Certificate{For: good.For, Era: 5 - era, Signature: good.Signature},
			app.Certificate{For: good.For, Era: era, Signature: bytes.Repeat([]byte{0xff}, coin.SignatureSize)},
			"{}", good, "{}", good))
		if got != "2.7 command;2.8 open;2.9 command;" || e.checks != 5 {
			t.Errorf("%s after %d checks", got, e.checks)
		}
		if left, err := e.Reveals(); len(left) > 0 || err != nil {
			t.Error(left, err)
		}
	}
}

// A certificate that is older than its command counts neither at first, nor after a crash inside that block.
func TestCertificateBeforeItsCommand(t *testing.T) {
	app.CommitAfterEach(t)
	e := newEras(t, []*coin.Key{nil, dealKey(t)})
	b := e.block(1, e.certificate(api.Position{Block: 1, Index: 1}, 1, "test/1"), closing)
	ended, end := context.WithCancel(t.Context())
	end()
	if err := e.Apply(ended, b); !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	if got := e.apply(b); got != "" {
		t.Error(got)
	}
}

// What waits is part of the state. A preview leaves nothing.
func TestRevealsInSnapshots(t *testing.T) {
	keys := []*coin.Key{nil, dealKey(t)}
	e, restored := newEras(t, keys), newEras(t, keys)
	if _, err := e.Preview(app.Command{From: "bob", Body: []byte(`{"Close":"preview"}`)}); err != nil {
		t.Fatal(err)
	}
	b := e.block(1, closing)
	b.Height, b.Commands[0].At.Block = 64, 64
	e.apply(b)
	var snapshot bytes.Buffer
	if err := errors.Join(e.Snapshot(&snapshot), restored.Restore(&snapshot, func(uint64, bft.Hash) error { return nil })); err != nil {
		t.Fatal(err)
	}
	for _, e := range []*eras{e, restored} {
		list, err := e.Reveals()
		if got := fmt.Sprint(list, err); got != fmt.Sprint("[{{64.0 0} {test/1 ", []byte("closed"), "} 1}] <nil>") {
			t.Fatal(got)
		}
		if got := e.apply(e.block(1, e.certificate(list[0].ID.By, 1, "test/1"))); got != "65.0 open;" {
			t.Error(got)
		}
	}
}

// secretive says whether a command was sealed.
type secretive struct{ box }

func (secretive) Apply(_ *app.Tx, c app.Command) (any, error) { return c.Sealed, nil }

func TestSealedInTests(t *testing.T) {
	run := apptest.New(t, secretive{})
	sealed, _ := run.Do("alice", apptest.Sealed("{}"))
	if plain, _ := run.Do("alice", "{}"); sealed != "true" || plain != "false" {
		t.Error(sealed, plain)
	}
}
