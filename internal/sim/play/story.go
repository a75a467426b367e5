package play

import (
	"fmt"
	"slices"
	"strings"

	"abad/aba"
	"abad/bft"
	"abad/internal/sim"
)

// Line is a sentence about something that has happened.
type Line struct {
	Number int    `json:"number"` // counted from 1
	Kind   string `json:"kind"`
	Text   string `json:"text"`
}

// Kinds of lines.
const (
	yours  = "yours"
	event  = "event"
	agreed = "agreed"
	alarm  = "alarm"
	// Vote is the kind of the many lines that say what a node sends, and why.
	Vote = "vote"
)

// storyLines is how many lines a view has.
const storyLines = 60

// story is what a game remembers in order to tell it.
type story struct {
	tell    func(Line)
	lines   []Line
	count   int
	said    [][]Said          // by node: what it has sent last
	heights []int             // by node: the blocks that were told of
	opened  map[uint64]int    // the delay at which an epoch's first proposal was sent
	letters map[string]string // A or B, by the name of a header
	told    map[string]bool   // sentences that are said once
	toss    *sim.Record       // the last share of a coin that a correct node has sent
}

// Said is what a node has sent, and why.
type Said struct {
	What string `json:"what"`
	Why  string `json:"why"`
}

func newStory(nodes int, tell func(Line)) story {
	return story{tell: tell, said: make([][]Said, nodes), heights: make([]int, nodes), opened: map[uint64]int{}, letters: map[string]string{}, told: map[string]bool{}}
}

func (s *story) note(kind, format string, values ...any) {
	s.count++
	line := Line{s.count, kind, fmt.Sprintf(format, values...)}
	if s.tell != nil {
		s.tell(line)
	}
	if kind != Vote {
		s.lines = append(s.lines[max(0, len(s.lines)+1-storyLines):], line)
	}
}

func (s *story) once(kind, format string, values ...any) {
	if text := upper(fmt.Sprintf(format, values...)); !s.told[text] {
		s.told[text] = true
		s.note(kind, "%s", text)
	}
}

// observe takes in what the nodes have done, and judges.
func (g *Game) observe() {
	sent := make([][]sim.News, g.level.Nodes)
	for _, n := range g.hand.News() {
		if n.Blames {
			g.once(event, "%s has proof that %s lies, and ignores that message.", g.name(n.Node), g.name(n.From))
			g.note(Vote, "%s blames %s: %s.", upper(g.name(n.Node)), g.name(n.From), n.Text)
		} else {
			sent[n.Node] = append(sent[n.Node], n)
			g.heed(n)
		}
	}
	for id, list := range sent {
		for _, s := range g.phrases(list) {
			g.note(Vote, "%s sends %s: %s.", upper(g.name(id)), s.What, s.Why)
		}
		// A view shows the votes on the next block, and not those on later ones.
		if now := slices.DeleteFunc(slices.Clone(list), func(n sim.News) bool { return n.Epoch > g.epoch(id) }); len(now) > 0 {
			g.said[id] = g.phrases(now)
		}
	}
	g.tellResults(sent)
	if g.verdict = g.decide(); g.verdict == nil && g.hand.Failure() != nil {
		next := "You have not won yet."
		if g.level.goal == stop {
			next = "If the log is stuck, “Finish” shows whether it stays so."
		}
		g.once(alarm, "the missing defense has had an effect. %s", next)
	}
}

// heed keeps what later sentences need of a message.
func (g *Game) heed(n sim.News) {
	switch n.Kind {
	case "VAL":
		if _, open := g.opened[n.Epoch]; !open {
			g.opened[n.Epoch] = g.delays
		}
	case "BVAL":
		if n.Epoch == 0 && int(n.Round) == len(g.estimates[n.Node]) {
			g.estimates[n.Node] = append(g.estimates[n.Node], n.Value == aba.One.String())
		}
	case "SHARE":
		g.toss = &n.Record
	}
}

// tellResults tells of coins, decisions and blocks.
func (g *Game) tellResults(sent [][]sim.News) {
	for _, n := range slices.Concat(sent...) {
		switch {
		case n.Kind == "SHARE" && g.level.flaw != sim.PublicCoin:
			if c := g.coin(n.Record); c.Side != "" {
				how := "You could not know that until a correct node had sent its share."
				if g.level.flaw == sim.EarlyShare {
					how = "A share has given that away before the CONF votes were in."
				}
				g.once(event, "the coin of round %d%s shows %s. %s", n.Round, g.about(n.Record), c.Side, g.generals(how))
			}
		case n.Kind == "DECIDE" && n.Epoch == 0:
			g.once(agreed, "%s decides to %s: %s.", g.name(n.Node), g.hand.Word(n.Record), g.generals(n.Why))
		}
	}
	var sentences []string
	old := len(g.first)
	writers := map[string]bft.IDSet{}
	for _, id := range g.correct() {
		height := g.hand.Node(id).Height
		for h := g.heights[id] + 1; h <= height; h++ {
			b := g.hand.Block(id, h)
			g.wrote(id, h, b)
			s := fmt.Sprintf("block %d too.", h)
			if h > old || b.Hash != g.first[h-1].Hash {
				s = g.blockSentence(h, b)
			}
			set, known := writers[s]
			if !known {
				sentences = append(sentences, s)
			}
			set.Add(bft.ID(id))
			writers[s] = set
		}
		g.heights[id] = height
	}
	for _, s := range sentences {
		g.note(agreed, "%s %s %s", upper(sim.Names(writers[s])), plural(writers[s].Len(), "writes", "write"), s)
	}
}

