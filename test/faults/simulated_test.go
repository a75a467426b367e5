package faults

import (
	"iter"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/api"
	"abad/internal/testing/knobs"
	"abad/internal/testing/tier"
)

// Trials in simulated time. The usual ones are some fixed seeds, and the plans that have once found a bug. A hunt goes on with
// seed after seed.
func TestSimulation(t *testing.T) {
	if dir := os.Getenv(trialEnv); dir != "" {
		simulate(t, dir)
		return
	}
	tier.Slow(t)
	s, began := newSimulator(t), time.Now()
	plans, usual := plansFor(t, usualPlans(t)...)
	repeats := os.Getenv(planEnv) != ""
	total, failed := s.runAll(t, plans, repeats)
	t.Logf("%d of %d trials have failed, in %v: %v", len(failed), total["trials"], time.Since(began).Round(time.Second), total)
	if len(failed) > 0 {
		first := failed[0]
		if !repeats {
			t.Logf("seed %d has failed; shortening its %d faults", first.plan.Seed, first.plan.steps())
			first = shorten(first, func(p plan) result { return s.run(t.Context(), p) }, time.Now().Add(3*time.Minute))
		}
		t.Fatalf("%v\n%s\n%s", first.plan, first.report, howToRepeat(first.dir, t.Name()))
	}
	if usual {
		total.want(t, usualEvents()...)
		s.checkEndless(t)
	}
}

// checkEndless wants a report of a trial that never ends.
func (s simulator) checkEndless(t *testing.T) {
	p := drawPlan(0)
	p.Age, s.limit = 1<<40, 2*time.Second
	r := s.run(t.Context(), p)
	if dropTrialDir(r.dir); !strings.Contains(r.report, "the trial hangs or spins") {
		t.Errorf("the report of an endless trial is %q", r.report)
	}
}

func usualPlans(t *testing.T) (plans []plan) {
	for _, seed := range []uint64{
		2237, 2209, 2297, 2099, 2188, 2001, 2032, 2143, 2134, 2075, 2063, 2222, 2189, 2152, 2022, 2083, 2078, 2110, 2034, 2050, 2033, 2000,
	} {
		plans = append(plans, drawPlan(seed))
	}
	for _, file := range must(filepath.Glob("testdata/plans/*.json")) {
		plans = append(plans, readPlan(t, file))
	}
	return plans
}

// usualEvents returns what the usual plans must have between them.
func usualEvents() []string {
	want := []string{
		dead, mute, lying, refusedTurns, liarsUpgrade, acceptedValues, leftBehind, gaps, filledGaps, editedOutcomes, loneProofs, loneBeacons,
		repeatedEntries, forgedEntries, earlyEntries, damagedTopics, loneTopics, keptValues, revokedTokens, "answered: " + manyNamesKind, "trials with 7 nodes",
	}
	for _, o := range []api.Outcome{api.EntryAppended, api.EntryChanged, api.EntryNotAllowed, api.EntryConditionFailed} {
		want = append(want, entriesWith(o))
	}
	for _, e := range []knobs.Event{knobs.Write, knobs.Frame, knobs.Pruning, knobs.Download, knobs.Install, knobs.LastBlock} {
		want = append(want, faultsAt(e))
	}
	if runtime.GOOS == "linux" {
		want = append(want, badPage, shortWrite, failedSync)
	}
	for _, f := range faults {
		want = append(want, f.name)
	}
	return want
}

// runAll runs a trial on each processor. It ends after a failure, unless goOn is set.
func (s simulator) runAll(t *testing.T, plans iter.Seq[plan], goOn bool) (total tally, failed []result) {
	var mu sync.Mutex
	var running errgroup.Group
	running.SetLimit(runtime.GOMAXPROCS(0))
	total, told := tally{}, time.Now()
	for p := range plans {
		running.Go(func() error {
			r := s.run(t.Context(), p)
			mu.Lock()
			defer mu.Unlock()
			for what, count := range r.total {
				total[what] += count
			}
			if r.report != "" {
				failed = append(failed, r)
			}
			if time.Since(told) > time.Minute {
				told = time.Now()
				t.Logf("%d trials so far, the last with seed %d", total["trials"], p.Seed)
			}
			return nil
		})
		mu.Lock()
		ends := len(failed) > 0 && !goOn
		mu.Unlock()
		if ends {
			break
		}
	}
	running.Wait()
	return total, failed
}
