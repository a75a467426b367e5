package server_test

import (
	"fmt"
	"io"
	"net/http"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/server"
	"abad/internal/server/apitest"
)

// drand's JavaScript client computes rounds from the clock and /info by default. It asks for the
// next round before it exists.
func TestRoundsByTheClock(t *testing.T) {
	n := single(t)
	url, _ := apitest.Serve(t, server.Config{Node: server.Of(n)})
	get := func(path string) []byte {
		resp, err := http.Get(url + path)
		if err != nil {
			t.Error(err)
			return nil
		}
		defer resp.Body.Close()
		body, err := io.ReadAll(resp.Body)
		if err != nil || resp.StatusCode != 200 {
			t.Errorf("%s: %s %s %v", path, resp.Status, body, err)
		}
		return body
	}
	submit := func(i int) {
		t.Helper()
		r, err := n.Mempool.Submit(t.Context(), batch.Value{ID: valueID(i), Payload: []byte("x")})
		if err == nil {
			err = n.WaitCertificate(t.Context(), r.Block)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	submit(1)
	submit(2)
	status, err := n.Status(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	latest := decode[api.Beacon](t, get(fmt.Sprint("/public/latest?", time.Now().UnixMilli())))
	if latest.Round < status.Certified {
		t.Errorf("%+v, certified up to %d", latest, status.Certified)
	}
	hash := decode[[]string](t, get("/chains"))[0]
	named := decode[api.Chain](t, get("/"+hash+"/info?1766170000000"))
	if named.Hash != hash {
		t.Errorf("%+v", named)
	}
	if health := decode[api.BeaconHealth](t, get("/health")); health.Current < latest.Round || health.Current != health.Expected {
		t.Errorf("%+v", health)
	}
	next := make(chan api.Beacon)
	go func() { next <- decode[api.Beacon](t, get(fmt.Sprint("/public/", latest.Round+1))) }()
	submit(3)
	if b := <-next; b.Round != latest.Round+1 {
		t.Errorf("%+v", b)
	}
}

// The newest round is always due when the client asks.
func TestGenesisByTheClock(t *testing.T) {
	for _, newest := range []uint64{0, 1, 2, 1000, 1e9} {
		for now := t0; now.Before(t0.Add(4 * time.Second)); now = now.Add(100 * time.Millisecond) {
			c := server.ByClock(api.Chain{}, newest, now)
			for _, skew := range []time.Duration{-time.Second, 0, time.Second} { // like roundAt in drand-client
				round := now.Add(skew).Sub(time.Unix(c.Genesis, 0))/(time.Duration(c.Period)*time.Second) + 1
				if now.Add(skew).Before(time.Unix(c.Genesis, 0)) || uint64(round) != max(newest, 1) {
					t.Fatalf("newest %d at %s%+v: round %d of %+v", newest, now, skew, round, c)
				}
			}
		}
	}
}

var t0 = time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
