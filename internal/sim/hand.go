package sim

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// Hand is a run in which the caller is the adversary. Nothing crosses a link to a correct node until the
// caller lets it. All else happens at once: disks write, timers fire, nodes fetch what they lack over links
// that are up, and faulty nodes hear everything. The checkers look at every step, as in other runs.
//
// The caller checks what it asks for: nodes exist, and are up or down as a method needs them.
type Hand struct {
	w    *world
	flaw Flaw
	book *book

	frames  []*Frame
	made    int      // number of frames ever made
	sent    []event  // what is on the links and in no frame yet
	waiting []event  // what waits for a clock or a disk
	stopped []bool   // by node: its clock
	planted []func() // what a flaw does once the node's event is over

	traitors
	values   map[string]batch.Name
	names    map[batch.Name]string
	versions map[slotOf][]string // the headers of each slot, as in [Record].Value
	news     []News
}

// Setup describes the cluster of a [Hand].
type Setup struct {
	Nodes int
	Seed  uint64
	Flaw  Flaw
	// Answers are the words for 0 and 1 in a one-shot decision. If they are empty, there is none.
	Answers [2]string
}

// Frame is what travels together on a link. A vote of a one-shot decision travels alone.
type Frame struct {
	ID, From, To int
	Held         bool     // [Hand.Step] leaves it where it is
	Carries      []Record // the Text of a push is its value
	events       []event
}

// News is something that a correct node has done.
type News struct {
	Record
	Blames bool   // it has proof that node From lies, see Text; otherwise it has sent the message
	Why    string // it has sent it
}

type slotOf struct {
	epoch uint64
	slot  int
}

const (
	// handDelay is how long a message takes in [Hand.Step].
	handDelay = 10 * time.Millisecond
	// handEpochs is the length of the run for what a behaviour may invent.
	handEpochs = 4
	// maxSettle is far more events than can follow from one move.
	maxSettle = 1 << 20
)

// NewHand starts a cluster of 1 to [bft.MaxNodes] correct nodes.
func NewHand(s Setup) *Hand {
	q := must(bft.NewQuorum(s.Nodes))
	p := &plan{
		quorum: q, window: ledger.DefaultEpochs, epochs: handEpochs, eras: 1, rules: bft.NewestRules, adversary: fair, coin: CommonCoin,
		liars: make([][]string, s.Nodes), skews: make([]int, s.Nodes), trips: make([]replica.Trip, s.Nodes),
	}
	for id := range s.Nodes {
		p.faces = append(p.faces, id%2 == 0)
	}
	if s.Answers[0] != "" {
		p.questions, p.rules = 1, 1 // so the outcome needs no block, and only the binary agreement is in play
	}
	w := worldOf(p, Options{Seed: s.Seed}, newDice(s.Seed), new(letters))
	h := &Hand{
		w: w, flaw: s.Flaw, book: newBook(q), stopped: make([]bool, s.Nodes), traitors: newTraitors(s.Nodes),
		values: map[string]batch.Name{}, names: map[batch.Name]string{}, versions: map[slotOf][]string{},
	}
	if h.book.answers = s.Answers; s.Flaw == FewEchoes {
		h.book.echo--
	}
	w.tracer, w.durable, w.pool.fifo = &tracer{w: w, keep: h.keep}, true, true
	w.cuts = map[link]bool{}
	h.act(w.start)
	return h
}

// keep takes the records of the trace.
func (h *Hand) keep(r Record) {
	switch r.Do {
	case doBlames:
		h.news = append(h.news, News{Record: r, Blames: true})
	case doSays:
		h.news = append(h.news, News{Record: r, Why: h.why(r)})
		fallthrough
	case doHears:
		h.book.record(r)
		h.noteVersion(r)
		h.plant(r)
	}
}

// act does something, and all that follows without a message.
func (h *Hand) act(do func()) {
	if h.Stopped() != nil {
		return
	}
	defer h.w.caught()
	do()
	for events := 0; h.next(); events++ {
		if events > maxSettle {
			panic("the nodes do not come to rest between two moves")
		}
	}
	h.pack()
}

// next takes one event out of the pool, and reports whether more can follow.
func (h *Hand) next() bool {
	if len(h.planted) > 0 {
		do := h.planted[0]
		h.planted = h.planted[1:]
		do()
		return true
	}
	e, ok := h.w.pool.take(h.w.dice)
	if !ok {
		return h.flatter()
	}
	from, to := h.w.nodes[e.from], h.w.nodes[e.to]
	switch {
	case e.kind == evWake && h.stopped[e.to], e.kind == evFollow && to.writing:
		h.waiting = append(h.waiting, e)
	case from != to && !from.correct() && h.manners[e.from][e.to] != Honest:
		from.peers[e.to].noted = false
	case from == to || !to.correct():
		h.w.deliver(e)
	default:
		h.sent = append(h.sent, e)
	}
	return true
}

