// Package play is a game in which a person is the adversary of the replicas that the daemon runs. It has the
// levels, the moves, and the words for what happens. A game is a function of its level, its seed and its moves,
// so a trace of these is all that a page has to keep.
package play

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"abad/bft"
	"abad/internal/sim"
)

const (
	// maxMoves limits the moves before the player finishes, and with them the length of a trace.
	maxMoves = 2000
	// maxHeight limits the blocks before that, and with them the work: a traitor can keep the nodes making empty ones.
	maxHeight = 64
	// maxEnding limits the steps after that. A few dozen are usual.
	maxEnding = 1000
	// maxValues limits what clients submit.
	maxValues = 40
)

// answers are the words for 0 and 1 in a decision.
var answers = [2]string{"retreat", "attack"}

// Game is one attempt at a level.
type Game struct {
	level  *Level
	seed   uint64
	moves  []string
	hand   *sim.Hand
	quorum bft.Quorum

	delays   int // steps so far
	ending   bool
	finished int // the delays before that
	values   int // submitted by clients
	verdict  *Verdict

	story
	judge
	estimates [][]bool // in a decision, by node: what it was for at the start of each round
}

// New begins a level. If tell is not nil, it gets every line of the story.
func New(level string, seed uint64, tell func(Line)) (*Game, error) {
	i := slices.IndexFunc(levels, func(l Level) bool { return l.Name == level })
	if i < 0 {
		return nil, fmt.Errorf("%w %q: there are %s", ErrLevel, clip(level), strings.Join(Names(), ", "))
	}
	return begin(&levels[i], seed, tell), nil
}

// ErrLevel marks a name that no level has.
var ErrLevel = errors.New("no level")

// Names returns the names of the levels.
func Names() (names []string) {
	for _, l := range levels {
		names = append(names, l.Name)
	}
	return names
}

func begin(l *Level, seed uint64, tell func(Line)) *Game {
	setup := sim.Setup{Nodes: l.Nodes, Seed: seed, Flaw: l.flaw}
	if l.decides() {
		setup.Answers = answers
	}
	g := &Game{level: l, seed: seed, hand: sim.NewHand(setup), story: newStory(l.Nodes, tell), estimates: make([][]bool, l.Nodes)}
	g.quorum, _ = bft.NewQuorum(l.Nodes) // NewHand has made one too
	for _, id := range l.traitors {
		g.hand.Take(id)
	}
	for id, v := range l.votes {
		g.hand.Vote(id, v)
	}
	for id, value := range l.values {
		g.submit(id, value)
	}
	g.observe()
	return g
}

// decides reports whether the nodes take one decision. Otherwise they keep a log.
func (l *Level) decides() bool { return l.votes != nil }

// Level returns the level.
func (g *Game) Level() Level { return *g.level }

// Verdict returns how the game has ended, or nil.
func (g *Game) Verdict() *Verdict { return g.verdict }

// Move makes a move. If it is not possible now, the game stays as it is.
func (g *Game) Move(move string) error {
	words := strings.Split(move, ":")
	parse, known := moves[words[0]]
	switch {
	case !known:
		return fmt.Errorf("there is no move %q", clip(words[0]))
	case g.verdict != nil:
		return errors.New("the game is over")
	case g.ending && move != "step":
		return errors.New("you have finished, and can only watch")
	case !g.ending && move != "end" && (len(g.moves) >= maxMoves || len(g.first) >= maxHeight):
		return fmt.Errorf("a game has at most %d moves and %d blocks: finish, or start again", maxMoves, maxHeight)
	}
	a := &args{g: g, words: words[1:]}
	sentence, do := parse(g, a)
	if a.require(len(a.words) == 0, "the move %s has too many parts", words[0]); a.err != nil {
		return a.err
	}
	g.moves = append(g.moves, move)
	if sentence != "" {
		g.note(yours, "%s", sentence)
	}
	do()
	g.observe()
	return nil
}

// submit gives a node a value of a client.
func (g *Game) submit(id int, value string) {
	g.values++
	g.note(event, "A client gives %s to %s.", value, g.name(id))
	g.hand.Submit(id, value)
}

// step lets the time of one message pass.
func (g *Game) step(adversary string) {
	g.delays++
	resting := len(g.hand.Frames()) == 0
	g.hand.Step(adversary)
	g.rested = g.ending && resting && len(g.hand.Frames()) == 0
}

// lastValue is submitted when the player finishes. Whatever has happened, the log must take it.
const lastValue = "end=1"

func (g *Game) finish() {
	g.ending, g.finished = true, g.delays
	g.hand.Relent()
	if !g.level.decides() {
		g.note(event, "A new value will show whether the log still grows.")
		g.submit(g.correct()[0], lastValue)
	}
}

// correct returns the correct nodes.
func (g *Game) correct() (ids []int) {
	for id := range g.level.Nodes {
		if !g.hand.Node(id).Faulty {
			ids = append(ids, id)
		}
	}
	return ids
}

func (g *Game) keysLeft() int { return g.level.Keys - g.level.Nodes + len(g.correct()) }

// epoch returns the epoch of the next block of a node; 0 in a decision.
func (g *Game) epoch(id int) uint64 {
	if g.level.decides() {
		return 0
	}
	return uint64(g.hand.Node(id).Height) + 1
}

// round returns the round of a node in a decision.
func (g *Game) round(id int) uint32 { return uint32(max(1, len(g.estimates[id])) - 1) }

// slowest returns the round of the correct node that is furthest behind.
func (g *Game) slowest() uint32 {
	var rounds []uint32
	for _, id := range g.correct() {
		rounds = append(rounds, g.round(id))
	}
	return slices.Min(rounds)
}

// clip shortens a text from outside for an error.
func clip(text string) string {
	const most = 40
	if len(text) > most {
		return strings.ToValidUTF8(text[:most], "") + "..."
	}
	return text
}
