package play

import (
	"os"
	"slices"
	"strings"
	"testing"

	"abad/internal/sim"
	"abad/internal/testing/tier"
)

// scripted is a line of testdata/scripts.txt.
type scripted struct {
	level, moves string
	outcome      Outcome
	says         string
}

func scripts(t testing.TB) (list []scripted) {
	t.Helper()
	data, err := os.ReadFile("testdata/scripts.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(data)) {
		if game, end, found := strings.Cut(strings.TrimSpace(line), " => "); found && line[0] != '#' {
			var s scripted
			outcome, says, _ := strings.Cut(end, " ")
			s.level, s.moves, _ = strings.Cut(game, " ")
			s.outcome, s.says = Outcome(outcome), says
			list = append(list, s)
		}
	}
	return list
}

// copyOf returns a level that a test may change.
func copyOf(name string) *Level {
	l := levels[slices.Index(Names(), name)]
	return &l
}

func played(t testing.TB, l *Level, seed uint64, moves string) *Game {
	t.Helper()
	g := begin(l, seed, nil)
	makeMoves(t, g, moves)
	return g
}

func makeMoves(t testing.TB, g *Game, moves string) {
	t.Helper()
	must := func(move string) {
		t.Helper()
		if err := g.Move(move); err != nil {
			t.Fatalf("%s after %s: %v", move, g.Trace(), err)
		}
	}
	for _, move := range strings.Fields(moves) {
		strategy, runs := strings.CutPrefix(move, "run")
		for runs && g.View().Moving {
			must("step" + strategy)
		}
		if !runs {
			must(move)
		}
	}
}

func (g *Game) tells(text string) bool {
	return slices.ContainsFunc(g.lines, func(l Line) bool { return strings.Contains(l.Text, text) })
}

// Each level ends as its script says, whatever the seed. Those without a defence are won, and only those.
func TestLevels(t *testing.T) {
	tier.Slow(t)
	left := Names()
	for _, s := range scripts(t) {
		left = slices.DeleteFunc(left, func(name string) bool { return name == s.level })
		l := copyOf(s.level)
		if (s.outcome == Won) != (l.Without != "") || (l.Source != "" && l.Miss != "") != (l.Without != "") || l.Twin != "" && (copyOf(l.Twin).Without == "") == (l.Without == "") {
			t.Errorf("%s is %s, without %q, by %q, and has the twin %q", l.Name, s.outcome, l.Without, l.Source, l.Twin)
		}
		for seed := range uint64(10) {
			if v := played(t, l, seed, s.moves).Verdict(); v == nil || v.Outcome != s.outcome || !strings.Contains(v.Text, s.says) {
				t.Errorf("%s, seed %d: %+v", s.level, seed, v)
			}
		}
	}
	if len(left) > 0 {
		t.Errorf("no script plays %v", left)
	}
}

// A level is not won without a move, and not by its moves if its flaw is taken away.
func TestFlawsAreWhatWins(t *testing.T) {
	for _, s := range scripts(t) {
		l := copyOf(s.level)
		if v := played(t, l, 1, "end run").Verdict(); v.Outcome != Lost {
			t.Errorf("%s without a move: %+v", s.level, v)
		}
		if l.flaw == sim.NoFlaw {
			continue
		}
		l.flaw = sim.NoFlaw
		g := played(t, l, 1, s.moves)
		if g.Verdict() == nil {
			makeMoves(t, g, "end run")
		}
		if g.Verdict().Outcome != Lost {
			t.Errorf("%s without its flaw: %+v", s.level, g.Verdict())
		}
	}
}

// If a level that claims all defences lacks one, the game says that a bug is found.
func TestBugIsFound(t *testing.T) {
	for name, moves := range map[string]string{
		"echo":           "tell:3:0:A tell:3:1:B run",
		"three-generals": "tell:2:0:attack tell:2:1:retreat run",
		"amnesia":        "cut:0:1 kill:0 start:0 submit:0 run",
	} {
		l := copyOf(name)
		l.Without = ""
		if v := played(t, l, 1, moves).Verdict(); v == nil || v.Outcome != Found || v.Class != sim.Safety || !strings.Contains(v.Text, "fails") {
			t.Errorf("%s: %+v", name, v)
		}
	}
	l := copyOf("three-generals")
	l.Without = ""
	if v := played(t, l, 1, "end run").Verdict(); v.Outcome != Found || v.Class != sim.Liveness {
		t.Errorf("a silent traitor among three: %+v", v)
	}
}

