package catchup

import (
	"context"
	"errors"
	"fmt"
	"time"

	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/ledger"
	"abad/store"
)

// Blocks that cannot be had are asked for again after pauses that double.
const firstBackfillPause, longestBackfillPause = time.Second, time.Hour

// Backfill gets the headers that a transfer has left out, so that they outlive the nodes that first had them. It takes those of the
// last so many blocks, or all if that is 0, and returns when it has them or ctx ends.
func (c *Syncer) Backfill(ctx context.Context, retained uint64) error {
	pauses := pace.Backoff{Min: firstBackfillPause, Max: longestBackfillPause}
	for ctx.Err() == nil {
		first, last, began := uint64(1), c.store.FirstBlock()-1, time.Now()
		if height := c.store.Height(); retained > 0 && height > retained {
			first = height - retained
		}
		if gaps := c.store.Gaps(); len(gaps) == 0 || last < first {
			return c.fillAnchors(ctx)
		}
		err := ErrUnconfirmed
		if room, _ := c.store.Room(); room == store.RoomAmple {
			err = c.FillHeaders(ctx, max(first, last-min(last, olderBlocks-1)), last)
		}
		switch {
		case errors.Is(err, ErrFork):
			return fmt.Errorf("%w: %w", ledger.ErrDiverged, err)
		case unavailable(err): // the peers retain fewer headers than this node
			if err := c.fillAnchors(ctx); err != nil {
				return err
			}
			_ = pauses.Wait(ctx)
		case errors.Is(err, ErrUnconfirmed), errors.Is(err, store.ErrCorrupt):
			_ = pauses.Wait(ctx)
		case err != nil:
			return err
		default: // the peers' budget for this node's requests must leave room for its votes
			pauses.Reset()
			_ = pace.Sleep(ctx, max(time.Since(began), backfillRest))
		}
	}
	return nil
}

// fillAnchors gets the headers that no node prunes, see [logstore.AnchorsIn].
func (c *Syncer) fillAnchors(ctx context.Context) error {
	pauses := pace.Backoff{Min: firstBackfillPause, Max: longestBackfillPause}
	for anchors := logstore.AnchorsIn(1, c.store.FirstBlock()-1); len(anchors) > 0 && ctx.Err() == nil; {
		if _, err := c.store.Block(anchors[0]); errors.Is(err, store.ErrNotFound) {
			blocks, err := c.Confirmed(ctx, anchors[0], anchors[0])
			if errors.Is(err, ErrUnconfirmed) && !unavailable(err) {
				_ = pauses.Wait(ctx)
				continue
			}
			if err == nil && logstore.HasRoom(c.store) {
				if err := c.store.Keep(anchors[0], blocks[0].Encode()); err != nil {
					return err
				}
				c.conf.Filled(anchors[0], anchors[0])
			}
			_ = pace.Sleep(ctx, backfillRest/10)
		}
		anchors = anchors[1:]
	}
	return nil
}

// backfillRest is the least pause between two requests of [Syncer.Backfill]: twice what a peer's budget needs for one.
const backfillRest = 2 * 10 * olderBlocks * olderCost
