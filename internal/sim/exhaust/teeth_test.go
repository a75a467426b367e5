package exhaust

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"abad/internal/sim/mutants"
	"abad/internal/testing/tier"
)

// planted is a bug: one defence is removed from the code, and a search must find the
// violation. Package mutants does this without changing a file of the module.
type planted struct {
	name, file, old, new string
	test                 string
	found                string
}

var plantedBugs = []planted{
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
		"TestLargeSearches/random,0shares", "both V = {0} and V = {1} can still come",
	}, {
		"READY is a vote only if it is the sender's first", "acs/slot.go",
		"msg.RBC.Kind == rbc.Ready && sl.readies.Add(from)", "msg.First && sl.readies.Add(from)",
		"TestSlot/round0,plain", "a node is stuck in the round",
	}, {
		"every READY counts as a first vote", "acs/slot.go",
		"Values: aba.One, First: msg.First}", "Values: aba.One, First: true}",
		"TestSlot/round0,plain,suspected", "a slot is called unanimous",
	}, {
		"READY after a rejection has the flag First", "acs/slot.go",
		"wrapped.First = !sl.agreement.SentBVal(false)", "wrapped.First = true",
		"TestSlot/round0,plain,suspected", "a slot is called unanimous",
	}, {
		"AUX goes out with a rejection too", "aba/aba.go",
		"if v && m.cfg.Proven && m.current == 0 {", "if m.cfg.Proven && m.current == 0 {",
		"TestSlot/round0,plain", "a node is stuck in the round",
	}, {
		"the proposer does not count as an echo", "rbc/rbc.go",
		"m.echoes.reached(m.quorum.Echo(), m.proposer)", "m.echoes.reached(m.quorum.Echo())",
		"TestSlot/broadcast", "a node has not sent READY",
	}, {
		"n-f first votes are unanimous", "aba/settle.go",
		"m.first[bit(v)].Len() < m.cfg.Quorum.All()", "m.first[bit(v)].Len() < m.cfg.Quorum.Wait()",
		"TestSlot/round0,plain,suspected", "a node decides, and a node goes on with the other value",
	}, {
		"unanimous zeros decide, though a 1 may follow", "aba/settle.go",
		"if v || !m.cfg.Repropose {", "if true {",
		"TestLargeSearches/round0", "the slot is in at one node and out at another",
	}, {
		"no 1 follows a 0", "acs/slot.go",
		"ready = true\n", "if sl.rejected {\nreturn wrapped, false\n}\nready = true\n",
		"TestSlot/broadcast", "a node has not sent READY",
	}, {
		"a node that has rejected ignores Held", "acs/slot.go",
		"step, err := sl.broadcast.Input(in)\n", "if _, held := in.(rbc.Held); held && sl.rejected {\nreturn nil\n}\nstep, err := sl.broadcast.Input(in)\n",
		"TestLargeSearches/broadcast,correct,fetch", "a node has not sent READY",
	}, {
		"suspects have the usual bias", "acs/frozen.go",
		"= !c.suspects(id), ", "= true, ",
		"TestSlot/round0,plain,suspected", "the round has not decided",
	}, {
		"both values lead to 1, whatever the bias", "aba/settle.go",
		"m.next(c)", "m.next(true)",
		"TestSlot/round0,plain,suspected", "a node decides, and a node goes on with the other value",
	}, {
		"the proposer gives up on its own slot", "rbc/rbc.go",
		"m.self != m.proposer && !m.echoed", "!m.echoed",
		"TestSlot/broadcast,correct,v3", "a correct node blames another",
	}, {
		"n-f-1 echoes of nothing skip a slot", "rbc/rbc.go",
		"m.nothing.Len() >= m.quorum.Wait()", "m.nothing.Len() >= m.quorum.Wait()-1",
		"TestSlot/broadcast,correct,v3", "one node skips the slot, and one sends READY",
	}, {
		"a node gives up after its ECHO", "rbc/rbc.go",
		"!m.echoed && !m.readied {", "!m.readied {",
		"TestSlot/broadcast,correct,v3", "says two of what it may say one of",
	}, {
		"the proposer passes after its VAL", "rbc/rbc.go",
		"if m.proposed = true; m.nothing.Len() >= m.quorum.Amplify() {", "s.Broadcast(Msg{Kind: Val, Payload: in.Payload})\nif m.proposed = true; m.nothing.Len() >= m.quorum.Amplify() {",
		"TestSlot/broadcast,correct,v3", "one node skips the slot, and one sends READY",
	}, {
		"AUX goes out with READY although nodes give up", "acs/slot.go",
		"Repropose: true,", "Repropose: true, Proven: true,",
		"TestSlot/round0,plain,v3", "a node is stuck in the round",
	}, {
		"a decided slot ignores its broadcast", "acs/slot.go",
		"step := sl.broadcast.Handle(from, msg.RBC)\n", "if sl.agreement.Done() {\nreturn false\n}\nstep := sl.broadcast.Handle(from, msg.RBC)\n",
		"TestLargeSearches/broadcast,fetch", "a node has not sent READY",
	}, {
		"a node that has decided waits for n-f others", "aba/settle.go",
		"m.ahead().Len() < m.cfg.Quorum.Amplify()", "m.ahead().Len() < m.cfg.Quorum.Wait()",
		"TestSlot/round1", "a node is stuck in the round",
	}, {
		"past rounds do not relay", "aba/settle.go",
		"if touched <= m.current {", "if touched == m.current {",
		"TestSlot/round1", "a node is stuck in the round",
	}, {
		"f+1 DECIDE halt", "aba/settle.go",
		"if n >= m.cfg.Quorum.Wait() {", "if n >= m.cfg.Quorum.Amplify() {",
		"TestLargeSearches/round1,decide", "a node halts before f+1 correct nodes have decided",
	}, {
		"f DECIDE are believed", "aba/settle.go",
		"if n >= m.cfg.Quorum.Amplify() {", "if n >= m.cfg.Quorum.Faulty() {",
		"TestLargeSearches/round1,decide", "the slot is in at one node and out at another",
	},
}

