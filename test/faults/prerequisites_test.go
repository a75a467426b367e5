package faults

import (
	"iter"
	"os"
	"slices"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/node/wire"
	"abad/internal/testing/knobs"
)

// prerequisites say which plans are likely to show a past bug. Its search skips the other seeds, which would take hours. Any
// violation ends a search, so compare its report with the bug's symptom. Seeds draw the same plans as in any other search.
var prerequisites = map[string]func(plan) bool{
	"split-after-restart": func(p plan) bool {
		fewValues := p.forgets() && p.Limits.Values < 150 && p.Limits.Blocks > 50
		fullBlocks := p.Pace <= 40*time.Millisecond && slices.Max(p.Nodes[0].Delays) > 5*time.Millisecond
		return p.Rules == 1 && fewValues && fullBlocks && slices.Contains(p.Load, "submit with an id")
	},
	"repeat-by-faulty-node": func(p plan) bool {
		repeatsTimedIDs := slices.Contains(p.Load, "submit with an id") && slices.Contains(p.Load, "replay")
		return p.Rules >= 2 && p.forgetsSoon() && p.has(isByzantine) && p.hasFault("wrong clocks") && repeatsTimedIDs
	},
	"repeat-by-client": func(p plan) bool { return p.has(isByzantine) },
	"two-outcomes":     func(p plan) bool { return p.hasFault(changeFault.name) && slices.Contains(p.Load, "agree") },
	"unchecked-rot":    func(p plan) bool { return p.hasFault("rot") },
	"store-went-back":  func(p plan) bool { return p.hasFault("old store in a stall") },
	"trusted-backup": func(p plan) bool {
		return p.hasFault("foreign backup") && (p.Rules == 1 || p.hasFault(changeFault.name) && slices.Contains(p.Load, voting.kind))
	},

	"topics-index":   func(p plan) bool { return slices.Contains(p.Load, manyNamesKind) },
	"pruned-current": plan.prunes,
	"late-refusal":   func(p plan) bool { return p.Tokens },
	"pruned-too-early": func(p plan) bool {
		return p.Rules >= 3 && p.allPrune() && p.has(isByzantine) && p.hasFault(outageFault.name)
	},
	"different-headers": func(p plan) bool {
		retainsMore := func(s settings) bool { return s.Retain.Blocks > leastHeaders }
		return p.allPrune() && p.forgetsSoon() && p.has(prunesHeaders) && p.has(retainsMore) && len(p.Nodes) == 4 &&
			p.hasSteps(step{Fault: outageFault.name}, stepAt(departureFault, outageEnds))
	},
	"peers-apart": func(p plan) bool {
		departure := slices.IndexFunc(p.Rounds, func(r round) bool { return r.has(departureFault) })
		p.Rounds = p.Rounds[:departure+1]
		oldRules := p.Rules < bft.NewestRules && !p.hasFault(changeFault.name) // a change of members brings the newest ones
		return oldRules && p.allPrune() && len(p.Nodes) == 4 && p.hasSteps(step{Fault: outageFault.name}, stepAt(departureFault, outageEnds))
	},
	"end-of-an-era": func(p plan) bool {
		return p.allPrune() && p.hasSteps(step{Fault: outageFault.name}, stepAt(changeFault, outageEnds), stepAt(departureFault, knobs.LastBlock))
	},
	"crash-in-transfer": func(p plan) bool {
		return p.Rules >= 3 && p.allPrune() && p.hasSteps(step{Fault: outageFault.name}, stepAt(killFault, knobs.Install))
	},
	"replayed-batch": func(p plan) bool {
		onlyReplays := func(s settings) bool {
			return s.Lies.HugeBatch && !s.Lies.OldBatches && !s.Lies.NoBatches && s.Lies.Answers[wire.AskBatch] == ""
		}
		remember := slices.DeleteFunc(slices.Clone(p.Nodes), func(s settings) bool { return isByzantine(s) || prunesHeaders(s) })
		staysOld := !p.hasFault(outageFault.name) && !p.hasFault(changeFault.name) // a snapshot would leave a node without old headers
		return p.has(onlyReplays) && len(p.Nodes) == 4 && len(remember) == 2 && p.forgetsSoon() && p.Age > leastHeaders && staysOld
	},
}

func isByzantine(s settings) bool   { return s.Role == byzantine }
func prunesHeaders(s settings) bool { return s.Retain.Headers > 0 }

func stepAt(f fault, e knobs.Event) step { return step{Fault: f.name, moment: moment{At: e}} }

func (p plan) forgets() bool                     { return p.Limits.Values > 0 }
func (p plan) forgetsSoon() bool                 { return p.forgets() && p.Limits.Span <= 10 }
func (p plan) has(node func(settings) bool) bool { return slices.ContainsFunc(p.Nodes, node) }
func (p plan) hasFault(name string) bool         { return p.hasSteps(step{Fault: name}) }

// hasSteps reports whether one round has all these faults, each at its event if that is set.
func (p plan) hasSteps(wanted ...step) bool {
	return slices.ContainsFunc(p.Rounds, func(r round) bool {
		for _, w := range wanted {
			if !slices.ContainsFunc(r.Steps, func(s step) bool { return s.Fault == w.Fault && (w.At == "" || w.At == s.At) }) {
				return false
			}
		}
		return true
	})
}

// plansThatCanShow leaves out the plans that lack the prerequisites of a bug.
func plansThatCanShow(bug string, plans iter.Seq[plan]) iter.Seq[plan] {
	return func(yield func(plan) bool) {
		for p := range plans {
			if canShow := prerequisites[bug]; (canShow == nil || canShow(p)) && !yield(p) {
				return
			}
		}
	}
}

// Prerequisites belong to a bug, are met by some seeds, and are met by the stored plan that has found the bug.
func TestPrerequisites(t *testing.T) {
	const seeds = 20_000
	for bug, canShow := range prerequisites {
		if pastBugs[bug] == nil {
			t.Errorf("there is no past bug named %q", bug)
		}
		seed := uint64(0)
		for seed < seeds && !canShow(drawPlan(seed)) {
			seed++
		}
		if seed == seeds {
			t.Errorf("none of %d seeds can show %s", seeds, bug)
		}
		file := "testdata/plans/" + bug + ".json"
		if _, err := os.Stat(file); err == nil && !canShow(readPlan(t, file)) {
			t.Errorf("the search for %s would skip %s", bug, file)
		}
	}
}