// pack makes frames of what was sent, and removes those of links that have ended.
func (h *Hand) pack() {
	old := len(h.frames)
	for _, e := range h.sent {
		i := slices.IndexFunc(h.frames[old:], func(f *Frame) bool { return f.From == int(e.from) && f.To == int(e.to) && f.events[0].gen == e.gen })
		if i < 0 || e.kind == evDecision {
			h.newFrame(e)
		} else {
			h.load(h.frames[old+i], e)
		}
	}
	h.sent = h.sent[:0]
	h.frames = slices.DeleteFunc(h.frames, func(f *Frame) bool { return h.w.void(&f.events[0]) })
}

func (h *Hand) newFrame(events ...event) *Frame {
	h.made++
	f := &Frame{ID: h.made, From: int(events[0].from), To: int(events[0].to)}
	for _, e := range events {
		h.load(f, e)
	}
	h.frames = append(h.frames, f)
	return f
}

func (h *Hand) load(f *Frame, e event) {
	var msgs []*ledger.Msg
	if e.kind == evMessage {
		msgs = h.w.arrived(&e)
	}
	for _, r := range h.w.carried(&e, msgs) {
		if h.noteVersion(r); e.kind == evPush {
			r.Text = h.names[h.w.batches[e.ref].values[0]]
		}
		f.Carries = append(f.Carries, r)
	}
	f.events = append(f.events, e)
}

// Deliver lets frames arrive, in this order.
func (h *Hand) Deliver(frames ...*Frame) { h.act(func() { h.deliver(frames) }) }

func (h *Hand) deliver(frames []*Frame) {
	for _, f := range frames {
		for _, e := range f.events {
			h.w.deliver(e)
		}
		f.events = nil
	}
	h.frames = slices.DeleteFunc(h.frames, func(f *Frame) bool { return f.events == nil })
}

// Repeat puts a copy of a frame on its link.
func (h *Hand) Repeat(f *Frame) { h.newFrame(f.events...) }

// Step lets the time of one message pass. Without an adversary, all frames arrive that are not held. One of
// [HandAdversaries] lets some of those arrive that it delays least.
func (h *Hand) Step(adversary string) {
	h.act(func() {
		h.w.time += handDelay
		for id, n := range h.w.nodes {
			if h.stopped[id] {
				n.ahead -= handDelay
			}
		}
		frames := slices.DeleteFunc(h.Frames(), func(f *Frame) bool { return f.Held })
		if adversary != "" && len(frames) > 0 {
			frames = h.choose(adversary, frames)
		}
		h.deliver(frames)
		if h.w.relented && len(frames) == 0 {
			h.w.askResults()
		}
	})
}

// HandAdversaries returns the adversaries that work on whole frames.
func HandAdversaries() []Named {
	return slices.DeleteFunc(DescribeAdversaries(), func(a Named) bool {
		return !slices.Contains([]string{randomOrder, swarm, victim, partition}, a.Name)
	})
}

func (h *Hand) choose(adversary string, frames []*Frame) []*Frame {
	w := h.w
	if w.sched.name != adversary {
		w.sched = newScheduler(w, adversary)
	}
	w.sched.turn()
	var byLane [lanes][]*Frame
	for _, f := range frames {
		lane := w.sched.lane(&f.events[0])
		byLane[lane] = append(byLane[lane], f)
	}
	first := byLane[slices.IndexFunc(byLane[:], func(list []*Frame) bool { return len(list) > 0 })]
	shuffle(w.dice, first)
	return first[:(len(first)+1)/2]
}

// Frames returns what is under way, oldest first.
func (h *Hand) Frames() []*Frame { return slices.Clone(h.frames) }

// News returns what has happened since the last call.
func (h *Hand) News() (list []News) {
	list, h.news = h.news, nil
	return list
}

// Relent ends the adversary's part: links and nodes come back, clocks and disks run, no frame is held, and
// faulty nodes fall silent.
func (h *Hand) Relent() {
	h.act(func() {
		for id, n := range h.w.nodes {
			h.setClock(id, false)
			h.setDisk(id, false)
			if n.liar != nil {
				n.liar.quits = true
				clear(h.manners[id])
			}
		}
		for _, f := range h.frames {
			f.Held = false
		}
		h.w.relent()
		h.w.pool.fifo = true
	})
}

// Conclude checks what must hold in the end. It is for a cluster that has come to rest after [Hand.Relent].
func (h *Hand) Conclude() { h.act(h.w.concluded) }

// Failure returns the first property that did not hold, or nil.
func (h *Hand) Failure() *Failure { return h.w.failure }

// ErrFallen says that a replica has panicked.
var ErrFallen = errors.New("a node has fallen over")

// Stopped returns why the run cannot go on, [ErrFallen] or [ErrInternal], or nil.
func (h *Hand) Stopped() error {
	if h.w.inside != nil {
		return fmt.Errorf("%w: node %d", ErrFallen, h.w.inside.id)
	}
	return h.w.broken
}

// Digest is equal for equal runs.
func (h *Hand) Digest() uint64 { return mix(h.w.digest ^ uint64(h.made)) }
