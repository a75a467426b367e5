package dkg

import (
	"strings"
	"testing"

	"abad/internal/sim/mutants"
	"abad/internal/testing/tier"
)

const (
	dkgFile    = "internal/protocol/dkg/dkg.go"
	settleFile = "internal/protocol/dkg/settle.go"
)

func plant(name, file, old, changed string) mutants.Bug {
	return mutants.Bug{Name: name, Patches: []mutants.Patch{{File: file, Old: old, New: changed}}}
}

// The simulated foundings find each of these bugs.
func TestPlantedBugsAreFound(t *testing.T) {
	tier.Slow(t)
	bugs := []mutants.Bug{
		plant("echo-without-row", settleFile, "err != nil || !d.commitments.Fits(m.cfg.Self, row)", "err != nil"),
		plant("row-of-another-dealing", dkgFile, "accepted: d.accepted, vouched: true}", "accepted: d.accepted, vouched: true, row: d.row, checked: true}"),
		plant("late-val-counts", dkgFile, "if !m.dealers[out.Slot].delivered {", "{"),
		plant("points-unchecked", "coin/sharing.go", "public, bft.ID(from))) {", "public, bft.ID(from))) && false {"),
		plant("no-recovery", settleFile, "here >= m.cfg.Quorum.Amplify()", "here >= m.cfg.Quorum.All()"),
		plant("leaves-too-early", settleFile, ">= m.cfg.Quorum.Deliver(); m.ended", ">= 1; m.ended"),
		plant("new-seed-after-a-crash", dkgFile, "m.cfg.Seed...)", "fmt.Sprintf(\"%p\", m)...)"),
		plant("point-of-another", settleFile, "Secret: d.row.Point(to)", "Secret: d.row.Point(id)"),
		plant("rows-for-everybody", dkgFile, "s.Reply(bft.ID(id), Msg{Kind: Row, Secret: row.Bytes()})", "_ = id; s.Broadcast(Msg{Kind: Row, Secret: row.Bytes()})"),
		plant("any-secret-for-a-share", dkgFile, "!bytes.Equal(c.Key(), h.Key)", "!bytes.Equal(c.Key(), h.Key) && false"),
		plant("weights-of-the-new-places", settleFile, "append(places, h.Place)", "append(places, id+0*h.Place)"),
		plant("few-echoes", "rbc/rbc.go", "m.echoes.reached(m.quorum.Echo(), m.proposer)", "m.echoes.reached(m.quorum.Amplify(), m.proposer)"),
	}
	tests, err := mutants.BuildTests(t.Context(), t.TempDir(), "./internal/protocol/dkg", bugs)
	if err != nil {
		t.Fatal(err)
	}
	for _, bug := range bugs {
		t.Run(bug.Name, func(t *testing.T) {
			test := tests.Command(t.Context(), bug.Name, "-test.failfast", "-test.timeout=5m", "-test.run=^(TestFoundings|TestLateLieIsIgnored)$")
			test.Env = append(test.Env, "ABAD_HUNT=")
			out, err := test.CombinedOutput()
			if err == nil || !strings.Contains(string(out), "_test.go:") {
				t.Fatalf("not found:\n%s", out)
			}
			t.Logf("%s", out)
		})
	}
}
