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
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/pace"
	"abad/internal/wire"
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

var (
	errNoBlocks = errors.New("no such block")          // the peer has no certificate for it yet
	errGone     = errors.New("f+1 peers lack a batch") // or there is none
)

// blockRange is a list of consecutive blocks. The last one has a certificate, or is the last block
// of an ended era. That proves the others.
type blockRange struct {
	from    bft.ID // the peer that sent them
	blocks  []fetchedBlock
	batches map[bft.Hash][]byte // those that the peer sent along
}

// ProvedBlock is a block that is in the log of the cluster.
type ProvedBlock struct {
	*ledger.Block
	Certificate ledger.Certificate // zero: a later block's certificate proves it
}

func (b *ProvedBlock) height() uint64 { return b.Header.Epoch }

// fetchedBlock is a block that is not in the log yet.
type fetchedBlock struct {
	ProvedBlock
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

// catchUp fetches blocks until no peer has more, or none sends any. It reports whether the log has
// grown.
func (f *follower) catchUp(ctx context.Context) bool {
	ctx, cancel := context.WithCancel(ctx)
	var asking sync.WaitGroup
	defer asking.Wait()
	defer cancel()
	begin := f.certified()
	applied := begin // the last block given to the driver
	next := make(chan *blockRange, 1)
	asking.Go(func() {
		defer close(next)
		f.ask(ctx, begin+1, next)
	})
	var err error
	for s := range next {
		if applied, err = f.apply(ctx, s, applied); err != nil {
			f.driver.log.Debug("catch-up", "peer", s.from, "err", err)
			f.useless(s.from, err)
			break
		}
		f.progress.note(f.driver.log, f.certified(), f.credibleHeight())
	}
	if err == nil {
		// An error means that the node is stopping.
		_ = f.driver.head.waitFor(ctx, func() bool { return f.certified() >= applied })
	}
	f.progress.done(f.driver.log, f.certified(), f.credibleHeight())
	return f.certified() > begin
}

// useless notes that blocks of a peer did not help. A liar can name batches that do not exist, and answer faster
// than all others. So another peer is next, and the operator hears of lost values only if f+1 peers agree.
func (f *follower) useless(from bft.ID, err error) {
	f.blockPeers.blame(from)
	if !errors.Is(err, errGone) && !errors.Is(err, ledger.ErrUnsure) {
		return
	}
	if f.without.Add(from); f.without.Len() >= f.driver.quorum.Amplify() {
		f.told.Do(func() {
			f.driver.log.Warn("the other nodes no longer have old values that this node needs: stop it, move its data away, and restore a backup of another node", "block", f.certified()+1)
		})
	}
}

// ask requests one range after the other. It stops after a range whose blocks are all here: from
// there on, votes bring the blocks, and their certificates soon follow.
func (f *follower) ask(ctx context.Context, from uint64, next chan<- *blockRange) {
	for {
		s := f.askOne(ctx, from, from > f.driver.store.Height())
		if s == nil {
			return
		}
		select {
		case next <- s:
		case <-ctx.Done():
			return
		}
		from += uint64(len(s.blocks))
		if from-1 <= f.driver.store.Height() {
			return
		}
	}
}

// askOne requests blocks from a height on, from one peer after the other until one sends some.
// whole asks for their small batches too.
func (f *follower) askOne(ctx context.Context, from uint64, whole bool) *blockRange {
	var tried bft.IDSet
	for {
		id, ok := f.blockPeers.take(f.peersWith(from), tried)
		if !ok {
			if f.chainSlow {
				f.chainTime, f.chainSlow = 2*f.chainTime, false
			}
			return nil
		}
		tried.Add(id)
		began := time.Now()
		s, err := f.askPeer(ctx, id, from, whole)
		if errors.Is(err, errNoBlocks) {
			f.blockPeers.done(id, time.Since(began), nil)
			continue
		}
		f.blockPeers.done(id, time.Since(began), err)
		if err == nil {
			return s
		}
		if ctx.Err() != nil {
			return nil
		}
		if !errors.Is(err, net.ErrDown) {
			f.driver.log.Debug("catch-up", "peer", id, "from", from, "err", err)
		}
	}
}

func (f *follower) askPeer(ctx context.Context, id bft.ID, from uint64, whole bool) (*blockRange, error) {
	s, err := f.request(ctx, id, from, whole)
	if err == nil {
		err = f.confirm(ctx, s)
	}
	return s, err
}

func (f *follower) request(ctx context.Context, id bft.ID, from uint64, whole bool) (*blockRange, error) {
	answer, err := f.driver.transport.Request(ctx, id, wire.AskBlocks, codec.Marshal(wire.BlockRequest{From: from, Whole: whole}), maxRangeBytes, nil)
	if err != nil {
		return nil, err
	}
	return f.check(id, from, answer)
}

// confirm makes sure that blocks of an earlier key are in the log. Their certificates do not prove it any
// more: former members may have kept their shares of that key, or lost them to a thief. So f+1 present members
// have to sign the last one, or it has to lead to the end of its era, whose hash is known. That takes
// longer, but one correct member with the old blocks is enough.
func (f *follower) confirm(ctx context.Context, s *blockRange) error {
	last := &s.blocks[len(s.blocks)-1]
	keys := f.driver.certifier.keys
	if _, known := f.rules.Ended.At(last.height()); known || keys.Of(last.height()) == keys.Present {
		return nil
	}
	if hash, known := f.chain.at(last.height()); known && hash == last.Hash() {
		return nil
	}
	few := f.signed(ctx, last.height(), last.Hash())
	if few == nil {
		return nil
	}
	if err := f.followChain(ctx, s.from, last); err != nil {
		return fmt.Errorf("block %d of an earlier key: %w", last.height(), errors.Join(few, err))
	}
	return nil
}

// chain has the hashes of consecutive blocks that lead to the end of their era.
type chain struct {
	from   uint64 // the height of the first one
	hashes []bft.Hash
}

// maxChain is how many hashes a node keeps: 8 MiB.
const maxChain = 1 << 18

func (c *chain) at(height uint64) (h bft.Hash, known bool) {
	if height < c.from || height-c.from >= uint64(len(c.hashes)) {
		return h, false
	}
	return c.hashes[height-c.from], true
}

// chainTime is how long a peer has at first to lead to the end of an era. After all peers have had their turn,
// they get twice as long. A faulty one could send one block after the other for years.
const chainTime = 10 * time.Second

// followChain reads the log of a peer from a block to the end of its era, and keeps the hashes.
func (f *follower) followChain(ctx context.Context, id bft.ID, b *fetchedBlock) (err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, f.chainTime, net.ErrSlow)
	defer cancel()
	defer func() { f.chainSlow = f.chainSlow || errors.Is(err, net.ErrSlow) }()
	c, previous := chain{b.height(), []bft.Hash{b.Hash()}}, b.Hash()
	for height := b.height() + 1; ; {
		s, err := f.request(ctx, id, height, false)
		if err != nil {
			return err
		}
		if s.blocks[0].Header.Previous != previous {
			return fmt.Errorf("block %d does not follow", height)
		}
		for i := range s.blocks {
			previous = s.blocks[i].Hash()
			if len(c.hashes) < maxChain {
				c.hashes = append(c.hashes, previous)
			}
			if _, end := f.rules.Ended.At(s.blocks[i].height()); end { // check has compared the hash
				f.chain = c
				return nil
			}
		}
		height += uint64(len(s.blocks))
	}
}

