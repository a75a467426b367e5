package flp

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"abad/aba"
	"abad/bft"
	"abad/coin"
)

// Config describes a run.
type Config struct {
	Nodes     int // n = 3f+1
	Liars     int // t <= f
	Coin      Coin
	Seed      uint64 // of the coins
	MaxRounds int    // number of rounds after which an undecided run is cut off
}

// Result is the result of a run.
type Result struct {
	Decided bool // false if the run was cut off
	Value   bool
	Rounds  int // number of rounds begun before the first decision or the cut
	Random  int // number of those with a coin
	Faults  int // evidence that correct nodes found against the liars
}

// Errors of a run. Each of them means that the protocol is wrong.
var (
	ErrDisagree = errors.New("flp: correct nodes decided differently")
	ErrStuck    = errors.New("flp: everything is delivered and not everybody has decided")
)

// Failure is a run with an error.
type Failure struct {
	Config Config
	Err    error // wraps ErrDisagree or ErrStuck
}

func (f *Failure) Error() string {
	return fmt.Sprintf("%v coin, n = %d, seed %d: %v", f.Config.Coin, f.Config.Nodes, f.Config.Seed, f.Err)
}

func (f *Failure) Unwrap() error { return f.Err }

// Run runs one run to its end. Equal configurations give equal results.
func Run(cfg Config) (Result, error) { return run(context.Background(), cfg, true) }

// run is Run, until ctx ends. Without guard, the nodes take their local coins for a common one.
func run(ctx context.Context, cfg Config, guard bool) (Result, error) {
	w, err := newWorld(cfg, guard)
	if err != nil {
		return Result{}, err
	}
	if err := w.input(); err != nil {
		return Result{}, fmt.Errorf("flp: internal error: %w", err)
	}
	r := uint32(0)
	for ; int(r) < cfg.MaxRounds && w.open(r); r++ {
		if ctx.Err() != nil {
			return Result{}, ctx.Err()
		}
		w.play(r)
	}
	res := Result{Rounds: int(r), Faults: w.faults}
	if !w.open(r) {
		w.relent()
		res.Decided, res.Rounds = true, w.rounds
	}
	res.Random = res.Rounds / 4
	res.Value, err = w.verdict(res.Decided)
	return res, err
}

// relent delivers everything. The liars send nothing more.
func (w *world) relent() {
	w.sweep(w.everybody(), func(aba.Msg) bool { return true })
}

// verdict returns the common decision of all correct nodes.
func (w *world) verdict(all bool) (bool, error) {
	union := aba.None
	for _, d := range w.decided {
		union |= d
	}
	if union == aba.Both {
		return false, fmt.Errorf("%w: %v", ErrDisagree, w.decided)
	}
	for i, d := range w.decided {
		if all && (d == aba.None || !w.nodes[i].Done()) {
			return false, fmt.Errorf("%w: node %d", ErrStuck, i)
		}
	}
	v, _ := union.Single()
	return v, nil
}

// Standoff returns the correct nodes as the adversary leaves them after a number of
// rounds. Each of them has sent BVAL for the next round with its estimate, and has not
// heard the BVAL of any other node. The search of package exhaust starts there.
func Standoff(cfg Config, rounds uint32) ([]*aba.Machine, []bool, error) {
	w, err := newWorld(cfg, true)
	if err != nil {
		return nil, nil, err
	}
	if err := w.input(); err != nil {
		return nil, nil, fmt.Errorf("flp: internal error: %w", err)
	}
	for r := uint32(0); r < rounds && w.open(r); r++ {
		w.play(r)
	}
	if !w.open(rounds) {
		return nil, nil, fmt.Errorf("flp: the game ends before round %d", rounds)
	}
	return w.nodes, w.est, nil
}

// bias is the b of the schedule [b, 1-b, b, RANDOM].
const bias = true

type packet struct {
	from bft.ID
	msg  aba.Msg
}

// world is one cluster. It has the correct nodes 0 to n-t-1, the liars after them, and
// all messages on their way.
type world struct {
	quorum  bft.Quorum
	name    func(round uint32) []byte
	coin    Coin
	nodes   []*aba.Machine
	liars   []coin.Signer // the signers for the liars' shares
	inbox   [][]packet    // messages on their way, by recipient, in the order of sending
	began   []uint32      // the last round in which a node voted
	est     []bool        // the value of its first BVAL in that round
	decided []aba.Set
	rounds  int // begun by the fastest node before the first decision; 0 until then
	faults  int // found by correct nodes
}

