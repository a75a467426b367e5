//go:build browser

package page_test

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"sync/atomic"
	"testing"

	"abad/internal/testing/browser"
	"abad/topic"
)

// Every view of the log marks the entries that do not count, and while the node cannot tell, all of them.
func TestRefusedEntries(t *testing.T) {
	t.Parallel()
	c, to := single(t, nil)
	must(to.AppendSigned(t.Context(),
		must(to.Sign(t.Context(), ann, topic.Entry{Topic: "audit", Value: []byte("paid")})),
		must(to.Sign(t.Context(), eve, topic.Entry{Topic: "audit", Value: []byte("stranger")})),
		must(to.Sign(t.Context(), ann, topic.Entry{Topic: "audit", Value: []byte("late"), IfCount: new(uint64)}))))
	var answer atomic.Pointer[string] // in place of the node's receipts; "" for a refusal
	passes := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(must(url.Parse(c.URLs[0]))) }}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if body := answer.Load(); body == nil || r.URL.Path != "/v1/topic-receipts" {
			passes.ServeHTTP(w, r)
		} else if *body == "" {
			w.WriteHeader(http.StatusServiceUnavailable)
		} else {
			w.Write([]byte(*body))
		}
	}))
	t.Cleanup(proxy.Close)

	const unknown, stranger, late = "outcome unknown ", "refused: not allowed ", "refused: condition failed "
	answer.Store(new(""))
	p := browser.Open(t, proxy.URL)
	shows(t, p, "#log .outcome", unknown, unknown, unknown)
	answer.Store(nil)
	shows(t, p, "#log .outcome", late, stranger, "")
	pictures(t, p, "refused-cluster")

	answer.Store(new(`{"receipts":[],"more":false,"height":0}`))
	visit(p, "#/log")
	shows(t, p, "#found .outcome", unknown, unknown, unknown)
	answer.Store(nil)
	shows(t, p, "#found .outcome", late, stranger, "")
	pictures(t, p, "refused-log")
	p.Accessible("refused entries", 360)

	answer.Store(new(`{"receipts":[{"block":1,"index":0,"outcome":"appended"}],"more":true,"height":1}`))
	visit(p, "#/log/1.0")
	shows(t, p, "#found .values .outcome", "", unknown, unknown)
	answer.Store(nil)
	shows(t, p, "#found .values .outcome", "", stranger, late)
	pictures(t, p, "refused-block")
}
