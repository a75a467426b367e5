package server_test

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
)

// single returns a real node that is a cluster of its own.
func single(t testing.TB) *node.Node {
	t.Helper()
	n := apitest.OpenNode(t, testnet.NewMembers(t, 1), 0, nil)
	testnet.Go(t, n.Run)
	return n
}

// A submission through all real parts: socket, node and disk.
func TestRealNode(t *testing.T) {
	n := single(t)
	url, _ := apitest.Serve(t, server.Config{Node: server.Of(n)})
	get := func(path string) []byte {
		resp, err := http.Get(url + path)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		body, err := io.ReadAll(resp.Body)
		if err != nil || resp.StatusCode != 200 {
			t.Fatalf("%s: %s %s %v", path, resp.Status, body, err)
		}
		return body
	}
	for i := range 20 {
		if err := post(http.DefaultClient, url+"/v1/values", fmt.Sprint("value ", i)); err != nil {
			t.Fatal(err)
		}
	}
	page := decode[api.Page](t, get("/v1/log?limit=100"))
	if len(page.Values) != 20 || !page.End() || string(page.Values[7].Value) != "value 7" {
		t.Fatalf("%+v", page)
	}
	last := page.Values[19]
	block := decode[api.Block](t, get(fmt.Sprint("/v1/blocks/", last.Block)))
	if block.Values != last.Index+1 || len(block.Batches) == 0 {
		t.Errorf("%+v", block)
	}
	if st := decode[api.Status](t, get("/v1/status")); st.Height < last.Block || !st.Ready || st.Nodes != 1 || len(st.Peers) != 0 {
		t.Errorf("%+v", st)
	}
	get("/readyz")
	if ticket, err := server.Of(n).Enqueue(time.Now(), batch.Value{}); ticket != nil || err == nil {
		t.Errorf("an empty value: %v, %v", ticket, err)
	}

	for _, c := range []struct {
		body   string
		status int
	}{
		{string(last.Value), 200}, // the value is known: the same receipt
		{"another", 409},
		{"", 422},
		{strings.Repeat("x", 1<<20+1), 413},
	} {
		req, _ := http.NewRequest("POST", url+"/v1/values", strings.NewReader(c.body))
		req.Header.Set("Idempotency-Key", last.ID.String())
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		body, _ := io.ReadAll(resp.Body)
		resp.Body.Close()
		if resp.StatusCode != c.status {
			t.Errorf("%.10q: %s %s", c.body, resp.Status, body)
		}
		if c.status == 200 {
			if r := decode[api.Receipt](t, body); r.Block != last.Block || r.Index != last.Index {
				t.Errorf("%+v, want %+v", r, last.Position())
			}
		}
	}
}