func newWorld(cfg Config, guard bool) (*world, error) {
	q, err := bft.NewQuorum(cfg.Nodes)
	if err != nil {
		return nil, err
	}
	if cfg.Nodes < 4 || cfg.Nodes != 3*q.Faulty()+1 {
		return nil, fmt.Errorf("the adversary plays against 3f+1 nodes (4, 7, 10, ...), not %d", cfg.Nodes)
	}
	if cfg.Liars < 0 || cfg.Liars > q.Faulty() {
		return nil, fmt.Errorf("%d nodes tolerate at most %d faulty ones, not %d", cfg.Nodes, q.Faulty(), cfg.Liars)
	}
	correct := cfg.Nodes - cfg.Liars
	signers := cfg.Coin.signers(q, cfg.Seed)
	w := &world{
		quorum: q, coin: cfg.Coin, liars: signers[correct:],
		name:  func(round uint32) []byte { return CoinName(cfg.Nodes, cfg.Seed, round) },
		nodes: make([]*aba.Machine, correct), inbox: make([][]packet, correct),
		began: make([]uint32, correct), est: make([]bool, correct), decided: make([]aba.Set, correct),
	}
	for i := range w.nodes {
		conf := aba.Config{Quorum: q, Signer: signers[i], CoinName: w.name, Bias: bias}
		if cfg.Coin == Local && guard {
			conf.Toss = func(round uint32) bool { return coin.Bit(signers[i].Sign(w.name(round))) }
		}
		w.nodes[i] = aba.New(conf)
	}
	return w, nil
}

// CoinName returns the text that the coin of a round signs.
func CoinName(nodes int, seed uint64, round uint32) []byte {
	return fmt.Appendf(nil, "flp/%d/%d/%d", nodes, seed, round)
}

// input gives 1 to every second node, and 0 to the others.
func (w *world) input() error {
	for i, node := range w.nodes {
		v := i%2 == 1
		w.est[i] = v
		step, err := node.Input(v)
		if err != nil {
			return err
		}
		w.step(bft.ID(i), step)
	}
	return nil
}

// step sends what a node says. The node hears itself at once.
func (w *world) step(at bft.ID, step aba.Step) {
	w.faults += len(step.Faults)
	for _, out := range step.Out {
		w.decided[at] |= aba.Of(out.Value)
		if w.rounds == 0 {
			w.rounds = int(slices.Max(w.began)) + 1
		}
	}
	for _, e := range step.Send {
		if e.Msg.Kind == aba.BVal && e.Msg.Round > w.began[at] {
			w.began[at] = e.Msg.Round
			w.est[at], _ = e.Msg.Values.Single()
		}
		for to := range w.nodes {
			if bft.ID(to) != at {
				w.inbox[to] = append(w.inbox[to], packet{at, e.Msg})
			}
		}
	}
	for _, e := range step.Send {
		w.step(at, w.nodes[at].Handle(at, e.Msg))
	}
}

// lie sends the same message from every liar to one node.
func (w *world) lie(to bft.ID, msg aba.Msg) {
	for i, signer := range w.liars {
		if msg.Kind == aba.Share {
			msg.Share = signer.Sign(w.name(msg.Round))
		}
		w.inbox[to] = append(w.inbox[to], packet{bft.ID(len(w.nodes) + i), msg})
	}
}

// deliver delivers the wanted messages that are on their way to a node, and reports
// whether there were any. They cause only messages to other nodes, so one pass is
// enough.
func (w *world) deliver(to bft.ID, wanted func(aba.Msg) bool) (any bool) {
	kept := w.inbox[to][:0]
	for _, p := range w.inbox[to] {
		if !wanted(p.msg) {
			kept = append(kept, p)
			continue
		}
		any = true
		w.step(to, w.nodes[to].Handle(p.from, p.msg))
	}
	w.inbox[to] = kept
	return any
}

// sweep delivers the wanted messages to all nodes of a group until none is left.
func (w *world) sweep(group []bft.ID, wanted func(aba.Msg) bool) {
	for again := true; again; {
		again = false
		for _, to := range group {
			again = w.deliver(to, wanted) || again
		}
	}
}

func (w *world) everybody() []bft.ID {
	ids := make([]bft.ID, len(w.nodes))
	for i := range ids {
		ids[i] = bft.ID(i)
	}
	return ids
}
