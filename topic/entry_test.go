package topic

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"abad/bft"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

var (
	private = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	public  = must(KeyOf(private))
	cluster = bft.Sum([]byte("cluster"))
)

func plain() Entry { return Entry{Cluster: cluster, Topic: "audit", Nonce: "n", Value: []byte("paid")} }

func change(p Policy) Entry { return Entry{Cluster: cluster, Topic: "audit", Nonce: "n", Policy: &p} }

func with(e Entry, edit func(*Entry)) Entry {
	edit(&e)
	return e
}

// largest has every field of the header at its limit.
var largest = Entry{Cluster: cluster, Topic: strings.Repeat("a", MaxName), Nonce: strings.Repeat("Z", maxNonce), IfVersion: maxCount, Policy: &Policy{Owner: public}}

func samples() []Entry {
	return []Entry{
		plain(), largest,
		with(plain(), func(e *Entry) { e.IfCount = new(uint64(0)) }),
		with(plain(), func(e *Entry) { e.IfCount = new(uint64(maxCount)) }),
		with(plain(), func(e *Entry) { e.Value = []byte("\n\nif-count 3\r\n\x00\xff \n") }),
		with(plain(), func(e *Entry) { e.Value = []byte(armorEnd + strings.Repeat(" ", maxArmor)) }),
		change(Policy{Owner: public, Anybody: true}),
		change(Policy{Owner: Key{1}, Writers: slices.Repeat([]Key{public}, MaxWriters)}),
	}
}

func armored(s *Signed) []byte { return append([]byte(s.Armor()), s.message()...) }

func refuses(t *testing.T, err error, cause string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), cause) {
		t.Errorf("the error is %v, want %q", err, cause)
	}
}

func TestRoundTrip(t *testing.T) {
	for i, e := range samples() {
		s := must(Sign(private, e))
		for _, again := range []*Signed{must(Parse(s.Encode())), must(ParseArmored(armored(s)))} {
			if !reflect.DeepEqual(again, s) || again.Writer != public || again.Verify() != nil {
				t.Errorf("sample %d has become %+v", i, again.Entry)
			}
		}
		header, value := s.Split()
		if header+string(value) != string(must(e.Message())) || !bytes.Equal(value, append(e.Policy.Encode(), e.Value...)) || len(s.Encode())-len(value) > MaxOverhead {
			t.Errorf("sample %d has the header %q", i, header)
		}
	}
}

func TestTheBytesOfAnEntry(t *testing.T) {
	s := must(Sign(private, with(plain(), func(e *Entry) { e.IfCount = new(uint64(7)) })))
	message := "abad-entry/v1\ncluster " + cluster.String() + "\ntopic audit\nnonce n\nif-count 7\n\npaid"
	if want := "\xffabad-entry" + string(public[:]) + string(s.signature()) + message; string(s.Encode()) != want {
		t.Errorf("%q, want %q", s.Encode(), want)
	}
	if s.Digest() != bft.Sum(append(public[:], message...)) {
		t.Error("the digest is not that of the key and the message")
	}
}

func TestSignMakesUpANonce(t *testing.T) {
	e := with(plain(), func(e *Entry) { e.Nonce = "" })
	if first, second := must(Sign(private, e)), must(Sign(private, e)); first.Digest() == second.Digest() {
		t.Error("two entries with the same content would count once")
	}
}

func TestNames(t *testing.T) {
	for _, name := range []string{"a", "names/example.org", "mail/a+b@example.org", "urn:x_1-2", ".hidden/...", strings.Repeat("a", MaxName)} {
		if err := CheckName(name); err != nil {
			t.Error(err)
		}
	}
	for cause, names := range map[string][]string{
		"256 bytes, at most 255": {strings.Repeat("a", MaxName+1)},
		"is empty":               {"", "/", "/a", "a/", "a//b", ".", "a/../b", "a/."},
		"cannot look alike": {
			"Audit", "\u0430udit", "\uff41udit", "au\u200bdit", "audit\u202e", "caf\u00e9", "cafe\u0301", "a\u2215b", "\u212a",
			"audit ", "a\nb", "a\x00", "a\xff", "\x1b[2J", "a%2fb", "a?b", "a#b", `a\b`, "<b>",
		},
	} {
		for _, name := range names {
			err := CheckName(name)
			if refuses(t, err, cause); err != nil && strings.ContainsFunc(err.Error(), func(r rune) bool { return r < ' ' || r > '~' }) {
				t.Errorf("%q hides what is wrong with the name", err)
			}
		}
	}
}

func TestSignRefuses(t *testing.T) {
	for _, c := range []struct {
		Entry
		cause string
	}{
		{with(largest, func(e *Entry) { e.Topic += "a" }), "at most 255"},
		{with(largest, func(e *Entry) { e.Nonce += "a" }), "nonce"},
		{with(largest, func(e *Entry) { e.IfVersion++ }), "too large"},
		{with(plain(), func(e *Entry) { e.IfCount = new(uint64(maxCount + 1)) }), "too large"},
		{with(plain(), func(e *Entry) { e.Nonce = "a\nif-count 0" }), "nonce"},
		{with(plain(), func(e *Entry) { e.Topic = "a\nnonce b" }), "look alike"},
		{with(plain(), func(e *Entry) { e.Value = nil }), "value is empty"},
		{with(plain(), func(e *Entry) { e.IfVersion = 1 }), "either"},
		{with(largest, func(e *Entry) { e.Value = []byte("x") }), "either"},
		{with(largest, func(e *Entry) { e.IfCount = new(uint64) }), "either"},
		{change(Policy{}), "no owner"},
		{change(Policy{Owner: public, Writers: make([]Key, MaxWriters+1)}), "101 writers"},
		{change(Policy{Owner: public, Writers: []Key{public}, Anybody: true}), "also lists writers"},
	} {
		_, err := Sign(private, c.Entry)
		refuses(t, err, c.cause)
	}
	if _, err := Sign(must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader)), plain()); !errors.Is(err, ErrKeyType) {
		t.Errorf("an ECDSA key: %v", err)
	}
}

