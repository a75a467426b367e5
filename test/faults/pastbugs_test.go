package faults

import (
	"maps"
	"slices"
	"testing"
	"time"

	"abad/internal/sim/mutants"
	"abad/internal/testing/tier"
)

// bugEnv names some of the pastBugs for the daemon of a trial, with commas between them.
const bugEnv = "ABAD_SOAK_BUG"

// pastBugs are faults that a release had. Each takes one mend out again.
var pastBugs = map[string][]mutants.Patch{
	"split-after-restart": {{File: "ledger/memory.go", Old: "limit := m.limits.Values + m.again", New: "limit := m.limits.Values"}},
	"repeat-by-faulty-node": {{
		File: "ledger/memory.go", Old: "m.horizon = max(m.horizon, b.Horizon)\n", New: "m.horizon = max(m.horizon, b.Horizon)\nm.limitHorizon(b.Wall())\n",
	}},
	"two-outcomes": {
		{File: "internal/protocol/outcome/record.go", Old: "Rules bft.Rules = 2", New: "Rules bft.Rules = 99"},
		{File: "internal/node/legacy.go", Old: "n.Mempool.UseLegacy(c.Rules)", New: "if c.Rules < 2 { n.Mempool.UseLegacy(c.Rules) }"}, // ids stay as they are
	},
	"repeat-by-client": {{
		File: "client/delivery.go", Old: "			d.lookUp(ctx, looking, to, p)\n",
		New: "if d.ownIDs { p.ID, p.heard = d.NewID(), make([]reply, len(d.each)) } else { d.lookUp(ctx, looking, to, p) }\n",
	}},
	"unchecked-rot":     {{File: "store/frame.go", Old: "return len(data) == h.size && crc32.Checksum(data, castagnoli) == h.sum", New: "return true"}},
	"store-went-back":   {{File: "internal/node/past.go", Old: "if last > d.replica.Past().Silent {", New: "if false {"}},
	"trusted-backup":    {{File: "internal/node/transfer/backup.go", Old: "return mark{From: s.Height()}.write(s)", New: "return nil"}},
	"no-proof-alone":    {{File: "internal/log/logstore/endorsements.go", Old: "		if !errors.Is(err, ErrUncertified) {\n			return own(c), nil, err", New: "if true { return own(c), nil, err"}},
	"beacons-on-demand": {{File: "internal/follow/beacons.go", Old: "first := int(f.beaconPeer.Load())", New: "if !g.Urgent { return }\nfirst := int(f.beaconPeer.Load())"}},

	"topics-index":     {{File: "internal/log/topics/garbage.go", Old: "revived >= s.Freed", New: "revived == s.Freed"}},
	"pruned-current":   {before("internal/log/topics/service.go", "s := &Service{conf: conf,", "conf.PruneCurrent = true")},
	"late-refusal":     {{File: "internal/httpio/answer.go", Old: "if !p.Refuses() {", New: "if true {"}},
	"pruned-too-early": {{File: "internal/node/pruning.go", Old: "min(n.replicated.height(), ", New: "min("}},
	"different-headers": {before("internal/node/transfer/transfer.go", `t.conf.Log.Info("state transfer is complete"`, `top := t.store.Height()
		first := top + 1 - min(top, cmp.Or(t.conf.Retain.Blocks, top), 256)
		if err := t.conf.CatchUp.FillHeaders(ctx, first, top); err != nil && !errors.Is(err, catchup.ErrDropped) { return err }`)},
	"peers-apart":       {noOlderSnapshot("!=")},
	"end-of-an-era":     {noOlderSnapshot("==")},
	"crash-in-transfer": {before("internal/node/transfer/transfer.go", "if err := t.store.DropMeta(markMeta)", "_ = t.store.Trim(t.store.Height())")},
	"replayed-batch":    {{File: "internal/node/mempool/restore.go", Old: "stale := logged ||", New: "stale := logged && false ||"}},
}

// noOlderSnapshot makes a node serve no snapshot below its last block, if that compares so with the end of its era. One mend has
// ended both cases.
func noOlderSnapshot(comparison string) mutants.Patch {
	return before("internal/node/transfer/server.go", "l := &lease{",
		"if last := s.conf.Store.Height(); r.Height < last && last "+comparison+" s.conf.Head.EraEnd() { return nil }")
}

// New seeds find each past bug again. That takes minutes, so outside of a hunt this checks only that the patches fit the code.
func TestPastBugs(t *testing.T) {
	for _, name := range slices.Sorted(maps.Keys(pastBugs)) {
		t.Run(name, func(t *testing.T) {
			overlay(t, trialPatches(t, name))
			if tier.Hunt(t) == 0 {
				return
			}
			t.Setenv(bugEnv, name)
			t.Setenv("ABAD_HUNT", "2h")
			s, began := newSimulator(t), time.Now()
			plans, _ := plansFor(t)
			total, failed := s.runAll(t, plansThatCanShow(name, plans), false)
			if len(failed) == 0 {
				t.Fatalf("%d seeds have not found it", total["trials"])
			}
			t.Logf("found after %d seeds and %v\n%v\n%s", total["trials"], time.Since(began).Round(time.Second), failed[0].plan, failed[0].report)
			for _, r := range failed {
				dropTrialDir(r.dir)
			}
		})
	}
}
