// Package catchup is the only part of a node that asks peers for blocks to store or to use. (Package node asks for their heights,
// and each answer has one block as its proof.) It does so on four occasions:
//
//   - [Syncer.Run] fetches certified blocks whose votes are gone, with their batches, and gives them to the driver;
//   - [Syncer.FetchAhead] gets blocks without payload for package mempool, whose clients wait for receipts;
//   - [Copies] lets package repair replace corrupt records;
//   - older.go gets the blocks before a snapshot: first those that a start needs (base.go), and while the node votes again the other
//     headers (backfill.go) and the values (retained.go). scarce.go reads those that few peers retain.
//
// It also serves such requests. It owns the copier of package logsync, the windows of its pulls, and the goroutines of Run. It may call
// head, peers and signer, and reaches the driver and the batches of package mempool only through its [Config].
package catchup

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/node/head"
	"abad/internal/node/peers"
	"abad/internal/node/signer"
	"abad/internal/node/wire"
	"abad/ledger"
	"abad/store"
)

const (
	// guessAfter is how long the node is without a new block or certificate before it asks peers that have not announced one.
	// Those of release 34f4a9ca announce a certificate only with their next block.
	guessAfter = time.Second
	// unaskedGuesses is how often that time passes if it lacks no block: nodes may not have signed yet.
	unaskedGuesses = 3
	// certificateTurns is how long it waits if it lacks only a certificate, which it is probably computing.
	certificateTurns = 8
	// LongestPause is how long a peer is left alone whose blocks keep being useless.
	LongestPause = 8 * time.Second
)

// Batches is the way to batches, see [mempool.Pool].
type Batches interface {
	Pull(ctx context.Context, peer bft.ID, d bft.Hash, progress func()) ([]byte, error)
	AwaitBatch(context.Context, bft.Hash) ([]byte, error)
	Turn() time.Duration
	BlockWaits(height uint64) bool
}

// Config is what a [Syncer] needs.
type Config struct {
	Peers   peers.Peers
	Head    *head.Head
	Store   *store.Store
	Reader  *logstore.Reader
	Signer  *signer.Signer
	Batches Batches
	Rules   ledger.Config
	Keys    logstore.Keys
	Log     *slog.Logger

	// Tell queues an input for the ledger.
	Tell func(context.Context, ledger.In) error
	// FirstRemembered returns the first block from which a start restores the ledger.
	FirstRemembered func() uint64
	// Hopeless is [repair.Repairer.Hopeless].
	Hopeless func(error) bool
	// TopicsBehind is Behind of package topics.
	TopicsBehind func() (behind, stalled bool)
	// Filled hears of blocks that were stored below the last one.
	Filled func(first, last uint64)
	// FilledValues is [logstore.Filled], and tells those who read values.
	FilledValues func(first, last uint64) error
}

// Syncer fetches certified blocks if peers have already deleted the votes that this node would
// need, and gives them to the driver. Package logsync chooses the peers and checks what they say.
type Syncer struct {
	conf  Config
	peers peers.Peers
	store *store.Store
	head  *head.Head
	log   *slog.Logger

	positions  *peers.Positions
	seen       uint64        // by the driver, see [peers.Positions.ChangedSince]
	missed     chan struct{} // capacity 1: see missesVotes
	Copier     *logsync.Copier
	windows    *pullWindows
	progress   logsync.Progress
	skips      logstore.SkipCheck
	filling    atomic.Bool               // the store has [fillingMeta]
	rareSince  atomic.Pointer[time.Time] // see [rarePatience]
	exhausted  atomic.Bool               // the peers have been asked for all values that the topics need
	mayGetMore atomic.Bool               // since the last round ended a batch has arrived, or at most f peers have lacked one
	resumeAt   uint64                    // the block at which a round has run out of [maxHoles], or 0; only FillValues uses it

	mu      sync.Mutex
	lacking bft.IDSet // peers that lack the next blocks or their values
	lackAt  uint64    // the height of the store when they did
}

