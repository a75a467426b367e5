package catchup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/chain"
	"abad/internal/logstore"
	"abad/internal/logsync"
	"abad/internal/node/peers"
	"abad/internal/pace"
	"abad/internal/repair"
	"abad/ledger"
	"abad/store"
)

// After a snapshot (see package transfer) a node gets the blocks before it, the newest first. It cannot replay them, and most have
// no values any more. So it takes what f+1 peers give alike.

// Errors of [Syncer.Confirmed].
var (
	ErrUnconfirmed = errors.New("too few peers give the same block")
	ErrDropped     = errors.New("too few peers retain the header")
	// ErrScarce is an [ErrUnconfirmed] that may last: a correct peer has dropped the header, and the silent ones may be faulty.
	ErrScarce = fmt.Errorf("%w, and some have dropped its header", ErrUnconfirmed)
	// ErrFork says that the blocks of the peers do not continue those of the store.
	ErrFork = errors.New("the log of the peers does not continue that of the store")
)

const (
	// olderBlocks is how many blocks an answer has at most, and olderCost what reading one of them takes.
	olderBlocks = 1024
	olderCost   = 15 * time.Microsecond
	// Headers that cannot be had are asked for again after pauses that double.
	firstBackfillPause, longestBackfillPause = time.Second, time.Hour
)

// fullAnswer reports whether an answer with so many blocks and bytes ends here.
func fullAnswer(r peers.OlderRequest, blocks, size int) bool {
	return uint64(blocks) > r.Last-r.First || blocks >= olderBlocks || size >= logsync.OfferBytes
}

// serveOlder gives blocks from the last one down, as far as the store has them.
func (c *Syncer) serveOlder(_ context.Context, from bft.ID, r peers.OlderRequest) (blocks []logsync.RawBlock, err error) {
	if r.First == 0 || r.First > r.Last || r.Last > c.store.Height() || c.conf.Signer.RestsOnRetiredKey(r.Last) {
		return nil, fmt.Errorf("this node cannot vouch for blocks %d to %d", r.First, r.Last)
	}
	for size := 0; !fullAnswer(r, len(blocks), size); {
		b, err := logsync.ReadRaw(c.store, r.Last-uint64(len(blocks)))
		if errors.Is(err, store.ErrNotFound) || err != nil && len(blocks) > 0 {
			break
		} else if err != nil {
			return nil, err
		}
		blocks, size = append(blocks, b), size+len(b.Block)
	}
	c.peers.Charge(from, time.Duration(len(blocks))*olderCost)
	return blocks, nil
}

// Confirmed returns the last block of a range and some before it, in descending order. Each has a certificate if some peer gives one.
func (c *Syncer) Confirmed(ctx context.Context, first, last uint64) (blocks []logsync.Block, err error) {
	r, enough := peers.OlderRequest{First: first, Last: last}, c.peers.Quorum.Amplify()
	answers := map[bft.ID][]logsync.RawBlock{}
	var agreed [][]byte
	size, without := 0, 0
	ctx, cancel := context.WithTimeout(ctx, peers.AskTimeout+c.peers.Patience())
	defer cancel()
	_ = c.peers.AskUntil(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		list, err := peers.AskOlder.Ask(ctx, c.peers, id, r)
		return func() bool {
			if answers[id] = list; len(list) == 0 {
				without++
			}
			for i := len(agreed); i < len(list) && !fullAnswer(r, i, size); i++ {
				if countAt(answers, i, func(b logsync.RawBlock) bool { return bytes.Equal(b.Block, list[i].Block) }) < enough {
					break
				}
				agreed, size = append(agreed, list[i].Block), size+len(list[i].Block)
			}
			return fullAnswer(r, len(agreed), size) || c.peers.Quorum.All()-1-without < enough
		}, err
	})
	switch {
	case len(agreed) > 0:
	case c.peers.Quorum.All()-1-without < enough:
		return nil, fmt.Errorf("block %d: %w", last, ErrDropped)
	case without >= enough:
		return nil, fmt.Errorf("block %d: %w", last, ErrScarce)
	default:
		return nil, fmt.Errorf("block %d: %w", last, ErrUnconfirmed)
	}
	for i, record := range agreed {
		block, err := chain.Decode(c.conf.Rules, last-uint64(i), record)
		if err != nil {
			return nil, fmt.Errorf("%w: %w", ErrFork, err)
		}
		blocks = append(blocks, logsync.Block{Block: block, Certificate: c.certificateAt(answers, i, block)})
	}
	return blocks, nil
}

