package server_test

import (
	"crypto/ed25519"
	"strings"
	"testing"

	"abad/client"
	"abad/internal/log/fresh"
	"abad/internal/testing/apitest"
)

func TestANodeSignsOnlyAFreshHeight(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	api, err := client.New(client.Config{URL: c.URLs[0]})
	if err != nil {
		t.Fatal(err)
	}
	defer api.Close()
	nonce := strings.Repeat("&", fresh.MaxNonce)
	status, err := api.FreshStatus(t.Context(), nonce)
	if err != nil || !ed25519.Verify(c.Keys[0].Public().(ed25519.PublicKey), fresh.Message(status, nonce), status.Signature) {
		t.Errorf("signature %x, %v", status.Signature, err)
	}
	s := serve(t, nil)
	for _, query := range []string{"nonce=x", "fresh=false&nonce=x", "fresh=true&nonce=", "fresh=true&nonce=" + strings.Repeat("x", fresh.MaxNonce+1)} {
		s.want(s.call("GET", "/v1/status?"+query, ""), 400, "a nonce has 1 to 64 bytes, and needs fresh=true")
	}
}
