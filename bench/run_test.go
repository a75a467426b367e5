package bench

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"image/png"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quic-go/quic-go/testutils/simnet"

	"abad/batch"
	"abad/client"
	"abad/internal/base/access"
	"abad/internal/netem"
	"abad/internal/node"
	"abad/internal/node/mempool"
	"abad/internal/server"
	"abad/internal/server/submit"
	"abad/internal/testing/apitest"
	"abad/internal/testing/tier"
	"abad/net/nettest"
)

// The JSON has all members that scripts use. For several runs, it has the members of
// the last one outside.
func TestJSON(t *testing.T) {
	r := Result{Values: 5, P50: 1.5, Faults: []Fault{{"kill", 3, 4}}, Timeline: []Moment{{Second: 1}}}
	r.Against(10, 0)
	for _, results := range [][]Result{{r}, {{}, r}} {
		var buf bytes.Buffer
		if err := WriteJSON(&buf, results...); err != nil {
			t.Fatal(err)
		}
		var got map[string]any
		if err := json.Unmarshal(buf.Bytes(), &got); err != nil {
			t.Fatal(err)
		}
		for _, name := range []string{
			"values_per_s", "payload_mb_per_s", "ceiling_mb_per_s", "ratio", "p50_ms", "p90_ms", "p99_ms", "max_ms",
			"sent_per_payload_byte", "coins", "rss_mb", "cpu_ns_per_payload_byte", "cpu_ns_per_value", "messages_per_block",
			"frames_per_block", "aba_rounds_per_slot", "fsyncs_per_s", "faults", "unanswered",
		} {
			if _, ok := got[name]; !ok {
				t.Errorf("no member %q", name)
			}
		}
		if got["values_per_s"] != 5.0 || got["ceiling_mb_per_s"] != 10.0 {
			t.Errorf("%v", got)
		}
		if runs, _ := got["runs"].([]any); len(results) > 1 && len(runs) != 2 {
			t.Errorf("%d runs", len(runs))
		}
	}
}

// Several workers on a log in memory keep the rate, and all values get an answer.
func TestRun(t *testing.T) {
	log := apitest.New()
	url, _ := apitest.Serve(t, server.Config{Node: log})
	var told sync.Map
	r, err := Run(t.Context(), Config{
		Nodes: []Node{{URL: url}, {URL: url}}, Size: 100, Rate: 500, Seconds: 1, Warmup: 100 * time.Millisecond, Clients: 3,
		Tell: func(done, rate float64) { told.Store(done <= 1 && rate >= 0, true) },
	})
	if err != nil {
		t.Fatal(err)
	}
	// On a slow machine values are late, and none is left out.
	if n := values(t, log); n != 550 || r.Values > 550 || r.Missing != 0 || r.Refused != 0 || r.Moves != 0 || r.P50 <= 0 || r.Max < r.P99 {
		t.Fatalf("%d values: %+v", n, r)
	}
	if len(r.Timeline) != 10 {
		t.Fatalf("%d parts", len(r.Timeline))
	}
	if _, wrong := told.Load(false); wrong {
		t.Fatal("Tell got nonsense")
	}
	var out strings.Builder
	r.Against(2, 0)
	if err := r.Print(&out); err != nil || !strings.Contains(out.String(), "of the ceiling (2.0 MB/s)") {
		t.Fatalf("%v %s", err, out.String())
	}
	dir := t.TempDir()
	r.Faults = []Fault{{"kill", 1, 0.5}}
	if err := errors.Join(PlotTimeline(filepath.Join(dir, "a.png"), r), PlotRates(filepath.Join(dir, "b.png"), []Result{r, {}})); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"a.png", "b.png"} {
		f, err := os.Open(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		if _, err := png.Decode(f); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		f.Close()
	}
	if PlotRates(filepath.Join(dir, "c.png"), nil) == nil || PlotTimeline(filepath.Join(dir, "c.png"), Result{}) == nil {
		t.Error("a plot of nothing")
	}
	if PlotTimeline(filepath.Join(dir, "d.svg"), r) == nil {
		t.Error("a PNG file with the name of another format")
	}
}

// values counts the values in a log.
func values(t *testing.T, log *apitest.Log) (count int) {
	t.Helper()
	for h := range log.Height() {
		block, err := log.Values(h + 1)
		if err != nil {
			t.Fatal(err)
		}
		count += len(block)
	}
	return count
}

