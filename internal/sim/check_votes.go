package sim

import (
	"fmt"

	"abad/aba"
	"abad/bft"
	"abad/coin"
	"abad/ledger"
	"abad/rbc"
)

// maxRounds limits the rounds of an agreement. It allows thirty common coins, and each
// of them ends the agreement with probability 1/2 or more, whatever the schedule.
const maxRounds = 120

// said checks each message of a correct node when it is sent. It also shows the message
// to the faulty nodes, because the adversary sees everything.
func (w *world) said(n *node, msg *ledger.Msg) {
	m := &msg.ACS
	if msg.Cert.IsZero() {
		w.spoke(n, msg.Epoch)
		w.saidOnce(n, "", msg)
		sl := w.facts.slot(msg.Epoch, m.Slot)
		if m.RBC.Kind != 0 {
			w.saidBroadcast(n, msg, sl)
		} else {
			w.saidAgreement(n, msg, sl)
		}
	}
	if w.tracer != nil {
		w.tracer.said(n, msg)
	}
	w.overheard(n.id, msg)
}

// word identifies a message that a correct node sends in one version only.
type word struct {
	name  string // of a one-shot decision
	epoch uint64
	node  uint8
	slot  uint8
	vote  bool // of the agreement, not of the broadcast
	kind  uint8
	round uint32
}

// saidOnce checks that a node does not vote twice, and differently, after a crash or after
// the loss of its disk. name is that of a one-shot decision; others have none.
func (w *world) saidOnce(n *node, name string, msg *ledger.Msg) {
	if !w.durable {
		return
	}
	m := &msg.ACS
	is := word{name: name, epoch: msg.Epoch, node: uint8(n.id), slot: uint8(m.Slot)}
	var says bft.Hash
	switch {
	case m.RBC.Kind == rbc.Echo || m.RBC.Kind == rbc.Ready:
		is.kind, says = uint8(m.RBC.Kind), m.RBC.Hash
	case m.RBC.Kind == rbc.Nothing:
		is.kind = uint8(rbc.Echo)
	case m.RBC.Kind == rbc.Val || m.RBC.Kind == rbc.Pass:
		is.kind, says = uint8(rbc.Val), bft.Sum(m.RBC.Payload)
	case m.RBC.Kind != 0:
		return
	case m.ABA.Kind == aba.Aux || m.ABA.Kind == aba.BVal && m.ABA.First:
		is.vote, is.kind, is.round, says[0] = true, uint8(m.ABA.Kind), m.ABA.Round, byte(m.ABA.Values)
	default:
		return
	}
	if before, twice := w.facts.words[is]; twice && before != says {
		where := fmt.Sprintf("slot %d of epoch %d", m.Slot, msg.Epoch)
		if name != "" {
			where = name
		}
		w.fail(Safety, "a node never contradicts itself", "node %d sends two versions of %s in round %d of %s", n.id, msg.Kind(), is.round, where)
	}
	w.facts.words[is] = says
}

// saidBroadcast checks that correct nodes send READY for only one header per slot. If
// the proposer is correct, it must have proposed that header.
func (w *world) saidBroadcast(n *node, msg *ledger.Msg, sl *slotFacts) {
	m := &msg.ACS
	switch m.RBC.Kind {
	case rbc.Val:
		w.opened(n, msg.Epoch)
		h := bft.Sum(m.RBC.Payload)
		for _, before := range sl.proposed {
			if before != h {
				w.fail(Safety, "a node never contradicts itself", "node %d proposes two headers in epoch %d", n.id, msg.Epoch)
			}
		}
		sl.proposed = append(sl.proposed[:0], h)
		sl.named = h
		if header, err := ledger.DecodeHeader(m.RBC.Payload); err == nil {
			sl.clock, sl.batches = header.Time, header.Batches
		}
	case rbc.Echo:
		sl.named = m.RBC.Hash
	case rbc.Nothing:
		sl.gaveUp.Add(n.id)
		w.stats.Nothings++
	case rbc.Pass:
		sl.gaveUp.Add(n.id)
		w.stats.Passes++
	case rbc.Ready:
		h := m.RBC.Hash
		if !sl.ready.IsZero() && sl.ready != h {
			w.fail(Safety, "agreement on headers", "node %d is ready for header %s of slot %d in epoch %d, another node for %s",
				n.id, h.Short(), m.Slot, msg.Epoch, sl.ready.Short())
		}
		sl.ready = h
		if n.at(m.Slot).correct() && (len(sl.proposed) == 0 || sl.proposed[0] != h) {
			w.fail(Safety, "validity of headers", "node %d is ready for header %s of correct node %d in epoch %d, which did not propose it",
				n.id, h.Short(), m.Slot, msg.Epoch)
		}
	}
}