// check decodes an answer with blocks and verifies it.
func (f *follower) check(id bft.ID, from uint64, answer []byte) (*blockRange, error) {
	var a blocksAnswer
	if err := codec.Unmarshal(answer, &a); err != nil {
		return nil, fmt.Errorf("answer with blocks: %w", err)
	}
	if len(a.Blocks) == 0 {
		return nil, errNoBlocks
	}
	proved, err := checkBlocks(f.rules, f.driver.certifier.keys, from, a.Blocks)
	if err != nil {
		return nil, err
	}
	s := &blockRange{from: id, blocks: make([]fetchedBlock, len(proved)), batches: make(map[bft.Hash][]byte, len(a.Batches))}
	for i, b := range proved {
		s.blocks[i].ProvedBlock = b
	}
	for _, data := range a.Batches {
		s.batches[batch.Digest(data)] = data
	}
	return s, nil
}

// checkBlocks verifies blocks from somebody who may lie. There must be at least one.
func checkBlocks(rules ledger.Config, keys logstore.Keys, from uint64, raw []certifiedBlock) ([]ProvedBlock, error) {
	if len(raw) > maxRangeBlocks {
		return nil, fmt.Errorf("answer with %d blocks", len(raw))
	}
	blocks := make([]ProvedBlock, len(raw))
	for i, r := range raw {
		block, err := ledger.DecodeBlock(r.Block)
		if err != nil {
			return nil, err
		}
		if block.Header.Epoch != from+uint64(i) {
			return nil, fmt.Errorf("block %d where %d was asked for", block.Header.Epoch, from+uint64(i))
		}
		if i > 0 && block.Header.Previous != blocks[i-1].Hash() {
			return nil, fmt.Errorf("block %d does not follow the one before it", block.Header.Epoch)
		}
		if err := rules.Check(block.Header); err != nil {
			return nil, err
		}
		blocks[i] = ProvedBlock{block, r.Certificate}
	}
	last := blocks[len(blocks)-1]
	if _, known := rules.Ended.At(last.height()); last.Certificate.IsZero() && !known {
		return nil, fmt.Errorf("answer with %d blocks, and nothing that proves the last one", len(raw))
	}
	return blocks, verifyAll(keys, blocks)
}

