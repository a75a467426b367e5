// Package mutants measures how good the simulator is at finding bugs. It plants known
// bugs, one at a time, and looks for a seed with which the simulator finds each of
// them.
//
// A bug is a replacement of text in a source file. The patched copy is in a temporary
// directory. The go command compiles it instead of the original (`go build -overlay`),
// into a program that runs seeds until one fails. So the code of the protocols has no
// hooks and no test-only branches, and no bug can get into the daemon.
//
// The text to replace must occur exactly once. If the code changes, the bug must change
// with it, or its test fails.
package mutants

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Bug is one planted bug.
type Bug struct {
	Name    string
	Says    string // what is wrong, for the reader of the table
	Patches []Patch
	Seeds   int // number of seeds within which the simulator must find it
	Eras    int // how many eras a run has; 0: one in most seeds
	// Plan directs the search: it runs only the seeds whose plan matches this regular expression. A failure prints its plan.
	Plan string
}

// usualSeeds are enough for most bugs.
const usualSeeds = 1000

// modelBugs break the simulator's own disks, links or scheduling, so they test only its checkers. All others are in code
// that the daemon runs.
var modelBugs = []string{"no-catch-up", "torn-store", "share-on-arrival", "share-before-sync", "outcomes-end"}

// Patch replaces text that occurs exactly once in a file of the module.
type Patch struct{ File, Old, New string }

func patch(file, old, changed string) []Patch { return []Patch{{file, old, changed}} }

// Bugs returns all bugs. First come those that other implementations have had (the same
// number in brackets: variants of one), then thresholds, late nodes, ledger, driver, the end of an
// era, outcomes, and sealed values.
func Bugs() []Bug {
	var list []Bug
	for _, part := range [][]Bug{agreementBugs, thresholdBugs, lateBugs, ledgerBugs, driverBugs, eraBugs, outcomeBugs, sealedBugs} {
		for _, b := range part {
			if b.Seeds == 0 {
				b.Seeds = usualSeeds
			}
			list = append(list, b)
		}
	}
	return list
}

// Root returns the directory of the module.
func Root(ctx context.Context) (string, error) {
	out, err := exec.CommandContext(ctx, "go", "list", "-m", "-f", "{{.Dir}}").Output()
	if err != nil {
		return "", fmt.Errorf("go list -m: %w", err)
	}
	return strings.TrimSpace(string(out)), nil
}

// apply returns the patched text of every file that the bug touches.
func (b Bug) apply(root string) (map[string]string, error) {
	texts := map[string]string{}
	for _, p := range b.Patches {
		path := filepath.Join(root, filepath.FromSlash(p.File))
		text, patched := texts[path]
		if !patched {
			data, err := os.ReadFile(path)
			if err != nil {
				return nil, err
			}
			text = string(data)
		}
		if n := strings.Count(text, p.Old); n != 1 {
			return nil, fmt.Errorf("bug %s: the text %q occurs %d times in %s, and must occur once", b.Name, p.Old, n, p.File)
		}
		texts[path] = strings.Replace(text, p.Old, p.New, 1)
	}
	return texts, nil
}

// Overlay writes the patched files into dir, and returns what the go command's -overlay takes.
func (b Bug) Overlay(root, dir string) (string, error) {
	texts, err := b.apply(root)
	if err != nil {
		return "", err
	}
	return writeOverlay(dir, b.Name, texts)
}

func writeOverlay(dir, name string, texts map[string]string) (string, error) {
	overlay := struct{ Replace map[string]string }{map[string]string{}}
	for path, text := range texts {
		copied := filepath.Join(dir, fmt.Sprintf("%s-%d.go", name, len(overlay.Replace)))
		if err := os.WriteFile(copied, []byte(text), 0o600); err != nil {
			return "", err
		}
		overlay.Replace[path] = copied
	}
	data, err := json.Marshal(overlay)
	if err != nil {
		return "", err
	}
	list := filepath.Join(dir, name+".json")
	return list, os.WriteFile(list, data, 0o600)
}