// saidAgreement checks that a slot has one decision, and that it was the input of a
// correct node.
func (w *world) saidAgreement(n *node, msg *ledger.Msg, sl *slotFacts) {
	m := &msg.ACS.ABA
	if m.Round > sl.rounds {
		sl.rounds = m.Round
		w.stats.Rounds = max(w.stats.Rounds, int(m.Round))
		if m.Round > maxRounds {
			w.fail(Liveness, "agreements end", "slot %d of epoch %d is in round %d", msg.ACS.Slot, msg.Epoch, m.Round)
		}
	}
	switch m.Kind {
	case aba.Aux:
		w.heardAux(n, msg)
	case aba.Conf:
		w.saidConf(n, msg, sl)
	case aba.Share:
		w.saidShare(n, msg, sl)
	case aba.Decide:
		if sl.decided |= m.Values; sl.decided == aba.Both {
			w.fail(Safety, "agreement on slots", "slot %d of epoch %d is decided both ways, the second time by node %d", msg.ACS.Slot, msg.Epoch, n.id)
		}
		if !w.putIn(m.Values == aba.One, msg.Epoch, msg.ACS.Slot, sl) {
			w.fail(Safety, "validity of slots", "node %d decides %v for slot %d of epoch %d, which is no correct node's input",
				n.id, m.Values, msg.ACS.Slot, msg.Epoch)
		}
	}
}

// putIn reports whether a correct node has input v for a slot. Sending READY is an
// input of 1. Only the node's own machine knows about an input of 0. So many echoes of
// nothing that no header can get an Echo quorum are as good as that.
func (w *world) putIn(v bool, epoch uint64, slot bft.ID, sl *slotFacts) bool {
	if v {
		return !sl.ready.IsZero()
	}
	if e := w.eraOf(epoch); e.quorum.All()-sl.gaveUp.Len() < e.quorum.Echo() {
		return true
	}
	for _, n := range w.nodes {
		if !sl.rejected && n.correct() && n.m != nil && n.era() == w.eraOf(epoch) {
			slots := n.m.Slots(epoch)
			sl.rejected = slots != nil && slots[slot].Rejected
		}
	}
	return sl.rejected
}

// noteRejections records a node's inputs of 0 before its machine forgets them.
func (w *world) noteRejections(n *node) {
	for epoch := n.m.CertifiedHeight() + 1; n.correct() && epoch <= w.windowOf(n); epoch++ {
		for id, s := range n.m.Slots(epoch) {
			if s.Rejected {
				w.facts.slot(epoch, bft.ID(id)).rejected = true
			}
		}
	}
}

// toss is what correct nodes have sent in one random round.
type toss struct {
	confs  [aba.Both + 1]bft.IDSet // who sent CONF, by its set
	single aba.Set                 // the single values that were confirmed
	shared bft.IDSet               // who has sent a share
	known  bool                    // whether the adversary has read the coin
	coin   aba.Set
	heard  []aba.Set // per node: the values of the AUX messages that it received
}

// tossed identifies a toss.
type tossed struct {
	epoch uint64
	slot  bft.ID
	round uint32
}

func (sl *slotFacts) toss(round uint32) *toss {
	for uint32(len(sl.tosses)) <= round/4 {
		sl.tosses = append(sl.tosses, toss{})
	}
	return &sl.tosses[round/4]
}

