package sim

import (
	"slices"

	"abad/aba"
	"abad/bft"
	"abad/rbc"
)

// The schedulers.
const (
	randomOrder = "random"
	lockStep    = "lockstep"
	swarm       = "swarm"
	victim      = "victim"
	split       = "split"
	coinAware   = "coin-aware"
	slowest     = "slowest-f"
	partition   = "partition"
	outage      = "outage"

	fair = "fair" // for the liveness phase
)

// schedulers, in the order in which the help shows them.
var schedulers = []struct{ name, says string }{
	{randomOrder, "picks every event at random"},
	{lockStep, "delivers every message after the same time"},
	{swarm, "slows down some links and some kinds of messages"},
	{victim, "delays all messages to and from one node"},
	{split, "keeps the votes on f slots undecided for as long as it can"},
	{coinAware, "like split, and uses each coin as soon as it can be known"},
	{slowest, "delays what f correct nodes send, or the headers of f+1"},
	{partition, "cuts the nodes into two sides, again and again"},
	{outage, "cuts them until all epochs are open, and times the next receipt"},
}

// Adversaries returns the names of the adversaries.
func Adversaries() []string {
	names := make([]string, len(schedulers))
	for i, s := range schedulers {
		names[i] = s.name
	}
	return names
}

// scheduler assigns events to the lanes of the pool.
type scheduler struct {
	w      *world
	name   string
	hints  uint8 // the lane for a node's own events
	asking uint8 // the lane for catch-up

	slow  []bool              // swarm: slow links; partition: the side of each node; victim, slowest: slow nodes
	kinds [lastClass + 1]bool // swarm: slow kinds of messages

	headers bool // slowest: only headers are late
	next    int  // partition: the step of the next change
}

func newScheduler(w *world, name string) *scheduler {
	d := w.dice
	s := &scheduler{w: w, name: name, hints: uint8(d.below(2)), asking: lanes - 1}
	if w.plan.follow > 0 && d.oneIn(w.plan.follow) {
		s.asking = s.hints
	}
	switch name {
	case fair:
		s.hints, s.asking = 0, 0
	case swarm:
		s.slow = draws(d, w.n*w.n, 3)
		for class := range s.kinds {
			s.kinds[class] = d.oneIn(5)
		}
	case victim:
		s.slow = make([]bool, w.n)
		s.slow[d.below(w.n)] = true
	case slowest:
		s.slow, s.headers = w.plan.late(), w.plan.turning
	case partition:
		s.slow = draws(d, w.n, 2)
		s.next = d.below(w.epochEvents())
	}
	return s
}

func draws(d *dice, count, oneIn int) []bool {
	list := make([]bool, count)
	for i := range list {
		list[i] = d.oneIn(oneIn)
	}
	return list
}

// lane returns the lane for an event.
func (s *scheduler) lane(e *event) uint8 {
	switch {
	case e.kind == evFollow:
		return s.asking
	case e.kind == evUnseal && s.name != fair && s.w.nodes[e.to].lags():
		return lanes - 1
	case e.from == e.to:
		return s.hints
	case (e.kind == evMessage || e.kind == evPosition) && s.name != fair && s.w.nodes[e.from].parts():
		return lanes - 1
	}
	switch s.name {
	case swarm:
		return late(s.slow[int(e.from)*s.w.n+int(e.to)]) + late(s.kinds[s.w.class(e)])
	case victim:
		return 2 * late(s.slow[e.from] || s.slow[e.to])
	case slowest:
		if s.headers {
			return 2 * late(s.slow[e.from] && e.kind == evMessage && s.w.class(e) == int(rbc.Val))
		}
		return late(s.slow[e.from])
	case partition:
		return 2 * late(s.slow[e.from] != s.slow[e.to])
	case split, coinAware:
		return s.splitting(e)
	}
	return 0
}

func late(yes bool) uint8 {
	if yes {
		return 1
	}
	return 0
}

// turn changes the schedule if it is time to do so.
func (s *scheduler) turn() {
	if s.name != partition || s.w.step < s.next {
		return
	}
	d := s.w.dice
	s.next = s.w.step + 1 + d.below(2*s.w.epochEvents())
	if slices.Contains(s.slow, true) && d.flip() {
		clear(s.slow)
	} else {
		s.slow = draws(d, s.w.n, 2)
	}
	s.w.pool.sort(s.lane)
}

// coinRead lets the scheduler react to a coin that can be computed from now on.
func (s *scheduler) coinRead(uint64, bft.ID, uint32) {
	if s.name == coinAware {
		s.w.pool.sort(s.lane)
	}
}

// Classes of events, for the swarm: the kinds of protocol messages, and some events of
// the links.
const (
	classAgreement = int(rbc.Found)
	classCert      = classAgreement + int(aba.Decide) + 1
	classPosition  = classCert + 1
	classPush      = classCert + 2
	lastClass      = classPush
)

func (w *world) class(e *event) int {
	switch e.kind {
	case evMessage:
		msg := w.msgs.at(e.ref)
		if !msg.Cert.IsZero() {
			return classCert
		}
		if k := msg.ACS.RBC.Kind; k != 0 {
			return min(int(k), int(rbc.Found))
		}
		return classAgreement + min(int(msg.ACS.ABA.Kind), int(aba.Decide))
	case evPosition:
		return classPosition
	}
	return classPush
}

