package mutants

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"abad/internal/sim/mutants/found"
	"abad/internal/tier"
)

var (
	only  = flag.String("teeth.only", "", "hunt the bugs with these names, separated by commas")
	table = flag.String("teeth.table", "", "hunt every planted bug, and write the table of the documentation to this file")
)

// chosen returns the bugs to hunt.
func chosen(t *testing.T) []Bug {
	switch {
	case *only != "":
		return slices.DeleteFunc(Bugs(), func(b Bug) bool { return !slices.Contains(strings.Split(*only, ","), b.Name) })
	case *table != "" || tier.Hunt(t) > 0:
		return Bugs()
	}
	return tier.Share(t, slices.DeleteFunc(Bugs(), func(b Bug) bool { return b.Seeds > usualSeeds }), 25) // the others can take ten minutes each
}

// Each bug has its turn, or else takes many seeds and is in a hunt.
func TestEveryBugIsHunted(t *testing.T) {
	t.Setenv("ABAD_HUNT", "1s")
	if hunted := chosen(t); len(hunted) != len(Bugs()) {
		t.Errorf("a hunt has %d of %d bugs", len(hunted), len(Bugs()))
	}
	t.Setenv("ABAD_HUNT", "")
	hunted := map[string]bool{}
	for turn := range len(Bugs()) {
		t.Setenv("ABAD_TURN", fmt.Sprint(turn))
		for _, b := range chosen(t) {
			hunted[b.Name] = true
		}
	}
	for _, b := range Bugs() {
		if !hunted[b.Name] && b.Seeds <= usualSeeds {
			t.Errorf("no turn hunts %s", b.Name)
		}
	}
}

// Every planted bug is found within its number of seeds, by a seed that passes without it.
func TestTeeth(t *testing.T) {
	tier.Long(t)
	root, err := Root(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var rows []string
	bugs := chosen(t)
	if len(bugs) == 0 {
		t.Fatalf("there is no bug %q", *only)
	}
	control, err := Bug{Name: "none"}.Build(t.Context(), root, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for _, b := range bugs {
		t.Run(b.Name, func(t *testing.T) {
			f := hunt(t, root, b)
			if f.Failure == nil {
				t.Fatalf("not found in %d seeds: %s", f.Seeds, b.Says)
			}
			same, err := Bug{Seeds: 1, Eras: b.Eras}.Hunt(t.Context(), control, uint64(f.Seeds-1))
			if err != nil {
				t.Fatal(err)
			}
			if same.Failure != nil {
				t.Fatalf("%s fails without the bug too: %v", same.Command, same.Failure)
			}
			t.Logf("%d seeds: %v\n%s\n%s", f.Seeds, f.Failure, f.Plan, f.Command)
			rows = append(rows, fmt.Sprintf("| `%s` | %s | %d | %s: %s |", b.Name, b.Says, f.Seeds, f.Failure.Class, f.Failure.Property))
		})
	}
	if *table != "" {
		head := "| bug | what is wrong | seeds | found as |\n|---|---|---|---|\n"
		if err := os.WriteFile(*table, []byte(head+strings.Join(rows, "\n")+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

func hunt(t *testing.T, root string, b Bug) found.Found {
	t.Helper()
	binary, err := b.Build(t.Context(), root, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	f, err := b.Hunt(t.Context(), binary, 0)
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// The control: without a bug the hunter finds nothing.
func TestNothingPlanted(t *testing.T) {
	tier.Slow(t)
	root, err := Root(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if f := hunt(t, root, Bug{Name: "none", Seeds: 50}); f.Failure != nil {
		t.Fatalf("%v\n%s\n%s", f.Failure, f.Plan, f.Command)
	}
}

// Every patch fits its file, including those that this run does not hunt.
func TestPatchesFit(t *testing.T) {
	root, err := Root(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	names := map[string]bool{}
	for _, b := range Bugs() {
		if _, err := b.apply(root); err != nil {
			t.Error(err)
		}
		if names[b.Name] {
			t.Errorf("two bugs are called %s", b.Name)
		}
		names[b.Name] = true
	}
	if _, err := (Bug{Name: "x", Patches: patch(quorumFile, "no such text", "")}).apply(root); err == nil {
		t.Error("a patch that does not fit is applied")
	}
}
