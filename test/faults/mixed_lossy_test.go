package faults

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"abad/internal/testing/tier"
	"abad/net/nettest"
)

// Two nodes of the last release and two new ones share long, lossy links. Then one of each kind is away in turn, so that the
// other one is needed.
func TestOldNodesOnLossyLinks(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	m, links := newMixed(t, releases[0]), newNetwork()
	relay := newRelay(t, links)
	for i, d := range m.nodes {
		private := nettest.FreeAddrs(t, 1)[0]
		p := &process{index: i, public: setConfig(t, d.home, "listen", private), settings: settings{Delays: []time.Duration{25 * time.Millisecond}}}
		relay.connect(p, private)
		links.slowDown(p, slowness{loss: 0.01})
	}
	m.runs(0, program)
	m.runs(1, program)
	m.turnOffFloor(1)
	m.startAll()
	m.ready(m.all()...)
	load := m.load(4)
	for _, away := range []int{0, 3} {
		m.kill(away)
		for i := range m.nodes {
			if i != away {
				m.submit(i, strings.Repeat(fmt.Sprint(i, away), 100_000))
			}
		}
		load.reach(load.count()+100, time.Now().Add(patience))
		m.start(away)
		m.together(fmt.Sprint("after ", away))
	}
	load.end()
	load.check(m.oneLog())
	m.noFaults()
	for i, want := range []bool{true, false} {
		if m.hasFloor(i) != want {
			t.Errorf("node %d has a floor under a window: want %t", i, want)
		}
	}
}

func (c *cluster) turnOffFloor(i int) {
	c.t.Helper()
	path := filepath.Join(c.nodes[i].home, "config.toml")
	data, err := os.ReadFile(path)
	if err == nil {
		err = os.WriteFile(path, bytes.Replace(data, []byte("\n[peers]\n"), []byte("\n[peers]\nno_window_floor = true\n"), 1), 0o600)
	}
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *cluster) hasFloor(i int) bool {
	c.t.Helper()
	response, err := http.Get(c.nodes[i].url + "/metrics")
	if err != nil {
		c.t.Fatal(err)
	}
	defer response.Body.Close()
	metrics, err := io.ReadAll(response.Body)
	if err != nil {
		c.t.Fatal(err)
	}
	return regexp.MustCompile(`(?m)^abad_peer_congestion_window_floor_bytes\{.*\} [1-9]`).Match(metrics)
}
