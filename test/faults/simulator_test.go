package faults

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"abad/internal/sim/mutants"
	"abad/internal/testing/proctest"
	"abad/internal/testing/testnet"
)

// Each simulated trial has a process of its own. So a panic, a hang or a leak ends only that one, and each needs only one processor.

const (
	// trialEnv tells such a process its directory.
	trialEnv = "ABAD_SOAK_TRIAL"
	// coverEnv names a directory for the coverage of the trials, see go tool covdata.
	coverEnv   = "ABAD_SOAK_COVER"
	tallyFile  = "tally.json"
	outputFile = "output.txt"
	// longestTrial is real time. A trial takes seconds.
	longestTrial = 10 * time.Minute
)

// simulator has the programs for simulated trials: these tests, and the command that the operators run.
type simulator struct {
	tests, program string
	limit          time.Duration // of real time for a trial
}

func newSimulator(t *testing.T) simulator {
	s := simulator{tests: filepath.Join(t.TempDir(), "faults.test"), program: buildWithKnobs(t), limit: longestTrial}
	build := []string{"test", "-c", "-vet=off", "-tags=simulation", "-ldflags=-checklinkname=0", "-o", s.tests}
	goroot := linkGoRoot(t)
	if patches := trialPatches(t, os.Getenv(bugEnv)); os.Getenv(coverEnv) == "" {
		goBuild(t, goroot, ".", append(build, overlay(t, slices.Concat(patches, diskPatches, osPatches(goroot))))...)
	} else {
		patches, build = append(patches, diskPatches...), append(build, overlay(t, osPatches(goroot)))
		goBuild(t, goroot, patchedCopy(t, patches), append(build, "-coverpkg=./internal/node/...,./internal/log/logstore,./internal/log/topics", "./test/faults")...)
	}
	return s
}

// patchedCopy returns a copy of the module, because go tool cover ignores overlays.
func patchedCopy(t *testing.T, patches []mutants.Patch) (root string) {
	root = t.TempDir()
	proctest.Output(t, exec.Command("cp", "-a", "../../.", root))
	for _, p := range patches {
		file := filepath.Join(root, p.File)
		if err := os.WriteFile(file, []byte(strings.Replace(string(must(os.ReadFile(file))), p.Old, p.New, 1)), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return root
}

// result is that of a simulated trial.
type result struct {
	plan   plan
	dir    string
	total  tally
	report string // "": it has passed
}

func (s simulator) run(ctx context.Context, p plan) result {
	r := result{plan: p, dir: must(newTrialDir(p))}
	homes := must(os.MkdirTemp(testnet.MemoryDir(), "abad-test-"))
	defer os.RemoveAll(homes)
	ctx, cancel := context.WithTimeout(ctx, s.limit)
	defer cancel()
	cmd := exec.CommandContext(ctx, s.tests, "-test.run=^TestSimulation$")
	if dir := os.Getenv(coverEnv); dir != "" {
		cmd.Args = append(cmd.Args, "-test.gocoverdir="+dir)
	}
	cmd.Env = append(os.Environ(), programEnv+"="+s.program, trialEnv+"="+r.dir, planEnv+"="+filepath.Join(r.dir, planFile), "TMPDIR="+homes,
		"GOMAXPROCS=1", "GOGC=400", "GOMEMLIMIT=1GiB")
	cmd.SysProcAttr, cmd.WaitDelay = proctest.ChildAttributes(), patience
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGQUIT) } // which prints the goroutines
	out, err := cmd.CombinedOutput()
	if counts, err := os.ReadFile(filepath.Join(r.dir, tallyFile)); err == nil {
		json.Unmarshal(counts, &r.total)
	}
	switch at := crash.FindIndex(out); {
	case err == nil:
		dropTrialDir(r.dir)
		return r
	case ctx.Err() != nil:
		r.report = fmt.Sprintf("%slimits: the trial hangs or spins, and was ended after %v of real time\n%s", violation, s.limit, whereItHangs(r.dir, out))
	case at != nil:
		r.report = fmt.Sprintf("%slimits: %.4000s", violation, out[at[0]:])
	default:
		r.report = fmt.Sprintf("%.20000s%v", out, err)
	}
	os.WriteFile(filepath.Join(r.dir, outputFile), out, 0o600)
	return r
}

// whereItHangs returns the end of a trial's story, and the goroutines that keep the clock from moving.
func whereItHangs(dir string, dump []byte) string {
	story, _ := os.ReadFile(filepath.Join(dir, storyFile))
	lines := strings.SplitAfter(string(story), "\n")
	var busy []string
	for stack := range strings.SplitSeq(string(dump), "\n\n") {
		head, _, _ := strings.Cut(stack, "\n")
		if strings.Contains(head, "synctest bubble") && !strings.Contains(head, "durable") && len(busy) < 5 {
			busy = append(busy, fmt.Sprintf("%.2000s", stack))
		}
	}
	return fmt.Sprintf("%s%s\nall goroutines are in %s", strings.Join(lines[max(0, len(lines)-6):], ""), strings.Join(busy, "\n\n"), outputFile)
}

// simulate is what the process of a trial does.
func simulate(t *testing.T, dir string) {
	p, total, now, over := readPlan(t, os.Getenv(planEnv)), tally{}, time.Now(), false
	defer func() {
		if over {
			recover() // synctest panics because goroutines of killed daemons are left
		}
		if err := os.WriteFile(filepath.Join(dir, tallyFile), must(json.Marshal(total)), 0o600); err != nil {
			t.Error(err)
		}
	}()
	synctest.Test(t, func(t *testing.T) {
		defer func() { over = true }()
		time.Sleep(time.Until(now)) // files have real times
		runTrial(t, p, inSimulation, dir, total)
		time.Sleep(10 * time.Second) // for the killed daemons to close their files
	})
}

var brokenPromise = regexp.MustCompile(violation + `[^:]*`)

// shorten drops faults from a plan for as long as it breaks one of the same promises, and there is time. The last ones go first,
// because they change nothing before them. Goroutines run in any order, so a shorter plan gets several tries.
func shorten(failed result, run func(plan) result, end time.Time) result {
	const tries = 2
	broken := brokenPromise.FindAllString(failed.report, -1)
	try := func(p plan) {
		for i := 0; i < tries && time.Now().Before(end); i++ {
			r := run(p)
			if r.report != "" && (broken == nil || slices.Contains(broken, brokenPromise.FindString(r.report))) {
				dropTrialDir(failed.dir)
				failed = r
				return
			}
			dropTrialDir(r.dir)
		}
	}
	for size := max(1, failed.plan.steps()/2); size > 0; size /= 2 {
		for last := failed.plan.steps(); last > 0; last -= size {
			try(failed.plan.without(last-size, last))
		}
	}
	return failed
}
