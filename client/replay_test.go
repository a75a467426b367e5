package client_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"abad/batch"
	"abad/client"
)

// A node takes a value over a connection that was used before, and dies. That it cannot be reached afterwards is no refusal.
func TestANodeDiesWithTheValue(t *testing.T) {
	var node *httptest.Server
	var requests atomic.Int32
	node = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		io.Copy(io.Discard, r.Body)
		if requests.Add(1) == 1 {
			io.WriteString(w, `{"block": 1, "id": "`+batch.ValueID{1}.String()+`"}`)
			return
		}
		node.Listener.Close()
		panic(http.ErrAbortHandler)
	}))
	defer node.Close()
	c := connect(t, client.Config{URL: node.URL, Attempts: 2})
	if _, err := c.SubmitID(t.Context(), batch.ValueID{1}, []byte("first")); err != nil {
		t.Fatal(err)
	}
	if _, err := c.SubmitID(t.Context(), batch.ValueID{2}, []byte("second")); !isUnsettled(err) {
		t.Errorf("%v, want an *Unsettled", err)
	}
}
