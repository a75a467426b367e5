package follow

import (
	"context"
	"errors"
	"io"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logsync"
	"abad/ledger"
	"abad/store"
)

// copies is the way of package repair to the peers of a follower.
type copies struct {
	conf *Config
	view *view
}

// Retry is for those who read the copy in the background, see Retry in package repair.
func (f *Follower) Retry(ctx context.Context, run func(context.Context) error) error {
	return f.copy.Repairer.Retry(ctx, run)
}

// offer gets an offer that begins with a block, and gives it to use.
func (c copies) offer(ctx context.Context, peer bft.ID, r logsync.Request, use func(logsync.Offer) error) error {
	o, err := logsync.Receive(ctx, r, 0, longestPatience, func(ctx context.Context) (io.ReadCloser, error) {
		return c.conf.Peers[peer].blocks(ctx, r)
	})
	if _, pruned := errors.AsType[logsync.Gone](err); pruned {
		return errors.Join(store.ErrNotFound, err)
	} else if err != nil {
		return err
	}
	defer o.Stream.Close()
	if len(o.Blocks) == 0 {
		return store.ErrNotFound
	}
	return use(o)
}

func (c copies) Block(ctx context.Context, peer bft.ID, height uint64) (b logsync.RawBlock, err error) {
	err = c.offer(ctx, peer, logsync.Request{From: height, Values: logsync.NoValues}, func(o logsync.Offer) error {
		b = o.Blocks[0]
		return nil
	})
	return b, err
}

func (c copies) Batch(ctx context.Context, peer bft.ID, of store.Corruption) (data []byte, err error) {
	err = c.offer(ctx, peer, logsync.Request{From: of.Height, Values: of.Height}, func(o logsync.Offer) error {
		block, err := ledger.DecodeBlock(o.Blocks[0].Block)
		if err != nil {
			return err
		}
		for _, t := range block.Batches {
			if data, err = o.Stream.Unchecked(); err != nil || t.Digest == of.Digest {
				return err
			}
		}
		return errors.New("its block has other batches")
	})
	if errors.Is(err, logsync.ErrLacks) {
		err = errors.Join(store.ErrNotFound, err)
	}
	return data, err
}

func (c copies) Lied(peer bft.ID, why error) {
	if c.view.failed(peer, why, true) {
		c.conf.Log.Warn("a node returned an invalid copy of a record", "peer", c.conf.Peers[peer].Name, "err", why)
	}
}

// awaitRoom waits while the disk is full.
func (f *Follower) awaitRoom(ctx context.Context) error {
	defer f.full.Store(false)
	for enough := store.RoomEnough; ctx.Err() == nil; enough = store.RoomAmple {
		if room, err := f.store.Room(); err != nil || room >= enough {
			return err
		}
		if !f.full.Swap(true) {
			f.conf.Log.Error(fullText)
		}
		_ = pace.Sleep(ctx, prunedPause)
	}
	return nil
}

const fullText = "the disk is full or low on inodes. The follower serves what it has, and resumes automatically when there is free space"
