package sim

import (
	"slices"

	"abad/aba"
	"abad/bft"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
)

// voteDelay is how the adversary keeps a vote open until an upgrade. The era ends without the vote, so any message can wait
// that long.
type voteDelay struct {
	cuts   bool // only one node gets past a round, or hears of an outcome
	round  uint32
	except bft.ID

	divides bool       // the nodes stay divided until the first common coin
	held    []heldBack // until their receivers have made up their minds
	reached []progress // by node
}

type heldBack struct {
	from, to bft.ID
	bft.Envelope[decision.Msg]
}

// progress counts the rounds in which a node has sent its AUX, and those in which it has heard enough of them.
type progress struct{ sent, heard uint32 }

func (w *world) drawDelay(d *dice) voteDelay {
	x := voteDelay{cuts: !d.oneIn(3), round: pick[uint32](d, 0, 1, 2, 4, 5, 6), except: bft.ID(d.below(w.plan.quorum.All()))}
	x.divides, x.reached = w.plan.eras > 1 && w.plan.rules < outcome.Rules && d.flip(), make([]progress, w.n)
	return x
}

// delayOf returns the delay of a vote, or nil unless an upgrade will end the node's era.
func (n *node) delayOf(name string) *voteDelay {
	if n.rules() >= outcome.Rules || len(n.era().next) == 0 {
		return nil
	}
	return &n.w.questions[n.w.question(name)].delay
}

// late reports whether a message comes too late for the era.
func (n *node) late(to bft.ID, msg decision.Msg) bool {
	x, m := n.delayOf(msg.Name), msg.ABA
	if x == nil || !x.cuts || to == x.except {
		return false
	}
	return len(msg.Cert) > 0 || m.Kind == aba.Decide || m.Round > x.round || m.Round == x.round && m.Kind != aba.BVal
}

// holdsBack reports whether a message has to wait, to divide the nodes. The first f send AUX for the round's coin, and
// the others for the other value. The lower half hears both. The upper half does not hear the first f, and keeps its value.
func (n *node) holdsBack(to bft.ID, e bft.Envelope[decision.Msg]) bool {
	x, m, q := n.delayOf(e.Msg.Name), e.Msg.ABA, n.era().quorum
	if x == nil || !x.divides || m.Round > 3 {
		return false
	}
	sender, receiver, wait := int(n.place(n.id)), int(n.place(to)), false
	switch m.Kind {
	case aba.BVal:
		wanted := aba.Constant(decision.Bias, m.Round) == (receiver < q.Faulty())
		wait = !m.Values.Has(wanted) && x.reached[to].sent <= m.Round
	case aba.Aux:
		unheard := sender < q.Faulty()
		if receiver < q.All()/2 {
			unheard = sender >= q.Wait()
		}
		wait = unheard && x.reached[to].heard <= m.Round
	}
	if wait {
		x.held = append(x.held, heldBack{n.id, to, e})
	}
	return wait
}

// releaseHeld sends the node what no longer has to wait, now that it has said something.
func (n *node) releaseHeld(said decision.Msg) {
	x := n.delayOf(said.Name)
	if x == nil || !x.divides {
		return
	}
	at, round := &x.reached[n.id], said.ABA.Round
	switch at.heard = max(at.heard, round); said.ABA.Kind {
	case aba.Aux:
		at.sent = max(at.sent, round+1)
	case aba.Conf:
		at.heard = max(at.heard, round+1)
	}
	held := x.held
	x.held = slices.DeleteFunc(slices.Clone(held), func(h heldBack) bool { return h.to == n.id })
	for _, h := range held {
		if from := n.w.nodes[h.from]; h.to == n.id && from.r != nil && from.era() == n.era() {
			from.sendDecision(h.to, h.Envelope)
		}
	}
}
