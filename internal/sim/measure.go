package sim

import (
	"fmt"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// Cost is what an epoch costs if every message takes equally long. The numbers are
// exact.
type Cost struct {
	Nodes, Down int
	Epochs      int     // that were measured
	Delays      int     // message delays from the submission until the last node has the block
	Messages    float64 // per epoch, between different nodes
	Frames      float64 // per epoch, also those that only have a position
	Syncs       float64 // per epoch and node, without those for certificates
	Bytes       float64 // per epoch, in frames
	Payload     float64 // how often a node is sent each batch of another node
}

// meter counts what is sent.
type meter struct {
	now []bft.Envelope[ledger.Msg] // the messages of the frame

	delays, messages, frames, bytes, syncs int
	payload                                int // number of batches sent
}

// frame ends a frame, which holds all messages that go to a peer at once, and begins the
// next one.
func (m *meter) frame() {
	if len(m.now) == 0 {
		return
	}
	m.frames++
	m.bytes += frameHead
	for _, e := range ledger.Gather(m.now) {
		m.messages++
		m.bytes += len(codec.Marshal(e.Msg.Encode())) // a byte string in the frame
	}
	m.now = m.now[:0]
}

// carriedOut counts the sync of a node's step, and the frames that have nothing but its position.
func (m *meter) carriedOut(n *node, out *replica.Ready) {
	if len(out.Blocks)+len(out.Journal)+len(out.Batches) > 0 {
		m.syncs++
	}
	for _, p := range n.peers {
		if p.up && out.Announce {
			m.frames, m.bytes = m.frames+1, m.bytes+frameHead
		}
	}
}

// frameHead is the size of a frame without its messages: its length, the head of the
// list, and the sender's position in two numbers (package net).
var frameHead = 4 + len(codec.Marshal([]any{1 << 10, 1 << 10, []any{}}))

func (m *meter) sent(w *world, p parcel) {
	m.now = append(m.now, bft.Envelope[ledger.Msg]{To: bft.Everyone, Msg: *w.msgs.at(p.ref)})
}

// measuredDelay is how long a message takes. It is so long that all other delays are
// negligible.
const measuredDelay = 10 * time.Second

// Measure runs a cluster for some epochs, with one batch in each from every node that
// is up. If nodes are down, the first K+1 epochs do not count, because the nodes that
// are down are not yet suspected.
func Measure(nodes, down, epochs int) (Cost, error) {
	w, err := quiet(nodes, down, measuredDelay)
	if err != nil {
		return Cost{}, err
	}
	w.build()
	w.start()
	for id := range w.nodes { // a node is down if its links are
		for _, n := range w.nodes {
			if n.liar != nil {
				w.disconnect(n.id, bft.ID(id))
			}
		}
	}
	if down > 0 {
		for range w.plan.window + 1 {
			if _, err := w.measureEpoch(); err != nil {
				return Cost{}, err
			}
		}
	}
	w.meter = new(meter)
	for range epochs {
		delays, err := w.measureEpoch()
		if err != nil {
			return Cost{}, err
		}
		w.meter.delays = max(w.meter.delays, delays)
	}
	return w.meter.cost(w, epochs), nil
}

// quiet returns a world without mishaps, in which every message takes as long as delay. The
// caller may change the plan before it builds the nodes.
func quiet(nodes, down int, delay time.Duration) (*world, error) {
	o := Options{Nodes: nodes, Faulty: down, Epochs: 1, Adversary: lockStep, Byzantine: []string{"silent"}, Eras: 1, Coin: CommonCoin}
	if err := o.Check(); err != nil {
		return nil, err
	}
	w := newWorld(o, new(letters))
	w.plan.steady(delay)
	w.plan.window, w.questions = 4, nil
	w.pool.leak, w.faults, w.durable = 0, faults{}, false
	return w, nil
}

func (m *meter) cost(w *world, epochs int) Cost {
	m.frame()
	up := w.n - w.plan.liarCount
	return Cost{
		Nodes: w.n, Down: w.plan.liarCount, Epochs: epochs, Delays: m.delays,
		Messages: float64(m.messages) / float64(epochs),
		Frames:   float64(m.frames) / float64(epochs),
		Syncs:    float64(m.syncs) / float64(epochs*up),
		Bytes:    float64(m.bytes) / float64(epochs),
		Payload:  float64(m.payload) / float64(epochs*up*(up-1)),
	}
}

// measureEpoch gives one batch to every node that is up, and waits until no events are
// left.
func (w *world) measureEpoch() (delays int, err error) {
	before, began := len(w.facts.log), w.time
	for _, n := range w.nodes {
		if n.correct() {
			w.submitAt(n)
		}
	}
	for {
		e, ok := w.pool.take(w.dice)
		if !ok {
			break
		}
		if w.meter != nil && !w.void(&e) && (e.kind == evPush || e.kind == evPull) {
			w.meter.payload++
		}
		height := w.nodes[e.to].disk.height()
		if w.deliver(e); w.nodes[e.to].disk.height() > height {
			delays = int((w.time - began + w.plan.hop()/2) / w.plan.hop())
		}
	}
	if w.concluded(); w.failure == nil && len(w.facts.log) != before+1 {
		return 0, fmt.Errorf("sim: %d blocks where one was to be measured", len(w.facts.log)-before)
	}
	if w.failure != nil {
		return 0, w.failure
	}
	return delays, nil
}

// What work takes on a processor. Frames matter most. With 16 nodes or more on two cores, one
// was measured at 90 to 200 µs. The other figures are estimates.
const (
	frameWork = 150 * time.Microsecond // a frame at both ends, with its acknowledgement
	batchWork = 20 * time.Microsecond
	voteWork  = time.Microsecond
	syncWork  = 100 * time.Microsecond
	signWork  = time.Millisecond
	wakeWork  = 10 * time.Microsecond
	loadedHop = 50 * time.Microsecond
)

// cores are the processors that all nodes of a run share. Work waits for the first one that
// is free.
type cores []time.Duration

// run takes a processor for an event, and returns when the event can begin.
func (c cores) run(at, work time.Duration) time.Duration {
	first := slices.Index(c, slices.Min(c))
	begin := max(at, c[first])
	c[first] = begin + work
	return begin
}

// cpuTime returns how long an event keeps a processor busy.
func (w *world) cpuTime(e *event) time.Duration {
	switch e.kind {
	case evMessage:
		votes := 1
		if e.set > 0 {
			votes += len(w.sets.refs[e.set])
		}
		return frameWork + time.Duration(votes)*voteWork
	case evPush:
		return batchWork // it is in the frame of its header
	case evSync:
		return syncWork
	case evCertifier:
		return signWork
	}
	return wakeWork
}

// Loaded is how a cluster does under load.
type Loaded struct {
	P50, P99 time.Duration // from the submission of a batch until its node has the block
	Done     int           // batches that got there
	Made     int
	Blocks   int
	Out      int // slots that are not in their block

	Frames float64 // for a block, by all nodes
	Syncs  float64 // for a block, by each node
}

// Load gives a cluster, whose nodes share some processors, batches at a steady rate. It
// shows how waits and the number of open epochs depend on each other. Time is simulated, so
// the result is exact and does not depend on the machine. The restless nodes are faulty: they open
// epochs without a rest.
func Load(nodes, processors, rate int, span time.Duration, restless ...bft.ID) (Loaded, error) {
	w, err := quiet(nodes, 0, loadedHop)
	if err != nil {
		return Loaded{}, err
	}
	p := w.plan
	p.window = ledger.DefaultEpochs
	for i := range p.trips {
		p.trips[i] = replica.Trip{Least: 2 * loadedHop, Usual: 2 * loadedHop}
	}
	w.build()
	w.start()
	w.cores, w.meter = make(cores, processors), new(meter)
	var out Loaded
	var made, took []time.Duration
	every := time.Second / time.Duration(rate)
	for w.failure == nil {
		next := time.Duration(len(made)) * every
		if next < span && (len(w.pool.queue) == 0 || w.pool.queue[0].at >= next) {
			w.time = max(w.time, next)
			w.submitAt(w.nodes[len(made)%nodes])
			made = append(made, next)
			continue
		}
		e, some := w.pool.take(w.dice)
		if !some || w.time > 2*span {
			break
		}
		n := w.nodes[e.to]
		before := n.disk.height()
		w.deliver(e)
		if slices.Contains(restless, n.id) {
			_ = n.r.Input(n.now(), ledger.MayOpen{})
		}
		for _, c := range n.disk.blocks[before:] {
			for _, b := range c.Block.Batches {
				if number := w.numbers[b.Digest]; w.batches[number].author == n.id {
					took = append(took, w.time-made[number])
				}
			}
			if n.id == 0 {
				out.Blocks++
				out.Out += nodes - len(c.Block.Header.Accepted)
			}
		}
	}
	if w.failure != nil {
		return Loaded{}, w.failure
	}
	out.Made, out.Done = len(made), len(took)
	cost := w.meter.cost(w, max(1, out.Blocks))
	out.Frames, out.Syncs = cost.Frames, cost.Syncs
	if slices.Sort(took); len(took) > 0 {
		out.P50, out.P99 = took[len(took)/2], took[len(took)*99/100]
	}
	return out, nil
}
