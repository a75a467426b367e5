package seal

import (
	"bytes"
	"crypto/ed25519"
	"encoding/hex"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"abad/batch"
	"abad/coin"
)

// cluster returns the key of a cluster of one node, whose share is its signature.
func cluster(t testing.TB, seed byte) (*coin.PublicKey, *coin.Key) {
	t.Helper()
	group, secrets, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{seed}))
	if err != nil {
		t.Fatal(err)
	}
	key, err := coin.NewKey(group, secrets[0])
	if err != nil {
		t.Fatal(err)
	}
	return group.PublicKey(), key
}

var (
	id     = batch.ValueID{1, 2, 3}
	closed = Statement{Topic: "auction/42", Value: []byte("closed")}
)

func TestTextsComeBackAndLengthsAreHidden(t *testing.T) {
	public, key := cluster(t, 1)
	for _, c := range []struct {
		text   string
		padded int
	}{
		{"", 64}, {"no", 64}, {"yes\x80\x00\x00", 64}, {"\x00", 64},
		{string(bytes.Repeat([]byte{0x80}, 63)), 64}, {string(make([]byte, 64)), 128}, {string(make([]byte, 1<<19-1)), 1 << 19},
	} {
		payload := New(public, id, []byte(c.text))
		if len(payload) != 246+c.padded || Size(len(c.text)) != len(payload) {
			t.Errorf("%d bytes are sealed in %d, and Size says %d", len(c.text), len(payload), Size(len(c.text)))
		}
		v, err := Parse(batch.Value{ID: id, Payload: payload})
		if says, ok := ID(payload); err != nil || v.Key != IDOf(public) || !ok || says != id {
			t.Fatal(v.Key, says, err)
		}
		if text, err := v.Open(key.Sign(v.Message())); err != nil || string(text) != c.text {
			t.Errorf("a value of %d bytes comes back as %.80q, %v", len(c.text), text, err)
		}
		if text, err := To(public, closed, "ann", []byte(c.text)).Open(key.Sign(closed.Message()), "ann"); err != nil || string(text) != c.text {
			t.Errorf("an envelope of %d bytes comes back as %.80q, %v", len(c.text), text, err)
		}
	}
}

func TestOnlyTheRightSignatureOpens(t *testing.T) {
	public, key := cluster(t, 1)
	_, stranger := cluster(t, 2)
	v, _ := Parse(batch.Value{ID: id, Payload: New(public, id, []byte("bid"))})
	other, _ := Parse(batch.Value{ID: id, Payload: New(public, id, []byte("bid"))})
	neutral := append([]byte{0xc0}, make([]byte, 47)...)
	for _, wrong := range [][]byte{nil, neutral, stranger.Sign(v.Message()), key.Sign(other.Message()), key.Sign(closed.Message())} {
		if text, err := v.Open(wrong); !errors.Is(err, ErrGarbled) {
			t.Errorf("%x opens %q, %v", wrong, text, err)
		}
	}
	e := To(public, closed, "ann", []byte("bid"))
	for _, wrong := range []Statement{{closed.Topic, []byte("open")}, {"auction/43", closed.Value}} {
		if text, err := e.Open(key.Sign(wrong.Message()), "ann"); !errors.Is(err, ErrGarbled) {
			t.Errorf("%q opens %q, %v", wrong, text, err)
		}
	}
	if text, err := e.Open(key.Sign(closed.Message()), "bob"); !errors.Is(err, ErrGarbled) {
		t.Errorf("a copy opens as %q, %v", text, err)
	}
	if got, err := e.Key(); got != IDOf(public) || err != nil {
		t.Error(got, err)
	}
}

func TestEveryByteCounts(t *testing.T) {
	public, key := cluster(t, 1)
	payload, envelope, certificate := New(public, id, []byte("bid")), To(public, closed, "ann", []byte("bid")), key.Sign(closed.Message())
	if _, err := Parse(batch.Value{ID: batch.ValueID{9}, Payload: payload}); !errors.Is(err, ErrForged) {
		t.Errorf("under another id: %v", err)
	}
	for i := range payload {
		changed, want := slices.Clone(payload), ErrForged
		if changed[i] ^= 1; i < len(prefix) {
			want = ErrMalformed
		}
		if _, err := Parse(batch.Value{ID: id, Payload: changed}); !errors.Is(err, want) {
			t.Errorf("byte %d is changed: %v", i, err)
		}
		if _, err := Parse(batch.Value{ID: id, Payload: payload[:i]}); !errors.Is(err, ErrMalformed) {
			t.Errorf("cut to %d bytes: %v", i, err)
		}
	}
	for i := range envelope {
		changed := slices.Clone(envelope)
		changed[i] ^= 1
		if _, err := changed.Open(certificate, "ann"); err == nil {
			t.Errorf("byte %d of an envelope is changed, and it opens", i)
		}
		if _, err := envelope[:i].Open(certificate, "ann"); !errors.Is(err, ErrMalformed) {
			t.Errorf("an envelope cut to %d bytes: %v", i, err)
		}
	}
}

