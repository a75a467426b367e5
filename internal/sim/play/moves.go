package play

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"abad/aba"
	"abad/internal/sim"
)

// moves has the moves by their first word. Each reads its other words, and returns what the story says of it and
// what it does. That is only done if all words were good.
var moves = map[string]func(g *Game, a *args) (sentence string, do func()){
	"step": stepMove,
	"end": func(g *Game, _ *args) (string, func()) {
		return "You finish: links and nodes are repaired, all messages arrive, and your own nodes fall silent.", g.finish
	},

	"pass":  frameMove("You let through", func(g *Game, f *sim.Frame) { g.hand.Deliver(f) }),
	"hold":  frameMove("You hold back", func(_ *Game, f *sim.Frame) { f.Held = true }),
	"free":  frameMove("You no longer hold", func(_ *Game, f *sim.Frame) { f.Held = false }),
	"twice": frameMove("You copy", func(g *Game, f *sim.Frame) { g.hand.Repeat(f) }),
	"cut":   linkMove("cut", true, " Its messages are lost, and sent again when it is healed."),
	"heal":  linkMove("heal", false, ""),

	"freeze": nodeMove("You stop the clock of %s.", func(h *sim.Hand, id int) { h.SetClock(id, true) }),
	"thaw":   nodeMove("You restart the clock of %s.", func(h *sim.Hand, id int) { h.SetClock(id, false) }),
	"stall":  nodeMove("You stall the disk of %s.", func(h *sim.Hand, id int) { h.SetDisk(id, true) }),
	"flush":  nodeMove("You let the disk of %s write.", func(h *sim.Hand, id int) { h.SetDisk(id, false) }),
	"kill":   killMove,
	"start": func(g *Game, a *args) (string, func()) {
		id := a.node()
		a.require(g.hand.Node(id).Down, "%s is not down", g.name(id))
		return fmt.Sprintf("You start %s again.", g.name(id)), func() { g.hand.Restart(id) }
	},
	"submit": clientMove(func(g *Game) string { return fmt.Sprint("v=", g.values+1) }),
	"again":  clientMove(func(g *Game) string { return g.level.values[0] }),

	"take": func(g *Game, a *args) (string, func()) {
		id := a.running()
		a.require(g.keysLeft() > 0, "this level gives you no more keys")
		return fmt.Sprintf("You take the keys of %s. From now on it says only what you make it say.", g.name(id)), func() { g.hand.Take(id) }
	},
	"treat": treatMove,
	"act":   actMove,
	"tell":  tellMove,
	"say":   sayMove,
	"lure":  lureMove,
	"keep":  keepMove,
}

// args reads the words of a move. After the first error it returns harmless values.
type args struct {
	g     *Game
	words []string
	err   error
}

func (a *args) require(ok bool, format string, values ...any) {
	if !ok && a.err == nil {
		a.err = fmt.Errorf(format, values...)
	}
}

func (a *args) word() (word string) {
	if a.require(len(a.words) > 0, "a part of the move is missing"); len(a.words) > 0 {
		word, a.words = a.words[0], a.words[1:]
	}
	return word
}

// oneOf returns the index of the next word.
func (a *args) oneOf(list ...string) int {
	word := a.word()
	i := slices.Index(list, word)
	a.require(i >= 0, "%q is not one of %s", clip(word), strings.Join(list, ", "))
	return max(i, 0)
}

func (a *args) number(what string, below int) int {
	word := a.word()
	i, err := strconv.Atoi(word)
	good := err == nil && i >= 0 && i < below && strconv.Itoa(i) == word
	if a.require(good, "there is no %s %q", what, clip(word)); !good {
		return 0
	}
	return i
}

func (a *args) node() int { return a.number("node", a.g.level.Nodes) }

// running returns a correct node that is up.
func (a *args) running() int {
	id := a.node()
	s := a.g.hand.Node(id)
	a.require(!s.Faulty, "%s is yours", a.g.name(id))
	a.require(!s.Down, "%s is down", a.g.name(id))
	return id
}

func (a *args) traitor() int {
	id := a.node()
	a.require(a.g.hand.Node(id).Faulty, "you do not have the keys of %s", a.g.name(id))
	return id
}

