// Command hunt runs seeds of the simulator until one fails. Package mutants builds it
// with planted bugs.
package main

import (
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"runtime/debug"

	"abad/bft"
	"abad/internal/sim"
	"abad/internal/sim/mutants/found"
)

func main() {
	o := sim.Defaults(0)
	flag.Uint64Var(&o.Seed, "seed", 0, "the first seed")
	flag.IntVar(&o.Eras, "eras", 0, "the number of eras in a run")
	seeds := flag.Int("seeds", 1000, "the most seeds to run")
	nodes := flag.Int("nodes", 0, "the size of the cluster")
	adversary := flag.String("adversary", "", "the scheduler")
	old := flag.Bool("old", false, "leave out the seeds that begin under the newest protocol version")
	flag.Parse()
	o.Nodes, o.Adversary = cmp.Or(*nodes, o.Nodes), cmp.Or(*adversary, o.Adversary)
	debug.SetGCPercent(400) // seeds are short and leave mostly garbage
	if err := hunt(o, *seeds, *old); err != nil {
		fmt.Fprintln(os.Stderr, "hunt: error:", err)
		os.Exit(1)
	}
}

// hunt prints what it found as JSON.
func hunt(o sim.Options, seeds int, old bool) error {
	if err := o.Check(); err != nil {
		return err
	}
	var runner sim.Runner
	var f found.Found
	for ; f.Seeds < seeds && f.Failure == nil; o.Seed++ {
		if old && o.Rules() == bft.NewestRules {
			continue
		}
		r, err := runner.Run(o)
		if err != nil {
			return err
		}
		f = found.Found{Seeds: f.Seeds + 1, Seed: o.Seed, Failure: r.Failure, Plan: r.Plan, Command: o.Command()}
	}
	return json.NewEncoder(os.Stdout).Encode(f)
}
