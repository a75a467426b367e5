// Package knobs sets in a daemon what no operator can: its clock, the limits of the log, how far it may prune, whether it
// cheats, and the machine that it runs on. The tests in test/faults compile it in with go build -overlay. No released
// program has it.
package knobs

import (
	"fmt"
	"os"
	"time"

	"abad/ledger"
)

// Knobs are those of one process.
type Knobs struct {
	Limits ledger.Limits
	Clock  time.Duration // how far it is ahead
	// Byzantine makes a node vote whatever its peers have heard from a twin.
	Byzantine bool
	// Repeats makes it propose values that the log has or has forgotten.
	Repeats bool
	// PeerLags tells a liar that a peer votes ahead, and cannot check its headers.
	PeerLags bool
	Lies     Lies
	// Archived names a file with the two numbers of an [Archive].
	Archived string
}

// Read returns the knobs as they are now.
func Read() Knobs { return Here().Knobs() }

// Archive says up to which blocks the archive has the values, and the beacons.
type Archive struct{ Values, Beacons uint64 }

// Archived returns how far the daemon may prune values and headers, or zeros while that is not known.
func Archived() (a Archive) {
	data, _ := os.ReadFile(Read().Archived)
	_, _ = fmt.Sscan(string(data), &a.Values, &a.Beacons)
	return a
}

// Now is the daemon's clock.
func Now() time.Time { return time.Now().Add(Read().Clock) }
