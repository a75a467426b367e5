package soak

import (
	"math"
	"slices"
	"testing"

	"github.com/anishathalye/porcupine"
)

// What the log guarantees, as a model for the checker. The log is an append-only list, and n is its
// length.
//
//   - append: an acknowledged submission. At one moment between request and answer, the value gets
//     the next position. Submissions are linearizable: if a value is submitted after another one
//     was acknowledged by any node, it comes later in the log.
//   - barrier read: submit a value, and read the log up to it at the node that has answered. This
//     is an append that returns everything before it. So it is linearizable too, and misses nothing
//     that was acknowledged before it began.
//   - fresh read: read the log at any node with ?fresh=true. It returns the whole log of one moment
//     between request and answer.
//   - local read: read the log at any node. It returns a prefix of the one log, but may miss values
//     that other nodes have acknowledged. At one node the prefix never gets shorter, even after a
//     crash (monotonic reads), and it contains everything that this node has acknowledged (read
//     your writes). So an answer to a submission counts as a read at that moment, unless it says
//     that the node does not have the block yet.
type kind int

const (
	appended kind = iota
	confirmed
	local
	fresh
)

// input is an operation. The output of an append is the number of values before it. The output of a
// read is how many values the node has at least.
type input struct {
	kind kind
	node int
}

// state is the log in the model.
type state struct {
	n    int
	seen [4]int // how much a local read at each node must return at least
}

var logModel = porcupine.Model{
	Init: func() any { return state{} },
	Step: func(before, in, out any) (bool, any) {
		s, i, o := before.(state), in.(input), out.(int)
		if i.kind == appended {
			s.n++
			return o == s.n-1, s
		}
		if o > s.n || i.kind == local && o < s.seen[i.node] || i.kind == fresh && o < s.n {
			return false, s
		}
		s.seen[i.node] = max(s.seen[i.node], o)
		return true, s
	},
}

func ops(list ...porcupine.Operation) []porcupine.Operation { return list }

func op(k kind, node int, call, back int64, out int) porcupine.Operation {
	return porcupine.Operation{ClientId: node, Input: input{k, node}, Call: call, Return: back, Output: out}
}

// The checker finds violations of each guarantee.
func TestModel(t *testing.T) {
	history := ops(
		op(appended, 0, 1, 4, 0),
		op(confirmed, 0, 4, 4, 1),
		op(appended, 1, 2, 6, 1),
		op(confirmed, 1, 6, 6, 2),
		op(local, 0, 5, 7, 2),
		op(appended, -1, 3, math.MaxInt64, 3), // the time of the answer is unknown
		op(local, 1, 7, 9, 2),
		op(appended, 2, 8, 12, 2),
		op(confirmed, 2, 12, 12, 3),
		op(local, 2, 10, 11, 2), // the node does not have the block yet
		op(local, 3, 10, 11, 0), // old, but allowed
		op(local, 3, 13, 14, 4),
		op(fresh, 1, 15, 16, 4),
	)
	if !porcupine.CheckOperations(logModel, history) {
		t.Error("a good history is rejected")
	}
	for what, doctor := range map[string]func(h []porcupine.Operation){
		"a value before one that was acknowledged earlier": func(h []porcupine.Operation) { h[7].Output, h[2].Output = 1, 2 },
		"two values at one place":                          func(h []porcupine.Operation) { h[2].Output = 0 },
		"a place left out":                                 func(h []porcupine.Operation) { h[7].Output = 7 },
		"a read that lacks what its node acknowledged":     func(h []porcupine.Operation) { h[4].Output = 0 },
		"a fresh read that lacks what another has shown":   func(h []porcupine.Operation) { h[12].Output = 3 },
		"a read that goes back":                            func(h []porcupine.Operation) { h[10].Output, h[11].Output = 2, 1 },
		"a read of what was not submitted yet":             func(h []porcupine.Operation) { h[4].Output = 3 },
	} {
		doctored := slices.Clone(history)
		doctor(doctored)
		if porcupine.CheckOperations(logModel, doctored) {
			t.Errorf("accepted: %s", what)
		}
	}
}
