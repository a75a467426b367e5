//go:build browser

package page_test

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"math/big"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"abad/batch"
	"abad/coin"
	"abad/internal/page"
	"abad/internal/testing/browser"
	"abad/seal"
)

// sealing is an empty page that has the names of seal.js, and a key of which one share is a signature.
type sealing struct {
	*browser.Tab
	key  *coin.PublicKey
	sign func(msg []byte) []byte
}

func newSealing(t *testing.T, before string) sealing {
	t.Helper()
	mux := http.NewServeMux()
	for path, file := range page.Handlers() {
		if path != "/" {
			mux.Handle(path, file)
		}
	}
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "<!doctype html><title>empty</title>") })
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	group, secrets, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{}))
	if err != nil {
		t.Fatal(err)
	}
	key, err := coin.NewKey(group, secrets[0])
	if err != nil {
		t.Fatal(err)
	}
	p := sealing{browser.Open(t, server.URL), group.PublicKey(), key.Sign}
	p.Eval(before)
	p.Await(`Object.assign(window, await import("/page/abad-proof.js"), await import("/page/seal.js")), 1`)
	return p
}

// run calls a function of the page. It returns the bytes of the result, or the reason or message of the error.
func (p sealing) run(function string, args ...any) ([]byte, string) {
	var list []string
	for _, arg := range args {
		switch arg := arg.(type) {
		case []byte:
			list = append(list, fmt.Sprintf(`Uint8Array.fromHex("%x")`, arg))
		case seal.Statement:
			list = append(list, fmt.Sprintf(`{topic: %q, value: Uint8Array.fromHex("%x")}`, arg.Topic, arg.Value))
		default:
			list = append(list, fmt.Sprintf("%q", arg))
		}
	}
	got := p.Await(function + "(" + strings.Join(list, ", ") + `).then((bytes) => bytes.toHex(), (e) => e.reason ?? e.message)`)
	if data, err := hex.DecodeString(got); err == nil {
		return data, ""
	}
	return nil, got
}

var (
	closed  = seal.Statement{Topic: "auction/lot/1", Value: []byte("closed\xff")}
	valueID = batch.ValueID{1, 2, 15: 16}
)

func TestGoAndTheBrowserOpenWhatTheOtherSeals(t *testing.T) {
	t.Parallel()
	p := newSealing(t, "1")
	certificate := p.sign(closed.Message())
	texts := [][]byte{{}, {0}, {0x80}, {1, 0x80, 0, 0}}
	for _, size := range []int{63, 64, 127, 128, 1 << 18} {
		texts = append(texts, bytes.Repeat([]byte{'x'}, size))
	}
	for _, text := range texts {
		check := func(what string, got []byte, failure any) {
			t.Helper()
			if !bytes.Equal(got, text) || failure != nil && failure != "" {
				t.Errorf("%s of %d bytes: %.20q, %v", what, len(text), got, failure)
			}
		}
		theirs, failure := p.run("sealValue", p.key, hex.EncodeToString(valueID[:]), text)
		value, err := seal.Parse(batch.Value{ID: valueID, Payload: theirs})
		if err != nil || len(theirs) != seal.Size(len(text)) || value.Key != seal.IDOf(p.key) {
			t.Fatalf("%d bytes became %d for key %x: %v %s", len(text), len(theirs), value.Key, err, failure)
		}
		got, err := value.Open(p.sign(value.Message()))
		check("the browser's value", got, err)

		ours := seal.New(p.key, valueID, text)
		value, _ = seal.Parse(batch.Value{ID: valueID, Payload: ours})
		got, failure = p.run("openValue", ours, hex.EncodeToString(p.sign(value.Message())))
		check("Go's value", got, failure)

		theirs, _ = p.run("sealTo", p.key, closed, "zoë", text)
		got, err = seal.Envelope(theirs).Open(certificate, "zoë")
		check("the browser's envelope", got, err)

		ours = seal.To(p.key, closed, "zoë", text)
		got, failure = p.run("openEnvelope", ours, hex.EncodeToString(certificate), "zoë")
		check("Go's envelope", got, failure)
		if id, _ := seal.Envelope(theirs).Key(); len(theirs) != len(ours) || id != seal.IDOf(p.key) {
			t.Errorf("the browser's envelope has %d bytes, not %d, and key %x", len(theirs), len(ours), id)
		}
	}
	first, _ := p.run("sealTo", p.key, closed, "zoë", "twice")
	if second, _ := p.run("sealTo", p.key, closed, "zoë", "twice"); bytes.Equal(first, second) {
		t.Error("a text is sealed in the same way twice")
	}
	p.Quiet()
}

