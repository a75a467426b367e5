package catchup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/ledger"
	"abad/store"
)

const (
	// fillingMeta exists from a state transfer until the peers have been asked once for all the values that it has skipped.
	fillingMeta = "filling"
	// fillAuthor is the author of the batches that wait in the store for the others of their old block.
	fillAuthor bft.ID = bft.MaxNodes + 1
	// linksDue is how long after a start the first round waits for all peers. Any of them may be the only one with old values.
	linksDue = 2 * time.Second
	// rarePatience is how long the node waits for values that at most f peers have. Faulty ones could supply them as slowly as they like.
	rarePatience = time.Minute
	// topicsPause is the longest pause between two rounds while the topics may need values.
	topicsPause = 10 * time.Second
	// storePause is how long fetched blocks wait for the older ones of their range. Readers see only stored ones.
	storePause = time.Second
	// maxHoles is how many unreadable blocks a round steps over, before it leaves the rest to the next. A faulty peer can say that of
	// every block.
	maxHoles = 64
)

// ExpectValues records that a state transfer has ended, see [Syncer.Filling].
func (c *Syncer) ExpectValues() error {
	if skipped, err := logstore.Skipped(c.store); err != nil || len(skipped) == 0 {
		return err
	}
	return c.store.SetMeta(fillingMeta, []byte{1})
}

// Open reads where the fetching of values stands. It must come before the pending batches are restored.
func (c *Syncer) Open() error {
	mark, err := logstore.RawMeta(c.store, fillingMeta)
	c.filling.Store(mark != nil)
	return cmp.Or(err, c.dropLeftovers())
}

// Filling reports whether the peers have yet to be asked for some values that a state transfer has skipped.
func (c *Syncer) Filling() bool {
	rare := c.rareSince.Load()
	return c.filling.Load() && (rare == nil || time.Since(*rare) < rarePatience)
}

// FillingTopics reports whether the topics need values for which the peers have yet to be asked.
func (c *Syncer) FillingTopics() bool {
	_, stalled := c.conf.TopicsBehind()
	return stalled && !c.exhausted.Load()
}

// dropLeftovers deletes the batches that were fetched for blocks which have not got them all.
func (c *Syncer) dropLeftovers() error {
	for b := range c.store.Pending() {
		if b.Author == fillAuthor {
			if err := c.store.DropBatch(b.Digest); err != nil {
				return err
			}
		}
	}
	return nil
}

// FillValues gets the values that state transfers have skipped, as far as the node would keep them or its topics need them. It
// returns when it has them or ctx ends. It asks again and again for those that no peer supplies, because a silent one may
// have them.
func (c *Syncer) FillValues(ctx context.Context, retain logstore.Retention) error {
	defer c.exhausted.Store(true)
	soon, cancel := context.WithTimeout(ctx, linksDue)
	_ = c.head.Wait(soon, func() bool { return c.positions.InTouch() == c.peers.Quorum.All()-1 })
	cancel()
	for pauses := (pace.Backoff{Min: firstBackfillPause, Max: longestBackfillPause}); ctx.Err() == nil; _ = pauses.Wait(ctx) {
		wanted := retain
		behind, stalled := c.conf.TopicsBehind()
		if pauses.Max = longestBackfillPause; behind {
			pauses.Max = topicsPause
		}
		forTopics := stalled && !c.Filling() // readiness does not wait for these
		if forTopics {
			wanted = logstore.Retention{}
		}
		left, err := c.fillRound(ctx, wanted)
		switch {
		case ctx.Err() != nil:
		case errors.Is(err, ErrFork):
			return fmt.Errorf("%w: %w", ledger.ErrDiverged, err)
		case errors.Is(err, ErrUnconfirmed), errors.Is(err, store.ErrCorrupt), errors.Is(err, store.ErrNotFound): // the last: pruned meanwhile
			if c.Filling() {
				pauses.Reset()
			}
		case err != nil:
			return err
		default:
			c.exhausted.Store(!c.mayGetMore.Swap(false) && forTopics)
			if err := c.endRound(left); err != nil || len(left) == 0 && !behind {
				return err
			}
		}
	}
	return nil
}

