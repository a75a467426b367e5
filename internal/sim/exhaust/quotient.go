package exhaust

import (
	"encoding/binary"
	"slices"
)

// Quotient is a graph with all indistinguishable states merged: states that have said
// the same, and will say the same whatever arrives later (bisimulation). Nobody outside
// can tell a node from its quotient. So a search over quotients covers the nodes
// themselves.
type Quotient struct {
	Events []Event
	said   []Said
	moves  [][]move // by class; without events that have no visible effect
	start  int32
}

type move struct{ event, to int32 }

// Classes returns the number of classes.
func (q *Quotient) Classes() int { return len(q.said) }

// Minimize merges states in one pass, starting with those after the most events. The
// only cycles of a graph are self-loops, so the successors of a state are classified
// before it.
//
// The signature of a state is what it has said, and the class to which each event
// leads, without its own class. A state can be in the class of one of its successors.
// Then their signatures are equal once that class is left out of both. Otherwise the
// state is in the class that has its signature, or in a new one.
func Minimize(g *Graph) *Quotient {
	q := &Quotient{Events: g.Events}
	class := make([]int32, len(g.said))
	bySignature := map[string]int32{}
	for _, id := range slices.Backward(g.order) {
		s := int(id)
		c, ok := q.ofSuccessor(g, class, s)
		if !ok {
			moves := classify(g, class, s, -1)
			sig := signature(g.said[s], moves)
			if c, ok = bySignature[sig]; !ok {
				c = int32(len(q.said))
				bySignature[sig] = c
				q.said, q.moves = append(q.said, g.said[s]), append(q.moves, moves)
			}
		}
		class[s] = c
	}
	q.start = class[0]
	return q
}

// ofSuccessor returns the class of a successor if state s belongs to it.
func (q *Quotient) ofSuccessor(g *Graph, class []int32, s int) (int32, bool) {
	tried := map[int32]bool{}
	for _, t := range g.next[s] {
		if int(t) == s || g.said[t] != g.said[s] || tried[class[t]] {
			continue
		}
		c := class[t]
		tried[c] = true
		if signature(g.said[s], classify(g, class, s, c)) == signature(q.said[c], q.moves[c]) {
			return c, true
		}
	}
	return 0, false
}

// classify returns the classes to which the events lead from s, except for s itself and
// class own.
func classify(g *Graph, class []int32, s int, own int32) (moves []move) {
	for e, t := range g.next[s] {
		if int(t) != s && class[t] != own {
			moves = append(moves, move{int32(e), class[t]})
		}
	}
	return moves
}

func signature(said Said, moves []move) string {
	buffer := binary.LittleEndian.AppendUint64(make([]byte, 0, 8+8*len(moves)), uint64(said))
	for _, m := range moves {
		// There are at most 64 events.
		buffer = append(buffer, byte(m.event), byte(m.to), byte(m.to>>8), byte(m.to>>16), byte(m.to>>24))
	}
	return string(buffer)
}

// A stride is what one node does in one go. It receives messages without any effect
// that others can see, and then one that makes it say something.
//
// It is enough to look at strides. A silent arrival at one node and an event at another
// node can be swapped, because neither enables the other. So for every history there is
// one with the same values of [State].Said in which the silent arrivals at a node come
// right before the node speaks, or at the very end. States after a silent arrival can
// also be reached before it, so nothing is missing from [State].Future either.
//
// If there are strides to a and to b, and a leads to b silently, the one to b is left
// out: the additional arrivals can wait.
type stride struct {
	to     int32
	events []int32
}

// stand is what a node can do in its current class, as long as no other node speaks.
type stand struct {
	strides []stride
	quiet   bool // it can silently receive everything that correct nodes have sent to it
}

// spot is the class of a node and the events that can happen to it.
type spot struct {
	class   int32
	enabled uint64
}

// stridesFrom returns the strides from a spot.
func (q *Quotient) stridesFrom(at spot) (s stand) {
	reached, how := q.silently(at)
	targets := map[int32]bool{}
	for i, c := range reached {
		quiet := true
		for _, m := range q.moves[c] {
			if at.enabled>>m.event&1 == 0 {
				continue
			}
			quiet = quiet && q.Events[m.event].From == Faulty
			if q.said[m.to] != q.said[c] && !targets[m.to] {
				targets[m.to] = true
				s.strides = append(s.strides, stride{m.to, append(slices.Clip(how[i]), m.event)})
			}
		}
		s.quiet = s.quiet || quiet
	}
	for target := range targets {
		later, _ := q.silently(spot{target, at.enabled})
		for _, c := range later[1:] {
			delete(targets, c)
		}
	}
	s.strides = slices.DeleteFunc(s.strides, func(s stride) bool { return !targets[s.to] })
	return s
}

// silently returns the classes that a node can reach without saying anything, and one
// way to each. Its own class comes first.
func (q *Quotient) silently(at spot) (reached []int32, how [][]int32) {
	reached, how = []int32{at.class}, [][]int32{nil}
	seen := map[int32]bool{at.class: true}
	for i := 0; i < len(reached); i++ {
		for _, m := range q.moves[reached[i]] {
			if at.enabled>>m.event&1 != 0 && q.said[m.to] == q.said[at.class] && !seen[m.to] {
				seen[m.to] = true
				reached, how = append(reached, m.to), append(how, append(slices.Clip(how[i]), m.event))
			}
		}
	}
	return reached, how
}
