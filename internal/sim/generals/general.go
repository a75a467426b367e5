package generals

import (
	"fmt"

	"abad/aba"
	"abad/bft"
	"abad/internal/protocol/decision"
)

// general is a loyal general.
type general struct {
	war      *war
	id       bft.ID
	machine  *decision.Machine
	voted    []bool
	heard    []heard
	verdicts []Verdict
	decided  int
}

func newGeneral(w *war, id bft.ID) (*general, error) {
	topics := len(w.report.Topics)
	g := &general{
		war: w, id: id, voted: make([]bool, topics), heard: make([]heard, topics), verdicts: make([]Verdict, topics),
		machine: decision.New(decision.Config{Quorum: w.quorum, Self: id, Cluster: cluster, Era: era, Signer: w.signers[id]}),
	}
	_, err := g.machine.Input(decision.Resume{})
	return g, err
}

// vote casts the general's vote, unless he has voted.
func (g *general) vote(topic int, attack bool) {
	if g.voted[topic] {
		return
	}
	g.voted[topic] = true
	name := g.war.report.Topics[topic]
	before, _ := g.machine.Lookup(name)
	step, err := g.machine.Input(decision.Vote{Name: name, Value: attack})
	if err != nil {
		panic(fmt.Sprintf("generals: internal error: %v", err)) // nobody else votes for him
	}
	g.recordVerdict(topic, aba.Msg{}, before, step)
	g.act(topic, step)
}

// read takes in a letter.
func (g *general) read(l *Letter) {
	if v, ordered := l.Order.Single(); ordered {
		g.vote(l.Topic, v)
	}
	var all decision.Step
	for _, msg := range l.Msgs {
		s := g.handle(l.Topic, l.From, msg)
		all.Send = append(all.Send, s.Send...)
	}
	g.act(l.Topic, all)
}

// handle gives a message to the machine and records a decision.
func (g *general) handle(topic int, from bft.ID, msg aba.Msg) decision.Step {
	name := g.war.report.Topics[topic]
	before, _ := g.machine.Lookup(name)
	g.heard[topic].add(from, msg)
	step := g.machine.Handle(from, decision.Msg{Name: name, ABA: msg})
	g.recordVerdict(topic, msg, before, step)
	return step
}

// recordVerdict records a decision.
func (g *general) recordVerdict(topic int, cause aba.Msg, before decision.Status, step decision.Step) {
	for _, out := range step.Out {
		d, ok := out.(decision.Decided)
		if !ok {
			continue
		}
		after, _ := g.machine.Lookup(d.Name)
		g.verdicts[topic] = Verdict{
			Decided: true, Attack: d.Value, Hour: g.war.hour, Coins: after.Coins,
			Why: g.heard[topic].why(g.war.quorum, cause, max(before.Rounds, 1)-1, after.Rounds-1, d.Value),
		}
		g.decided++
	}
}

// act writes the letter for a step. Messages to the general himself are handled at once.
func (g *general) act(topic int, first decision.Step) {
	letter := &Letter{From: g.id, To: g.war.others(g.id), Topic: topic}
	for todo := []decision.Step{first}; len(todo) > 0; todo = todo[1:] {
		for _, e := range todo[0].Send {
			letter.Msgs = append(letter.Msgs, e.Msg.ABA)
			todo = append(todo, g.handle(topic, g.id, e.Msg.ABA))
		}
	}
	if len(letter.Msgs) > 0 {
		g.war.send(letter)
	}
	if g.verdicts[topic].Decided && !g.war.report.Actions[g.id].Known {
		g.conclude(&g.war.report.Actions[g.id])
	}
}

// conclude acts once everything needed is decided.
func (g *general) conclude(action *Action) {
	if g.war.hasThreshold() {
		g.count(action)
		return
	}
	*action = Action{Known: true, Attack: g.verdicts[0].Attack, Hour: g.war.hour}
}

// announce tells the other generals whether this one will attack.
func (g *general) announce(attack bool) {
	g.war.send(&Letter{From: g.id, To: g.war.others(g.id), Topic: int(g.id), Order: aba.Of(attack)})
	g.vote(int(g.id), attack)
}

