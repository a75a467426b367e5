package mutants

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"abad/internal/sim/mutants/found"
	"abad/internal/testing/tier"
)

var record = flag.Bool("record", false, "write the seeds that find the planted bugs into README.md")

// tableRow is a bug in the README, with its seed.
var tableRow = regexp.MustCompile("(?m)^\\| `([^`]+)` \\| [^|]+ \\| (\\d+) \\| [^|]+ \\|\n")

// tableRows are all rows of one table.
var tableRows = regexp.MustCompile("(\\| bug \\| what is wrong \\| seed \\| found as \\|\n.*\n)(\\|.*\n)*")

func build(t *testing.T) Hunter {
	t.Helper()
	root, err := Root(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	h, err := Build(t.Context(), root, t.TempDir(), Bugs())
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func hunt(t *testing.T, h Hunter, b Bug, first uint64, seeds int) found.Found {
	t.Helper()
	f, err := h.Hunt(t.Context(), b, first, seeds)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// Every planted bug is found, by a seed that passes without it. The seed in the README only saves the search.
func TestTeeth(t *testing.T) {
	tier.Slow(t)
	readme, err := os.ReadFile("README.md")
	if err != nil {
		t.Fatal(err)
	}
	h, bugs := build(t), Bugs()
	recorded := map[string][]string{}
	for _, row := range tableRow.FindAllStringSubmatch(string(readme), -1) {
		recorded[row[1]] = row
	}
	rows := make([]string, len(bugs))
	if *record {
		t.Cleanup(func() { writeTables(t, string(readme), rows) })
	}
	for i, b := range bugs {
		var seed uint64
		if row := recorded[b.Name]; row != nil {
			rows[i] = row[0]
			seed, _ = strconv.ParseUint(row[2], 10, 64) // it is all digits
		}
		t.Run(b.Name, func(t *testing.T) {
			t.Parallel()
			f := hunt(t, h, b, seed, 1)
			if f.Failure == nil {
				t.Logf("seed %d does not find it: -record saves the search", seed)
				f = hunt(t, h, b, 0, b.Seeds)
			}
			if f.Failure == nil {
				t.Fatalf("not found in %d seeds: %s", f.Seeds, b.Says)
			}
			without := b
			without.Name = ""
			if same := hunt(t, h, without, f.Seed, 1); same.Failure != nil {
				t.Fatalf("%s fails without the bug too: %v", same.Command, same.Failure)
			}
			t.Logf("%d seeds: %v\n%s\n%s", f.Seeds, f.Failure, f.Plan, f.Command)
			rows[i] = fmt.Sprintf("| `%s` | %s | %d | %s: %s |\n", b.Name, b.Says, f.Seed, f.Failure.Class, f.Failure.Property)
		})
	}
}

// writeTables replaces the README's tables: first that of the product, then that of the model.
func writeTables(t *testing.T, readme string, rows []string) {
	model := false
	readme = tableRows.ReplaceAllStringFunc(readme, func(old string) string {
		table := tableRows.FindStringSubmatch(old)[1]
		for i, b := range Bugs() {
			if slices.Contains(modelBugs, b.Name) == model {
				table += rows[i]
			}
		}
		model = true
		return table
	})
	if err := os.WriteFile("README.md", []byte(readme), 0o600); err != nil {
		t.Error(err)
	}
}

// The control: all bugs compile, and with none switched on the hunter finds nothing.
func TestNothingPlanted(t *testing.T) {
	tier.Slow(t)
	if f := hunt(t, build(t), Bug{}, 0, 50); f.Failure != nil || f.Seeds != 50 {
		t.Fatalf("%d seeds: %v\n%s\n%s", f.Seeds, f.Failure, f.Plan, f.Command)
	}
}

// A bug in the simulator's copy of a rule says nothing about the daemon. So only those of the model patch the simulator, and
// all others patch packages that the daemon imports.
func TestBugsAreInTheDaemon(t *testing.T) {
	daemon, err := exec.Command("go", "list", "-deps", "abad/internal/member").Output()
	if err != nil {
		t.Fatal(err)
	}
	model := 0
	for _, b := range Bugs() {
		ofModel := slices.Contains(modelBugs, b.Name)
		if ofModel {
			model++
		}
		for _, p := range b.Patches {
			if inDaemon := slices.Contains(strings.Fields(string(daemon)), "abad/"+path.Dir(p.File)); inDaemon == ofModel {
				t.Errorf("bug %s patches %s; listed as a bug of the model: %v", b.Name, p.File, ofModel)
			}
		}
	}
	if model != len(modelBugs) {
		t.Errorf("only %d of these bugs exist: %v", model, modelBugs)
	}
}

// Every patch fits its file.
func TestPatchesFit(t *testing.T) {
	root, err := Root(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := switched(root, Bugs()); err != nil {
		t.Error(err)
	}
	if _, err := switched(root, []Bug{{Name: "twin"}, {Name: "twin"}}); err == nil {
		t.Error("two bugs with the same name were accepted")
	}
	for old, want := range map[string]string{"no such text": "occurs 0 times", "type Quorum ": "outside the body"} {
		if _, err := switched(root, []Bug{{Patches: patch(quorumFile, old, "type Other ")}}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("a patch of %q: %v", old, err)
		}
	}
}
