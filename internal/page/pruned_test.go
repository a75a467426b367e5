//go:build browser

package page_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"sync"
	"testing"
	"time"

	"abad/client"
	"abad/internal/log/logstore"
	"abad/internal/node"
	"abad/internal/testing/apitest"
	"abad/internal/testing/browser"
	"abad/internal/testing/testnet"
	"abad/proof"
	"abad/topic"
)

// noGapBelow is true in the page if its oldest value follows the blocks that it calls pruned.
const noGapBelow = `Number(document.querySelector("#found .note:last-child")?.textContent.match(/(\d+) are pruned/)?.[1]) + 1 ===
	parseInt(document.querySelector("#found tbody tr:last-child th")?.textContent)`

// pruning is a cluster of one node that keeps the values of some blocks.
type pruning struct {
	*apitest.Cluster
	to     *client.Client
	retain uint64
}

func startPruning(t *testing.T, retain uint64) pruning {
	c, to := single(t, func(conf *node.Config) { conf.Retain, conf.PruneAnyway = logstore.Retention{Blocks: retain}, true })
	return pruning{c, to, retain}
}

// grow adds blocks of one value each, and waits until the node has pruned all that is due.
func (c pruning) grow(t *testing.T, blocks int) {
	n := c.Nodes[0]
	for range blocks {
		if _, err := c.to.Submit(t.Context(), fmt.Appendf(nil, "value %d", n.Height()+1)); err != nil {
			if t.Context().Err() == nil { // a browser goes on asking when the test has ended
				t.Error(err)
			}
			return
		}
	}
	settled := func() bool { return n.Reader.First()+c.retain > n.Height() || t.Context().Err() != nil }
	if !testnet.Poll(browser.Patience, 5*time.Millisecond, settled) {
		t.Error("the node does not prune")
	}
}

func TestPruned(t *testing.T) {
	t.Parallel()
	c := startPruning(t, 25)
	must(c.to.Append(t.Context(), ann, topic.Entry{Topic: "audit", Value: []byte("old")}))
	c.grow(t, 30)
	must(c.to.Append(t.Context(), ann, topic.Entry{Topic: "audit", Value: []byte("new")}))
	c.grow(t, 1)

	p := browser.Open(t, c.URLs[0]+"/#/log")
	p.Click(oldest)
	says(p, "are pruned here")
	p.Until("the oldest value that is left follows", noGapBelow)
	shows(t, p, older)
	p.Click(newest)
	p.Click(older)
	says(p, "are pruned here")
	p.Quiet()
	visit(p, "#/topics/audit")
	shows(t, p, "#found tbody .wide", "new", "pruned its value and signature are no longer here")
	says(p, "verified 1 signature.")
	p.Click("#prove")
	says(p, "these are all of them. 1 value is missing")
	if proved, values := downloaded(t, p, "audit.proof.jsonl", c.Cluster, proof.Range{}); proved.Missing != 1 || len(values) != 2 {
		t.Errorf("the file has %q, and lacks %d values", values, proved.Missing)
	}
	says(p, "1 value is missing from it")
	says(p, "--allow-missing")
	pictures(t, p, "pruned")
	visit(p, "#/topics/audit?entry=1")
	shows(t, p, "#found .whole", "pruned its value and signature are no longer here")
	visit(p, "#/log/1.0")
	says(p, "The values of this block are pruned here")
}

// A node can prune between its status and the page's request for the log.
func TestPrunedWhileThePageReads(t *testing.T) {
	t.Parallel()
	open := func(t *testing.T, c pruning, beforeRead func()) *browser.Tab {
		c.grow(t, 30)
		passes := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(must(url.Parse(c.URLs[0]))) }}
		proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/v1/log" {
				beforeRead()
			}
			passes.ServeHTTP(w, r)
		}))
		t.Cleanup(proxy.Close)
		return browser.Open(t, proxy.URL+"/#/log?from=1.0")
	}
	t.Run("once", func(t *testing.T) {
		c := startPruning(t, 25)
		p := open(t, c, sync.OnceFunc(func() { c.grow(t, 3) }))
		shows(t, p, values, downFrom("value %d", 28, 9)...)
		says(p, "The values of blocks 1 to 8 are pruned here")
	})
	t.Run("before every read", func(t *testing.T) {
		c := startPruning(t, 25)
		p := open(t, c, func() { c.grow(t, 3) })
		p.Until("the oldest value that is left follows", noGapBelow)
	})
}

func TestFewerValuesAreLeftThanTheFirstPageShows(t *testing.T) {
	t.Parallel()
	c := startPruning(t, 4)
	c.grow(t, 12)
	p := browser.Open(t, c.URLs[0])
	shows(t, p, "#log .what", downFrom("value %d", 12, 9)...)
	p.Quiet()
}
