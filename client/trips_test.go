package client_test

import (
	"context"
	"crypto/ed25519"
	"errors"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/api"
	"abad/client"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/topic"
)

// Over TLS, a connection costs two round trips, and a request one.
func TestRoundTrips(t *testing.T) {
	cluster := apitest.StartCluster(t, 1, nil)
	ctx, known, signer := t.Context(), client.NewID(), ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	if _, err := connect(t, client.Config{URL: cluster.URLs[0]}).SubmitID(ctx, known, []byte("x")); err != nil {
		t.Fatal(err)
	}
	submit := func(c *client.Client) error { return requests["Submit"](ctx, c) }
	write := func(c *client.Client) error {
		_, err := c.Append(ctx, signer, topic.Entry{Topic: "t", Value: []byte("x")})
		return err
	}
	read := func(c *client.Client) error {
		_, err := c.TopicPage(ctx, api.TopicQuery{Topic: "t", Last: 1})
		return err
	}
	bound := func(c *client.Client) error {
		s, err := c.Status(ctx)
		c.Bind(s.Cluster)
		return errors.Join(err, submit(c), requests["SubmitOrdered"](ctx, c), write(c))
	}
	get := func(c *client.Client) error { _, err := c.Get(ctx, known); return err }
	for _, test := range []struct {
		name         string
		conf         client.Config
		call         func(*client.Client) error
		first, later string
	}{
		{"Submit", client.Config{}, submit, "connect status values", "values"},
		{"bound", client.Config{}, bound, "connect status values values/* topics", "status values values/* topics"},
		{"Get", client.Config{}, get, "connect values/*/proof", "values/*/proof"},
		{"Append", client.Config{}, write, "connect status topics", "topics"},
		{"TopicPage with notices", client.Config{Notify: func(client.Notice) {}}, read, "connect status topics/*", "topics/*"},
		{"fresh TopicPage", client.Config{Notify: func(client.Notice) {}, Fresh: true}, read, "connect status topics/*?fresh", "topics/*?fresh"},
	} {
		apitest.Costs(t, test.name, test.first+"; "+test.later, func() string {
			tap := apitest.NewTap(t, cluster.URLs[0], nil)
			test.conf.URL = tap.URL
			c := connect(t, test.conf)
			var calls []string
			for range 2 {
				if err := test.call(c); err != nil {
					t.Fatalf("%s: %v", test.name, err)
				}
				calls = append(calls, tap.Take())
			}
			return strings.Join(calls, "; ")
		})
	}
}

// tapped returns a client with four addresses, which all lead to one log.
func tapped(t *testing.T, conf client.Config, before func(node int, r *http.Request)) (c *client.Client, taps []*apitest.Tap) {
	url, _ := apitest.Serve(t, server.Config{Node: apitest.New()})
	for node := range 4 {
		taps = append(taps, apitest.NewTap(t, url, func(r *http.Request) { before(node, r) }))
		conf.Others = append(conf.Others, taps[node].URL)
	}
	conf.URL = conf.Others[0]
	return connect(t, conf), taps
}

// One status of each node serves the id, the choice of a node, and the caller.
func TestRoundTripsWithSeveralNodes(t *testing.T) {
	for _, calls := range [][]string{{"Submit"}, {"Status", "Submit"}} {
		apitest.Costs(t, calls, "connect status values", func() string {
			c, taps := tapped(t, client.Config{}, func(node int, r *http.Request) {
				if node == 3 { // so the client needs the answers of all others
					<-r.Context().Done()
				}
			})
			for _, call := range calls {
				if err := requests[call](t.Context(), c); err != nil {
					t.Fatal(err)
				}
			}
			return taps[0].Take()
		})
	}
}

