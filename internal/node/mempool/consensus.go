package mempool

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// The driver calls what is in this file, on its goroutine.

// Pack closes the open batch, if there is one, and sends it off. some is false unless a header may list it now.
func (p *Pool) Pack() (b QueuedBatch, some bool, err error) {
	own := p.batcher.takeOpen()
	if own == nil {
		return b, false, nil
	}
	return p.launch(own)
}

// MaxSmall is the size up to which a batch travels in a frame, with the header that lists it. A
// larger batch gets a stream of its own, so that it does not delay votes. For small ones a stream
// costs more than the bytes.
const MaxSmall = 8 << 10

// Receive takes in a small batch from a frame, and reports whether it is news. It never waits: if the author has too much
// that is in no block, the batch is dropped, and pulled when a header lists it.
func (p *Pool) Receive(from bft.ID, data []byte) (b QueuedBatch, news bool) {
	if len(data) > MaxSmall {
		p.peers.Faults.Record(bft.Fault{Peer: from, Why: fmt.Errorf("%w: %d bytes in a frame", batch.ErrMalformed, len(data))})
		return b, false
	}
	if p.intake.full(from) {
		return b, false
	}
	digest := batch.Digest(data)
	if p.intake.has(digest) {
		return b, false
	}
	names, err := batch.Check(data)
	if err != nil {
		p.peers.Faults.Record(bft.Fault{Peer: from, Why: err})
		return b, false
	}
	b, err = p.intake.enqueue(account{id: from}, digest, bytes.Clone(data), names, false) // the frame's buffer is reused
	return b, err == nil
}

// LinkUp offers the own batches to a peer that has a new link.
func (p *Pool) LinkUp(peer bft.ID) {
	p.restored = slices.DeleteFunc(p.restored, func(digest bft.Hash) bool { return !p.intake.isPending(digest) })
	var only bft.IDSet
	only.Add(peer)
	for _, digest := range slices.Concat(p.restored, p.batcher.resetGiven(peer)) {
		p.tracker.offerTo(only, digest)
	}
}

// StartJobs starts the pulls and pushes that the replica wants. rest is the usual time between two epochs.
func (p *Pool) StartJobs(r *replica.Ready, rest time.Duration) {
	for _, want := range r.Fetch {
		p.fetcher.want(want)
	}
	if len(r.Listed) > 0 {
		p.intake.listed(r.Listed)
	}
	for _, digest := range r.Offer {
		p.tracker.offer(digest)
	}
	p.batcher.epochOpens(r.Opens, rest)
}

// Committed drops batches that the blocks up to a height have taken. fetched says that this node has seen no header with them.
func (p *Pool) Committed(height uint64, digests []bft.Hash, fetched bool) {
	p.intake.committed(height, digests, fetched)
}

// AdaptTimeouts says how long an epoch, and the headers of n-f nodes, usually take.
func (p *Pool) AdaptTimeouts(epoch, headers time.Duration) { p.fetcher.adaptTimeouts(epoch, headers) }

// SetExpiry refuses from now on what the log no longer takes.
func (p *Pool) SetExpiry(log *ledger.Machine) {
	if before := p.batcher.expiry.Swap(expiryOf(log)); before != nil && before.newer.Crowded {
		pace.Wake(p.batcher.wake)
	}
}

// GiveReceipts resolves the tickets of the own batches in durable blocks.
//
// If a block has left out this node's header, it also pushes the node's small batches. Their frames go only to peers
// that still need the epoch, so if this node was behind, nobody has them.
func (p *Pool) GiveReceipts(blocks []replica.Block, log *ledger.Machine) {
	if len(blocks) == 0 {
		return
	}
	leftOut := slices.ContainsFunc(blocks, func(b replica.Block) bool { return !slices.Contains(b.Block.Header.Accepted, p.peers.Self) })
	p.batcher.leftOut.Store(leftOut)
	if p.receipts.give(blocks, log); leftOut {
		for _, digest := range p.batcher.onlyFramed() {
			p.tracker.offer(digest)
		}
	}
}
