package net

import (
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
	"abad/internal/netem"
	"abad/internal/testing/tier"
)

// healing cuts all nodes off from each other for a time, and returns how long it takes after that until
// each has a vote from all others. They vote at the beginning, and send a batch that fills QUIC's window.
func healing(t *testing.T, nodes int, after, partition time.Duration) (took time.Duration) {
	synctest.Test(t, func(t *testing.T) {
		c, routes := startOnRoutes(t, netem.Uniform(nodes, 50*time.Millisecond), wide, nil)
		time.Sleep(searchTakes + after)
		for id, r := range routes {
			r.limit.Store(cut)
			c.nodes[id].Send(Outgoing{Epoch: 1, To: bft.Everyone, Msg: []byte("vote")})
			c.nodes[id].Push(bft.ID((id+1)%nodes), nil, func() ([]byte, error) { return make([]byte, 200_000), nil })
		}
		time.Sleep(partition)
		for _, r := range routes {
			r.limit.Store(wide)
		}
		healed := time.Now()
		for _, node := range c.nodes {
			voted := map[bft.ID]bool{}
			node.until(t, "the votes", func(e Event) bool {
				if len(e.Msgs) > 0 {
					voted[e.From] = true
				}
				return len(voted) == nodes-1
			})
		}
		took = time.Since(healed)
	})
	return took
}

// Votes flow soon after a partition has healed, at whatever moment. Of that time, 250 ms are the five
// delays of a new link.
func TestHealing(t *testing.T) {
	tier.Slow(t)
	const span = 3 * time.Second // in which all timers go through their phases
	for _, c := range []struct {
		nodes, moments int
		from, within   time.Duration
	}{
		{2, 30, 0, 1400 * time.Millisecond}, // the connection may survive, with QUIC's own pauses
		{2, 15, 4 * time.Second, 750 * time.Millisecond},
		{2, 15, 30 * time.Second, 750 * time.Millisecond},
		{2, 10, eagerFor + 10*time.Second, 2 * time.Second},
		{10, 2, 30 * time.Second, 1400 * time.Millisecond}, // dials take turns
	} {
		t.Run(fmt.Sprintf("%d nodes after %v", c.nodes, c.from), func(t *testing.T) {
			var all []time.Duration
			for i := range time.Duration(c.moments) {
				all = append(all, healing(t, c.nodes, i*137*time.Millisecond, c.from+(i+1)*span/time.Duration(c.moments)))
			}
			slices.Sort(all)
			t.Logf("median %v, longest %v", all[len(all)/2], slices.Max(all))
			if slices.Max(all) > c.within {
				t.Errorf("it takes up to %v, want %v at most", slices.Max(all), c.within)
			}
		})
	}
}

// Dials to a peer that is down take little, and less after a while. However many are down, there are at
// most maxDials in a dialTurn, see TestDialsTakeTurns.
func TestCostOfADeadPeer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, routes := startOnRoutes(t, netem.Uniform(2, time.Millisecond), wide, nil)
		routes[0].limit.Store(cut)
		routes[1].limit.Store(cut)
		for _, most := range []int64{8_000, 4_000} {
			routes[1].bytes.Store(0)
			time.Sleep(eagerFor)
			rate := routes[1].bytes.Load() / int64(eagerFor.Seconds())
			t.Logf("%d bytes a second", rate)
			if rate > most {
				t.Errorf("want %d at most", most)
			}
		}
	})
}
