package follow

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"abad/bft"
	"abad/internal/logsync"
)

// corroborate checks the new blocks of a range that come before height values. Neither their certificates nor their
// batches can show that their lists of batches are true (see [logsync.Block]). So f+1 peers must give the same, or all.
func (f *Follower) corroborate(ctx context.Context, r *logsync.Range, values uint64) (lie error) {
	blocks := slices.DeleteFunc(slices.Clone(r.Blocks), func(b logsync.Block) bool { return b.Height() <= f.store.Height() || b.Height() >= values })
	enough := min(f.conf.Quorum.Amplify(), len(f.peers))
	if len(blocks) == 0 {
		return nil
	}
	said, digest := logsync.Tally{}, bft.Sum(blocks[len(blocks)-1].Encode()) // a peer counts if it gives all blocks up to this one
	if said.Add(r.Peer, digest) >= enough {
		return nil
	}
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithTimeoutCause(ctx, f.source.patience, logsync.ErrSlow)
	defer cancel()
	type answer struct {
		peer bft.ID
		err  error
	}
	answers := make(chan answer, len(f.peers))
	for _, peer := range f.peers {
		if peer != r.Peer {
			asking.Go(func() { answers <- answer{peer, f.compare(ctx, peer, blocks)} })
		}
	}
	for range len(f.peers) - 1 {
		if a := <-answers; a.err != nil {
			lie = a.err
		} else if said.Add(a.peer, digest) >= enough {
			return nil
		}
	}
	return fmt.Errorf("too few nodes confirm its blocks from %d on, whose values are pruned: %w", blocks[0].Height(), errors.Join(lie, context.Cause(ctx)))
}

// compare returns nil if a peer gives these blocks.
func (f *Follower) compare(ctx context.Context, peer bft.ID, blocks []logsync.Block) (err error) {
	for len(blocks) > 0 && err == nil {
		err = copies{&f.conf, f.view}.offer(ctx, peer, logsync.Request{From: blocks[0].Height(), Values: logsync.NoValues}, func(o logsync.Offer) error {
			for _, other := range o.Blocks[:min(len(o.Blocks), len(blocks))] {
				if !bytes.Equal(other.Block, blocks[0].Encode()) {
					return fmt.Errorf("%s has another block %d", f.conf.Peers[peer].Name, blocks[0].Height())
				}
				blocks = blocks[1:]
			}
			return nil
		})
	}
	return err
}
