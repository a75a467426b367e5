package client_test

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
)

// later answers after all other nodes.
func later(node http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		time.Sleep(50 * time.Millisecond)
		node(w, r)
	}
}

// proxyOf is a proxy whose node has gone down since it gave its status.
func proxyOf(node http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/status" {
			node(w, r)
		} else {
			http.NotFound(w, r)
		}
	}
}

func TestAProxysNotFoundConfirmsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		good, empty := later(upToDate(t, logOf(t, "a"))), serving(t, logOf(t), 0)
		if _, err := freshOf(t, empty, proxyOf(empty), good, good).Header(t.Context(), 1); err != nil {
			t.Errorf("a block that the log has: %v", err)
		}
		yes := true
		decided := later(whenFresh(api.Decision{Name: "x", State: "decided", Value: &yes}))
		hiding := whenFresh(api.Decision{Name: "x", State: "waiting"})
		if d, err := freshOf(t, hiding, proxyOf(hiding), decided, decided).Decision(t.Context(), "x"); err != nil || d.Value == nil {
			t.Errorf("a decision that the log has: %+v, %v", d, err)
		}
		time.Sleep(time.Second)
	})
}

// inCluster is a node of a cluster whose log has this one value in each block.
func inCluster(cluster byte, height uint64, value string) http.HandlerFunc {
	page := api.Page{Height: height, Next: api.Position{Block: height + 1}}
	for h := range height {
		page.Values = append(page.Values, api.Entry{Block: h + 1, Value: []byte(value)})
	}
	return func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1/status" {
			replying(200, api.Status{Nodes: 4, Ready: true, Cluster: bft.Hash{cluster}, Height: height})(w, r)
		} else {
			replying(200, page)(w, r)
		}
	}
}

func TestOnlyTheClusterConfirmsAFreshRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		good, liar, other := later(inCluster(1, 2, "a")), inCluster(1, 1, "x"), inCluster(2, 1, "x")
		for name, nodes := range map[string][]http.HandlerFunc{
			"two nodes of another cluster": {other, other, good, good, good},
			"a liar and another cluster":   {liar, other, good, good},
			"a liar and another service":   {inCluster(1, 0, ""), replying(200, struct{}{}), good, good},
		} {
			c := freshOf(t, nodes...)
			if height, err := c.Fresh(t.Context()); err != nil || height != 2 {
				t.Errorf("%s: height %d, %v", name, height, err)
			}
			if text, err := textOf(t, c); err != nil || text != "aa" {
				t.Errorf("%s: the log is %q, %v", name, text, err)
			}
		}
		time.Sleep(time.Second)
	})
}

// A node whose status has failed a moment ago counts again at once.
func TestFreshReadRightAfterNodesAreBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		back := time.Now().Add(10 * time.Millisecond)
		node := func(w http.ResponseWriter, r *http.Request) {
			if time.Now().Before(back) {
				replying(503, api.Error{Error: "starting", Code: api.CodeNotReady})(w, r)
			} else {
				inCluster(1, 2, "a")(w, r)
			}
		}
		c := freshOf(t, node, node, node, node)
		if _, err := c.Fresh(t.Context()); err == nil {
			t.Error("nodes that are down confirm a height")
		}
		time.Sleep(time.Until(back))
		if height, err := c.Fresh(t.Context()); err != nil || height != 2 {
			t.Errorf("height %d, %v", height, err)
		}
		time.Sleep(time.Second)
	})
}

func TestOneNodeDoesNotMakeAValuePendingInAFreshRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		id := client.NewID()
		saying := func(status int, document any) http.HandlerFunc {
			return func(w http.ResponseWriter, r *http.Request) {
				if r.URL.Path == "/v1/status" {
					inCluster(1, 0, "")(w, r)
				} else {
					replying(status, document)(w, r)
				}
			}
		}
		pending := saying(200, api.Value{ID: id, State: api.Undecided})
		for status, code := range map[int]api.Code{503: api.CodeNotFresh, 410: api.CodePruned, 404: api.CodeNotFound} {
			others := saying(status, api.Error{Error: "no", Code: code})
			v, err := freshOf(t, pending, others, others, others).Find(t.Context(), id)
			if confirmed := status == 404; (err == nil) != confirmed || confirmed && v.State != api.Undecided {
				t.Errorf("the others say %d: %+v, %v", status, v, err)
			}
		}
		time.Sleep(time.Second)
	})
}
