package node

import (
	"context"
	"errors"
	"sync"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/wire"
	"abad/net"
)

const (
	// usualSize is a size that few batches exceed: the default target. Up to this size many can be
	// requested at once, to fill a link with a long round trip.
	usualSize = defaultBatch
	// largePulls is how many larger batches may come from one peer at once. A peer can claim that
	// any answer has [batch.MaxSize].
	largePulls = 2
)

// puller requests batches from peers.
type puller struct {
	request func(ctx context.Context, to bft.ID, kind byte, body []byte, limit int, gotOn func()) ([]byte, error)
	large   []chan struct{} // per peer, capacity largePulls
}

func newPuller(nodes int, t *net.Transport) *puller {
	p := &puller{request: t.Request, large: make([]chan struct{}, nodes)}
	for i := range p.large {
		p.large[i] = make(chan struct{}, largePulls)
	}
	return p
}

// pull requests a batch from a peer. It calls gotOn, unless nil, when more bytes have arrived. The
// caller must check the digest.
func (p *puller) pull(ctx context.Context, peer bft.ID, d bft.Hash, gotOn func()) ([]byte, error) {
	data, err := p.request(ctx, peer, wire.AskBatch, d[:], usualSize, gotOn)
	if errors.Is(err, net.ErrTooLarge) {
		select {
		case p.large[peer] <- struct{}{}:
			defer func() { <-p.large[peer] }()
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
		data, err = p.request(ctx, peer, wire.AskBatch, d[:], batch.MaxSize, gotOn)
	}
	return data, err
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
