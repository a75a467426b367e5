package client_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/internal/testing/apitest"
)

// frontRun is a correct node that has taken a value and is slow. Meanwhile a faulty one has put other content into the log
// under that id.
func frontRun() http.Handler {
	taken := false
	return fit(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case !taken:
			taken = true
			w.WriteHeader(http.StatusAccepted)
		case r.Header.Get(api.OwnIDHeader) == "true":
			json.NewEncoder(w).Encode(api.Receipt{Block: 2, ID: valuesOf(r)[0].ID})
		default:
			w.WriteHeader(http.StatusConflict)
		}
	})
}

// After a plain refusal the caller would take a new id, and the log would have the value twice.
func TestAFrontRunIDAtTheOnlyNode(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if r, err := sealer(t, nil, frontRun()).Submit(t.Context(), []byte("x")); err != nil || r.Block != 2 {
			t.Errorf("the client's own id: %+v, %v", r, err)
		}
		if _, err := sealer(t, nil, frontRun()).SubmitID(t.Context(), client.NewID(), []byte("x")); statusOf(err) != http.StatusConflict || !isUnsettled(err) {
			t.Errorf("the caller's id: %v", err)
		}
	})
}

// A faulty node refuses two texts, and puts the second one into the log. Then the key changes, so the first one expires.
func TestASealedValueThatWasOvertaken(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, seen := newEras(t, 4), 0
		liar := refusing(http.StatusBadRequest, func(v batch.Value) {
			if seen++; seen == 2 {
				e.take(v)
				e.renew()
			}
		}, e)
		for i, a := range sealer(t, e.key(), liar, e, e, e).SubmitSealedOrdered(t.Context(), [][]byte{[]byte("a"), []byte("b")}) {
			if a.Err != nil || e.log[a.Receipt.Block-1].text != "ab"[i:i+1] {
				t.Errorf("text %d: the log is %q: %+v", i, e.texts(), a)
			}
		}
		if e.texts() != "b-a" {
			t.Errorf("the log is %q", e.texts())
		}
	})
}

// A faulty node has put other content under the id of a sealed value first, and the key has changed.
func TestAFrontRunSealedValueIsSealedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e := newEras(t, 4)
		e.before = func(values int) {
			if values == 0 {
				e.renew()
			}
		}
		node := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			var block int
			if _, err := fmt.Sscanf(r.URL.Path, "/v1/log/%d.0/proof", &block); err == nil {
				json.NewEncoder(w).Encode(e.prove(block - 1))
			} else if strings.HasSuffix(r.URL.Path, "/proof") {
				other := &eras{sign: e.sign, links: e.links, log: []logged{{Value: batch.Value{ID: e.log[0].ID, Payload: []byte("other")}, era: 2}}}
				json.NewEncoder(w).Encode(other.prove(0))
			} else {
				e.ServeHTTP(w, r)
			}
		})
		if _, err := sealer(t, e.key(), node, node, node, node).SubmitSealed(t.Context(), []byte("a")); err != nil || e.texts() != "-a" {
			t.Errorf("the log is %q: %v", e.texts(), err)
		}
	})
}

// The client's only node is correct, and refuses an id from the future. Its peers have seen the value by then, and a faulty
// one puts it into the log when it is due.
func TestAnEarlyValueCanStillGetIn(t *testing.T) {
	cluster, ctx := apitest.StartCluster(t, 4, nil), t.Context()
	c, faulty := connect(t, client.Config{URL: cluster.URLs[0]}), cluster.Nodes[3]
	v := batch.Value{ID: batch.NewIDAfter(20, [16]byte{}), Payload: []byte("pay 10")}
	p := must(c.Pipeline(ctx))
	defer p.Close()
	p.Send(v.ID, v.Payload)
	piped := must(p.Next()).Err
	for faulty.Height() < 20 {
		must(faulty.Mempool.Submit(ctx, batch.Value{ID: faulty.Mempool.NewID(), Payload: []byte("other")}))
	}
	r := must(faulty.Mempool.Submit(ctx, v))
	if statusOf(piped) != http.StatusTooEarly || !isUnsettled(piped) {
		t.Errorf("the value is in block %d after: %v", r.Block, piped)
	}
}