func TestWhatStaysShutInTheBrowser(t *testing.T) {
	t.Parallel()
	p := newSealing(t, "1")
	flipped := func(data []byte, at int) []byte {
		data = bytes.Clone(data)
		data[at] ^= 1
		return data
	}
	right, wrong := hex.EncodeToString(p.sign(closed.Message())), hex.EncodeToString(p.sign([]byte("other")))
	envelope, value := []byte(seal.To(p.key, closed, "ann", []byte("7"))), seal.New(p.key, valueID, []byte("7"))
	for i, test := range []struct {
		want, function string
		args           []any
	}{
		{"", "openEnvelope", []any{envelope, right, "ann"}},
		{"garbled", "openEnvelope", []any{envelope, right, "bob"}},
		{"garbled", "openEnvelope", []any{envelope, wrong, "ann"}},
		{"garbled", "openEnvelope", []any{envelope, "no signature", "ann"}},
		{"garbled", "openEnvelope", []any{flipped(envelope, 16), right, "ann"}},
		{"garbled", "openEnvelope", []any{flipped(envelope, 60), right, "ann"}},
		{"garbled", "openEnvelope", []any{flipped(envelope, 130), right, "ann"}},
		{"malformed", "openEnvelope", []any{flipped(envelope, 0), right, "ann"}},
		{"malformed", "openEnvelope", []any{envelope[:len(envelope)-32], right, "ann"}},
		{"malformed", "openEnvelope", []any{slices.Concat(envelope, []byte{0}), right, "ann"}},
		{"malformed", "openValue", []any{[]byte{}, right}},
		{"malformed", "openValue", []any{value[:len(value)-1], right}},
		{"forged", "openValue", []any{flipped(value, 25), right}},
		{"garbled", "openValue", []any{value, wrong}},
		{"an id has 32 hexadecimal digits", "sealValue", []any{p.key, "0102", "7"}},
	} {
		if text, got := p.run(test.function, test.args...); got != test.want {
			t.Errorf("case %d: %q and %q, not %s", i, text, got, test.want)
		}
	}
	for certificate, want := range map[string]string{right: "true", wrong: "false", "": "false", "c0" + strings.Repeat("0", 94): "false"} {
		if got := p.Await(fmt.Sprintf(`certifies(%q, {topic: %q, value: Uint8Array.fromHex("%x")}, %q)`, p.key, closed.Topic, closed.Value, certificate)); got != want {
			t.Errorf("certificate %q: %s", certificate, got)
		}
	}
}

func TestTheBrowserRefusesBadKeys(t *testing.T) {
	t.Parallel()
	p := newSealing(t, "1")
	good := p.key.String()
	prime, _ := new(big.Int).SetString(p.Await(`bls12_381.fields.Fp.ORDER`), 10)
	beyond := new(big.Int).Add(new(big.Int).SetBytes(p.key.Bytes()), prime) // the same point, but for the remainder
	keys := []string{
		"", good[2:], good + "00", good + "0", "zz" + good[2:], "c0" + strings.Repeat("0", 190), beyond.Text(16),
		fmt.Sprintf("%02x", p.key.Bytes()[0]&^0x80) + good[2:], fmt.Sprintf("%02x", p.key.Bytes()[0]|0x40) + good[2:],
	}
	if _, got := p.run("sealTo", "\ufeff"+good+"\r\n", closed, "ann", "7"); got != "" {
		t.Errorf("a key from a file: %s", got)
	}
	for x := range 6 { // some are not on the curve, and the others are not in the group
		keys = append(keys, fmt.Sprintf("80%0190x", x))
	}
	for _, key := range keys {
		if data, err := hex.DecodeString(key); err == nil {
			if _, err := coin.ParsePublicKey(data); err == nil {
				t.Fatalf("%s is a key", key)
			}
		}
		if _, got := p.run("sealTo", key, closed, "ann", "7"); !strings.HasPrefix(got, "this is not the key of a cluster") {
			t.Errorf("key %q: %q", key, got)
		}
	}
}

func TestSealingNeedsASecureContext(t *testing.T) {
	t.Parallel()
	p := newSealing(t, "delete Crypto.prototype.subtle")
	if _, got := p.run("sealTo", p.key, closed, "ann", "7"); !strings.Contains(got, "HTTPS") || p.Eval("canSeal") != "false" {
		t.Error(got)
	}
}

// It logs what sealing costs: go test -tags browser -v -run TestSealingTime ./internal/page
func TestSealingTime(t *testing.T) {
	p := newSealing(t, "1")
	p.Eval(fmt.Sprintf(`Object.assign(window, {key: %q, statement: {topic: "t", value: "v"}, certificate: "%x"})`, p.key, p.sign(coin.AttestedMessage("t", []byte("v")))))
	for _, work := range []string{
		`sealValue(key, "00".repeat(16), "7")`, `window.envelope = await sealTo(key, statement, "ann", "7")`, `openEnvelope(envelope, certificate, "ann")`,
	} {
		t.Log(work, p.Await(`(async (times) => {
			while (times.length < 5) { const start = performance.now(); await (`+work+`); times.push(Math.round(performance.now() - start)); }
			return times.join(", ") + " ms";
		})([])`))
	}
}

// The secret of a capsule is never a factor as it is, and its parts are new for each product.
func TestTheBrowserBlindsItsSecret(t *testing.T) {
	t.Parallel()
	p := newSealing(t, "1")
	p.Eval(`window.order = bls12_381.fields.Fr.ORDER, window.factors = new Map([bls12_381.G1, bls12_381.G2].map((g) => [g, []])), factors.forEach((list, g) => {
		const real = g.Point.prototype.multiply;
		g.Point.prototype.multiply = function (factor) { return list.push(factor), real.call(this, factor); };
	})`)
	if _, failure := p.run("sealTo", p.key, closed, "ann", "7"); failure != "" {
		t.Fatal(failure)
	}
	const parts = `[...factors.values()]`
	if got := p.Eval(`new Set(` + parts + `.flat()).size + " parts of " + new Set(` + parts + `.map(([a, b = 0n]) => (a + b) % order)).size`); got != "4 parts of 1" {
		t.Error(got)
	}
}
