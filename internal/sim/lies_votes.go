package sim

import (
	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/coin"
	"abad/ledger"
	"abad/rbc"
)

// vote sends a faulty node's vote in the agreement on a slot.
func (l *liar) vote(to bft.ID, epoch uint64, slot bft.ID, m aba.Msg) {
	if m.Kind == aba.BVal && m.Round == 0 && m.Values == aba.One {
		l.ready(to, epoch, slot, m.First)
		return
	}
	l.say(to, ledger.Msg{Epoch: epoch, ACS: acs.Msg{Slot: slot, ABA: m}})
}

// ready sends BVAL(0,1), which travels as READY for a header. It uses the header that
// the correct nodes name, and sends nothing if there is none yet.
func (l *liar) ready(to bft.ID, epoch uint64, slot bft.ID, first bool) {
	if h := l.n.w.facts.slot(epoch, slot).named; !h.IsZero() {
		l.say(to, ledger.Msg{Epoch: epoch, ACS: acs.Msg{Slot: slot, RBC: rbc.Msg{Kind: rbc.Ready, Hash: h}, First: first}})
	}
}

func (l *liar) share(epoch uint64, slot bft.ID, round uint32) aba.Msg {
	name := coin.EpochMessage(l.n.w.cluster, l.n.disk.ended.Era(), epoch, slot, round)
	return aba.Msg{Kind: aba.Share, Round: round, Share: l.n.signer().Sign(name)}
}

// roundOf returns the round that a message belongs to. If it belongs to none, ok is
// false.
func roundOf(msg *ledger.Msg) (round uint32, ok bool) {
	return msg.ACS.ABA.Round, msg.Cert.IsZero() && msg.ACS.ABA.Kind != aba.Decide
}

func beginFaces(l *liar) { l.both, l.early = l.n.w.dice.flip(), l.n.w.dice.flip() }

// noVotes drops the driver's own votes, because they would contradict the story.
func noVotes(_ *liar, _ bft.ID, msg *ledger.Msg) bool {
	return !msg.Cert.IsZero() || msg.ACS.ABA.Kind == 0 && msg.ACS.RBC.Kind != rbc.Ready
}

// faceVotes sends every node all votes of a round, as soon as some node is in it. Each
// node gets the votes that the adversary wants it to see.
func faceVotes(l *liar, _ bft.ID, msg *ledger.Msg) {
	round, ok := roundOf(msg)
	if !ok || !l.first(twoFaced, msg.Epoch, msg.ACS.Slot, round) {
		return
	}
	e, slot, w := msg.Epoch, msg.ACS.Slot, l.n.w
	for to := range bft.ID(w.n) {
		v := w.firstSeen(to, e, slot, round, aba.BVal)
		l.vote(to, e, slot, aba.Msg{Kind: aba.BVal, Round: round, Values: v, First: round == 0})
		if l.both {
			l.vote(to, e, slot, aba.Msg{Kind: aba.BVal, Round: round, Values: aba.Both &^ v})
		}
		l.vote(to, e, slot, aba.Msg{Kind: aba.Aux, Round: round, Values: w.firstSeen(to, e, slot, round, aba.Aux)})
		if aba.Random(round) {
			set := w.firstSeen(to, e, slot, round, aba.Conf)
			if l.both && w.dice.oneIn(4) {
				set = aba.Both
			}
			l.vote(to, e, slot, aba.Msg{Kind: aba.Conf, Round: round, Values: set})
			if l.early {
				l.vote(to, e, slot, l.share(e, slot, round))
			}
		}
	}
}

// randomVotes sends random votes for the current round and the next two.
func randomVotes(l *liar, _ bft.ID, msg *ledger.Msg) {
	d := l.n.w.dice
	round, ok := roundOf(msg)
	if !ok || !d.oneIn(4) {
		return
	}
	round += uint32(d.below(3))
	m := aba.Msg{Kind: pick(d, aba.BVal, aba.BVal, aba.Aux, aba.Aux, aba.Conf), Round: round, Values: aba.Of(d.flip())}
	if m.Kind == aba.Conf {
		m.Round, m.Values = round|3, aba.Set(1+d.below(3))
	}
	m.First = m.Kind == aba.BVal && m.Round == 0 && d.flip()
	l.vote(bft.ID(d.below(l.n.w.n)), msg.Epoch, msg.ACS.Slot, m)
}

