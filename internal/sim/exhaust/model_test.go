package exhaust

import (
	"errors"
	"strings"
	"testing"
	"time"
)

// limits are far above what any search here needs, also on a busy machine.
func limits(t *testing.T) Limits {
	l := Limits{States: 20_000_000, Memory: 5 << 30, Deadline: time.Now().Add(time.Hour)}
	if end, ok := t.Deadline(); ok && end.Before(l.Deadline) {
		l.Deadline = end.Add(-time.Second)
	}
	return l
}

// quotient explores one node and logs the number of states.
func quotient[S any](t *testing.T, self int, node Node[S]) *Quotient {
	t.Helper()
	start := time.Now()
	g, err := Explore(node, limits(t))
	if errors.Is(err, ErrLimit) || errors.Is(err, ErrModel) {
		t.Fatal(err)
	} else if err != nil {
		t.Fatalf("%s node %d: %v", violation, self, err)
	}
	q := Minimize(g)
	t.Logf("node %d: %d states, %d classes, %v", self, g.States(), q.Classes(), time.Since(start).Round(time.Millisecond))
	return q
}

// violation begins the line that reports a violation. The controls look for it.
const violation = "violation:"

// search fails the test if it finds a bad state.
func search(t *testing.T, nodes []*Quotient, bad func(State) string) Found {
	t.Helper()
	start := time.Now()
	found, err := Search(nodes, limits(t), bad)
	if err != nil {
		t.Fatal(err)
	}
	if found.Bad != "" {
		t.Fatalf("%s %s, after\n  %s", violation, found.Bad, strings.Join(found.Trace, "\n  "))
	}
	t.Logf("together: %d states between strides, %d of them quiet, %v", found.States, found.Quiet, time.Since(start).Round(time.Millisecond))
	return found
}

// all reports whether every node has said the letter.
func all(s State, letter int) bool {
	for _, said := range s.Said {
		if said>>letter&1 == 0 {
			return false
		}
	}
	return true
}
