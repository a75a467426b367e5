package app

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
)

// standIn is a node with a log in memory. It attests nothing.
type standIn struct {
	*apitest.Log
	api     http.Handler
	said    atomic.Int32 // statements that it was to attest
	topics  sync.Map     // of these
	headers atomic.Int32 // requests for a block
}

// newStandIn makes a block for each letter. That of a blank has no value.
func newStandIn(t *testing.T, cluster, blocks string) *standIn {
	n := &standIn{Log: apitest.NewIn(bft.Sum([]byte(cluster)))}
	s, err := server.New(server.Config{Node: n.Log})
	if err != nil {
		t.Fatal(err)
	}
	n.api = s
	n.grow(t, blocks)
	return n
}

func (n *standIn) grow(t *testing.T, blocks string) {
	for _, letter := range []byte(blocks) {
		if letter == ' ' {
			n.Commit()
		} else if _, err := n.Enqueue(time.Now(), batch.Value{ID: batch.ValueID{letter}, Payload: []byte{letter}}); err != nil {
			t.Fatal(err)
		}
	}
}

// seat is an address that one node has after the other, and the state of the host that uses it.
type seat struct {
	*httptest.Server
	node atomic.Pointer[standIn]
	dir  string
	deaf atomic.Bool // to requests for the status, so that the host has to notice by other means
}

