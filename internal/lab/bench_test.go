package lab

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"abad/api"
	"abad/bench"
	"abad/internal/base/pace"
	"abad/internal/lab/attack"
	"abad/internal/member/home"
	"abad/internal/netem"
	"abad/internal/testing/tier"
)

// A member that claims for ever to be behind or ahead gets a bounded share of a node's bytes and work. The bounds
// are upper limits on rates, so a slow machine only makes them easier to keep.
func TestFalsePositionsGetABoundedShare(t *testing.T) {
	tier.Slow(t)
	const (
		maxRequests = 150   // a peer's budget has room for about 25 requests for blocks a second, each with one for a batch
		maxBytes    = 10e6  // each answer may be the whole log of this test
		maxUnasked  = 200e3 // five times what a correct peer gets
	)
	for _, c := range []struct {
		claim string
		rate  float64
	}{
		{"behind", 60},
		{"ahead", 60},
		{"ahead", 2}, // between its blocks a node has time to believe the claim
	} {
		t.Run(fmt.Sprint(c.claim, c.rate), func(t *testing.T) {
			deeds := attack.Deeds()
			deed := deeds[slices.IndexFunc(deeds, func(d attack.Deed) bool { return d.Name == "member: claims to be "+c.claim })]
			ctx, cancel := context.WithTimeout(t.Context(), fleetReady)
			defer cancel()
			var a Attacked
			err := withFleet(ctx, "test", 4, Dealt, t.Output(), func(ctx context.Context, f *fleet) error {
				if err := a.measure(ctx, f, deed, bench.Config{Size: 250, Rate: c.rate, Seconds: 3}); err != nil {
					return err
				}
				_, err := awaitStatus(ctx, f.apis[0], func(st api.Status) bool { // the claim has arrived
					return slices.ContainsFunc(st.Peers, func(p api.Peer) bool {
						return p.Node == 3 && (c.claim == "behind" && p.Height < 3 || c.claim == "ahead" && p.Height > st.Height+1000)
					})
				})
				return err
			})
			if err != nil || a.Lost > 0 || a.Twice > 0 || a.During.Missing > 0 {
				t.Fatalf("%v; %d lost, %d twice, %d unanswered", err, a.Lost, a.Twice, a.During.Missing)
			}
			p := a.During
			t.Logf("a second: %.0f requests, %.0f bytes, %.0f of them unasked", p.Requests, p.Bytes, p.Unasked)
			if p.Requests > maxRequests || p.Bytes > maxBytes || p.Unasked > maxUnasked+p.Bytes/10 { // a tenth for QUIC's own
				t.Error("the member gets more than its share")
			}
			if c.claim == "behind" && p.Bytes <= p.Unasked {
				t.Error("the member has got no answer")
			}
		})
	}
}

// The delay is on every link, in both directions. Emulation holds each packet, so no machine is fast enough to fail this.
func TestAttackWithDelay(t *testing.T) {
	tier.Slow(t)
	const delay = 100 * time.Millisecond
	deeds := attack.Deeds()
	deed := deeds[slices.IndexFunc(deeds, func(d attack.Deed) bool { return d.Name == "member: headers of what is not there" })]
	ctx, cancel := context.WithTimeout(t.Context(), fleetReady)
	defer cancel()
	var a Attacked
	err := withFleet(ctx, "test", 4, Dealt, t.Output(), func(ctx context.Context, f *fleet) error {
		if err := a.measure(ctx, f, deed, bench.Config{Size: 250, Rate: 20, Seconds: 0.5, Delay: delay}); err != nil {
			return err
		}
		st, err := f.apis[0].Status(ctx)
		for _, p := range st.Peers {
			if p.RTT < 1.9*float64(delay.Milliseconds()) {
				t.Errorf("the round trip to node %d takes %v ms", p.Node, p.RTT)
			}
		}
		return err
	})
	if err != nil || a.Lost > 0 || a.Twice > 0 {
		t.Fatalf("%v; %d lost, %d twice", err, a.Lost, a.Twice)
	}
}

// Each kind of moving fault takes a node away, and brings it back.
func TestSetAway(t *testing.T) {
	_, logs, err := tryFleet(t.Context(), t, func(ctx context.Context, f *fleet) error {
		ctx, cancel := context.WithTimeout(ctx, fleetReady)
		defer cancel()
		network, err := f.networkFor(bench.Scenario{Moving: bench.MovingFault{Kind: bench.Cut}})
		if err != nil || network.Idle() {
			return fmt.Errorf("the nodes get no network that can be cut: %v", err)
		}
		links := func(s netem.State) func() bool {
			return func() bool {
				states, _ := os.ReadFile(network.States)
				return slices.Equal(states, []byte{byte(netem.Up), byte(s)})
			}
		}
		isAway := map[string]func() bool{
			bench.Cut: links(netem.Cut), bench.Slow: links(netem.Slow), bench.Restart: func() bool { return !f.nodes[1].running() },
		}
		if _, err := os.Stat("/proc/self/stat"); err == nil {
			isAway[bench.Freeze] = func() bool {
				stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", f.nodes[1].pid()))
				return strings.Contains(string(stat), ") T ")
			}
		}
		for kind, is := range isAway {
			for _, away := range []bool{true, false} {
				err := f.setAway(ctx, kind, 1, away, nil)
				for err == nil && is() != away {
					err = pace.Sleep(ctx, time.Millisecond)
				}
				if err != nil {
					return fmt.Errorf("%s, away %v: %w", kind, away, err)
				}
			}
		}
		_, err = f.apis[1].Submit(ctx, []byte("both nodes are needed for this"))
		return err
	})
	if err != nil {
		t.Errorf("%v\n%s", err, logs)
	}
}

func TestBenchRetain(t *testing.T) {
	homes, _, err := Create(t.TempDir(), 4, Dealt, Ports{})
	if err != nil {
		t.Fatal(err)
	}
	if err := retain(homes, 777); err != nil {
		t.Fatal(err)
	}
	for _, h := range homes {
		if loaded, err := home.Load(h.Dir); err != nil || loaded.Config.Store.Retain != 777 {
			t.Errorf("%d, %v", loaded.Config.Store.Retain, err)
		}
	}
	if err := retain(homes, 777); err == nil {
		t.Error("a config that says something else is changed")
	}
}
