package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/batch"
	"abad/bft"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/logsync"
	"abad/internal/pace"
	"abad/internal/wire"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

const (
	// catchUpAfter is how long a node that is slightly behind waits for votes before it requests
	// blocks.
	catchUpAfter = 200 * time.Millisecond
	// certificateAfter is the same for certificates, which come less often than blocks.
	certificateAfter = time.Second
	// maxCatchUpPause is how long the pause between attempts gets while peers have nothing to offer.
	maxCatchUpPause = 32 * catchUpAfter
)

// catchUp fetches certified blocks if peers have already deleted the votes that this node would
// need, and gives them to the driver. Package logsync chooses the peers and checks what they say.
type catchUp struct {
	peers   peers
	epochs  int // see [Config]
	store   *store.Store
	head    *head
	fetcher *fetcher
	tell    func(context.Context, ledger.In) error
	log     *slog.Logger

	copier     *logsync.Copier
	batchPeers *logsync.Peers // chooses whom to ask for batches
	windows    []*pullWindow  // by peer
	progress   logsync.Progress
	skips      logstore.SkipCheck
	witnesses  bft.IDSet // peers whose blocks have values that are gone
	told       sync.Once // that they are

	mu        sync.Mutex
	positions []net.Position
	reported  bft.IDSet     // the peers that have told theirs
	wake      chan struct{} // capacity 1: some peer is ahead
	linked    chan struct{} // capacity 1: a link is up again
}

func (n *Node) newCatchUp(d *driver) *catchUp {
	nodes, source := n.quorum.All(), linkSource{n.peers, d.certifier, n.config.Log}
	return &catchUp{
		peers: n.peers, epochs: n.config.Epochs, store: n.store, head: n.head, fetcher: d.fetcher, tell: d.tell, log: n.config.Log,
		copier:     logsync.New(logsync.Config{Rules: n.rules, Keys: n.keys, Source: source, Peers: nodes}),
		batchPeers: logsync.NewPeers(nodes), windows: newPullWindows(nodes), skips: logstore.SkipCheck{Store: n.store},
		positions: make([]net.Position, nodes), wake: make(chan struct{}, 1), linked: make(chan struct{}, 1),
	}
}

// setPosition records what a peer reports about its log.
func (c *catchUp) setPosition(from bft.ID, p net.Position) {
	c.mu.Lock()
	c.positions[from] = p
	c.reported.Add(from)
	c.mu.Unlock()
	if mayHave(p) > c.certified() {
		pace.Wake(c.wake)
	}
}

// mayHave is the highest block that a peer may have with a certificate by now. In an idle cluster
// nobody announces the last certificates, so the last committed block counts.
func mayHave(p net.Position) uint64 { return max(p.Committed, p.Certified) }

// position returns what a peer last reported.
func (c *catchUp) position(id bft.ID) net.Position {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.positions[id]
}

// hasPosition reports whether a peer has reported at all.
func (c *catchUp) hasPosition(id bft.ID) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.reported.Has(id)
}

// certified is the last block that is proved here.
func (c *catchUp) certified() uint64 { return c.head.certified.Load() }

// credibleHeight is a height that some correct node has certified: the (f+1)th highest claim.
func (c *catchUp) credibleHeight() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	claims := make([]uint64, 0, len(c.positions))
	for _, p := range c.positions {
		claims = append(claims, p.Certified)
	}
	slices.Sort(claims)
	return claims[len(claims)-c.peers.quorum.Amplify()]
}

// peersWith returns the peers that may have block h with its certificate.
func (c *catchUp) peersWith(h uint64) (peers []bft.ID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for id, p := range c.positions {
		if mayHave(p) >= h && bft.ID(id) != c.peers.self {
			peers = append(peers, bft.ID(id))
		}
	}
	return peers
}

func (c *catchUp) run(ctx context.Context) {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	var blocks, certificates stallTimer
	backoff := pace.Backoff{Min: 2 * catchUpAfter, Max: maxCatchUpPause}
	for {
		if len(c.peersWith(c.certified()+1)) == 0 {
			select {
			case <-ctx.Done():
				return
			case <-c.wake:
				blocks, certificates = stallTimer{}, stallTimer{} // there was nothing to wait for until now
				continue
			}
		}
		// Blocks may arrive without certificates, if peers have deleted their shares. Then this
		// node could never delete its journal.
		now := time.Now()
		stuck := blocks.stalledFor(c.store.Height(), now) >= catchUpAfter && c.missesBlock() ||
			certificates.stalledFor(c.certified(), now) >= certificateAfter && c.certified() < c.store.Height()
		if !stuck {
			backoff.Reset()
		}
		pause := catchUpAfter
		if stuck || c.farBehind() {
			if c.fetch(ctx) {
				backoff.Reset()
				continue
			}
			pause = backoff.Next()
		}
		timer.Reset(max(pause, c.fetcher.grace()))
		select {
		case <-ctx.Done():
			return
		case <-c.linked:
			backoff.Reset() // this peer may have what the others lack
		case <-timer.C:
		}
	}
}

