package sim

import (
	"abad/bft"
	"abad/internal/protocol/chain"
	"abad/ledger"
)

// Limits for faulty nodes, so that every run ends.
const (
	// liesPerEpoch limits the messages that a faulty node invents, per epoch of the
	// plan and per n squared.
	liesPerEpoch = 60
	// farAhead is how many epochs ahead of the clients a faulty node acts.
	farAhead = 64
	// remembered is how many messages a faulty node keeps in order to repeat them.
	remembered = 64
)

// liar is a faulty node. It runs the same driver as a correct node, and its behaviours
// change, drop and add messages. It sees every message of every correct node at once.
// All faulty nodes know the adversary's plans and the coins.
type liar struct {
	n       *node
	does    []*behaviour
	left    int // how many messages it may still invent
	mute    bool
	deaf    bool
	quits   bool                    // falls silent when the adversary gives in
	hides   bool                    // gives its batches to few nodes
	steals  bool                    // makes batches of other clients' values, and of different values with the same ids
	floods  bool                    // it is yet to make more values than the log remembers
	clock   func(now uint64) uint64 // nil: correct
	shunned bft.ID                  // whose headers it ignores
	trusted bft.ID                  // who alone gets its signatures, if secret is set
	secret  bool                    // gives nobody its certified blocks
	leads   bool                    // if secret is set: takes others to a later era all the same
	boast   uint64                  // how many blocks more than it has it claims, and forges

	sent   int             // number of messages, for a crash
	ends   int             // the number of messages after which it crashes
	half   []bool          // the nodes that get the second header, for equivocation
	chosen []bool          // the f+1 nodes that get its header and batches, if others do not
	other  map[swap][]byte // the headers that replace its own
	both   bool            // two-faced: also sends BVAL for the other value
	early  bool            // two-faced: sends its shares with the votes
	seen   map[heardOf]bool
	memory []ledger.Msg
}

// behaviour is one way to be faulty.
type behaviour struct {
	name, says string
	// begin prepares the liar.
	begin func(l *liar)
	// change can change what the driver sends to a node, and reports whether to send it
	// at all.
	change func(l *liar, to bft.ID, msg *ledger.Msg) bool
	// hear gets every message that a correct node sends.
	hear func(l *liar, from bft.ID, msg *ledger.Msg)
	// coin gets each coin as soon as it can be computed.
	coin func(l *liar, epoch uint64, slot bft.ID, round uint32, c bool)
}

// Behaviours returns the names of all behaviours.
func Behaviours() []string {
	names := make([]string, len(behaviours))
	for i := range behaviours {
		names[i] = behaviours[i].name
	}
	return names
}

func newLiar(n *node, names []string) *liar {
	w := n.w
	l := &liar{n: n, left: liesPerEpoch * w.n * w.n * w.plan.epochs, other: map[swap][]byte{}, seen: map[heardOf]bool{}}
	l.quits = w.dice.flip()
	l.half, l.chosen = draws(w.dice, w.n, 2), make([]bool, w.n)
	first := w.dice.below(w.n)
	for i := range w.plan.quorum.Amplify() {
		l.chosen[(first+i)%w.n] = true
	}
	if l.floods = w.plan.limits.Values >= 2*w.plan.quorum.All() && w.dice.flip(); l.floods {
		l.does = append(l.does, &flood)
	}
	for _, name := range names {
		for i := range behaviours {
			if b := &behaviours[i]; b.name == name {
				l.does = append(l.does, b)
				if b.begin != nil {
					b.begin(l)
				}
			}
		}
	}
	return l
}

// send sends a message of the driver. Each recipient can get a different version.
func (l *liar) send(p parcel) {
	w := l.n.w
	for id := range l.n.peers {
		if l.mute {
			return
		}
		to := bft.ID(id)
		if to == l.n.id || p.to != int16(bft.Everyone) && p.to != int16(to) || !l.n.peers[to].up {
			continue
		}
		msg, told := *w.msgs.at(p.ref), true
		for _, b := range l.does {
			if b.change != nil && told {
				told = b.change(l, to, &msg)
			}
		}
		if told {
			l.remember(&msg)
			w.post(l.n.id, to, parcel{ref: w.msgs.add(&msg)}, msg.Epoch)
		}
	}
}

// say sends an invented message.
func (l *liar) say(to bft.ID, msg ledger.Msg) {
	w := l.n.w
	if l.mute || l.left == 0 || to == l.n.id || !l.n.peers[to].up || w.nodes[to].liar != nil {
		return
	}
	l.left--
	w.post(l.n.id, to, parcel{ref: w.msgs.add(&msg)}, msg.Epoch)
}

// sayBytes sends an invented frame.
func (l *liar) sayBytes(to bft.ID, data []byte) {
	w := l.n.w
	if l.mute || l.left == 0 || to == l.n.id || !l.n.peers[to].up || w.nodes[to].liar != nil {
		return
	}
	l.left--
	w.raw = append(w.raw, data)
	w.send(event{kind: evBytes, from: uint8(l.n.id), to: uint8(to), ref: int32(len(w.raw) - 1)})
}

func (l *liar) remember(msg *ledger.Msg) {
	if len(l.memory) < remembered {
		l.memory = append(l.memory, *msg)
		return
	}
	l.memory[l.n.w.dice.below(remembered)] = *msg
}

// heardOf is a round that a behaviour has heard of.
type heardOf struct {
	lie string
	tossed
}

// first reports whether a behaviour hears of a round for the first time.
func (l *liar) first(lie string, epoch uint64, slot bft.ID, round uint32) bool {
	h := heardOf{lie, tossed{epoch, slot, round}}
	if l.seen[h] {
		return false
	}
	l.seen[h] = true
	return true
}

// hide returns which nodes do not get a new batch. It returns nil if all get it.
func (l *liar) hide() []bool {
	if !l.hides {
		return nil
	}
	hidden := make([]bool, l.n.w.n)
	for id := range hidden {
		hidden[id] = !l.chosen[id]
	}
	return hidden
}

// answer returns a false answer to a request for blocks, and whether the node lies
// about them.
func (l *liar) answer(from uint64) ([]chain.Block, bool) {
	if from < l.n.disk.ended.Last().Height && from <= l.n.disk.height() && !l.mute && l.n.w.dice.oneIn(3) && l.n.retired(from) {
		return l.rewrite(from), true
	}
	if l.boast > 0 {
		return l.stale(from), true
	}
	return nil, l.mute || l.secret
}

// overheard shows a message to all faulty nodes.
func (w *world) overheard(from bft.ID, msg *ledger.Msg) {
	for _, n := range w.nodes {
		if n.liar == nil || n.r == nil {
			continue
		}
		for _, b := range n.liar.does {
			if b.hear != nil {
				b.hear(n.liar, from, msg)
			}
		}
	}
}

// coinSeen shows a coin to all faulty nodes.
func (w *world) coinSeen(epoch uint64, slot bft.ID, round uint32, c bool) {
	for _, n := range w.nodes {
		if n.liar == nil || n.r == nil {
			continue
		}
		for _, b := range n.liar.does {
			if b.coin != nil {
				b.coin(n.liar, epoch, slot, round, c)
			}
		}
	}
}
