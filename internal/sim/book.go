package sim

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"abad/aba"
	"abad/bft"
)

// book records what every node has heard, in order to explain what the node says.
type book struct {
	quorum  bft.Quorum
	echo    int       // the ECHOs that a node waits for
	answers [2]string // the words for 0 and 1 in a one-shot decision
	heard   map[fact]bft.IDSet
	recent  map[int][]entry // by node: what it has heard since it last spoke, and so may not have synced
}

// fact is something that a node can hear from several others.
type fact struct {
	node  int
	epoch uint64
	slot  int
	kind  string
	round uint32
	value string
	first bool
}

// entry is a fact, and who has said it.
type entry struct {
	fact
	from bft.ID
}

func newBook(q bft.Quorum) *book {
	return &book{quorum: q, echo: q.Echo(), answers: [2]string{"no", "yes"}, heard: map[fact]bft.IDSet{}, recent: map[int][]entry{}}
}

// record records what a node hears, also from itself. READY is also a vote for 1 in round
// 0.
func (b *book) record(r Record) {
	from := r.From
	switch r.Do {
	case doSays:
		from = r.Node
		defer b.synced(r.Node)
	case doHears:
	default:
		return
	}
	if r.Kind == "NOTHING" && !b.add(b.fact(r, "ECHO", 0, anyValue), from) {
		return
	}
	if slices.Contains([]string{"ECHO", "READY", "AUX", "CONF", "DECIDE"}, r.Kind) && !b.add(b.fact(r, r.Kind, r.Round, anyValue), from) {
		return // only a node's first one counts
	}
	b.add(b.fact(r, r.Kind, r.Round, r.Value), from)
	if r.Kind == "READY" {
		b.add(b.fact(r, "BVAL", 0, "{1}"), from)
	}
	if first := b.fact(r, "BVAL", 0, r.Value); r.First {
		first.first = true
		if r.Kind == "READY" {
			first.value = "{1}"
		}
		b.add(first, from)
	}
}

func (b *book) fact(r Record, kind string, round uint32, value string) fact {
	return fact{node: r.Node, epoch: r.Epoch, slot: r.Slot, kind: kind, round: round, value: value}
}

// anyValue is the value of a fact that says who has voted at all.
const anyValue = "any"

// add reports whether a fact is new.
func (b *book) add(f fact, from int) bool {
	set := b.heard[f]
	if !set.Add(bft.ID(from)) {
		return false
	}
	b.heard[f], b.recent[f.node] = set, append(b.recent[f.node], entry{f, bft.ID(from)})
	return true
}

func (b *book) synced(node int) { b.recent[node] = b.recent[node][:0] }

// crashed removes what a node had not synced.
func (b *book) crashed(node int) {
	for _, e := range b.recent[node] {
		set := b.heard[e.fact]
		set.Remove(e.from)
		b.heard[e.fact] = set
	}
	b.synced(node)
}

func (b *book) of(r Record, kind string, round uint32, value string) bft.IDSet {
	return b.heard[b.fact(r, kind, round, value)]
}

// echoes returns the nodes whose ECHO counts for the header in r. That of the proposer is implied.
func (b *book) echoes(r Record) bft.IDSet {
	from := b.of(r, "ECHO", 0, r.Value)
	if b.quorum.Valid(bft.ID(r.Slot)) {
		from.Add(bft.ID(r.Slot))
	}
	return from
}

// reason is why a node says something.
type reason struct {
	rule string // its letter in the comment of package aba, if it has one
	text string
}

func (r reason) String() string {
	if r.rule == "" {
		return r.text
	}
	return r.text + " (rule " + r.rule + ")"
}

