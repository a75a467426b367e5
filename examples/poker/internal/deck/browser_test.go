//go:build browser

package deck

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strconv"
	"testing"

	assets "abad/internal/page"
	"abad/internal/testing/browser"
	"abad/seal"
)

func TestMain(m *testing.M) { os.Exit(browser.Run(m)) }

// page has the browser's modules loaded. given is a document for them.
func page(t testing.TB, given any) *browser.Tab {
	mux := http.NewServeMux()
	mux.Handle("/", http.FileServer(http.Dir("../../page")))
	for path, file := range assets.Handlers() {
		if path != "/" {
			mux.Handle(path, file)
		}
	}
	mux.HandleFunc("/given", func(w http.ResponseWriter, _ *http.Request) { json.NewEncoder(w).Encode(given) })
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	p := browser.Open(t, server.URL+"/deck.js")
	p.Await(`Object.assign(window, await import("/ristretto.js"), await import("/deck.js"), await import("/escrow.js"), {
		given: await (await fetch("/given")).json(),
		bytes: (base64) => Uint8Array.from(atob(base64), (c) => c.charCodeAt(0)),
	})`)
	return p
}

func (p party) page(t testing.TB, claims []claim) *browser.Tab {
	tab := page(t, map[string]any{"players": p.players, "first": p.first, "claims": claims, "k": p.secrets[1].k.Bytes()})
	tab.Await(`window.players = given.players.map((p) => ({ name: p.Name, key: bytes(p.Key) })), window.k = numberOf(bytes(given.k)),
		window.deck = await Deck.of(players).after(players[0], bytes(given.first))`)
	return tab
}

// The browser takes and refuses what hosts do, and they take what it makes.
func TestBrowserHasTheSameProofs(t *testing.T) {
	p := newParty()
	claims := p.claims()
	tab := p.page(t, claims)
	for i, c := range claims {
		data := "bytes(given.claims[" + strconv.Itoa(i) + "].Data)"
		check := map[string]string{
			"key":     "checkKey({ name: players[1].name, key: " + data + " })",
			"shuffle": "deck.after(players[1], " + data + ").then(Boolean)",
			"shares":  "deck.checkShares(players[1], { positions: [3, 7], data: " + data + " })",
		}[c.Kind]
		if got := tab.Await(check); got != strconv.FormatBool(c.Right) {
			t.Errorf("%s, %s: it passes: %s", c.Kind, c.Name, got)
		}
	}
	for kind, made := range map[string]string{"key": "makeKey(players[1].name, k)", "shuffle": "deck.shuffle(players[1], k)", "shares": "deck.share(players[1], k, [3, 7])"} {
		c := claim{Kind: kind}
		if err := json.Unmarshal([]byte(tab.Await(`JSON.stringify(btoa(String.fromCharCode(...await `+made+`)))`)), &c.Data); err != nil || !p.holds(c) {
			t.Errorf("the browser's %s does not pass: %v", kind, err)
		}
	}
}

// escrowInPage returns a lock, its signature, and the call that makes an escrow for it.
func escrowInPage() (lock Lock, signature []byte, call string) {
	lock, signature = lockOf(7, string(seal.Statement{Topic: "t", Value: []byte("v")}.Message()))
	return lock, signature, fmt.Sprintf(`makeEscrow(players[1].name, "%x", { topic: "t", value: "v" })`, lock.Key)
}

func TestBrowserMakesAnEscrowThatOpens(t *testing.T) {
	p := newParty()
	lock, signature, call := escrowInPage()
	var made struct{ Data, E, Rest []byte }
	text := p.page(t, nil).Await(call + `.then(async ({ e, data }) => JSON.stringify({
		data: data.toBase64(), e: bytesOf(e).toBase64(), rest: (await deck.share(without(players[1], e), k - e, [3, 7])).toBase64(),
	}))`)
	if err := json.Unmarshal([]byte(text), &made); err != nil {
		t.Fatal(err, text)
	}
	if !p.players[1].CheckEscrow(lock, made.Data) || !p.deck.CheckRest(p.players[1], made.Data, Shares{positions, made.Rest}) {
		t.Fatal("it does not pass")
	}
	if !bytes.Equal(OpenEscrow(made.Data, signature), made.E) {
		t.Error("it stays shut")
	}
}

