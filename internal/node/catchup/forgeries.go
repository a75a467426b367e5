package catchup

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logsync"
	"abad/internal/node/peers"
	"abad/ledger"
)

// A certificate does not prove all that a block says of its batches (see logsync.Block). Where the batches cannot
// tell, f+1 peers do.

// forgerPause is how long a peer is not asked for blocks after a forged one. Its offer has ended the requests to the others,
// so this is longer than a full offer may take on a slow link.
const forgerPause = 10 * time.Minute

// misfit is the error for a block whose batches are not to be had, or are not as it says.
type misfit struct {
	block *ledger.Block
	error
}

func (m misfit) Unwrap() error { return m.error }

// shunForger leaves a peer alone if an error is a [misfit], and the others have another block.
func (c *Syncer) shunForger(ctx context.Context, from bft.ID, err error) {
	m, is := errors.AsType[misfit](err)
	if !is {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, c.peers.Patience())
	defer cancel()
	if right, err := c.corroborate(ctx, from, m.block); err == nil && !bytes.Equal(right.Encode(), m.block.Encode()) {
		c.log.Warn("a peer offered a forged block", "peer", from, "block", right.Header.Epoch)
		c.Copier.Peers.Shun(from, forgerPause)
	}
}

// FetchAhead gets the next blocks that a peer can prove, without their payload, and returns their number. It passes those
// with a wanted batch to use, as f+1 peers have them: the index of a value depends on how many the other batches have.
func (c *Syncer) FetchAhead(ctx context.Context, from uint64, wanted func(bft.Hash) bool, use func(*ledger.Block)) int {
	if len(c.positions.Proving(from)) == 0 {
		return 0
	}
	ctx, cancel := pace.WithTimeout(ctx, peers.AskTimeout, c.peers.Trip)
	defer cancel()
	s := c.AskRange(ctx, logsync.Request{From: from, Values: logsync.NoValues})
	if s == nil {
		return 0
	}
	var asking errgroup.Group
	asking.SetLimit(MaxPulls)
	for _, b := range s.Blocks {
		if slices.ContainsFunc(b.Batches, func(t ledger.Taken) bool { return wanted(t.Digest) }) {
			asking.Go(func() error {
				block, err := c.corroborate(ctx, s.Peer, b.Block)
				if err == nil {
					use(block)
				}
				return err
			})
		}
	}
	if asking.Wait() != nil {
		return 0
	}
	return len(s.Blocks)
}

// corroborate returns a block of one peer as f+1 peers have it.
func (c *Syncer) corroborate(ctx context.Context, from bft.ID, b *ledger.Block) (*ledger.Block, error) {
	var record []byte
	said, enough := logsync.Tally{}, false
	add := func(id bft.ID, got []byte) bool {
		record, enough = got, said.Add(id, bft.Sum(got)) >= c.peers.Quorum.Amplify()
		return enough
	}
	if add(from, b.Encode()) {
		return b, nil
	}
	err := c.peers.AskUntil(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		if id == from {
			return func() bool { return false }, nil
		}
		other, err := askBlock(ctx, c.peers, id, b.Header.Epoch)
		return func() bool { return add(id, other.Block) }, err
	})
	if !enough {
		return nil, errors.Join(errors.New("too few peers return the same block"), err)
	}
	return ledger.DecodeBlock(record)
}
