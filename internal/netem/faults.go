package netem

import (
	"os"
	"time"
)

// State is the condition of all links of a node, in both directions.
type State byte

// A link has the worse state of its two nodes.
const (
	Up   State = iota
	Slow       // packets take SlowDelay longer; once the link is up again, new packets overtake them
	Cut        // packets are lost
)

// SlowDelay is about the longest one-way delay between two places on earth.
const SlowDelay = 300 * time.Millisecond

// SetState changes the state of a node in the file that [Network].States names. It holds for each packet that
// any process sends afterwards.
func SetState(file string, node int, s State) error {
	f, err := os.OpenFile(file, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	if _, err := f.WriteAt([]byte{byte(s)}, int64(node)); err != nil {
		f.Close()
		return err
	}
	return f.Close()
}

// state returns the state of the link to a node. It reads the file for each burst, because with a cache two
// nodes could be cut off at once while the fault moves.
func (l *lines) state(to int) State {
	if l.states == nil {
		return Up
	}
	all := make([]byte, len(l.to))
	_, _ = l.states.ReadAt(all, 0) // nodes beyond the end of the file are up
	return State(max(all[l.self], all[to]))
}