// route returns a faulty node, and a correct one that can hear it.
func (a *args) route() (from, to int) {
	from, to = a.traitor(), a.running()
	a.require(!a.g.hand.Cut(from, to), "the link between %s and %s is cut", a.g.name(from), a.g.name(to))
	return from, to
}

// adversaries returns the strategies to which a step can be handed.
func (l *Level) adversaries() []sim.Named {
	if l.goal == undecided {
		return append([]sim.Named{{Name: split, Says: "plays a whole round, and bets against the coin"}}, sim.HandAdversaries()...)
	}
	return sim.HandAdversaries()
}

func namesOf(list []sim.Named) (names []string) {
	for _, n := range list {
		names = append(names, n.Name)
	}
	return names
}

func stepMove(g *Game, a *args) (string, func()) {
	adversary := ""
	if len(a.words) > 0 {
		names := namesOf(g.level.adversaries())
		adversary = names[a.oneOf(names...)]
	}
	if adversary == split {
		return "", g.splitRound
	}
	return "", func() { g.step(adversary) }
}

func frameMove(verb string, do func(g *Game, f *sim.Frame)) func(*Game, *args) (string, func()) {
	return func(g *Game, a *args) (string, func()) {
		word, frames := a.word(), g.hand.Frames()
		i := slices.IndexFunc(frames, func(f *sim.Frame) bool { return strconv.Itoa(f.ID) == word })
		if a.require(i >= 0, "message %q is not in flight", clip(word)); i < 0 {
			return "", nil
		}
		f := frames[i]
		return fmt.Sprintf("%s a message from %s to %s: %s.", verb, g.name(f.From), g.name(f.To), g.contents(f)), func() { do(g, f) }
	}
}

func linkMove(verb string, cut bool, then string) func(*Game, *args) (string, func()) {
	return func(g *Game, a *args) (string, func()) {
		x, y := a.node(), a.node()
		a.require(x != y && g.hand.Cut(x, y) != cut, "there is no link between %s and %s to %s", g.name(x), g.name(y), verb)
		return fmt.Sprintf("You %s the link between %s and %s.%s", verb, g.name(x), g.name(y), then), func() { g.hand.SetCut(x, y, cut) }
	}
}

func nodeMove(sentence string, do func(h *sim.Hand, id int)) func(*Game, *args) (string, func()) {
	return func(g *Game, a *args) (string, func()) {
		id := a.running()
		return fmt.Sprintf(sentence, g.name(id)), func() { do(g.hand, id) }
	}
}

func killMove(g *Game, a *args) (string, func()) {
	id, written := a.running(), len(a.words) > 0
	sentence := "You kill %s. What it had not synced is lost."
	if written {
		a.oneOf("written")
		a.require(g.hand.Node(id).Stalled, "the disk of %s is not stalled", g.name(id))
		sentence = "You kill %s after its disk has written, and before it has sent anything."
	}
	if g.level.flaw == sim.NoSync {
		sentence = "You kill %s. Everything that it has written is lost."
	}
	return fmt.Sprintf(sentence, g.name(id)), func() { g.hand.Kill(id, written) }
}

func clientMove(value func(g *Game) string) func(*Game, *args) (string, func()) {
	return func(g *Game, a *args) (string, func()) {
		a.require(!g.level.decides(), "this level has no log")
		a.require(g.values < maxValues, "clients submit at most %d values in a game", maxValues)
		id := a.running()
		return "", func() { g.submit(id, value(g)) }
	}
}

// manners are the words for the values of [sim.Manner].
var manners = []string{"silent", "honest", "yes"}

func treatMove(g *Game, a *args) (string, func()) {
	from, to := a.traitor(), a.node()
	a.require(from != to, "a node sends itself no messages")
	m := a.oneOf(manners...)
	sentence := [...]string{"%s says nothing to %s by itself.", "%s follows the protocol with %s.", "%s backs all votes of %s."}[m]
	return upper(fmt.Sprintf(sentence, g.name(from), g.name(to))), func() { g.hand.Treat(from, to, sim.Manner(m)) }
}

var behaviours = sim.DescribeBehaviours()

