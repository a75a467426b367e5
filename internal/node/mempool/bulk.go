package mempool

import (
	"context"
	"errors"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/node/peers"
	"abad/ledger"
)

// A faulty proposer can keep its batches from one node, and list far more of them than that node can pull one by one over a long
// link. If it does not vote, every block waits for that node. So batches that would have to wait for a pull are also requested in bulk.
// They stay in their queue, so nothing depends on that request, which release 0.4.0 refuses.

// lookupCost is the processor time that one digest of a bulk request costs its server.
const lookupCost = 5 * time.Microsecond

var errIncomplete = errors.New("some batches are missing from the response")

// runBulk makes the bulk requests for one proposer, one at a time.
func (f *fetcher) runBulk(ctx context.Context, proposer bft.ID) {
	// The request has the timeouts of a batch that a block needs. It goes to the proposer last.
	timing := want{Want: ledger.Want{Proposer: (proposer + 1) % bft.ID(len(f.queues)), Decided: true}}
	ask := func(ctx context.Context, peer bft.ID, _ want, progress func()) error {
		return f.askInBulk(ctx, peer, f.surplus(proposer), progress)
	}
	for ctx.Err() == nil {
		switch {
		case len(f.surplus(proposer)) == 0:
			select {
			case <-ctx.Done():
			case <-f.queues[proposer].crowded:
			}
		case !f.pullWith(ctx, timing, ask): // the batches may not exist
			_ = pace.Sleep(ctx, pullPause)
		}
	}
}

// surplus returns the batches of a proposer's next bulk request.
func (f *fetcher) surplus(proposer bft.ID) (wants []want) {
	optional := !f.intake.pullsTooMuch(proposer) && f.intake.budget.admits(account{proposer, true})
	seen := map[bft.Hash]bool{}
	for _, w := range f.heldUp(proposer) {
		if (w.Decided || optional) && !seen[w.Digest] && !f.intake.has(w.Digest) && !f.isArriving(w) {
			seen[w.Digest] = true
			if wants = append(wants, w); len(wants) == peers.MaxBatches {
				break
			}
		}
	}
	return wants
}

// heldUp returns the batches of open epochs that are due, but too far back in a proposer's queue to be pulled next. Unless
// a block needs them, a single pull must have shown lately that the proposer's batches exist.
func (f *fetcher) heldUp(proposer bft.ID) (wants []want) {
	now, height := time.Now(), f.height()
	f.mu.Lock()
	defer f.mu.Unlock()
	q := &f.queues[proposer]
	exist := now.Sub(q.lastAsked) <= noGraceFor
	for i, w := range q.list {
		if i >= pullsPerProposer && w.Epoch > height && !now.Before(w.due) && (w.Decided || exist) {
			wants = append(wants, w)
		}
	}
	return wants
}

// askInBulk requests batches from a peer and takes them in. It fails if the peer has left some out though it had room for them.
func (f *fetcher) askInBulk(ctx context.Context, peer bft.ID, wants []want, progress func()) error {
	if len(wants) == 0 {
		return nil
	}
	var digests []bft.Hash
	for _, w := range wants {
		digests = append(digests, w.Digest)
	}
	batches, err := peers.AskBatches.Fetch(ctx, f.puller.via, peer, digests, peers.AskBatches.Limit, progress)
	if err != nil {
		return err
	}
	missing, size := len(wants), 0
	for i, data := range batches[:min(len(batches), len(wants))] {
		if len(data) == 0 {
			continue
		}
		if w := wants[i]; !f.needsNoPull(ctx, w) {
			if err := f.intake.accept(ctx, account{w.Proposer, true}, w.Digest, data, w.Decided); err != nil {
				return err
			}
		}
		missing, size = missing-1, size+len(data)
	}
	if missing > 0 && size < peers.BatchesSize/2 {
		return errIncomplete
	}
	return nil
}

// serveBulk answers [peers.AskBatches].
func (p *Pool) serveBulk(_ context.Context, from bft.ID, digests []bft.Hash) ([][]byte, error) {
	digests = digests[:min(len(digests), peers.MaxBatches)]
	batches, room, skipped := make([][]byte, len(digests)), peers.BatchesSize, 0
	for i, d := range digests {
		size, err := p.conf.Store.BatchSize(d) // it may have to read the batch
		if err != nil || size > room {
			if skipped += size; skipped > batch.MaxSize {
				break
			}
			continue
		}
		if data, err := p.conf.Store.Batch(d); err == nil && len(data) <= room {
			p.batcher.markGiven(d, from)
			batches[i], room = data, room-len(data)
		}
	}
	p.peers.Charge(from, time.Duration(len(digests))*lookupCost+time.Duration(skipped)*time.Nanosecond)
	return batches, nil
}
