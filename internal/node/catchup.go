package node

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/batch"
	"abad/bft"
	"abad/internal/logstore"
	"abad/internal/logsync"
	"abad/internal/pace"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

const (
	// fetchedAtOnce is how many batches are fetched at once. They come from several peers, share
	// syncs of the disk, and fill links with long round trips.
	fetchedAtOnce = maxPulls
	// maxAhead is how many values the blocks handed to the driver at once may have. Their names
	// need 16 MiB of memory, and so do those of the blocks before.
	maxAhead = ledger.MaxValues
)

// A node that is behind works on three ranges of blocks at once. It requests one and checks its
// certificates, fetches the batches of the second, and makes the third durable. Blocks enter the
// log in order, and those of a range share their syncs.

// errGone says that the values of a block cannot be had any more.
var errGone = errors.New("f+1 peers lack a batch") // or there is none

// fetchedBlock is a block that is not in the log yet.
type fetchedBlock struct {
	logsync.Block
	stored []ledger.Hold // all its batches, once they are in the store
}

// weight is about how many names the block adds.
func (b *fetchedBlock) weight() int {
	n := 1
	for _, t := range b.Batches {
		n += int(t.Total)
	}
	return n
}

// fetch fetches blocks until no peer has more, or none sends any. It reports whether the log has
// grown.
func (c *catchUp) fetch(ctx context.Context) bool {
	ctx, cancel := context.WithCancel(ctx)
	var asking sync.WaitGroup
	defer asking.Wait()
	defer cancel()
	begin := c.certified()
	applied := begin // the last block given to the driver
	next := make(chan *logsync.Range, 1)
	asking.Go(func() {
		defer close(next)
		c.askRanges(ctx, begin+1, next)
	})
	var err error
	for s := range next {
		if applied, err = c.adopt(ctx, s, applied); err != nil {
			c.blame(s.Peer, err)
			break
		}
		c.progress.Advance(c.log, c.certified(), c.credibleHeight())
	}
	if err == nil {
		// An error means that the node is stopping.
		_ = c.head.waitFor(ctx, func() bool { return c.certified() >= applied })
	}
	c.progress.Finish(c.log, c.certified(), c.credibleHeight())
	return c.certified() > begin
}

// blame records that blocks of a peer did not help. A liar can name batches that do not exist, and answer faster
// than all others. So another peer is next, and the operator hears of lost values only if f+1 peers agree.
func (c *catchUp) blame(from bft.ID, err error) {
	c.copier.Judge(from, err)
	if !errors.Is(err, errGone) && !errors.Is(err, ledger.ErrUnsure) {
		return
	}
	if c.witnesses.Add(from); c.witnesses.Len() >= c.peers.quorum.Amplify() {
		c.told.Do(func() {
			c.log.Warn("the other nodes no longer have old values that this node needs: stop it, move its data away, and restore a backup of another node", "block", c.certified()+1)
		})
	}
}

// askRanges requests one range after the other. It stops after a range whose blocks are all here: from
// there on, votes bring the blocks, and their certificates soon follow.
func (c *catchUp) askRanges(ctx context.Context, from uint64, next chan<- *logsync.Range) {
	for {
		s := c.askRange(ctx, from, from > c.store.Height())
		if s == nil {
			return
		}
		select {
		case next <- s:
		case <-ctx.Done():
			return
		}
		from += uint64(len(s.Blocks))
		if from-1 <= c.store.Height() {
			return
		}
	}
}

// askRange asks the peers that may have them for blocks from a height on. whole asks for their small batches too.
// It returns nil if nobody sends any.
func (c *catchUp) askRange(ctx context.Context, from uint64, whole bool) *logsync.Range {
	r := logsync.Request{From: from, Values: logsync.NoValues}
	if whole {
		r.Values = from
	}
	s := c.copier.Next(ctx, c.peersWith(from), r)
	if s != nil {
		s.Close() // it has no stream
	}
	return s
}

// adopt fetches the batches of a range and gives its blocks to the driver. It waits until the
// earlier blocks are durable, but not for these.
func (c *catchUp) adopt(ctx context.Context, s *logsync.Range, applied uint64) (uint64, error) {
	blocks := make([]fetchedBlock, len(s.Blocks))
	for i, b := range s.Blocks {
		blocks[i].Block = b
	}
	for len(blocks) > 0 {
		n, weight := 1, blocks[0].weight()
		for n < len(blocks) && weight+blocks[n].weight() <= maxAhead && !blocks[n].Unproved() {
			weight += blocks[n].weight()
			n++
		}
		if err := c.fetchBatches(ctx, s, blocks[:n]); err != nil {
			return applied, err
		}
		if err := c.head.waitFor(ctx, func() bool { return c.store.Height() >= applied }); err != nil {
			return applied, err
		}
		if err := c.checkTaken(blocks[:n]); err != nil {
			return applied, err
		}
		for _, b := range blocks[:n] {
			if err := c.tell(ctx, ledger.Adopt{Block: b.Block.Block, Certificate: b.Certificate, Batches: b.stored}); err != nil {
				return applied, err
			}
			applied = b.Height()
		}
		blocks = blocks[n:]
	}
	return applied, nil
}

