package play

import (
	"cmp"
	"fmt"
	"slices"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/internal/sim"
)

// View is all that a page shows of a game.
type View struct {
	Level   string   `json:"level"`
	Trace   string   `json:"trace"`
	Moves   int      `json:"moves"`
	Delays  int      `json:"delays"`
	Ending  bool     `json:"ending"` // the player has finished
	Verdict *Verdict `json:"verdict"`

	Nodes  []Node  `json:"nodes"`
	Frames []Frame `json:"frames"`
	Hidden int     `json:"hidden"` // frames beyond maxFrames
	Moving bool    `json:"moving"` // a step would do something
	Coin   *Coin   `json:"coin"`
	Story  []Line  `json:"story"`

	Decides     bool     `json:"decides"` // the nodes take one decision, and have no log
	Keys        int      `json:"keys"`    // that the player may still take
	Again       string   `json:"again"`   // the value that a client can submit again
	Stories     []Choice `json:"stories"`
	Adversaries []Choice `json:"adversaries"`
	Behaviours  []Choice `json:"behaviours"`
	Splits      bool     `json:"splits"` // the moves lure and keep are possible
}

// Choice is a word for a move, and what it means.
type Choice struct {
	Name string `json:"name"`
	Says string `json:"says"`
}

// Node is a node in a view.
type Node struct {
	Name      string   `json:"name"`
	Yours     bool     `json:"yours"`
	Down      bool     `json:"down"`
	Frozen    bool     `json:"frozen"`
	Stalled   bool     `json:"stalled"`
	Cut       []bool   `json:"cut"`     // by peer
	Manners   []string `json:"manners"` // by peer, if it is the player's
	Behaviour string   `json:"behaviour"`

	Blocks  []Block `json:"blocks"` // the last ones
	Height  int     `json:"height"`
	Round   uint32  `json:"round"`
	For     string  `json:"for"` // its answer in this round, or its decision
	Decided bool    `json:"decided"`
	Voting  string  `json:"voting"` // what the rows are about
	Rows    []Row   `json:"rows"`
	Said    []Said  `json:"said"`
}

// Block is a block in the log of a node.
type Block struct {
	Height  int    `json:"height"`
	Hash    string `json:"hash"`
	Values  string `json:"values"`
	Differs bool   `json:"differs"` // from the first one that was written at this height
}

// Row has the votes that a node has for a proposal, or for an answer.
type Row struct {
	Name    string  `json:"name"`
	Tallies []Tally `json:"tallies"`
	State   string  `json:"state"` // empty, seen, ready, in, out or stuck
	Says    string  `json:"says"`
}

// Tally has one kind of vote.
type Tally struct {
	Kind  string   `json:"kind"`
	Needs int      `json:"needs"`
	From  []string `json:"from"` // by node: empty, the letter of the proposal that it is for, plainVote or noVote
}

const (
	plainVote = "+"
	noVote    = "–" // an ECHO of nothing
)

// Frame is a dot on a line.
type Frame struct {
	ID    int    `json:"id"`
	From  int    `json:"from"`
	To    int    `json:"to"`
	Held  bool   `json:"held"`
	Label string `json:"label"`
	Mark  string `json:"mark"` // the letter of a proposal, or an answer
	Text  string `json:"text"`
}

// Coin is the coin of a round.
type Coin struct {
	Round  uint32 `json:"round"`
	Random bool   `json:"random"`
	Side   string `json:"side"` // empty while it cannot be known
}

// Limits of a view: more cannot be read.
const (
	maxFrames = 300
	maxBlocks = 6
	maxSaid   = 4
)

