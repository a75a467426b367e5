package faults

import (
	"bytes"
	"encoding/json"
	"fmt"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"time"

	"abad/internal/testing/tier"
)

// Which plans a test runs, and what is left of them.
const (
	// planEnv is a seed, or the file of a plan. With ABAD_HUNT it runs again and again.
	planEnv = "ABAD_SOAK_PLAN"
	// keepEnv names a directory for the files of each trial. Without it, only those of a failure are kept.
	keepEnv = "ABAD_SOAK_KEEP"
)

func readPlan(t *testing.T, seedOrFile string) (p plan) {
	t.Helper()
	if seed, err := strconv.ParseUint(seedOrFile, 10, 64); err == nil {
		return drawPlan(seed)
	}
	data, err := os.ReadFile(seedOrFile)
	if err == nil {
		file := json.NewDecoder(bytes.NewReader(data))
		file.DisallowUnknownFields()
		err = file.Decode(&p)
	}
	if err != nil {
		t.Fatalf("plan %s: %v", seedOrFile, err)
	}
	return p
}

// plansFor returns the plans that the environment asks for, and whether these are the usual ones.
func plansFor(t *testing.T, usual ...plan) (_ iter.Seq[plan], isUsual bool) {
	chosen, end, next := os.Getenv(planEnv), time.Now().Add(tier.Hunt(t)), drawPlan
	if chosen == "" && tier.Hunt(t) == 0 {
		return slices.Values(usual), true
	}
	if chosen != "" {
		p := readPlan(t, chosen)
		next = func(uint64) plan { return p }
	}
	first := tier.Seed(t, 0)
	return func(yield func(plan) bool) {
		for seed := first; yield(next(seed)) && time.Now().Before(end); seed++ {
		}
	}, false
}

// newTrialDir returns a directory that has the plan.
func newTrialDir(p plan) (dir string, err error) {
	if keep := os.Getenv(keepEnv); keep != "" {
		if err := os.MkdirAll(keep, 0o700); err != nil {
			return "", err
		}
	}
	if dir, err = os.MkdirTemp(os.Getenv(keepEnv), fmt.Sprintf("abad-trial-%d-", p.Seed)); err != nil {
		return "", err
	}
	return dir, os.WriteFile(filepath.Join(dir, planFile), p.encode(), 0o600)
}

func dropTrialDir(dir string) {
	if os.Getenv(keepEnv) == "" {
		os.RemoveAll(dir)
	}
}

// howToRepeat ends the report of a failure.
func howToRepeat(dir, test string) string {
	command := fmt.Sprintf("%s=%s go test ./test/faults -count=1 -run '^%s$'", planEnv, filepath.Join(dir, planFile), test)
	if bug := os.Getenv(bugEnv); bug != "" {
		command = fmt.Sprintf("%s=%s %s", bugEnv, bug, command)
	}
	return fmt.Sprintf("logs, homes, %s and timeline.svg are in %s\nthe same plan again: %s", storyFile, dir, command)
}

// runProcesses runs a trial with real processes.
func runProcesses(t *testing.T, p plan, ownDisks bool, total tally) {
	dir := must(newTrialDir(p))
	defer func() {
		if t.Failed() {
			t.Logf("%v\n%s", p, howToRepeat(dir, "TestHistoriesOfProcesses"))
		} else {
			dropTrialDir(dir)
		}
	}()
	runTrial(t, p, withProcesses(ownDisks), dir, total)
}

// want fails the test unless the trials had all of these.
func (total tally) want(t *testing.T, wanted ...string) {
	t.Helper()
	if lacking := slices.DeleteFunc(wanted, func(what string) bool { return total[what] > 0 }); len(lacking) > 0 && !t.Failed() {
		t.Errorf("no trial had %q", lacking)
	}
}
