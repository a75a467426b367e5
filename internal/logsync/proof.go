package logsync

import (
	"context"
	"errors"
	"fmt"
	"time"

	"abad/bft"
	"abad/internal/logstore"
	"abad/ledger"
)

// Block is a block whose header is in the log of the cluster. That does not prove [ledger.Taken].Total, and a liar can pass
// any leaf off as the digest of a batch. Only the batches show that, or the word of f+1 peers.
type Block struct {
	*ledger.Block
	Certificate ledger.Certificate // zero: a later block's certificate proves it
}

// Height is the place of the block in the log.
func (b Block) Height() uint64 { return b.Header.Epoch }

// Decode decodes a peer's block, and checks that the log can have it at this height. The error is [ledger.ErrEra] if it
// is of another era than that of rules.
func Decode(rules ledger.Config, height uint64, record []byte) (*ledger.Block, error) {
	block, err := ledger.DecodeBlock(record)
	if err != nil {
		return nil, err
	}
	if block.Header.Epoch != height {
		return nil, fmt.Errorf("received block %d, expected block %d", block.Header.Epoch, height)
	}
	for _, t := range block.Batches { // with such a list any block would pass for a [ledger.Block.Unproved] one
		if len(t.Skip) > 0 && t.Kept() == int(t.Total) {
			return nil, fmt.Errorf("%w: the skip list of batch %s is empty", ledger.ErrBlock, t.Digest.Short())
		}
	}
	return block, rules.Check(block.Header)
}

// Verify decodes the blocks of an offer, and checks that they are those from a height on and that the last one is
// proved. There must be at least one. The error is [ledger.ErrEra] if they are of other eras than those of rules.
func Verify(rules ledger.Config, keys logstore.Keys, from uint64, raw []RawBlock) ([]Block, error) {
	return (&verifier{keys: keys}).verify(rules, from, raw)
}

func (v *verifier) verify(rules ledger.Config, from uint64, raw []RawBlock) ([]Block, error) {
	if len(raw) > maxOfferBlocks {
		return nil, fmt.Errorf("answer with %d blocks", len(raw))
	}
	blocks := make([]Block, len(raw))
	unproved := 0
	for i, r := range raw {
		block, err := Decode(rules, from+uint64(i), r.Block)
		if err != nil {
			return nil, err
		}
		if i > 0 && block.Header.Previous != blocks[i-1].Hash() {
			return nil, fmt.Errorf("block %d does not follow the one before it", block.Header.Epoch)
		}
		if _, known := rules.Ended.At(block.Header.Epoch); known || !r.Certificate.IsZero() {
			unproved = 0
		} else if unproved++; unproved > ledger.MaxUncertified { // whoever took them could not offer them in turn
			return nil, fmt.Errorf("%d blocks in a row without a certificate", unproved)
		}
		blocks[i] = Block{block, r.Certificate}
	}
	if unproved > 0 {
		return nil, fmt.Errorf("answer with %d blocks, and nothing that proves the last one", len(raw))
	}
	return blocks, v.certificates(blocks)
}

// Confirm makes sure that a block of an earlier key is in the log. Its certificate does not prove it any
// more: former members may have kept their shares of that key, or lost them to a thief. So the present key
// has to sign it, or the peer's blocks have to lead from it to the end of its era, whose hash is known. That takes
// longer, but one correct peer with the old blocks is enough.
func (c *Copier) Confirm(ctx context.Context, peer bft.ID, b Block) error {
	keys := c.conf.Keys
	if _, known := c.conf.Rules.Ended.At(b.Height()); known || keys.Of(b.Height()) == keys.Present {
		return nil
	}
	c.mu.Lock()
	known, patience := c.chain.has(b), c.chainTime
	c.mu.Unlock()
	if known {
		return nil
	}
	few := c.conf.Source.Signed(ctx, b.Height(), b.Hash())
	if few == nil {
		return nil
	}
	ctx, cancel := context.WithTimeoutCause(ctx, patience, ErrSlow)
	defer cancel()
	found, err := c.askChain(ctx, peer, b)
	c.mu.Lock()
	defer c.mu.Unlock()
	if err != nil {
		c.chainSlow = c.chainSlow || errors.Is(context.Cause(ctx), ErrSlow)
		return fmt.Errorf("block %d of an earlier key: %w", b.Height(), errors.Join(few, err))
	}
	c.chain = found
	return nil
}

const (
	// maxChain is how many hashes a copier keeps: 8 MiB.
	maxChain = 1 << 18
	// firstChainTime is how long a peer has at first to lead to the end of an era. A faulty one could send one
	// block after the other for years.
	firstChainTime = 10 * time.Second
)

// chain has the hashes of consecutive blocks that lead to the end of their era.
type chain struct {
	from   uint64 // the height of the first one
	hashes []bft.Hash
}

func (c chain) has(b Block) bool {
	return b.Height() >= c.from && b.Height()-c.from < uint64(len(c.hashes)) && c.hashes[b.Height()-c.from] == b.Hash()
}

// askChain reads the log of a peer from a block to the end of its era.
func (c *Copier) askChain(ctx context.Context, peer bft.ID, b Block) (chain, error) {
	found, previous := chain{b.Height(), []bft.Hash{b.Hash()}}, b.Hash()
	for height := b.Height() + 1; ; {
		o, err := c.conf.Source.Offer(ctx, peer, Request{From: height, Values: NoValues})
		if o.Stream != nil {
			o.Stream.Close()
		}
		if err != nil {
			return chain{}, err
		}
		if len(o.Blocks) == 0 {
			return chain{}, fmt.Errorf("it does not have block %d", height)
		}
		blocks, err := c.verifier.verify(c.conf.Rules, height, o.Blocks)
		if err != nil {
			return chain{}, err
		}
		if blocks[0].Header.Previous != previous {
			return chain{}, fmt.Errorf("block %d does not follow", height)
		}
		for _, b := range blocks {
			previous = b.Hash()
			if len(found.hashes) < maxChain {
				found.hashes = append(found.hashes, previous)
			}
			if _, end := c.conf.Rules.Ended.At(b.Height()); end { // Verify has compared the hash
				return found, nil
			}
		}
		height += uint64(len(blocks))
	}
}

// extendChainTime doubles the time for a chain, if that was too short. All peers have had their turn.
func (c *Copier) extendChainTime() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.chainSlow {
		c.chainTime, c.chainSlow = 2*c.chainTime, false
	}
}
