package sim

import (
	"slices"

	"abad/bft"
	"abad/internal/replica"
	"abad/ledger"
)

// crash stops a node between two instructions. If it was writing, some of the data may
// have reached the disk: blocks and journal entries in their order, up to some point. Often
// that is right after a block.
func (n *node) crash() {
	n.halt()
	n.unplug()
}

// blackout crashes all correct nodes at the same event, and lets them restart one by one.
func (w *world) blackout(longest int) {
	var up []*node // the others come back when their own time has come
	for _, n := range w.nodes {
		if n.correct() && n.r != nil {
			up = append(up, n)
			n.halt()
		}
	}
	for _, n := range up {
		n.unplug()
		w.stats.Crashes++
		w.faults.ends = append(w.faults.ends, disturbance{step: w.step + 1 + w.dice.below(longest), node: int(n.id), peer: int(n.id)})
	}
}

func (n *node) halt() {
	if n.r == nil {
		return
	}
	if n.writing {
		out := n.ready()
		blocks, entries := len(out.Blocks), len(out.Journal)
		wrote := n.w.dice.below(blocks + entries + 1)
		if blocks > 0 && n.w.dice.flip() {
			wrote = out.Blocks[blocks-1].After + blocks
		}
		n.disk.recall(out.Past)
		n.committed(n.disk.persist(out.Blocks, out.Journal, wrote))
		if wrote == blocks+entries && n.w.dice.flip() {
			n.disk.votes = append(n.disk.votes, out.Votes...)
		}
	}
	n.r, n.m, n.certs, n.open = nil, nil, nil, nil
	n.life++
	n.writing, n.waking, n.following, n.begun, n.decided, n.leaving = false, false, false, false, false, false
	n.resting, n.sealing, n.host.reading = false, false, false
	n.inbox, n.spoken, n.wants = nil, nil, bft.Hash{}
	n.out.clear()
	n.w.remark("node %d crashes with %d blocks on disk", n.id, n.disk.height())
}

// unplug ends the links of a node that has crashed.
func (n *node) unplug() {
	for id := range n.peers {
		n.w.disconnect(n.id, bft.ID(id))
	}
}

// restart builds the node again from its disk, as the driver does: blocks, batches,
// journal, and the messages that follow from the journal.
func (n *node) restart() {
	if n.r != nil || n.outside() || n.left {
		return
	}
	n.w.remark("node %d restarts with %d blocks and %d journal entries", n.id, n.disk.height(), len(n.disk.journal))
	n.newReplica()
	n.restoreBlocks()
	n.told, n.compared = 0, 0
	n.tellTime()
	for _, number := range n.disk.pending() {
		b := &n.w.batches[number]
		n.input(ledger.Hold{Digest: b.digest, Author: n.author(number), Values: b.values})
	}
	n.restoreQuestions()
	n.replay()
	n.out.released = n.disk.certified
	n.takePart()
	for id := range n.peers {
		n.w.connect(n.id, bft.ID(id))
	}
}

func (n *node) resume() {
	n.w.inside = n
	err := n.r.Resume(n.now())
	n.w.inside = nil
	n.sound(err, "resume")
}

func (n *node) restoreBlocks() {
	height := n.disk.height()
	if height > 0 {
		n.m.Began(n.disk.blocks[0].Block.Header.Time)
	}
	for h := n.m.RestoreFrom(height); h <= height; h++ {
		c := n.disk.blocks[h-1]
		n.sound(n.r.Restore(c.Block, slices.Concat(c.Values, c.Carried), h <= n.disk.certified), "restoring block %d", h)
	}
	n.disk.certified = max(n.disk.certified, n.m.CertifiedHeight()) // the end of an era proves its blocks
	n.w.sameState(n)
}

// replay repeats the calls in the journal, epoch by epoch.
func (n *node) replay() {
	slices.SortStableFunc(n.disk.journal, func(a, b replica.Record) int { return int(int64(a.Epoch - b.Epoch)) })
	for _, j := range n.disk.journal {
		entry := j.Entry
		entry.Set = slices.Clone(entry.Set) // the ledger keeps what it gets
		if n.w.plan.distrust {
			var err error
			if entry, err = ledger.DecodeEntry(n.era().quorum, entry.Encode()); err != nil {
				n.w.fail(Safety, "a node's own log", "node %d: journal of epoch %d: %v", n.id, j.Epoch, err)
				return
			}
		}
		n.w.inside = n
		err := n.r.Replay(n.now(), j.Epoch, entry)
		n.w.inside = nil
		n.sound(err, "replay of epoch %d", j.Epoch)
	}
}