// stallTimer watches a number that should grow.
type stallTimer struct {
	value uint64
	since time.Time
}

// stalledFor returns for how long the number has not changed.
func (t *stallTimer) stalledFor(value uint64, now time.Time) time.Duration {
	if t.since.IsZero() || value != t.value {
		t.value, t.since = value, now
	}
	return now.Sub(t.since)
}

// missesBlock reports whether a peer has the next block and this node is not just waiting for
// batches of it. The fetcher looks for those already, and a second request would make a slow link
// slower.
func (c *catchUp) missesBlock() bool {
	next := c.store.Height() + 1
	return len(c.peersWith(next)) > 0 && !c.fetcher.blockWaits(next)
}

// farBehind reports whether a correct node has certified blocks whose votes are gone. The claim of
// a single peer does not count here. That peer is asked if blocks stop coming.
func (c *catchUp) farBehind() bool {
	return c.credibleHeight() > c.store.Height()+uint64(c.epochs)
}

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
		if no, ok := errors.AsType[*net.AnswerError](err); ok && codeOrReleasedText(no) == net.CodeNotFound {
			without.Add(id)
		}
		if err == nil || ctx.Err() != nil {
			return data, err
		}
	}
}

// codeOrReleasedText returns the code of a refusal. Peers of release 34f4a9ca and earlier send none, so their text
// stands in for it. Nothing else reads a peer's texts.
func codeOrReleasedText(no *net.AnswerError) net.Code {
	if no.Code == net.CodeNone && strings.Contains(no.Text, "not in the store") {
		return net.CodeNotFound
	}
	return no.Code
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

// linkSource is the [logsync.Source] of a node.
type linkSource struct {
	peers     peers
	certifier *certifier
	log       *slog.Logger
}

func (s linkSource) Offer(ctx context.Context, peer bft.ID, r logsync.Request) (logsync.Offer, error) {
	body := codec.Marshal(wire.BlockRequest{From: r.From, Whole: r.Values != logsync.NoValues})
	answer, err := s.peers.transport.Request(ctx, peer, wire.AskBlocks, body, logsync.MaxOfferBytes, nil)
	if err != nil {
		return logsync.Offer{}, err
	}
	return logsync.DecodeMessage(answer)
}

// Signed asks f+1 members to sign a block.
func (s linkSource) Signed(ctx context.Context, height uint64, hash bft.Hash) error {
	_, err := s.certifier.gather(ctx, s.peers, height, hash)
	return err
}

// Failed leaves no peer alone: it may be the only one with a block, and this node may be needed for a quorum.
func (s linkSource) Failed(peer bft.ID, err error) time.Duration {
	if !errors.Is(err, net.ErrDown) {
		s.log.Debug("catch-up", "peer", peer, "err", err)
	}
	return 0
}

const (
	// startPulls is how many batches a catch-up requests from one peer at once before it knows the
	// link, and maxPulls is the most that it ever requests.
	startPulls = 4
	maxPulls   = 48
	// If answers take less than quickAnswer, more are requested at once. If they take longer than
	// slowAnswer, fewer are: answers share the link, so more of them make each one slower.
	quickAnswer = time.Second
	slowAnswer  = 2 * time.Second
)

// pullWindow limits how many batches are requested from one peer at once. It grows by one while
// answers are quick, and halves when they are slow, like the window of TCP. QUIC's own window
// cannot do this: it shares a link fairly among all answers, so that on a slow link none of them arrives in time.
type pullWindow struct {
	mu          sync.Mutex
	size        int
	least, most int // of size; a benchmark fixes it
	inFlight    int
	shrunk      time.Time     // older requests say nothing about the size since then
	freed       chan struct{} // closed and replaced when there is room again
}

func newPullWindows(n int) []*pullWindow {
	list := make([]*pullWindow, n)
	for i := range list {
		list[i] = &pullWindow{size: startPulls, least: 1, most: maxPulls, freed: make(chan struct{})}
	}
	return list
}

// acquire waits until there is room for a request.
func (w *pullWindow) acquire(ctx context.Context) error {
	for {
		w.mu.Lock()
		if w.inFlight < w.size {
			w.inFlight++
			w.mu.Unlock()
			return nil
		}
		freed := w.freed
		w.mu.Unlock()
		select {
		case <-freed:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// release ends a request that started at began, and adapts the size. The round-trip time does not
// count, because it says nothing about the link's capacity.
func (w *pullWindow) release(began time.Time, trip time.Duration, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	took := time.Since(began) - trip
	switch full := w.inFlight >= w.size; {
	case err != nil && !errors.Is(err, net.ErrSlow): // not about the link's capacity
	case err == nil && took < quickAnswer && full:
		w.size = min(w.size+1, w.most)
	case (err != nil || took > slowAnswer) && began.After(w.shrunk):
		w.size, w.shrunk = max(w.size/2, w.least), time.Now()
	}
	w.inFlight--
	close(w.freed)
	w.freed = make(chan struct{})
}
