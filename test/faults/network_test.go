package faults

import (
	"math/rand/v2"
	"sync"
	"time"
)

// network says what becomes of the packets between nodes. The back ends carry them.
type network struct {
	mu   sync.Mutex
	cuts map[link]int // by how many faults
	slow map[*process]slowness
}

type link struct{ from, to *process }

// slowness is what a fault adds to all that a node sends.
type slowness struct {
	delay time.Duration
	loss  float64
}

func newNetwork() *network { return &network{cuts: map[link]int{}, slow: map[*process]slowness{}} }

// cut drops the packets of these links until mend is called.
func (n *network) cut(links []link) (mend func()) {
	count := func(by int) {
		n.mu.Lock()
		defer n.mu.Unlock()
		for _, l := range links {
			n.cuts[l] += by
		}
	}
	count(1)
	return func() { count(-1) }
}

func (n *network) slowDown(p *process, by slowness) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.slow[p] = by
}

func (n *network) route(from, to *process) (linked bool, delay time.Duration, lost bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	slow := n.slow[from]
	return n.cuts[link{from, to}] == 0, from.Delays[to.index%len(from.Delays)] + slow.delay, rand.Float64() < slow.loss
}
