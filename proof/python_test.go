package proof

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"abad/internal/testing/tier"
)

func TestVectorsAndChangesInPython(t *testing.T) {
	tier.Slow(t)
	needProgram(t, "micromamba")
	// The library opens no sealed values, but proves them like others.
	unopened := func(vectors []vector) []vector {
		for i := range vectors {
			if v := &vectors[i]; v.Kind == "text" {
				v.Kind = "value"
				v.verdict = v.judge()
			}
		}
		return vectors
	}
	values, topics := unopened(readVectors(t)), frozenTopics(t)
	vectors := slices.Concat(values, topics, unopened(readFrozen(t, "testdata/headers.json", headersDigest)))
	vectors = slices.Concat(vectors, rangeVectors(t), otherRanges(t, 200), savedProofs(t))

	seed := tier.Seed(t, 1)
	changerOf := func(all []vector) changer {
		return changer{rand.New(rand.NewPCG(seed, 0)), slices.DeleteFunc(all, func(v vector) bool {
			return v.Step != "" || strings.HasPrefix(v.Name, "made up") || strings.Contains(v.Name, "Ed25519")
		})}
	}
	ofValues, ofTopics := changerOf(values), changerOf(topics)
	for range 300 {
		for _, v := range []vector{
			ofValues.change(oneOf(ofValues, ofValues.good...)), ofTopics.changePage(oneOf(ofTopics, ofTopics.good...)), ofTopics.changeMessage(),
		} {
			// A new pairing takes Python most of a second, so those are left to the frozen vectors.
			if v.verdict = v.judge(); v.Step != StepKey && v.Step != StepCertificate {
				vectors = append(vectors, v)
			}
		}
	}

	venv := t.TempDir()
	if out, err := exec.CommandContext(t.Context(), "../scripts/python", "install", venv).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	var in bytes.Buffer
	for _, v := range vectors {
		in.Write(append(must(json.Marshal(v)), '\n'))
	}
	python := exec.CommandContext(t.Context(), filepath.Join(venv, "bin", "python"), "-I", "../python/tests/judge.py")
	python.Stdin, python.Stderr = &in, t.Output()
	out, err := python.Output()
	verdicts := slices.Collect(bytes.Lines(out))
	if err != nil || len(verdicts) != len(vectors) {
		t.Fatalf("after %d of %d verdicts: %v", len(verdicts), len(vectors), err)
	}
	for i, v := range vectors {
		if got := parsed[verdict](verdicts[i]); got.String() != v.verdict.String() {
			t.Errorf("seed %d, %q: %v in Python, want %v\n%.2000s", seed, v.Name, got, v.verdict, v.Document)
		}
	}
	t.Logf("%d documents", len(vectors))
}
