package server_test

import (
	"fmt"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/internal/node/mempool"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

func TestOneTokenLeavesBytesToItsMember(t *testing.T) {
	for _, c := range []struct{ member, size, takes int }{{0, 1000, 10}, {1, 1000, 5}, {0, 100_000, 1}, {1, 100_000, 1}} {
		synctest.Test(t, func(t *testing.T) {
			s := serve(t, ofThreeMembers)
			s.log.SetBudget(mempool.Budget{Size: 40_000})
			greedy := func() (taken, wait int) {
				for ; ; taken++ {
					if w := s.call("POST", "/v1/values", strings.Repeat("x", c.size), "Authorization", memberToken(c.member, "token0")); w.Code != 200 {
						s.want(w, 429, "quota")
						wait, _ = strconv.Atoi(w.Header().Get("Retry-After"))
						return taken, wait
					}
				}
			}
			taken, _ := greedy()
			if taken != c.takes {
				t.Errorf("%+v: it takes %d values", c, taken)
			}
			for range 20 { // it takes whatever comes back
				s.want(s.call("POST", "/v1/values", "x", "Authorization", memberToken(c.member, "token1")), 200, "")
				_, wait := greedy()
				time.Sleep(time.Duration(wait-30) * time.Second)
				early, _ := greedy()
				time.Sleep(time.Minute)
				if due, _ := greedy(); early != 0 || due == 0 {
					t.Fatalf("%+v: %d values before the %d s are over, and %d after", c, early, wait, due)
				}
			}
		})
	}
}

func TestOneTokenLeavesReadersToItsMember(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, func(c *server.Config) { ofThreeMembers(c); c.Limits.Readers = 8 })
		defer p.end()
		for i, streams := range []int{4, 2, 1, 1, 0} {
			token := "Authorization: " + memberToken(1, fmt.Sprint("token", i))
			for range streams {
				p.events(token)
			}
			p.want(p.dial(head("GET", "/v1/log/stream", token)), 429, "")
		}
		p.events("Authorization: " + memberToken(2, "token0"))
	})
}

func TestTokensOfAMemberTakeTurnsOnFullLinks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := apitest.New()
		log.SetBudget(mempool.Budget{Size: 1 << 30})
		s := serve(t, func(c *server.Config) { ofThreeMembers(c); c.Node = &metered{Log: log} })
		greedy, modest := memberToken(1, "greedy"), memberToken(1, "modest")
		post := func(token string) *httptest.ResponseRecorder {
			w, r := httptest.NewRecorder(), httptest.NewRequest("POST", "http://127.0.0.1/v1/values?timeout=10s", strings.NewReader("x"))
			r.Header.Set("Authorization", token)
			s.srv.ServeHTTP(w, r)
			return w
		}
		var posting sync.WaitGroup
		defer posting.Wait()
		for range 200 {
			posting.Go(func() { post(greedy) })
		}
		time.Sleep(2 * time.Second)
		began := time.Now()
		for range 10 {
			if w := post(modest); w.Code != 200 {
				t.Fatalf("%d %s", w.Code, w.Body)
			}
		}
		if took := time.Since(began); took > 6*time.Second {
			t.Errorf("its ten values take %v", took)
		}
	})
}
