package proof

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"abad/internal/testing/tier"
)

func needProgram(t *testing.T, name string) {
	if _, err := exec.LookPath(name); err != nil {
		tier.Lacks(t, name)
	}
}

// inJavaScript starts the checker of js/ on some vectors. wait returns what it says, and its peak memory in bytes.
func inJavaScript(t *testing.T, vectors []vector, flags ...string) (wait func() ([]verdict, int)) {
	needProgram(t, "node")
	var in, out, errs bytes.Buffer
	for _, v := range vectors {
		in.Write(append(must(json.Marshal(v)), '\n'))
	}
	node := exec.CommandContext(t.Context(), "node", append(flags, "testdata/judge.mjs")...)
	node.Stdin, node.Stdout, node.Stderr = &in, &out, &errs
	if err := node.Start(); err != nil {
		t.Fatal(err)
	}
	return func() ([]verdict, int) {
		if err := node.Wait(); err != nil {
			t.Fatalf("after %d verdicts: %v\n%.2000s", bytes.Count(out.Bytes(), []byte("\n")), err, &errs)
		}
		verdicts, lines, kib := make([]verdict, len(vectors)), json.NewDecoder(&out), 0
		for i := range verdicts {
			if err := lines.Decode(&verdicts[i]); err != nil {
				t.Fatal(err)
			}
		}
		if err := lines.Decode(&kib); err != nil {
			t.Fatal(err)
		}
		return verdicts, kib << 10
	}
}

// bothSay requires of both checkers what the vectors say.
func bothSay(t *testing.T, vectors []vector) {
	verdicts, _ := inJavaScript(t, vectors)()
	for i, v := range vectors {
		if got := v.judge(); got.String() != v.verdict.String() || verdicts[i].String() != v.verdict.String() {
			t.Errorf("%s: %v in Go and %v in JavaScript, want %v", v.Name, got, verdicts[i], v.verdict)
		}
	}
}

func TestVectorsInJavaScript(t *testing.T) {
	tier.Slow(t)
	bothSay(t, readVectors(t))
}

func TestArgumentsInJavaScript(t *testing.T) {
	tier.Slow(t)
	needProgram(t, "node")
	if out, err := exec.CommandContext(t.Context(), "node", "testdata/arguments.mjs").CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestCheckersAgreeOnChanges(t *testing.T) {
	tier.Slow(t)
	const changes = 10_000
	good := slices.DeleteFunc(readVectors(t), func(v vector) bool { return v.Step != "" || strings.HasPrefix(v.Name, "made up") })
	seed := tier.Seed(t, 1)
	c := changer{rand.New(rand.NewPCG(seed, 0)), good}
	var before, after []vector
	for len(after) < changes {
		v := good[c.IntN(len(good))]
		if changed := c.change(v); !bytes.Equal(changed.Document, must(json.Marshal(members(v)))) {
			before, after = append(before, v), append(after, changed)
		}
	}
	first, second := inJavaScript(t, after[:changes/2]), inJavaScript(t, after[changes/2:])
	steps := map[Step]int{}
	for i := range after {
		v := &after[i]
		v.verdict = v.judge()
		steps[v.Step]++
		if v.Step == "" && !v.saysNoMoreThan(before[i]) {
			t.Errorf("seed %d, %s: it holds\n%s", seed, v.Name, v.Document)
		}
	}
	verdicts, _ := first()
	rest, _ := second()
	for i, got := range append(verdicts, rest...) {
		if v := after[i]; got.String() != v.verdict.String() {
			t.Errorf("seed %d, %s: %v in Go and %v in JavaScript\n%.2000s", seed, v.Name, v.verdict, got, v.Document)
		}
	}
	for _, step := range slices.Sorted(maps.Keys(steps)) {
		t.Logf("%5d end at the step %q", steps[step], step)
	}
	for _, step := range []Step{"", StepEncoding, StepBlock, StepBatch, StepRecord, StepValue, StepIndex, StepKey, StepCertificate, StepOpening} {
		if steps[step] == 0 {
			t.Errorf("no change ends at the step %q", step)
		}
	}
}

// npm links a directory and installs nothing for it, so the package must need nothing.
func TestNpmInstallsThePackage(t *testing.T) {
	tier.Slow(t)
	needProgram(t, "npm")
	run := func(dir, program string, args ...string) string {
		t.Helper()
		var errs bytes.Buffer
		cmd := exec.CommandContext(t.Context(), program, args...)
		cmd.Dir, cmd.Stderr = dir, &errs
		out, err := cmd.Output()
		if err != nil {
			t.Fatalf("%s %.100q: %v\n%s", program, args, err, &errs)
		}
		return strings.TrimSpace(string(out))
	}
	source := filepath.Join(t.TempDir(), "js")
	if err := os.CopyFS(source, os.DirFS("../js")); err != nil {
		t.Fatal(err)
	}
	v := readVectors(t)[0]
	script := fmt.Sprintf(`const { sealValue, verifyValue } = await import("abad-proof");
		const key = %q, { id, value } = verifyValue(key, %s);
		console.log(new TextDecoder().decode(value), sealValue(key, id, "").length)`, v.Key, v.Document)
	for _, what := range []string{source, filepath.Join(source, run(source, "npm", "pack", "--silent"))} {
		project := t.TempDir()
		run(project, "npm", "install", "--prefix", ".", "--offline", "--no-audit", "--no-fund", what)
		if got := run(project, "node", "--input-type=module", "--eval", script); got != "the house is sold 310" {
			t.Errorf("from %s: %q", what, got)
		}
	}
}