// flipVotes votes against a coin that it knows, in this round and in the next one.
func flipVotes(l *liar, epoch uint64, slot bft.ID, round uint32, c bool) {
	against := aba.Of(!c)
	for to := range bft.ID(l.n.w.n) {
		l.vote(to, epoch, slot, aba.Msg{Kind: aba.BVal, Round: round, Values: against})
		l.vote(to, epoch, slot, aba.Msg{Kind: aba.Aux, Round: round, Values: against})
		l.vote(to, epoch, slot, aba.Msg{Kind: aba.Conf, Round: round, Values: against})
		l.vote(to, epoch, slot, aba.Msg{Kind: aba.BVal, Round: round + 1, Values: against})
		l.vote(to, epoch, slot, aba.Msg{Kind: aba.Aux, Round: round + 1, Values: against})
	}
}

// badShares breaks its shares of coins and certificates, but only for some recipients.
func badShares(l *liar, to bft.ID, msg *ledger.Msg) bool {
	spoil := func(share []byte) []byte {
		spoilt := append([]byte(nil), share...)
		spoilt[0] ^= 1
		return spoilt
	}
	if !l.half[to] {
		return true
	}
	if !msg.Cert.IsZero() {
		if l.n.w.dice.flip() {
			msg.Cert.Block = spoil(msg.Cert.Block)
		} else {
			msg.Cert.Beacon = spoil(msg.Cert.Beacon)
		}
	}
	if msg.ACS.ABA.Kind == aba.Share {
		msg.ACS.ABA.Share = spoil(msg.ACS.ABA.Share)
	}
	return true
}

// earlyShares sends its shares of a slot's first coins at once.
func earlyShares(l *liar, _ bft.ID, msg *ledger.Msg) {
	if _, ok := roundOf(msg); !ok || !l.first("early-shares", msg.Epoch, msg.ACS.Slot, 0) {
		return
	}
	for to := range bft.ID(l.n.w.n) {
		for _, round := range [...]uint32{3, 7} {
			l.vote(to, msg.Epoch, msg.ACS.Slot, l.share(msg.Epoch, msg.ACS.Slot, round))
		}
	}
}

// decideLies sends DECIDE to every node, with the value that the adversary wants the
// node to see.
func decideLies(l *liar, _ bft.ID, msg *ledger.Msg) {
	if _, ok := roundOf(msg); !ok || !l.first("decide", msg.Epoch, msg.ACS.Slot, 0) {
		return
	}
	for to := range bft.ID(l.n.w.n) {
		l.vote(to, msg.Epoch, msg.ACS.Slot, aba.Msg{Kind: aba.Decide, Values: l.n.w.firstSeen(to, msg.Epoch, msg.ACS.Slot, 0, aba.BVal)})
	}
}

// tellOne forwards the first decision of a correct node to one other node only. That
// node then has DECIDE from f+1 nodes and decides too. The others have to find out for
// themselves.
func tellOne(l *liar, from bft.ID, msg *ledger.Msg) {
	if msg.ACS.ABA.Kind == aba.Decide && l.first(accomplice, msg.Epoch, msg.ACS.Slot, 0) {
		l.vote(l.n.w.confidant(from), msg.Epoch, msg.ACS.Slot, aba.Msg{Kind: aba.Decide, Values: msg.ACS.ABA.Values})
	}
}

// confidant returns the next correct node after from.
func (w *world) confidant(from bft.ID) bft.ID {
	at := (from + 1) % bft.ID(w.n)
	for w.plan.faulty(at) || w.latest().places[at] < 0 {
		at = (at + 1) % bft.ID(w.n)
	}
	return at
}
