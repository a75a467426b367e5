package follow

import (
	"context"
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
	"abad/internal/fresh"
	"abad/internal/server/apitest"
	"abad/internal/tier"
)

// claiming returns the address of a server that has a status and nothing else.
func claiming(t *testing.T, status api.Status) string {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/v1/status" {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		json.NewEncoder(w).Encode(status)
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
		_, follower, stop := run(t, config(t, c, claiming(t, api.Status{Cluster: cluster, Height: lie}), c.URLs[1], c.URLs[2]))
		for _, text := range texts("value ", 3) {
			block := submit(t, c, text)
			if height, err := follower.Fresh(t.Context()); err != nil || height < block {
				t.Errorf("beside a node that claims block %d: height %d after block %d, %v", lie, height, block, err)
			}
		}
		stop()
	}

	liar, node := claiming(t, api.Status{Cluster: cluster}), c.URLs[0]
	for why, urls := range map[string][]string{
		"one node":        {node},
		"one node twice":  {liar, liar + "/"},
		"two addresses":   {liar, claiming(t, api.Status{Cluster: cluster})},
		"no such node":    {liar, claiming(t, api.Status{Cluster: cluster, Node: 4})},
		"a follower":      {liar, claiming(t, api.Status{Cluster: cluster, Node: -1})},
		"another cluster": {liar, claiming(t, api.Status{Cluster: bft.Hash{1}})},
	} {
		f, _, stop := run(t, config(t, c, urls...))
		if height, err := f.Fresh(t.Context()); !errors.Is(err, fresh.ErrUnconfirmed) || !strings.Contains(err.Error(), "the word of 2 nodes") {
			t.Errorf("%s: height %d, %v", why, height, err)
		}
		stop()
	}

	f, _, _ := run(t, config(t, c, liar, claiming(t, api.Status{Cluster: cluster}), claiming(t, api.Status{Cluster: cluster, Node: 1, Height: 5})))
	soon, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
	defer cancel()
	if height, err := f.Fresh(soon); !errors.Is(err, fresh.ErrUnconfirmed) {
		t.Errorf("without the blocks: height %d, %v", height, err)
	}
}