// endRound records that the peers have been asked for all values, and have not supplied those of some blocks.
func (c *Syncer) endRound(left logstore.Ranges) error {
	if err := c.dropLeftovers(); err != nil || !c.filling.Load() {
		return err
	}
	for _, gap := range left {
		c.log.Warn("continuing without the values of some blocks, which are pruned", "first", gap.First, "last", gap.Last)
	}
	c.filling.Store(false)
	return c.store.DropMeta(fillingMeta)
}

// fillRound fills each gap from its last block down, as far as some peer has the values. It returns what is still missing.
func (c *Syncer) fillRound(ctx context.Context, retain logstore.Retention) (left logstore.Ranges, err error) {
	resumeAt := cmp.Or(c.resumeAt, c.store.Height())
	c.resumeAt = 0
	for last, bytes, holes := c.store.Height(), int64(0), 0; ; {
		skipped, err := logstore.Skipped(c.store) // anew each time, since the pruner runs meanwhile
		top, began := c.store.Height(), time.Now()
		if retain.Blocks > 0 {
			skipped = skipped.Without(0, top-min(top, retain.Blocks))
		}
		gaps := skipped.Within(1, last)
		if room, _ := c.store.Room(); err != nil || len(gaps) == 0 || room < store.RoomAmple {
			return skipped, err
		}
		gap := gaps[len(gaps)-1]
		blocks, err := c.lastBlocks(ctx, max(gap.First, gap.Last+1-min(gap.Last, logsync.NodeBlocks)), gap.Last)
		if err != nil {
			return nil, err
		}
		passed, size, err := c.fillBlocks(ctx, blocks)
		switch last, bytes = gap.Last-uint64(passed), bytes+size; {
		case errors.Is(err, errUnreadable) && len(skipped) < logstore.MaxGaps/2: // beyond MaxGaps the store would give up values
			if holes++; holes > maxHoles {
				c.resumeAt, last = max(c.resumeAt, last), gap.First-1
				continue
			}
			last, passed = min(last-1, resumeAt), passed+1
		case errors.Is(err, errGone), c.conf.Hopeless(err), len(blocks) == 0:
			last = gap.First - 1
			continue
		case err != nil:
			return nil, err
		}
		aged := retain.Age > 0 && time.Since(time.UnixMilli(int64(blocks[passed-1].Wall()))) > retain.Age
		if top-last >= retain.Least && (aged || retain.Bytes > 0 && bytes > retain.Bytes) {
			skipped, err := logstore.Skipped(c.store)
			return skipped.Without(0, last), err
		}
		if c.FarBehind() { // the newest blocks need the same links
			_ = pace.Sleep(ctx, time.Since(began))
		}
	}
}

// lastBlocks returns the last blocks of a range in descending order, with at most [maxAhead] values unless it is one block.
func (c *Syncer) lastBlocks(ctx context.Context, first, last uint64) (blocks []*ledger.Block, err error) {
	if err := c.FillHeaders(ctx, first, last); err != nil && !unavailable(err) && !c.conf.Hopeless(err) {
		return nil, err
	}
	for h, values := last, uint64(0); h >= first && c.store.HasBlock(h) && values < maxAhead; h-- {
		b, err := logstore.ReadBlock(c.store, h)
		if err != nil && c.conf.Hopeless(err) { // peers without the header have no values either
			break
		} else if err != nil {
			return nil, err
		}
		blocks, values = append(blocks, b), values+b.Header.Values
	}
	return blocks, nil
}