// New serves [peers.AskBlocks], [peers.AskBlock], [peers.AskOlder] and [peers.AskNames].
func New(conf Config) *Syncer {
	nodes, known := conf.Peers.Quorum.All(), conf.Peers.Positions
	c := &Syncer{
		conf: conf, peers: conf.Peers, store: conf.Store, head: conf.Head, log: conf.Log,
		missed: make(chan struct{}, 1), positions: known, windows: newPullWindows(nodes, &known.Changed), skips: logstore.SkipCheck{Store: conf.Store},
	}
	c.Copier = logsync.New(logsync.Config{Rules: conf.Rules, Keys: conf.Keys, Source: watchedSource{conf.Source(), c}, Peers: nodes, Turn: conf.Batches.Turn})
	peers.AskBlocks.Serve(c.peers, c.serveBlocks)
	peers.AskBlock.Serve(c.peers, c.serveBlock)
	peers.AskOlder.Serve(c.peers, c.serveOlder)
	peers.AskNames.Serve(c.peers, c.serveNames)
	return c
}

// Left estimates how long it takes from one height to another.
func (c *Syncer) Left(from, to uint64) time.Duration { return c.progress.Left(from, to) }

// certified is the last block that is proved here.
func (c *Syncer) certified() uint64 { return c.head.Certified() }

// Run catches up whenever the node falls behind, until ctx ends.
func (c *Syncer) Run(ctx context.Context) {
	var watching sync.WaitGroup
	defer watching.Wait()
	watching.Go(func() { c.watchPeers(ctx) })
	for turns := 0; ctx.Err() == nil; { // for which the log has stood still
		changed := c.positions.Changed.Next()
		height, certified := c.store.Height(), c.certified()
		if len(c.positions.Proving(certified+1)) == 0 {
			select {
			case <-ctx.Done():
			case <-changed:
			}
			turns = 0
			continue
		}
		select {
		case <-ctx.Done():
		case <-c.missed:
			if c.missesVotes() {
				c.Fetch(ctx)
			}
		case <-time.After(c.conf.Batches.Turn()): // the votes or shares may be on their way
			if turns++; !c.standsAt(height, certified) {
				turns = 0
			}
			if turns >= certificateTurns || turns > 0 && len(c.positions.Proving(height+1)) > 0 || c.missesVotes() {
				c.Fetch(ctx)
			}
		}
	}
}

// Ticked is called when the driver has made all it can of the frames so far.
func (c *Syncer) Ticked() {
	if c.positions.ChangedSince(&c.seen) && c.missesVotes() {
		pace.Wake(c.missed)
	}
}

// missesVotes reports whether a correct node has deleted the votes for the next block. If that is decided here, the
// fetcher looks for its batches, and a second request would make a slow link slower.
func (c *Syncer) missesVotes() bool {
	next := c.store.Height() + 1
	return c.positions.Credible().Certified >= next && !c.conf.Batches.BlockWaits(next) || c.FarBehind()
}

// standsAt reports whether the log is still here, and does not just wait for batches.
func (c *Syncer) standsAt(height, certified uint64) bool {
	return c.store.Height() == height && c.certified() == certified && !c.conf.Batches.BlockWaits(height+1)
}

// watchPeers notices what makes other peers worth asking, apart from their frames.
func (c *Syncer) watchPeers(ctx context.Context) {
	look := time.NewTicker(guessAfter)
	defer look.Stop()
	for height, certified, still := c.store.Height(), c.certified(), 0; ; {
		links := c.peers.LinksChanged()
		c.positions.Changed.Signal()
		select {
		case <-ctx.Done():
			return
		case <-links:
		case <-look.C:
			if still++; height != c.store.Height() || certified != c.certified() {
				height, certified, still = c.store.Height(), c.certified(), 0
			}
			c.positions.Guess(still >= unaskedGuesses || still > 0 && len(c.positions.Having(height+1)) > 0)
		}
	}
}

// FarBehind reports whether a correct node has certified blocks whose votes are gone. The claim of
// a single peer does not count here. That peer is asked if blocks stop coming.
func (c *Syncer) FarBehind() bool {
	return c.positions.FarAheadOf(c.store.Height(), c.conf.Rules.Epochs)
}

