package exhaust

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/coin/cointest"
	"abad/rbc"
)

// The slot: nodes 0, 1 and 2 are correct, and node 3 is faulty. Each runs a whole epoch,
// and hears of one slot only.
const slotFaulty = 3

// Letters of a correct node. Where there is a header or a value, the letter for x or 0
// comes first, and the one for y or 1 next. Votes are those of the round that is searched.
const (
	slotVal       = 0
	slotEcho      = 1
	slotReady     = 3 // without the flag First
	slotFirst     = 5 // READY with it
	slotDelivered = 7
	slotFetch     = 9  // + 2 * the place of the receiver among the sender's peers
	slotFound     = 15 // the same
	slotRejected  = 21 // the owner has said Reject, before READY
	slotZero      = 22 // BVAL(0,0) with the flag First
	slotBVal      = 23
	slotAux       = 25
	slotDecide    = 27
	slotDecided   = 29 // the output
	slotEntered   = 31 // came into the round with the estimate v
	slotBefore    = 33 // decided v by the votes of an earlier round
	slotLeft      = 35 // went on to the next round with the estimate v
	slotUnanimous = 37
	slotHalted    = 38
	slotBlames    = 39 // a correct node
	slotHeld      = 40 // the owner has said Held
	slotNothing   = 41
	slotSkipped   = 42 // n-f nodes have echoed nothing
	slotPass      = 43
)

// slotModel is one part of the slot. The package comment says how the parts fit together.
type slotModel struct {
	proposer  int
	v3        bool // protocol version 3; otherwise 0 to 2
	suspected bool
	// headers is the number of headers in the broadcast. If it is 0, an Echo quorum can
	// appear at any node at any time.
	headers   int
	retrieval bool // FETCH and FOUND arrive
	round     int  // whose votes arrive, or noRound
	decides   bool // DECIDE arrives
	// plain leaves out two things in round 0: the flag First of BVAL(0,0), and the faulty
	// node's READY for y.
	plain    bool
	lateSelf bool // a node's own messages take as long as any others
}

const noRound = -1

// slotEvent is an event with its effect.
type slotEvent struct {
	Event
	happen func(*slotDriver)
}

// slotDriver gives inputs to one node, and records the letters that it says.
type slotDriver struct {
	slotModel
	self int
	m    *acs.Machine
	said Said
	own  []acs.Msg // on their way back to the node
}

var slotHashes = [2]bft.Hash{bft.Sum(rbcPayloads[0]), bft.Sum(rbcPayloads[1])}

// peers returns the other nodes, in order. The faulty one is the last.
func peers(self int) []int {
	return slices.Delete([]int{0, 1, 2, slotFaulty}, self, self+1)
}

// place returns the index of a node among the peers of another.
func place(of, node int) int { return node - bit(node > of) }

func echo(h int) acs.Msg { return acs.Msg{RBC: rbc.Msg{Kind: rbc.Echo, Hash: slotHashes[h]}} }

var nothing = acs.Msg{RBC: rbc.Msg{Kind: rbc.Nothing}}

func ready(h int, first bool) acs.Msg {
	return acs.Msg{RBC: rbc.Msg{Kind: rbc.Ready, Hash: slotHashes[h]}, First: first}
}

func vote(kind aba.Kind, round, v int) acs.Msg {
	return acs.Msg{ABA: aba.Msg{Kind: kind, Round: uint32(round), Values: aba.Of(v == 1)}}
}

// coin returns the constant coin of a round, as the documentation of aba and acs has it.
func (model slotModel) coin(round int) int { return bit(model.suspected == (round == 1)) }

// slotEvents collects the events of one node.
type slotEvents struct {
	slotModel
	self int
	list []slotEvent
}

// local adds an event that can happen at any time, or never.
func (l *slotEvents) local(name string, happen func(*slotDriver)) {
	l.list = append(l.list, slotEvent{Event{Name: name, From: Faulty}, happen})
}

