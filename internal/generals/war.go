package generals

import (
	"fmt"
	"math/rand/v2"

	"abad/bft"
	"abad/coin"
	"abad/coin/cointest"
)

// maxArrivals ends runs in which too many traitors keep the others busy for ever. Runs with n > 3t
// stay far below it.
const maxArrivals = 1 << 20

// Verdict is the decision of a loyal general on one topic.
type Verdict struct {
	Decided bool
	Attack  bool
	Hour    int
	Coins   int // common coins that he has seen
	Why     Why
}

// Action is what a loyal general does at the end.
type Action struct {
	Known  bool
	Attack bool
	Hour   int
	Count  int // with a threshold: how many generals he expects to attack
}

// Report describes a run.
type Report struct {
	Options
	Quorum   bft.Quorum
	Orders   []bool      // of each loyal general
	Topics   []string    // what the decisions are about
	Letters  []*Letter   // in the order of writing
	Verdicts [][]Verdict // by loyal general and topic
	Actions  []Action    // of each loyal general
	CutOff   bool        // the run was ended by maxArrivals
}

// war is a run in progress.
type war struct {
	o        Options
	quorum   bft.Quorum
	rand     *rand.Rand
	signers  []coin.Signer
	hour     int
	road     road
	loyal    []*general
	traitors map[bft.ID]*traitor
	report   *Report
}

// cluster is the cluster name that the coin signs.
var cluster = bft.Sum([]byte("abad/generals"))

const era = 1

// Play runs the options. [Options.Check] must accept them.
func Play(o Options) (*Report, error) {
	if err := o.Check(); err != nil {
		return nil, err
	}
	q, err := bft.NewQuorum(o.Generals)
	if err != nil {
		return nil, err
	}
	w := &war{
		o: o, quorum: q, rand: rand.New(rand.NewPCG(o.Seed, 0x67656e6572616c73)),
		signers:  cointest.Signers(o.Generals, q.Amplify(), o.Seed),
		traitors: map[bft.ID]*traitor{},
		report:   &Report{Options: o, Quorum: q, Orders: o.Draw(), Actions: make([]Action, o.loyal())},
	}
	w.name()
	for id := range q.IDs() {
		if !o.isLoyal(id) {
			w.traitors[id] = newTraitor(w, id)
			continue
		}
		g, err := newGeneral(w, id)
		if err != nil {
			return nil, err
		}
		w.loyal = append(w.loyal, g)
	}
	w.begin()
	w.ride()
	for _, g := range w.loyal {
		w.report.Verdicts = append(w.report.Verdicts, g.verdicts)
	}
	return w.report, nil
}

// name sets the topics.
func (w *war) name() {
	if !w.hasThreshold() {
		w.report.Topics = []string{"attack"}
		return
	}
	for id := range w.quorum.IDs() {
		w.report.Topics = append(w.report.Topics, fmt.Sprintf("general %d attacks", id+1))
	}
}

// hasThreshold reports whether there is a threshold, so that each general gets a decision.
func (w *war) hasThreshold() bool { return w.o.Threshold != Fraction{} }

// begin starts the run. Traitors write first, because they know what is coming.
func (w *war) begin() {
	for id := range w.quorum.IDs() {
		if t := w.traitors[id]; t != nil {
			t.begin()
		}
	}
	for id, g := range w.loyal {
		switch {
		case w.hasThreshold():
			g.announce(w.report.Orders[id])
		case w.o.Lie != Commander:
			g.vote(0, w.report.Orders[id])
		}
	}
}