const (
	// fetchedAtOnce is how many batches are fetched at once. They come from several peers, share
	// syncs of the disk, and fill links with long round trips.
	fetchedAtOnce = MaxPulls
	// maxAhead is how many values the blocks handed to the driver at once may have. Their names
	// need 16 MiB of memory, and so do those of the blocks before.
	maxAhead = ledger.MaxValues
)

// A node that is behind works on three ranges of blocks at once. It requests one and checks its
// certificates, fetches the batches of the second, and makes the third durable. Blocks enter the
// log in order, and those of a range share their syncs.

// errGone says that the values of a block cannot be had any more.
var errGone = errors.New("f+1 peers cannot supply a batch") // or there is none

// errUnreadable comes with errGone if a peer has not pruned the batch and cannot supply it. That peer may have older blocks.
var errUnreadable = errors.New("a peer cannot read a batch")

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

// Fetch fetches blocks until no peer has more, or some of them are useless.
func (c *Syncer) Fetch(ctx context.Context) {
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
			c.shunForger(ctx, s.Peer, err)
			break
		}
		c.Copier.Judge(s.Peer, nil)
		c.progress.Advance(c.log, c.certified(), c.positions.Credible().Certified)
	}
	if err == nil {
		// An error means that the node is stopping.
		_ = c.head.Wait(ctx, func() bool { return c.certified() >= applied })
	}
	c.progress.Finish(c.log, c.certified(), c.positions.Credible().Certified)
}

// blame records that blocks of a peer did not help. A liar can name batches that do not exist, and answer faster
// than all others. So another peer is next, and values count as gone only if f+1 peers agree.
func (c *Syncer) blame(from bft.ID, err error) {
	c.Copier.Judge(from, err)
	if errors.Is(err, errGone) || errors.Is(err, ledger.ErrUnsure) {
		c.notePruned(from)
	}
}

// notePruned records that a peer has pruned what this node needs next.
func (c *Syncer) notePruned(from bft.ID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if height := c.store.Height(); height != c.lackAt {
		c.lacking, c.lackAt = bft.IDSet{}, height
	}
	c.lacking.Add(from)
}

// Gone reports whether f+1 peers have failed to supply the next blocks, because they are pruned or unreadable.
func (c *Syncer) Gone() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.lackAt == c.store.Height() && c.lacking.Len() >= c.peers.Quorum.Amplify()
}

// watchedSource notices peers that have pruned the headers that are asked for.
type watchedSource struct {
	logsync.Source
	syncer *Syncer
}

func (s watchedSource) Offer(ctx context.Context, peer bft.ID, r logsync.Request) (logsync.Offer, error) {
	o, err := s.Source.Offer(ctx, peer, r)
	if errors.Is(peers.AsNotFound(err), store.ErrNotFound) {
		s.syncer.notePruned(peer)
	}
	return o, err
}