// from adds the arrival of a message.
func (l *slotEvents) from(from int, name string, letter int, after Said, msg acs.Msg) {
	e := Event{Name: fmt.Sprintf("%s of %d", name, from), From: from, Letter: letter, After: after}
	if msg.ABA.Kind != 0 {
		e.Until = 1 << slotHalted
	}
	switch {
	case from == slotFaulty:
		e.From = Faulty
	case from == l.self && !l.lateSelf:
		return
	case from == l.self:
		e.After = 1 << letter
	}
	l.list = append(l.list, slotEvent{e, func(d *slotDriver) { d.handle(from, msg) }})
}

// fromAll adds the arrival of a message from each node.
func (l *slotEvents) fromAll(name string, letter int, msg acs.Msg) {
	for _, from := range append(peers(l.self), l.self) {
		l.from(from, name, letter, 0, msg)
	}
}

// events returns the events that can happen at node self.
func (model slotModel) events(self int) []slotEvent {
	l := slotEvents{slotModel: model, self: self}
	if model.round <= 0 {
		l.lateness()
		l.broadcast()
	} else {
		l.entries()
	}
	if model.round == noRound {
		l.local("DECIDE(1) of all", func(d *slotDriver) { d.forge(3, vote(aba.Decide, 0, 1)) })
		return l.list
	}
	for v := range 2 {
		if model.round > 0 || v == 0 {
			l.fromAll(fmt.Sprintf("BVAL(%d,%d)", model.round, v), slotBVal+v, vote(aba.BVal, model.round, v))
		}
		l.fromAll(fmt.Sprintf("AUX(%d,%d)", model.round, v), slotAux+v, vote(aba.Aux, model.round, v))
		if model.decides {
			l.fromAll(fmt.Sprintf("DECIDE(%d)", v), slotDecide+v, vote(aba.Decide, 0, v))
		}
	}
	if model.round == 0 && !model.plain {
		first := vote(aba.BVal, 0, 0)
		first.ABA.First = true
		l.fromAll("BVAL(0,0,first)", slotZero, first)
	}
	return l.list
}

// lateness adds the events by which a slot is left out. Without headers, n-f echoes of nothing can appear at any node at any time.
func (l *slotEvents) lateness() {
	switch {
	case !l.v3:
		l.local("Reject", (*slotDriver).reject)
	case l.headers == 0:
		l.local("Reject", (*slotDriver).reject)
		l.local("NOTHING of all", (*slotDriver).skip)
	default:
		l.local("TimedOut", func(d *slotDriver) { d.input(acs.TimedOut{}) })
		l.fromAll("NOTHING", slotNothing, nothing)
		l.from(l.proposer, "PASS", slotPass, 0, acs.Msg{RBC: rbc.Msg{Kind: rbc.Pass}})
		if l.round == 0 {
			l.local("n-f slots are in", (*slotDriver).enoughIn)
		}
	}
}

// broadcast adds the events of the broadcast. Correct nodes send READY for x only: see [slotModel.assumed].
func (l *slotEvents) broadcast() {
	l.fromAll("READY(x)", slotReady, ready(0, false))
	if !l.plain {
		l.from(slotFaulty, "READY(y)", 0, 0, ready(1, false))
	}
	if l.round == 0 {
		l.fromAll("READY(x,first)", slotFirst, ready(0, true))
	}
	if l.round == 0 && !l.plain {
		l.from(slotFaulty, "READY(y,first)", 0, 0, ready(1, true))
	}
	if l.headers == 0 {
		l.local("ECHO(x) of all", (*slotDriver).echoes)
		return
	}
	if l.self == l.proposer {
		l.local("Propose", func(d *slotDriver) { d.input(acs.Propose{Header: rbcPayloads[0]}) })
	}
	for h := range l.headers {
		name := func(kind string) string { return fmt.Sprintf("%s(%s)", kind, rbcPayloads[h]) }
		if h > 0 && l.proposer != slotFaulty { // no correct node has seen y
			l.from(slotFaulty, name("ECHO"), 0, 0, echo(h))
			break
		}
		l.from(l.proposer, name("VAL"), slotVal, 0, acs.Msg{RBC: rbc.Msg{Kind: rbc.Val, Payload: rbcPayloads[h]}})
		l.local(name("Held"), func(d *slotDriver) { d.input(acs.Held{Slot: bft.ID(d.proposer), Hash: slotHashes[h]}) })
		l.fromAll(name("ECHO"), slotEcho+h, echo(h))
	}
	if !l.retrieval {
		return
	}
	found := func(h int) acs.Msg { return acs.Msg{RBC: rbc.Msg{Kind: rbc.Found, Payload: rbcPayloads[h]}} }
	for i, p := range peers(l.self) {
		back := 2 * place(p, l.self)
		l.from(p, "FOUND(x)", slotFound+back, 1<<(slotFetch+2*i), found(0))
		if p != slotFaulty { // nobody depends on an answer to the faulty node
			l.from(p, "FETCH(x)", slotFetch+back, 1<<slotEcho, acs.Msg{RBC: rbc.Msg{Kind: rbc.Fetch, Hash: slotHashes[0]}})
		}
	}
	l.from(slotFaulty, "FOUND(y)", 0, 0, found(1))
}

