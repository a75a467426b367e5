package catchup

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/batch"
	"abad/bft"
	"abad/internal/logstore"
	"abad/internal/logsync"
	"abad/ledger"
	"abad/store"
)

// FillValues gets the values of a halted node's blocks, from the last one down to first, as far as any peer has them and
// the node would keep them. It returns the block from which the store has all values then.
func (c *Syncer) FillValues(ctx context.Context, first uint64, retain logstore.Retention, progress func(height uint64)) (uint64, error) {
	top, bytes := c.store.Height(), int64(0)
	if retain.Blocks > 0 {
		first = max(first, top+1-min(top, retain.Blocks))
	}
	for last := top; last >= first; {
		progress(last)
		blocks, err := c.lastBlocks(ctx, max(first, last+1-min(last, logsync.NodeBlocks)), last)
		if err != nil || len(blocks) == 0 {
			return last + 1, err
		}
		whole, size, err := c.fillBlocks(ctx, blocks)
		if last, bytes = last-uint64(whole), bytes+size; err != nil || whole < len(blocks) {
			return last + 1, err
		}
		aged := retain.Age > 0 && time.Since(time.UnixMilli(int64(blocks[len(blocks)-1].Wall()))) > retain.Age
		if room, _ := c.store.Room(); room < store.RoomAmple || top-last >= retain.Least && (aged || retain.Bytes > 0 && bytes > retain.Bytes) {
			return last + 1, nil
		}
	}
	return first, nil
}

// lastBlocks returns the last blocks of a range in descending order, with at most [maxAhead] values unless it is one block.
func (c *Syncer) lastBlocks(ctx context.Context, first, last uint64) (blocks []*ledger.Block, err error) {
	if err := c.FillHeaders(ctx, first, last); err != nil && !errors.Is(err, ErrDropped) {
		return nil, err
	}
	for h, values := last, uint64(0); h >= first && c.store.HasBlock(h) && values < maxAhead; h-- {
		b, err := logstore.ReadBlock(c.store, h)
		if err != nil {
			return nil, err
		}
		blocks, values = append(blocks, b), values+b.Header.Values
	}
	return blocks, nil
}

// fillBlocks gives stored blocks their values. They are in descending order, and it returns how many of them it has got how many bytes for.
func (c *Syncer) fillBlocks(ctx context.Context, blocks []*ledger.Block) (whole int, size int64, err error) {
	if err := c.storeSmallBatches(ctx, blocks); err != nil {
		return 0, 0, err
	}
	if whole, err = c.pullMissing(ctx, blocks); err != nil || whole == 0 {
		return 0, 0, err
	}
	filled := make([]store.Block, whole)
	for i, b := range blocks[:whole] {
		filled[i] = store.Block{Height: b.Header.Epoch, Taken: logstore.Digests(b), Names: []byte{}}
		for _, t := range b.Batches {
			data, err := logstore.ReadBatch(c.store, t.Digest)
			if err != nil {
				return 0, 0, err
			}
			names, err := logstore.TakenNames(data, t)
			if err != nil {
				return 0, 0, err
			}
			filled[i].Names, size = append(filled[i].Names, logstore.JoinNames(names)...), size+int64(len(data))
		}
	}
	if err := c.store.Fill(filled, nil); err != nil {
		return 0, 0, err
	}
	return whole, size, logstore.Filled(c.store, filled[whole-1].Height, filled[0].Height)
}

// storeSmallBatches takes those that come with offers, which saves a request for each.
func (c *Syncer) storeSmallBatches(ctx context.Context, blocks []*ledger.Block) error {
	wanted := map[bft.Hash]bool{}
	for _, b := range blocks {
		for _, t := range b.Batches {
			wanted[t.Digest] = true
		}
	}
	from, last := blocks[len(blocks)-1].Header.Epoch, blocks[0].Header.Epoch
	var stored []func() error
	for asked := 0; from <= last && len(wanted) > 0 && asked < len(c.positions.Having(last)); {
		peer, lacked := c.nextSupplier(last), len(wanted)
		soon, cancel := context.WithTimeout(ctx, c.peers.Patience())
		offer, _ := c.conf.Source().Offer(soon, peer, logsync.Request{From: from, Values: from}) // another peer is next
		cancel()
		for _, data := range offer.Batches {
			if d := batch.Digest(data); wanted[d] {
				delete(wanted, d)
				stored = append(stored, c.store.QueueBatch(d, peer, data))
			}
		}
		if len(wanted) == lacked {
			c.supplier, asked = c.supplier+1, asked+1
			continue
		}
		from += uint64(max(len(offer.Blocks), 1))
	}
	for _, await := range slices.Backward(stored) {
		if err := await(); err != nil {
			return err
		}
	}
	return nil
}

// nextSupplier returns the peer to ask for offers: the same one, as long as it has batches to give.
func (c *Syncer) nextSupplier(height uint64) bft.ID {
	having := c.positions.Having(height)
	if len(having) == 0 {
		return c.peers.Self
	}
	return having[c.supplier%len(having)]
}

// pullMissing gets the remaining batches of blocks in descending order, and returns how many of these have all, up to the first that does not.
func (c *Syncer) pullMissing(ctx context.Context, blocks []*ledger.Block) (whole int, err error) {
	var mu sync.Mutex
	whole = len(blocks)
	lower := func(to int) int {
		mu.Lock()
		defer mu.Unlock()
		whole = min(whole, to)
		return whole
	}
	work, ctx := errgroup.WithContext(ctx)
	work.SetLimit(fetchedAtOnce)
	for i, b := range blocks {
		for _, t := range b.Batches {
			work.Go(func() error {
				if has, err := c.store.HasBatch(t.Digest); has || err != nil || i >= lower(len(blocks)) {
					return err
				}
				data, err := c.pull(ctx, b.Header.Epoch, t.Digest)
				if errors.Is(err, errGone) {
					lower(i)
					return nil
				} else if err != nil {
					return errors.Join(ErrUnconfirmed, err)
				}
				return c.store.PutBatch(t.Digest, c.peers.Self, data)
			})
		}
	}
	err = work.Wait()
	return whole, err
}