// countAt returns how many answers have a block of some kind at an index.
func countAt(answers map[bft.ID][]logsync.RawBlock, i int, is func(logsync.RawBlock) bool) (n int) {
	for _, list := range answers {
		if i < len(list) && is(list[i]) {
			n++
		}
	}
	return n
}

// certificateAt returns a true certificate of the block at an index. One that f+1 peers give needs no pairing. A peer whose answer
// is false is not heard again.
func (c *Syncer) certificateAt(answers map[bft.ID][]logsync.RawBlock, i int, block *ledger.Block) ledger.Certificate {
	for id, list := range answers {
		if i >= len(list) {
			continue
		}
		cert, height := list[i].Certificate, block.Header.Epoch
		same := func(b logsync.RawBlock) bool {
			return bytes.Equal(b.Certificate.Block, cert.Block) && bytes.Equal(b.Certificate.Beacon, cert.Beacon)
		}
		switch {
		case !bytes.Equal(list[i].Block, block.Encode()):
		case cert.IsZero():
			continue
		case countAt(answers, i, same) >= c.peers.Quorum.Amplify() || c.conf.Signer.Verify(height, block.Hash(), cert) == nil:
			return cert
		}
		c.peers.Faults.Record(bft.Fault{Peer: id, Why: fmt.Errorf("%w of block %d", repair.ErrWrongCopy, height)})
		delete(answers, id)
	}
	return ledger.Certificate{}
}

// Landmarks returns the blocks up to a height that every store has, in ascending order: a start checks them.
func (c *Syncer) Landmarks(height uint64) []uint64 {
	heights := []uint64{1}
	for _, end := range c.conf.Keys.Ended {
		heights = append(heights, end.Height)
	}
	slices.Sort(heights)
	return slices.DeleteFunc(slices.Compact(heights), func(h uint64) bool { return h == 0 || h > height })
}

// SkipTo continues the log of a halted node with a later block and its certificate. Of those in between it gets only the
// landmarks, and none has its values.
func (c *Syncer) SkipTo(ctx context.Context, height uint64) error {
	for _, h := range append(c.Landmarks(height-1), height) {
		if h < c.store.Height() || h == c.store.Height() && h <= c.store.Certified() {
			continue
		}
		blocks, err := c.Confirmed(ctx, h, h)
		if err != nil {
			return err
		}
		b := blocks[0]
		if _, known := c.conf.Keys.Ended.At(h); b.Certificate.IsZero() && h == height && !known {
			b.Certificate, err = c.conf.Signer.Gather(ctx, h, b.Hash())
		}
		if err == nil && h > c.store.Height() {
			err = c.commitAfterGap(b.Block)
		}
		if err == nil && !b.Certificate.IsZero() {
			err = c.store.PutCertificate(h, b.Certificate.Encode())
		}
		if err != nil {
			return err
		}
	}
	return nil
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

// checkFollows checks a block against the one before it, if the store has that.
func (c *Syncer) checkFollows(b *ledger.Block) error {
	before := b.Header.Epoch - 1
	if !c.store.HasBlock(before) {
		return nil
	}
	hash, err := logstore.HashAt(c.store, before)
	if err == nil && hash != b.Header.Previous {
		return fmt.Errorf("%w: they have another block %d", ErrFork, before)
	}
	return err
}

// FillHeaders stores the blocks of a range that the store has skipped, without their values.
func (c *Syncer) FillHeaders(ctx context.Context, first, last uint64) error {
	for _, gap := range slices.Backward(c.store.Gaps()) {
		for first, last := max(first, gap.First), min(last, gap.Last); first <= last; {
			blocks, err := c.Confirmed(ctx, first, last)
			if err == nil {
				err = c.storeHeaders(blocks)
			}
			if err != nil {
				return err
			}
			last -= uint64(len(blocks))
		}
	}
	return nil
}

// storeHeaders takes blocks in descending order.
func (c *Syncer) storeHeaders(blocks []logsync.Block) error {
	if err := c.checkFollows(blocks[len(blocks)-1].Block); err != nil {
		return err
	}
	var headers []store.Block
	var certificates []store.Certificate
	for _, b := range blocks {
		headers = append(headers, store.Block{Height: b.Height(), Record: b.Encode(), Gone: logstore.Digests(b.Block)})
		if !b.Certificate.IsZero() {
			certificates = append(certificates, store.Certificate{Height: b.Height(), Data: b.Certificate.Encode()})
		}
	}
	defer c.conf.Filled(blocks[len(blocks)-1].Height(), blocks[0].Height())
	return c.store.Fill(headers, certificates)
}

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
		case errors.Is(err, ErrDropped): // the peers retain fewer headers than this node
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
			if errors.Is(err, ErrUnconfirmed) {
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
