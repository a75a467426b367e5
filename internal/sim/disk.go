package sim

import (
	"slices"

	"abad/batch"
	"abad/bft"
	"abad/internal/protocol/chain"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/handover"
	"abad/internal/protocol/outcome"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// disk is what a node has synced, so it survives a crash. A batch is on disk before the
// ledger hears of it.
type disk struct {
	blocks    []ledger.Committed
	certs     []ledger.Certificate // per block; empty if there is none yet
	certified uint64               // the last block with a certificate, which also proves the blocks before it
	journal   []replica.Record

	beacons map[uint64]bool // those that the node has got apart from certificates

	openings map[batch.Name]bool // of sealed values

	ended   bft.Ended        // the eras before the one in which the node is
	numbers map[bft.Hash]int // the same map as the world's
	batches []chain.Presence // by number
	pruned  uint64           // the last block whose batches are deleted

	past    replica.Past
	results []decision.Result
	votes   []decision.Entry // the journal of the one-shot decisions

	stances  map[string]handover.Stance // never changed, once stored
	outcomes []outcome.Outcome          // from the log
	book     []byte                     // of agreements
	read     uint64                     // the last block whose outcomes these are
}

func (d *disk) height() uint64 { return uint64(len(d.blocks)) }

// recall writes the node's past if it has changed.
func (d *disk) recall(p *replica.Past) {
	if p != nil {
		d.past = *p
	}
}

// persist writes blocks and journal entries in their order. It stops after this many of
// them, and returns the blocks that are on disk.
func (d *disk) persist(out *replica.Ready, most int) []replica.Block {
	for i := 0; ; i++ {
		entries := out.Before(i)
		d.journal = append(d.journal, entries[:min(most, len(entries))]...)
		if most -= len(entries) + 1; most < 0 || i == len(out.Blocks) {
			return out.Blocks[:i]
		}
		d.blocks = append(d.blocks, out.Blocks[i].Committed)
		d.certs = append(d.certs, ledger.Certificate{})
		for _, b := range out.Blocks[i].Block.Batches {
			d.batch(d.numbers[b.Digest]).Taken = true
		}
	}
}

func (d *disk) certify(c ledger.Certified) {
	d.certs[c.Epoch-1] = c.Certificate
	d.certified = max(d.certified, c.Epoch)
}

// trim deletes the journal of certified epochs.
func (d *disk) trim() {
	d.journal = slices.DeleteFunc(d.journal, func(r replica.Record) bool { return r.Epoch <= d.certified })
}

func (d *disk) batch(number int) *chain.Presence {
	for len(d.batches) <= number {
		d.batches = append(d.batches, chain.Presence{})
	}
	return &d.batches[number]
}

func (d *disk) holds(number int) bool { return d.batch(number).Stored }

// put stores a batch and reports whether it is new.
func (d *disk) put(number int) bool {
	b := d.batch(number)
	if !b.Wanted() {
		return false
	}
	b.Stored = true
	return true
}

func pending(b chain.Presence) bool { return b.Stored && !b.Taken }

// pending returns the stored batches that are in no block on this disk.
func (d *disk) pending() (numbers []int) {
	for number, b := range d.batches {
		if pending(b) {
			numbers = append(numbers, number)
		}
	}
	return numbers
}

// prune deletes the batches of old blocks for which all correct nodes have a
// certificate. The claims of faulty nodes delay nothing.
func (n *node) prune() {
	if n.w.plan.retain == 0 || n.disk.certified <= n.w.plan.retain {
		return
	}
	until := n.disk.certified - n.w.plan.retain
	for id := range n.peers {
		if id != int(n.id) && n.place(bft.ID(id)) >= 0 && n.w.nodes[id].correct() {
			until = min(until, n.peers[id].at.certified)
		}
	}
	for ; n.disk.pruned < until; n.disk.pruned++ {
		for _, t := range n.disk.blocks[n.disk.pruned].Block.Batches {
			n.disk.batch(n.disk.numbers[t.Digest]).Stored = false
		}
	}
}
