package spec

import (
	"fmt"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"abad/internal/testing/tier"
)

// seeds is how many runs of the simulator the histories are chosen from.
const seeds = 100

// record returns histories of the simulator as a Quint module. The flags are for go run.
func record(t *testing.T, nodes int, seed uint64, seeds int, flags ...string) string {
	t.Helper()
	args := append(append([]string{"run"}, flags...), "./record", fmt.Sprint("-nodes=", nodes), fmt.Sprint("-seed=", seed), fmt.Sprint("-seeds=", seeds))
	out, err := exec.CommandContext(t.Context(), "go", args...).CombinedOutput()
	if err != nil {
		t.Fatalf("go %s: %v\n%s", strings.Join(args, " "), err, verdict(string(out)))
	}
	return string(out[strings.Index(string(out), "// seeds"):]) // go may have reported downloads
}

// validate evaluates the histories, and returns an error unless the specification allows them all.
func (q quint) validate(t *testing.T, nodes int, recorded string) (string, error) {
	t.Helper()
	headers, _ := strconv.Atoi(regexp.MustCompile(`// headers: (\d+)`).FindStringSubmatch(recorded)[1])
	q.write(t, specFile, resize(t, readFile(t, specFile), nodes, headers))
	q.write(t, "recorded.qnt", recorded)
	out, err := q.command(t.Context(), limit, "node", "--max-semi-space-size=64", "evaluate.mjs")
	if runs := strings.Count(recorded, "\n  run "); err == nil && (runs == 0 || !strings.Contains(out, fmt.Sprintf(" %d passing", runs))) {
		err = fmt.Errorf("not all of %d histories were evaluated", runs)
	}
	return out, err
}

// What correct nodes of the simulator store and send, across restarts, is what the specification allows.
func TestHistories(t *testing.T) {
	tier.Slow(t)
	q := install(t)
	t.Run("types", func(t *testing.T) {
		q.write(t, specFile, readFile(t, specFile))
		if out, err := q.command(t.Context(), limit, "node", "node_modules/.bin/quint", "typecheck", "history.qnt"); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	})
	for _, c := range []struct {
		nodes, seeds int
		shows        []string
	}{
		{4, seeds, []string{"NOTHING again", "BVAL again", "READY again", "ECHO after a restart", "FETCH", "FOUND", "SHARE", "PASS", "PASS of a peer", "a skip with PASS"}},
		{7, 20, []string{"NOTHING", "READY again"}},
	} {
		t.Run(fmt.Sprint(c.nodes, " nodes"), func(t *testing.T) {
			seed := tier.Seed(t, 1)
			for end := time.Now().Add(tier.Hunt(t)); ; seed += uint64(c.seeds) {
				recorded := record(t, c.nodes, seed, c.seeds)
				if _, failed, ok := strings.Cut(recorded, "// failure: "); ok {
					t.Fatalf("the simulator fails: %s", strings.SplitN(failed, "\n", 2)[0])
				}
				for _, sight := range c.shows {
					if tier.Hunt(t) == 0 && !strings.Contains(recorded, strconv.Quote(sight)) {
						t.Errorf("the seeds are too tame: no history shows %q", sight)
					}
				}
				if tier.Hunt(t) == 0 || strings.Contains(recorded, "\n  run ") { // a new seed may draw a frozen version
					if out, err := q.validate(t, c.nodes, recorded); err != nil {
						t.Fatalf("go run ./record -nodes=%d -seed=%d -seeds=%d: %v\n%s", c.nodes, seed, c.seeds, err, out)
					}
				}
				if time.Now().After(end) {
					return
				}
			}
		})
	}
	for _, p := range lapses {
		t.Run(p.name, func(t *testing.T) {
			out, err := q.validate(t, 4, record(t, 4, 1, seeds, p.overlay(t)))
			if err == nil || !strings.Contains(out, "> departure") {
				t.Fatalf("not noticed: %v\n%s", err, out)
			}
			t.Log(out)
		})
	}
}
