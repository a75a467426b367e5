package cli

import (
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestTokenEndsAfterAVote(t *testing.T) {
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		if r.Method == http.MethodPost {
			io.WriteString(w, `{"name": "a"}`)
			return
		}
		w.WriteHeader(http.StatusUnauthorized)
		io.WriteString(w, `{"error": "the token was revoked", "code": "unauthorized"}`)
	}))
	defer node.Close()
	fail(t, "vote --wait --api "+node.URL+" a yes", "the outcome is unknown: the token was revoked")
}