// View returns the game as it is.
func (g *Game) View() *View {
	l, frames := g.level, g.hand.Frames()
	v := &View{
		Level: l.Name, Trace: g.Trace(), Moves: len(g.moves), Delays: g.delays, Ending: g.ending, Verdict: g.verdict,
		Story: append([]Line{}, g.lines...), Frames: []Frame{}, Hidden: max(0, len(frames)-maxFrames),
		Decides: l.decides(), Keys: g.keysLeft(), Adversaries: choices(l.adversaries()),
	}
	_, v.Splits = g.standoff()
	v.Moving = g.verdict == nil && (g.ending || slices.ContainsFunc(frames, func(f *sim.Frame) bool { return !f.Held }))
	for _, f := range frames[:len(frames)-v.Hidden] {
		v.Frames = append(v.Frames, g.frame(f))
	}
	for id := range l.Nodes {
		v.Nodes = append(v.Nodes, g.node(id))
	}
	if l.decides() {
		v.Stories, v.Coin = []Choice{{Name: answers[1]}, {Name: answers[0]}}, g.coin(sim.Record{Round: g.slowest()})
		return v
	}
	v.Stories, v.Behaviours, v.Again = []Choice{{"A", l.story(0)}, {"B", l.story(1)}}, choices(behaviours), l.values[0]
	if g.toss != nil && g.toss.Epoch > uint64(len(g.first)) {
		v.Coin = g.coin(*g.toss)
	}
	return v
}

func choices(list []sim.Named) (all []Choice) {
	for _, n := range list {
		all = append(all, Choice(n))
	}
	return all
}

// coin returns the coin of the round of a record.
func (g *Game) coin(r sim.Record) *Coin {
	c := &Coin{Round: r.Round, Random: aba.Random(r.Round)}
	if side, known := g.hand.Coin(r.Epoch, r.Slot, r.Round); known {
		r.Value = aba.Of(side).String()
		c.Side = g.hand.Word(r)
	}
	return c
}

func (g *Game) frame(f *sim.Frame) Frame {
	v := Frame{ID: f.ID, From: f.From, To: f.To, Held: f.Held, Text: g.contents(f)}
	for _, r := range slices.Backward(f.Carries) {
		switch r.Kind {
		case "position":
			v.Label = cmp.Or(v.Label, "length")
		case "push":
			v.Label = cmp.Or(v.Label, "value")
		case "VAL":
			v.Label = "proposal"
		case "CERT":
			v.Label = "signature"
		default:
			v.Label = r.Kind
		}
		if v.Mark = g.letter(r); v.Mark != "" { // a proposal of the player matters most
			break
		}
	}
	if word := g.hand.Word(f.Carries[0]); g.level.decides() && slices.Contains(answers[:], word) {
		v.Mark = word
	}
	return v
}

func (g *Game) node(id int) Node {
	s := g.hand.Node(id)
	n := Node{
		Name: upper(g.name(id)), Yours: s.Faulty, Down: s.Down, Frozen: s.Stopped, Stalled: s.Stalled, Behaviour: s.Behaviour,
		Blocks: []Block{}, Rows: []Row{}, Said: []Said{},
	}
	for peer := range g.level.Nodes {
		n.Cut, n.Manners = append(n.Cut, g.hand.Cut(id, peer)), append(n.Manners, manners[g.hand.Manner(id, peer)])
	}
	if s.Faulty {
		return n
	}
	n.Height, n.Said = s.Height, append(n.Said, g.said[id][:min(maxSaid, len(g.said[id]))]...)
	for h := max(1, s.Height-maxBlocks+1); h <= s.Height; h++ {
		b := g.hand.Block(id, h)
		n.Blocks = append(n.Blocks, Block{h, b.Hash, valueWords(b.Values), b.Hash != g.first[h-1].Hash})
	}
	if g.level.decides() {
		g.answerRows(&n, id, s)
	} else if !s.Down && g.hand.Stopped() == nil {
		g.slotRows(&n, id)
	}
	return n
}

