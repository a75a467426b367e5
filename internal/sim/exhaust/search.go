package exhaust

import (
	"fmt"
	"math/bits"
)

// State is the visible part of one state of the whole system, and of what can follow.
type State struct {
	Said   []Said // by node
	Future Said   // what any node says in this state or in one that can follow
	Quiet  bool   // all messages of correct nodes can arrive without any node saying more
}

// Any returns what all nodes have said together.
func (s State) Any() (all Said) {
	for _, said := range s.Said {
		all |= said
	}
	return all
}

// Found is the outcome of a search.
type Found struct {
	States int // of the whole system, between strides
	Quiet  int // number of those with [State].Quiet
	Bad    string
	Trace  []string // the events that lead to the bad state
}

// Search visits every state that the nodes can reach together, stride by stride. An
// event of a correct node can happen once that node has said its letter. An event of
// the faulty node can happen at any time.
//
// The function bad returns what is wrong with a state, or an empty string. It is called
// once per state, after all states that can follow. The search ends at the first bad
// state. If there is an error, nothing was found and nothing shown.
func Search(nodes []*Quotient, limits Limits, bad func(State) string) (Found, error) {
	s := searcher{
		nodes: nodes, limits: limits, bad: bad, at: make([]int32, len(nodes)),
		stands: make([]map[spot]stand, len(nodes)), future: map[uint64]Said{},
	}
	places := uint64(1)
	for i, q := range nodes {
		if err := checkEvents(q.Events, len(nodes)); err != nil {
			return Found{}, err
		}
		var over uint64
		if over, places = bits.Mul64(places, uint64(q.Classes())); over != 0 {
			return Found{}, fmt.Errorf("%w: the classes of %d nodes do not fit into 64 bits", ErrLimit, i+1)
		}
		s.at[i], s.stands[i] = q.start, map[spot]stand{}
	}
	if s.visit(); s.err != nil {
		return Found{}, s.err
	}
	return s.found, nil
}

type searcher struct {
	nodes  []*Quotient
	limits Limits
	bad    func(State) string
	at     []int32 // the current class of each node
	stands []map[spot]stand
	future map[uint64]Said // by state
	path   []step
	found  Found
	err    error
}

type step struct {
	node   int
	events []int32
}

// encode encodes the current state as one number.
func (s *searcher) encode() (p uint64) {
	for i, q := range s.nodes {
		p = p*uint64(len(q.said)) + uint64(s.at[i])
	}
	return p
}

// visit searches from the current state, and returns everything that is said from there
// on.
func (s *searcher) visit() Said {
	place := s.encode()
	if future, ok := s.future[place]; ok {
		return future
	}
	if s.err = s.limits.admit(s.found.States); s.err != nil {
		return 0
	}
	s.found.States++
	state := State{Said: make([]Said, len(s.nodes)), Quiet: true}
	for i, q := range s.nodes {
		state.Said[i] = q.said[s.at[i]]
	}
	state.Future = state.Any()
	for i := range s.nodes {
		here, err := s.stand(i, state.Said)
		if err != nil {
			s.err = err
			return 0
		}
		state.Quiet = state.Quiet && here.quiet
		class := s.at[i]
		for _, stride := range here.strides {
			s.at[i] = stride.to
			s.path = append(s.path, step{i, stride.events})
			state.Future |= s.visit()
			if s.found.Bad != "" || s.err != nil {
				return 0
			}
			s.path = s.path[:len(s.path)-1]
			s.at[i] = class
		}
	}
	s.future[place] = state.Future
	if state.Quiet {
		s.found.Quiet++
	}
	if s.found.Bad = s.bad(state); s.found.Bad != "" {
		s.trace()
	}
	return state.Future
}

// stand returns what node i can do now.
func (s *searcher) stand(i int, said []Said) (stand, error) {
	at := spot{class: s.at[i]}
	for e, event := range s.nodes[i].Events {
		if event.From == Faulty {
			at.enabled |= 1 << e
		} else if said[event.From]>>event.Letter&1 != 0 {
			at.enabled |= 1 << e
			if event.After&^said[i] != 0 {
				return stand{}, fmt.Errorf("%w: %s comes before what it answers", ErrModel, event.Name)
			}
		}
	}
	here, ok := s.stands[i][at]
	if !ok {
		here = s.nodes[i].stridesFrom(at)
		s.stands[i][at] = here
	}
	return here, nil
}

func (s *searcher) trace() {
	for _, step := range s.path {
		for _, e := range step.events {
			s.found.Trace = append(s.found.Trace, fmt.Sprintf("node %d gets %s", step.node, s.nodes[step.node].Events[e].Name))
		}
	}
}
