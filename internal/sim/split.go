package sim

import (
	"abad/aba"
	"abad/bft"
	"abad/rbc"
)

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