func TestSearchFindsWhatADefenceKeepsOut(t *testing.T) {
	tier.Slow(t)
	var bugs []mutants.Bug
	for _, bug := range plantedBugs {
		bugs = append(bugs, mutants.Bug{Name: bug.name, Patches: []mutants.Patch{{File: bug.file, Old: bug.old, New: bug.new}}})
	}
	tests, err := mutants.BuildTests(t.Context(), t.TempDir(), "./internal/sim/exhaust", bugs)
	if err != nil {
		t.Fatal(err)
	}
	for _, bug := range plantedBugs {
		t.Run(bug.name, func(t *testing.T) { bug.find(t, tests) })
	}
}

// find runs the bug's test, which must fail for the expected reason.
func (bug planted) find(t *testing.T, tests mutants.Program) {
	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(bug.test), "/", "$/^") + "$"
	// The child ends by itself or with this test, and never later than its own limit.
	cmd := tests.Command(t.Context(), bug.name, "-test.timeout=20m", "-test.run="+pattern)
	out, err := cmd.CombinedOutput()
	if err == nil {
		t.Fatalf("the test passes without the defence:\n%s", out)
	}
	if !strings.Contains(string(out), violation) || !strings.Contains(string(out), bug.found) {
		t.Fatalf("found something else, or nothing: %v\n%s", err, out)
	}
	t.Logf("%v of CPU time", (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Round(time.Second))
}

// A line that has changed is noticed in the quick tier.
func TestBugsCanBePlanted(t *testing.T) {
	for _, bug := range plantedBugs {
		data, err := os.ReadFile(filepath.Join("../../..", bug.file))
		if err != nil {
			t.Fatal(err)
		}
		if n := strings.Count(string(data), bug.old); n != 1 {
			t.Errorf("%s has %d places %q, want 1", bug.file, n, bug.old)
		}
	}
}
