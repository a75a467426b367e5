package clients

import (
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"abad/api"
	"abad/internal/testing/testnet"
)

// These cases are about what each library could decide in its own way.

// endOfRange follows a topic up to a time that no entry and no proof shows to have come.
func endOfRange(t *testing.T, c *cluster, d *driver) {
	until := time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)
	var due, decides atomic.Bool
	var pages, confirmations atomic.Int64
	node := c.faulty(t, 1, func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		query := r.URL.Query()
		if !due.Load() { // the client's clock is ahead
			w.Header().Set("Date", until.Add(-time.Hour).Format(http.TimeFormat))
			query.Del("wait")
			r.URL.RawQuery = query.Encode()
		}
		if query.Has("fresh") && !decides.Load() {
			confirmations.Add(1)
			refuse(w, r, http.StatusBadRequest, api.CodeNotFresh) // clients would retry a 503 for a turn
			return
		}
		if r.URL.Path != "/v1/status" {
			pages.Add(1)
		}
		edits(func(object) {})(w, r, node)
	})
	replied, end := d.watch(at(node), "entries", object{"topic": ownTopic(t), "follow": true, "until": until})
	outlasts := func(what string, requests *atomic.Int64) {
		testnet.Eventually(t, what, func() bool { return requests.Load() >= 3 || replied() > 0 })
		if replied() > 0 {
			t.Fatalf("the reader does not outlast %s: %+v", what, end().err)
		}
	}
	if outlasts("a wrong clock", &pages); confirmations.Load() > 0 {
		t.Error("the reader goes by its own clock")
	}
	due.Store(true)
	outlasts("a cluster that is stalled", &confirmations)
	decides.Store(true)
	end().is(t)
}

func refusingProxy(t *testing.T, c *cluster, d *driver) {
	for _, status := range []int{401, 403, 407, 413, 429} {
		for _, body := range []string{"<html>", `{"error": "Forbidden"}`} {
			urls := c.allFaulty(t, only("/v1/(values|topics)", func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
				io.Copy(io.Discard, r.Body)
				w.Header().Set("Retry-After", "3600")
				w.WriteHeader(status)
				io.WriteString(w, body)
			}))
			args := object{"topic": ownTopic(t), "value": []byte("one")}
			for _, f := range []failure{
				d.call(at(urls[0]), "submit", args).fails(t, "Refused proxy"),
				d.call(at(urls[0]), "append", args).fails(t, "Refused proxy"),
				d.call(at(urls[0]), "last", args).fails(t, "Refused proxy"),
				d.call(at(urls...), "submit", args).fails(t, "Unknown proxy"), // a faulty node can pose as a proxy
			} {
				if f.says(t, "a proxy"); f.Status != status {
					t.Errorf("the status %d has become %d", status, f.Status)
				}
			}
		}
	}
}

// misleadingProxy has answers that must not be taken for the node's: "there is no such value", or "send it there".
func misleadingProxy(t *testing.T, c *cluster, d *driver) {
	var strayed atomic.Int64
	elsewhere := c.faulty(t, 0, func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		strayed.Add(1)
		node.ServeHTTP(w, r)
	})
	const token = "s3cr3t"
	args := object{"topic": ownTopic(t), "value": []byte("one"), "id": absent}
	for _, status := range []int{301, 302, 303, 307, 308, 404, 405} {
		answer := func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
			io.Copy(io.Discard, r.Body)
			w.Header().Set("Location", strings.Replace(elsewhere, "//", "//user:"+token+"@", 1)+r.URL.Path+"?key="+token)
			w.WriteHeader(status)
			io.WriteString(w, "<html>")
		}
		whole, partial := c.allFaulty(t, answer), c.faulty(t, 1, only("/v1/(values|topics|log)", answer))
		for _, client := range []object{at(partial), with(at(whole[0]), "token", token), with(at(whole...), "token", token)} {
			for _, op := range []string{"submit", "append", "get", "last", "topics"} {
				f := d.call(client, op, args).fails(t, "Refused proxy")
				if f.says(t, "a proxy"); status < 400 {
					f.says(t, "redirects to "+elsewhere)
				}
				if f.Status != status || strings.Contains(f.Message, token) {
					t.Errorf("the status %d is reported as %+v", status, f)
				}
			}
		}
		if status == http.StatusNotFound { // one address does not speak for those that are down
			d.call(brief(at(whole[0], dead(t), dead(t), dead(t))), "get", args).fails(t, "Unavailable")
		}
	}
	if strayed.Load() > 0 {
		t.Error("a redirect was followed")
	}
	// Before the first status, a client does not know whether the node's errors have codes.
	for _, body := range []string{`{"statusCode": 404, "error": "Not Found"}`, `{"error": "Not Found", "code": "NOT_FOUND"}`} {
		gateway := c.faulty(t, 1, func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
			w.WriteHeader(http.StatusNotFound)
			io.WriteString(w, body)
		})
		d.call(at(gateway), "get", args).fails(t, "Refused proxy").says(t, "a proxy")
	}
	gone := c.faulty(t, 1, only("POST", func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
		io.Copy(io.Discard, r.Body)
		w.WriteHeader(http.StatusGone)
	}))
	d.call(at(gone), "submit", args).fails(t, "Unknown proxy") // it is not the id that has expired
}

// anotherKey shows that a key without cluster.toml is enough to keep a write from the wrong cluster.
func anotherKey(t *testing.T, c *cluster, d *driver) {
	// The generator of G2, whose secret is 1.
	const key = "93e02b6052719f607dacd3a088274f65596bd0d09920b61ab5da61bbdc7f5049334cf11213945d57e5ac7d055d042b7e" +
		"024aa2b2f08f0a91260805272dc51051c6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8"
	var posts atomic.Int64
	urls := c.allFaulty(t, only("POST", func(w http.ResponseWriter, r *http.Request, node http.Handler) {
		posts.Add(1)
		node.ServeHTTP(w, r)
	}))
	args := object{"topic": ownTopic(t), "value": []byte("one")}
	for _, urls := range [][]string{urls[:1], urls} {
		for _, op := range []string{"submit", "append"} {
			d.call(with(at(urls...), "key", key), op, args).fails(t, "Refused other_cluster")
		}
	}
	if posts.Load() > 0 {
		t.Error("a node has seen the write")
	}
	d.call(with(at(urls[0]), "key", c.key), "append", args).ok(t)
}
