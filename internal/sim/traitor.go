package sim

import (
	"slices"

	"abad/aba"
	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/internal/protocol/decision"
	"abad/ledger"
	"abad/rbc"
)

// Manner is how a faulty node of a [Hand] treats another node, beside what the caller makes it say.
type Manner uint8

// The manners.
const (
	Silent     Manner = iota
	Honest            // its replica speaks, through its behaviour if it has one
	Flattering        // it answers each vote of that node with the same vote, and proposes nothing in each epoch
)

// traitors is what a [Hand] keeps for its faulty nodes.
type traitors struct {
	manners   [][]Manner // by faulty node and peer
	proposals map[proposalOf]proposal
	told      map[toldTo]proposal // the last one
	answered  map[flattery]bool
}

// proposalOf is a header that a faulty node has made up. It has one value, or none.
type proposalOf struct {
	slotOf
	value string
}

type proposal struct {
	header []byte
	batch  int // -1: none
}

type toldTo struct {
	slotOf
	to int
}

// flattery is a vote that was answered on one life of a link.
type flattery struct {
	Record
	gen uint16
}

func newTraitors(n int) traitors {
	t := traitors{proposals: map[proposalOf]proposal{}, told: map[toldTo]proposal{}, answered: map[flattery]bool{}}
	for range n {
		t.manners = append(t.manners, make([]Manner, n))
	}
	return t
}

// Take makes a node that is up faulty, and silent. What it has sent is still under way.
func (h *Hand) Take(id int) {
	h.act(func() {
		h.setClock(id, false)
		h.setDisk(id, false)
		n := h.w.nodes[id]
		h.w.latest().liars++
		h.behave(n)
		for _, b := range h.w.batches {
			if b.author == n.id { // nobody is promised anything by a faulty node
				delete(h.w.facts.owed, b.values[0])
			}
		}
	})
}

// Behave makes a faulty node honest to all but for one of [Behaviours].
func (h *Hand) Behave(id int, behaviour string) {
	h.act(func() {
		h.behave(h.w.nodes[id], behaviour)
		for to := range h.w.nodes {
			h.manners[id][to] = Honest
		}
	})
}

func (h *Hand) behave(n *node, behaviours ...string) {
	h.w.plan.liars[n.id] = append([]string{}, behaviours...)
	n.liar = newLiar(n, behaviours)
	n.liar.secret = n.liar.secret || len(behaviours) == 0 // or a silent node would help others to catch up
}

// Treat sets the manner of a faulty node, and ends its behaviour. It holds for what was said before, too.
func (h *Hand) Treat(from, to int, m Manner) {
	h.act(func() {
		n := h.w.nodes[from]
		h.behave(n)
		if h.manners[from][to] = m; m == Honest {
			n.out.Rewind(bft.ID(to))
			n.pump(bft.ID(to))
			for _, e := range n.spoken {
				n.sendDecision(bft.ID(to), e)
			}
		}
	})
}

// Manner returns how a faulty node treats another one.
func (h *Hand) Manner(from, to int) Manner { return h.manners[from][to] }

// Proposal returns the name of the header with which a faulty node would propose a value, as in [Record].Value.
func (h *Hand) Proposal(from int, epoch uint64, value string) string {
	return bft.Sum(h.proposal(from, epoch, value).header).Short()
}

func (h *Hand) proposal(from int, epoch uint64, value string) proposal {
	of := proposalOf{slotOf{epoch, from}, value}
	p, made := h.proposals[of]
	if !made {
		header := ledger.Header{Time: h.w.now()}
		if p.batch = -1; value != "" {
			p.batch = h.w.nodes[from].newBatch([]batch.Name{h.value(value)})
			h.w.nodes[from].disk.put(p.batch)
			header.Batches = []bft.Hash{h.w.batches[p.batch].digest}
		}
		p.header = header.Encode()
		h.proposals[of] = p
	}
	return p
}

// Lie is a message that a faulty node makes up. Epoch 0 is the one-shot decision.
type Lie struct {
	Epoch  uint64
	Slot   int
	Kind   string // VAL, ECHO, READY, BVAL, AUX, CONF, SHARE or DECIDE
	Round  uint32
	Values aba.Set
	// Value is what the header of VAL, ECHO or READY proposes. Without it, the last two are for the header
	// that a correct node has named last.
	Value string
}