// entries adds the ways into a round after the first. Votes of the round can arrive before.
func (l *slotEvents) entries() {
	for v := range 2 {
		for _, decided := range []bool{false, true} {
			l.local(fmt.Sprintf("into round %d with %d, decided: %v", l.round, v, decided), func(d *slotDriver) {
				if a := d.agreement(); a.Rounds() == 1 && !a.Done() {
					d.enter(v, decided)
				}
			})
		}
	}
	if l.v3 {
		l.local("the last NOTHING", func(d *slotDriver) {
			if d.agreement().Rounds() > 1 && !d.m.Slot(bft.ID(d.proposer)).Readied {
				d.skip()
				d.said |= 1 << slotBefore
			}
		})
	}
	l.local("the last first vote", func(d *slotDriver) {
		if d.agreement().Rounds() > 1 {
			d.handle(slotFaulty, ready(0, true))
			d.said |= d.said >> slotDecide & 3 << slotBefore
		}
	})
}

// enter takes the node through the earlier rounds, which it leaves with the estimate v. The
// votes are forged: the search of the round assumes nothing of them but the invariant.
func (d *slotDriver) enter(v int, decided bool) {
	support := func(round, v int) {
		if round == 0 && v == 1 {
			d.forge(2, ready(0, true))
		} else {
			d.forge(2, vote(aba.BVal, round, v))
		}
	}
	if v == 0 {
		d.reject()
	}
	if v == 0 && decided && d.v3 {
		d.skip()
	}
	for round := range d.round {
		support(round, v)
		if decided && v == 1 && round == 0 {
			d.handle(slotFaulty, ready(0, true)) // unanimity decides, whatever the coin
		}
		other := v
		if v == d.coin(round) && !decided { // with both values, the node takes the coin
			other = 1 - v
			support(round, other)
		}
		d.forge(2, vote(aba.Aux, round, other))
	}
	d.said &^= 1 << slotRejected
	d.said |= 1 << (slotEntered + v)
	if decided && d.said>>(slotDecide+v)&1 != 0 {
		d.said |= 1 << (slotBefore + v)
	}
}

// forge gives the node a message from its first n peers, whether or not they have sent it.
func (d *slotDriver) forge(n int, msg acs.Msg) {
	for _, p := range peers(d.self)[:n] {
		d.handle(p, msg)
	}
}

func (d *slotDriver) echoes() {
	if d.m.Slot(bft.ID(d.proposer)).GivenUp.Len() < 2 {
		d.forge(3, echo(0))
	}
}

// skip gives the node n-f echoes of nothing, unless it has sent READY.
func (d *slotDriver) skip() {
	if !d.m.Slot(bft.ID(d.proposer)).Readied {
		for _, from := range peers(d.proposer) {
			d.handle(from, nothing)
		}
	}
}

func (d *slotDriver) reject() {
	id := bft.ID(d.proposer)
	if d.v3 {
		d.input(acs.TimedOut{})
		d.enoughIn()
		return
	}
	d.said |= Said(bit(!d.m.Slot(id).Readied)) << slotRejected
	d.input(acs.Reject{Slot: id})
}

