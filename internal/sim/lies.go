package sim

import (
	"slices"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/protocol/chain"
	"abad/ledger"
	"abad/rbc"
)

// Behaviours that are drawn more often where they do most harm. The first two suit the
// schedulers that split the nodes.
const (
	twoFaced   = "two-faced"
	accomplice = "accomplice"
	oldBatches = "old-batches" // if the log forgets soon
	thief      = "thief"
	silent     = "silent" // in long runs
)

// behaviours, in the order in which the help shows them.
var behaviours = []behaviour{
	{name: silent, says: "sends nothing", begin: func(l *liar) { l.mute = true }},
	{name: "crash", says: "stops forever in the middle of a broadcast", begin: beginCrash, change: crashed},
	{name: "equivocate", says: "sends one half of the nodes another header than the other half", change: equivocate},
	{name: "few", says: "sends its header only to f+1 nodes", change: toFew},
	{name: "withhold", says: "sends its batches only to f+1 nodes, even if others ask", begin: func(l *liar) { l.hides = true }},
	{name: thief, says: "submits others' values before they do, and other values under their ids", begin: func(l *liar) { l.steals = true }},
	{name: "clock", says: "has a wrong clock, accepts values from the future, and ignores one node's headers", begin: beginClock, change: shun},
	{name: oldBatches, says: "lists batches that are in the log already, even forgotten ones", change: relist},
	{name: "phantom", says: "lists batches that do not exist", change: phantom},
	{name: twoFaced, says: "tells each node another story, and sticks to it", begin: beginFaces, change: noVotes, hear: faceVotes},
	{name: "random", says: "votes at random", hear: randomVotes},
	{name: "flip", says: "sees the coin, and votes against it", coin: flipVotes},
	{name: "bad-shares", says: "sends shares that do not verify", change: badShares},
	{name: "early-shares", says: "sends its shares too early", hear: earlyShares},
	{name: "decide", says: "claims to have decided", hear: decideLies},
	{name: accomplice, says: "believes the first decision, tells one node alone, and falls silent in the end", begin: func(l *liar) { l.quits = true }, hear: tellOne},
	{name: "replay", says: "repeats old messages, its own and others'", hear: replayOld},
	{name: "far", says: "sends votes for rounds and epochs far ahead", hear: farAway},
	{name: "malformed", says: "sends bytes that are not a message", hear: malformed},
	{name: "stale-answers", says: "claims to be ahead, and sends old, incomplete and forged blocks", begin: func(l *liar) { l.boast = 5 }},
	{name: "confidant", says: "signs blocks for one node alone, and gives nobody any", begin: beginConfidant, change: signForOne},
	{name: "give-up", says: "echoes nothing on every slot at once, to some nodes or to all, and then the header too", hear: giveUp},
	{name: "deaf", says: "never reads", begin: func(l *liar) { l.deaf = true }},
}

func beginClock(l *liar) {
	d := l.n.w.dice
	l.clock = l.n.w.wrongClock()
	l.shunned = bft.ID(d.below(l.n.w.n))
}

// shun sends no votes for the headers of one node. If another node is cut off, blocks lack
// both, and a wrong clock has more weight.
func shun(l *liar, _ bft.ID, msg *ledger.Msg) bool {
	return msg.ACS.Slot != l.shunned || l.own(msg) || msg.ACS.RBC.Kind == 0
}

func beginConfidant(l *liar) {
	d := l.n.w.dice
	l.secret, l.leads, l.trusted = true, d.flip(), bft.ID(d.below(l.n.w.n))
}

func signForOne(l *liar, to bft.ID, msg *ledger.Msg) bool {
	return msg.Cert.IsZero() || to == l.trusted
}

func beginCrash(l *liar) {
	l.ends = l.n.w.dice.below(epochEvents(l.n.w.n) * l.n.w.plan.epochs / l.n.w.n)
}

func crashed(l *liar, _ bft.ID, _ *ledger.Msg) bool {
	l.sent++
	if l.sent > l.ends {
		l.mute = true
	}
	return !l.mute
}

// own reports whether a message is about the liar's own slot.
func (l *liar) own(msg *ledger.Msg) bool {
	return msg.Cert.IsZero() && msg.ACS.Slot == l.n.place(l.n.id)
}

// swap identifies a header that a behaviour replaces.
type swap struct {
	lie    string
	header bft.Hash
}

// alter replaces the liar's own header with a changed one, and the votes for it as
// well.
func (l *liar) alter(lie string, msg *ledger.Msg, change func(h *ledger.Header)) bool {
	m := &msg.ACS.RBC
	if !l.own(msg) {
		return true
	}
	switch m.Kind {
	case rbc.Val, rbc.Found:
		mine := swap{lie, bft.Sum(m.Payload)}
		if _, known := l.other[mine]; !known {
			h, err := ledger.DecodeHeader(m.Payload)
			if err != nil {
				return true
			}
			change(&h)
			l.other[mine] = h.Encode()
		}
		m.Payload = l.other[mine]
	case rbc.Echo, rbc.Ready:
		if payload, known := l.other[swap{lie, m.Hash}]; known {
			m.Hash = bft.Sum(payload)
		}
	}
	return true
}

// equivocate gives a different header to one half of the nodes.
func equivocate(l *liar, to bft.ID, msg *ledger.Msg) bool {
	if !l.half[to] {
		return true
	}
	return l.alter("equivocate", msg, func(h *ledger.Header) {
		h.Time++
		h.Batches = nil
	})
}

func toFew(l *liar, to bft.ID, msg *ledger.Msg) bool {
	return !l.own(msg) || msg.ACS.RBC.Kind != rbc.Val || l.chosen[to]
}