// The split scheduler works on f slots of every epoch and leaves the others alone. It
// keeps a slot undecided in the way of the proof of Fischer, Lynch and Paterson. Each
// correct node has a role, by its rank. Let c be the coin of the round, and the target its
// opposite. The target is the first value to enter bin at n-f nodes, counting the faulty
// ones, so that there can be n-f AUX for it:
//
//	first node   sees n-f AUX for the target only, and goes on with the target
//	the others   see AUX for both values, and go on with c
//
// So both values survive. In a random round, one half of the nodes confirms the target
// only, and the first node sees n-f such CONF. The coin is not known by then, so the round
// ends in agreement with probability 1/2, whatever the scheduler does. If it does not, the
// simulator has found that the coin leaks.
//
// If one of the faulty nodes is an accomplice, only one node hears the first decision. That
// node then decides too, and goes on differently from the others.
//
// Nodes must also vote 0 in the first place. So most of them get no echoes until they have
// rejected the slot, and the last one gets all of them.

// working reports whether the schedule works on slots.
func (w *world) working() bool { return w.sched.name == split || w.sched.name == coinAware }

// worked reports whether the schedule works on this slot.
func (w *world) worked(epoch uint64, slot bft.ID) bool {
	q := w.eraOf(epoch).quorum
	return (uint64(slot)+epoch)%uint64(q.All()) < uint64(max(1, q.Faulty()))
}

// rank orders the correct nodes by their roles. The order changes in each epoch if the
// plan is turning.
func (w *world) rank(id bft.ID, epoch uint64) int {
	first := 0
	if w.plan.turning {
		first = int(epoch) % w.n
	}
	rank := 0
	for i := range w.n {
		at := bft.ID((first + i) % w.n)
		if at == id {
			break
		}
		if !w.plan.faulty(at) && w.eraOf(epoch).places[at] >= 0 {
			rank++
		}
	}
	return rank
}

// coin returns the coin of a slot's round as far as the adversary knows it. If the coin
// is not known yet, the result is a guess.
func (w *world) coin(epoch uint64, slot bft.ID, round uint32) aba.Set {
	if !aba.Random(round) {
		return aba.Of(aba.Constant(true, round))
	}
	if w.plan.coin == NoCoin {
		return aba.Zero
	}
	if t := w.facts.slot(epoch, slot).toss(round); t.known && w.sched.name == coinAware {
		return t.coin
	}
	return aba.Of(mix(mix(epoch)^uint64(slot)<<32^uint64(round))&1 == 1)
}

// firstSeen returns the value that a node should see first in a kind of vote. Faulty nodes
// tell it the same.
func (w *world) firstSeen(to bft.ID, epoch uint64, slot bft.ID, round uint32, kind aba.Kind) aba.Set {
	if !w.working() || round > maxRounds {
		return aba.Of(w.face(to, epoch, slot))
	}
	c, rank := w.coin(epoch, slot, round), w.rank(to, epoch)
	target := aba.Both &^ c
	e := w.eraOf(epoch)
	most := e.quorum.Wait() - e.liars
	pure := 1
	switch kind {
	case aba.BVal:
		pure = most
	case aba.Aux:
		if aba.Random(round) {
			pure = most
		}
	case aba.Conf:
		if rank >= pure {
			return aba.Both
		}
	}
	if rank < pure {
		return target
	}
	return c
}

// splitting returns the lane for an event.
func (s *scheduler) splitting(e *event) uint8 {
	w := s.w
	if e.kind != evMessage {
		return 0
	}
	msg := w.msgs.at(e.ref)
	m, to := &msg.ACS, bft.ID(e.to)
	if !msg.Cert.IsZero() || !w.eraOf(msg.Epoch).quorum.Valid(m.Slot) || msg.Epoch > w.client.tallest+farAhead || !w.worked(msg.Epoch, m.Slot) {
		return 0
	}
	switch {
	case m.RBC.Kind == rbc.Echo:
		return 2 * late(!w.isLast(to, msg.Epoch))
	case m.RBC.Kind == rbc.Ready:
		return late(w.firstSeen(to, msg.Epoch, m.Slot, 0, aba.BVal) != aba.One)
	case m.RBC.Kind != 0 || m.ABA.Kind == aba.Share:
		return 0
	case m.ABA.Kind == aba.Decide:
		if w.plan.confides && (w.plan.faulty(bft.ID(e.from)) || w.confidant(bft.ID(e.from)) == to) {
			return 0
		}
		return 2
	}
	want := w.firstSeen(to, msg.Epoch, m.Slot, m.ABA.Round, m.ABA.Kind)
	if m.ABA.Values == want {
		return 0
	}
	if m.ABA.Kind != aba.BVal && w.rank(to, msg.Epoch) == 0 {
		return 2
	}
	return 1
}

// isLast reports whether a node has the last role.
func (w *world) isLast(id bft.ID, epoch uint64) bool {
	e := w.eraOf(epoch)
	return w.rank(id, epoch) == e.quorum.All()-e.liars-1
}

// face returns the value that the adversary wants a node to see in a slot, if it does
// not split.
func (w *world) face(to bft.ID, epoch uint64, slot bft.ID) bool {
	if w.plan.turning && mix(epoch*1024+uint64(slot))&1 == 1 {
		return !w.plan.faces[to]
	}
	return w.plan.faces[to]
}
