package follow

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"math"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/log/fresh"
	"abad/internal/testing/apitest"
	"abad/internal/testing/tier"
)

// claiming returns the address of a server that has a status and nothing else.
func claiming(t *testing.T, status api.Status) string {
	return signing(t, status, func(string) []byte { return nil })
}

// member is like claiming, and signs with the key of the node that it names.
func member(t *testing.T, c *apitest.Cluster, status api.Status) string {
	status.Era = 1
	return signing(t, status, func(nonce string) []byte {
		return ed25519.Sign(c.Keys[max(0, int(status.Node))%len(c.Keys)], fresh.Message(status, nonce))
	})
}

func signing(t *testing.T, status api.Status, sign func(nonce string) []byte) string {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/v1/status" {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		signed := status
		signed.Signature = sign(r.URL.Query().Get("nonce"))
		json.NewEncoder(w).Encode(signed)
	}))
	t.Cleanup(s.Close)
	return s.URL
}

// A follower gets a block only with its certificate, so a plain read right after the receipt lacks it.
func TestFreshAtAFollower(t *testing.T) {
	tier.Slow(t)
	c := apitest.StartCluster(t, 4, nil)
	cluster := c.Nodes[0].Cluster()
	for _, lie := range []uint64{0, math.MaxUint64} {
		_, follower, stop := run(t, config(t, c, member(t, c, api.Status{Cluster: cluster, Height: lie}), c.URLs[1], c.URLs[2]))
		for _, text := range texts("value ", 3) {
			block := submit(t, c, text)
			if height, err := follower.Fresh(t.Context()); err != nil || height < block {
				t.Errorf("beside a node that claims block %d: height %d after block %d, %v", lie, height, block, err)
			}
		}
		stop()
	}

	liar, node := member(t, c, api.Status{Cluster: cluster}), c.URLs[0]
	for why, urls := range map[string][]string{
		"one node":        {node},
		"one node twice":  {liar, liar + "/"},
		"two addresses":   {liar, member(t, c, api.Status{Cluster: cluster})},
		"no such node":    {liar, member(t, c, api.Status{Cluster: cluster, Node: 4})},
		"a follower":      {liar, member(t, c, api.Status{Cluster: cluster, Node: -1})},
		"another cluster": {liar, member(t, c, api.Status{Cluster: bft.Hash{1}, Node: 1})},
	} {
		f, _, stop := run(t, config(t, c, urls...))
		if height, err := f.Fresh(t.Context()); !errors.Is(err, fresh.ErrUnconfirmed) || !strings.Contains(err.Error(), "2 nodes must confirm it") {
			t.Errorf("%s: height %d, %v", why, height, err)
		}
		stop()
	}

	f, _, _ := run(t, config(t, c, liar, member(t, c, api.Status{Cluster: cluster}), member(t, c, api.Status{Cluster: cluster, Node: 1, Height: 5})))
	soon, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
	defer cancel()
	if height, err := f.Fresh(soon); !errors.Is(err, fresh.ErrUnconfirmed) {
		t.Errorf("without the blocks: height %d, %v", height, err)
	}
}