// If a node fails, its workers do not all move to the same node.
func TestItinerary(t *testing.T) {
	nodes := []int{0, 1, 2, 3}
	seconds := map[int]int{}
	for index := range 12 {
		order := itinerary(nodes, index)
		if order[0] != index%4 {
			t.Errorf("worker %d begins at node %d", index, order[0])
		}
		if order[0] == 3 {
			seconds[order[1]]++
		}
		sorted := slices.Sorted(slices.Values(order))
		if !slices.Equal(sorted, nodes) {
			t.Errorf("worker %d tries %v", index, order)
		}
	}
	if len(seconds) != 3 {
		t.Errorf("the workers of node 3 go on to %v", seconds)
	}
	if one := itinerary(nodes[:1], 5); !slices.Equal(one, nodes[:1]) {
		t.Errorf("of one node %v", one)
	}
}

// If a node dies during a run, its values move to the other node with the same ids, and
// none is lost.
func TestRunMovesOver(t *testing.T) {
	log := apitest.New()
	stays, _ := apitest.Serve(t, server.Config{Node: log})
	took := make(chan struct{})
	goes, stop := apitest.Serve(t, server.Config{Node: mute{log, sync.OnceFunc(func() { close(took) })}})
	r, err := Run(t.Context(), Config{
		Nodes: []Node{{URL: stays}, {URL: goes, Process: killer(func() { <-took; stop() })}}, Size: 50, Rate: 400, Seconds: 1, Clients: 2,
		Faults: []Fault{{"kill", 1, 0.4}},
	})
	if err != nil {
		t.Fatal(err)
	}
	if n := values(t, log); n != 400 || r.Moves == 0 || r.Missing != 0 || r.Refused != 0 {
		t.Fatalf("%d values: %+v", n, r)
	}
}

// mute is a node that takes values, and never says where they are.
type mute struct {
	*apitest.Log
	took func()
}

func (m mute) Enqueue(came time.Time, vs ...batch.Value) (submit.Ticket, error) {
	t, err := m.Log.Enqueue(came, vs...)
	m.took()
	return endless{t}, err
}

type endless struct{ submit.Ticket }

func (endless) Wait(ctx context.Context, _ int) (mempool.Receipt, error) {
	<-ctx.Done()
	return mempool.Receipt{}, context.Cause(ctx)
}

// If no node accepts a value, the run returns the reason instead of zeros.
func TestRunWithoutAccess(t *testing.T) {
	guarded, _ := apitest.Serve(t, server.Config{Node: apitest.New(), Policy: func() access.Policy {
		return access.Policy{Enforced: true, Grants: access.Grants{{Name: "somebody else", Hash: access.NewToken().Hash(), Role: access.Operate}}}
	}})
	before := drainTime
	drainTime = time.Hour // for values that were never sent, there is no answer to wait for
	defer func() { drainTime = before }()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for url, want := range map[string]string{guarded: "a token is required", "http://127.0.0.1:1": "no value was committed"} {
		_, err := Run(ctx, Config{Nodes: []Node{{URL: url}}, Size: 50, Seconds: 0.2, Clients: 2})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", url, err)
		}
		if _, err := Idle(t.Context(), Config{Nodes: []Node{{URL: url}}, Size: 50, Seconds: 0.1}); err == nil {
			t.Errorf("%s: idle", url)
		}
	}
}

// If the cluster is stuck, a run still ends with its context.
func TestRunOnAStuckCluster(t *testing.T) {
	log := apitest.New()
	log.Hold()
	url, _ := apitest.Serve(t, server.Config{Node: log})
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	cause := make(chan error, 1)
	go func() {
		_, err := Run(ctx, Config{Nodes: []Node{{URL: url}}, Size: 50, Rate: 100, Seconds: 60, Clients: 2})
		cause <- err
	}()
	log.AwaitQueued()
	cancel()
	if err := <-cause; !errors.Is(err, context.Canceled) {
		t.Fatalf("%v", err)
	}
}

type killer func()

func (k killer) Kill() error   { k(); return nil }
func (killer) Stop() error     { return nil }
func (killer) Continue() error { return nil }

// air is a socket of a simulated network.
type air struct {
	net.PacketConn
	real net.PacketConn // the one that it stands for
}

func (a air) WriteTo(p []byte, to net.Addr) (int, error) {
	udp := to.(*net.UDPAddr)
	return a.PacketConn.WriteTo(p, &net.UDPAddr{IP: udp.IP.To4(), Port: udp.Port})
}

