package sim

import (
	"slices"
	"time"

	"abad/bft"
	"abad/internal/replica"
	"abad/ledger"
)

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
	first := 0
	for i := range c {
		if c[i] < c[first] {
			first = i
		}
	}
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
	w.cores = make(cores, processors)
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
	if slices.Sort(took); len(took) > 0 {
		out.P50, out.P99 = took[len(took)/2], took[len(took)*99/100]
	}
	return out, nil
}