// Of random bytes, the browser takes the same for points as the library, and computes the same with them.
func TestBrowserHasTheSameGroup(t *testing.T) {
	type sample struct{ Data, Scalar, Product []byte }
	random, points := newParty().random, 0
	prime := append(append([]byte{0xed}, bytes.Repeat([]byte{0xff}, 30)...), 0x7f)
	var samples []sample
	for i := range 4000 {
		s := sample{Data: randomBytes(random, pointSize)}
		switch {
		case i < 256: // near the prime
			s.Data = append([]byte{byte(i)}, prime[1:]...)
		case i < 512:
			s.Data = append([]byte{byte(i)}, make([]byte, 31)...)
		}
		if p, _, ok := decode(s.Data, 1); ok {
			k := randomScalar(random)
			s.Scalar, s.Product, points = k.Bytes(), encode(minus(times(k, p[0]), times(k, generator))), points+1
		}
		samples = append(samples, s)
	}
	if points < 200 {
		t.Fatalf("only %d are points", points)
	}
	wrong := page(t, samples).Await(`given.findIndex(({ Data, Scalar, Product }) => {
		const p = decode(bytes(Data));
		if (!p || !Product) return Boolean(p || Product);
		const k = numberOf(bytes(Scalar));
		return String(encode(combine([k, -k], [p, generator]))) !== String(bytes(Product));
	})`)
	if wrong != "-1" {
		t.Errorf("sample %s is wrong", wrong)
	}
}

func BenchmarkBrowser(b *testing.B) {
	tab := newParty().page(b, nil)
	_, _, escrow := escrowInPage()
	for _, work := range [][2]string{{"shuffle", "window.made = await deck.shuffle(players[1], k)"}, {"check", "deck.after(players[1], made)"}, {"escrow", escrow}} {
		b.Run(work[0], func(b *testing.B) {
			for b.Loop() {
				tab.Await("(" + work[1] + ")")
			}
		})
	}
}

// The page multiplies digit by digit. It never does so with a secret or a nonce, all of which it has from randomScalar, but with
// parts that differ each time.
func TestBrowserBlindsItsSecrets(t *testing.T) {
	tab := newParty().page(t, nil)
	tab.Await(`window.spied = async (work) => {
		const { toString } = BigInt.prototype, { getRandomValues } = crypto, factors = [], drawn = [];
		const encodes = () => new Error().stack.includes("abad-proof.js"); // the library writes points by their digits
		BigInt.prototype.toString = function (base) { return encodes() || factors.push(this.valueOf()), toString.call(this, base) };
		crypto.getRandomValues = (bytes) => (drawn.push(numberOf(getRandomValues.call(crypto, bytes)) % order), bytes);
		await work();
		[BigInt.prototype.toString, crypto.getRandomValues] = [toString, getRandomValues];
		const long = factors.filter((f) => f >= 2n ** 128n), masks = long.filter((f) => drawn.includes(f));
		return [long.includes(k) ? "the key" : "no key", masks.length + " masks", long.length - masks.length + " rests"].join(", ");
	}`)
	for work, want := range map[string]string{
		"makeKey(players[1].name, k)":       "no key, 2 masks, 2 rests",
		"deck.share(players[1], k, [3, 7])": "no key, 5 masks, 5 rests",
		"deck.open(3, [], k)":               "no key, 1 masks, 1 rests",
		// 5 products for each card, and 266 terms of the proof. The product of the weights is public.
		"deck.shuffle(players[1], k)": "no key, 526 masks, 527 rests",
	} {
		if got := tab.Await("spied(() => " + work + ")"); got != want {
			t.Errorf("%s: %s, and not %s", work, got, want)
		}
	}
}
