package exhaust

import (
	"errors"
	"fmt"
	"math"
	"runtime/metrics"
	"time"
)

// Limits bound a search. One that reaches a limit fails with [ErrLimit]. There are no
// defaults: the zero value allows nothing.
type Limits struct {
	States   int
	Memory   uint64 // bytes on the heap of the whole program
	Deadline time.Time
}

// ErrLimit says that a search is incomplete, and so has shown nothing.
var ErrLimit = errors.New("exhaust: the search is incomplete")

// ErrModel says that a model does not fit the search, or that what it assumes is false.
var ErrModel = errors.New("exhaust: bad model")

// checkEvery is the number of states from one look at the clock and the heap to the next.
// So many take a few milliseconds and megabytes.
const checkEvery = 1024

// admit reports an error unless a search that has so many states may add one.
func (l Limits) admit(states int) error {
	if most := min(l.States, math.MaxInt32); states >= most { // states are numbered with int32
		return fmt.Errorf("%w: more than %d states", ErrLimit, most)
	}
	if states%checkEvery != 0 {
		return nil
	}
	if !time.Now().Before(l.Deadline) {
		return fmt.Errorf("%w: out of time after %d states", ErrLimit, states)
	}
	heap := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	if metrics.Read(heap); heap[0].Value.Uint64() > l.Memory {
		return fmt.Errorf("%w: more than %d bytes of memory after %d states", ErrLimit, l.Memory, states)
	}
	return nil
}

// width is the most events of a node, and the most letters: sets of them are 64-bit masks.
const width = 64

// checkEvents reports an error unless the events fit into masks, and come from one of so
// many nodes or from the faulty one.
func checkEvents(events []Event, nodes int) error {
	if len(events) > width {
		return fmt.Errorf("%w: %d events, at most %d fit", ErrModel, len(events), width)
	}
	for _, e := range events {
		if e.From < Faulty || e.From >= nodes {
			return fmt.Errorf("%w: %s comes from node %d, which does not exist", ErrModel, e.Name, e.From)
		}
		if e.Letter < 0 || e.Letter >= width {
			return fmt.Errorf("%w: %s has letter %d, not one of 0 to %d", ErrModel, e.Name, e.Letter, width-1)
		}
	}
	return nil
}