// acceptOthers gives a node all other headers, and puts all but the last of them in. Then only the owner's timeout keeps it
// from giving up, and only that slot from voting 0.
func (d *slotDriver) acceptOthers() {
	for i, slot := range peers(d.proposer) {
		d.onSlot(slot, ready(0, false))
		if i < 2 {
			d.onSlot(slot, vote(aba.Decide, 0, 1))
		}
	}
}

func (d *slotDriver) enoughIn() { d.onSlot(peers(d.proposer)[2], vote(aba.Decide, 0, 1)) }

// onSlot gives the node a message about another slot from all its peers.
func (d *slotDriver) onSlot(slot int, msg acs.Msg) {
	msg.Slot = bft.ID(slot)
	for _, from := range peers(d.self) {
		d.record(d.m.Handle(bft.ID(from), msg))
	}
	d.loopBack()
}

// input gives the node an input. One that it refuses, like Held before VAL, can come again.
func (d *slotDriver) input(in acs.In) {
	step, err := d.m.Input(in)
	if _, held := in.(acs.Held); held && err == nil {
		d.said |= 1 << slotHeld
	}
	d.record(step)
	d.loopBack()
}

func (d *slotDriver) handle(from int, msg acs.Msg) {
	msg.Slot = bft.ID(d.proposer)
	d.record(d.m.Handle(bft.ID(from), msg))
	d.loopBack()
}

func (d *slotDriver) loopBack() {
	for i := 0; i < len(d.own); i++ {
		d.record(d.m.Handle(bft.ID(d.self), d.own[i]))
	}
	d.own = d.own[:0]
}

// record records the letters of a step.
func (d *slotDriver) record(step acs.Step) {
	for _, fault := range step.Faults {
		if fault.Peer != slotFaulty {
			d.said |= 1 << slotBlames
		}
	}
	for _, out := range step.Out {
		switch out := out.(type) {
		case acs.Delivered:
			d.said |= 1 << (slotDelivered + bit(!slices.Equal(out.Header, rbcPayloads[0])))
		case acs.Decided:
			d.said |= Said(bit(int(out.Slot) == d.proposer)) << (slotDecided + bit(out.Accepted))
		}
	}
	for _, e := range step.Send {
		if int(e.Msg.Slot) != d.proposer {
			continue
		}
		letter, searched := d.letter(e)
		if searched {
			d.said |= 1 << letter
		}
		later := e.Msg.ABA.Kind != 0 && int(e.Msg.ABA.Round) > d.round
		if later && e.Msg.ABA.Kind == aba.BVal && int(e.Msg.ABA.Round) == d.round+1 && d.round != noRound {
			d.said |= 1 << (slotLeft + bit(e.Msg.ABA.Values == aba.One))
		}
		if e.To == bft.Everyone && !later && !(searched && d.lateSelf) {
			d.own = append(d.own, e.Msg)
		}
	}
}

// letter returns the letter of a message, if the message belongs to this part of the slot.
func (d *slotDriver) letter(e bft.Envelope[acs.Msg]) (letter int, searched bool) {
	h, v := bit(e.Msg.RBC.Hash != slotHashes[0]), bit(e.Msg.ABA.Values == aba.One)
	inRound := int(e.Msg.ABA.Round) == d.round
	switch b, a := e.Msg.RBC, e.Msg.ABA; {
	case b.Kind == rbc.Val:
		return slotVal, true
	case b.Kind == rbc.Pass:
		return slotPass, true
	case b.Kind == rbc.Nothing:
		return slotNothing, d.headers > 0
	case b.Kind == rbc.Echo:
		return slotEcho + h, true
	case b.Kind == rbc.Ready && e.Msg.First && d.round == 0:
		return slotFirst + h, true
	case b.Kind == rbc.Ready:
		return slotReady + h, d.round <= 0
	case b.Kind == rbc.Fetch:
		return slotFetch + 2*place(d.self, int(e.To)) + h, d.retrieval
	case b.Kind == rbc.Found:
		return slotFound + 2*place(d.self, int(e.To)) + bit(!slices.Equal(b.Payload, rbcPayloads[0])), true
	case a.Kind == aba.BVal && a.First && v == 0 && !d.plain:
		return slotZero, inRound
	case a.Kind == aba.BVal:
		return slotBVal + v, inRound
	case a.Kind == aba.Aux:
		return slotAux + v, inRound
	}
	return slotDecide + v, e.Msg.ABA.Kind == aba.Decide && d.round != noRound
}

