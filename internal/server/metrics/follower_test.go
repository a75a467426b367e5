package metrics_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"path/filepath"
	"testing"

	"abad"
	"abad/client"
	"abad/internal/base/freeport"
	"abad/internal/testing/testnet"
)

// startFollower returns the URL of a follower with tiles, once it is ready. Its cluster has one node, and one value.
func startFollower(t *testing.T) (url string) {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	dir, quiet := t.TempDir(), abad.Options{Output: io.Discard}
	homes, err := abad.NewCluster(filepath.Join(dir, "cluster"), 1)
	check(err)
	port, err := freeport.Reserve(1)
	check(err)
	n, err := abad.Open(homes[0], quiet)
	check(err)
	testnet.Go(t, n.Run)
	_, err = n.Submit(t.Context(), []byte("value"))
	check(err)
	testnet.Go(t, func(ctx context.Context) error {
		return abad.Follow(ctx, abad.FollowConfig{
			Dir: filepath.Join(dir, "follower"), Port: port, Roster: filepath.Join(homes[0], "cluster.toml"),
			Nodes: []client.Config{{URL: n.URL()}, {URL: n.URL() + "/"}}, Tiles: filepath.Join(dir, "www"), Origin: "logs.example",
		}, quiet)
	})
	url = fmt.Sprint("http://127.0.0.1:", port)
	testnet.Eventually(t, "ready", func() bool {
		resp, err := http.Get(url + "/readyz")
		return err == nil && resp.Body.Close() == nil && resp.StatusCode == http.StatusOK
	})
	return url
}

func TestFollower(t *testing.T) {
	url := startFollower(t)
	var p page
	testnet.Eventually(t, "signed", func() bool {
		p = scrape(t, url)
		return p.sum(t, "abad_tlog_checkpoint_size") == 1 && p.sum(t, "abad_tlog_height") == p.sum(t, "abad_height") &&
			p.sum(t, "abad_ready") == 1 && p.sum(t, "abad_behind_blocks") == 0 && p.sum(t, "abad_follower_source_up") == 1
	})
	for name, holds := range map[string]func(float64) bool{
		"abad_follower_info": is(1), "abad_height": atLeast(1), "abad_certified_height": atLeast(1), "abad_store_min_free_bytes": is(256 << 20), "abad_halted": is(0),
	} {
		if got := p.sum(t, name); !holds(got) {
			t.Errorf("%s is %v", name, got)
		}
	}
	if p.families["abad_nodes_needed"] != nil {
		t.Error("it counts as a node")
	}
	lint(t, p.text)
}
