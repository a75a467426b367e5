package play

import (
	"fmt"
	"slices"

	"abad/aba"
	"abad/bft"
	"abad/internal/sim"
)

// split is the strategy of the proof of Fischer, Lynch and Paterson, for three correct nodes and a traitor. Package
// flp has it for any number. Here it also tries to see the coin before it has to choose.
const split = "split"

// standoff is a round that two correct nodes begin with one answer, and the third with the other one.
type standoff struct {
	g       *Game
	round   uint32
	most    aba.Set // the answer of the two
	scout   int     // one of the two: it sees both answers first, and follows the coin
	partner int     // the other one
	lone    int     // the third: it sends its AUX last, so it can be steered either way
}

// standoff returns the round of the slowest node, if it can be split.
func (g *Game) standoff() (s standoff, ok bool) {
	if s = (standoff{g: g, round: g.slowest()}); g.level.goal != undecided {
		return s, false
	}
	var sides [2][]int
	for _, id := range g.correct() {
		if len(g.estimates[id]) == 0 || g.hindered(id) {
			return s, false
		}
		side := &sides[bit(g.estimates[id][s.round])]
		*side = append(*side, id)
	}
	most := len(sides[1]) > len(sides[0])
	two, one := sides[bit(most)], sides[bit(!most)]
	if len(one) == 0 {
		return s, false
	}
	s.most, s.scout, s.partner, s.lone = aba.Of(most), two[0], two[1], one[0]
	return s, !s.named(s.lone, aba.Zero) && !s.named(s.lone, aba.One) && !s.named(s.scout, s.most) && !s.named(s.partner, aba.Both&^s.most)
}

// hindered reports whether a node cannot hear or answer at once.
func (g *Game) hindered(id int) bool {
	for peer := range g.level.Nodes {
		if g.hand.Cut(id, peer) {
			return true
		}
	}
	s := g.hand.Node(id)
	return s.Down || s.Stalled || s.Stopped || slices.ContainsFunc(g.hand.Frames(), func(f *sim.Frame) bool { return f.Held && f.To == id })
}

// named reports whether a node has sent its AUX for v.
func (s standoff) named(id int, v aba.Set) bool {
	return s.g.hand.Heard(id, sim.Record{Kind: "AUX", Round: s.round, Value: v.String()}).Has(bft.ID(id))
}

func bit(v bool) int {
	if v {
		return 1
	}
	return 0
}

// hear lets a node hear the traitor's vote, and then the same vote of all others.
func (s standoff) hear(to int, kind string, v aba.Set) {
	h := s.g.hand
	if f := h.Say(s.g.level.traitors[0], to, sim.Lie{Kind: kind, Round: s.round, Values: v}); f != nil {
		h.Deliver(f)
	}
	s.deliver(func(r sim.Record) bool {
		return r.Node == to && r.Kind == kind && r.Round == s.round && r.Value == v.String()
	})
}

// deliver delivers the frames that begin with a wanted message, and reports whether there were any.
func (s standoff) deliver(wanted func(sim.Record) bool) bool {
	frames := slices.DeleteFunc(s.g.hand.Frames(), func(f *sim.Frame) bool { return !wanted(f.Carries[0]) })
	s.g.hand.Deliver(frames...)
	return len(frames) > 0 && s.g.hand.Stopped() == nil
}

// lure makes the scout and the partner send different AUX, and the scout see both. So the scout gets to the
// coin, and the lone node has not heard a thing.
func (s standoff) lure() {
	other := aba.Both &^ s.most
	s.hear(s.scout, "BVAL", other)
	s.hear(s.partner, "BVAL", s.most)
	s.hear(s.scout, "BVAL", s.most)
	s.hear(s.scout, "AUX", s.most)
}

// keep leaves the lone node with v alone. With its AUX, the traitor's and one of the others, there are three for v.
// They must be at the partner before v is in its bin, or it would count its own for the other answer.
func (s standoff) keep(v aba.Set) {
	s.hear(s.lone, "BVAL", v)
	s.hear(s.lone, "AUX", v)
	if aba.Random(s.round) {
		s.hear(s.partner, "AUX", v)
		s.hear(s.partner, "BVAL", v)
		s.hear(s.lone, "CONF", v)
	}
	// Nothing is lost: all that was held back in this round arrives now.
	for s.deliver(func(r sim.Record) bool { return r.Round <= s.round }) {
	}
}

// coin returns the coin of the round, or none if it cannot be known.
func (s standoff) coin() aba.Set {
	if c, known := s.g.hand.Coin(0, 0, s.round); known {
		return aba.Of(c)
	}
	return aba.None
}

func (a *args) standoff() standoff {
	s, ok := a.g.standoff()
	a.require(ok, "this round cannot be split: that requires three generals who are divided, have not heard each other yet, and are not held up")
	return s
}

func lureMove(g *Game, a *args) (string, func()) {
	s := a.standoff()
	return s.lureWords(), func() {
		if s.lure(); s.coin() == aba.None {
			g.note(event, "%s withholds his share of the coin: he has not heard three CONF votes.", upper(g.name(s.scout)))
		}
	}
}

func (s standoff) lureWords() string {
	g, most := s.g, bit(s.most == aba.One)
	return fmt.Sprintf("Round %d: you let %s hear the support for %s first, and %s that for %s, so they name different answers. %s hears both, and will follow the coin. %s hears nothing yet.",
		s.round, g.name(s.scout), answers[1-most], g.name(s.partner), answers[most], upper(g.name(s.scout)), upper(g.name(s.lone)))
}

func keepMove(g *Game, a *args) (string, func()) {
	s, v := a.standoff(), a.oneOf(answers[:]...)
	return "", func() {
		if !slices.ContainsFunc(g.lines, func(l Line) bool { return l.Text == s.lureWords() }) {
			g.note(yours, "%s", s.lureWords())
		}
		g.note(yours, "You let %s hear only the votes for %s, yours among them. Then all other messages of round %d arrive.", g.name(s.lone), answers[v], s.round)
		s.lure()
		s.keep(aba.Of(v == 1))
		if g.observe(); g.verdict == nil {
			g.note(event, "%s has heard only %s, and keeps it. %s has heard both, and takes %s from the coin.", upper(g.name(s.lone)), answers[v], upper(g.name(s.scout)), answers[bit(s.coin() == aba.One)])
		}
	}
}

// splitRound plays a round as well as anybody can. If there is nothing to split, it is a step.
func (g *Game) splitRound() {
	s, ok := g.standoff()
	if !ok {
		g.step("")
		return
	}
	s.lure()
	g.observe()
	v, how := aba.Zero, "cannot know the coin, and bets on"
	if c := s.coin(); c != aba.None {
		v, how = aba.Both&^c, "knows the coin, and keeps"
	}
	g.note(yours, "Round %d: the strategy %s %s.", s.round, how, answers[bit(v == aba.One)])
	s.keep(v)
}
