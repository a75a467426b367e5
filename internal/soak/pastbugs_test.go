package soak

import (
	"bytes"
	"cmp"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"testing"

	"abad/internal/sim/mutants"
	"abad/internal/tier"
)

// bugEnv names one of the pastBugs for the daemon of a trial.
const bugEnv = "ABAD_SOAK_BUG"

// pastBugs are faults that release 34f4a9c or 9eec08b had. Each takes one mend out again.
var pastBugs = map[string][]mutants.Patch{
	"split-after-restart": {{File: "ledger/memory.go", Old: "limit := m.limits.Values + m.again", New: "limit := m.limits.Values"}},
	"repeat-by-faulty-node": {{
		File: "ledger/memory.go", Old: "m.horizon = max(m.horizon, b.Horizon)\n", New: "m.horizon = max(m.horizon, b.Horizon)\nm.limitHorizon(b.Wall())\n",
	}},
	"two-outcomes": {{File: "internal/outcome/record.go", Old: "Rules bft.Rules = 2", New: "Rules bft.Rules = 99"}},
	"repeat-by-client": {{
		File: "client/delivery.go", Old: "			d.lookUp(ctx, looking, to, p)\n",
		New: "if d.ownIDs { p.ID, p.heard = d.NewID(), make([]reply, len(d.each)) } else { d.lookUp(ctx, looking, to, p) }\n",
	}},
	"unchecked-rot":     {{File: "store/frame.go", Old: "return len(data) == h.size && crc32.Checksum(data, castagnoli) == h.sum", New: "return true"}},
	"store-went-back":   {{File: "internal/node/past.go", Old: "if last > d.replica.Past().Silent {", New: "if false {"}},
	"trusted-backup":    {{File: "internal/node/transfer/backup.go", Old: "return mark{From: s.Height()}.write(s)", New: "return nil"}},
	"no-proof-alone":    {{File: "internal/logstore/endorsements.go", Old: "		if !errors.Is(err, ErrUncertified) {\n			return own(c), nil, err", New: "if true { return own(c), nil, err"}},
	"beacons-on-demand": {{File: "internal/follow/beacons.go", Old: "first := int(f.beaconPeer.Load())", New: "if !g.Urgent { return }\nfirst := int(f.beaconPeer.Load())"}},
}

// The trials find each past bug again. That takes minutes, so outside of a hunt this checks only that the patches fit the code.
func TestHistoriesFindPastBugs(t *testing.T) {
	for _, name := range slices.Sorted(maps.Keys(pastBugs)) {
		t.Run(name, func(t *testing.T) {
			overlay(t, trialPatches(name))
			if tier.Hunt(t) == 0 {
				return
			}
			// The client is in the test, so that gets the bug too.
			hunt := exec.CommandContext(t.Context(), "go", "test", overlay(t, pastBugs[name]), "-vet=off", "-count=1", "-timeout=2h", "-run=^TestHistoriesOfFourNodes$", ".")
			hunt.Env = append(os.Environ(), bugEnv+"="+name, keepEnv+"="+cmp.Or(os.Getenv(keepEnv), t.TempDir()), "ABAD_HUNT=1h")
			out, _ := hunt.CombinedOutput()
			found := regexp.MustCompile(`(seed \d+: .*)\n(?:.*\n)*?.*(` + violation + `.*)\n(?:.*\n)*?.* (after \S+):`).FindSubmatch(out[max(0, bytes.LastIndex(out, []byte("=== RUN"))):])
			if found == nil {
				t.Fatalf("it is not found:\n%s", out)
			}
			t.Logf("%s, in %s\n%s", found[3], found[1], found[2])
		})
	}
}
