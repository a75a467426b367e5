package client_test

import (
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// Only the first node claims a low limit. The other three take both values.
func TestOneLowLimitRefusesNothing(t *testing.T) {
	strict := apitest.New()
	strict.SetMaxValue(1)
	var urls []string
	for i := range 4 {
		node := strict
		if i > 0 {
			node = apitest.New()
		}
		s := httptest.NewServer(must(server.New(server.Config{Node: node})))
		t.Cleanup(s.Close)
		urls = append(urls, s.URL)
	}
	c := must(client.New(client.Config{URL: urls[0], Others: urls[1:]}))
	defer c.Close()
	for i, a := range c.SubmitAll(t.Context(), [][]byte{[]byte("long"), []byte("a")}) {
		if a.Err != nil {
			t.Errorf("value %d: %v", i, a.Err)
		}
	}
}

// refusingAll is a node that looks well, and answers writes with a status. It counts those that are not empty.
func refusingAll(status, seen *atomic.Int64) http.HandlerFunc {
	return fit(func(w http.ResponseWriter, r *http.Request) {
		if r.ContentLength != 0 {
			seen.Add(1)
		}
		replying(int(status.Load()), api.Error{Error: "no"}).ServeHTTP(w, r)
	}).ServeHTTP
}

func TestNoWriteFollowsARejectedToken(t *testing.T) {
	for kind, write := range kindsOfWrites {
		synctest.Test(t, func(t *testing.T) {
			var status, seen atomic.Int64
			status.Store(http.StatusUnauthorized)
			if unknown, err := write(t, fourWithAToken(t, refusingAll(&status, &seen))); unknown {
				t.Errorf("%s, seen by %d nodes: %v", kind, seen.Load(), err)
			}
		})
	}
}

func TestClientLearnsOfALoweredRole(t *testing.T) {
	for kind, write := range kindsOfWrites {
		synctest.Test(t, func(t *testing.T) {
			var status, seen atomic.Int64
			c := fourWithAToken(t, refusingAll(&status, &seen))
			for _, answer := range []int64{http.StatusUnprocessableEntity, http.StatusForbidden} {
				status.Store(answer)
				_, _ = write(t, c)
			}
			time.Sleep(time.Hour)
			if unknown, err := write(t, c); unknown {
				t.Errorf("%s, an hour after all nodes have answered 403: %v", kind, err)
			}
		})
	}
}

// The last node is dead, and its proxy answers for it.
func TestTooLargeBesideADeadNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		strict := reporting(api.Status{Nodes: 4, Ready: true, MaxValue: 1})
		c := sealer(t, nil, strict, strict, strict, replying(http.StatusBadGateway, api.Error{Error: "no upstream"}))
		if unknown, err := kindsOfWrites["a value"](t, c); unknown {
			t.Error(err)
		}
	})
}

// duplexRecorder can answer a stream of values.
type duplexRecorder struct{ *httptest.ResponseRecorder }

func (duplexRecorder) EnableFullDuplex() error { return nil }

// The first node takes only the second value, and the others are busy at first.
func TestNoValueOvertakesAtALowLimit(t *testing.T) {
	for _, others := range []int{3, 1} {
		synctest.Test(t, func(t *testing.T) {
			log, free := must(server.New(server.Config{Node: apitest.New()})), time.Now().Add(2*time.Second)
			limited := func(size int) http.HandlerFunc {
				return func(w http.ResponseWriter, r *http.Request) {
					switch {
					case r.Method == http.MethodGet:
						reporting(api.Status{Nodes: 4, Ready: true, MaxValue: size}).ServeHTTP(w, r)
					case size > 1 && time.Now().Before(free):
						replying(http.StatusTooManyRequests, api.Error{Error: "busy"}).ServeHTTP(w, r)
					default:
						log.ServeHTTP(duplexRecorder{w.(*httptest.ResponseRecorder)}, r)
					}
				}
			}
			c := sealer(t, nil, []http.Handler{limited(1), limited(9), limited(9), limited(9)}[:1+others]...)
			a := c.SubmitAll(t.Context(), [][]byte{[]byte("long"), []byte("a")})
			if a[0].Err != nil || a[1].Err != nil || a[0].Receipt.Block > a[1].Receipt.Block {
				t.Errorf("beside %d others: %+v", others, a)
			}
		})
	}
}

// Only a follower claims a high limit.
func TestOneHighLimitSendsNothingToADeadNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		strict := reporting(api.Status{Nodes: 7, Ready: true, MaxValue: 1})
		generous := reporting(api.Status{Node: -1, Nodes: 7, Ready: true, MaxValue: 9})
		c := sealer(t, nil, generous, strict, strict, strict, strict, strict, replying(http.StatusBadGateway, api.Error{Error: "no upstream"}))
		if unknown, err := kindsOfWrites["a value"](t, c); unknown {
			t.Error(err)
		}
	})
}

// Only the last node claims to take long values, and it says that its quota is spent.
func TestOneQuotaEndsNoValueThatWasHeldBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		log := must(server.New(server.Config{Node: apitest.New()}))
		strict := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodGet {
				reporting(api.Status{Nodes: 4, Ready: true, MaxValue: 1}).ServeHTTP(w, r)
				return
			}
			log.ServeHTTP(duplexRecorder{w.(*httptest.ResponseRecorder)}, r)
		})
		spent := fit(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Retry-After", "3600")
			replying(http.StatusTooManyRequests, api.Error{Error: "spent", Code: api.CodeOverBudget}).ServeHTTP(w, r)
		})
		a := sealer(t, nil, strict, strict, strict, spent).SubmitAll(t.Context(), [][]byte{[]byte("long"), []byte("a")})
		if a[0].Err == nil || a[1].Err != nil {
			t.Errorf("the long value: %v; the short one: %v", a[0].Err, a[1].Err)
		}
	})
}
