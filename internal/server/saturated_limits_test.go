package server_test

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"sort"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// The alerts on availability add up two counters. The node's own leaves out values that full links refuse, so the API has to count them.
func TestA429ForFullLinksIsCounted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serve(t, func(c *server.Config) { c.Node, c.Metrics = saturated{apitest.New()}, prometheus.NewRegistry() })
		s.want(s.call("POST", "/v1/values?timeout=1s", "x"), http.StatusTooManyRequests, "saturated")
		counted := regexp.MustCompile(`(?m)^(abad_api_refused_total\{.*limit="(waiting|bodies)"|abad_submissions_total\{outcome="busy").*\} 1$`)
		if w := s.call("GET", "/metrics", ""); w.Code != http.StatusOK || !counted.MatchString(w.Body.String()) {
			t.Errorf("no counter has the refusal: %d %q", w.Code, regexp.MustCompile(`(?m)^abad_(api_refused|submissions)_total.*`).FindAllString(w.Body.String(), -1))
		}
	})
}

// Only half of the room for bodies may wait for full links, whichever route they came by.
func TestWaitingBulksKeepOutNoProposal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serve(t, func(c *server.Config) { c.Node = saturated{apitest.New()} })
		var clients sync.WaitGroup
		defer clients.Wait()
		payload := strings.Repeat("x", 32_000)
		for range 1100 {
			clients.Go(func() { s.call("POST", "/v1/bulk?timeout=5s", textLines(payload)) })
			synctest.Wait()
		}
		for range 20 { // these fit where a bulk's buffer does not
			clients.Go(func() { s.call("POST", "/v1/values?timeout=5s", payload) })
			synctest.Wait()
		}
		if w := s.call("POST", "/v1/agreements/x", payload); w.Code == http.StatusTooManyRequests {
			t.Errorf("the proposal gets %d: %s", w.Code, w.Body)
		}
	})
}

// A body that has arrived and waits for the links is no slow sender: cutting it off frees nothing.
func TestASlowSenderIsEvictedBesideWaitingValues(t *testing.T) {
	for name, waiting := range map[string]int{"none waits": 0, "500 wait": 500} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := servePipes(t, func(c *server.Config) { c.Node, c.Limits.Bodies = saturated{apitest.New()}, 1 })
				defer p.end()
				for range waiting {
					defer p.dial(head("POST", "/v1/values?timeout=1m", "Content-Length: 1") + "x").Close()
				}
				for range 47 { // each takes 256 KiB, and together they fill the room
					defer p.dial(head("POST", "/v1/values", "Content-Length: 1000000") + strings.Repeat("x", 140_000)).Close()
				}
				time.Sleep(6 * time.Second)
				began := time.Now()
				conn := p.dial(head("POST", "/v1/values?timeout=1ms", "Content-Length: 500000") + strings.Repeat("x", 500_000))
				defer conn.Close()
				p.want(conn, http.StatusTooManyRequests, "saturated")
				if took := time.Since(began); took > time.Second {
					t.Errorf("the body gets room after %v", took)
				}
			})
		})
	}
}

// One client's bulk request needs as much memory as a request may have. The value of another client can still wait for the links.
func TestOneWaitingBulkRequestLocksOutNoOtherClient(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serve(t, func(c *server.Config) {
			c.Node = clearing{apitest.New(), time.Now().Add(time.Minute)}
			c.Limits.Bodies = 16 << 20 // the default with 512 MiB of memory
		})
		post := func(from, path, body string) *httptest.ResponseRecorder {
			w, r := httptest.NewRecorder(), httptest.NewRequest("POST", "http://127.0.0.1"+path, strings.NewReader(body))
			r.RemoteAddr = from
			s.srv.ServeHTTP(w, r)
			return w
		}
		const most = 9990
		large := textLines(strings.Repeat("x", 1_000_000))
		body := func(badLines int) string {
			return strings.Repeat(large+"\n", 8) + strings.Repeat("{}\n", badLines)
		}
		badLines := sort.Search(most, func(i int) bool {
			return post("192.0.2.1:1", "/v1/bulk?timeout=1ms", body(i+1)).Code == http.StatusRequestEntityTooLarge
		})
		var bulk sync.WaitGroup
		defer bulk.Wait()
		bulk.Go(func() { post("192.0.2.1:1", "/v1/bulk?timeout=1m", body(badLines)) })
		time.Sleep(58 * time.Second)
		began := time.Now()
		if w := post("192.0.2.2:1", "/v1/values?timeout=10s", strings.Repeat("x", 2000)); w.Code != http.StatusOK {
			t.Errorf("beside %d bad lines, the other client gets %d after %v: %s", badLines, w.Code, time.Since(began), w.Body)
		}
	})
}