func (a air) Close() error { return errors.Join(a.PacketConn.Close(), a.real.Close()) }

// Three bare processes, here in one process, receive data from each other.
func TestWire(t *testing.T) { synctest.Test(t, testWire) }

func testWire(t *testing.T) {
	const n = 3
	w := Wire{Addrs: nettest.FreeAddrs(t, n), Warmup: 100 * time.Millisecond, Seconds: 1}
	network := netem.Uniform(n, 10*time.Millisecond)
	network.Bandwidth = 1
	var router simnet.PerfectRouter
	var err error
	if _, w.Key, err = ed25519.GenerateKey(nil); err != nil {
		t.Fatal(err)
	}
	wrap := func(self int) func(net.PacketConn) net.PacketConn {
		slow, err := network.Wrap(self, w.Addrs)
		if err != nil {
			t.Fatal(err)
		}
		return func(socket net.PacketConn) net.PacketConn {
			addr := net.UDPAddrFromAddrPort(netip.MustParseAddrPort(w.Addrs[self]))
			return slow(air{simnet.NewSimConn(addr, &router), socket})
		}
	}
	var all sync.WaitGroup
	var out [n]bytes.Buffer
	var errs [n]error
	for i := range n {
		own := w
		own.Self, own.Wrap = i, wrap(i)
		all.Go(func() { errs[i] = own.Run(t.Context(), strings.NewReader("go\n"), &out[i]) })
	}
	all.Wait()
	if err := errors.Join(errs[:]...); err != nil {
		t.Fatal(err)
	}
	for i := range n {
		line, _ := out[i].ReadString('\n')
		var r WireResult
		if err := json.NewDecoder(&out[i]).Decode(&r); err != nil || line != "ready\n" {
			t.Fatalf("%q %v", line, err)
		}
		if r.Bytes < 1e6 || r.Bytes > 2e6 || r.Seconds != 1 { // 1 MB/s from each of the others, less what slow start and headers take
			t.Errorf("process %d: %+v", i, r)
		}
	}
}

func TestRewrite(t *testing.T) {
	page := []byte("# Speed\n\n" + tableBegin + "old\n" + tableEnd + "\nmore\n")
	rows := []Row{{Scenario: Suite(false)[0], Result: Result{Ratio: 0.5, Coins: 0}}}
	table := Table(rows, "here")
	out, err := Rewrite(page, table)
	if err != nil || !strings.HasPrefix(string(out), "# Speed\n\n"+tableBegin+"Measured here") || !strings.HasSuffix(string(out), tableEnd+"\nmore\n") || strings.Contains(string(out), "old") {
		t.Fatalf("%v %s", err, out)
	}
	again, err := Rewrite(out, table)
	if err != nil || !bytes.Equal(again, out) {
		t.Fatal("the second time differs")
	}
	for _, bad := range []string{"", tableBegin, tableEnd + tableBegin} {
		if _, err := Rewrite([]byte(bad), table); err == nil {
			t.Errorf("%q was rewritten", bad)
		}
	}
}

// All scenarios of the suites are valid, and the short ones take only seconds.
func TestSuites(t *testing.T) {
	for _, full := range []bool{false, true} {
		names, total := map[string]bool{}, 0.0
		for _, s := range Suite(full) {
			if names[s.Name] || s.Figure == nil || s.Figure(Result{}) == "" || s.Network.Validate(s.Nodes) != nil {
				t.Errorf("%s: wrong, or twice", s.Name)
			}
			names[s.Name] = true
			c := Config{Size: s.Size, Rate: s.Rate, Seconds: s.Seconds, Warmup: s.Warmup, Clients: s.Clients, Alone: s.Alone, Requests: s.Requests, HTTP2: s.HTTP2, Faults: s.Faults}
			for range s.Nodes {
				c.Nodes = append(c.Nodes, Node{Process: dummy{}})
			}
			if _, err := c.Validate(); err != nil {
				t.Errorf("%s: %v", s.Name, err)
			}
			total += s.Seconds + s.Warmup.Seconds()
		}
		if !full && total > 75 {
			t.Errorf("the short suite measures for %v s", total)
		}
	}
}

