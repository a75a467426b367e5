package exhaust

import "slices"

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
