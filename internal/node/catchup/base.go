package catchup

import (
	"context"
	"fmt"
	"slices"

	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/ledger"
	"abad/store"
)

// The base of a snapshot is the blocks that a start reads: the landmarks, and the headers that the ledger remembers.

// Landmarks returns the blocks up to a height that every store has, in ascending order: a start checks them.
func (c *Syncer) Landmarks(height uint64) []uint64 {
	heights := []uint64{1}
	for _, end := range c.conf.Keys.Ended {
		heights = append(heights, end.Height)
	}
	slices.Sort(heights)
	return slices.DeleteFunc(slices.Compact(heights), func(h uint64) bool { return h == 0 || h > height })
}

// FetchBase gets what the store lacks of the base of a snapshot, and a certificate for its last block. It changes nothing. Instead
// it gives keep the groups of blocks for [Syncer.StoreBase], in their order.
func (c *Syncer) FetchBase(ctx context.Context, first, last uint64, keep func([]logsync.RawBlock) error) error {
	height := c.store.Height()
	for _, h := range append(c.Landmarks(last-1), last) {
		if h < height || h == height && h <= c.store.Certified() {
			continue
		}
		blocks, err := c.Confirmed(ctx, h, h)
		if _, known := c.conf.Keys.Ended.At(h); err == nil && blocks[0].Certificate.IsZero() && h == last && !known {
			blocks[0].Certificate, err = c.conf.Signer.Gather(ctx, h, blocks[0].Hash())
		}
		if err != nil {
			return err
		}
		if err := keep(rawBlocks(blocks)); err != nil {
			return err
		}
	}
	if c.store.FirstBlock() <= first {
		first = max(first, height+1)
	}
	return c.eachConfirmed(ctx, first, last-1, func(blocks []logsync.Block) error { return keep(rawBlocks(blocks)) })
}

func rawBlocks(blocks []logsync.Block) (raw []logsync.RawBlock) {
	for _, b := range blocks {
		raw = append(raw, logsync.RawBlock{Block: b.Encode(), Certificate: b.Certificate})
	}
	return raw
}

// StoreBase adds a group of blocks to the log of a halted node, without their values. It can be repeated.
func (c *Syncer) StoreBase(group []logsync.RawBlock) error {
	var blocks []logsync.Block
	for _, raw := range group {
		b, err := ledger.DecodeBlock(raw.Block)
		if err != nil {
			return err
		}
		blocks = append(blocks, logsync.Block{Block: b, Certificate: raw.Certificate})
	}
	top := blocks[0]
	if top.Height() > c.store.Height() {
		if err := c.commitAfterGap(top.Block); err != nil {
			return err
		}
	} else if hash, err := logstore.HashAt(c.store, top.Height()); err == nil && hash != top.Hash() {
		return fmt.Errorf("%w: they have another block %d", ErrFork, top.Height())
	}
	return c.storeHeaders(blocks)
}

func (c *Syncer) commitAfterGap(b *ledger.Block) error {
	if err := c.checkFollows(b); err != nil {
		return err
	}
	if err := logstore.SkipValues(c.store, c.store.Height()+1, b.Header.Epoch); err != nil {
		return err
	}
	return c.store.Commit([]store.Block{{Height: b.Header.Epoch, Record: b.Encode(), Taken: logstore.Digests(b), AfterGap: true}}, nil)
}
