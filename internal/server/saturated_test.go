package server_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/internal/base/access"
	"abad/internal/node/mempool"
	"abad/internal/server"
	"abad/internal/server/submit"
	"abad/internal/testing/apitest"
)

// saturated is a node whose links are full.
type saturated struct{ *apitest.Log }

func (saturated) Enqueue(time.Time, ...batch.Value) (submit.Ticket, error) {
	return nil, mempool.ErrLinksFull
}

// Proposals pass full links, so the bodies of values that wait must leave room for them.
func TestWaitingValuesKeepOutNoProposal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serve(t, func(c *server.Config) { c.Node = saturated{apitest.New()} })
		var clients sync.WaitGroup
		defer clients.Wait()
		payload := strings.Repeat("x", 32_000)
		for range 1100 { // far fewer than may wait
			clients.Go(func() { s.call("POST", "/v1/values", payload) })
			synctest.Wait()
		}
		time.Sleep(3 * time.Second)
		if w := s.call("POST", "/v1/agreements/x", payload); w.Code == http.StatusTooManyRequests {
			t.Errorf("the proposal gets %d: %s", w.Code, w.Body)
		}
	})
}

func TestFullLinksKeepTheTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serve(t, func(c *server.Config) { c.Node = saturated{apitest.New()} })
		began := time.Now()
		if w := s.call("POST", "/v1/values?timeout=200ms", "x"); w.Code != http.StatusTooManyRequests || time.Since(began) != 200*time.Millisecond {
			t.Errorf("%d after %v", w.Code, time.Since(began))
		}
	})
}

// clearing is a node whose links are full until a time.
type clearing struct {
	*apitest.Log
	at time.Time
}

func (c clearing) Enqueue(came time.Time, vs ...batch.Value) (submit.Ticket, error) {
	if time.Now().Before(c.at) {
		return nil, mempool.ErrLinksFull
	}
	return c.Log.Enqueue(came, vs...)
}

func TestAValueWaitsForRoomOnTheLinks(t *testing.T) {
	for name, c := range map[string]struct {
		query   string
		revoked bool
		want    int
	}{
		"for its receipt":          {"", false, http.StatusOK},
		"for a 202":                {"?wait=false", false, http.StatusAccepted},
		"until its token has gone": {"", true, http.StatusUnauthorized},
	} {
		synctest.Test(t, func(t *testing.T) {
			log := apitest.New()
			var revoked atomic.Bool
			s := serve(t, func(conf *server.Config) {
				conf.Node = clearing{log, time.Now().Add(2 * time.Second)}
				conf.Policy = func() access.Policy { return access.Policy{Enforced: revoked.Load()} }
			})
			time.AfterFunc(time.Second, func() { revoked.Store(c.revoked) })
			if w := s.call("POST", "/v1/values"+c.query, "x"); w.Code != c.want || (log.Height() == 0) != c.revoked {
				t.Errorf("%s: %d %s, and the log has %d blocks", name, w.Code, w.Body, log.Height())
			}
		})
	}
}

// metered is a node whose links take one value every 100 ms, from whoever comes first.
type metered struct {
	*apitest.Log
	mu   sync.Mutex
	next time.Time
}

func (m *metered) Enqueue(came time.Time, vs ...batch.Value) (submit.Ticket, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if time.Now().Before(m.next) {
		return nil, mempool.ErrLinksFull
	}
	m.next = time.Now().Add(100 * time.Millisecond)
	return m.Log.Enqueue(came, vs[0])
}

func TestClientsTakeTurnsOnFullLinks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := serve(t, func(c *server.Config) { c.Node = &metered{Log: apitest.New()} })
		post := func(from string) int {
			w, r := httptest.NewRecorder(), httptest.NewRequest("POST", "http://127.0.0.1/v1/values?timeout=20s", strings.NewReader("x"))
			r.RemoteAddr = from
			s.srv.ServeHTTP(w, r)
			return w.Code
		}
		var greedy sync.WaitGroup
		defer greedy.Wait()
		for range 500 {
			greedy.Go(func() { post("192.0.2.1:1") })
		}
		time.Sleep(2 * time.Second)
		began := time.Now()
		for range 10 {
			if code := post("192.0.2.2:1"); code != http.StatusOK {
				t.Fatalf("the other client gets %d", code)
			}
		}
		if took := time.Since(began); took > 6*time.Second {
			t.Errorf("its ten values take %v", took)
		}
	})
}
