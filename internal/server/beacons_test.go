package server_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/internal/log/fresh"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// drand's clients can fetch a round by its number, also the next one before it exists. They cannot compute one from a time.
func TestRoundsByNumberOnly(t *testing.T) {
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
	if info := get("/info"); strings.Contains(string(info), "genesis_time") || named.Genesis != 0 || named.Period != 1 {
		t.Errorf("%s and %+v", info, named)
	}
	for _, chain := range []string{"", "/" + hash} {
		for _, round := range []any{"NaN", time.Now().Unix() + 1} { // what JavaScript and Go compute
			if status, body := fetch(t, fmt.Sprint(url, chain, "/public/", round), nil); status != 400 || !strings.Contains(string(body), "not the clock") {
				t.Errorf("round %v: %d %s", round, status, body)
			}
		}
	}
	next := make(chan api.Beacon)
	go func() { next <- decode[api.Beacon](t, get(fmt.Sprint("/public/", latest.Round+1))) }()
	submit(3)
	if b := <-next; b.Round != latest.Round+1 {
		t.Errorf("%+v", b)
	}
}

// A copy that cannot tell whether it lags names no latest round, and calls none a future one. It serves the rounds that it has.
func TestNoLatestBeaconAtACopyThatMayLag(t *testing.T) {
	n := single(t)
	r, err := n.Mempool.Submit(t.Context(), batch.Value{ID: valueID(1), Payload: []byte("x")})
	if err := errors.Join(err, n.WaitBeacon(t.Context(), r.Block)); err != nil {
		t.Fatal(err)
	}
	url, _ := apitest.Serve(t, server.Config{Node: unconfirmed{server.Of(n)}})
	for path, want := range map[string]int{
		"/v1/beacon/latest": 503, "/public/latest": 503, "/public/0": 503, "/health": 503, "/public/1000": 503, "/public/1": 200,
		"/v1/beacons?from=1&to=256": 200, "/v1/beacons?from=1&to=257": 400, "/v1/beacons?from=2&to=1": 400,
	} {
		if status, body := fetch(t, url+path, nil); status != want {
			t.Errorf("%s: %d %s", path, status, body)
		}
	}
	c, err := client.New(client.Config{URL: url})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	for _, round := range []uint64{0, 1000} {
		if b, err := c.Beacon(t.Context(), round); err == nil || !strings.Contains(err.Error(), fresh.ErrUnconfirmed.Error()) {
			t.Errorf("round %d: %+v, %v", round, b, err)
		}
	}
}

// unconfirmed is a node whose peers do not tell it how far the log is.
type unconfirmed struct{ server.Node }

func (unconfirmed) Fresh(context.Context) (uint64, error) { return 0, fresh.ErrUnconfirmed }

var t0 = time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)
