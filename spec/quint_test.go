package spec

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"abad/internal/testing/tier"
)

var update = flag.Bool("update", false, "sample new traces, and keep them in "+keptFile)

const (
	// limit is for one run of Quint. A batch takes about two minutes of CPU.
	limit = 20 * time.Minute
	// batch is how many samples a long run of Quint takes.
	batch = 40
	// maxBatches is when -update gives up on a rule that no sample exercises.
	maxBatches = 10
	// maxSteps is several times the length of a usual trace of seven nodes. The replay refuses a trace that it cuts short.
	maxSteps = 5000
)

// quint is a directory in which Quint is installed. It is outside the tree, which Go's tools and tests walk.
type quint string

func install(t *testing.T) quint {
	t.Helper()
	if _, err := exec.LookPath("npm"); err != nil {
		tier.Lacks(t, "npm")
	}
	q := quint(t.TempDir())
	for _, name := range []string{"package.json", "package-lock.json", "adversary.qnt", "history.qnt", "evaluate.mjs"} {
		q.write(t, name, readFile(t, name))
	}
	if out, err := q.command(t.Context(), limit, "npm", "ci", "--ignore-scripts", "--prefer-offline", "--no-audit", "--no-fund", "--fetch-retries=5"); err != nil {
		t.Fatalf("npm ci: %v\n%s", err, out)
	}
	return q
}

func (q quint) write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.WriteFile(filepath.Join(string(q), name), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

func (q quint) command(ctx context.Context, limit time.Duration, name string, args ...string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir, cmd.Env, cmd.WaitDelay = string(q), append(os.Environ(), "FORCE_COLOR=0"), time.Second
	out, err := cmd.CombinedOutput()
	if ctx.Err() != nil {
		return "", fmt.Errorf("cut off, with a time limit of %v: %w", limit, ctx.Err())
	}
	return string(out), err
}

// resize returns the specification for other numbers of nodes and of headers in a slot.
func resize(t *testing.T, spec string, nodes, headers int) string {
	t.Helper()
	spec = plant{"nodes", specFile, "N = 4", fmt.Sprint("N = ", nodes)}.applyTo(t, spec)
	return plant{"headers", specFile, "HEADERS = 1.to(2)", fmt.Sprintf("HEADERS = 1.to(%d)", headers)}.applyTo(t, spec)
}

// run typechecks a specification, and checks all its invariants in each state of so many samples.
func (q quint) run(t *testing.T, limit time.Duration, spec string, seed uint64, samples int) (string, error) {
	t.Helper()
	q.write(t, specFile, spec)
	args := []string{
		"--max-semi-space-size=64", "node_modules/.bin/quint", "run", "adversary.qnt", "--backend=typescript", "--init=start", "--step=printAndMove",
		"--seed=" + strconv.FormatUint(seed, 10), "--max-samples=" + strconv.Itoa(samples), "--max-steps=" + strconv.Itoa(maxSteps),
		"--verbosity=1", "--invariants",
	}
	return q.command(t.Context(), limit, "node", append(args, names(spec, `\binvariant (\w+)`)...)...)
}

// verdict returns what Quint has printed last.
func verdict(out string) string { return out[max(0, len(out)-2000):] }

// sample returns new traces, in which the invariants hold.
func (q quint) sample(t *testing.T, nodes int, seed uint64, samples int) []trace {
	t.Helper()
	out, err := q.run(t, limit, resize(t, readFile(t, specFile), nodes, 2), seed, samples)
	if err != nil || !strings.Contains(out, "[ok]") {
		t.Fatalf("--seed=%d: %v\n%s", seed, err, verdict(out))
	}
	traces, err := parse(out)
	if err != nil || len(traces) != samples {
		t.Fatalf("--seed=%d: %d of %d traces: %v", seed, len(traces), samples, err)
	}
	for i := range traces {
		traces[i].Name = fmt.Sprintf("N = %d, --seed=%d, trace %d", nodes, seed, i+1)
	}
	return traces
}

// spread keeps seeds apart. Quint's generator counts up from its seed, so neighbours share their numbers.
func spread(seed uint64) uint64 { return seed * 0x9e3779b97f4a7c15 }

// The invariants hold in new samples of the specification, and the real code does the same in each step.
func TestSamples(t *testing.T) {
	tier.Slow(t)
	q := install(t)
	if *update {
		keep(t, q)
		return
	}
	t.Run("cut off", func(t *testing.T) {
		_, err := q.run(t, 100*time.Millisecond, readFile(t, specFile), 1, 1e6)
		wantError(t, "a million samples", err, "time limit")
	})
	t.Run("new", func(t *testing.T) { replayNew(t, q, 4, 2, batch) })
	t.Run("seven", func(t *testing.T) { replayNew(t, q, 7, 1, batch/8) })
	for _, b := range bugs {
		t.Run(b.name, func(t *testing.T) { findBug(t, q, b) })
	}
}

// replayNew takes so many samples, or in a hunt one batch after another.
func replayNew(t *testing.T, q quint, nodes, samples, batch int) {
	seed := tier.Seed(t, maxBatches+1) // the seeds before it are those of the kept traces
	if tier.Hunt(t) >= time.Minute {
		samples = batch
	}
	traces, steps := 0, 0
	for end := time.Now().Add(tier.Hunt(t)); traces == 0 || time.Now().Before(end); seed++ {
		for _, tr := range q.sample(t, nodes, spread(seed), samples) {
			if err := replay(tr, map[string]bool{}); err != nil {
				t.Fatalf("%s: %v", tr.Name, err)
			}
			traces, steps = traces+1, steps+len(tr.Steps)
		}
	}
	t.Logf("%d traces, %d steps", traces, steps)
}

// keep writes keptFile: a batch of traces, as many more as it takes to exercise everything, and two of seven nodes.
func keep(t *testing.T, q quint) {
	spec, met := readFile(t, specFile), map[string]bool{}
	k := kept{Version: version(spec)}
	for seed := uint64(1); len(unmet(spec, met)) > 0; seed++ {
		if seed > maxBatches {
			t.Fatalf("none of %d traces exercises %q", maxBatches*batch, unmet(spec, met))
		}
		for _, tr := range q.sample(t, 4, spread(seed), batch) {
			before := len(met)
			if err := replay(tr, met); err != nil {
				t.Fatalf("%s: %v", tr.Name, err)
			}
			if seed == 1 || len(met) > before {
				k.Traces = append(k.Traces, tr)
			}
		}
		t.Logf("%d traces do not exercise %q", seed*batch, unmet(spec, met))
	}
	seven := q.sample(t, 7, spread(1), 2)
	replayAll(t, seven)
	k.Traces = append(k.Traces, seven...)
	if err := os.WriteFile(keptFile, pack(t, k), 0o600); err != nil {
		t.Fatal(err)
	}
}
