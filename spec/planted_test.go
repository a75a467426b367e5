package spec

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"abad/internal/tier"
)

// plant replaces text that occurs exactly once in a file.
type plant struct{ name, file, old, changed string }

const (
	acsFile    = "../acs/acs.go"
	slotFile   = "../acs/slot.go"
	settleFile = "../aba/settle.go"
	rbcFile    = "../rbc/rbc.go"
)

// drifts are changes of the code. Some are safe, but the specification would no longer describe it.
var drifts = []plant{
	{"ready-is-no-vote", slotFile, "&& sl.readies.Add(from) {", "&& msg.First && sl.readies.Add(from) {"},
	{"always-says-first", slotFile, "!sl.agreement.SentBVal(false)", "true"},
	{"always-hears-first", slotFile, "First: msg.First}", "First: true}"},
	{"no-aux-with-ready", slotFile, "cfg.Quorum.Faulty() < 2", "false"},
	{"no-unanimity", settleFile, "if v || !m.cfg.Repropose {", "if !m.cfg.Repropose {"},
	{"unanimity-n-f", settleFile, "m.first[bit(v)].Len() < m.cfg.Quorum.All()", "m.first[bit(v)].Len() < m.cfg.Quorum.Wait()"},
	{"no-re-propose", slotFile, "if ready {", "if ready && !sl.rejected {"},
	{"suspects-biased-to-1", slotFile, "!suspected,", "true,"},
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
	{"suspects-out-not-settled", acsFile, "ok && (v || sl.suspected)", "ok && v"},
	{"settled-at-f+1", acsFile, "m.settled() >= m.cfg.Quorum.Wait()", "m.settled() >= m.cfg.Quorum.Amplify()"},
	{"suspects-wait", acsFile, "if m.timedOut || sl.suspected {", "if m.timedOut {"},
	{"nobody-waits", acsFile, "if m.timedOut || sl.suspected {", "if true {"},
	{"complete-undelivered", acsFile, "if !ok || v && !sl.delivered {", "if !ok || v && false {"},
}

// bug is a change of the specification, with an invariant that it violates.
type bug struct {
	plant
	violates string
	seed     uint64 // of a sample that shows it. If a change of the .qnt files spoils it, the test samples on, and logs a new one.
}

var bugs = []bug{
	{plant{"decide-against-the-coin", specFile, "if (s.ends[r] == s.coin(r)) on.decide", "if (s.ends[r] != BITS) on.decide"}, "agreement", 0x2565},
	{plant{"one-decide-0-is-believed", specFile, "s.senders(Decide(v)).size() >= AMPLIFY", "s.senders(Decide(v)).size() > F * v"}, "agreement", 0xc90},
	{plant{"unanimity-decides-0", specFile, "if (unanimous) Set(1)", "if (unanimous) Set(0)"}, "validity", 1},
	{plant{"echo-quorum-f+1", specFile, "union(also).size() >= ECHO", "union(also).size() >= AMPLIFY"}, "deliverable", 1},
	{plant{"unanimity-of-one", specFile, "s.sendersOf(FIRST_VOTES).size() >= N", "s.sendersOf(FIRST_VOTES).size() >= 1"}, "deliverable", 1},
	{plant{"settled-at-once", specFile, "some(s.decided))).length() >= WAIT", "some(s.decided))).length() >= 0"}, "enoughIn", 1},
	{plant{"no-re-propose", specFile, "if (not(some(hs)) or s.hasSent(READIES)) s", "if (not(some(hs)) or s.hasSent(READIES) or s.rejected) s"}, "notStuck", 0x29d},
	{plant{"halt-at-decision", specFile, "s.senders(Decide(v)).size() >= WAIT", "s.senders(Decide(v)).size() >= 0"}, "notStuck", 0x6e3},
}

// apply returns the changed file.
func (p plant) apply(t *testing.T) string {
	t.Helper()
	text := readFile(t, p.file)
	if n := strings.Count(text, p.old); n != 1 {
		t.Fatalf("%s: the text %q occurs %d times in %s, and must occur once", p.name, p.old, n, p.file)
	}
	return strings.Replace(text, p.old, p.changed, 1)
}

func TestPlantsFit(t *testing.T) {
	for _, p := range drifts {
		p.apply(t)
	}
	for _, b := range bugs {
		b.apply(t)
	}
}

// With any of these changes in the code, the kept traces fail.
func TestDriftIsNoticed(t *testing.T) {
	tier.Long(t)
	for _, p := range drifts {
		t.Run(p.name, func(t *testing.T) {
			original, err := filepath.Abs(p.file)
			if err != nil {
				t.Fatal(err)
			}
			changed, overlay := filepath.Join(t.TempDir(), "changed.go"), filepath.Join(t.TempDir(), "overlay.json")
			list, _ := json.Marshal(map[string]any{"Replace": map[string]string{original: changed}})
			for name, data := range map[string][]byte{changed: []byte(p.apply(t)), overlay: list} {
				if err := os.WriteFile(name, data, 0o600); err != nil {
					t.Fatal(err)
				}
			}
			out, err := exec.CommandContext(t.Context(), "go", "test", "-overlay", overlay, "-vet=off", "-run", "^TestKeptTraces$").CombinedOutput()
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