// askRanges requests one range after the other. It stops after a range whose blocks are all here: from
// there on, votes bring the blocks, and their certificates soon follow.
func (c *Syncer) askRanges(ctx context.Context, from uint64, next chan<- *logsync.Range) {
	// A node that has just come back does not know yet who has gone instead. One of f+1 has not.
	for atOnce := c.peers.Quorum.Amplify(); len(c.positions.Proving(from)) > 0; atOnce = 1 {
		r := logsync.Request{From: from, Values: logsync.NoValues, AtOnce: atOnce}
		if len(c.positions.Having(c.store.Height()+1)) > 0 && !c.onlyLags() {
			r.Values = from
		}
		blocks := min(max(c.positions.Credible().Certified, from)-from, logsync.NodeBlocks)
		r.Work = 2 * peers.AskBlocks.Cost * time.Duration(blocks) / logsync.OfferBlocks
		s := c.AskRange(ctx, r)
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

// lagWindows is how many windows of epochs a node can be behind, and still be taken to have got its peers' pushes.
const lagWindows = 3

// onlyLags reports whether the node seems to be behind because its pushes are late, and not because it was away. Whole blocks would
// then repeat most of these, and hold up the rest.
func (c *Syncer) onlyLags() bool {
	height := c.store.Height()
	return c.conf.Batches.BlockWaits(height+1) && !c.positions.FarAheadOf(height, lagWindows*c.conf.Rules.Epochs)
}

// AskRange asks the peers that can prove them for blocks.
// It returns nil if the node catches up in another way, or ctx ends.
func (c *Syncer) AskRange(ctx context.Context, r logsync.Request) *logsync.Range {
	var watching sync.WaitGroup
	defer watching.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	watching.Go(func() {
		_ = c.head.Wait(ctx, func() bool { return c.certified() >= max(r.From, c.positions.Credible().Certified) })
		cancel()
	})
	candidates := func() [][]bft.ID { // a peer that is not up to date is behind too, or has just stopped
		return [][]bft.ID{c.positions.Proving(max(r.From, c.positions.Credible().Certified)), c.positions.Proving(r.From)}
	}
	s := c.Copier.Await(ctx, candidates, c.positions.Changed.Next, r)
	if s != nil {
		s.Close() // it has no stream
	}
	return s
}

// adopt fetches the batches of a range and gives its blocks to the driver. It waits until the
// earlier blocks are durable, but not for these.
func (c *Syncer) adopt(ctx context.Context, s *logsync.Range, applied uint64) (uint64, error) {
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
		if err := c.head.Wait(ctx, func() bool { return c.store.Height() >= applied }); err != nil {
			return applied, err
		}
		if err := c.checkTaken(blocks[:n]); err != nil {
			return applied, err
		}
		for _, b := range blocks[:n] {
			if err := c.conf.Tell(ctx, ledger.Adopt{Block: b.Block.Block, Certificate: b.Certificate, Batches: b.stored}); err != nil {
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
func (c *Syncer) checkTaken(blocks []fetchedBlock) error {
	for _, b := range blocks {
		for i := range b.stored {
			if t := b.Batches[i]; len(b.stored[i].Values) != int(t.Total) {
				return misfit{b.Block.Block, fmt.Errorf("block %d: batch %s has %d values, not %d", b.Height(), t.Digest.Short(), len(b.stored[i].Values), t.Total)}
			}
		}
	}
	if blocks[0].Height() <= c.store.Height() {
		return nil
	}
	if err := c.skips.Check(blocks[0].Block.Block); err != nil {
		return misfit{blocks[0].Block.Block, err}
	}
	return nil
}

// fetchBatches makes sure that the batches of these blocks are in the store. Blocks that are
// already here need only their certificates.
func (c *Syncer) fetchBatches(ctx context.Context, s *logsync.Range, blocks []fetchedBlock) error {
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
				if b.stored[i], err = c.storeBatch(ctx, b.Height(), s.Peer, t.Digest, s.Batches[t.Digest]); err != nil {
					return misfit{b.Block.Block, err}
				}
				return nil
			})
		}
	}
	return work.Wait()
}

// storeBatch makes sure that a batch is in the store. data is the batch if a peer has sent it along.
// Otherwise it may be in the store, or has to be requested.
func (c *Syncer) storeBatch(ctx context.Context, height uint64, from bft.ID, d bft.Hash, data []byte) (ledger.Hold, error) {
	var err error
	if data == nil {
		if data, err = c.conf.Batches.AwaitBatch(ctx, d); errors.Is(err, store.ErrNotFound) {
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

// pull gets a batch from the peers that have its block. Each has a window of requests, so the quicker ones get more. What
// one of them is late with, another is asked for as soon as it has nothing else to send.
func (c *Syncer) pull(ctx context.Context, height uint64, d bft.Hash) ([]byte, error) {
	type answer struct {
		peer bft.ID
		data []byte
		err  error
	}
	var failed, refused, without bft.IDSet
	hedge := pace.Hedge[pullSlot, answer]{
		Changed: c.positions.Changed.Next,
		Pick: func(except []pullSlot, pending int) (pullSlot, bool) {
			having := c.positions.Having(height)
			if slices.ContainsFunc(having, func(id bft.ID) bool { return !without.Has(id) }) {
				having = slices.DeleteFunc(having, without.Has)
			}
			return c.windows.acquire(having, except, pending > 0)
		},
		Turn: func(_ pullSlot, pending int) (turn, longest time.Duration) {
			turn = c.conf.Batches.Turn() << min(pending, maxDoublings)
			return turn, slowTurns * turn
		},
		Ask: func(ctx context.Context, slot pullSlot, progress func()) answer {
			data, err := c.pullFrom(ctx, slot, d, progress)
			return answer{slot.peer, data, err}
		},
	}
	for a := range hedge.Answers(ctx) {
		if a.err == nil {
			return a.data, nil
		}
		if peers.Refused(a.err) {
			refused.Add(a.peer)
		}
		if errors.Is(peers.AsNotFound(a.err), store.ErrNotFound) {
			without.Add(a.peer)
		}
		if refused.Len() >= c.peers.Quorum.Wait()-1 && c.filling.Load() {
			c.rareSince.CompareAndSwap(nil, new(time.Now()))
		}
		if failed.Add(a.peer); slices.ContainsFunc(c.positions.Having(height), func(id bft.ID) bool { return !failed.Has(id) }) {
			continue
		}
		if without.Len() < c.peers.Quorum.Amplify() { // a refusal may pass, so the topics keep waiting
			c.mayGetMore.Store(true)
		}
		switch {
		case without.Len() == 0 || refused.Len() < c.peers.Quorum.Amplify():
			return nil, a.err
		case refused.Len() > without.Len():
			return nil, errors.Join(errGone, errUnreadable, a.err)
		}
		return nil, errors.Join(errGone, a.err)
	}
	return nil, context.Cause(ctx)
}

const (
	// slowTurns is for how many turns a catch-up leaves a batch to a peer that keeps sending it.
	slowTurns = 32
	// maxDoublings is how often a turn doubles with the peers that have not answered.
	maxDoublings = 4
)

// pullFrom requests a batch from one peer, and releases the slot.
func (c *Syncer) pullFrom(ctx context.Context, slot pullSlot, d bft.Hash, progress func()) ([]byte, error) {
	began := time.Now()
	data, err := c.conf.Batches.Pull(ctx, slot.peer, d, progress)
	c.windows.release(slot, began, 2*c.peers.RTT(slot.peer), err)
	if err == nil {
		err = logsync.CheckDigest(data, d)
	}
	return data, err
}

// Source returns the peers as a source of blocks.
func (c Config) Source() logsync.Source {
	return linkSource{c.Peers, c.Peers.Positions, c.Signer, c.Log}
}

// linkSource is the [logsync.Source] of a node.
type linkSource struct {
	peers     peers.Peers
	positions *peers.Positions
	certifier *signer.Signer
	log       *slog.Logger
}

func (s linkSource) Offer(ctx context.Context, peer bft.ID, r logsync.Request) (logsync.Offer, error) {
	claimed, far := s.positions.Of(peer).Certified >= r.From, s.positions.Credible().Certified >= r.From+logsync.OfferBlocks
	body := wire.BlockRequest{From: r.From, Whole: r.Values != logsync.NoValues}
	answer, err := peers.AskBlocks.Fetch(ctx, s.peers, peer, body, peers.AskBlocks.Limit, r.Progress)
	if err != nil {
		return logsync.Offer{}, err
	}
	o, err := logsync.DecodeMessage(answer)
	if err == nil && len(o.Blocks) == 0 {
		if s.positions.GuessedWrong(peer); claimed {
			err = logsync.Lie{Err: fmt.Errorf("it claims that it can prove block %d, but does not offer it", r.From)}
		}
	} else if err == nil && far && !o.Full() { // a short offer is faster than a full one, and would end the requests for those
		err = fmt.Errorf("it offers only %d blocks, far fewer than a correct node would", len(o.Blocks))
	}
	return o, err
}

// Signed asks f+1 members to sign a block.
func (s linkSource) Signed(ctx context.Context, height uint64, hash bft.Hash) error {
	_, err := s.certifier.Gather(ctx, height, hash)
	return err
}

// Failed leaves a peer alone for a turn at first, and twice as long each time.
func (s linkSource) Failed(peer bft.ID, err error) time.Duration {
	s.log.Debug("catch-up", "peer", peer, "err", err)
	return LongestPause
}