// If a connection is given up while its sender waits for room, both end.
func TestRunWithoutPatience(t *testing.T) {
	tier.Slow(t)
	log := apitest.New()
	log.Hold()
	url, _ := apitest.Serve(t, server.Config{Node: log})
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
	defer cancel()
	_, err := Run(ctx, Config{
		Nodes: []Node{{URL: url}, {URL: url}}, Size: 50, Seconds: 60, Clients: 64, Depth: 1, Patience: time.Millisecond,
	})
	if !errors.Is(err, context.DeadlineExceeded) {
		t.Error(err)
	}
}

// Ids say when they were made. Any that only seem to do so are refused once the log is older than they seem.
func TestIDsAreNew(t *testing.T) {
	log := apitest.New()
	url, _ := apitest.Serve(t, server.Config{Node: log})
	before := uint64(time.Now().UnixMilli())
	if _, err := Run(t.Context(), Config{Nodes: []Node{{URL: url}}, Size: 8, Rate: 2000, Seconds: 0.2}); err != nil {
		t.Fatal(err)
	}
	ids := map[batch.ValueID]bool{}
	for h := range log.Height() {
		block, err := log.Values(h + 1)
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range block {
			if ids[v.ID] = true; v.ID.Birth() < before || v.ID.Birth() > uint64(time.Now().UnixMilli()) {
				t.Fatalf("%s was made at %d", v.ID, v.ID.Birth())
			}
		}
	}
	if len(ids) != 400 {
		t.Errorf("%d ids for 400 values", len(ids))
	}
}

// Under rules 2 ids have the height of the log, and follow it.
func TestIDsHaveHeights(t *testing.T) {
	log := apitest.New()
	url, _ := apitest.Serve(t, server.Config{Node: renewed{log}})
	ids, stop, err := startIDs(t.Context(), Config{Nodes: []Node{{URL: url}}})
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	log.Commit()
	for height := uint64(0); height == 0; runtime.Gosched() {
		height, _ = ids.next([16]byte{}).Height()
	}
	if _, err := Run(t.Context(), Config{Nodes: []Node{{URL: url}}, Size: 8, Rate: 100, Seconds: 0.1}); err != nil {
		t.Fatal(err)
	}
	values, err := log.Values(2)
	if err != nil {
		t.Fatal(err)
	}
	if height, _ := values[0].ID.Height(); height != 1 {
		t.Errorf("the first id is %s", values[0].ID)
	}
}

// renewed is a node with rules 2.
type renewed struct{ *apitest.Log }

func (r renewed) Status(ctx context.Context) (node.Status, error) {
	s, err := r.Log.Status(ctx)
	s.Rules, s.Behind = 2, 0
	return s, err
}

// A node refuses some values. The run goes on, and says how many and why.
func TestRefusedValues(t *testing.T) {
	log := apitest.New()
	takes, _ := apitest.Serve(t, server.Config{Node: log})
	refuses, _ := apitest.Serve(t, server.Config{Node: picky{log}})
	nodes := []Node{{URL: takes}, {URL: refuses}}
	r, err := Run(t.Context(), Config{Nodes: nodes, Size: 50, Rate: 400, Seconds: 0.5, Clients: 2})
	if err != nil || r.Refused != 100 || !strings.Contains(r.Refusal, "expired") {
		t.Errorf("%v, %d refused: %q", err, r.Refused, r.Refusal)
	}
	if _, err := Run(t.Context(), Config{Nodes: nodes[1:], Size: 50, Rate: 400, Seconds: 0.1}); err == nil || !strings.Contains(err.Error(), "expired") {
		t.Errorf("no value got in, and the run says %v", err)
	}
}

// picky is a node that finds all values too old.
type picky struct{ *apitest.Log }

func (picky) Enqueue(time.Time, ...batch.Value) (submit.Ticket, error) {
	return nil, mempool.ErrExpired
}

// Whoever ends a run early gets the figures so far.
func TestInterruptedRun(t *testing.T) {
	log := apitest.New()
	url, _ := apitest.Serve(t, server.Config{Node: log})
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var answers atomic.Int64
	r, err := Run(ctx, Config{Nodes: []Node{{URL: url}}, Size: 50, Rate: 200, Seconds: 3600, Answer: func(client.Answer) {
		if answers.Add(1) == 100 {
			cancel()
		}
	}})
	if !errors.Is(err, context.Canceled) || r.Values <= 0 || r.Seconds <= 0 || r.Seconds > 1800 || r.Missing > 100 {
		t.Errorf("%v, %+v", err, r)
	}
}