// newSeat serves a node. If old is set, nodes are like those of release 112e69c.
func newSeat(t *testing.T, first *standIn, old bool) *seat {
	s := &seat{dir: t.TempDir()}
	s.node.Store(first)
	s.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		n, path := s.node.Load(), r.URL.Path
		if old {
			r.Header.Del(api.ClusterHeader)
		}
		switch {
		case old && r.URL.Query().Has("blocks"):
			http.Error(w, `{"error":"there is no parameter \"blocks\" here"}`, http.StatusBadRequest)
		case strings.HasPrefix(path, "/v1/attestations/"):
			if r.Method == http.MethodPost {
				n.said.Add(1)
				n.topics.Store(strings.TrimPrefix(path, "/v1/attestations/tally/"), true)
			}
			fmt.Fprintf(w, `{"topic":%q,"state":"open"}`, strings.TrimPrefix(path, "/v1/attestations/"))
		case path == "/v1/status" && s.deaf.Load() && !r.Close: // but for the client's check of a connection
			http.Error(w, `{"error":"busy"}`, http.StatusServiceUnavailable)
		default:
			if strings.HasPrefix(path, "/v1/blocks/") {
				n.headers.Add(1)
			}
			n.api.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(func() { s.CloseClientConnections(); s.Close() })
	return s
}

func (s *seat) replace(n *standIn) { s.node.Store(n); s.CloseClientConnections() }

// start runs a host. end waits for its error, and stop ends it.
func (s *seat) start(t *testing.T) (h *Host, end func() error, stop func()) {
	h, err := NewHost(tally{}, Options{Name: "tally", Dir: s.dir, Node: client.Config{URL: s.URL}, Log: slog.New(slog.NewTextHandler(t.Output(), nil))})
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	done := make(chan struct{})
	go func() { err = h.Run(ctx); close(done) }()
	t.Cleanup(func() { cancel(); <-done })
	end = func() error { <-done; return err }
	return h, end, func() {
		if cancel(); end() != nil {
			t.Fatal(err)
		}
	}
}

func reaches(t *testing.T, h *Host, height uint64) {
	t.Helper()
	testnet.Eventually(t, fmt.Sprint("block ", height), func() bool { return h.machine.Height() == height })
}

// rests waits until the host has said all that it has to say after block 3. A seat changes its node in no time, which
// could be between the host's look at the log and its statement.
func rests(t *testing.T, n *standIn) {
	t.Helper()
	for _, topic := range []string{sizesTopic, stateTopic(1, 3)} {
		testnet.Eventually(t, topic, func() bool { _, said := n.topics.Load(topic); return said })
	}
}

func bothReleases(t *testing.T, name string, test func(t *testing.T, old bool)) {
	for _, old := range []bool{false, true} {
		t.Run(fmt.Sprintf("%s/old=%v", name, old), func(t *testing.T) { t.Parallel(); test(t, old) })
	}
}

// The host has read the blocks "abc".
func TestNodeWithAnotherLog(t *testing.T) {
	tier.Slow(t)
	for name, c := range map[string]struct {
		cluster, blocks string
		later           time.Duration
		pruned          uint64
		cause           string
	}{
		"another cluster":      {cluster: "theirs", blocks: "abcde", cause: "node of its cluster"},
		"a new cluster":        {cluster: "theirs", cause: "node of its cluster"},
		"as long":              {cluster: "ours", blocks: "abx", cause: "old copy"},
		"longer":               {cluster: "ours", blocks: "abxyz", cause: "old copy"},
		"the same last value":  {cluster: "ours", blocks: "axcde", cause: "old copy"},
		"after an empty block": {cluster: "ours", blocks: "axc de", cause: "old copy"},
		"pruned":               {cluster: "ours", blocks: "abxyz", pruned: 3, cause: "old copy"},
		"shorter, but newer":   {cluster: "ours", blocks: "x", later: time.Hour, cause: "old copy"},
	} {
		for _, running := range []bool{false, true} {
			bothReleases(t, fmt.Sprintf("%s/running=%v", name, running), func(t *testing.T, old bool) {
				first, other := newStandIn(t, "ours", "abc"), newStandIn(t, c.cluster, "")
				other.Later(c.later)
				other.grow(t, c.blocks)
				other.Prune(c.pruned)
				s := newSeat(t, first, old)
				h, end, stop := s.start(t)
				rests(t, first)
				if !running {
					stop()
				}
				s.deaf.Store(running && len(c.blocks) > 3)
				s.replace(other)
				if !running {
					h, end, _ = s.start(t)
				}
				err := end()
				if err == nil || !strings.Contains(err.Error(), c.cause) || !strings.Contains(err.Error(), s.dir) {
					t.Error(err)
				}
				if h.machine.Height() != 3 || other.said.Load() > 0 {
					t.Errorf("the host is at block %d, and has attested %d times", h.machine.Height(), other.said.Load())
				}
			})
		}
	}
}

// A node that is behind is told nothing until it has the host's block. Pruned and empty blocks are no obstacle.
func TestNodeWithTheSameLog(t *testing.T) {
	bothReleases(t, "behind", func(t *testing.T, old bool) {
		first, behind := newStandIn(t, "ours", "abc"), newStandIn(t, "ours", "a")
		s := newSeat(t, first, old)
		_, _, stop := s.start(t)
		rests(t, first)
		stop()
		s.replace(behind)
		_, _, stop = s.start(t)
		testnet.Eventually(t, "the host waits", func() bool { return behind.headers.Load() > 6 })
		if behind.said.Load() > 0 {
			t.Error("the node was to attest a state whose block it lacks")
		}
		behind.grow(t, "bc")
		testnet.Eventually(t, "the host attests", func() bool { return behind.said.Load() > 0 })
		stop()
		behind.grow(t, "  d e")
		behind.Prune(3)
		h, _, stop := s.start(t)
		reaches(t, h, 8)
		stop()
	})
}

// Snapshots and release 112e69c leave no mark, or an old one. The host takes the node's block, and keeps to it.
func TestStateWithoutMark(t *testing.T) {
	for _, before := range []string{"", "a"} {
		s := newSeat(t, newStandIn(t, "ours", before), false)
		h, _, stop := s.start(t)
		reaches(t, h, uint64(len(before)))
		stop()
		m, err := Open(tally{}, Config{Name: "tally", Dir: s.dir})
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(m.Apply(t.Context(), Block{Height: 3}), m.Close()); err != nil { // of era 0
			t.Fatal(err)
		}
		s.replace(newStandIn(t, "ours", "abc"))
		h, _, stop = s.start(t)
		testnet.Eventually(t, "a mark", func() bool { last, _ := h.machine.mark(); return last.Height == 3 && !last.Hash.IsZero() })
		stop()
		s.replace(newStandIn(t, "ours", "abxy"))
		if _, end, _ := s.start(t); !errors.Is(end(), client.ErrOtherLog) {
			t.Error(end())
		}
	}
}

// The randomness of another log's block is not that of this one.
func TestBeaconOfAnotherLog(t *testing.T) {
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, `{"height":1,"hash":"%s","randomness":"%[1]s"}`, bft.Hash{1})
	}))
	defer node.Close()
	c, err := client.New(client.Config{URL: node.URL})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if _, err := (&Host{node: c}).beacon(t.Context(), mark{Height: 1, Hash: bft.Hash{2}}); !errors.Is(err, client.ErrOtherLog) {
		t.Error(err)
	}
}
