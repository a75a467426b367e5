// Package found is the output of the hunter.
package found

import "abad/internal/sim"

// Found is the outcome of a hunt.
type Found struct {
	Seeds   int          // number of seeds run, with the failing one
	Seed    uint64       // the last one
	Failure *sim.Failure // nil if no seed failed
	Plan    string       // of the last seed
	Command string       // the command that runs it
}
