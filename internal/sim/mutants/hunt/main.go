// Command hunt runs seeds of the simulator until one fails. Package mutants builds it
// with planted bugs.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"regexp"
	"runtime/debug"

	"abad/internal/sim"
	"abad/internal/sim/mutants/found"
)

func main() {
	o := sim.Defaults(0)
	flag.Uint64Var(&o.Seed, "seed", 0, "the first seed")
	flag.IntVar(&o.Eras, "eras", 0, "the number of eras in a run")
	seeds := flag.Int("seeds", 1000, "the most seeds to run")
	plan := flag.String("plan", "", "run only the seeds whose plan matches this regular expression")
	flag.Parse()
	debug.SetGCPercent(400) // seeds are short and leave mostly garbage
	if err := hunt(o, *seeds, *plan); err != nil {
		fmt.Fprintln(os.Stderr, "hunt: error:", err)
		os.Exit(1)
	}
}

// rarestPlan is N if a plan has to match one seed in N. So the search ends if none does.
const rarestPlan = 1000

// hunt prints what it found as JSON.
func hunt(o sim.Options, seeds int, plan string) error {
	wanted, err := regexp.Compile(plan)
	if err = errors.Join(err, o.Check()); err != nil {
		return err
	}
	var runner sim.Runner
	var f found.Found
	for end := o.Seed + rarestPlan*uint64(seeds); f.Seeds < seeds && f.Failure == nil && o.Seed < end; o.Seed++ {
		if !wanted.MatchString(o.Plan()) {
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
