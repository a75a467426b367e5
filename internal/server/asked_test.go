package server_test

import (
	"context"
	"io"
	"net/http"
	"testing"

	"abad/api"
	"abad/batch"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// unsigned is a node whose protocol has made no certificate.
type unsigned struct {
	server.Node
	t *testing.T
}

func (u unsigned) Status(ctx context.Context) (node.Status, error) {
	s, err := u.Node.Status(ctx)
	s.Certified = 0
	return s, err
}

func (u unsigned) WaitCertificate(context.Context, uint64) error {
	u.t.Error("the server waits for a certificate that it could ask for")
	return nil
}

// Nodes sign little unasked, so proofs and the latest beacon must not depend on that.
func TestCertificatesAreMadeForWhoeverAsks(t *testing.T) {
	n := single(t)
	url, _ := apitest.Serve(t, server.Config{Node: unsigned{server.Of(n), t}})
	get := func(path string) []byte {
		t.Helper()
		resp, err := http.Get(url + path)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		body, err := io.ReadAll(resp.Body)
		if err != nil || resp.StatusCode != http.StatusOK {
			t.Fatalf("%s: %s: %s %v", path, resp.Status, body, err)
		}
		return body
	}
	id := batch.ValueID{1}
	r, err := n.Mempool.Submit(t.Context(), batch.Value{ID: id, Payload: []byte("hello")})
	if err != nil {
		t.Fatal(err)
	}
	if p := decode[api.Proof](t, get("/v1/values/"+id.String()+"/proof")); p.Block != r.Block {
		t.Errorf("a proof in block %d, want %d", p.Block, r.Block)
	}
	for _, path := range []string{"/v1/beacon/latest", "/public/latest"} {
		if b := decode[api.Beacon](t, get(path)); b.Round != r.Block {
			t.Errorf("%s: round %d, want %d", path, b.Round, r.Block)
		}
	}
}
