package sim

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"abad/bft"
)

// Drawn is a number that the seed decides.
const Drawn = -1

// Kinds of coins for a cluster.
const (
	CommonCoin = "common" // the protocol's
	LocalCoin  = "local"  // each node tosses its own: agreement is lost
	NoCoin     = "none"   // always 0: the adversary can keep the cluster undecided
)

// Mixed lets the seed choose the adversary.
const Mixed = "mixed"

// Options says what to run. [Defaults] leaves everything to the seed.
type Options struct {
	Seed      uint64
	Nodes     int      // 1 to 256, or Drawn: 4 in most seeds, up to 16
	Faulty    int      // at most (Nodes-1)/3, or Drawn
	Epochs    int      // blocks before the clients stop, or Drawn: 10 for 4 nodes, fewer for more
	Adversary string   // one of [Adversaries], or Mixed
	Byzantine []string // of [Behaviours], for all faulty nodes; if empty, the seed draws one to three for each
	Eras      int      // how many follow each other, each with other members and a new key; 0: one in most seeds
	Coin      string   // CommonCoin, LocalCoin or NoCoin
	Steps     int      // limit for the events of the safety phase; 0: enough for the epochs
	Trace     io.Writer
}

// Defaults returns options that leave everything to the seed.
func Defaults(seed uint64) Options {
	return Options{Seed: seed, Nodes: Drawn, Faulty: Drawn, Epochs: Drawn, Adversary: Mixed, Coin: CommonCoin}
}

// maxEras limits a run that is asked for. Drawn ones have few.
const maxEras = 1000

// ErrOptions marks options that cannot work.
var ErrOptions = errors.New("sim: impossible options")

// Check returns an [ErrOptions] if o cannot work.
func (o Options) Check() error {
	if o.Nodes != Drawn && (o.Nodes < 1 || o.Nodes > bft.MaxNodes) {
		return fmt.Errorf("%w: %d nodes, but a membership has 1 to %d", ErrOptions, o.Nodes, bft.MaxNodes)
	}
	if o.Faulty < Drawn {
		return fmt.Errorf("%w: %d faulty nodes", ErrOptions, o.Faulty)
	}
	if o.Faulty > 0 && o.Nodes != Drawn && 3*o.Faulty >= o.Nodes {
		return fmt.Errorf("%w: %d faulty of %d nodes: agreement needs n >= 3f+1, for two quorums of n-f must share a correct node; that is %d nodes or more for %d faulty ones",
			ErrOptions, o.Faulty, o.Nodes, 3*o.Faulty+1, o.Faulty)
	}
	if o.Faulty > (bft.MaxNodes-1)/3 {
		return fmt.Errorf("%w: %d faulty nodes, but a cluster of %d nodes tolerates %d", ErrOptions, o.Faulty, bft.MaxNodes, (bft.MaxNodes-1)/3)
	}
	if o.Epochs != Drawn && o.Epochs < 1 || o.Steps < 0 || o.Eras < 0 || o.Eras > maxEras {
		return fmt.Errorf("%w: %d epochs in %d steps and %d eras", ErrOptions, o.Epochs, o.Steps, o.Eras)
	}
	if err := known("adversary", o.Adversary, append(Adversaries(), Mixed)); err != nil {
		return err
	}
	if o.Adversary == outage && o.Eras > 1 {
		return fmt.Errorf("%w: the adversary %s runs one era, not %d", ErrOptions, outage, o.Eras)
	}
	for _, name := range o.Byzantine {
		if err := known("Byzantine behavior", name, Behaviours()); err != nil {
			return err
		}
	}
	return known("coin", o.Coin, []string{CommonCoin, LocalCoin, NoCoin})
}

func known(what, name string, names []string) error {
	if slices.Contains(names, name) {
		return nil
	}
	return fmt.Errorf("%w: unknown %s %q: there are %s", ErrOptions, what, name, strings.Join(names, ", "))
}

// Command returns the command line for exactly this run.
func (o Options) Command() string {
	args := []string{"abad sim", fmt.Sprintf("--seed %d", o.Seed)}
	add := func(given bool, format string, value any) {
		if given {
			args = append(args, fmt.Sprintf(format, value))
		}
	}
	add(o.Nodes != Drawn, "--nodes %d", o.Nodes)
	add(o.Faulty != Drawn, "--faulty %d", o.Faulty)
	add(o.Epochs != Drawn, "--epochs %d", o.Epochs)
	add(o.Adversary != Mixed, "--adversary %s", o.Adversary)
	add(len(o.Byzantine) > 0, "--byzantine %s", strings.Join(o.Byzantine, ","))
	add(o.Eras != 0, "--eras %d", o.Eras)
	add(o.Coin != CommonCoin, "--coin %s", o.Coin)
	add(o.Steps != 0, "--steps %d", o.Steps)
	return strings.Join(args, " ")
}

// Plan describes what the seed draws, without running it. The options must pass [Options.Check].
func (o Options) Plan() string { return draw(o, newDice(o.Seed)).String() }

