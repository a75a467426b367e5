package spec

import (
	"path"
	"slices"
	"strings"
	"testing"

	"abad/internal/sim/mutants"
	"abad/internal/testing/tier"
)

// plant replaces text that occurs exactly once in a file.
type plant struct{ name, file, old, changed string }

const (
	acsFile    = "../acs/acs.go"
	frozenCode = "../acs/frozen.go"
	slotFile   = "../acs/slot.go"
	settleFile = "../aba/settle.go"
	rbcFile    = "../rbc/rbc.go"
)

// drifts are changes of the code. Some are safe, but the specification would no longer describe it.
var drifts = []plant{
	{"ready-is-no-vote", slotFile, "&& sl.readies.Add(from) {", "&& msg.First && sl.readies.Add(from) {"},
	{"always-says-first", slotFile, "!sl.agreement.SentBVal(false)", "true"},
	{"always-hears-first", slotFile, "First: msg.First}", "First: true}"},
	{"aux-with-ready", slotFile, "Repropose: true,", "Repropose: true, Proven: true,"},
	{"no-unanimity", settleFile, "if v || !m.cfg.Repropose {", "if !m.cfg.Repropose {"},
	{"unanimity-n-f", settleFile, "m.first[bit(v)].Len() < m.cfg.Quorum.All()", "m.first[bit(v)].Len() < m.cfg.Quorum.Wait()"},
	{"proposer-is-no-echo", rbcFile, "m.quorum.Echo(), m.proposer)", "m.quorum.Echo())"},
	{"fetch-from-one", rbcFile, "m.asked.Len() >= m.quorum.Amplify()", "m.asked.Len() >= 1"},
	{"decide-at-f", settleFile, "if n >= m.cfg.Quorum.Amplify() {", "if n >= 1 {"},
	{"halt-at-f+1", settleFile, "if n >= m.cfg.Quorum.Wait() {", "if n >= m.cfg.Quorum.Amplify() {"},
	{"no-pause", settleFile, "m.ahead().Len() < m.cfg.Quorum.Amplify()", "false"},
	{"old-rounds", settleFile, "if touched <= m.current {", "if touched == m.current {"},
	{"conf-carries-bin", settleFile, "Round: m.current, Values: r.vals", "Round: m.current, Values: r.bin"},
	{"early-share", settleFile, "r.confSent = true", "r.confSent = true; m.askCoin(s, coin.Release)"},
	{"other-coin", settleFile, "m.conclude(s, r.confirmed, c)", "m.conclude(s, r.confirmed, !c)"},
	{"no-late-coin", settleFile, "if n < m.current && ", "if false && "},
	{"proposer-gives-up", rbcFile, "m.self != m.proposer && !m.echoed", "!m.echoed"},
	{"proposer-is-believed", rbcFile, "case from == m.proposer:", "case false:"},
	{"gives-up-after-ready", rbcFile, "!m.echoed && !m.readied", "!m.echoed"},
	{"echo-after-nothing", rbcFile, "m.echoed = true\n\t\t\ts.Broadcast(Msg{Kind: Nothing})", "s.Broadcast(Msg{Kind: Nothing})"},
	{"skip-at-f+1", rbcFile, "m.nothing.Len() >= m.quorum.Wait()", "m.nothing.Len() >= m.quorum.Amplify()"},
	{"passes-at-f", rbcFile, "m.nothing.Len() >= m.quorum.Amplify()", "m.nothing.Len() >= m.quorum.Faulty()"},
	{"passes-at-n-f", rbcFile, "m.nothing.Len() >= m.quorum.Amplify()", "m.nothing.Len() >= m.quorum.Wait()"},
	{"pass-does-not-count", rbcFile, "!m.skipped && m.nothing.Len() >=", "!m.skipped && !m.nothing.Has(m.proposer) && m.nothing.Len() >="},
	{"anybody-passes", rbcFile, "case from != m.proposer:", "case false:"},
	{"pass-after-val", rbcFile, "case m.val != nil:\n\t\treturn false, conflict(", "case false:\n\t\treturn false, conflict("},
	{"val-after-pass", rbcFile, "if m.nothing.Has(from) {\n\t\treturn", "if false {\n\t\treturn"},
	{"no-skip", slotFile, "sl.absorbAgreement(s, sl.agreement.Exclude())", ""},
	{"accepted-at-f+1", acsFile, "sl.accepted }) >= m.cfg.Quorum.Wait()", "sl.accepted }) >= m.cfg.Quorum.Amplify()"},
	{"gives-up-at-once", acsFile, "m.enough && m.timedOut && !m.gaveUp", "m.enough && !m.gaveUp"},
	{"rejects-before-giving-up", acsFile, "if m.gaveUp && m.count(", "if m.count("},
	{"rejects-at-f+1", acsFile, ".in) >= m.cfg.Quorum.Wait()", ".in) >= m.cfg.Quorum.Amplify()"},
	{"rejects-what-is-decided", acsFile, "Decided(); !decided {", "Decided(); !decided || true {"},
}

