package exhaust

import (
	"fmt"
	"math"
	"math/bits"
	"runtime/debug"
	"slices"
	"unsafe"
)

// Said is the set of letters that a node has said so far. A letter is a message or an
// action. The model gives each letter a bit.
type Said uint64

// Event is something that can happen at a node.
type Event struct {
	Name string
	// From is the correct node that must have said Letter before this event. Its
	// message must arrive eventually. If From is Faulty, the event can happen at any
	// time, or never.
	From   int
	Letter int
	// After is what this node must have said before a correct node says Letter to it:
	// an answer comes after its question. Explore relies on it, and Search checks it.
	After Said
	// Until has letters after any of which the event has no effect. Explore checks that,
	// and then does not distinguish states by whether the event has happened.
	Until Said
}

// OneOf holds sets of letters. A correct node says at most one letter of each set.
// Explore relies on this for the other nodes, and checks it for the explored node.
type OneOf []Said

// rivals returns for each event those that a correct node does not cause as well.
func (o OneOf) rivals(events []Event) []uint64 {
	rivals := make([]uint64, len(events))
	for a, one := range events {
		for b, other := range events {
			both := func(set Said) bool { return set>>one.Letter&(set>>other.Letter)&1 != 0 }
			if one.From != Faulty && one.From == other.From && one.Letter != other.Letter && slices.ContainsFunc(o, both) {
				rivals[a] |= 1 << b
			}
		}
	}
	return rivals
}

// broken reports whether said violates a rule.
func (o OneOf) broken(said Said) bool {
	return slices.ContainsFunc(o, func(set Said) bool { return bits.OnesCount64(uint64(said&set)) > 1 })
}

// Faulty is the source of the faulty node's events.
const Faulty = -1

// Node is one correct node: its first state, and the effect of each event.
type Node[S any] struct {
	Start  *S
	Said   Said // at the start
	Events []Event
	OneOf  OneOf
	// Shared points to parts of Start that no event changes. They are not copied for each
	// state. Explore checks at its end that they are as they were.
	Shared []unsafe.Pointer
	// Deliver applies event e to s, and returns what the node says because of it.
	Deliver func(s *S, e int) Said
}

// Graph holds all states that a node can reach, whatever arrives in whatever order. A
// message of a correct node arrives once, because a repeated one has no effect. If a
// message of the faulty node changes nothing, it may come again later.
type Graph struct {
	Events []Event
	said   []Said
	next   [][]int32 // by state and event; the state itself if nothing changes
	order  []int32   // the states, each before its successors
}

// States returns the number of states.
func (g *Graph) States() int { return len(g.said) }

// explorer is a state that is not explored yet.
type explorer[S any] struct {
	mark
	id   int32
	s    *S
	said Said
}

// mark identifies a state by its memory and the events so far.
type mark struct {
	sum key
	got uint64 // events that have happened, or can have no effect any more
}

// exploration holds the states of a node that are not explored yet, by the number of
// events that have happened.
type exploration[S any] struct {
	Node[S]
	*copier[S]
	limits Limits
	graph  *Graph
	layers [width + 1][]explorer[S]
	known  [width + 1]map[mark]int32
	rivals []uint64 // by event: those that it excludes, by [OneOf]
}

// Explore finds all states, in the order of the number of events that have happened. A
// panic of the node is an error.
func Explore[S any](n Node[S], limits Limits) (*Graph, error) {
	if err := checkEvents(n.Events, math.MaxInt); err != nil {
		return nil, err
	}
	whole := newCopier[S]()
	before := whole.hash(n.Start, 0)
	x := exploration[S]{Node: n, copier: newCopier[S](n.Shared...), limits: limits, graph: &Graph{Events: n.Events}, rivals: n.OneOf.rivals(n.Events)}
	if _, err := x.add(explorer[S]{mark: mark{x.hash(n.Start, n.Said), x.over(n.Said)}, s: n.Start, said: n.Said}); err != nil {
		return nil, err
	}
	for size := range x.layers {
		layer := x.layers[size]
		x.layers[size], x.known[size] = nil, nil
		for i, from := range layer {
			layer[i].s = nil // frees its memory
			if err := x.expand(from); err != nil {
				return nil, err
			}
		}
	}
	if whole.hash(n.Start, 0) != before {
		return nil, fmt.Errorf("%w: an event has changed what all states share", ErrModel)
	}
	return x.graph, nil
}

// add returns the number of a state, and keeps a copy if the state is new.
func (x *exploration[S]) add(to explorer[S]) (int32, error) {
	g, size := x.graph, bits.OnesCount64(to.got)
	if id, old := x.known[size][to.mark]; old {
		return id, nil
	}
	if err := x.limits.admit(len(g.said)); err != nil {
		return 0, err
	}
	if x.known[size] == nil {
		x.known[size] = map[mark]int32{}
	}
	to.id, to.s = int32(len(g.said)), x.fresh(to.s)
	x.known[size][to.mark], x.layers[size] = to.id, append(x.layers[size], to)
	g.said, g.next = append(g.said, to.said), append(g.next, nil)
	return to.id, nil
}

// expand lets each event happen that can happen in a state.
func (x *exploration[S]) expand(from explorer[S]) error {
	next, over := slices.Repeat([]int32{from.id}, len(x.Events)), x.over(from.said)
	for e, event := range x.Events {
		isOver := over>>e&1 != 0
		if !isOver && (from.got>>e&1 != 0 || from.got&^over&x.rivals[e] != 0 || event.From != Faulty && event.After&^from.said != 0) {
			continue
		}
		to, err := x.deliver(from, e)
		if err != nil {
			return fmt.Errorf("on %s, after %q in some order: %w", event.Name, x.names(from.got&^over), err)
		}
		if isOver && to.sum != from.sum {
			return fmt.Errorf("%w: %s has an effect after the letters %b", ErrModel, event.Name, event.Until)
		}
		if isOver || to.sum == from.sum && event.From == Faulty {
			continue // it has no effect, and the faulty node can try again later
		}
		if next[e], err = x.add(to); err != nil {
			return err
		}
	}
	x.graph.next[from.id], x.graph.order = next, append(x.graph.order, from.id)
	return nil
}

// deliver returns the state after one more event, in scratch memory.
func (x *exploration[S]) deliver(from explorer[S], e int) (to explorer[S], err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("a correct node panics: %v\n%s", p, debug.Stack())
		}
	}()
	to.s = x.scratch(from.s)
	to.said = from.said | x.Deliver(to.s, e)
	to.mark = mark{x.hash(to.s, to.said), from.got | 1<<e}
	if to.said == from.said {
		return to, nil
	}
	to.got |= x.over(to.said)
	if x.OneOf.broken(to.said) {
		return to, fmt.Errorf("a correct node says two of what it may say one of: %b", to.said)
	}
	return to, nil
}

// over returns the events that have no effect on a node that has said these letters.
func (n *Node[S]) over(said Said) (events uint64) {
	for e := range n.Events {
		if n.Events[e].Until&said != 0 {
			events |= 1 << e
		}
	}
	return events
}

func (n *Node[S]) names(events uint64) (names []string) {
	for e, event := range n.Events {
		if events>>e&1 != 0 {
			names = append(names, event.Name)
		}
	}
	return names
}