// In the end the checkers look for what has not happened, and no goal has to name it.
func TestLostValueIsFound(t *testing.T) {
	l := copyOf("amnesia")
	l.Without, l.values, l.traitors = "", nil, nil
	g := played(t, l, 1, "stall:0 cut:0:1 cut:0:2 cut:0:3 submit:0 kill:0 end")
	for g.Verdict() == nil {
		makeMoves(t, g, "step")
	}
	if v := g.Verdict(); v.Outcome != Found || !strings.Contains(v.Text, "every value ends in a block") {
		t.Errorf("%+v", v)
	}
}

// Endings that look like a win, or like a bug, and are neither.
func TestEndings(t *testing.T) {
	for _, c := range [][3]string{
		{"stop", "cut:0:1 cut:0:2 cut:0:3 take:0 end run", "The log keeps growing"},                                                 // a traitor's value may vanish
		{"three-generals", "treat:2:0:yes treat:2:1:yes end run", "waits forever"},                                                  // traitors fall silent
		{"censor", "run", "x=1 is in block 1"},                                                                                      // no need to finish
		{"fork", "treat:3:0:yes treat:3:1:yes treat:3:2:yes run tell:3:0:A" + strings.Repeat(" step", 40) + " end run", "same log"}, // a traitor's replica is not checked
	} {
		if v := played(t, copyOf(c[0]), 1, c[1]).Verdict(); v == nil || v.Outcome != Lost || !strings.Contains(v.Text, c[2]) {
			t.Errorf("%s, %.60s: %+v", c[0], c[1], v)
		}
	}
}

// Against the real coin the best strategy gets past a coin every second time.
func TestCoinIsFair(t *testing.T) {
	tier.Slow(t)
	const games = 400
	var past [3]int // games that got past 1, 2 and 3 coins
	for seed := range uint64(games) {
		g := played(t, copyOf("undecided"), seed, "keep:retreat keep:attack keep:retreat lure")
		if c := g.View().Coin; c.Round != 3 || c.Side != "" {
			t.Fatalf("seed %d: the coin is known too early: %+v", seed, c)
		}
		makeMoves(t, g, "run:split")
		for i := range min(g.coinsPassed(), len(past)) {
			past[i]++
		}
	}
	for i, got := range past {
		if want := games >> (i + 1); got < want*7/10 || got > want*13/10 {
			t.Errorf("%d of %d games get past %d coins, and about %d should", got, games, i+1, want)
		}
	}
}

