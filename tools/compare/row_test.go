package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

func TestRows(t *testing.T) {
	for line, want := range map[string]string{
		"100/32kB/0.1%":    "100 values/s, 32 kB each, 0.1% loss: 100 32000 0.001 8s 50ms 2s",
		"200/1% -warmup 3": "200 values/s, 1% loss: 200 250 0.01 3s 50ms 2s",
		"freeze/0%/1501B":  "a freeze moves every 2 s, 1,501 B each: 200 1501 0 1s 50ms 1s",
		"distant":          "three nodes 20 ms apart, one 150 ms away: 200 250 0 8s 20ms 2s",
	} {
		r := mustParse(t, "-delay 50ms -rows "+line).rows[0]
		if got := fmt.Sprint(r.title+": ", r.rate, len(newValue(r.size).text), r.loss, r.warmUp, r.delay, r.patience); got != want {
			t.Errorf("%s: %s", line, got)
		}
	}
}

// recorder is a service that notes what it is given. Its last node leads at first.
type recorder struct {
	mu     sync.Mutex
	line   *line
	leader int
	puts   []recorded
}

type recorded struct {
	at           time.Time
	node, leader int
	lossy        bool
}

func (r *recorder) put(_ context.Context, node int, v value) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if loss := r.line.loss.Load(); len(v.text) != usualSize { // not a probe of the start
		r.puts = append(r.puts, recorded{time.Now(), node, r.leader, loss != nil && *loss > 0})
	}
	return nil
}

func (r *recorder) leads(_ context.Context, node int) bool { return node == r.leader }

func (r *recorder) handOver(_ context.Context, leader, successor int) error {
	if leader != r.leader {
		return errors.New("not the leader")
	}
	r.leader = successor
	return nil
}

// record makes one run of a row with etcd's nodes, in simulated time.
func record(t *testing.T, text string) (api *recorder, got result) {
	p := mustParse(t, "-delay 50ms -systems etcd -seconds 2 -rows "+text)
	s := p.variants(p.systems[0], p.rows[0])[0].tuned(p.rows[0])
	api = &recorder{line: new(line), leader: s.nodes - 1}
	s.start = func(context.Context, *system, *cluster) (service, error) { return api, nil }
	synctest.Test(t, func(t *testing.T) {
		var err error
		if got, err = p.rows[0].measure(t.Context(), s, api.line); err != nil {
			t.Fatal(err)
		}
	})
	return api, got
}

func TestWhereClientsAndLeaderAre(t *testing.T) {
	for text, want := range map[string]string{
		"200/1kB":     "clients [0 1 2], leader 2, far -1",
		"one/1kB":     "clients [0], leader 0, far -1",
		"distant/1kB": "clients [0 1 2], leader 0, far 3",
	} {
		api, _ := record(t, text)
		var nodes []int
		for _, p := range api.puts {
			nodes = append(nodes, p.node)
		}
		slices.Sort(nodes)
		if got := fmt.Sprintf("clients %v, leader %d, far %d", slices.Compact(nodes), api.puts[0].leader, api.line.far.Load()-1); got != want {
			t.Errorf("%s: %s", text, got)
		}
	}
}

func TestLossAndLoadComeBeforeMeasuring(t *testing.T) {
	api, got := record(t, "10/1kB/1%")
	first, measured := api.puts[0], api.puts[len(api.puts)-len(got.samples)]
	if warm := measured.at.Sub(first.at); !first.lossy || warm != 8*time.Second || len(got.samples) != 20 {
		t.Errorf("%d values were measured after %s; loss from the first on: %v", len(got.samples), warm, first.lossy)
	}
}

func TestLoneNodeIsAskedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		back := time.Now().Add(time.Second)
		c := newClient(scripted(func(context.Context, int) error {
			if time.Now().Before(back) {
				return errors.New("refused")
			}
			return nil
		}), 1, 100*ms)
		if !c.submit(t.Context(), value{}) {
			t.Error("no receipt")
		}
	})
}
