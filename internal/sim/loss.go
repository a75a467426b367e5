package sim

import (
	"maps"
	"math"
	"slices"

	"abad/bft"
	"abad/internal/protocol/replica"
)

// drawLosses makes some nodes lose their disks. They count among the f faulty nodes until
// they speak again, so there are as many fewer liars.
func (p *plan) drawLosses(d *dice) {
	if p.losses == 0 {
		return
	}
	p.retain = 0 // an empty disk needs the batches of all blocks
	if !d.oneIn(4) {
		p.window = min(p.window, pick(d, 1, 1, 2, 3)) // otherwise the silence lasts longer than the run
	}
	n, span := p.quorum.All(), p.epochs*epochEvents(p.quorum.All())
	first, left := d.below(n), p.losses
	for i := range n {
		id := (first + i) % n
		if left == 0 || p.faulty(bft.ID(id)) {
			continue
		}
		left--
		for range 1 + d.below(2) {
			x := disturbance{step: d.below(pick(d, span/8, span*2/3)), node: id, peer: id, after: 1 + d.below(pick(d, 1, span/8)), torn: d.flip(), does: loses}
			if d.flip() {
				p.disturb = append(p.disturb, disturbance{step: d.below(x.step + 1), node: id, peer: id, does: saves})
			}
			p.disturb = append(p.disturb, x)
		}
	}
}

// clone returns a backup of a disk.
func (d *disk) clone() *disk {
	c := *d
	c.blocks, c.certs = slices.Clone(d.blocks), slices.Clone(d.certs)
	c.journal, c.batches = slices.Clone(d.journal), slices.Clone(d.batches)
	c.beacons, c.openings = maps.Clone(d.beacons), maps.Clone(d.openings)
	c.results, c.votes, c.outcomes = slices.Clone(d.results), slices.Clone(d.votes), slices.Clone(d.outcomes)
	return &c
}

// tear removes the newest records of a disk, although they were synced. Some disks do that when they lose
// power.
func (d *disk) tear(dice *dice) {
	if d.height() > d.ended.Last().Height && dice.flip() { // the journal after the last block goes with it
		for _, t := range d.blocks[d.height()-1].Block.Batches {
			d.batch(d.numbers[t.Digest]).Taken = false
		}
		d.blocks, d.certs, d.journal = d.blocks[:d.height()-1], d.certs[:d.height()-1], nil
		for d.certified > d.height() || d.certified > d.ended.Last().Height && d.certs[d.certified-1].IsZero() {
			d.certified--
		}
	}
	if d.read > d.height() {
		d.outcomes, d.book, d.read = nil, nil, 0
	}
	d.journal = d.journal[:dice.below(len(d.journal)+1)]
}

// leads reports whether the node has voted beyond a block that no other node has.
func (n *node) leads() bool {
	if n.r == nil || len(n.m.Open()) == 0 {
		return false
	}
	return !slices.ContainsFunc(n.w.nodes, func(peer *node) bool { return peer != n && peer.disk.height() >= n.disk.height() })
}

// lose replaces the disk of a node that is down: by its last backup, by what is left of it, or by an empty one.
// The home may be a copy from before the first start. Its node believes that it is new, and
// must hear better from its peers. They can tell if at most f of them do not know the node.
func (n *node) lose() {
	w := n.w
	strangers, ended := 0, n.disk.ended
	for _, peer := range w.nodes {
		if peer != n && n.place(peer.id) >= 0 && (!peer.correct() || !peer.disk.past.Met.Has(n.place(n.id)) || len(peer.disk.ended) != len(ended)) {
			strangers++
		}
	}
	past := replica.Past{Silent: replica.Forgotten}
	if n.saved != nil {
		past.Met = n.saved.past.Met
		n.disk, n.saved = *n.saved, nil
	} else if w.dice.oneIn(3) {
		n.disk.tear(w.dice)
		past.Met = n.disk.past.Met // the store notices, so the node is as silent as without a disk
	} else {
		n.disk = disk{numbers: w.numbers}
		if strangers <= w.eras[len(ended)].quorum.Faulty() && w.dice.flip() {
			past = replica.Past{New: true}
		}
	}
	if len(n.disk.ended) != len(ended) { // the backup is from an earlier era
		past.Met, n.emptied = bft.IDSet{}, true
		n.keepStances()
		n.disk.switchEra(ended, past)
	}
	n.disk.past, n.emptied = past, true
	w.remark("node %d has lost its disk, and has %d old blocks", n.id, n.disk.height())
	w.forgive()
}

// forgive works out anew which values correct nodes owe their clients. Those that were on
// a lost disk alone are gone, and no client had a receipt for them.
func (w *world) forgive() {
	clear(w.facts.owed)
	for number, b := range w.batches {
		author := w.nodes[b.author]
		if _, logged := w.facts.taken[b.digest]; !author.correct() || !logged && !w.owes(number) {
			continue
		}
		for _, v := range b.values {
			if !w.facts.skippedEarly(b.digest, v) { // then it was refused, or is in a later batch of its node
				w.facts.owed[v] = true
			}
		}
	}
}

// ask sends the replica's question to a peer.
func (n *node) ask(peer bft.ID) {
	if n.r.Asks() && n.correct() {
		n.w.send(event{kind: evQuestion, from: uint8(n.id), to: uint8(peer), epoch: uint32(min(n.r.Past().Silent, math.MaxUint32))})
	}
}

// answer answers the question of a peer, which says how long it is silent.
func (n *node) answer(to bft.ID, silent uint64) {
	n.call(func() { n.r.Asked(n.now(), n.place(to), silent) })
	a := replica.Answer{Height: max(n.disk.height(), n.r.Joined()), Proved: n.disk.certified, Silent: n.disk.past.Silent, Met: n.disk.past.Met.Has(n.place(to))}
	if d := n.w.dice; n.liar != nil {
		if n.liar.mute {
			return
		}
		a.Height = pick(d, 0, a.Height, a.Height+uint64(n.w.plan.window), a.Height+1<<40)
		a.Met, a.Silent = d.flip(), pick[uint64](d, 0, 0, replica.Forgotten)
	}
	n.w.answers = append(n.w.answers, a)
	n.w.send(event{kind: evAnswer, from: uint8(n.id), to: uint8(to), ref: int32(len(n.w.answers) - 1)})
}

// hearAnswer gives an answer to the replica. A new node takes part from the time when it
// knows that it is new.
func (n *node) hearAnswer(from bft.ID, a replica.Answer) {
	silent := n.r.Past().Silent
	n.call(func() { n.r.Answered(n.now(), n.place(from), a) })
	if n.r.Past().Silent != silent {
		for id := range n.peers {
			if n.peers[id].up {
				n.ask(bft.ID(id))
			}
		}
	}
	if !n.begun {
		n.takePart()
	}
}

// takePart ends the replay, unless the node has yet to hear that it is new.
func (n *node) takePart() {
	if n.r.Past().New {
		return
	}
	n.begun = true
	n.resume()
	n.carryOut()
	for _, e := range n.inbox {
		n.w.enqueue(e)
	}
	n.inbox = nil
	if n.w.ballot {
		n.voteOnAll()
	}
}

// offer sends the batches that are in no block to all peers again, if the node is silent.
// It cannot list them itself.
func (n *node) offer() {
	if n.r == nil || n.m.Muted() <= n.m.Height() || !n.correct() {
		return
	}
	for _, number := range n.disk.pending() {
		n.push(number)
	}
}