// why returns the rule by which a correct node says something, and the votes behind it.
func (b *book) why(r Record) reason {
	switch r.Kind {
	case "VAL":
		return reason{text: "it has values that wait, or other nodes have begun this block"}
	case "ECHO":
		return reason{text: "it has the proposal and its values, and has echoed no other one of that node"}
	case "READY":
		if from := b.echoes(r); from.Len() >= b.echo {
			return reason{text: enough("ECHO", from, b.echo)}
		}
		return reason{text: b.oneCorrect("READY", b.of(r, "READY", 0, r.Value))}
	case "NOTHING":
		return reason{text: "it has accepted enough other proposals, and waits no longer for this one"}
	case "PASS":
		return reason{text: b.oneCorrect("NOTHING", b.of(r, "NOTHING", 0, ""))}
	case "FETCH":
		return reason{text: "the proposal is accepted and not here"}
	case "FOUND":
		return reason{text: "it was asked for the proposal"}
	case "BVAL":
		return b.whyBVal(r)
	case "AUX":
		if from := b.of(r, "BVAL", r.Round, r.Value); from.Len() >= b.quorum.Deliver() {
			return reason{"B", enough("BVAL", from, b.quorum.Deliver())}
		}
		return reason{"B", "it has sent READY, and with at most one faulty node all others will"} // before version 3
	case "CONF":
		return reason{"E", "it has " + b.votes(r, "AUX")}
	case "SHARE":
		return reason{"G", "the coin can no longer help to steer it: it has " + b.votes(r, "CONF")}
	case "DECIDE":
		return b.whyDecide(r)
	case "CERT":
		return reason{text: "the result is on its disk"}
	}
	return reason{text: "?"}
}

func (b *book) whyBVal(r Record) reason {
	switch said := b.of(r, "BVAL", r.Round, r.Value); {
	case said.Len() >= b.quorum.Amplify():
		return reason{"A", b.oneCorrect("BVAL", said)}
	case r.Round > 0:
		return reason{text: fmt.Sprintf("round %d has left it with this", r.Round-1)}
	case r.Epoch == 0:
		return reason{text: "that is its own vote"}
	}
	return reason{text: "it waits no longer for this proposal: enough others are in"}
}

func (b *book) whyDecide(r Record) reason {
	if said := b.of(r, "DECIDE", 0, r.Value); said.Len() >= b.quorum.Amplify() {
		return reason{"H", b.oneCorrect("DECIDE", said)}
	}
	if from := b.of(r, "NOTHING", 0, "").Union(b.of(r, "PASS", 0, "")); from.Len() >= b.quorum.Wait() {
		return reason{text: enough("NOTHING or PASS", from, b.quorum.Wait())}
	}
	first := b.fact(r, "BVAL", 0, r.Value)
	first.first = true
	if set := b.heard[first]; set.Len() >= b.quorum.All() {
		return reason{text: "that was the first vote of all nodes"}
	}
	for round := uint32(maxRounds); ; round-- {
		kind := "AUX"
		if aba.Random(round) {
			kind = "CONF"
		}
		if from := b.of(r, kind, round, r.Value); from.Len() >= b.quorum.Wait() {
			return reason{text: fmt.Sprintf("%s; the coin of round %d shows %s too", enough(kind, from, b.quorum.Wait()), round, b.word(r.Epoch, r.Value))}
		}
		if round == 0 {
			return reason{text: "it has enough votes for that, and the coin agrees"}
		}
	}
}

// word says what a set of bits stands for.
func (b *book) word(epoch uint64, bits string) string {
	words := [2]string{"out", "in"}
	if epoch == 0 {
		words = b.answers
	}
	switch bits {
	case aba.Zero.String():
		return words[0]
	case aba.One.String():
		return words[1]
	}
	return "both"
}

// votes lists the votes of a kind in the round of r.
func (b *book) votes(r Record, kind string) string {
	var list []string
	for set := aba.Zero; set <= aba.Both; set++ {
		if from := b.of(r, kind, r.Round, set.String()); from.Len() > 0 {
			list = append(list, fmt.Sprintf("%s for %s of %s", kind, b.word(r.Epoch, set.String()), Names(from)))
		}
	}
	return strings.Join(list, ", and ")
}

func enough(kind string, from bft.IDSet, needs int) string {
	return fmt.Sprintf("it has %s of %s, and needs %d", kind, Names(from), needs)
}

func (b *book) oneCorrect(kind string, from bft.IDSet) string {
	if b.quorum.Faulty() == 0 {
		return fmt.Sprintf("it has %s of %s, and expects no lie", kind, Names(from))
	}
	return fmt.Sprintf("it has %s of %s, and expects at most %d to lie", kind, Names(from), b.quorum.Faulty())
}

// Names names some nodes: "node 1", or "nodes 0, 1 and 3".
func Names(set bft.IDSet) string {
	var ids []string
	for id := range set.All() {
		ids = append(ids, strconv.Itoa(int(id)))
	}
	switch last := len(ids) - 1; last {
	case -1:
		return "nobody"
	case 0:
		return "node " + ids[0]
	default:
		return "nodes " + strings.Join(ids[:last], ", ") + " and " + ids[last]
	}
}
