package node

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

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

// setPosition records what a peer reports about its log.
func (c *catchUp) setPosition(from bft.ID, p net.Position) {
	c.mu.Lock()
	c.positions[from] = p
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
