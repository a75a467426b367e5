package sim

import (
	"container/heap"
	"slices"
	"time"

	"abad/bft"
	"abad/ledger"
)

// kind is the type of an event.
type kind uint8

const (
	evMessage   kind = iota // a protocol message; ref is its index in world.msgs
	evBytes                 // bytes from a faulty node, for the decoder; ref is their index in world.raw
	evPosition              // the sender's position
	evPush                  // a batch arrives; ref is its number
	evPull                  // a node looks for a listed batch; ref is the index in world.pulls
	evWake                  // a node's time reaches its next hint
	evSync                  // a node's disk has written, and the node sends what waited for that
	evPack                  // the values that wait for an epoch wait no longer
	evCertifier             // the certifier has finished a job; ref is its index in world.jobs
	evFollow                // a node asks a peer for certified blocks
	evDecision              // a message of a one-shot decision; ref is its index in world.words
	evQuestion              // a node that does not know its past asks a peer
	evAnswer                // the answer; ref is its index in world.answers
	evHost                  // the host of a node reads on
	evOver                  // a node goes over to the next era; ref is a peer that is there already, or -1
	evUnseal                // the unsealer of a node goes on
	evRead                  // a node reads the outcomes in its next block
)

func (k kind) String() string {
	return [...]string{"message", "bytes", "position", "push", "pull", "wake", "sync", "pack", "certifier", "catch-up", "decision", "question", "answer", "host", "next era", "unseal", "read"}[k]
}

// event is something that can happen next. If from equals to, it is a node's own event.
type event struct {
	kind     kind
	from, to uint8
	again    bool   // a duplicate
	gen      uint16 // of the link or of the node's life; an event of an older one is void
	epoch    uint32
	ref      int32
	set      int32         // the messages that have joined this one; 0: none
	sent     uint32        // the step at which it was sent
	at       time.Duration // the time at which it happens if all links take equally long
}

// lanes is the number of priorities that a scheduler can choose from.
const lanes = 3

// pool holds the events that can happen next. Events in a lane come before those in
// later lanes, except for one choice in leak. So a scheduler controls the order by
// assigning lanes, and the cost of a choice does not depend on the number of events.
type pool struct {
	timed bool   // take events in the order of time
	queue agenda // all events, if timed
	sent  int    // number of events ever added to queue
	lanes [lanes][]event
	head  [lanes]int // the first element of each lane that was not taken yet
	fifo  bool       // take events of a lane in order of arrival
	leak  int
	size  int
}

func (p *pool) add(lane uint8, e event) {
	p.size++
	if p.timed {
		p.sent++
		heap.Push(&p.queue, appointment{e, p.sent})
		return
	}
	p.lanes[lane] = append(p.lanes[lane], e)
}

// agenda is a heap of events, ordered by time and then by number.
type agenda []appointment

type appointment struct {
	event
	number int
}

func (a agenda) Len() int { return len(a) }
func (a agenda) Less(i, j int) bool {
	return a[i].at < a[j].at || a[i].at == a[j].at && a[i].number < a[j].number
}
func (a agenda) Swap(i, j int) { a[i], a[j] = a[j], a[i] }
func (a *agenda) Push(e any)   { *a = append(*a, e.(appointment)) }
func (a *agenda) Pop() any {
	last := len(*a) - 1
	e := (*a)[last]
	*a = (*a)[:last]
	return e
}

// take removes the next event.
func (p *pool) take(d *dice) (event, bool) {
	if p.size == 0 {
		return event{}, false
	}
	if p.timed {
		p.size--
		return heap.Pop(&p.queue).(appointment).event, true
	}
	at := p.lane(0)
	if p.leak > 0 && d.oneIn(p.leak) {
		if later := p.lane(at + 1); later < lanes {
			at = later
		}
	}
	p.size--
	list, head := p.lanes[at], p.head[at]
	if p.fifo {
		e := list[head]
		p.head[at]++
		if p.head[at] == len(list) {
			p.lanes[at], p.head[at] = list[:0], 0
		}
		return e, true
	}
	i := head + d.below(len(list)-head)
	e := list[i]
	list[i] = list[len(list)-1]
	p.lanes[at] = list[:len(list)-1]
	if len(list)-1 == head {
		p.lanes[at], p.head[at] = list[:0], 0
	}
	return e, true
}

