// Package knobs sets in a daemon what no operator can: its clock, the limits of the log, how far it may prune, whether it
// cheats, and the machine that it runs on. The tests of package soak compile it in with go build -overlay. No released
// program has it.
package knobs

import (
	"os"
	"strconv"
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
	Lies    Lies
	// Archived names a file with the last block that the archive has.
	Archived string
}

// Read returns the knobs as they are now.
func Read() Knobs { return Here().Knobs() }

// Archived returns the last block that the daemon may prune, or 0 while that is not known.
func Archived() uint64 {
	data, _ := os.ReadFile(Read().Archived)
	height, _ := strconv.ParseUint(string(data), 10, 64)
	return height
}

// Now is the daemon's clock.
func Now() time.Time { return time.Now().Add(Read().Clock) }
