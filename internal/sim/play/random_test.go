package play

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"abad/internal/testing/tier"
)

// monkey makes random moves. Some of them are not possible.
type monkey struct {
	*rand.Rand
	likes    []string // first words of moves; each game has its own mix
	patience int      // after one in so many moves it lets the nodes run for a while
}

func newMonkey(seed uint64) monkey {
	m := monkey{Rand: rand.New(rand.NewPCG(seed, 0))}
	m.patience = []int{5, 30, 1000}[m.IntN(3)]
	for _, name := range slices.Sorted(maps.Keys(moves)) {
		if name != "end" {
			m.likes = append(m.likes, slices.Repeat([]string{name}, []int{0, 0, 0, 1, 2, 8}[m.IntN(6)])...)
		}
	}
	m.likes = append(m.likes, "take", "step", "step", "pass", "pass", "heal", "heal", "start", "start", "submit")
	return m
}

func (m monkey) pick(list ...string) string { return list[m.IntN(len(list))] }

func (m monkey) move(g *Game) string {
	node := func() string { return strconv.Itoa(m.IntN(g.level.Nodes)) }
	traitor := node()
	for id := range g.level.Nodes {
		if g.hand.Node(id).Faulty && (m.IntN(2) == 0 || id == g.level.Nodes-1 && g.level.Keys == 1) {
			traitor = strconv.Itoa(id)
		}
	}
	words := []string{m.pick(m.likes...)}
	add := func(more ...string) { words = append(words, more...) }
	switch frames := g.hand.Frames(); words[0] {
	case "step":
		if m.IntN(2) == 0 {
			add(m.pick(namesOf(g.level.adversaries())...))
		}
	case "pass", "hold", "free", "twice":
		if len(frames) > 0 {
			add(strconv.Itoa(frames[m.IntN(len(frames))].ID))
		}
	case "cut", "heal":
		add(node(), node())
	case "kill":
		if add(node()); m.IntN(2) == 0 {
			add("written")
		}
	case "treat":
		add(traitor, node(), m.pick(manners...))
	case "act":
		add(traitor, m.pick(namesOf(behaviours)...))
	case "tell":
		add(traitor, node(), m.pick(g.level.storyWords()...))
	case "say":
		kind, slot, value := m.pick(kinds...), node(), m.pick(bits...)
		if g.level.decides() {
			slot = "0"
		} else if proposes(kind) {
			value = m.pick("true", "A", "B")
		}
		add(traitor, node(), kind, slot, strconv.Itoa(int(g.slowest())+m.IntN(4)), value)
	case "keep":
		add(m.pick(answers[:]...))
	case "lure":
	default:
		add(node())
	}
	return strings.Join(words, ":")
}

// playAtRandom plays a game to its end, and returns the first words of the moves that were possible.
func playAtRandom(t *testing.T, l *Level, seed uint64) (*Game, map[string]bool) {
	m, g, made := newMonkey(seed), begin(l, seed, nil), map[string]bool{}
	for range 1 + m.IntN([]int{30, 200, 800}[m.IntN(3)]) {
		move, before := m.move(g), g.Trace()
		if g.Move(move) == nil {
			made[strings.Split(move, ":")[0]] = true
		} else if g.Trace() != before {
			t.Fatalf("%s was refused, and has changed %s to %s", move, before, g.Trace())
		}
		if m.IntN(8) == 0 {
			g.View()
		}
		for runs := m.IntN(m.patience) == 0; runs && m.IntN(40) > 0 && g.View().Moving && g.Move("step") == nil; {
		}
	}
	for move := "end"; g.verdict == nil; move = "step" {
		if err := g.Move(move); err != nil {
			t.Fatalf("%s: %v", g.Trace(), err)
		}
	}
	return g, made
}

// Random moves win no level that has all defences, and every game replays. With ABAD_HUNT it goes on for that long.
func TestRandomMoves(t *testing.T) {
	tier.Slow(t)
	const seeds = 180
	long, first := tier.Hunt(t), tier.Seed(t, 0)
	began, made, outcomes, games, total := time.Now(), map[string]bool{}, map[string]int{}, uint64(0), 0
	for ; games < seeds || time.Since(began) < long; games++ {
		l := &levels[games%uint64(len(levels))]
		g, words := playAtRandom(t, l, first+games)
		maps.Copy(made, words)
		total += len(g.moves)
		outcomes[fmt.Sprint(l.Name, " ", g.verdict.Outcome)]++
		if g.verdict.Outcome == Found || g.verdict.Outcome == Won && l.Without == "" && l.goal != undecided {
			t.Fatalf("%s\nabad sim replay %s", g.verdict.Text, g.Trace())
		}
		if games%5 > 0 {
			continue
		}
		if again, err := Replay(t.Context(), g.Trace(), nil); err != nil || !reflect.DeepEqual(again.View(), g.View()) {
			t.Fatalf("%s replays differently: %v", g.Trace(), err)
		}
	}
	for name := range moves {
		if !made[name] && name != "end" {
			t.Errorf("no game has made the move %s", name)
		}
	}
	t.Logf("%d games with %d moves: %v", games, total, outcomes)
}