// lane returns the first lane, starting with from, that is not empty.
func (p *pool) lane(from int) int {
	for from < lanes && len(p.lanes[from]) == p.head[from] {
		from++
	}
	return from
}

// sort assigns every event to a lane again.
func (p *pool) sort(lane func(*event) uint8) {
	var all []event
	slices.SortFunc(p.queue, func(a, b appointment) int { return a.number - b.number })
	for _, a := range p.queue {
		all = append(all, a.event)
	}
	p.queue = nil
	for i := range p.lanes {
		all = append(all, p.lanes[i][p.head[i]:]...)
		p.lanes[i], p.head[i] = p.lanes[i][:0], 0
	}
	for i := range all {
		at := lane(&all[i])
		p.lanes[at] = append(p.lanes[at], all[i])
	}
}

// letters stores every message of a run. The chunks never move, and the next run uses
// them again. They would be most of what a run allocates.
type letters struct {
	chunks [][]ledger.Msg
	count  int32
}

const letterChunk = 1 << 10

func (l *letters) add(msg *ledger.Msg) int32 {
	if int(l.count) == len(l.chunks)*letterChunk {
		l.chunks = append(l.chunks, make([]ledger.Msg, letterChunk))
	}
	l.chunks[l.count/letterChunk][l.count%letterChunk] = *msg
	l.count++
	return l.count - 1
}

func (l *letters) at(ref int32) *ledger.Msg { return &l.chunks[ref/letterChunk][ref%letterChunk] }

// reset forgets the messages. It frees memory beyond what a usual run needs.
func (l *letters) reset() {
	l.count = 0
	if len(l.chunks) > 16 {
		l.chunks = l.chunks[:16:16]
	}
}

// sets decides which messages arrive together. Nodes send sets of messages, and a slow
// link merges them. So a message can join the one before it on the same link, whenever
// that was sent. Faulty nodes' lies join too: a set can have two votes for one thing, or
// the same vote twice.
type sets struct {
	last []event   // by link: the last message on its way, which others can join
	refs [][]int32 // the messages that have joined another, by event.set
}

func (s *sets) init(n int) { *s = sets{last: make([]event, n*n), refs: make([][]int32, 1)} }

// post sends a message event. It may join the last one, if the scheduler would treat both
// alike.
func (w *world) post(from, to bft.ID, p parcel, epoch uint64) {
	w.stats.Messages++
	if w.meter != nil {
		w.meter.sent(w, p)
	}
	e := event{kind: evMessage, from: uint8(from), to: uint8(to), epoch: uint32(min(epoch, 1<<32-1)), ref: p.ref}
	if !w.dice.oneIn(w.plan.join) {
		w.send(e)
		return
	}
	e.gen, e.at = w.gens[int(from)*w.n+int(to)], w.time+w.plan.hop()
	last := &w.sets.last[int(from)*w.n+int(to)]
	switch {
	case !w.msgs.at(p.ref).Cert.IsZero():
		w.send(e)
	case last.set > 0 && last.epoch == e.epoch && last.gen == e.gen && (last.at == e.at || !w.pool.timed) && w.sched.lane(last) == w.sched.lane(&e):
		w.sets.refs[last.set] = append(w.sets.refs[last.set], p.ref)
	default:
		w.sets.refs = append(w.sets.refs, nil)
		e.set = int32(len(w.sets.refs) - 1)
		*last = e
		w.send(e)
	}
}

// arrived returns the messages of an event. No others can join them from now on.
func (w *world) arrived(e *event) (list []*ledger.Msg) {
	list = append(list, w.msgs.at(e.ref))
	if e.set > 0 {
		for _, ref := range w.sets.refs[e.set] {
			list = append(list, w.msgs.at(ref))
		}
		if last := &w.sets.last[int(e.from)*w.n+int(e.to)]; last.set == e.set {
			last.set = 0
		}
	}
	return list
}

// together makes a set of messages of the same epoch.
func together(list []*ledger.Msg) ledger.Set {
	set := list[0].Set()
	for _, msg := range list[1:] {
		set.ACS = append(set.ACS, msg.ACS)
	}
	return set
}