// A sender can encrypt a padding without its end mark.
func TestBadPadding(t *testing.T) {
	public, key := cluster(t, 1)
	keyID := IDOf(public)
	capsule, secret := public.Encapsulate(closed.Message())
	head := slices.Concat([]byte(envelopePrefix), keyID[:], capsule)
	for _, plain := range [][]byte{make([]byte, 64), bytes.Repeat([]byte{1}, 64)} {
		e := Envelope(newGCM(secret).Seal(slices.Clone(head), make([]byte, 12), plain, head))
		if text, err := e.Open(key.Sign(closed.Message()), ""); !errors.Is(err, ErrGarbled) {
			t.Errorf("%q, %v", text, err)
		}
	}
}

// Logs keep sealed values for ever, so no new version of the curve's library may compute another pairing.
func TestAStoredValueOpens(t *testing.T) {
	const stored = "616261642f7365616c65642f76315a3a324e5390272d0102030000000000000000000000000068416553f50c540f6d21019e9e5f85373d6d8b16ef6a054d" +
		"1ec21b02114b2a58b6abe12bcb87a061b15a948455f07e30b337732844947e2856ae4bb083fcc44bf8c5d78a2ff5af9dca5042a785da107f0ce6cf724ed5" +
		"fa1ed74d58691c3b0ec3cb08d0c0554861754f698c3c459ef777881b601d487629ec5c594cef549d59fd30d13a4326c501a14f9bc794018d8228979a6572" +
		"c0fd9c61e76c6f0e049ac7884b4eca21d2c43c12e1c75abe79eaa6a20ee68953d7516798b577a8e33a550f948647535d00da6826706ec58c52d80bd5f503" +
		"33d2fe0931508f3248886883e3495ca29e681ee35addd6310582f892124fe780ac866cf898c77603196dbf77ddcbeed43420f0c84b402721dec7d876fc03"
	_, key := cluster(t, 1)
	payload, _ := hex.DecodeString(stored)
	v, err := Parse(batch.Value{ID: id, Payload: payload})
	if err != nil {
		t.Fatal(err)
	}
	if text, err := v.Open(key.Sign(v.Message())); string(text) != "attack at dawn" {
		t.Errorf("%q, %v", text, err)
	}
}

// A sender signs whatever he likes, and nothing but the text that he has sealed comes out.
func FuzzOpen(f *testing.F) {
	public, key := cluster(f, 1)
	sender := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	opening, certificate := key.Sign(coin.OpeningMessage([32]byte(sender[32:]))), key.Sign(closed.Message())
	keyID := IDOf(public)
	f.Add(lock(slices.Concat([]byte(prefix), keyID[:], id[:], sender[32:]), public, coin.OpeningMessage([32]byte(sender[32:])), "", []byte("bid")))
	f.Add([]byte(To(public, closed, "ann", []byte("bid"))))
	f.Fuzz(func(t *testing.T, data []byte) {
		if text, err := Envelope(data).Open(certificate, "ann"); err == nil && string(text) != "bid" {
			t.Errorf("an envelope opens as %q", text)
		}
		if v, err := Parse(batch.Value{ID: id, Payload: append(slices.Clone(data), ed25519.Sign(sender, data)...)}); err == nil {
			if text, err := v.Open(opening); err == nil && string(text) != "bid" {
				t.Errorf("a value opens as %q", text)
			}
		}
	})
}

func BenchmarkNew(b *testing.B) {
	public, _ := cluster(b, 1)
	b.ReportAllocs()
	for b.Loop() {
		New(public, id, make([]byte, 250))
	}
}

func BenchmarkOpen(b *testing.B) {
	public, key := cluster(b, 1)
	sealed := batch.Value{ID: id, Payload: New(public, id, make([]byte, 250))}
	v, _ := Parse(sealed)
	opening := key.Sign(v.Message())
	b.ReportAllocs()
	for b.Loop() {
		v, _ := Parse(sealed)
		if _, err := v.Open(opening); err != nil {
			b.Fatal(err)
		}
	}
}

func ExampleTo() {
	group, secrets, _ := coin.Deal(1, 1, rand.NewChaCha8([32]byte{})) // a real cluster has its key already
	closed := Statement{Topic: "auction/42", Value: []byte("closed")}
	bid := To(group.PublicKey(), closed, "ann", []byte("120"))

	// Later the nodes attest the statement, and anybody gets the certificate.
	node, _ := coin.NewKey(group, secrets[0])
	certificate := node.Sign(closed.Message())

	text, _ := bid.Open(certificate, "ann")
	_, err := bid.Open(certificate, "bob")
	fmt.Printf("ann bids %s, and bob's copy: %v\n", text, err)
	// Output: ann bids 120, and bob's copy: it does not decrypt
}
