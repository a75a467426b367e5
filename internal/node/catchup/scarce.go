package catchup

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/node/peers"
	"abad/ledger"
)

// Some old blocks matter even if fewer than f+1 peers retain their headers (see [ErrScarce]): those of a restored backup, and those
// that may have a value which the node had accepted.

// trace follows the chain of hashes down from a block, so one copy of each header is enough. It visits some of the blocks after a height,
// and returns the next one to visit. The errors are those of [Syncer.Confirmed].
func (c *Syncer) trace(ctx context.Context, from bft.Tip, after uint64, visit func(*ledger.Block)) (next bft.Tip, err error) {
	r, next, size := peers.OlderRequest{First: after + 1, Last: from.Height}, from, 0
	full := func() bool { return fullAnswer(r, int(from.Height-next.Height), size) }
	answers := c.askOlder(ctx, r, func(_ olderAnswers, list []logsync.RawBlock) bool {
		for _, raw := range list {
			if b, err := ledger.DecodeBlock(raw.Block); err == nil && !full() && b.Hash() == next.Hash {
				visit(b)
				next, size = bft.Tip{Height: next.Height - 1, Hash: b.Header.Previous}, size+len(raw.Block)
			}
		}
		return full()
	})
	if next == from || !full() && answers.dropped(c.peers.Quorum) { // or a faulty peer could give one header at a time
		return next, answers.failure(c.peers.Quorum, next.Height)
	}
	return next, nil
}

// TraceHash returns the hash of an old block. The errors are those of [Syncer.Confirmed].
func (c *Syncer) TraceHash(ctx context.Context, height uint64, progress func(at uint64)) (bft.Hash, error) {
	at := bft.Tip{Height: max(c.positions.Credible().Certified, height)}
	top, err := c.Confirmed(ctx, at.Height, at.Height)
	if err != nil {
		return bft.Hash{}, err
	}
	for at.Hash = top[0].Hash(); at.Height > height && err == nil; {
		progress(at.Height)
		at, err = c.trace(ctx, at, height, func(*ledger.Block) {})
	}
	return at.Hash, err
}

// VisitSkipped visits the blocks after a height whose headers the store lacks, as far as any peer has them. It reports whether f+1
// peers have confirmed them all. A single copy cannot invent a batch, but can hide one, see [logsync.Block].
func (c *Syncer) VisitSkipped(ctx context.Context, after uint64, visit func(*ledger.Block)) (all bool, err error) {
	first, err := logstore.ReadBlock(c.store, c.store.FirstBlock())
	for ; err != nil; first, err = logstore.ReadBlock(c.store, c.store.FirstBlock()) { // it was pruned meanwhile, or awaits its repair
		if c.conf.Hopeless(err) {
			return false, nil
		}
		if err := pace.Sleep(ctx, backfillRest); err != nil {
			return false, err
		}
	}
	all = true
	for at := (bft.Tip{Height: first.Header.Epoch - 1, Hash: first.Header.Previous}); at.Height > after; {
		blocks, err := c.Confirmed(ctx, after+1, at.Height)
		for _, b := range blocks {
			visit(b.Block)
			at = bft.Tip{Height: b.Height() - 1, Hash: b.Header.Previous}
		}
		if unavailable(err) {
			all = false
			at, err = c.trace(ctx, at, after, visit)
		}
		if errors.Is(err, ErrDropped) {
			return false, ctx.Err()
		}
		if err := pace.Sleep(ctx, backfillRest); err != nil {
			return false, err
		}
	}
	return all, nil
}

// CompareLists compares the lists of batches in stored blocks with those of the peers, from one block down. A block passes if f+1
// peers have the same list or none: then a correct one confirms it, or has pruned the header. It returns how many blocks have
// passed. The error is [ErrFork] if f+1 peers have another list.
func (c *Syncer) CompareLists(ctx context.Context, last uint64) (passed uint64, err error) {
	r, enough := peers.OlderRequest{First: 1, Last: last}, c.peers.Quorum.Amplify()
	var own [][]byte
	for h, size := last, 0; c.store.HasBlock(h) && !fullAnswer(r, len(own), size); h-- {
		b, err := logstore.ReadBlock(c.store, h)
		if err != nil {
			break // the caller finds that when it gets there
		}
		record := b.Encode()
		own, size = append(own, record), size+len(record)
	}
	same := func(answers olderAnswers, i int) int {
		return countAt(answers, i, func(b logsync.RawBlock) bool { return bytes.Equal(b.Block, own[i]) })
	}
	// leading counts the first blocks that so many peers give alike.
	leading := func(answers olderAnswers, peers int) (count int) {
		for count < len(own) && same(answers, count) >= peers {
			count++
		}
		return count
	}
	answers := c.askOlder(ctx, r, func(answers olderAnswers, _ []logsync.RawBlock) bool {
		return leading(answers, enough) == len(own) || answers.dropped(c.peers.Quorum)
	})
	without := answers.without()
	switch count := leading(answers, enough-without); {
	case len(own) > 0 && len(answers)-without-same(answers, 0) >= enough:
		return 0, fmt.Errorf("%w: block %d lists other batches than that of the peers", ErrFork, last)
	case leading(answers, enough) > 0:
		return uint64(leading(answers, enough)), nil
	case without >= enough: // so they have no earlier headers either
		return last, nil
	case count > 0:
		return uint64(count), nil
	}
	return 0, answers.failure(c.peers.Quorum, last)
}
