package generals

import (
	"fmt"

	"abad/aba"
	"abad/bft"
)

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