// What each move does, by the blocks that the nodes have afterwards and by a sentence of the story.
func TestMoves(t *testing.T) {
	for _, c := range []struct {
		moves   string
		heights []int
		says    string
	}{
		{"step step step", []int{1, 1, 1, 1}, "write block 1 after 3 message delays"},
		{"step step", []int{0, 0, 0, 0}, ""},
		{"kill:0 run", []int{0, 1, 1, 1}, "The proposal of node 0 is left out"},
		{"kill:0 run start:0 run", []int{2, 2, 2, 2}, ": x=1."},
		{"kill:0 kill:1 run", []int{0, 0, 0, 0}, ""},
		{"cut:0:1 cut:0:2 cut:0:3 kill:0 start:0 run", []int{0, 1, 1, 1}, ""},
		{"cut:0:1 cut:0:2 cut:0:3 run heal:0:2 heal:0:1 heal:3:0 run", []int{2, 2, 2, 2}, ""},
		{"stall:0 stall:1 run", []int{0, 0, 0, 0}, ""},
		{"stall:0 stall:1 run flush:0 flush:1 run", []int{1, 1, 1, 1}, ""},
		{"step step stall:0 step kill:0", []int{0, 1, 1, 1}, "What it had not synced is lost"},
		{"step step stall:0 step kill:0:written", []int{1, 1, 1, 1}, "after its disk has written"},
		{"kill:3 freeze:0 freeze:1 freeze:2 run" + strings.Repeat(" step step step step step step step step submit:1", 12), []int{0, 0, 0, 0}, ""},
		{"kill:3 freeze:0 freeze:1 freeze:2 run thaw:0 thaw:1 thaw:2 run", []int{1, 1, 1, 0}, ""},
		{"kill:0 run start:0 stall:0 submit:1 run", []int{1, 2, 2, 2}, ""}, // it does not fetch blocks
		{"take:3 kill:2 run", []int{0, 0, 0, 0}, ""},
		{"take:3 kill:2 run treat:3:0:honest treat:3:1:honest run", []int{1, 1, 0, 0}, ""},
		{"take:3 kill:2 run treat:3:0:yes treat:3:1:yes run", []int{1, 1, 0, 0}, ""},
		{"take:3 tell:3:0:A step", []int{0, 0, 0, 0}, "Node 0 has proof that node 3 lies"},
		{"take:3 say:3:0:AUX:1:0:0 say:3:0:AUX:1:0:1 step", []int{0, 0, 0, 0}, "Node 0 has proof that node 3 lies"},
	} {
		g := played(t, copyOf("stop"), 1, c.moves)
		var heights []int
		for _, n := range g.View().Nodes {
			heights = append(heights, n.Height)
		}
		if !slices.Equal(heights, c.heights) || !g.tells(c.says) {
			t.Errorf("%s: blocks %v, want %v and %q in %v", c.moves, heights, c.heights, c.says, g.lines)
		}
	}
}

func TestFrames(t *testing.T) {
	g := played(t, copyOf("stop"), 1, "hold:1 twice:2 pass:3")
	ids := func() (list []int) {
		for _, f := range g.View().Frames {
			list = append(list, f.ID)
		}
		return list
	}
	frames := g.View().Frames
	if f := frames[0]; !f.Held || f.Text != "the value x=1; its proposal for block 1; ECHO for the proposal of node 0" || f.Label != "proposal" {
		t.Errorf("the first frame is %+v", f)
	}
	if copied := frames[slices.Index(ids(), 13)]; slices.Contains(ids(), 3) || copied.Text != frames[1].Text || copied.To != frames[1].To {
		t.Errorf("after a copy of 2 and the arrival of 3: %+v", frames)
	}
	if makeMoves(t, g, "run"); !slices.Equal(ids(), []int{1}) {
		t.Errorf("after a run there are the frames %v, and 1 was held", ids())
	}
	if makeMoves(t, g, "free:1 run"); len(ids()) > 0 {
		t.Errorf("frames %v are left", ids())
	}
}

// The tables show who has voted for which proposal.
func TestTallies(t *testing.T) {
	n := played(t, copyOf("echo"), 1, "tell:3:0:A tell:3:1:B tell:3:2:B run").View().Nodes[0]
	row := n.Rows[3]
	if echo, ready := row.Tallies[0], row.Tallies[1]; row.State != "stuck" || echo.Needs != 2 || strings.Join(echo.From, "") != "ABB+" || strings.Join(ready.From, ",") != "A,B,B," {
		t.Errorf("node 0 shows %+v", row)
	}
	n = played(t, copyOf("echo"), 1, "tell:3:0:A step").View().Nodes[0]
	if want := (Said{"READY for proposal A of node 3", "it has ECHO of nodes 0 and 3, and needs 2"}); !slices.Contains(n.Said, want) {
		t.Errorf("node 0 has said %v", n.Said)
	}
}

// A table has only the votes that count: the first of each node, and none that a crash has lost.
func TestTalliesCount(t *testing.T) {
	for _, c := range []struct {
		level, moves     string
		node, row, tally int
		want             string
	}{
		{"fork", "cut:0:1 cut:1:2 tell:3:0:A say:3:1:READY:3:0:B step say:3:1:READY:3:0:A step", 1, 3, 1, ",,,B"},
		{"four-generals", "cut:0:1 cut:0:2 tell:3:0:attack step tell:3:0:retreat step", 0, 1, 1, ",,,"},
		{"stop", "stall:0 step step kill:0 cut:0:1 cut:0:2 cut:0:3 start:0", 0, 1, 0, ",,,"},
		{"stop", "stall:0 step step kill:0:written cut:0:1 cut:0:2 cut:0:3 start:0", 0, 1, 0, "+,+,+,+"},
		{"stop", "step step kill:0 cut:0:1 cut:0:2 cut:0:3 start:0", 0, 1, 0, "+,+,+,"}, // it had nothing to say after the last ECHO
		{"stop", "kill:3 freeze:0 freeze:1 freeze:2 run", 0, 3, 0, "–,–,–,"},
	} {
		if got := played(t, copyOf(c.level), 1, c.moves).View().Nodes[c.node].Rows[c.row].Tallies[c.tally]; strings.Join(got.From, ",") != c.want {
			t.Errorf("%s: %+v, want %s", c.moves, got, c.want)
		}
	}
}