// frozenDrifts are those that the traces of protocol versions 0 to 2 must show.
var frozenDrifts = []plant{
	{"no-re-propose", slotFile, "if ready {", "if ready && !sl.rejected {"}, // only AUX with READY shows it
	{"complete-undelivered", acsFile, "if !ok || v && !sl.delivered {", "if !ok || v && false {"},
	{"no-aux-with-ready", frozenCode, "c.Quorum.Faulty() < 2", "false"},
	{"suspects-biased-to-1", frozenCode, "!c.suspects(id),", "true,"},
	{"suspects-out-not-settled", frozenCode, "decided && (v || m.cfg.suspects(sl.id))", "decided && v"},
	{"settled-at-f+1", frozenCode, "m.count(settled) >= m.cfg.Quorum.Wait()", "m.count(settled) >= m.cfg.Quorum.Amplify()"},
	{"suspects-wait", frozenCode, "(m.timedOut || m.cfg.suspects(sl.id))", "m.timedOut"},
	{"nobody-waits", frozenCode, "(m.timedOut || m.cfg.suspects(sl.id))", "true"},
}

// lapses are changes of the code that the simulator's histories show. The second is harmless until a restart.
var lapses = []plant{
	{"gives-up-at-once", acsFile, "m.enough && m.timedOut && !m.gaveUp", "m.enough && !m.gaveUp"},
	{"replay-forgets-the-timeout", "../ledger/journal.go", "step, err := ep.call(&e)", "if e.Kind == Timeout { return s, nil }; step, err := ep.call(&e)"},
}

// bug is a change of the specification, with an invariant that it violates.
type bug struct {
	plant
	violates string
	seed     uint64 // of a sample that shows it. If a change of the .qnt files spoils it, the test samples on, and logs a new one.
}