// count stops waiting for letters when n-f decisions are made. It acts when all are made.
func (g *general) count(action *Action) {
	if g.decided >= g.war.quorum.Wait() {
		for topic := range g.voted {
			g.vote(topic, false)
		}
	}
	if action.Known || g.decided < len(g.verdicts) {
		return // a decision from these votes may have counted already
	}
	will := 0
	for _, v := range g.verdicts {
		if v.Attack {
			will++
		}
	}
	*action = Action{Known: true, Count: will, Attack: will >= g.war.o.Threshold.Of(g.war.o.Generals), Hour: g.war.hour}
}

// Rule is the rule by which a general has decided.
type Rule int

// The rules of package aba. The coins of rounds 1, 2 and 3 of every four are fixed: attack,
// retreat, attack.
const (
	Unanimity Rule = 1 + iota // all n supported it from the start
	Told                      // f+1 generals have decided on it
	Constant                  // n-f generals support only this value, and it is the fixed coin of the round
	Coin                      // n-f generals support only this value, and the common coin shows it
)

// Why is a rule and the round in which it applied, from 0.
type Why struct {
	Rule  Rule
	Round int
}

// heard is what a general has received on one topic, as far as it explains his decision.
type heard struct {
	first   [2]bft.IDSet // generals whose first message was for 0, 1
	any     [2]bft.IDSet // generals that have supported 0, 1 in round 0
	aux     map[uint32]*[2]bft.IDSet
	decides [2]bft.IDSet
}

func bit(v bool) int {
	if v {
		return 1
	}
	return 0
}

func (h *heard) add(from bft.ID, msg aba.Msg) {
	v, single := msg.Values.Single()
	if !single {
		return
	}
	switch {
	case msg.Kind == aba.BVal && msg.Round == 0:
		h.any[bit(v)].Add(from)
		if msg.First {
			h.first[bit(v)].Add(from)
		}
	case msg.Kind == aba.Decide:
		h.decides[bit(v)].Add(from)
	case msg.Kind == aba.Aux:
		if h.aux == nil {
			h.aux = map[uint32]*[2]bft.IDSet{}
		}
		if h.aux[msg.Round] == nil {
			h.aux[msg.Round] = new([2]bft.IDSet)
		}
		h.aux[msg.Round][bit(v)].Add(from)
	}
}

// why finds the rule behind the decision v. cause was the last message before the decision, and
// took the machine from round `from` to round `to`. The machine does not tell its reason, but only
// one rule fits what it has received.
func (h *heard) why(q bft.Quorum, cause aba.Msg, from, to int, v bool) Why {
	switch {
	case cause.Kind == aba.Decide && h.decides[bit(v)].Len() >= q.Amplify():
		return Why{Told, from}
	case h.first[bit(v)].Len() == q.All() && h.any[bit(!v)] == bft.IDSet{}:
		return Why{Unanimity, 0}
	case cause.Kind == aba.Share && int(cause.Round) < from:
		return Why{Coin, int(cause.Round)}
	}
	for round := from; round < to; round++ {
		if aba.Random(uint32(round)) {
			return Why{Coin, round}
		}
		aux := h.aux[uint32(round)]
		if aba.Constant(true, uint32(round)) == v && aux != nil && aux[bit(v)].Len() >= q.Wait() {
			return Why{Constant, round}
		}
	}
	return Why{}
}

// says describes the reason. what is "attack" or "yes".
func (y Why) says(q bft.Quorum, what string) string {
	switch y.Rule {
	case Unanimity:
		return fmt.Sprintf("all %d said %s from the first", q.All(), what)
	case Told:
		if q.Faulty() == 0 {
			return "one general says that it is decided, and f = 0 takes him at his word"
		}
		return fmt.Sprintf("f+1 = %d say that it is decided, and one of them must be loyal", q.Amplify())
	case Constant:
		return fmt.Sprintf("n-f = %d found support for %s, and round %d favours it", q.Wait(), what, y.Round+1)
	}
	return fmt.Sprintf("n-f = %d did not stand against the coin of round %d, which fell on %s", q.Wait(), y.Round+1, what)
}