// apply fetches the batches of a range and gives its blocks to the driver. It waits until the
// earlier blocks are durable, but not for these.
func (f *follower) apply(ctx context.Context, s *blockRange, applied uint64) (uint64, error) {
	for blocks := s.blocks; len(blocks) > 0; {
		n, weight := 1, blocks[0].weight()
		for n < len(blocks) && weight+blocks[n].weight() <= maxAhead && !blocks[n].Unproved() {
			weight += blocks[n].weight()
			n++
		}
		if err := f.fetchBatches(ctx, s, blocks[:n]); err != nil {
			return applied, err
		}
		if err := f.driver.head.waitFor(ctx, func() bool { return f.driver.store.Height() >= applied }); err != nil {
			return applied, err
		}
		if err := f.checkTaken(blocks[:n]); err != nil {
			return applied, err
		}
		for _, b := range blocks[:n] {
			if err := f.driver.tell(ctx, ledger.Adopt{Block: b.Block, Certificate: b.Certificate, Batches: b.stored}); err != nil {
				return applied, err
			}
			applied = b.height()
		}
		blocks = blocks[n:]
	}
	return applied, nil
}

// checkTaken checks what blocks say that they took from their batches. Only the first one can be
// [ledger.Block.Unproved]. The store has all blocks before it.
func (f *follower) checkTaken(blocks []fetchedBlock) error {
	for _, b := range blocks {
		for i := range b.stored {
			if t := b.Batches[i]; len(b.stored[i].Values) != int(t.Total) {
				return fmt.Errorf("block %d: batch %s has %d values, not %d", b.height(), t.Digest.Short(), len(b.stored[i].Values), t.Total)
			}
		}
	}
	if blocks[0].height() <= f.driver.store.Height() {
		return nil
	}
	return f.skips.Check(blocks[0].Block)
}

// fetchBatches makes sure that the batches of these blocks are in the store. Blocks that are
// already here need only their certificates.
func (f *follower) fetchBatches(ctx context.Context, s *blockRange, blocks []fetchedBlock) error {
	have := f.driver.store.Height()
	work, ctx := errgroup.WithContext(ctx)
	work.SetLimit(fetchedAtOnce)
	for i := range blocks {
		b := &blocks[i]
		if b.height() <= have {
			continue
		}
		b.stored = make([]ledger.Hold, len(b.Batches))
		for i, t := range b.Batches {
			work.Go(func() (err error) {
				b.stored[i], err = f.batch(ctx, b.height(), s.from, t.Digest, s.batches[t.Digest])
				return err
			})
		}
	}
	return work.Wait()
}

// batch makes sure that a batch is in the store. data is the batch if a peer has sent it along.
// Otherwise it may be in the store, or has to be requested.
func (f *follower) batch(ctx context.Context, height uint64, from bft.ID, d bft.Hash, data []byte) (ledger.Hold, error) {
	var err error
	if data == nil {
		if data, err = f.waitForArrival(ctx, d); errors.Is(err, store.ErrNotFound) {
			data, err = f.pull(ctx, height, d)
		}
		if err != nil {
			return ledger.Hold{}, err
		}
	}
	names, err := batch.Check(data)
	if err == nil {
		err = f.driver.store.PutBatch(d, from, data) // no effect if it is here already
	}
	return ledger.Hold{Digest: d, Author: from, Values: names}, err
}

// waitForArrival reads a batch from the store. If the batch is arriving by push or by another
// request, it waits for that.
func (f *follower) waitForArrival(ctx context.Context, d bft.Hash) ([]byte, error) {
	in := f.driver.fetcher.intake
	for began := time.Now(); ; {
		comes := time.Since(began) < f.driver.fetcher.timeout() && in.isArriving(d, f.driver.fetcher.progressTimeout) || in.isPending(d)
		data, err := logstore.ReadBatch(f.driver.store, d)
		if !errors.Is(err, store.ErrNotFound) || !comes {
			return data, err
		}
		if err := pace.Sleep(ctx, pushGrace); err != nil {
			return nil, err
		}
	}
}

// pull asks one peer after the other for a batch, of those that have its block.
func (f *follower) pull(ctx context.Context, height uint64, d bft.Hash) ([]byte, error) {
	err := fmt.Errorf("batch %s: %w", d.Short(), net.ErrDown)
	var tried, without bft.IDSet
	for {
		id, ok := f.batchPeers.take(f.peersWith(height), tried)
		if !ok {
			if without.Len() >= f.driver.quorum.Amplify() {
				err = errors.Join(errGone, err)
			}
			return nil, err
		}
		tried.Add(id)
		began := time.Now()
		var data []byte
		data, err = f.pullFrom(ctx, id, d)
		f.batchPeers.done(id, time.Since(began), err)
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
func (f *follower) pullFrom(ctx context.Context, id bft.ID, d bft.Hash) ([]byte, error) {
	w := f.windows[id]
	if err := w.enter(ctx); err != nil {
		return nil, err
	}
	began := time.Now()
	data, err := f.driver.fetcher.puller.pull(ctx, id, d, nil)
	w.leave(began, 2*f.driver.fetcher.rtt(id), err)
	if err == nil && batch.Digest(data) != d {
		err = fmt.Errorf("batch %s: the bytes have another digest", d.Short())
	}
	return data, err
}