var bugs = []bug{
	{plant{"decide-against-the-coin", specFile, "if (s.ends[r] == s.coin(r)) on.decide", "if (s.ends[r] != BITS) on.decide"}, "agreement", 0x12},
	{plant{"one-decide-0-is-believed", specFile, "s.senders(Decide(v)).size() >= AMPLIFY", "s.senders(Decide(v)).size() > F * v"}, "agreement", 0x7546},
	{plant{"unanimity-decides-0", specFile, "if (unanimous) Set(1)", "if (unanimous) Set(0)"}, "validity", 2},
	{plant{"echo-quorum-f+1", specFile, "union(also).size() >= ECHO", "union(also).size() >= AMPLIFY"}, "skipIsSafe", 0x1aa},
	{plant{"unanimity-of-one", specFile, "s.sendersOf(FIRST_VOTES).size() >= N", "s.sendersOf(FIRST_VOTES).size() >= 1"}, "deliverable", 2},
	{plant{"rejects-at-once", specFile, "if (not(enough)) e else", "if (not(enough)) { ...e, slots: e.slots.foldl([], (l, s) => l.append(s.reject())) } else"}, "enoughIn", 2},
	{plant{"proposer-gives-up", specFile, "bool = i != s.proposer", "bool = true"}, "skipIsSafe", 0x14b},
	{plant{"aux-with-ready", specFile, "bvals(0, Set(0)))) })))", "bvals(0, Set(0)))) }))).send(rule, if (s.halted()) Set() else Set(Aux({ r: 0, v: 1 })))"}, "notStuck", 0x27},
	{plant{"no-re-propose", specFile, "if (not(some(hs)) or s.hasSent(READIES)) s", "if (not(some(hs)) or s.hasSent(READIES) or s.rejected) s"}, "notStuck", 0x1b85},
	{plant{"passes-at-f", specFile, "s.senders(Nothing).size() >= AMPLIFY", "s.senders(Nothing).size() >= F"}, "notStuck", 0x225},
	{plant{"halt-at-decision", specFile, "s.senders(Decide(v)).size() >= WAIT", "s.senders(Decide(v)).size() >= 0"}, "notStuck", 0x2275},
}

// apply returns the changed file.
func (p plant) apply(t *testing.T) string {
	t.Helper()
	return p.applyTo(t, readFile(t, p.file))
}

func (p plant) applyTo(t *testing.T, text string) string {
	t.Helper()
	if n := strings.Count(text, p.old); n != 1 {
		t.Fatalf("%s: the text %q occurs %d times in %s, and must occur once", p.name, p.old, n, p.file)
	}
	return strings.Replace(text, p.old, p.changed, 1)
}

// mutant returns the change with its file named from the root of the module.
func (p plant) mutant() mutants.Bug {
	return mutants.Bug{Name: p.name, Patches: []mutants.Patch{{File: path.Join("spec", p.file), Old: p.old, New: p.changed}}}
}

// overlay returns the flag with which go builds the changed code.
func (p plant) overlay(t *testing.T) string {
	t.Helper()
	root, err := mutants.Root(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	overlay, err := p.mutant().Overlay(root, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return "-overlay=" + overlay
}

func TestPlantsFit(t *testing.T) {
	for _, p := range slices.Concat(drifts, frozenDrifts, lapses) {
		p.apply(t)
	}
	for _, b := range bugs {
		b.apply(t)
	}
}

// With any of these changes in the code, the kept or the frozen traces fail.
func TestDriftIsNoticed(t *testing.T) {
	tier.Slow(t)
	var changes []mutants.Bug
	for _, p := range slices.Concat(drifts, frozenDrifts) {
		changes = append(changes, p.mutant())
	}
	tests, err := mutants.BuildTests(t.Context(), t.TempDir(), "./spec", changes)
	if err != nil {
		t.Fatal(err)
	}
	for i, change := range changes {
		t.Run(change.Name, func(t *testing.T) {
			test := "^TestKeptTraces$"
			if i >= len(drifts) {
				test = "^TestFrozenTraces$"
			}
			out, err := tests.Command(t.Context(), change.Name, "-test.timeout=10m", "-test.run="+test).CombinedOutput()
			if err == nil || !strings.Contains(string(out), ": step ") {
				t.Fatalf("not noticed: %v\n%s", err, out)
			}
			t.Logf("%s", out)
		})
	}
}

// findBug shows that sampling finds a planted bug.
func findBug(t *testing.T, q quint, b bug) {
	out, err := q.run(t, limit, b.apply(t), b.seed, 5*batch)
	_, found, _ := strings.Cut(out, "[violation]")
	if err == nil || !strings.Contains(found, b.violates) {
		t.Fatalf("%s is not violated: %v\n%s", b.violates, err, verdict(out))
	}
	t.Logf("sample %d:%s", strings.Count(out, "> setup"), found)
}
