package client_test

import (
	"crypto/ed25519"
	"errors"
	"net/http"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/topic"
)

// fourWithAToken returns a client with a token for four nodes that behave alike.
func fourWithAToken(t *testing.T, node http.HandlerFunc) *client.Client {
	c := connect(t, client.Config{URL: "localhost:0", Others: []string{"localhost:1", "localhost:2", "localhost:3"}, Token: "secret"})
	c.SetTransport(hosts{node, node, node, node})
	return c
}

var kindsOfWrites = map[string]func(*testing.T, *client.Client) (unknown bool, err error){
	"a value": func(t *testing.T, c *client.Client) (bool, error) {
		_, err := c.SubmitID(t.Context(), client.NewID(), []byte("xy"))
		return isUnsettled(err), err
	},
	"several values": func(t *testing.T, c *client.Client) (bool, error) {
		err := c.SubmitAll(t.Context(), [][]byte{[]byte("ab"), []byte("cd")})[1].Err
		return isUnsettled(err), err
	},
	"an entry": func(t *testing.T, c *client.Client) (bool, error) {
		signer := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
		_, err := c.Append(t.Context(), signer, topic.Entry{Cluster: bft.Hash{1}, Topic: "a", Value: []byte("x")})
		return errors.As(err, new(*client.UnsettledEntries)), err
	},
}

// All nodes refuse a write alike. Any that has seen it can be faulty, and log it.
func TestOnlyAnUnseenWriteIsRefused(t *testing.T) {
	well := reporting(api.Status{Nodes: 4, Ready: true})
	no := func(status int) http.Handler { return replying(status, api.Error{Error: "no"}) }
	for name, c := range map[string]struct {
		report        http.Handler
		empty, status int
		seen          bool
	}{
		"a token that has just ended": {well, 422, 401, true},
		"a role that has just ended":  {well, 422, 403, true},
		"a new limit":                 {well, 422, 413, true},
		"a proxy for writes only":     {no(404), 422, 400, true},
		"a wrong token":               {no(401), 401, 401, false},
		"a wrong path":                {no(404), 404, 404, false},
		"a token that can only read":  {well, 403, 403, false},
		"followers":                   {reporting(api.Status{Node: -1, Nodes: 4}), 422, 403, false},
		"over the limit":              {reporting(api.Status{Nodes: 4, MaxValue: 1}), 422, 413, false},
	} {
		for kind, write := range kindsOfWrites {
			synctest.Test(t, func(t *testing.T) {
				var seen atomic.Bool
				unknown, err := write(t, fourWithAToken(t, func(w http.ResponseWriter, r *http.Request) {
					switch {
					case r.Method == http.MethodGet:
						c.report.ServeHTTP(w, r)
					case r.ContentLength == 0:
						no(c.empty).ServeHTTP(w, r)
					default:
						seen.Store(true)
						no(c.status).ServeHTTP(w, r)
					}
				}))
				if statusOf(err) != c.status || unknown != c.seen || seen.Load() != c.seen {
					t.Errorf("%s, %s: seen %v: %v", name, kind, seen.Load(), err)
				}
			})
		}
	}
}

// A client asks for its role once, and notices that its token has ended while it was idle.
func TestTokenEndsBetweenWrites(t *testing.T) {
	for kind, write := range kindsOfWrites {
		synctest.Test(t, func(t *testing.T) {
			var posts atomic.Int64
			s, end := must(server.New(server.Config{Node: apitest.New()})), time.Now().Add(time.Minute)
			c := fourWithAToken(t, func(w http.ResponseWriter, r *http.Request) {
				if r.Method == http.MethodPost {
					posts.Add(1)
				}
				switch {
				case time.Now().After(end):
					w.WriteHeader(http.StatusUnauthorized)
				case r.Method == http.MethodGet:
					reporting(api.Status{Nodes: 4, Ready: true}).ServeHTTP(w, r)
				default:
					s.ServeHTTP(w, r)
				}
			})
			for range 3 {
				must(c.Submit(t.Context(), []byte("x")))
			}
			time.Sleep(time.Hour)
			if unknown, err := write(t, c); unknown || statusOf(err) != http.StatusUnauthorized || posts.Load() != 1+3 {
				t.Errorf("%s, after %d requests: %v", kind, posts.Load(), err)
			}
		})
	}
}

func TestEachNodeHasItsOwnLimit(t *testing.T) {
	limited := func(size int) http.Handler {
		log := apitest.New()
		log.SetMaxValue(size)
		return must(server.New(server.Config{Node: log}))
	}
	synctest.Test(t, func(t *testing.T) {
		c := sealer(t, nil, limited(1), limited(1), limited(1), limited(2))
		a := c.SubmitAll(t.Context(), [][]byte{[]byte("abc"), []byte("a"), []byte("ab")})
		if statusOf(a[0].Err) != http.StatusRequestEntityTooLarge || isUnsettled(a[0].Err) || a[1].Err != nil || a[2].Err != nil {
			t.Errorf("%+v", a)
		}
	})
}

func TestAnInvalidEntryTakesACorrectNode(t *testing.T) {
	invalid := fit(replying(422, api.Error{Error: "no", Code: api.CodeBadEntry}).ServeHTTP)
	other := fit(replying(422, api.Error{Error: "no"}).ServeHTTP)
	for want, second := range map[bool]http.Handler{false: invalid, true: other} {
		synctest.Test(t, func(t *testing.T) {
			if unknown, err := kindsOfWrites["an entry"](t, sealer(t, nil, invalid, second, other, other)); err == nil || unknown != want {
				t.Error(err)
			}
		})
	}
}
