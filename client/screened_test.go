package client_test

import (
	"net/http"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/internal/server"
	"abad/internal/server/apitest"
)

// Only the first node claims a low limit. The other three take both values.
func TestOneLowLimitRefusesNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		strict := apitest.New()
		strict.SetMaxValue(1)
		usual := must(server.New(server.Config{Node: apitest.New()}))
		c := sealer(t, nil, must(server.New(server.Config{Node: strict})), usual, usual, usual)
		for call := range 3 {
			if err := c.SubmitAll(t.Context(), [][]byte{[]byte("long"), []byte("a")})[0].Err; err != nil {
				t.Errorf("call %d, unknown %v: %v", call, isUnsettled(err), err)
			}
		}
	})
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
