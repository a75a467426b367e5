package logsync

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/protocol/chain"
	"abad/ledger"
)

// Block is a block whose header is in the log of the cluster.
type Block = chain.Block

// Tally counts the peers that give the same bytes, by their hash. Where no certificate covers a record, f+1 equal copies prove it.
type Tally map[bft.Hash][]bft.ID

// Add records what a peer has given, and returns how many peers have given that. A peer counts once.
func (t Tally) Add(peer bft.ID, digest bft.Hash) int {
	if !slices.Contains(t[digest], peer) {
		t[digest] = append(t[digest], peer)
	}
	return len(t[digest])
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
	return chain.Verify(rules, from, raw, v.certificates)
}

// Confirm makes sure that a block of an earlier key is in the log. Its certificate does not prove it any
// more, see [chain.NeedsConfirmation]. So the present key
// has to sign it, or the peer's blocks have to lead from it to the end of its era, whose hash is known. That takes
// longer, but one correct peer with the old blocks is enough.
func (c *Copier) Confirm(ctx context.Context, peer bft.ID, b Block) error {
	keys := c.conf.Keys
	if !chain.NeedsConfirmation(c.conf.Rules.Ended, b.Height(), keys.Of(b.Height()) != keys.Present) {
		return nil
	}
	c.mu.Lock()
	known, patience := c.chain.has(b), c.chainTime
	c.mu.Unlock()
	if known || c.has(b) {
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

// confirmed returns an offer's blocks if they are in the log. Nothing confirms those after the last anchor of an archive, so the
// offer may end with that.
func (c *Copier) confirmed(ctx context.Context, peer bft.ID, blocks []Block) ([]Block, error) {
	err := c.Confirm(ctx, peer, blocks[len(blocks)-1])
	if err == nil {
		return blocks, nil
	}
	for i := range c.anchors(blocks[0].Height(), len(blocks)-1) {
		if b := blocks[i]; !b.Certificate.IsZero() && c.conf.Source.Signed(ctx, b.Height(), b.Hash()) == nil {
			return blocks[:i+1], nil
		}
	}
	return blocks, err
}

// anchors yields the indexes of the anchors among consecutive blocks, the last one first.
func (c *Copier) anchors(from uint64, count int) iter.Seq[int] {
	return func(yield func(int) bool) {
		for i := count - 1; i >= 0; i-- {
			if c.conf.Keys.IsAnchor(from+uint64(i)) && !yield(i) {
				return
			}
		}
	}
}

func (c *Copier) has(b Block) bool { return c.conf.Has != nil && c.conf.Has(b) }

const (
	// maxChain is how many hashes a copier keeps: 8 MiB.
	maxChain = 1 << 18
	// firstChainTime is how long a peer has at first to lead to the end of an era. A faulty one could send one
	// block after the other for years.
	firstChainTime = 10 * time.Second
)

// hashChain has the hashes of consecutive blocks that lead to the end of their era, or to another block that is proved.
type hashChain struct {
	from   uint64 // the height of the first one
	hashes []bft.Hash
}

func (c hashChain) has(b Block) bool {
	return b.Height() >= c.from && b.Height()-c.from < uint64(len(c.hashes)) && c.hashes[b.Height()-c.from] == b.Hash()
}

// askChain reads the log of a peer from a block to the end of its era.
func (c *Copier) askChain(ctx context.Context, peer bft.ID, b Block) (hashChain, error) {
	found, previous := hashChain{b.Height(), []bft.Hash{b.Hash()}}, b.Hash()
	for height := b.Height() + 1; ; {
		o, err := c.conf.Source.Offer(ctx, peer, Request{From: height, Values: NoValues})
		if o.Stream != nil {
			o.Stream.Close()
		}
		if _, gone := errors.AsType[Gone](err); gone || err == nil && len(o.Blocks) == 0 {
			if signed, ok := c.upToAnchor(ctx, found); ok {
				return signed, nil
			}
		}
		if err != nil {
			return hashChain{}, err
		}
		if len(o.Blocks) == 0 {
			return hashChain{}, fmt.Errorf("it does not have block %d", height)
		}
		blocks, err := c.verifier.verify(c.conf.Rules, height, o.Blocks)
		if err != nil {
			return hashChain{}, err
		}
		if blocks[0].Header.Previous != previous {
			return hashChain{}, fmt.Errorf("block %d does not follow", height)
		}
		for _, b := range blocks {
			previous = b.Hash()
			if len(found.hashes) < maxChain {
				found.hashes = append(found.hashes, previous)
			}
			if _, end := c.conf.Rules.Ended.At(b.Height()); end || c.has(b) { // Verify has compared the hash of an end
				return found, nil
			}
		}
		height += uint64(len(blocks))
	}
}

// upToAnchor returns a chain that breaks off at a gap or at the end of a copy, up to its last anchor, if the present key signs that.
func (c *Copier) upToAnchor(ctx context.Context, found hashChain) (signed hashChain, ok bool) {
	for i := range c.anchors(found.from, len(found.hashes)) {
		if i > 0 {
			return hashChain{found.from, found.hashes[:i+1]}, c.conf.Source.Signed(ctx, found.from+uint64(i), found.hashes[i]) == nil
		}
	}
	return signed, false
}

// extendChainTime doubles the time for a chain, if that was too short. All peers have had their turn.
func (c *Copier) extendChainTime() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.chainSlow {
		c.chainTime, c.chainSlow = 2*c.chainTime, false
	}
}