func TestAMessageHasOneSpelling(t *testing.T) {
	good := string(must(plain().Message()))
	for _, c := range [][3]string{
		{"\n", "\r\n", "LF alone"},
		{"audit\n", "audit\r\n", `'\r'`},
		{"abad", "\ufeffabad", "does not begin"},
		{"/v1", "/v2", "does not begin"},
		{cluster.String(), strings.ToUpper(cluster.String()), "lowercase"},
		{cluster.String(), cluster.Short(), "64 hexadecimal digits"},
		{"cluster " + cluster.String() + "\n", "", "in this order"},
		{"topic audit\nnonce n", "nonce n\ntopic audit", "in this order"},
		{"nonce n", "nonce n\ntopic other", "once each"},
		{"nonce n", "nonce n\nif-count 07", "leading zeros"},
		{"nonce n", "nonce n\nif-count -1", "invalid syntax"},
		{"nonce n", "nonce n\nif-count 9007199254740992", "too large"},
		{"nonce n", "nonce n\nif-version 0", "public key"},
		{"nonce n", "nonce n\ncolour red", "unknown"},
		{"nonce n", "nonce " + strings.Repeat("n", maxHeader), "does not begin"},
		{"nonce n\n", "", "nonce"},
		{"\n\npaid", "", "value is empty"},
	} {
		_, err := Parse(encode(public, make([]byte, ed25519.SignatureSize), []byte(strings.ReplaceAll(good, c[0], c[1]))))
		refuses(t, err, c[2])
	}
}

// Its signature is good under ZIP 215, and the policy of its new topic could not be read again.
func TestTheKeyOfZerosIsNoWriter(t *testing.T) {
	s := newSigned(plain(), Key{}, encode(Key{}, make([]byte, ed25519.SignatureSize), must(plain().Message())))
	if err := s.Verify(); err != nil {
		t.Fatal(err)
	}
	_, err := Parse(s.Encode())
	refuses(t, err, "all zeros")
}

func TestEveryByteIsSigned(t *testing.T) {
	good := must(Sign(private, with(plain(), func(e *Entry) { e.IfCount = new(uint64(2)) }))).Encode()
	for i := range good {
		flipped := bytes.Clone(good)
		flipped[i] ^= 1
		for _, payload := range [][]byte{flipped, good[:i]} {
			if s, err := Parse(payload); err == nil && !errors.Is(s.Verify(), ErrSignature) {
				t.Errorf("%q is accepted", payload)
			}
		}
	}
}

func numbered(count int) (entries []*Signed) {
	for i := range count {
		entries = append(entries, must(Sign(private, with(plain(), func(e *Entry) { e.Nonce = fmt.Sprint(i) }))))
	}
	return entries
}

func TestVerifyAllFindsEachBadSignature(t *testing.T) {
	good := numbered(2*verifyBatch + 1)
	for _, bad := range [][]int{nil, {0}, {verifyBatch - 1, verifyBatch}, {2 * verifyBatch}} {
		entries := slices.Clone(good)
		for _, i := range bad {
			entries[i] = must(Parse(append(bytes.Clone(good[i].Encode()), '!')))
		}
		if got := VerifyAll(entries); !slices.Equal(got, bad) {
			t.Errorf("%v are bad, want %v", got, bad)
		}
	}
}

func TestCost(t *testing.T) {
	entry, policy := must(Sign(private, plain())).Encode(), must(Sign(private, largest)).Encode()
	large := append([]byte(magic), make([]byte, MaxOverhead+MaxCurrent+1-len(magic))...)
	got := []int64{Cost(nil), Cost([]byte("a plain value")), Cost(entry), Cost(policy), Cost(large[:len(large)-1]), Cost(large)}
	if want := []int64{0, 0, indexCost + int64(len(entry)), indexCost + int64(len(policy)), indexCost + int64(MaxOverhead+MaxCurrent), indexCost}; !slices.Equal(got, want) {
		t.Errorf("%v, want %v", got, want)
	}
}

func FuzzParse(f *testing.F) {
	for _, e := range samples() {
		f.Add(must(Sign(private, e)).Encode())
	}
	f.Fuzz(func(t *testing.T, payload []byte) {
		if s, err := Parse(payload); err == nil && !bytes.Equal(encode(s.Writer, s.signature(), must(s.Message())), payload) {
			t.Errorf("%q is a second spelling", payload)
		}
	})
}

func FuzzParseArmored(f *testing.F) {
	for _, e := range samples() {
		f.Add(armored(must(Sign(private, e))))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if s, err := ParseArmored(data); err == nil && (!bytes.HasSuffix(data, s.message()) || !reflect.DeepEqual(must(ParseArmored(armored(s))), s)) {
			t.Errorf("%q has become %q", data, armored(s))
		}
	})
}

func BenchmarkEntry(b *testing.B) {
	entries := numbered(verifyBatch)
	for _, c := range []struct {
		name string
		run  func()
	}{
		{"sign", func() { must(Sign(private, plain())) }},
		{"parse", func() { must(Parse(entries[0].Encode())) }},
		{"verify", func() { must(0, entries[0].Verify()) }},
		{fmt.Sprint("verify-", verifyBatch), func() { VerifyAll(entries) }},
	} {
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				c.run()
			}
		})
	}
}