// A read that has enough answers leaves the connections of slower nodes open.
func TestSlowerNodesKeepTheirConnections(t *testing.T) {
	apitest.Costs(t, "the slowest node", "open", func() string {
		asked, over, state := make(chan struct{}), make(chan struct{}), make(chan string, 1)
		arrive := sync.OnceFunc(func() { close(asked) })
		c, _ := tapped(t, client.Config{}, func(node int, r *http.Request) {
			switch {
			case !r.URL.Query().Has("fresh"):
			case node < 3:
				<-asked
			default:
				arrive()
				select {
				case <-over:
					state <- "open"
				case <-r.Context().Done():
					state <- "closed"
				}
			}
		})
		if _, err := c.Fresh(t.Context()); err != nil {
			t.Fatal(err)
		}
		if !c.Straggles(3) {
			return <-state
		}
		close(over)
		testnet.Eventually(t, "the end of the request", func() bool { return !c.Straggles(3) })
		return <-state
	})
}

// A status proves only the connection that it came on, and only the cluster that it names.
func TestStatusProvesOnlyItsConnection(t *testing.T) {
	ours, theirs := apitest.New(), otherCluster()
	at := newAddress(t, ours, true)
	c := connect(t, client.Config{URL: at.URL})
	s, err := c.Status(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	c.Bind(s.Cluster)
	at.serve(t, theirs)
	c.Close()
	submit := func(ctx context.Context) error { _, err := c.SubmitID(ctx, client.NewID(), []byte("x")); return err }
	// The second status leaves a connection to the other cluster open.
	for _, ask := range []func(context.Context) error{submit, func(ctx context.Context) error { return requests["Status"](ctx, c) }, submit} {
		if err := ask(t.Context()); !errors.Is(err, client.ErrOtherLog) || at.others.Load() > 0 {
			t.Fatalf("the other cluster has got %d requests: %v", at.others.Load(), err)
		}
	}
}

// Behind a name or a balancer, a connection stays with its process after the address has gone back to the client's cluster.
func TestConnectionToAnotherClusterIsDropped(t *testing.T) {
	type nodeKey struct{}
	log := apitest.New()
	ours, theirs := newAddress(t, log, true), newAddress(t, otherCluster(), true)
	var holder atomic.Pointer[address]
	balancer := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		r.Context().Value(nodeKey{}).(*address).Config.Handler.ServeHTTP(w, r)
	}))
	balancer.Config.ConnContext = func(ctx context.Context, _ net.Conn) context.Context {
		return context.WithValue(ctx, nodeKey{}, holder.Load())
	}
	holder.Store(theirs)
	balancer.Start()
	t.Cleanup(balancer.Close)
	c := connect(t, client.Config{URL: balancer.URL})
	c.Bind(log.Cluster())
	if _, err := c.Status(t.Context()); !errors.Is(err, client.ErrOtherLog) {
		t.Fatal(err)
	}
	holder.Store(ours)
	if _, err := c.SubmitID(t.Context(), client.NewID(), []byte("x")); err != nil || theirs.others.Load() > 0 {
		t.Errorf("the other cluster has got %d requests: %v", theirs.others.Load(), err)
	}
	if _, err := c.Status(t.Context()); err != nil {
		t.Error(err)
	}
}

// When a node fails, others may have changed hands too. So a write that moves on does not rely on statuses from before the call.
func TestWriteThatMovesOnAsksAgain(t *testing.T) {
	ours := apitest.New()
	var at []*address
	var urls []string
	for range 4 {
		at = append(at, newAddress(t, ours, false))
		urls = append(urls, at[len(at)-1].URL)
	}
	c := connect(t, client.Config{URL: urls[0], Others: urls[1:]})
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if _, err := c.Submit(ctx, []byte("x")); err != nil {
		t.Fatal(err)
	}
	c.AwaitReports()
	at[0].node.Store(new(http.Handler(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }))))
	at[1].serve(t, otherCluster())
	if _, err := c.SubmitID(ctx, client.NewID(), []byte("y")); err != nil || at[1].others.Load() > 0 {
		t.Errorf("the other cluster has got %d requests: %v", at[1].others.Load(), err)
	}
}
