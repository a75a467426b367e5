package generals

import (
	"container/heap"
	"fmt"
	"math/rand/v2"
	"slices"

	"abad/aba"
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

// How long messengers ride, in hours.
const (
	longestRide = 4
	// patience is how long a general waits for a messenger to return before he sends another one.
	patience = 5
)

// Letter is what a general writes at one time about one decision.
type Letter struct {
	Hour  int
	From  bft.ID
	To    []bft.ID
	Topic int // index in [Report.Topics]
	// Order is what the writer will do, or what the commander orders. Letters of the agreement have
	// Msgs instead.
	Order aba.Set
	Msgs  []aba.Msg
	Lie   bool
	Lost  []int // addressees whose messenger was captured
}

// messenger carries a letter to one general.
type messenger struct {
	hour int
	tie  uint64 // breaks ties between arrivals in the same hour
	to   bft.ID
	*Letter
}

// road is a heap of messengers on their way. The next one to arrive is first.
type road []messenger

func (r road) Len() int { return len(r) }
func (r road) Less(i, j int) bool {
	if r[i].hour != r[j].hour {
		return r[i].hour < r[j].hour
	}
	return r[i].tie < r[j].tie
}
func (r road) Swap(i, j int) { r[i], r[j] = r[j], r[i] }
func (r *road) Push(m any)   { *r = append(*r, m.(messenger)) }
func (r *road) Pop() any {
	last := (*r)[len(*r)-1]
	*r = (*r)[:len(*r)-1]
	return last
}

// send sends a letter, with one messenger per addressee.
func (w *war) send(l *Letter) {
	l.Hour = w.hour
	l.Lost = make([]int, len(l.To))
	for i, to := range l.To {
		hour := w.hour + 1
		if !l.Lie && !w.o.Even {
			hour += w.rand.IntN(longestRide)
		}
		for !l.Lie && w.rand.Float64() < w.o.Lost {
			hour += patience
			l.Lost[i]++
		}
		heap.Push(&w.road, messenger{hour, w.rand.Uint64(), to, l})
	}
	w.report.Letters = append(w.report.Letters, l)
}

// others returns all generals except one.
func (w *war) others(id bft.ID) []bft.ID {
	var list []bft.ID
	for other := range w.quorum.IDs() {
		if other != id {
			list = append(list, other)
		}
	}
	return list
}

// ride delivers letters until none are left, or there were too many.
func (w *war) ride() {
	for arrived := 0; len(w.road) > 0; arrived++ {
		if arrived == maxArrivals {
			w.report.CutOff = true
			return
		}
		m := heap.Pop(&w.road).(messenger)
		w.hour = m.hour
		if t := w.traitors[m.to]; t != nil {
			t.read(m.Letter)
		} else {
			w.loyal[m.to].read(m.Letter)
		}
	}
}

// Outcome is the result of a run for the loyal generals.
type Outcome int

// The outcomes.
const (
	Agreed    Outcome = iota // all do the same
	Disagreed                // some attack, some retreat
	Blocked                  // some wait for ever
)

// Outcome returns the result.
func (r *Report) Outcome() Outcome {
	if len(r.who(true)) > 0 && len(r.who(false)) > 0 {
		return Disagreed
	}
	if len(r.waiting()) > 0 {
		return Blocked
	}
	return Agreed
}

// Protected reports whether the protocol guarantees anything: n > 3t.
func (r *Report) Protected() bool { return r.Generals > 3*r.Traitors }

// Unanimous reports whether all loyal generals had the same order, and which one.
func (r *Report) Unanimous() (attack, all bool) {
	if slices.Contains(r.Orders, !r.Orders[0]) {
		return false, false
	}
	return r.Orders[0], true
}

// who returns the loyal generals who attack, or those who retreat.
func (r *Report) who(attack bool) []bft.ID {
	var list []bft.ID
	for id, a := range r.Actions {
		if a.Known && a.Attack == attack {
			list = append(list, bft.ID(id))
		}
	}
	return list
}

// waiting returns the loyal generals who never learn what to do.
func (r *Report) waiting() []bft.ID {
	var list []bft.ID
	for id, a := range r.Actions {
		if !a.Known {
			list = append(list, bft.ID(id))
		}
	}
	return list
}
