package sim

import (
	"errors"
	"fmt"
	"runtime/debug"

	"abad/bft"
)

// Result is the outcome of a run.
type Result struct {
	Options Options
	Plan    string
	Digest  uint64 // of the trace; equal runs have equal digests
	Failure *Failure
	Stats
}

// Stats counts what happened in a run.
type Stats struct {
	Steps    int
	Messages int // between nodes
	Blocks   uint64
	Values   int
	Epochs   int // opened by a correct node
	Crashes  int
	Lost     int // disks
	Blames   int // faults of faulty nodes that correct nodes found
	Joined   int // new members that have begun
	Away     int // times that a member has missed a whole era
	Adopted  int // blocks that nodes took from peers, with a certificate
	Coins    int // random rounds in which a correct node sent its share
	Rounds   int // the highest round of any agreement
}

// Run runs one seed. An error is about the options. What went wrong in the run is in
// the result.
func Run(o Options) (Result, error) { return new(Runner).Run(o) }

// Runner runs one seed after another, and reuses memory between them. The zero value is
// ready to use. It is not safe for concurrent use.
type Runner struct{ msgs letters }

// Run runs one seed.
func (r *Runner) Run(o Options) (Result, error) {
	if err := o.Check(); err != nil {
		return Result{}, err
	}
	r.msgs.reset()
	w := newWorld(o, &r.msgs)
	if w.run(); w.broken != nil {
		return Result{}, w.broken
	}
	if w.tracer != nil {
		if err := w.tracer.close(); err != nil {
			return Result{}, fmt.Errorf("trace: %w", err)
		}
	}
	w.stats.Steps, w.stats.Values = w.step, len(w.facts.values)
	w.stats.Blocks = uint64(len(w.facts.log))
	return Result{Options: o, Plan: w.plan.String() + w.sizes(), Digest: w.digest, Failure: w.failure, Stats: w.stats}, nil
}

// run runs both phases and then checks the outcome.
func (w *world) run() {
	defer w.caught()
	w.start()
	w.submit()
	w.safety()
	if w.failure == nil {
		w.liveness()
	}
	if w.failure == nil {
		w.concluded()
	}
}

// ErrInternal marks a bug in the simulator itself.
var ErrInternal = errors.New("sim: internal error")

// caught turns a panic into a failure if a correct node caused it, because no message
// may crash a correct node. Any other panic is a bug of the simulator.
func (w *world) caught() {
	cause := recover()
	if cause == nil {
		return
	}
	if w.inside == nil {
		w.broken = fmt.Errorf("%w: %v\n%s", ErrInternal, cause, debug.Stack())
		return
	}
	if w.inside.correct() {
		w.fail(Safety, "a node falls over", "node %d: %v", w.inside.id, cause)
	}
}

// safety is the phase in which the adversary does its worst.
func (w *world) safety() {
	for w.failure == nil && w.step < w.plan.steps {
		w.disturb(false)
		w.sched.turn()
		if w.client.next <= w.step && w.client.tallest < uint64(w.plan.epochs) {
			w.client.next = w.step + w.dice.below(2*w.epochEvents())
			for range 1 + w.dice.below(w.plan.burst) {
				w.submit()
			}
			w.vote()
		}
		e, ok := w.pool.take(w.dice)
		if ok {
			w.deliver(e)
			continue
		}
		if w.disturb(true) {
			continue
		}
		if w.client.tallest >= uint64(w.plan.epochs) || w.client.stalls > 3*w.plan.epochs {
			return
		}
		w.client.stalls++
		w.submit()
	}
}

// liveness is the phase in which the adversary gives in. All nodes and links are up,
// and events come in order or at random. So the events must run out. Then clients submit
// values once more, because whatever has happened, the cluster must go on.
func (w *world) liveness() {
	w.remark("the adversary relents")
	w.relent()
	budget := w.step + w.pool.size*4 + (w.plan.epochs+16+w.plan.eras*2*w.plan.window)*w.epochEvents()*4
	for w.failure == nil {
		e, ok := w.pool.take(w.dice)
		if !ok && (w.askResults() || w.submitLast()) {
			continue
		}
		if !ok {
			return
		}
		if w.deliver(e); w.step > budget {
			w.fail(Liveness, "the cluster comes to rest", "%d events after the adversary relented there are still %d", 4*(w.plan.epochs+16)*w.epochEvents(), w.pool.size)
		}
	}
}

func (w *world) relent() {
	w.faults, w.relented = faults{}, true
	w.plan.lost, w.plan.twice = 0, 0
	w.setClocks()
	w.sched = newScheduler(w, fair)
	w.pool.fifo, w.pool.leak, w.pool.timed = w.dice.flip(), 0, false
	w.pool.sort(w.sched.lane)
	for _, n := range w.nodes {
		if n.liar != nil && n.liar.quits {
			n.liar.mute = true // otherwise it would keep helping the others
		}
		n.restart()
	}
	for a := range w.n {
		for b := range a {
			w.connect(bft.ID(a), bft.ID(b))
		}
	}
	for _, n := range w.nodes {
		n.offer()
		if w.plan.eras > 1 {
			n.step() // which may want the next era now
		}
	}
	w.voteAll()
}

// remark adds a note to the trace, for what no event says.
func (w *world) remark(format string, args ...any) {
	if w.tracer != nil {
		w.tracer.remark(format, args...)
	}
}