// checkTaken checks what blocks say that they took from their batches. Only the first one can be
// [ledger.Block.Unproved]. The store has all blocks before it.
func (c *catchUp) checkTaken(blocks []fetchedBlock) error {
	for _, b := range blocks {
		for i := range b.stored {
			if t := b.Batches[i]; len(b.stored[i].Values) != int(t.Total) {
				return fmt.Errorf("block %d: batch %s has %d values, not %d", b.Height(), t.Digest.Short(), len(b.stored[i].Values), t.Total)
			}
		}
	}
	if blocks[0].Height() <= c.store.Height() {
		return nil
	}
	return c.skips.Check(blocks[0].Block.Block)
}

// fetchBatches makes sure that the batches of these blocks are in the store. Blocks that are
// already here need only their certificates.
func (c *catchUp) fetchBatches(ctx context.Context, s *logsync.Range, blocks []fetchedBlock) error {
	have := c.store.Height()
	work, ctx := errgroup.WithContext(ctx)
	work.SetLimit(fetchedAtOnce)
	for i := range blocks {
		b := &blocks[i]
		if b.Height() <= have {
			continue
		}
		b.stored = make([]ledger.Hold, len(b.Batches))
		for i, t := range b.Batches {
			work.Go(func() (err error) {
				b.stored[i], err = c.storeBatch(ctx, b.Height(), s.Peer, t.Digest, s.Batches[t.Digest])
				return err
			})
		}
	}
	return work.Wait()
}

// storeBatch makes sure that a batch is in the store. data is the batch if a peer has sent it along.
// Otherwise it may be in the store, or has to be requested.
func (c *catchUp) storeBatch(ctx context.Context, height uint64, from bft.ID, d bft.Hash, data []byte) (ledger.Hold, error) {
	var err error
	if data == nil {
		if data, err = c.waitForArrival(ctx, d); errors.Is(err, store.ErrNotFound) {
			data, err = c.pull(ctx, height, d)
		}
		if err != nil {
			return ledger.Hold{}, err
		}
	}
	names, err := batch.Check(data)
	if err == nil {
		err = c.store.PutBatch(d, from, data) // no effect if it is here already
	}
	return ledger.Hold{Digest: d, Author: from, Values: names}, err
}

// waitForArrival reads a batch from the store. If the batch is arriving by push or by another
// request, it waits for that.
func (c *catchUp) waitForArrival(ctx context.Context, d bft.Hash) ([]byte, error) {
	in := c.fetcher.intake
	for began := time.Now(); ; {
		comes := time.Since(began) < c.fetcher.timeout() && in.isArriving(d, c.fetcher.progressTimeout) || in.isPending(d)
		data, err := logstore.ReadBatch(c.store, d)
		if !errors.Is(err, store.ErrNotFound) || !comes {
			return data, err
		}
		if err := pace.Sleep(ctx, pushGrace); err != nil {
			return nil, err
		}
	}
}

// pull asks one peer after the other for a batch, of those that have its block.
func (c *catchUp) pull(ctx context.Context, height uint64, d bft.Hash) ([]byte, error) {
	err := fmt.Errorf("batch %s: %w", d.Short(), net.ErrDown)
	var tried []bft.ID
	var without bft.IDSet
	for {
		id, ok := c.batchPeers.Pick(c.peersWith(height), tried)
		if !ok {
			if without.Len() >= c.peers.quorum.Amplify() {
				err = errors.Join(errGone, err)
			}
			return nil, err
		}
		tried = append(tried, id)
		began := time.Now()
		var data []byte
		data, err = c.pullFrom(ctx, id, d)
		c.batchPeers.Done(id, time.Since(began), err)
		var no *net.AnswerError
		if errors.As(err, &no) && strings.Contains(no.Text, store.ErrNotFound.Error()) {
			without.Add(id)
		}
		if err == nil || ctx.Err() != nil {
			return data, err
		}
	}
}

// pullFrom requests a batch from one peer, when its window has room.
func (c *catchUp) pullFrom(ctx context.Context, id bft.ID, d bft.Hash) ([]byte, error) {
	w := c.windows[id]
	if err := w.acquire(ctx); err != nil {
		return nil, err
	}
	began := time.Now()
	data, err := c.fetcher.puller.pull(ctx, id, d, nil)
	w.release(began, 2*c.fetcher.rtt(id), err)
	if err == nil {
		err = logsync.CheckDigest(data, d)
	}
	return data, err
}
