package catchup

import (
	"bytes"
	"context"
	"fmt"

	"abad/bft"
	"abad/internal/logstore"
	"abad/internal/logsync"
	"abad/internal/node/peers"
	"abad/ledger"
)

// The old blocks of a restored backup must be checked even if fewer than f+1 peers retain their headers, see [ErrScarce].

// TraceHash returns the hash of an old block. It follows the chain down from a block that f+1 peers have, so one copy of each
// header is enough. The errors are those of [Syncer.Confirmed].
func (c *Syncer) TraceHash(ctx context.Context, height uint64, progress func(at uint64)) (bft.Hash, error) {
	at := max(c.positions.Credible().Certified, height)
	top, err := c.Confirmed(ctx, at, at)
	if err != nil {
		return bft.Hash{}, err
	}
	hash := top[0].Hash()
	for at > height {
		progress(at)
		r := peers.OlderRequest{First: height + 1, Last: at}
		answers := c.askOlder(ctx, r, func(_ olderAnswers, list []logsync.RawBlock) bool {
			size := 0
			for _, raw := range list {
				if b, err := ledger.DecodeBlock(raw.Block); err == nil && at > height && b.Hash() == hash {
					at, hash, size = at-1, b.Header.Previous, size+len(raw.Block)
				}
			}
			return fullAnswer(r, int(r.Last-at), size)
		})
		if at == r.Last {
			return bft.Hash{}, answers.failure(c.peers.Quorum, at)
		}
	}
	return hash, nil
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
