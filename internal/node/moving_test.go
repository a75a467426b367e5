package node

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"abad/batch"
	"abad/internal/testing/tier"
)

// restarted is an absence that the network has no part in.
const restarted absence = "restarted"

// moving describes a run in which f nodes are always away, and others each period.
type moving struct {
	nodes  int
	how    absence
	delay  time.Duration // one way
	period int           // in delays
	values int           // in each period
	size   int           // of a value
	lag    int           // delays from the return of some nodes until the next ones go
}

func (m moving) String() string {
	return fmt.Sprintf("%d nodes %s for %d delays of %v with %d bytes and lag %d", m.nodes, m.how, m.period, m.delay, m.size, m.lag)
}

// pauses submits a value right after each move, at every node that is there. It returns for each move after how many delays the
// first and the last of these has its receipt. Each node is away once, so every quorum needs a node that has just come back.
func (m moving) pauses(t *testing.T) (firsts, pauses []float64) {
	inBubble(t, func(t *testing.T) {
		c := newClusterWithDelay(t, m.nodes, m.delay)
		network := c.network
		c.startAll()
		value := func(n *Node) batch.Value { return batch.Value{ID: n.Mempool.NewID(), Payload: make([]byte, m.size)} }
		submit := func(nodes []*Node) float64 {
			began := time.Now()
			first := sync.OnceFunc(func() { firsts = append(firsts, float64(time.Since(began))/float64(m.delay)) })
			var all sync.WaitGroup
			for _, n := range nodes {
				all.Go(func() {
					if _, err := n.Mempool.Submit(within(t), value(n)); err != nil {
						t.Error(err)
					}
					first()
				})
			}
			all.Wait()
			return float64(time.Since(began)) / float64(m.delay)
		}
		submit(c.nodes)
		firsts = nil
		f := c.nodes[0].quorum.Faulty()
		var away []int
		for first := 0; first <= m.nodes+f; first += f {
			for _, i := range away {
				if network.Set(i, present); m.how == restarted {
					c.start(i)
				}
			}
			time.Sleep(time.Duration(m.lag) * m.delay * 11 / 10) // not at the moment at which a packet arrives
			away = nil
			var there []*Node
			for i, n := range c.nodes {
				switch {
				case (i+2*m.nodes-first)%m.nodes >= f:
					there = append(there, n)
					continue
				case m.how == restarted:
					network.Set(i, cutOff) // it says no goodbye
					c.kill(i)
				default:
					network.Set(i, m.how)
				}
				away = append(away, i)
			}
			var load sync.WaitGroup
			load.Go(func() {
				for i := range m.values {
					n := there[i%len(there)]
					if _, err := n.Mempool.Enqueue(time.Now(), value(n)); err != nil {
						t.Error(err)
					}
					time.Sleep(time.Duration(m.period) * m.delay / time.Duration(m.values))
				}
			})
			pauses = append(pauses, submit(there))
			load.Wait()
		}
	})
	return firsts, pauses
}

// mostDelays is how long a move may hold up a value. An ordinary value takes 4.
const mostDelays = 50

func (m moving) check(t *testing.T) {
	t.Run(m.String(), func(t *testing.T) {
		firsts, pauses := m.pauses(t)
		if t.Logf("first receipts after %.0f delays, all after %.0f", firsts, pauses); slices.Max(pauses) > mostDelays {
			t.Errorf("want %d at most", mostDelays)
		}
	})
}

// The delay is short, so that a wait for a constant counts as many of them. The node that comes back is more than K blocks behind.
func TestMovingFreeze(t *testing.T) {
	tier.Slow(t)
	moving{nodes: 4, how: frozen, delay: 2 * time.Millisecond, period: 200, values: 40, size: 250}.check(t)
}

func TestMovingFaults(t *testing.T) {
	tier.Slow(t)
	for _, how := range []absence{frozen, cutOff, restarted} {
		for _, m := range []moving{
			{nodes: 4, delay: 2 * time.Millisecond, period: 300, values: 60, size: 250},
			{nodes: 4, delay: 2 * time.Millisecond, period: 20, values: 5, size: 250},     // back before anybody has noticed
			{nodes: 4, delay: 10 * time.Millisecond, period: 800, values: 40, size: 250},  // its links have ended
			{nodes: 4, delay: 5 * time.Millisecond, period: 100, values: 4, size: 40_000}, // batches are pushed and pulled
			{nodes: 4, delay: 200 * time.Millisecond, period: 60, values: 40, size: 250},
			{nodes: 7, delay: 50 * time.Millisecond, period: 40, values: 40, size: 250},
		} {
			m.how = how
			m.check(t)
		}
	}
}

// The next node goes while it makes a link to the one that has just come back, at each step of the handshake.
func TestMovingDuringHandshakes(t *testing.T) {
	tier.Slow(t)
	for _, how := range []absence{cutOff, restarted} {
		for lag := 1; lag <= 6; lag++ {
			moving{nodes: 4, how: how, delay: 2 * time.Millisecond, period: 150, values: 5, size: 250, lag: lag}.check(t)
		}
	}
}

// The others do not wait while a returning node fetches what it has missed, however much that is.
func TestAReturningNodeVotesAtOnce(t *testing.T) {
	tier.Slow(t)
	for how, most := range map[absence]float64{frozen: 18, cutOff: 18, restarted: 21} {
		m := moving{nodes: 4, how: how, delay: 50 * time.Millisecond, period: 100, values: 150, size: 12_000}
		t.Run(m.String(), func(t *testing.T) {
			firsts, pauses := m.pauses(t)
			if t.Logf("first receipts after %.0f delays, all after %.0f", firsts, pauses); slices.Max(firsts) > most {
				t.Errorf("want the first after %.0f at most", most)
			}
		})
	}
}
