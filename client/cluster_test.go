package client_test

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// address is where one node after the other answers.
type address struct {
	*httptest.Server
	node   atomic.Pointer[http.Handler]
	others atomic.Int32 // requests for anything but the status that reached the present node
}

// newAddress serves a log. If old is set, nodes know nothing of [api.ClusterHeader], like those of release 112e69c.
func newAddress(t *testing.T, log *apitest.Log, old bool) *address {
	a := new(address)
	a.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if old {
			r.Header.Del(api.ClusterHeader)
		}
		if r.URL.Path != "/v1/status" {
			a.others.Add(1)
		}
		(*a.node.Load()).ServeHTTP(w, r)
	}))
	t.Cleanup(func() { a.CloseClientConnections(); a.Close() })
	a.serve(t, log)
	return a
}

// serve leaves the connections open, as a proxy does.
func (a *address) serve(t *testing.T, log *apitest.Log) {
	s, err := server.New(server.Config{Node: log})
	if err != nil {
		t.Fatal(err)
	}
	a.node.Store(new(http.Handler(s)))
	a.others.Store(0)
}

func otherCluster() *apitest.Log { return apitest.NewIn(bft.Sum([]byte("another"))) }

func put(t *testing.T, log *apitest.Log, id batch.ValueID) {
	if _, err := log.Enqueue(time.Now(), batch.Value{ID: id, Payload: []byte("x")}); err != nil {
		t.Fatal(err)
	}
}

// requests has one of each kind.
var requests = map[string]func(context.Context, *client.Client) error{
	"Status": func(ctx context.Context, c *client.Client) error { _, err := c.Status(ctx); return err },
	"Submit": func(ctx context.Context, c *client.Client) error { _, err := c.Submit(ctx, []byte("x")); return err },
	"SubmitOrdered": func(ctx context.Context, c *client.Client) error {
		_, err := c.SubmitOrdered(ctx, []batch.Value{{ID: c.NewID(), Payload: []byte("x")}, {ID: c.NewID(), Payload: []byte("y")}})
		return err
	},
	"Pipeline": func(ctx context.Context, c *client.Client) error {
		p, err := c.Pipeline(ctx)
		if err == nil {
			p.Close()
		}
		return err
	},
	"Stream": func(ctx context.Context, c *client.Client) error {
		for _, err := range c.Stream(ctx, client.Position{}) {
			return err
		}
		return nil
	},
	"Header": func(ctx context.Context, c *client.Client) error { _, err := c.Header(ctx, 1); return err },
}

func TestBoundClient(t *testing.T) {
	for name, ask := range requests {
		for _, old := range []bool{false, true} {
			ours, theirs := apitest.New(), otherCluster()
			put(t, ours, client.NewID())
			put(t, theirs, client.NewID())
			before := theirs.Asked()
			at := newAddress(t, ours, old)
			c := connect(t, client.Config{URL: at.URL})
			c.Bind(ours.Cluster())
			if err := ask(t.Context(), c); err != nil {
				t.Fatalf("%s, old: %v: in its cluster: %v", name, old, err)
			}
			at.serve(t, theirs)
			if old {
				c.Close()
			}
			err := ask(t.Context(), c)
			if _, unsettled := errors.AsType[*client.Unsettled](err); !errors.Is(err, client.ErrOtherLog) || unsettled || client.Hint(err) == "" {
				t.Errorf("%s, old: %v: %v", name, old, err)
			}
			if theirs.Asked() != before || old && at.others.Load() > 0 {
				t.Errorf("%s, old: %v: the other cluster has got the request", name, old)
			}
			c.Bind(bft.Hash{})
			if err := ask(t.Context(), c); err != nil {
				t.Errorf("%s, old: %v: no longer bound: %v", name, old, err)
			}
		}
	}
}

// Each node of a client is checked by itself, and not again on the same connection.
func TestBoundClientWithSeveralNodes(t *testing.T) {
	ours, theirs := apitest.New(), otherCluster()
	first, second := newAddress(t, ours, true), newAddress(t, theirs, true)
	c := several(t, first.URL, second.URL)
	c.Bind(ours.Cluster())
	if _, err := c.SubmitID(t.Context(), client.NewID(), []byte("x")); err != nil {
		t.Fatal(err)
	}
	node := *first.node.Load()
	first.node.Store(new(http.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/status" {
			t.Error("the connection is checked again")
		}
		node.ServeHTTP(w, r)
	}))))
	if _, err := c.SubmitID(t.Context(), client.NewID(), []byte("y")); err != nil {
		t.Fatal(err)
	}
	first.Close()
	if _, err := c.SubmitID(t.Context(), client.NewID(), []byte("z")); !errors.Is(err, client.ErrOtherLog) || theirs.Asked() > 0 {
		t.Error(err)
	}
}

// The refusal of another cluster says nothing of a value that the own one has taken.
func TestValueBeforeAnotherCluster(t *testing.T) {
	for _, old := range []bool{false, true} {
		ours := apitest.New()
		ours.Hold()
		at := newAddress(t, ours, old)
		c := connect(t, client.Config{URL: at.URL})
		c.Bind(ours.Cluster())
		ended := make(chan error)
		go func() { ended <- requests["Submit"](t.Context(), c) }()
		ours.AwaitQueued()
		at.serve(t, otherCluster())
		if old {
			at.CloseClientConnections()
		} else {
			ours.Stop() // the connection stays, so it is the node that refuses
		}
		err := <-ended
		if _, unsettled := errors.AsType[*client.Unsettled](err); !unsettled || !errors.Is(err, client.ErrOtherLog) {
			t.Errorf("old: %v: %v", old, err)
		}
	}
}

// The other cluster has even the same values under the same ids, and the client is not bound.
func TestStreamStaysInItsCluster(t *testing.T) {
	ours, theirs := apitest.New(), otherCluster()
	first := client.NewID()
	put(t, ours, first)
	put(t, theirs, first)
	put(t, theirs, client.NewID())
	at := newAddress(t, ours, false)
	for e, err := range connect(t, client.Config{URL: at.URL}).Stream(t.Context(), client.Position{}) {
		if e.ID != first {
			if !errors.Is(err, client.ErrOtherLog) {
				t.Errorf("%+v %v", e, err)
			}
			return
		}
		at.serve(t, theirs)
		at.CloseClientConnections()
	}
}