// slotRows shows the votes on the next block, or on the last one if no other has begun.
func (g *Game) slotRows(n *Node, id int) {
	epoch := g.epoch(id)
	slots := g.hand.Slots(id, epoch)
	if n.Height > 0 && !slices.ContainsFunc(slots, func(s acs.Slot) bool { return s.Seen || s.Echo.Len() > 0 }) {
		epoch, slots = epoch-1, nil
		for slot := range g.quorum.IDs() {
			slots = append(slots, acs.Slot{Decided: true, Delivered: true, Accepted: g.hand.Block(id, n.Height).In.Has(slot)})
		}
	}
	if slots == nil {
		slots = make([]acs.Slot, g.level.Nodes)
	}
	n.Voting = fmt.Sprint("block ", epoch)
	for slot := range g.level.Nodes {
		row := Row{Name: g.name(slot), Tallies: []Tally{g.newTally("ECHO", g.hand.Echoes()), g.newTally("READY", g.quorum.Deliver())}}
		for _, header := range g.hand.Versions(epoch, slot) {
			for _, t := range row.Tallies {
				r := sim.Record{Epoch: epoch, Slot: slot, Kind: t.Kind, Value: header}
				t.mark(g.hand.Heard(id, r), cmp.Or(g.letter(r), plainVote))
			}
		}
		if echo := row.Tallies[0].From; echo[slot] == "" && slices.Max(echo) != "" {
			echo[slot] = plainVote // the proposer's is implied
		}
		row.Tallies[0].mark(slots[slot].GivenUp, noVote)
		row.State, row.Says = slotState(slots[slot])
		n.Rows = append(n.Rows, row)
	}
}

func slotState(s acs.Slot) (state, says string) {
	switch {
	case s.Decided && !s.Accepted:
		return "out", "out"
	case s.Decided && s.Delivered:
		return "in", "in"
	case s.Decided:
		return "stuck", "in, but which?"
	case s.Rounds > 1 || s.Rejected:
		return "ready", fmt.Sprint("round ", s.Rounds-1)
	case s.Readied:
		return "ready", "ready"
	case s.Seen:
		return "seen", "seen"
	}
	return "", "waits"
}

// answerRows shows the votes of the round in which a node is.
func (g *Game) answerRows(n *Node, id int, s sim.NodeState) {
	n.Round = g.round(id)
	if v, decided := s.Decided.Single(); decided {
		n.For, n.Decided = answers[bit(v)], true
	} else if len(g.estimates[id]) > 0 {
		n.For = answers[bit(g.estimates[id][n.Round])]
	}
	n.Voting = fmt.Sprint("round ", n.Round)
	sets := []aba.Set{aba.One, aba.Zero}
	if aba.Random(n.Round) {
		sets = append(sets, aba.Both)
	}
	for _, set := range sets {
		r := sim.Record{Round: n.Round, Value: set.String()}
		row := Row{Name: g.hand.Word(r), Tallies: []Tally{g.newTally("BVAL", g.quorum.Deliver()), g.newTally("AUX", g.quorum.Wait())}}
		if aba.Random(n.Round) {
			row.Tallies = append(row.Tallies, g.newTally("CONF", g.quorum.Wait()))
		}
		for _, t := range row.Tallies {
			r.Kind = t.Kind
			t.mark(g.hand.Heard(id, r), plainVote)
		}
		n.Rows = append(n.Rows, row)
	}
}

func (g *Game) newTally(kind string, needs int) Tally {
	return Tally{kind, needs, make([]string, g.level.Nodes)}
}

// mark enters votes. Only the first one of a node counts.
func (t Tally) mark(from bft.IDSet, letter string) {
	for id := range from.All() {
		t.From[id] = cmp.Or(t.From[id], letter)
	}
}

// Logs returns a line for each block of each correct node, or for its decision.
func (g *Game) Logs() (lines []string) {
	for _, id := range g.correct() {
		s := g.hand.Node(id)
		for h := 1; h <= s.Height; h++ {
			b := g.hand.Block(id, h)
			lines = append(lines, fmt.Sprintf("%s  block %d  %s  %s", g.name(id), h, b.Hash, valueWords(b.Values)))
		}
		if v, decided := s.Decided.Single(); decided {
			lines = append(lines, g.name(id)+"  "+answers[bit(v)])
		} else if g.level.decides() {
			lines = append(lines, g.name(id)+"  undecided")
		} else if s.Height == 0 {
			lines = append(lines, g.name(id)+"  no block")
		}
	}
	return lines
}
