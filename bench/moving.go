package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
)

// The kinds of a [MovingFault].
const (
	Freeze  = "freeze"  // the process is suspended
	Cut     = "cut"     // all packets between the node and its peers are lost
	Slow    = "slow"    // these packets are delayed
	Restart = "restart" // the process is killed, and started again at the end of the period
)

// MovingFault goes from node to node, from the start of the measurement until the last answer. It leaves out
// the nodes that have a [Fault]. The zero value is no fault.
type MovingFault struct {
	Kind   string  `json:"kind"`
	Period float64 `json:"period_s"` // seconds for which a node is away
	Nodes  int     `json:"nodes"`    // how many are away at a time
}

// minPeriod is a scheduler's time slice. A shorter fault may be over before it has had an effect.
const minPeriod = 10 * time.Millisecond

func (m MovingFault) set() bool { return m != MovingFault{} }

// String describes the fault in words.
func (m MovingFault) String() string {
	nodes := "1 node"
	if m.Nodes != 1 {
		nodes = fmt.Sprintf("%d nodes", m.Nodes)
	}
	return fmt.Sprintf("%s of %s, moving every %v", m.Kind, nodes, seconds(m.Period).Round(time.Microsecond))
}

func (m MovingFault) check(c Config) error {
	switch {
	case !m.set():
		return nil
	case !slices.Contains([]string{Freeze, Cut, Slow, Restart}, m.Kind):
		return fmt.Errorf("unknown moving fault %q: use %s, %s, %s or %s", m.Kind, Freeze, Cut, Slow, Restart)
	case !(m.Period >= minPeriod.Seconds()):
		return fmt.Errorf("a period of %g s is too short: the minimum is %v", m.Period, minPeriod)
	case m.Period >= c.Seconds:
		return fmt.Errorf("with a period of %g s the fault never moves in a run of %g s", m.Period, c.Seconds)
	case m.Nodes < 1 || m.Nodes > len(c.Nodes):
		return fmt.Errorf("a moving fault cannot take %d of %d nodes", m.Nodes, len(c.Nodes))
	case c.SetAway == nil:
		return errors.New("a moving fault needs control of the nodes")
	}
	return c.CheckQuorum()
}

// CheckQuorum returns an error if the faults take more than f nodes at a time. [Config.Validate] insists on
// this only with a moving fault: with [Config.Faults] alone, one may want to see the cluster stall.
func (c Config) CheckQuorum() error {
	q, err := bft.NewQuorum(len(c.Nodes))
	if err != nil {
		return err
	}
	if away := len(c.struck()) + c.Moving.Nodes; away > q.Faulty() {
		return fmt.Errorf("the faults take %d of %d nodes at a time, more than f = %d, so the cluster would stall: that many faults need %d nodes",
			away, q.All(), q.Faulty(), 3*away+1)
	}
	return nil
}

// struck returns the nodes that have a [Fault].
func (c Config) struck() (nodes []int) {
	for _, f := range c.Faults {
		if !slices.Contains(nodes, f.Node) {
			nodes = append(nodes, f.Node)
		}
	}
	return nodes
}

// mover moves a fault, and tells the clients where it is.
type mover struct {
	conf *Config
	turn atomic.Pointer[turn]
}

// turn is the time between two moves.
type turn struct {
	avoid []int         // nodes that get no values
	over  chan struct{} // closed when the next turn has begun
}

// newMover returns nil if there is no moving fault.
func newMover(c *Config) *mover {
	if !c.Moving.set() {
		return nil
	}
	m := &mover{conf: c}
	m.turn.Store(&turn{avoid: c.struck(), over: make(chan struct{})})
	return m
}

// run moves the fault from start on, until stop is closed or ctx ends. It brings back all nodes that it took.
func (m *mover) run(ctx context.Context, start time.Time, stop <-chan struct{}) error {
	wait := func(d time.Duration) bool {
		select {
		case <-time.After(d):
			return true
		case <-stop:
		case <-ctx.Done():
		}
		return false
	}
	struck, next := m.conf.struck(), 0
	for more := wait(time.Until(start)); more; {
		var nodes []int
		for ; len(nodes) < m.conf.Moving.Nodes; next = (next + 1) % len(m.conf.Nodes) {
			if !slices.Contains(struck, next) {
				nodes = append(nodes, next)
			}
		}
		close(m.turn.Swap(&turn{avoid: slices.Concat(struck, nodes), over: make(chan struct{})}).over)
		err := m.setAway(ctx, nodes, true)
		more = err == nil && wait(seconds(m.conf.Moving.Period))
		if err := cmp.Or(err, m.setAway(ctx, nodes, false)); err != nil {
			return err
		}
	}
	return nil
}

func (m *mover) setAway(ctx context.Context, nodes []int, away bool) error {
	errs := make([]error, len(nodes))
	var all sync.WaitGroup
	for i, node := range nodes {
		all.Go(func() {
			if err := m.conf.SetAway(ctx, node, away); err != nil {
				errs[i] = fmt.Errorf("%s node %d: %w", m.conf.Moving.Kind, node, err)
			}
		})
	}
	all.Wait()
	return cmp.Or(errs...)
}

// route chooses the node of one client. It is for one goroutine.
type route struct {
	mover *mover // nil: the client moves only if its node fails
	order []int  // the client's itinerary
	at    int    // index in order
	turn  *turn  // the one in which at was chosen
	moves int    // how often the client moved to another node
}

var errRerouted = errors.New("the fault has moved")

func rerouted(visit context.Context) bool { return errors.Is(context.Cause(visit), errRerouted) }

// visit returns the node to use, and a context that ends with errRerouted when a move of the fault sends the
// client to another: the first of its itinerary that is not away. The caller calls leave.
func (r *route) visit(ctx context.Context) (node int, _ context.Context, leave func()) {
	if r.mover == nil {
		return r.order[r.at], ctx, func() {}
	}
	if now := r.mover.turn.Load(); now != r.turn {
		r.turn, r.at = now, r.first(now, 0)
	}
	ctx, cancel := context.WithCancelCause(ctx)
	go func(t *turn, at int) {
		for {
			select {
			case <-t.over:
			case <-ctx.Done():
				return
			}
			if t = r.mover.turn.Load(); r.first(t, 0) != at {
				cancel(errRerouted)
				return
			}
		}
	}(r.turn, r.at)
	return r.order[r.at], ctx, func() { cancel(nil) }
}

// first returns the first place of the itinerary from this one on whose node is not to be avoided.
func (r *route) first(t *turn, from int) int {
	for t != nil && slices.Contains(t.avoid, r.order[from%len(r.order)]) {
		from++
	}
	return from % len(r.order)
}

// moveOn follows a visit that was cut short. After a failure it pauses, and returns an error if ctx ends.
func (r *route) moveOn(ctx, visit context.Context) error {
	r.moves++
	if rerouted(visit) {
		return nil
	}
	r.at = r.first(r.turn, r.at+1)
	return pace.Sleep(ctx, movePause)
}