// A traitor who keeps the nodes making empty blocks cannot make a game costly.
func TestBlocksAreLimited(t *testing.T) {
	g := played(t, copyOf("fork"), 1, "treat:3:0:yes treat:3:1:yes treat:3:2:yes")
	var err error
	for err == nil {
		if err = g.Move("step"); err == nil && !g.View().Moving {
			err = g.Move("tell:3:0:A")
		}
	}
	if len(g.first) != maxHeight || !strings.Contains(err.Error(), "64 blocks") {
		t.Errorf("after %d blocks: %v", len(g.first), err)
	}
	if makeMoves(t, g, "end run"); g.Verdict().Outcome != Lost {
		t.Errorf("%+v", g.Verdict())
	}
}

// A move that is not possible says why, and changes nothing.
func TestRefusals(t *testing.T) {
	for _, c := range [][3]string{
		{"stop", "fly", "there is no move"},
		{"stop", "kill", "missing"},
		{"stop", "kill:4", "there is no node"},
		{"stop", "kill:-1", "there is no node"},
		{"stop", "kill:01", "there is no node"},
		{"stop", "start:0:1", "not down"},
		{"stop", "freeze:0:1", "too many parts"},
		{"stop", "kill:0 kill:0", "is down"},
		{"stop", "kill:0:written", "not stalled"},
		{"stop", "pass:99", "not in flight"},
		{"stop", "cut:1:1", "no link"},
		{"stop", "heal:0:1", "no link"},
		{"stop", "take:0 take:1", "no more keys"},
		{"stop", "tell:0:1:A", "do not have the keys"},
		{"stop", "step:split", "is not one of"},
		{"stop", "lure", "three generals"},
		{"fork", "kill:3", "is yours"},
		{"fork", "cut:3:0 tell:3:0:A", "is cut"},
		{"fork", "say:3:0:AUX:0:1000:0", "no round"},
		{"fork", "say:3:0:BVAL:0:0:1", "is READY"},
		{"fork", "end kill:0", "finished"},
		{"fork", "end run step", "over"},
		{"fork", strings.Repeat("submit:0 ", maxValues-2), "at most 40 values"},
		{"fork", strings.Repeat("step ", maxMoves+1), "at most 2000 moves"},
		{"flp", "step keep:retreat", "cannot be split"},
		{"flp", "stall:0 keep:retreat", "cannot be split"},
		{"flp", "cut:0:1 lure", "cannot be split"},
		{"flp", "hold:1 lure", "cannot be split"},
		{"flp", "submit:0", "no log"},
		{"flp", "again:0", "no log"},
		{"flp", "act:3:random", "has none"},
		{"flp", "say:3:0:ECHO:0:0:A", "has no ECHO"},
		{"flp", "say:3:0:AUX:1:0:0", "only slot 0"},
	} {
		moves := strings.Fields(c[1])
		last := moves[len(moves)-1]
		g := played(t, copyOf(c[0]), 1, strings.Join(moves[:len(moves)-1], " "))
		before := g.Trace()
		if err := g.Move(last); err == nil || !strings.Contains(err.Error(), c[2]) || g.Trace() != before {
			t.Errorf("%s, %.40s: %v, want %q", c[0], c[1], err, c[2])
		}
	}
	if g := played(t, copyOf("fork"), 1, strings.Repeat("step ", maxMoves)+"end run"); g.Verdict().Outcome != Lost {
		t.Errorf("the longest game ends with %+v", g.Verdict())
	}
}