// deliver lets an event happen, and returns what the node says.
func (d *slotDriver) deliver(m *acs.Machine, e slotEvent) Said {
	d.m, d.said = m, 0
	a := d.agreement()
	rounds := a.Rounds()
	e.happen(d)
	if d.v3 && d.round <= 0 {
		s := m.Slot(bft.ID(d.proposer))
		skipped := s.GivenUp.Len() >= 3 || d.round == noRound && s.Decided && !s.Accepted // there, nothing else decides 0
		d.said |= Said(bit(s.Rejected))<<slotRejected | Said(bit(skipped))<<slotSkipped
	}
	if d.round == noRound {
		return d.said
	}
	if d.round == 0 && d.headers == 0 && d.said&readyX != 0 {
		d.echoes() // so that states do not differ by what made the node ready
	}
	if rounds <= d.round+1 && a.Rounds() > d.round+1 {
		// A node that has decided shows its estimate only when others are ahead.
		d.forge(2, vote(aba.Aux, d.round+1, 0))
	}
	return d.said | Said(bit(a.Done()))<<slotHalted | Said(bit(d.round == 0 && a.Unanimous()))<<slotUnanimous
}

// The places of private fields. The search only reads them.
var (
	slotsField, _     = reflect.TypeFor[acs.Machine]().FieldByName("slots")
	agreementField, _ = slotsField.Type.Elem().Elem().FieldByName("agreement")
)

func slotOf(m *acs.Machine, id int) reflect.Value {
	return reflect.ValueOf(m).Elem().Field(slotsField.Index[0]).Index(id)
}

func (d *slotDriver) agreement() *aba.Machine {
	return (*aba.Machine)(slotOf(d.m, d.proposer).Elem().Field(agreementField.Index[0]).UnsafePointer())
}

// node returns one correct node.
func (model slotModel) node(self int) Node[acs.Machine] {
	q, err := bft.NewQuorum(4)
	if err != nil {
		panic(err)
	}
	cfg := acs.Config{
		Quorum: q, Self: bft.ID(self), Signer: cointest.Signers(4, 2, 0)[self],
		CoinName: func(slot bft.ID, round uint32) []byte { return fmt.Append(nil, slot, "/", round) },
	}
	if model.suspected {
		cfg.Bench.Add(bft.ID(model.proposer))
	}
	if model.v3 {
		cfg.Rules = 3
	}
	events, d := model.events(self), &slotDriver{slotModel: model, self: self}
	node := Node[acs.Machine]{
		Start: acs.New(cfg),
		OneOf: OneOf{
			3<<slotEcho | 1<<slotNothing, 15 << slotReady, 3 << slotDelivered, 1<<slotZero | 1<<slotBVal, 1<<slotZero | 3<<slotFirst,
			3 << slotAux, 3 << slotDecide, 3 << slotLeft,
		},
		Deliver: func(m *acs.Machine, e int) Said { return d.deliver(m, events[e]) },
	}
	for _, e := range events {
		node.Events = append(node.Events, e.Event)
	}
	unchanged := peers(model.proposer)
	if d.m = node.Start; model.v3 {
		d.acceptOthers()
		unchanged = unchanged[:2]
	}
	for _, other := range unchanged {
		node.Shared = append(node.Shared, slotOf(node.Start, other).UnsafePointer())
	}
	return node
}

// twins reports whether node self can do the same as the one before it, with the same
// events in the same places of their lists.
func (model slotModel) twins(self int) bool { return self > 0 && self-1 != model.proposer }

// quotients explores the three correct nodes.
func (model slotModel) quotients(t *testing.T) (nodes []*Quotient) {
	t.Helper()
	for self := range slotFaulty {
		node := model.node(self)
		if model.twins(self) {
			twin := *nodes[self-1]
			twin.Events = node.Events
			nodes = append(nodes, &twin)
		} else {
			nodes = append(nodes, quotient(t, self, node))
		}
	}
	return nodes
}
