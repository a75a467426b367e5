package sim

import (
	"fmt"
	"slices"

	"abad/bft"
	"abad/coin"
	"abad/coin/cointest"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// In some runs the cluster gets other members and a new key while it works, once or several times.
// The next era is always prepared already: its key exists, and its members have their shares. What is
// left is what the log does: operators want the change, or another one, or none, until a block says
// which one comes.
//
// The world numbers all nodes that are ever members. In an era, a member has a place. It is its
// [bft.ID] in all messages, and can be another one in the next era.

// era is what the members of an era have in common.
type era struct {
	quorum   bft.Quorum
	rules    bft.Rules
	members  []bft.ID // by place: the number of the node
	places   []bft.ID // by node: its place; -1: it is no member
	liars    int
	signers  []coin.Signer // by place
	verifier coin.Verifier
	name     bft.Hash // in the blocks of the era before
	dealt    int      // the number of eras before the first one with these shares

	next  []*era // those that can follow
	after uint64 // the number of blocks after which the nodes want the next one
	told  []bool // by node: its operator wants a change
}

func (n *node) stage() replica.Stage {
	last, _ := n.m.End()
	return replica.StageOf(last, n.disk.height(), n.disk.certified)
}

// reached reports whether all correct nodes that are up are at this stage of the latest era.
func (w *world) reached(at replica.Stage) bool {
	some := false
	for _, n := range w.nodes {
		if n.correct() && n.r != nil && n.stays() {
			if n.era() != w.latest() || n.stage() != at {
				return false
			}
			some = true
		}
	}
	return some
}

// eraFacts are what the checkers know.
type eraFacts struct {
	ended  bft.Ended         // as the first correct node has it
	spoken map[uint64]uint64 // the era of each epoch in which a correct node has spoken
}

// newEra makes the keys of an era.
func (w *world) newEra(members []bft.ID) *era {
	q := must(bft.NewQuorum(len(members)))
	w.keys++
	rules := bft.NewestRules // a change brings them
	if len(w.eras) == 0 {
		rules = w.plan.rules
	}
	signers := cointest.Signers(q.All(), q.Amplify(), w.seed+uint64(w.keys-1)<<32)
	e := &era{dealt: len(w.eras), quorum: q, rules: rules, members: members, signers: coins(w.plan.coin, signers), verifier: signers[0].(coin.Verifier), name: bft.Hash{3, byte(w.keys >> 8), byte(w.keys)}}
	if len(w.eras) > 0 && w.plan.changes.oneIn(4) {
		e.keepKey(w.latest())
	}
	for id := range bft.ID(w.n) {
		e.places = append(e.places, bft.ID(slices.Index(members, id)))
	}
	for _, id := range members {
		if w.plan.faulty(id) {
			e.liars++
		}
	}
	return e
}

// keepKey gives an era the key of the one before. Only the shares are new.
func (e *era) keepKey(before *era) {
	e.verifier = before.verifier
	for i, s := range e.signers {
		e.signers[i] = reshared{s, before}
	}
}

// reshared is a share that combines to the signatures of an earlier era.
type reshared struct {
	coin.Signer
	before *era
}

func (r reshared) Combine(msg []byte, shares []coin.Share) ([]byte, error) {
	if _, err := r.Signer.Combine(msg, shares); err != nil {
		return nil, err
	}
	return r.before.sign(msg), nil
}

// beginEra makes an era the latest one, and draws those that can follow.
func (w *world) beginEra(e *era) {
	w.eras = append(w.eras, e)
	d := w.plan.changes
	if len(w.eras) >= w.plan.eras {
		return
	}
	for range 1 + d.below(2) {
		e.next = append(e.next, w.newEra(w.otherMembers(e)))
	}
	e.after, e.told = uint64(d.below(w.plan.epochs/w.plan.eras+2)), make([]bool, w.n)
	// At least so many correct nodes want a change. Up to f others may be silent, because they have lost
	// their disks or begun with a backup.
	want := e.quorum.Amplify() + e.quorum.Faulty() - e.liars + d.below(e.quorum.All())
	order := slices.Clone(e.members)
	shuffle(d, order)
	for _, id := range order {
		if w.plan.faulty(id) {
			e.told[id] = true
		} else if e.next[0].places[id] >= 0 && want > 0 {
			e.told[id] = true
			want--
		}
	}
}

// otherMembers draws the members of the next era. Some leave, and others join, within the limits of
// package member.
func (w *world) otherMembers(e *era) []bft.ID {
	d := w.plan.changes
	for try := range 40 {
		members := slices.Clone(e.members)
		for range d.below(e.quorum.Faulty() + 1) {
			i := d.below(len(members))
			members = slices.Delete(members, i, i+1)
		}
		stay, most := len(members), d.below(max(1, e.quorum.Faulty())+1)
		for id := range bft.ID(w.n) {
			if len(members) < stay+most && !w.everMember(id) {
				members = slices.Insert(members, d.below(len(members)+1), id)
			}
		}
		q, err := bft.NewQuorum(len(members))
		if err != nil || len(members)-stay > max(q.Faulty(), 1) {
			continue
		}
		bad := 0
		for _, id := range members {
			joins := !w.everMember(id)
			if w.plan.fails(id) || joins && w.plan.retain > 0 { // it begins with a backup, and is silent
				bad++
			}
		}
		if bad <= q.Faulty() && (stay < len(e.members) || !w.plan.parting || try >= 20) {
			return members
		}
	}
	return e.members
}

func (w *world) everMember(id bft.ID) bool {
	return slices.ContainsFunc(w.eras, func(e *era) bool { return e.places[id] >= 0 })
}

// sizes says how many members the later eras had.
func (w *world) sizes() (text string) {
	for _, e := range w.eras[1:] {
		text += fmt.Sprintf(", then %d nodes", e.quorum.All())
	}
	return text
}

// latest returns the era in which the first node is.
func (w *world) latest() *era { return w.eras[len(w.eras)-1] }

// stays reports whether the node is a member in the latest era.
func (n *node) stays() bool { return n.w.latest().places[n.id] >= 0 }

// parts reports whether the adversary delays the node, which has the last block of its last era. It may then be the only
// one that gets the certificate.
func (n *node) parts() bool {
	if !n.w.plan.parting || n.m == nil || n.stage() < replica.EndHere {
		return false
	}
	return n.removed()
}

// removed reports whether the log names a next era without this node.
func (n *node) removed() bool {
	_, next := n.m.End()
	return slices.ContainsFunc(n.era().next, func(e *era) bool { return e.name == next && e.places[n.id] < 0 })
}

// eraOf returns the era of an epoch.
func (w *world) eraOf(epoch uint64) *era { return w.eras[w.facts.eras.ended.Of(epoch)-1] }

// era returns the era in which the node is.
func (n *node) era() *era { return n.w.eras[n.disk.ended.Era()-1] }

// outside reports whether the node has never been a member.
func (n *node) outside() bool { return n.era().places[n.id] < 0 }

// place returns the place of a node in the era of n.
func (n *node) place(id bft.ID) bft.ID { return n.era().places[id] }

// at returns the node at a place in the era of n.
func (n *node) at(place bft.ID) *node { return n.w.nodes[n.era().members[place]] }

func (n *node) signer() coin.Signer { return n.era().signers[n.place(n.id)] }

// succeed tells the node's log which era can follow, if it is time. Operators change their minds until
// the adversary relents. A faulty node may ask for an era that nobody has prepared.
func (n *node) succeed() {
	e, w := n.era(), n.w
	if !n.begun || len(e.next) == 0 || !e.told[n.id] || n.m.Height() < n.disk.ended.Last().Height+e.after && !w.relented {
		return
	}
	want := e.next[0].name
	if !w.relented && len(e.next) > 1 {
		if n.decided && !w.dice.oneIn(mindEvents) {
			return
		}
		if other := pick(w.dice, e.next...); other.places[n.id] >= 0 {
			want = other.name
		}
		if w.dice.oneIn(4) {
			want = bft.Hash{}
		}
	}
	if n.liar != nil && w.plan.turning {
		want = bft.Hash{4}
	}
	if n.decided = true; want == n.wants {
		return
	}
	n.wants = want
	n.keys = append(n.keys, want)
	w.remark("node %d wants era %s", n.id, want.Short())
	n.input(ledger.Succeed{Next: want})
}

// mindEvents is about how many events a node handles before its operator thinks again.
const mindEvents = 200

// goOver moves the node to the next era, or to that of a peer which is ahead. It is a restart. A node
// goes first only if it has its share of the next key. Who leaves has none, and helps the others until
// some correct one has gone.
func (n *node) goOver(peer int32) {
	w, ended := n.w, n.disk.ended
	if peer >= 0 {
		if from := w.nodes[peer]; n.learns(from) {
			ended = from.disk.ended
		}
	} else if last, next := n.m.End(); slices.Contains(n.keys, next) && w.follows(n, next) {
		ended = append(slices.Clone(ended), bft.Tip{Height: last, Hash: n.disk.blocks[last-1].Block.Hash()})
	} else if n.removed() {
		n.leave()
	}
	if len(ended) == len(n.disk.ended) {
		return
	}
	if w.eras[len(ended)].places[n.id] < 0 { // it is no longer a member
		n.leave()
		return
	}
	if n.outside() {
		w.stats.Joined++
	} else if len(ended) > len(n.disk.ended)+1 {
		w.stats.Away++
	}
	n.keepStances()
	past := n.pastAtEntry(w.eras[len(ended)])
	if n.outside() && w.plan.retain > 0 {
		past = replica.PastAtEntry(w.eras[len(ended)].quorum, false)
		n.disk = *w.backup(ended)
	}
	n.host.skip(ended, n.outside())
	n.halt()
	n.unplug()
	w.remark("node %d goes over to era %d, after block %d", n.id, ended.Era(), ended.Last().Height)
	n.disk.switchEra(ended, past)
	w.entered(n)
	n.restart()
}

// learns reports whether a peer can take the node to a later era. A member asks those that it knows, and
// they prove it. If those have all left, its operator gives it the membership. A new one believes f+1 others.
func (n *node) learns(from *node) bool {
	switch {
	case from.r == nil, len(from.disk.ended) <= len(n.disk.ended), from.liar != nil && from.liar.secret && !from.liar.leads:
		return false
	case n.outside():
		return n.w.inEra(from.disk.ended)
	}
	return n.place(from.id) >= 0 || n.stays() && !slices.ContainsFunc(n.era().members, func(id bft.ID) bool {
		return id != n.id && n.w.nodes[id].correct() && n.w.nodes[id].stays()
	})
}

// pastAtEntry returns the past with which the node begins an era. A faulty one asks nobody.
func (n *node) pastAtEntry(e *era) replica.Past {
	if !n.correct() {
		return replica.Past{}
	}
	return replica.PastAtEntry(e.quorum, true)
}

// leave lets a node that is not in the next era stop for good, if it may. Some stay on.
func (n *node) leave() {
	if !n.outside() && n.correct() && replica.Dismissed(n.era().quorum, n.w.gone(n)) && n.w.dice.flip() {
		n.left = true
		n.crash()
	}
}

// gone returns how many members of a node's era are in later ones.
func (w *world) gone(n *node) int {
	count := 0
	for _, id := range n.era().members {
		if len(w.nodes[id].disk.ended) > len(n.disk.ended) {
			count++
		}
	}
	return count
}

// inEra reports whether so many nodes are in the era after these that a new member believes it.
func (w *world) inEra(ended bft.Ended) bool {
	count := 0
	for _, n := range w.nodes {
		if n.r != nil && len(n.disk.ended) == len(ended) {
			count++
		}
	}
	return count >= w.eras[len(ended)].quorum.Amplify()
}

// backup returns a copy of the disk of a correct member of the era after these. The others may have
// deleted old values, which a new member needs.
func (w *world) backup(ended bft.Ended) *disk {
	i := slices.IndexFunc(w.nodes, func(n *node) bool { return n.correct() && len(n.disk.ended) == len(ended) })
	return w.nodes[i].disk.clone()
}

// follows begins the era that follows the one of a node, unless others are there already. It returns
// false if there is no such era.
func (w *world) follows(n *node, name bft.Hash) bool {
	now := n.disk.ended.Era()
	if now < uint64(len(w.eras)) {
		return w.eras[now].name == name
	}
	i := slices.IndexFunc(n.era().next, func(e *era) bool { return e.name == name })
	if i < 0 {
		return false
	}
	w.beginEra(n.era().next[i])
	w.remark("era %d has the members %v", len(w.eras), w.latest().members)
	w.forgive()
	return true
}

// switchEra moves a disk to another era. What the node has said before does not bind it there.
func (d *disk) switchEra(ended bft.Ended, p replica.Past) {
	d.ended, d.past, d.journal, d.votes = ended, p, nil, nil
}

// entered checks that all correct nodes end their eras with the same blocks, and that these are in
// the log.
func (w *world) entered(n *node) {
	f := &w.facts
	if !n.correct() {
		return
	}
	if !f.eras.ended.Extends(n.disk.ended) {
		if !n.disk.ended.Extends(f.eras.ended) {
			w.fail(Safety, "one end of an era", "node %d is in an era after block %s, others after %s", n.id, n.disk.ended.Last(), f.eras.ended.Last())
		}
		f.eras.ended = n.disk.ended
	}
	if last := n.disk.ended.Last(); last.Height > uint64(len(f.log)) || f.log[last.Height-1].hash != last.Hash {
		w.fail(Safety, "one end of an era", "node %d goes on after block %s, which is not in the log", n.id, last)
	}
}

// spoke checks that correct nodes speak in an epoch only in one era.
func (w *world) spoke(n *node, epoch uint64) {
	now := n.disk.ended.Era()
	if before, known := w.facts.eras.spoken[epoch]; known && before != now {
		w.fail(Safety, "an epoch has one era", "node %d votes on block %d in era %d, others in era %d", n.id, epoch, now, before)
	}
	w.facts.eras.spoken[epoch] = now
}

// validNext checks what a new block says about the next era.
func (w *world) validNext(h ledger.BlockHeader) {
	if !h.Next.IsZero() && !slices.ContainsFunc(w.eras[h.Era-1].next, func(e *era) bool { return e.name == h.Next }) {
		w.fail(Safety, "validity of the next era", "block %d names era %s, and no correct node wants it", h.Epoch, h.Next.Short())
	}
}

// changed checks that all changes have come to their end.
func (w *world) changed() {
	for _, n := range w.nodes {
		if n.correct() && n.stays() && int(n.disk.ended.Era()) != w.plan.eras {
			w.fail(Liveness, "eras end", "node %d is idle in era %d of %d, at block %d", n.id, n.disk.ended.Era(), w.plan.eras, n.disk.height())
		}
	}
}

// behind lets a node that has a link to a peer in a later era go there, and reports whether there is
// such a difference. The two cannot work together before that.
func (w *world) behind(a, b bft.ID) bool {
	late, early := w.nodes[a], w.nodes[b]
	if len(late.disk.ended) == len(early.disk.ended) {
		return false
	}
	if len(late.disk.ended) > len(early.disk.ended) {
		late, early = early, late
	}
	if early.r != nil && (late.r != nil || late.outside()) {
		w.later(late, event{kind: evOver, ref: int32(early.id)})
	}
	return true
}