// fillBlocks gives stored blocks their values. They are in descending order, and it returns how many of them it has got how many bytes for.
// The error is an [errGone] if the next one cannot be had.
func (c *Syncer) fillBlocks(ctx context.Context, blocks []*ledger.Block) (whole int, size int64, err error) {
	ctx, cancel := context.WithCancel(ctx)
	var pulling sync.WaitGroup
	defer pulling.Wait()
	defer cancel()
	pulled := make(chan error, 1)
	pulling.Go(func() { pulled <- c.pullMissing(ctx, blocks) })
	var stop error
	for ended := false; !ended; {
		select {
		case stop = <-pulled:
			ended = true
		case <-time.After(storePause):
		}
		next := whole
		for next < len(blocks) && c.hasBatches(blocks[next]) {
			next++
		}
		added, err := c.storeValues(blocks[whole:next])
		if err != nil {
			return whole, size, err
		}
		whole, size = next, size+added
	}
	if whole == len(blocks) {
		return whole, size, nil
	}
	return whole, size, cmp.Or(stop, store.ErrNotFound) // without a reason it was pruned meanwhile
}

func (c *Syncer) hasBatches(b *ledger.Block) bool {
	return !slices.ContainsFunc(b.Batches, func(t ledger.Taken) bool {
		has, _ := c.store.HasBatch(t.Digest) // pullMissing meets the same error
		return !has
	})
}

// storeValues gives blocks in descending order the batches that were fetched for them, and returns the size of these.
func (c *Syncer) storeValues(blocks []*ledger.Block) (size int64, err error) {
	if len(blocks) == 0 {
		return 0, nil
	}
	filled := make([]store.Block, len(blocks))
	for i, b := range blocks {
		filled[i] = store.Block{Height: b.Header.Epoch, Taken: logstore.Digests(b), Names: []byte{}}
		for _, t := range b.Batches {
			data, err := logstore.ReadBatch(c.store, t.Digest)
			if err != nil {
				return 0, err
			}
			names, err := logstore.TakenNames(data, t)
			if err != nil {
				return 0, err
			}
			filled[i].Names, size = append(filled[i].Names, logstore.JoinNames(names)...), size+int64(len(data))
		}
		if had, _ := c.store.BlockNames(b.Header.Epoch); len(had) > 0 { // those of a snapshot include the carried ones
			filled[i].Names = nil
		}
	}
	if err := c.store.Fill(filled, nil); err != nil {
		return 0, err
	}
	return size, c.conf.FilledValues(filled[len(filled)-1].Height, filled[0].Height)
}

// pullMissing gets the batches of blocks in descending order, up to the first block for which one is gone. It returns why that is.
func (c *Syncer) pullMissing(ctx context.Context, blocks []*ledger.Block) error {
	work, ctx := errgroup.WithContext(ctx)
	work.SetLimit(fetchedAtOnce)
	gone := make([]atomic.Pointer[error], len(blocks))
	for i, b := range blocks {
		// Each context is within that of the block before. So a batch that is gone ends the pulls for all older blocks, each of
		// which would wait for a mute peer.
		wanted, giveUp := context.WithCancelCause(ctx)
		defer giveUp(nil)
		ctx = wanted
		for _, t := range b.Batches {
			work.Go(func() error {
				if has, err := c.store.HasBatch(t.Digest); has || err != nil {
					return err
				}
				data, err := c.pull(wanted, b.Header.Epoch, t.Digest)
				if errors.Is(err, errGone) || errors.Is(context.Cause(wanted), errGone) {
					gone[i].CompareAndSwap(nil, new(errors.Join(errGone, err)))
					giveUp(errGone)
					return nil
				} else if err != nil {
					return errors.Join(ErrUnconfirmed, err)
				}
				c.exhausted.Store(false)
				c.mayGetMore.Store(true)
				return c.store.PutBatch(t.Digest, fillAuthor, data)
			})
		}
	}
	if err := work.Wait(); err != nil {
		return err
	}
	for i := range gone {
		if why := gone[i].Load(); why != nil {
			return *why
		}
	}
	return nil
}
