package sim

import (
	"slices"

	"abad/batch"
	"abad/bft"
	"abad/internal/protocol/chain"
	"abad/ledger"
)

// In runs with several eras, every second value is sealed to the newest key. It has expired if it lands in an era with
// another key. Otherwise f+1 shares make its opening. The adversary has f, so it reads the value as soon as one correct
// node has signed.
//
// Beside each node, an unsealer goes through the durable blocks in order. Its shares are in memory, so they are
// gone after a crash, and cannot be made again in the next era. Openings are on disk.

// unsealer is how far a node is with the openings.
type unsealer struct {
	height uint64              // the last block whose openings it has
	shares map[batch.Name]bool // the values that it has signed
	soon   bool                // evUnseal is on its way

	lacksBeacons bool // it waits for these before the last block of the era
}

// sealValue seals a new value, if it is its turn.
func (w *world) sealValue(v batch.Name) {
	if w.plan.eras > 1 && len(w.values)%2 == 0 {
		w.sealed[v] = uint64(len(w.eras))
	}
}

// opens reports whether a value is to be opened if a block of this era takes it.
func (w *world) opens(v batch.Name, era uint64) bool {
	return w.sealedTo(v, era) && chain.Opens(w.eras[era-1].rules)
}

// unsealSoon lets the unsealer go on at some time, if it has work.
func (n *node) unsealSoon() {
	if u := &n.unsealer; n.w.plan.eras > 1 && !u.soon && u.height < n.disk.height() {
		u.soon = true
		n.w.later(n, event{kind: evUnseal})
	}
}

// lags reports whether the adversary holds the node's unsealer back. It does most harm if only members that leave
// have the openings.
func (n *node) lags() bool {
	next := n.era().next
	return n.w.plan.lagging && n.correct() && (len(next) == 0 || next[0].places[n.id] >= 0)
}

// unseal goes on up to the first value that has to wait. A faulty node opens nothing. It claims that it has, but
// half of the silent ones never do.
func (n *node) unseal() {
	u := &n.unsealer
	u.soon = false
	for u.height < n.disk.height() && (!n.correct() || n.passBlock(n.disk.blocks[u.height].Block)) {
		u.height++
	}
	if n.correct() || !n.liar.mute || !n.liar.quits {
		before := n.position()
		n.r.Unsealed(n.now(), u.height)
		n.news = n.news || n.position() != before
	}
}

// passBlock reports whether the node has the openings of a block now, and the beacons that are due with it.
func (n *node) passBlock(b *ledger.Block) bool {
	opened := n.openBlock(b)
	n.unsealer.lacksBeacons = opened && !n.getDueBeacons(b.Header)
	return opened && !n.unsealer.lacksBeacons
}

// offerBeacons lets the peers that lack beacons ask again, when this node has a new block.
func (n *node) offerBeacons() {
	for id, peer := range n.w.nodes {
		if peer.unsealer.lacksBeacons && n.peers[id].up {
			peer.unsealSoon()
		}
	}
}

// openBlock reports whether the node has all openings of a block now.
func (n *node) openBlock(b *ledger.Block) bool {
	for _, t := range chain.Batches(b) {
		for _, v := range chain.Kept(t, slices.All(n.w.batches[n.w.numbers[t.Digest]].values)) {
			if n.w.opens(v, b.Header.Era) && !n.openValue(v) {
				return false
			}
		}
	}
	return true
}

// openValue signs a value, or else asks the peers, and reports whether its opening is stored.
func (n *node) openValue(v batch.Name) bool {
	if n.disk.openings[v] {
		return true
	}
	if n.share(v) || !n.gather(v) {
		return false
	}
	if n.disk.openings == nil {
		n.disk.openings = map[batch.Name]bool{}
	}
	n.disk.openings[v] = true
	if n.w.stats.Openings++; !n.hasKey(v) {
		n.w.stats.Inherited++
	}
	n.w.remark("node %d has the opening of value %s", n.id, short(v))
	n.askAgain()
	return true
}

// hasKey reports whether a value is sealed to the key of the node's era.
func (n *node) hasKey(v batch.Name) bool { return n.w.sealedTo(v, n.disk.ended.Era()) }

func (w *world) sealedTo(v batch.Name, era uint64) bool {
	return w.sealed[v] > 0 && w.eras[w.sealed[v]-1].verifier == w.eras[era-1].verifier
}

// share signs a value if the node can, and reports whether the share is new.
func (n *node) share(v batch.Name) bool {
	u := &n.unsealer
	if !n.hasKey(v) || u.shares[v] {
		return false
	}
	if u.shares == nil {
		u.shares = map[batch.Name]bool{}
	}
	u.shares[v] = true
	n.w.shared(n, v)
	n.askAgain()
	return true
}

// gather asks the linked peers for an opening. It takes one that has it, or f+1 shares. Nobody signs because he is
// asked. A faulty node gives its share to half of the nodes, or to none.
func (n *node) gather(v batch.Name) bool {
	var signed bft.IDSet
	for _, id := range n.era().members {
		from := n.w.nodes[id]
		switch {
		case from != n && !n.peers[id].up:
		case from.disk.openings[v]:
			return true
		case from.unsealer.shares[v], !from.correct() && !from.liar.mute && from.liar.half[n.id] && from.hasKey(v):
			signed.Add(id)
		}
	}
	return signed.Len() >= n.era().quorum.Amplify()
}

// askAgain lets the unsealers that this node may help now ask again. Real ones do that after a pause.
func (n *node) askAgain() {
	for id, peer := range n.w.nodes {
		if peer == n || n.peers[id].up {
			peer.unsealSoon()
		}
	}
}

// shared checks that a value has its place when a correct node signs it. The log has only blocks that were durable
// at a correct node, and the checks of blocks see to it that they stay.
func (w *world) shared(n *node, v batch.Name) {
	if _, placed := w.facts.values[v]; !placed && n.correct() {
		w.fail(Safety, "share only after the place is final", "node %d signs value %s, which no durable block has taken", n.id, short(v))
	}
}

// keptOpenings checks that each member can read all sealed values that have not expired.
func (w *world) keptOpenings() {
	for i, block := range w.facts.log {
		era := w.facts.eras.ended.Of(uint64(i + 1))
		for _, v := range block.values {
			for _, n := range w.nodes {
				if w.opens(v, era) && n.correct() && n.stays() && !n.disk.openings[v] {
					w.fail(Liveness, "sealed values are opened", "node %d lacks the opening of value %s in block %d of era %d", n.id, short(v), i+1, era)
				}
			}
		}
	}
}