// saidConf checks a CONF message. Two correct nodes cannot confirm different single
// values, because both need AUX from n-f nodes, and each node sends one AUX.
func (w *world) saidConf(n *node, msg *ledger.Msg, sl *slotFacts) {
	m := &msg.ACS.ABA
	t := sl.toss(m.Round)
	for set := range t.confs {
		if aba.Set(set) != m.Values && t.confs[set].Has(n.id) {
			w.fail(Safety, "a node never contradicts itself", "node %d sends two CONF in round %d of slot %d of epoch %d", n.id, m.Round, msg.ACS.Slot, msg.Epoch)
		}
	}
	t.confs[m.Values].Add(n.id)
	if _, single := m.Values.Single(); single {
		t.single |= m.Values
	}
	if t.single == aba.Both {
		w.fail(Safety, "crusader agreement", "correct nodes confirm {0} and {1} in round %d of slot %d of epoch %d", m.Round, msg.ACS.Slot, msg.Epoch)
	}
	if m.Values == aba.Both && (t.heard == nil || t.heard[n.id] != aba.Both) {
		w.fail(Safety, "CONF says what AUX said", "node %d confirms {0,1} in round %d of slot %d of epoch %d, and has not heard AUX of both values",
			n.id, m.Round, msg.ACS.Slot, msg.Epoch)
	}
}

// heardAux records an AUX message that a node receives in a random round.
func (w *world) heardAux(n *node, msg *ledger.Msg) {
	m := &msg.ACS.ABA
	if m.Kind != aba.Aux || !aba.Random(m.Round) || m.Round > maxRounds || !n.correct() ||
		msg.Epoch > w.client.tallest+farAhead || !n.era().quorum.Valid(msg.ACS.Slot) {
		return
	}
	t := w.facts.slot(msg.Epoch, msg.ACS.Slot).toss(m.Round)
	if t.heard == nil {
		t.heard = make([]aba.Set, w.n)
	}
	t.heard[n.id] |= m.Values & aba.Both // a faulty node may send other bits
}

// saidShare checks the binding property. When the first correct node sends its share,
// it has CONF from n-f nodes, so n-f minus the faulty ones have come from correct
// nodes. The outcome is then fixed before anybody can know the coin. It also checks
// that no coin is used twice.
func (w *world) saidShare(n *node, msg *ledger.Msg, sl *slotFacts) {
	m := &msg.ACS.ABA
	t, e := sl.toss(m.Round), n.era()
	if t.shared == (bft.IDSet{}) {
		w.stats.Coins++
		confirmed := 0
		for set := range t.confs {
			confirmed += t.confs[set].Len()
		}
		if least := e.quorum.Wait() - e.liars; confirmed < least {
			w.fail(Safety, "binding", "node %d gives its share of round %d of slot %d of epoch %d away after %d CONF of correct nodes, and there must be %d",
				n.id, m.Round, msg.ACS.Slot, msg.Epoch, confirmed, least)
		}
	}
	t.shared.Add(n.id)
	w.coinReused(n, msg)
	if !t.known && t.shared.Len()+e.liars >= e.quorum.Amplify() {
		t.known = true
		w.readCoin(msg.Epoch, msg.ACS.Slot, m.Round, t)
	}
}

// coinReused checks that every round has its own coin. Threshold signatures are unique,
// so two equal shares sign the same name.
func (w *world) coinReused(n *node, msg *ledger.Msg) {
	m := &msg.ACS
	now := tossed{msg.Epoch, m.Slot, m.ABA.Round}
	before, known := w.facts.shares[string(m.ABA.Share)]
	if known && before != now {
		w.fail(Safety, "coins are never shared", "node %d's share for round %d of slot %d of epoch %d is the one for round %d of slot %d of epoch %d",
			n.id, now.round, now.slot, now.epoch, before.round, before.slot, before.epoch)
	}
	w.facts.shares[string(m.ABA.Share)] = now
}

// readCoin shows a coin to the adversary as soon as the faulty nodes could compute it
// from the shares that correct nodes have sent.
func (w *world) readCoin(epoch uint64, slot bft.ID, round uint32, t *toss) {
	c := w.eraOf(epoch).toss(coin.EpochMessage(w.cluster, w.facts.eras.ended.Of(epoch), epoch, slot, round))
	t.coin = aba.Of(c)
	w.sched.coinRead(epoch, slot, round)
	w.coinSeen(epoch, slot, round, c)
}

// toss returns the coin with a name.
func (e *era) toss(name []byte) bool { return coin.Bit(e.sign(name)) }
