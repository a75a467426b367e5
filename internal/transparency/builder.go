package transparency

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/mod/sumdb/tlog"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/system"
	"abad/internal/transparency/tiles"
)

// reportPause is the time between two log lines about work that takes long, or about the same trouble.
const reportPause = 10 * time.Second

// ErrOtherLog says that the copy is not the log that the follower has signed before. To go on would sign two histories.
var ErrOtherLog = errors.New("the copy is not the log that was signed under this name")

// builder turns blocks into the tree.
type builder struct {
	conf     Config
	blocks   Blocks
	dir      *tiles.Dir
	state    *state
	others   *others
	cosigner *cosigner
	pause    func() time.Duration // between two trees that are signed

	// Nothing is signed before the tree has the earlier ones, and this block.
	earlier []tlog.Tree
	least   uint64

	tree   *tiles.Writer
	height uint64   // of the last block that was added
	block  bft.Hash // its hash
	values int64    // in the blocks up to there. The tree has more if it was copied from others

	covered atomic.Int64 // the last block whose values are all signed

	turns   int // of members to give tiles, so far
	reports pace.Throttle[string]
}

func (b *builder) run(ctx context.Context) (err error) {
	b.reports.Period = reportPause
	b.reports.Allow("progress", time.Now()) // short work needs none
	if err := b.resume(ctx); err != nil {
		return err
	}
	defer func() { _ = b.tree.Wait() }() // what was not signed can be written again
	var signed time.Time
	for {
		if h := b.cosigner.head.get(); h != nil && h.N == b.values { // blocks without values make no new tree
			b.covered.Store(int64(b.height))
		}
		wait, cancel := ctx, context.CancelFunc(func() {})
		if b.signable() {
			due := signed.Add(b.pause())
			if !time.Now().Before(due) {
				if err := b.sign(); err != nil {
					return err
				}
				signed = time.Now()
				continue
			}
			wait, cancel = context.WithDeadline(ctx, due)
		}
		err := b.blocks.WaitHeight(wait, b.height+1)
		if err != nil && wait.Err() == nil {
			cancel()
			return err
		}
		cancel()
		// Blocks come in groups. Followers that take a whole one sign the same tree.
		for began := time.Now(); b.height < b.blocks.Height() && time.Since(began) < pause && ctx.Err() == nil; {
			if err := b.add(ctx); err != nil {
				return err
			}
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		b.report()
	}
}

// resume goes on from the last tree that was signed. If something is missing for that, it begins with block 1.
func (b *builder) resume(ctx context.Context) (err error) {
	b.height, b.block, b.values, b.turns = 0, bft.Hash{}, 0, 0 // an earlier run may have failed
	last := b.state.last
	if last == nil {
		b.least = b.blocks.Height() // this key may have signed as much
	} else if last.N > 0 { // every log begins with the empty tree
		if b.blocks.Height() < last.height {
			b.conf.Log.Warn("the transparency log waits until the copy has the last block that was signed", "height", b.blocks.Height(), "signed", last.height)
		}
		if err := b.blocks.WaitHeight(ctx, last.height); err != nil {
			return err
		}
		if err := b.checkBlock(last); err != nil {
			return err
		}
		if b.tree, err = b.reopen(last); err == nil {
			b.height, b.block, b.values = last.height, last.block, last.N
			return b.state.goOnAfter(b.height)
		} else if system.NoRoom(err) {
			return err
		}
		b.earlier = append(slices.Clip(b.earlier), last.Tree)
		b.conf.Log.Warn("recomputing the tree", "because", err)
	}
	if b.tree, err = b.dir.Resume(tlog.Tree{}); err != nil {
		return err
	}
	return b.state.goOnAfter(0)
}

// checkBlock notices another log before any of its tiles is written.
func (b *builder) checkBlock(last *mark) error {
	block, err := b.blocks.Block(last.height)
	if err == nil && block.Hash() != last.block {
		err = fmt.Errorf("%w: block %d differs", ErrOtherLog, last.height)
	}
	return err
}

func (b *builder) reopen(last *mark) (*tiles.Writer, error) {
	if size, err := b.state.sizeAfter(last.height); err != nil || size != last.N {
		return nil, fmt.Errorf("%s does not match what was signed", b.state.sizes.Name())
	}
	return b.cosigner.tiles.Resume(last.Tree)
}

// add adds the next block.
func (b *builder) add(ctx context.Context) error {
	height := b.height + 1
	block, err := b.blocks.Block(height)
	if err != nil {
		return err
	}
	end := b.values + int64(block.Header.Values)
	// The copy may have some values of such a block, but could not check which of them count.
	if b.tree.Size() < end && b.blocks.Lacks(height) {
		if err := b.copyTiles(ctx, end); err != nil {
			return err
		}
	}
	if b.tree.Size() < end {
		values, err := b.blocks.Values(height)
		if err != nil {
			return err
		}
		if uint64(len(values)) != block.Header.Values {
			return fmt.Errorf("block %d has %d values, and its header says %d", height, len(values), block.Header.Values)
		}
		for _, v := range values[b.tree.Size()-b.values:] {
			if err := b.tree.Append(v.Payload); err != nil {
				return err
			}
		}
	}
	b.height, b.block, b.values = height, block.Hash(), end
	return b.state.add(end)
}

// signable reports whether there is a new tree that ends with a block, and is no smaller than one that was signed.
func (b *builder) signable() bool {
	last := b.cosigner.head.get()
	return b.values == b.tree.Size() && b.height >= b.least && (last == nil || last.N < b.values) &&
		!slices.ContainsFunc(b.earlier, func(t tlog.Tree) bool { return t.N > b.values })
}

// sign makes the tree durable, and then gives it to the cosigner.
func (b *builder) sign() error {
	if err := b.tree.Flush(); err != nil {
		return err
	}
	tree := b.tree.Tree()
	for _, earlier := range b.earlier {
		root, err := b.cosigner.tiles.Reader(tree).Root(earlier.N)
		if err != nil {
			return damaged(b.dir, err)
		}
		if root != earlier.Hash {
			return fmt.Errorf("%w: its first %d values have the root %s, and not %s", ErrOtherLog, earlier.N, root, earlier.Hash)
		}
	}
	b.earlier = nil
	if err := b.state.save(mark{b.cosigner.self.checkpoint(tree), b.height, b.block}); err != nil {
		return err
	}
	return b.cosigner.advance(tree, b.height)
}

func (b *builder) report() {
	if b.cosigner.head.get() != nil && b.height == b.blocks.Height() {
		b.reports.Allow("progress", time.Now())
	} else if due, _ := b.reports.Allow("progress", time.Now()); due {
		b.conf.Log.Info("writing tiles", "height", b.height, "of", b.blocks.Height(), "values", b.tree.Size())
	}
}