func (g *Game) blockSentence(height int, b sim.Block) string {
	text := fmt.Sprintf("block %d after %s: %s.", height, count(g.delays-g.opened[uint64(height)], "message delay"), valueWords(b.Values))
	var out bft.IDSet
	for id := range g.quorum.IDs() {
		if !b.In.Has(id) {
			out.Add(id)
		}
	}
	if out.Len() > 0 {
		text += fmt.Sprintf(plural(out.Len(), " The proposal of %s is left out.", " The proposals of %s are left out."), sim.Names(out))
	}
	if len(b.Skipped) > 0 {
		text += " Skipped as already in the log: " + valueWords(b.Skipped) + "."
	}
	return text
}

func valueWords(values []string) string {
	if len(values) == 0 {
		return "no value"
	}
	return strings.Join(values, ", ")
}

// phrases puts messages into words. Those that differ only in their slot share a phrase, and the first one's reason.
func (g *Game) phrases(list []sim.News) (said []Said) {
	type group struct {
		sim.News
		letter string
		slots  bft.IDSet
	}
	var groups []group
	for _, n := range list {
		letter := g.letter(n.Record)
		if proposes(n.Kind) {
			n.Value = ""
		}
		i := slices.IndexFunc(groups, func(o group) bool {
			return o.Kind == n.Kind && o.Epoch == n.Epoch && o.Round == n.Round && o.Value == n.Value && o.Text == n.Text && o.letter == letter
		})
		if i < 0 {
			i, groups = len(groups), append(groups, group{News: n, letter: letter})
		}
		if g.quorum.Valid(bft.ID(n.Slot)) {
			groups[i].slots.Add(bft.ID(n.Slot))
		}
	}
	for _, o := range groups {
		said = append(said, Said{g.phrase(o.Record, o.letter, o.slots), g.generals(o.Why)})
	}
	return said
}

// proposes reports whether the value of a kind of message is a header.
func proposes(kind string) bool {
	return slices.Contains([]string{"VAL", "ECHO", "READY", "FETCH", "FOUND"}, kind)
}

func (g *Game) phrase(r sim.Record, letter string, slots bft.IDSet) (text string) {
	own, whose := "its proposal", plural(slots.Len(), "the proposal of ", "the proposals of ")+sim.Names(slots)
	if letter != "" {
		own = "proposal " + letter
		whose = own + " of " + sim.Names(slots)
	}
	switch r.Kind {
	case "push":
		return "the value " + r.Text
	case "position":
		return "the length of its log"
	case "bytes":
		return "bytes that may not be a valid message"
	case "CERT":
		if r.Epoch == 0 {
			return "its signature on the decision"
		}
		return fmt.Sprint("its signature on block ", r.Epoch)
	case "VAL":
		return fmt.Sprintf("%s for block %d", own, r.Epoch)
	case "ECHO", "READY", "FETCH", "FOUND":
		text = r.Kind + " for " + whose
	case "NOTHING":
		text = "an ECHO of nothing"
	case "PASS":
		return fmt.Sprint("PASS instead of a proposal for block ", r.Epoch)
	case "SHARE":
		text = fmt.Sprint("its SHARE of the coin of round ", r.Round)
	case "DECIDE":
		text = "DECIDE “" + g.hand.Word(r) + "”"
	default:
		text = fmt.Sprintf("%s “%s” in round %d", r.Kind, g.hand.Word(r), r.Round)
	}
	if r.Epoch > 0 && !proposes(r.Kind) {
		text += ", on " + whose
	}
	if r.Epoch > 1 {
		text += fmt.Sprintf(" (block %d)", r.Epoch)
	}
	return text
}

// about names the slot of a record in the log.
func (g *Game) about(r sim.Record) string {
	if r.Epoch == 0 {
		return ""
	}
	return fmt.Sprintf(" on the proposal of node %d for block %d", r.Slot, r.Epoch)
}

// letter returns the letter of the header in a message. The first one of a slot has none, unless the player made it up.
func (g *Game) letter(r sim.Record) string {
	if !proposes(r.Kind) {
		return ""
	}
	if letter := g.letters[r.Value]; letter != "" {
		return letter
	}
	others := slices.DeleteFunc(slices.Clone(g.hand.Versions(r.Epoch, r.Slot)), func(v string) bool { return g.letters[v] != "" })
	if i := slices.Index(others, r.Value); i > 0 {
		return string(rune(min('B'+i, 'Z')))
	}
	return ""
}

// contents says what a frame carries.
func (g *Game) contents(f *sim.Frame) string {
	var list []sim.News
	for _, r := range f.Carries {
		list = append(list, sim.News{Record: r})
	}
	var parts []string
	for _, s := range g.phrases(list) {
		parts = append(parts, s.What)
	}
	const most = 8
	if len(parts) > most {
		parts = append(parts[:most], "and more")
	}
	return strings.Join(parts, "; ")
}

func (g *Game) name(id int) string { return g.generals(fmt.Sprint("node ", id)) }

// generals calls the nodes so where they take a decision.
func (g *Game) generals(text string) string {
	if g.level.decides() {
		return strings.NewReplacer("correct node", "loyal general", "node", "general").Replace(text)
	}
	return text
}

func upper(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

func plural(n int, one, other string) string {
	if n == 1 {
		return one
	}
	return other
}

func count(n int, noun string) string { return fmt.Sprint(n, " ", plural(n, noun, noun+"s")) }
