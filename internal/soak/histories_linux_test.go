package soak

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"abad/api"
	"abad/internal/sim/mutants"
	"abad/internal/tier"
)

// Trials with all faults. The usual seeds have four rounds each. A hunt goes on with seed after seed.
func TestHistoriesOfFourNodes(t *testing.T) {
	tier.Slow(t)
	want := []string{refusedTurns, liarsUpgrade, acceptedValues, leftBehind, gaps, filledGaps, editedOutcomes, loneProofs, loneBeacons,
		repeatedEntries, forgedEntries, earlyEntries, damagedTopics, loneTopics}
	for _, o := range []api.Outcome{api.EntryAppended, api.EntryChanged, api.EntryNotAllowed, api.EntryConditionFailed} {
		want = append(want, entriesWith(o))
	}
	for _, f := range faults {
		want = append(want, f.name)
	}
	// Two fragile nodes among nodes that all prune, once also headers. Two upgrades with a Byzantine node: of a log that forgets,
	// and of one that does not, where one node prunes.
	histories(t, 4, []uint64{1457, 2279, 2767, 4543}, want)
}

func TestHistoriesOfSevenNodes(t *testing.T) {
	tier.Slow(t)
	histories(t, 7, []uint64{1777}, []string{refusedTurns, liarsUpgrade, acceptedValues, "twins", "rot"})
}

// histories runs trials. want is what the usual ones must have between them, see [tally].
func histories(t *testing.T, n int, usual []uint64, want []string) {
	if os.Getenv(programEnv) == "" {
		t.Parallel()
		inOwn(t, buildWithKnobs(t), syscall.CLONE_NEWNS|syscall.CLONE_NEWNET, "file systems and a network")
		return
	}
	setLoopback(t, 65536)
	total, began := tally{}, time.Now()
	run := func(p plan) { t.Run(fmt.Sprint(p.seed), func(t *testing.T) { runTrial(t, p, true, total) }) }
	if tier.Hunt(t) > 0 {
		for seed := tier.Seed(t, 0); total["trials"] == 0 || time.Since(began) < tier.Hunt(t) && !t.Failed(); seed++ {
			run(drawPlan(seed, n))
		}
	} else {
		for _, seed := range usual {
			p := drawPlan(seed, n)
			p.rounds = 4
			run(p)
		}
		if lacking := slices.DeleteFunc(want, func(what string) bool { return total[what] > 0 }); len(lacking) > 0 {
			t.Errorf("no trial had %q", lacking)
		}
	}
	t.Logf("%d nodes, after %v: %v", n, time.Since(began).Round(time.Second), total)
}

// knobPatches compile package knobs into the node.
var knobPatches = []mutants.Patch{
	withKnobs("internal/node/node.go"),
	{File: "internal/node/node.go", Old: "conf.hooks.now = time.Now\n", New: "conf.hooks.now, conf.hooks.limits = knobs.Now, knobs.Read().Limits\n"},
	withKnobs("internal/node/mempool/retries.go"),
	{File: "internal/node/mempool/retries.go", Old: "if len(vs[0].Payload) == 0 {", New: "if len(vs[0].Payload) == 0 || knobs.Read().Repeats {"},
	withKnobs("internal/node/mempool/batcher.go"),
	{File: "internal/node/mempool/batcher.go", Old: "case b.expiry.Load().has(v.ID.Birth()):", New: "case b.expiry.Load().has(v.ID.Birth()) && !knobs.Read().Repeats:"},
	withKnobs("internal/node/rollback/guard.go"),
	{File: "internal/node/rollback/guard.go", Old: "if w.peers.Quorum.All() == 1", New: "if knobs.Read().Byzantine || w.peers.Quorum.All() == 1"},
	{File: "internal/node/rollback/guard.go", Old: "own && !s.knows(t) {", New: "own && !s.knows(t) && !knobs.Read().Byzantine {"},
	withKnobs("internal/server/values.go"),
	{File: "internal/server/values.go", Old: "topic.Is(v.Payload)", New: "topic.Is(v.Payload) && !knobs.Read().Byzantine"},
	{File: "internal/home/config.go", Old: "const MinRetain = 512", New: fmt.Sprint("const MinRetain = ", leastRetain)},
	{File: "internal/home/config.go", Old: "minRetainHeaders = 20000", New: fmt.Sprint("minRetainHeaders = ", leastHeaders)},
	{File: "internal/logstore/pruner.go", Old: "leastWait = 2 * ledger.MaxUncertified", New: fmt.Sprint("leastWait = ", 2*leastRetain)},
	withKnobs("internal/logstore/pruner.go"),
	{File: "internal/logstore/pruner.go", Old: "p.conf.Unneeded()", New: "min(p.conf.Unneeded(), knobs.Archived())"},
}

func withKnobs(file string) mutants.Patch {
	return mutants.Patch{File: file, Old: "\nimport (\n", New: "\nimport \"abad/internal/soak/knobs\"\nimport (\n"}
}

// overlay returns the flag of the go command that compiles these patches.
func overlay(t *testing.T, patches []mutants.Patch) string {
	t.Helper()
	root, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	file, err := mutants.Bug{Name: "soak", Patches: patches}.Overlay(root, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return "-overlay=" + file
}

// building lets the second build find the packages of the first in the cache.
var building sync.Mutex

// buildWithKnobs builds the daemon, with the bug that [bugEnv] names if there is one.
func buildWithKnobs(t *testing.T) (program string) {
	building.Lock()
	defer building.Unlock()
	program = filepath.Join(t.TempDir(), "abad")
	flag := overlay(t, slices.Concat(knobPatches, pastBugs[os.Getenv(bugEnv)]))
	if out, err := exec.Command("go", "build", flag, "-ldflags", "-s -w", "-o", program, "../../cmd/abad").CombinedOutput(); err != nil {
		t.Fatalf("build the daemon: %v\n%s", err, out)
	}
	return program
}