// phantom lists a batch that does not exist.
func phantom(l *liar, _ bft.ID, msg *ledger.Msg) bool {
	return l.alter("phantom", msg, func(h *ledger.Header) {
		h.Batches = append(h.Batches, bft.Sum(codec.Marshal(msg.Epoch)))
	})
}

// relist lists the batches of an old block, usually of one that the log is about to
// forget.
func relist(l *liar, _ bft.ID, msg *ledger.Msg) bool {
	return l.alter(oldBatches, msg, func(h *ledger.Header) {
		log, p, d := l.n.w.facts.log, l.n.w.plan, l.n.w.dice
		if len(log) == 0 {
			return
		}
		old := len(log) - p.limits.Blocks - p.window + d.below(2*p.window+1)
		if d.oneIn(3) || old < 0 || old >= len(log) {
			old = d.below(len(log))
		}
		for _, b := range log[old].batches {
			if !slices.Contains(h.Batches, b) {
				h.Batches = append(h.Batches, b)
			}
		}
	})
}

// rewrite forges a block of an earlier era. Its certificate is good: former members have kept their
// shares of the old key, or lost them to a thief.
func (l *liar) rewrite(height uint64) []chain.Block {
	forged := *l.n.disk.blocks[height-1].Block
	forged.Header.Time++
	sign := l.n.w.eraOf(height).sign
	cert := ledger.Certificate{Block: sign(coin.BlockMessage(forged.Hash())), Beacon: sign(coin.BeaconMessage(height))}
	return []chain.Block{{Block: &forged, Certificate: cert}}
}

// stale answers a request for blocks with nothing, with old blocks, or with the right
// blocks after forging or cutting them.
func (l *liar) stale(from uint64) []chain.Block {
	d, disk := l.n.w.dice, &l.n.disk
	var list []chain.Block
	start := from
	if d.flip() && from > 1 {
		start = from - 1
	}
	for h := start; h <= disk.height() && len(list) < servedBlocks; h++ {
		list = append(list, disk.served(h))
	}
	if len(list) == 0 {
		return nil
	}
	at := &list[d.below(len(list))]
	forged := *at.Block
	switch d.below(4) {
	case 0:
		forged.Batches = nil
	case 1:
		forged.Header.Time++
	case 2:
		forged.Header.Accepted = nil
	case 3:
		return list[len(list)-1:]
	}
	at.Block = &forged
	return list
}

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

// giveUp echoes nothing as soon as a correct node has opened an epoch, on its own slot too, or passes there.
func giveUp(l *liar, _ bft.ID, msg *ledger.Msg) {
	w := l.n.w
	if msg.ACS.RBC.Kind != rbc.Val || !l.first("give-up", msg.Epoch, 0, 0) {
		return
	}
	for slot := range w.eraOf(msg.Epoch).quorum.IDs() {
		all, kind := w.dice.flip(), rbc.Nothing
		if slot == l.n.place(l.n.id) && w.dice.flip() {
			kind = rbc.Pass
		}
		for to := range bft.ID(w.n) {
			if all || l.half[to] {
				l.say(to, ledger.Msg{Epoch: msg.Epoch, ACS: acs.Msg{Slot: slot, RBC: rbc.Msg{Kind: kind}}})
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

// replayOld repeats old messages: its own, and those of others as its own.
func replayOld(l *liar, from bft.ID, msg *ledger.Msg) {
	d := l.n.w.dice
	if d.oneIn(8) {
		l.remember(msg)
	}
	if len(l.memory) > 0 && d.oneIn(6) {
		l.say(bft.ID(d.below(l.n.w.n)), l.memory[d.below(len(l.memory))])
	}
}

// farAway votes in rounds and epochs that nobody has reached, up to the limit of what
// nodes keep and beyond it.
func farAway(l *liar, _ bft.ID, msg *ledger.Msg) {
	d, w := l.n.w.dice, l.n.w
	round, ok := roundOf(msg)
	if !ok || !d.oneIn(8) {
		return
	}
	epoch := msg.Epoch + uint64(pick(d, 0, 0, 1, w.plan.window, w.plan.window+1, 1<<40))
	round += uint32(pick(d, 1, 2, aba.MaxAhead, aba.MaxAhead+1, 1<<30))
	m := acs.Msg{Slot: msg.ACS.Slot, ABA: aba.Msg{Kind: pick(d, aba.BVal, aba.Aux), Round: round, Values: aba.Of(d.flip())}}
	if d.oneIn(3) {
		m = acs.Msg{Slot: l.n.place(l.n.id), RBC: rbc.Msg{Kind: rbc.Val, Payload: ledger.Header{Time: 1 << 60}.Encode()}}
	}
	l.say(bft.ID(d.below(w.n)), ledger.Msg{Epoch: epoch, ACS: m})
}

// malformed sends messages whose encoding was changed, cut or extended, and messages
// with impossible fields.
func malformed(l *liar, _ bft.ID, msg *ledger.Msg) {
	d := l.n.w.dice
	if !d.oneIn(8) {
		return
	}
	to := bft.ID(d.below(l.n.w.n))
	data := msg.Set().Encode()
	switch d.below(6) {
	case 0:
		data = data[:d.below(len(data))]
	case 1:
		data = append(data, byte(d.below(256)))
	case 2, 3:
		for range 1 + d.below(3) {
			data[d.below(len(data))] ^= 1 << d.below(8)
		}
	case 4:
		bad := *msg
		bad.ACS.Slot = pick(d, -1, bft.ID(l.n.w.n), 1<<40)
		l.say(to, bad)
		return
	case 5:
		bad := *msg
		bad.Cert = ledger.Cert{Block: []byte{1}}
		l.say(to, bad)
		return
	}
	l.sayBytes(to, data)
}
