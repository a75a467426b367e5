package play

import (
	"errors"
	"fmt"
	"slices"

	"abad/aba"
	"abad/internal/sim"
)

// Verdict is how a game has ended.
type Verdict struct {
	Outcome Outcome `json:"outcome"`
	Text    string  `json:"text"`
	// Class is that of the promise that is broken, if the outcome is [Found].
	Class sim.Class `json:"-"`
}

// Outcome is the kind of a verdict.
type Outcome string

// The outcomes.
const (
	Won   Outcome = "won"
	Lost  Outcome = "lost"
	Found Outcome = "found" // a promise is broken although the nodes have all their defences, or the simulator is
)

// coinsToWin is how many random coins a player must get past. By luck alone, one game in 65,536 does.
const coinsToWin = 16

// judge is what a game remembers for its verdict.
type judge struct {
	first  []written // each block, as the first correct node wrote it
	forked string    // the sentence about two blocks at one height
	rested bool      // nothing can happen any more after the player has finished
	tookAt int       // the delay at which the last node has got the last value
}

type written struct {
	sim.Block
	by int
}

// wrote compares a new block of a correct node with those of the others.
func (g *Game) wrote(id, height int, b sim.Block) {
	if slices.Contains(b.Values, lastValue) {
		g.tookAt = g.delays
	}
	if height > len(g.first) {
		g.first = append(g.first, written{b, id})
	} else if first := g.first[height-1]; first.Hash != b.Hash && g.forked == "" {
		one, other := valueWords(first.Values), valueWords(b.Values)
		if one == other {
			one, other = "the hash "+first.Hash, b.Hash
		}
		g.forked = fmt.Sprintf("%s has written %s as block %d. But %s has written %s.", upper(g.name(first.by)), one, height, g.name(id), other)
	}
}

// decide returns the verdict, or nil if the game goes on.
func (g *Game) decide() *Verdict {
	if g.rested {
		g.hand.Conclude()
	}
	stopped, failure := g.hand.Stopped(), g.hand.Failure()
	over := g.rested || g.ending && g.delays-g.finished >= maxEnding
	broken, text := g.broken(over)
	switch {
	case failure != nil && g.level.Without == "":
		return &Verdict{Found, fmt.Sprintf("The check “%s” fails: %s.", failure.Property, failure.Detail), failure.Class}
	case stopped != nil && (g.level.Without == "" || !errors.Is(stopped, sim.ErrFallen)):
		return &Verdict{Found, upper(stopped.Error()) + ".", sim.Safety}
	case broken == fork && g.level.Without == "":
		return &Verdict{Found, text, sim.Safety}
	case broken == stop && g.level.Without == "":
		return &Verdict{Found, text, sim.Liveness}
	case broken == g.level.goal:
		return &Verdict{Outcome: Won, Text: text}
	case stopped != nil:
		return &Verdict{Outcome: Won, Text: upper(stopped.Error()) + ": it reached a state that is impossible with all defenses."}
	case broken != none && over:
		return &Verdict{Outcome: Lost, Text: text + " That also breaks a guarantee, but it was not the goal."}
	case over || g.settled():
		return &Verdict{Outcome: Lost, Text: g.summary()}
	}
	return nil
}

// broken returns a promise that a player can see is broken, and the sentence for it. over says that no more comes.
func (g *Game) broken(over bool) (goal, string) {
	sides, open := g.sides()
	switch {
	case g.forked != "":
		return fork, g.forked
	case len(sides[0]) > 0 && len(sides[1]) > 0:
		return fork, upper(fmt.Sprintf("%s attacks, and %s retreats.", g.name(sides[1][0]), g.name(sides[0][0])))
	case g.level.decides() && len(sides[0])+len(sides[1]) == 0 && g.slowest()/4 >= coinsToWin:
		text := fmt.Sprintf("Nobody has decided after %d rounds.", g.slowest())
		if g.level.Without == "" {
			text += " That took luck, or moves that were undone: a simulated coin falls the same way again."
		}
		return undecided, text
	case !over:
	case g.level.decides() && len(open) > 0:
		return stop, upper(g.name(open[0])) + " waits forever."
	case !g.level.decides():
		for _, id := range g.correct() {
			if at := g.place(lastValue); at == 0 || g.hand.Node(id).Height < at {
				return stop, fmt.Sprintf("All nodes are up and every message has arrived, but %s can never write block %d.", g.name(id), g.epoch(id))
			}
		}
	}
	if over && !g.rested {
		return stop, fmt.Sprintf("The nodes are still exchanging messages %d message delays after the repair.", maxEnding)
	}
	return none, ""
}

// sides returns the correct nodes by their decision, and those that have none.
func (g *Game) sides() (sides [2][]int, open []int) {
	for _, id := range g.correct() {
		if v, decided := g.hand.Node(id).Decided.Single(); decided {
			sides[bit(v)] = append(sides[bit(v)], id)
		} else {
			open = append(open, id)
		}
	}
	return sides, open
}

// settled reports whether the goal is out of reach.
func (g *Game) settled() bool {
	if g.level.goal == censor {
		return g.place(g.level.values[0]) > 0
	}
	_, open := g.sides()
	return g.level.decides() && (len(open) == 0 || g.level.goal == undecided && len(open) < len(g.correct()))
}

// place returns the block that has a value, or 0.
func (g *Game) place(value string) int {
	return 1 + slices.IndexFunc(g.first, func(b written) bool { return slices.Contains(b.Values, value) })
}

// summary says what the player has achieved in a game that is lost.
func (g *Game) summary() string {
	if g.level.decides() {
		sides, _ := g.sides()
		v := bit(len(sides[1]) > 0)
		if g.level.goal == fork {
			return fmt.Sprintf("All loyal generals %s.", answers[v])
		}
		text := upper(fmt.Sprintf("%s has decided to %s.", g.name(sides[v][0]), answers[v]))
		if coins := g.coinsPassed(); coins > 0 {
			text += fmt.Sprintf(" You have kept both answers alive past %s.", count(coins, "random coin"))
		}
		return text
	}
	switch value := g.level.values[0]; g.level.goal {
	case fork:
		return fmt.Sprintf("All correct nodes have the same log of %s.", count(len(g.first), "block"))
	case censor:
		return fmt.Sprintf("%s is in block %d. You have kept it out of %s.", value, g.place(value), count(g.place(value)-1, "block"))
	case repeat:
		skipped := 0
		for _, b := range g.first {
			for _, v := range b.Skipped {
				if v == value {
					skipped++
				}
			}
		}
		return fmt.Sprintf("“%s” is in the log once, in block %d. It was skipped %s.", value, g.place(value), count(skipped, "time"))
	}
	return fmt.Sprintf("The log keeps growing. %s after the repair, all correct nodes had the new value, in block %d.", count(g.tookAt-g.finished, "message delay"), g.place(lastValue))
}

// coinsPassed counts the random rounds after which the correct nodes were still divided.
func (g *Game) coinsPassed() (coins int) {
	for round := uint32(1); round <= g.slowest(); round++ {
		var alive aba.Set
		for _, id := range g.correct() {
			alive |= aba.Of(g.estimates[id][round])
		}
		if alive == aba.Both && aba.Random(round-1) {
			coins++
		}
	}
	return coins
}
