//go:build browser

package page_test

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"strings"
	"sync/atomic"
	"testing"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/coin"
	"abad/internal/testing/browser"
	"abad/proof"
	"abad/seal"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// forgery is what a Byzantine node shows of a value, and gives as its proof.
type forgery struct {
	entry api.Entry
	proof api.Proof
}

// The browser checks proofs itself, and believes a node nothing but its script.
func TestThePageRefusesForgedProofs(t *testing.T) {
	t.Parallel()
	node, _ := renewed(t)
	c := must(client.New(client.Config{URL: node.String()}))
	defer c.Close()
	read := func(path string, into any) {
		response := must(http.Get(node.JoinPath("v1").String() + path))
		defer response.Body.Close()
		must(0, json.NewDecoder(response.Body).Decode(into))
	}
	var eras api.Eras
	read("/eras", &eras)
	key := must(coin.ParsePublicKey(must(hex.DecodeString(eras.Key))))
	submit := func(id batch.ValueID, value []byte) (f forgery) {
		receipt := must(c.SubmitID(t.Context(), id, value))
		var log struct{ Values []api.Entry }
		read(fmt.Sprintf("/log/%d.%d/proof", receipt.Block, receipt.Index), &f.proof)
		read(fmt.Sprintf("/log?from=%d.%d&limit=1", receipt.Block, receipt.Index), &log)
		f.entry = log.Values[0]
		return f
	}
	plain, sealed := submit(batch.ValueID{1}, []byte("pay Ann")), submit(batch.ValueID{2}, seal.New(key, batch.ValueID{2}, []byte("bid 7")))

	var shown atomic.Pointer[forgery]
	passes := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(node) }}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case strings.HasSuffix(r.URL.Path, "/check"):
			t.Error("the page lets the node check")
		case strings.HasSuffix(r.URL.Path, "/proof"):
			json.NewEncoder(w).Encode(shown.Load().proof)
		case r.URL.Path == "/v1/log" && r.URL.Query().Get("limit") == "20":
			json.NewEncoder(w).Encode(map[string]any{"values": []api.Entry{shown.Load().entry}})
		default:
			passes.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(proxy.Close)

	group, secrets, err := coin.Deal(1, 1, rand.NewChaCha8([32]byte{}))
	if err != nil {
		t.Fatal(err)
	}
	ours, other := key.String(), group.PublicKey().String()
	signAgain := func(f *forgery) {
		p := must(proof.Decode(f.proof.Proof))
		p.Header.Time++
		p.Certificate, p.Links = must(coin.NewKey(group, secrets[0])).Sign(coin.BlockMessage(p.Header.Hash())), nil
		f.proof.Proof = p.Encode()
	}
	ownKey := func(f *forgery) { signAgain(f); f.proof.Key = other }
	bob, honest := []byte("pay Bob"), func(*forgery) {}

	p := browser.Open(t, proxy.URL)
	until := func(want string) {
		t.Helper()
		p.Until(want, fmt.Sprintf(`document.querySelector("#found .chosen .proof")?.textContent.includes(%q)`, want))
	}
	for _, test := range []struct {
		of        forgery
		change    func(*forgery)
		key, want string
	}{
		{plain, honest, "", "only under the key that this node reports"},
		{plain, honest, eras.Before[0].Key, "which follows from yours"},
		{plain, honest, other, "step key fails: it is signed by another key"},
		{plain, honest, ours[2:], "not checked: a cluster’s key has 192"},
		{plain, honest, strings.Repeat("0", 192), "not checked: this is not the key of a cluster"},
		{plain, func(f *forgery) { f.entry.Value, f.proof.Value = bob, bob }, "", "step value fails"},
		{plain, func(f *forgery) { f.entry.Value = bob }, ours, "step value fails: the proof is for another value"},
		{plain, func(f *forgery) { f.entry.ID[15]++ }, ours, "step value fails: the proof is for another value"},
		{plain, func(f *forgery) { f.entry.Block = sealed.entry.Block }, ours, "step block fails"},
		{plain, func(f *forgery) { f.entry.Index++ }, ours, "step index fails"},
		{plain, func(f *forgery) { f.proof.IndexProof = nil }, ours, "its index is not proved"},
		{plain, signAgain, ours, "step certificate fails"},
		{plain, ownKey, "", "only under the key that this node reports"},
		{plain, ownKey, ours, "step key fails"},
		{sealed, func(f *forgery) { f.entry.Text = []byte("bid 8") }, ours, "step opening fails"},
		{sealed, honest, ` "` + strings.ToUpper(ours) + `" `, "✓ the proof is valid under your key"},
	} {
		test.change(&test.of)
		shown.Store(&test.of)
		p.Eval(fmt.Sprintf(`document.querySelector("#found").replaceChildren(), document.querySelector("#key").value = %q`, test.key))
		p.Put("#find-what", fmt.Sprintf("%d.%d", test.of.entry.Block, test.of.entry.Index))
		p.Click("#find button")
		until(test.want)
	}
	p.Screenshot("proof.png")
	p.Type("#key", "0") // no verdict outlives its key
	until("not checked")
	p.Quiet()
	p.AtHome()
}