// Named is the name of an option, and what it means.
type Named struct{ Name, Says string }

// DescribeAdversaries returns all adversaries.
func DescribeAdversaries() []Named {
	list := make([]Named, len(schedulers))
	for i, s := range schedulers {
		list[i] = Named{s.name, s.says}
	}
	return list
}

// DescribeBehaviours returns all ways to be faulty.
func DescribeBehaviours() []Named {
	list := make([]Named, len(behaviours))
	for i, b := range behaviours {
		list[i] = Named{b.name, b.says}
	}
	return list
}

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
	Steps     int
	Messages  int // between nodes
	Blocks    uint64
	Values    int
	Epochs    int // opened by a correct node
	Crashes   int
	Lost      int // disks
	Blames    int // faults of faulty nodes that correct nodes found
	Joined    int // new members that have begun
	Away      int // times that a member has missed a whole era
	Openings  int // of sealed values, that correct nodes have stored
	Inherited int // those of them that only a peer could give, because the key had changed
	Outcomes  int // that correct nodes have read in the log
	GivenUp   int // blocks that reopenings have dropped
	Adopted   int // blocks that nodes took from peers, with a certificate
	Ahead     int // epochs that nodes opened more than K after their last block
	Nothings  int // echoes of nothing by correct nodes
	Passes    int // of correct nodes
	Coins     int // random rounds in which a correct node sent its share
	Rounds    int // the highest round of any agreement
	Outages   int // partitions with all epochs open
	Healing   int // the most message delays from the end of one until the next receipt
	Backlog   int // the same until the last value of the partition has its receipt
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
	if w.plan.adversary == outage {
		w.outages()
	} else {
		w.submit()
		w.safety()
	}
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
		w.stall()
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
		if w.disturb(true) || w.waitLong() {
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
		if !ok && (w.waitLong() || w.askResults() || w.submitLast()) {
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
	w.connectAll()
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

// Total is the sum of many runs.
type Total struct {
	Seeds uint64 // number of runs
	Stats
	Failed *Result // the failure with the lowest seed
}

func (t *Total) add(r Result) {
	t.Seeds++
	t.Steps += r.Steps
	t.Messages += r.Messages
	t.Blocks += r.Blocks
	t.Values += r.Values
	t.Epochs += r.Epochs
	t.Crashes += r.Crashes
	t.Lost += r.Lost
	t.Joined += r.Joined
	t.Away += r.Away
	t.Openings += r.Openings
	t.Inherited += r.Inherited
	t.Outcomes += r.Outcomes
	t.GivenUp += r.GivenUp
	t.Blames += r.Blames
	t.Adopted += r.Adopted
	t.Ahead += r.Ahead
	t.Nothings += r.Nothings
	t.Passes += r.Passes
	t.Coins += r.Coins
	t.Rounds = max(t.Rounds, r.Rounds)
	t.Outages += r.Outages
	t.Healing = max(t.Healing, r.Healing)
	t.Backlog = max(t.Backlog, r.Backlog)
	if r.Failure != nil && (t.Failed == nil || r.Options.Seed < t.Failed.Options.Seed) {
		t.Failed = &r
	}
}

// Many runs count seeds, starting with o.Seed, on jobs goroutines. It stops early when
// ctx ends or a run fails. Seeds are handed out in order, so it always finds the lowest
// seed that fails. It calls done after each run, one call at a time.
func Many(ctx context.Context, o Options, count uint64, jobs int, done func()) (Total, error) {
	if err := o.Check(); err != nil {
		return Total{}, err
	}
	m := &many{ctx: ctx, next: o, left: count, done: done}
	var workers sync.WaitGroup
	for range jobs {
		workers.Go(m.work)
	}
	ended := make(chan struct{})
	go func() { workers.Wait(); close(ended) }()
	select {
	case <-ended:
	case <-ctx.Done():
		if errors.Is(ctx.Err(), context.DeadlineExceeded) {
			<-ended
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.total, m.err
}

type many struct {
	ctx  context.Context
	done func()

	mu    sync.Mutex
	next  Options
	left  uint64
	total Total
	err   error
}

func (m *many) work() {
	var runner Runner
	for {
		o, ok := m.nextRun()
		if !ok {
			return
		}
		r, err := runner.Run(o)
		m.mu.Lock()
		if errors.Is(m.ctx.Err(), context.Canceled) {
			m.mu.Unlock()
			return // Many has returned
		}
		if err != nil {
			m.err = err
		} else {
			m.total.add(r)
			m.done()
		}
		m.mu.Unlock()
	}
}

func (m *many) nextRun() (Options, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.left == 0 || m.err != nil || m.total.Failed != nil || m.ctx.Err() != nil {
		return Options{}, false
	}
	o := m.next
	m.left--
	m.next.Seed++
	return o, true
}

func must[T any](v T, err error) T {
	if err != nil {
		panic("sim: internal error: " + err.Error())
	}
	return v
}
