package mempool

import (
	"context"
	"errors"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/node/peers"
	"abad/net"
	"abad/store"
)

const (
	// UsualSize is a size that few batches exceed: the default target. Up to this size many can be
	// requested at once, to fill a link with a long round trip.
	UsualSize = defaultBatch
	// largePulls is how many larger batches may come from one peer at once. A peer can claim that
	// any answer has [batch.MaxSize].
	largePulls = 2
)

// puller requests batches from peers.
type puller struct {
	via   peers.Requester
	large []chan struct{} // per peer, capacity largePulls
}

func newPuller(nodes int, via peers.Requester) *puller {
	p := &puller{via: via, large: make([]chan struct{}, nodes)}
	for i := range p.large {
		p.large[i] = make(chan struct{}, largePulls)
	}
	return p
}

// pull requests a batch from a peer. It calls gotOn, unless nil, when more bytes have arrived. The
// caller must check the digest.
func (p *puller) pull(ctx context.Context, peer bft.ID, d bft.Hash, gotOn func()) ([]byte, error) {
	data, err := peers.AskBatch.Fetch(ctx, p.via, peer, d, UsualSize, gotOn)
	if errors.Is(err, net.ErrTooLarge) {
		select {
		case p.large[peer] <- struct{}{}:
			defer func() { <-p.large[peer] }()
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
		data, err = peers.AskBatch.Fetch(ctx, p.via, peer, d, batch.MaxSize, gotOn)
	}
	return data, err
}

// Catch-up and repair share the fetcher's limits and timing through what follows.

// Pull requests a batch from a peer. It calls progress, unless nil, when more bytes have arrived. The caller must check the digest.
func (p *Pool) Pull(ctx context.Context, peer bft.ID, d bft.Hash, progress func()) ([]byte, error) {
	return p.fetcher.puller.pull(ctx, peer, d, progress)
}

// Turn is how long a peer may send nothing while the log waits for its answer.
func (p *Pool) Turn() time.Duration { return p.fetcher.turn() }

// BlockWaits reports whether a decided block of this height or a later one has waited for batches.
func (p *Pool) BlockWaits(height uint64) bool { return p.fetcher.blockWaits(height) }

// AwaitBatch reads a batch from the store. If the batch is arriving by push or by another
// request, it waits for that.
func (p *Pool) AwaitBatch(ctx context.Context, d bft.Hash) ([]byte, error) {
	in := p.fetcher.intake
	for began := time.Now(); ; {
		comes := time.Since(began) < p.fetcher.timeout() && in.isArriving(d, p.fetcher.urgentProgressTimeout)
		if err := in.awaitStored(d); err != nil {
			return nil, err
		}
		data, err := logstore.ReadBatch(p.conf.Store, d)
		if !errors.Is(err, store.ErrNotFound) || !comes {
			return data, err
		}
		if err := pace.Sleep(ctx, p.fetcher.grace()); err != nil {
			return nil, err
		}
	}
}