// Say puts lies on a link that is up, in one frame.
func (h *Hand) Say(from, to int, lies ...Lie) (f *Frame) {
	h.act(func() {
		var events []event
		for _, lie := range lies {
			events = append(events, h.forge(from, to, lie)...)
		}
		f = h.newFrame(events...)
	})
	return f
}

func (h *Hand) forge(from, to int, lie Lie) []event {
	m := acs.Msg{Slot: bft.ID(lie.Slot)}
	switch lie.Kind {
	case "VAL":
		return h.propose(from, to, lie.Epoch, h.proposal(from, lie.Epoch, lie.Value))
	case "ECHO", "READY":
		m.RBC = rbc.Msg{Kind: rbc.Echo, Hash: h.w.facts.slot(lie.Epoch, m.Slot).named}
		if lie.Value != "" {
			m.RBC.Hash = bft.Sum(h.proposal(from, lie.Epoch, lie.Value).header)
		}
		if lie.Kind == "READY" {
			m.RBC.Kind, m.First = rbc.Ready, true
		}
	default:
		kinds := []aba.Kind{aba.BVal, aba.Aux, aba.Conf, aba.Share, aba.Decide}
		kind := kinds[slices.IndexFunc(kinds, func(k aba.Kind) bool { return k.String() == lie.Kind })]
		m.ABA = aba.Msg{Kind: kind, Round: lie.Round, Values: lie.Values}
	}
	return []event{h.letter(from, to, lie.Epoch, m)}
}

func (h *Hand) propose(from, to int, epoch uint64, p proposal) (events []event) {
	h.told[toldTo{slotOf{epoch, from}, to}] = p
	val := h.letter(from, to, epoch, acs.Msg{Slot: bft.ID(from), RBC: rbc.Msg{Kind: rbc.Val, Payload: p.header}})
	if p.batch >= 0 {
		events = append(events, event{kind: evPush, from: val.from, to: val.to, gen: val.gen, ref: int32(p.batch)})
	}
	return append(events, val)
}

// letter returns the event for a message of a faulty node. A SHARE gets that node's share.
func (h *Hand) letter(from, to int, epoch uint64, m acs.Msg) event {
	w := h.w
	if m.ABA.Kind == aba.Share {
		m.ABA.Share = w.nodes[from].signer().Sign(h.coinName(epoch, int(m.Slot), m.ABA.Round))
	}
	e := event{kind: evMessage, from: uint8(from), to: uint8(to), gen: w.gens[from*w.n+to], epoch: uint32(epoch)}
	if epoch > 0 {
		e.ref = w.msgs.add(&ledger.Msg{Epoch: epoch, ACS: m})
		return e
	}
	w.words = append(w.words, decision.Msg{Name: w.questions[0].name, ABA: m.ABA})
	e.kind, e.ref = evDecision, int32(len(w.words)-1)
	return e
}

// flatter answers all that the flattered nodes still stand by, and reports whether any of it was new.
func (h *Hand) flatter() bool {
	before := len(h.sent)
	for from, manners := range h.manners {
		for to, m := range manners {
			n := h.w.nodes[to]
			if m != Flattering || !n.correct() || !n.peers[from].up {
				continue
			}
			for _, s := range n.out.Shelves {
				for _, p := range s.Msgs {
					if msg := h.w.msgs.at(p.Msg.ref); msg.Cert.IsZero() {
						h.agree(from, to, msg)
					}
				}
			}
			for _, e := range n.spoken {
				if len(e.Msg.Cert) == 0 {
					h.agree(from, to, &ledger.Msg{ACS: acs.Msg{ABA: e.Msg.ABA}})
				}
			}
		}
	}
	return len(h.sent) > before
}

func (h *Hand) agree(from, to int, msg *ledger.Msg) {
	isNew := func(r Record) bool {
		r.From, r.Node = from, to
		f := flattery{r, h.w.gens[from*h.w.n+to]}
		defer func() { h.answered[f] = true }()
		return !h.answered[f]
	}
	if msg.Epoch > 0 && isNew(Record{Epoch: msg.Epoch}) {
		p, told := h.told[toldTo{slotOf{msg.Epoch, from}, to}]
		if !told {
			p = h.proposal(from, msg.Epoch, "")
		}
		h.sent = append(h.sent, h.propose(from, to, msg.Epoch, p)...)
	}
	var r Record
	if describe(&r, msg); (msg.ACS.RBC.Kind == 0 || r.Kind == "ECHO" || r.Kind == "READY") && isNew(r) {
		h.sent = append(h.sent, h.letter(from, to, msg.Epoch, msg.ACS))
	}
}
