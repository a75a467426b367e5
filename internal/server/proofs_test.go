package server_test

import (
	"bytes"
	"encoding/hex"
	"io"
	"net/http"
	"strings"
	"testing"

	"abad/internal/node/offline"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/coin"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/proof"
	"abad/store"
)

// Everything that anybody can verify, from a real node: certificates, proofs, beacons on drand's
// paths, and a backup.
func TestProofsOverHTTP(t *testing.T) {
	n := single(t)
	url, _ := apitest.Serve(t, server.Config{Node: server.Of(n)})
	call := func(path string, status int) []byte {
		t.Helper()
		resp, err := http.Get(url + path)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		body, err := io.ReadAll(resp.Body)
		if err != nil || resp.StatusCode != status {
			t.Fatalf("%s: %s, want %d: %s %v", path, resp.Status, status, body, err)
		}
		if status >= 400 && decode[api.Error](t, body).Error == "" {
			t.Errorf("%s: no error in %s", path, body)
		}
		return body
	}
	call("/v1/beacon/latest", 404)
	id := batch.ValueID{1}
	call("/v1/values/"+id.String()+"/proof", 404)
	r, err := n.Mempool.Submit(t.Context(), batch.Value{ID: id, Payload: []byte("hello")})
	if err == nil {
		err = n.WaitCertificate(t.Context(), r.Block)
	}
	if err != nil {
		t.Fatal(err)
	}

	p := decode[api.Proof](t, call("/v1/values/"+id.String()+"/proof", 200))
	key, err := coin.ParsePublicKey(n.PublicKey())
	if err != nil {
		t.Fatal(err)
	}
	claim, err := proof.Decode(p.Proof)
	if err != nil {
		t.Fatal(err)
	}
	if err := claim.Verify(key, batch.Value{ID: id, Payload: p.Value}); err != nil || string(p.Value) != "hello" {
		t.Errorf("%q: %v", p.Value, err)
	}
	asking, err := client.New(client.Config{URL: url})
	if err != nil {
		t.Fatal(err)
	}
	defer asking.Close()
	for payload, holds := range map[string]bool{"hello": true, "other": false} { // the deprecated way
		if _, err := asking.Verify(t.Context(), key, batch.Value{ID: id, Payload: []byte(payload)}); (err == nil) != holds {
			t.Errorf("%s: %v", payload, err)
		}
	}

	c := decode[api.Certified](t, call("/v1/blocks/1/certificate", 200))
	sig, err := hex.DecodeString(c.Certificate.Block)
	if err != nil {
		t.Fatal(err)
	}
	if err := key.Verify(coin.BlockMessage(c.Hash), sig); err != nil || c.Key != key.String() {
		t.Errorf("%+v: %v", c, err)
	}

	chain := strings.Repeat("0", 64)
	hint := decode[api.Error](t, call("/"+chain+"/info", 404)).Hint
	chain = hint[strings.Index(hint, "/")+1 : strings.LastIndex(hint, "/")]
	info := decode[api.Chain](t, call("/"+chain+"/info", 200))
	if info.Hash != chain || info.PublicKey != key.String() || info.Scheme != "bls-unchained-g1-rfc9380" {
		t.Errorf("%+v", info)
	}
	latest := decode[api.Beacon](t, call("/v1/beacon/latest", 200))
	for _, round := range []string{"1", "0", "latest"} {
		if b := decode[api.Beacon](t, call("/"+chain+"/public/"+round, 200)); b != latest || b.Round != 1 {
			t.Errorf("round %s: %+v, want %+v", round, b, latest)
		}
	}
	raw, err := hex.DecodeString(latest.Signature)
	if err != nil || key.Verify(coin.BeaconMessage(1), raw) != nil || bft.Sum(raw).String() != latest.Randomness {
		t.Errorf("%+v: %v", latest, err)
	}

	for path, status := range map[string]int{
		"/" + chain + "/public/2":         404,
		"/" + chain + "/public/x":         400,
		"/v1/blocks/2/certificate":        404,
		"/v1/blocks/x/certificate":        400,
		"/v1/values/%C3%A9/proof":         400,
		"/v1/beacon/latest?x=1":           400,
		"/" + chain + "/info?x=1":         400,
		"/v1/blocks/1/certificate?x=1":    400,
		"/v1/backup?x=1":                  400,
		"/v1/values/" + id.String() + "/": 404,
	} {
		call(path, status)
	}

	dir := t.TempDir()
	if err := offline.Restore(dir, store.Options{}, bytes.NewReader(call("/v1/backup", 200))); err != nil {
		t.Fatal(err)
	}
	s, err := store.Open(dir, store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if s.Height() != 1 {
		t.Errorf("the copy has %d blocks", s.Height())
	}
}
