package cli

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/testing/tier"
)

// inFront returns the address of a proxy for the node in ABAD_API.
func inFront(t *testing.T, serve func(w http.ResponseWriter, r *http.Request, node http.Handler)) string {
	target, _ := url.Parse(os.Getenv("ABAD_API"))
	node := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) }, ErrorHandler: func(http.ResponseWriter, *http.Request, error) {}}
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { serve(w, r, node) }))
	t.Cleanup(proxy.Close)
	return proxy.URL
}

// The node dies while the reader waits for the first time, and returns without the entry that it has shown.
func TestForcedRestartRightAfterTheFirstPage(t *testing.T) {
	topicNode(t, nil)
	succeed(t, "submit kept")
	succeed(t, "submit --topic t dropped")
	var restarted atomic.Bool
	address := inFront(t, func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		if r.URL.Query().Has("wait") {
			restarted.Store(true)
			http.Error(w, `{"error": "its topics are not ready yet", "code": "unavailable"}`, http.StatusServiceUnavailable)
			return
		}
		if !restarted.Load() {
			node.ServeHTTP(w, r)
			return
		}
		var status api.Status
		truth := httptest.NewRecorder()
		node.ServeHTTP(truth, r)
		json.Unmarshal(truth.Body.Bytes(), &status)
		status.Era, status.Ended = 2, bft.Ended{{Height: 1, Hash: bft.Hash{1}}}
		json.NewEncoder(w).Encode(status)
	})
	fail(t, "log --topic t --follow --timeout 60s --api "+address, `(?s)dropped\n.*a forced restart has dropped`)
}

// The time --until has long passed when a stalled cluster finishes an earlier block.
func TestFollowingUntilOutwaitsAStall(t *testing.T) {
	topicNode(t, nil)
	succeed(t, "submit --topic t early")
	succeed(t, "submit --topic t late")
	until := time.Now().Add(time.Millisecond).Format(time.RFC3339Nano)
	var refusals atomic.Int64
	address := inFront(t, func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		switch {
		case refusals.Load() >= 2:
			node.ServeHTTP(w, r)
		case r.URL.Query().Has("fresh"):
			refusals.Add(1)
			w.Header().Set("Content-Type", "application/json")
			w.WriteHeader(http.StatusServiceUnavailable)
			fmt.Fprintf(w, `{"error": "too few nodes respond", "code": %q}`, api.CodeNotFresh)
		case r.URL.Path == "/v1/topics/t":
			var page api.TopicPage
			truth := httptest.NewRecorder()
			node.ServeHTTP(truth, r)
			json.Unmarshal(truth.Body.Bytes(), &page)
			page.Height, page.Count, page.Entries = 1, 1, page.Entries[:len(page.Entries)-1]
			json.NewEncoder(w).Encode(page)
		default:
			node.ServeHTTP(w, r)
		}
	})
	said := succeed(t, "log --topic t --follow --limit 2 --timeout 60s --until "+until+" --api "+address)
	if !strings.Contains(said, " late\n") || strings.Count(said, "may still come") != 1 {
		t.Error(said)
	}
}

func TestFollowingEndsIfTheRangeHasEndedBeforeItsStart(t *testing.T) {
	topicNode(t, nil)
	succeed(t, "submit --topic t one two")
	if said := succeed(t, "log --topic t --follow --since 9999-01-01 --to 2 --timeout 10s"); !strings.Contains(said, "no such entries") {
		t.Error(said)
	}
}

func TestFollowingOutwaitsABusyProxy(t *testing.T) {
	tier.Slow(t)
	topicNode(t, nil)
	succeed(t, "submit --topic t paid")
	me := regexp.MustCompile(`SHA256:\S+`).FindString(succeed(t, "topic show t"))
	for _, line := range []string{"log", "log --topic t", "log --topic t --writer " + me} {
		var requests atomic.Int64
		address := inFront(t, func(w http.ResponseWriter, r *http.Request, node http.Handler) {
			if requests.Add(1) > 7 { // as many as one read makes
				node.ServeHTTP(w, r)
			} else {
				w.WriteHeader(http.StatusTooManyRequests)
			}
		})
		if said := succeed(t, line+" --follow --limit 1 --api "+address); !strings.Contains(said, "paid") || !strings.Contains(said, "still waiting") {
			t.Errorf("abad %s: %s", line, said)
		}
	}
}

// The proxies let statuses pass, so the client could think that too few nodes are left.
func TestFollowingOutwaitsBusyProxiesForTheKey(t *testing.T) {
	tier.Slow(t)
	_, key := topicNode(t, nil)
	succeed(t, "submit --topic t paid")
	var requests atomic.Int64
	serve := func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		switch {
		case r.URL.Path != "/v1/eras":
			node.ServeHTTP(w, r)
		case requests.Add(1) <= 4: // as many as one attempt makes
			w.WriteHeader(http.StatusTooManyRequests)
		default:
			json.NewEncoder(w).Encode(api.Eras{Era: 1, Key: key})
		}
	}
	if said := succeed(t, "log --topic t --follow --limit 1 --api "+inFront(t, serve)+","+inFront(t, serve)); !strings.Contains(said, "paid") {
		t.Error(said)
	}
}
