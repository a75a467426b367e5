// Package knobs sets in a daemon what no operator can: its clock, the limits of the log, how far it may prune, and
// whether it cheats. The tests of package soak compile it in with go build -overlay. No released program has it.
package knobs

import (
	"encoding/json"
	"os"
	"strconv"
	"time"

	"abad/ledger"
)

// Env names the file with a daemon's [Knobs], as JSON.
const Env = "ABAD_SOAK_KNOBS"

// Knobs are those of one process.
type Knobs struct {
	Limits ledger.Limits
	Clock  time.Duration // how far it is ahead
	// Byzantine makes a node vote whatever its peers have heard from a twin.
	Byzantine bool
	// Repeats makes it propose values that the log has or has forgotten.
	Repeats bool
	// Archived names a file with the last block that the archive has.
	Archived string
}

// Read returns the knobs as they are now.
func Read() (k Knobs) {
	data, err := os.ReadFile(os.Getenv(Env))
	if err == nil {
		err = json.Unmarshal(data, &k)
	}
	if err != nil {
		panic("knobs: " + err.Error())
	}
	return k
}

// Archived returns the last block that the daemon may prune, or 0 while that is not known.
func Archived() uint64 {
	data, _ := os.ReadFile(Read().Archived)
	height, _ := strconv.ParseUint(string(data), 10, 64)
	return height
}

// Now is the daemon's clock.
func Now() time.Time { return time.Now().Add(Read().Clock) }