func actMove(g *Game, a *args) (string, func()) {
	a.require(!g.level.decides(), "the behaviors are for a log, and this level has none")
	id := a.traitor()
	b := behaviours[a.oneOf(namesOf(behaviours)...)]
	return fmt.Sprintf("From now on %s %s.", g.name(id), b.Says), func() { g.hand.Behave(id, b.Name) }
}

// storyWords returns the words for what a traitor can tell.
func (l *Level) storyWords() []string {
	if l.decides() {
		return answers[:]
	}
	return []string{"A", "B"}
}

// story returns the value of proposal A or B.
func (l *Level) story(i int) string {
	return cmp.Or(l.stories[i], usualStories[i])
}

// tellMove sends a proposal, or in a decision all votes for one answer.
func tellMove(g *Game, a *args) (string, func()) {
	from, to := a.route()
	i := a.oneOf(g.level.storyWords()...)
	if g.level.decides() {
		round, v := g.round(to), aba.Of(i == 1)
		lies := []sim.Lie{{Kind: "BVAL", Round: round, Values: v}, {Kind: "AUX", Round: round, Values: v}, {Kind: "DECIDE", Values: v}}
		return fmt.Sprintf("You tell %s: I am for %s, and it is decided.", g.name(to), answers[i]), func() { g.hand.Say(from, to, lies...) }
	}
	epoch := g.openFor(from, to)
	return fmt.Sprintf("You propose %s (%s) to %s, for block %d.", g.level.storyWords()[i], g.level.story(i), g.name(to), epoch), func() {
		g.hand.Say(from, to, sim.Lie{Epoch: epoch, Kind: "VAL", Value: g.propose(from, epoch, i)})
	}
}

// openFor returns the first epoch in which a node has not voted a slot out.
func (g *Game) openFor(slot, id int) uint64 {
	epoch := g.epoch(id)
	for !g.hand.Node(id).Down {
		if slots := g.hand.Slots(id, epoch); slots == nil || !slots[slot].Rejected && !slots[slot].Decided {
			break
		}
		epoch++
	}
	return epoch
}

// propose gives a story its letter, and returns its value.
func (g *Game) propose(from int, epoch uint64, story int) string {
	value := g.level.story(story)
	g.letters[g.hand.Proposal(from, epoch, value)] = g.level.storyWords()[story]
	return value
}

// Words of the move say. ECHO and READY take those of the stories, or "true" for the header that correct nodes have named.
var (
	kinds = []string{"ECHO", "READY", "BVAL", "AUX", "CONF", "SHARE", "DECIDE"}
	bits  = []string{"0", "1", "both"}
)

// maxRound is beyond the rounds that nodes keep votes for.
const maxRound = 1000

// sayMove sends one vote: say:FROM:TO:KIND:SLOT:ROUND:VALUE. It is for the next block of the receiver.
func sayMove(g *Game, a *args) (string, func()) {
	from, to := a.route()
	kind := a.oneOf(kinds...)
	lie := sim.Lie{Epoch: g.epoch(to), Kind: kinds[kind], Slot: a.node(), Round: uint32(a.number("round", maxRound))}
	story := -1
	if lie.Kind == "ECHO" || lie.Kind == "READY" {
		a.require(!g.level.decides(), "a decision has no %s", lie.Kind)
		story = a.oneOf("true", "A", "B") - 1
	} else if lie.Values = aba.Zero + aba.Set(a.oneOf(bits...)); lie.Kind == "SHARE" {
		lie.Values = aba.None
	}
	if lie.Kind == "DECIDE" {
		lie.Round = 0
	}
	a.require(g.level.decides() || lie.Kind != "BVAL" || lie.Round > 0 || lie.Values != aba.One, "in round 0 the vote for “in” is READY")
	a.require(!g.level.decides() || lie.Slot == 0, "a decision has only slot 0")
	return "", func() {
		if story >= 0 {
			lie.Value = g.propose(from, lie.Epoch, story)
		}
		if f := g.hand.Say(from, to, lie); f != nil {
			g.note(yours, "You make %s say to %s: %s.", g.name(from), g.name(to), g.contents(f))
		}
	}
}
