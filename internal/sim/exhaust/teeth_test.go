package exhaust

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"abad/internal/tier"
)

// Each case removes one defence from the code, and the search must find the violation.
// The go command's overlay does this without changing a file of the module.
func TestSearchFindsWhatADefenceKeepsOut(t *testing.T) {
	tier.Slow(t)
	type taken struct {
		name, file, old, new string
		test                 string
		found                string
	}
	list := []taken{
		{
			"n-2f ECHO suffice for READY", "rbc/rbc.go",
			"m.echoes.reached(m.quorum.Echo(), m.proposer)", "m.echoes.reached(m.quorum.All() - 2*m.quorum.Faulty(), m.proposer)",
			"TestAcceptance", "one node has the payload and another has not",
		}, {
			"f READY are relayed", "rbc/rbc.go",
			"m.readies.reached(m.quorum.Amplify())", "m.readies.reached(m.quorum.Faulty())",
			"TestAcceptance", "one node has the payload and another has not",
		}, {
			"f READY suffice to accept", "rbc/rbc.go",
			"m.readies.reached(m.quorum.Deliver())", "m.readies.reached(m.quorum.Faulty())",
			"TestAcceptance", "two payloads are delivered",
		}, {
			"a payload that is missing is not fetched", "rbc/rbc.go",
			"if id != m.self && m.asked.Add(id) {", "if id != m.self && m.asked.Add(id) && false {",
			"TestBroadcast", "one node has the payload and another has not",
		}, {
			"the share leaves with CONF", "aba/settle.go",
			"r.confSent = true\n", "r.confSent = true\n\t\tm.askCoin(s, coin.Release)\n",
			"TestRandomRound", "both V = {0} and V = {1} can still come",
		},
	}
	for _, c := range tier.Share(t, list, len(list)) {
		t.Run(c.name, func(t *testing.T) {
			out := runWith(t, c.file, c.old, c.new, c.test)
			if !strings.Contains(out, violation) || !strings.Contains(out, c.found) {
				t.Fatalf("found something else, or nothing:\n%s", out)
			}
		})
	}
}

// runWith runs one test of this package with one change in the module, and returns the
// output. The test must fail.
func runWith(t *testing.T, file, old, changed, test string) string {
	t.Helper()
	path, err := filepath.Abs(filepath.Join("../../..", file))
	if err != nil {
		t.Fatal(err)
	}
	code, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if n := strings.Count(string(code), old); n != 1 {
		t.Fatalf("%s has %d places %q, want 1", file, n, old)
	}
	mutant := filepath.Join(t.TempDir(), "mutant.go")
	if err := os.WriteFile(mutant, []byte(strings.Replace(string(code), old, changed, 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	overlay, err := json.Marshal(map[string]any{"Replace": map[string]string{path: mutant}})
	if err != nil {
		t.Fatal(err)
	}
	overlayFile := filepath.Join(t.TempDir(), "overlay.json")
	if err := os.WriteFile(overlayFile, overlay, 0o600); err != nil {
		t.Fatal(err)
	}
	// The child ends by itself or with this test, and never later than its own limit.
	cmd := exec.CommandContext(t.Context(), "go", "test", "-vet=off", "-overlay", overlayFile, "-count=1", "-timeout=5m",
		"-run=^"+test+"$", ".")
	cmd.Env = append(os.Environ(), "ABAD_HUNT=", "ABAD_TURN=") // the smallest search
	out, err := cmd.CombinedOutput()
	if err == nil {
		t.Fatalf("the test passes without the defence:\n%s", out)
	}
	return string(out)
}
