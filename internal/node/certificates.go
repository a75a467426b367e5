package node

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sort"
	"sync"
	"sync/atomic"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/codec"
	"abad/internal/pace"
	"abad/internal/wire"
	"abad/ledger"
	"abad/store"
)

// certificateWriter stores certificates. Then it deletes what they make unnecessary: journals and
// messages for peers. Votes do not wait for it.
type certificateWriter struct {
	driver *driver
	pruner pruner
	wake   chan struct{}

	height atomic.Uint64 // the last block with a stored certificate, which also proves all earlier blocks

	mu    sync.Mutex
	certs []ledger.Certified // by height
}

func newCertificateWriter(d *driver) *certificateWriter {
	return &certificateWriter{driver: d, wake: make(chan struct{}, 1)}
}

func (w *certificateWriter) add(certs []ledger.Certified) {
	w.mu.Lock()
	w.certs = append(w.certs, certs...)
	w.mu.Unlock()
	pace.Wake(w.wake)
}

// prunePause is how often a node looks for old payload to delete. New certificates are no reason for that: an idle
// cluster has none, and a peer may have come back, or the operator may have lowered retain.
const prunePause = time.Second

func (w *certificateWriter) run(ctx context.Context) error {
	look := time.NewTicker(prunePause)
	defer look.Stop()
	if w.pruner.retain == 0 {
		look.Stop()
	}
	for {
		var err error
		select {
		case <-ctx.Done():
			return nil
		case <-w.wake:
			err = w.write()
		case <-look.C:
			if certified := w.height.Load(); certified > 0 {
				err = w.pruner.prune(certified)
			}
		}
		if err != nil {
			return err
		}
	}
}

// write stores the certificates that are ready. If the block of a certificate is not durable yet,
// the certificate waits; the block will wake the writer again.
func (w *certificateWriter) write() error {
	d := w.driver
	w.mu.Lock()
	certs := w.certs
	early := sort.Search(len(certs), func(i int) bool { return certs[i].Epoch > d.store.Height() })
	w.certs = certs[early:]
	w.mu.Unlock()
	if early == 0 {
		return nil
	}
	var ready []store.Certificate
	for _, c := range certs[:early] {
		if !c.Certificate.IsZero() { // the last block of an ended era needs none
			ready = append(ready, store.Certificate{Height: c.Epoch, Data: c.Certificate.Encode()})
		}
	}
	certified := certs[early-1].Epoch
	if err := d.store.PutCertificates(ready); err != nil {
		return err
	}
	if err := d.store.Trim(certified); err != nil {
		return fmt.Errorf("journal: %w", err)
	}
	w.height.Store(certified)
	d.transport.Release(certified)
	d.transport.SetPosition(d.position())
	d.changed.Signal()
	if err := w.pruner.prune(certified); err != nil {
		return fmt.Errorf("prune: %w", err)
	}
	return nil
}

// sharesTimeout is how long peers have to send their shares. If too few did, they are not asked
// again for as long as they were waited for.
const sharesTimeout = time.Second

// onDemandCertifier makes a certificate for a block that has none, or none yet.
type onDemandCertifier struct {
	store  *store.Store
	gather func(ctx context.Context, height uint64) (ledger.Certificate, error)
	// certified returns the last block whose certificate is stored
	certified func() uint64
	turn      chan struct{}                 // capacity 1: one at a time, because each certificate costs f+1 nodes a millisecond
	pause     time.Time                     // the end of the pause after too few nodes have answered; guarded by turn
	early     map[uint64]ledger.Certificate // made for blocks that were not proved yet; guarded by turn
}

// Certificate returns the certificate of a block, or [ErrNotFound] if there is no such block. It is
// always by the present key. So blocks from before that key have no beacon: it would have two values.
// On a busy log, a later block's certificate proves most blocks (see package ledger). These get
// their own when somebody first asks for it, and so does a new block that cannot wait. That needs
// answers from f+1 nodes, or it fails with [ErrUncertified].
func (r *Reader) Certificate(ctx context.Context, height uint64) (ledger.Certificate, error) {
	if height > 0 && height <= r.conf.Certified() && r.conf.Keys.Of(height) != r.conf.Keys.Present {
		c, err := r.onDemand.certifyOld(ctx, height)
		c.Beacon = nil
		return c, err
	}
	c, err := readCertificate(r.conf.Store, height)
	if !errors.Is(err, store.ErrNotFound) || height == 0 || height > r.conf.Store.Height() {
		return c, notFound(err)
	}
	return r.onDemand.certify(ctx, height)
}

// FormerBeacon returns the beacon of a block from before the present key, by the key of that time. It may ask other
// nodes, and fail with [ErrUncertified]. It is nil if nobody has it any more.
func (r *Reader) FormerBeacon(ctx context.Context, height uint64) ([]byte, error) {
	a, err := storedBeacon(r.conf.Store, r.conf.Keys, height)
	if err != nil || len(a.Beacon) > 0 || r.conf.FormerBeacon == nil {
		return a.Beacon, err
	}
	c, err := r.former.certifyOld(ctx, height)
	return c.Beacon, err
}

// earlyBlocks is for how many blocks that are not proved yet their own certificates are remembered.
const earlyBlocks = 64

func (o *onDemandCertifier) certify(ctx context.Context, height uint64) (ledger.Certificate, error) {
	select {
	case o.turn <- struct{}{}:
		defer func() { <-o.turn }()
	case <-ctx.Done():
		return ledger.Certificate{}, context.Cause(ctx)
	}
	c, err := readCertificate(o.store, height)
	if !errors.Is(err, store.ErrNotFound) {
		return c, err // the previous caller wanted the same
	}
	c, made := o.early[height]
	if !made {
		if c, err = o.make(ctx, height); err != nil {
			return c, err
		}
	}
	if height > o.certified() { // the protocol stores the certificates of new blocks, and counts on their order
		maps.DeleteFunc(o.early, func(h uint64, _ ledger.Certificate) bool { return h+earlyBlocks < height })
		o.early[height] = c
		return c, nil
	}
	return c, o.store.PutCertificate(height, c.Encode())
}

// certifyOld makes a certificate by the present key for a block of an earlier one. It is not stored,
// because peers expect one by the old key there.
func (o *onDemandCertifier) certifyOld(ctx context.Context, height uint64) (ledger.Certificate, error) {
	select {
	case o.turn <- struct{}{}:
		defer func() { <-o.turn }()
	case <-ctx.Done():
		return ledger.Certificate{}, context.Cause(ctx)
	}
	return o.make(ctx, height)
}

// make asks the peers, unless too few have answered a moment ago.
func (o *onDemandCertifier) make(ctx context.Context, height uint64) (c ledger.Certificate, err error) {
	began := time.Now()
	if began.Before(o.pause) {
		return c, ErrUncertified
	}
	if c, err = o.gather(ctx, height); err != nil {
		if errors.Is(err, ErrUncertified) && ctx.Err() == nil { // not because the client has gone
			o.pause = time.Now().Add(min(time.Since(began), sharesTimeout))
		}
		return c, err
	}
	return c, nil
}

// gatherCertificate makes a certificate for a block of the store.
func (n *Node) gatherCertificate(ctx context.Context, height uint64) (c ledger.Certificate, err error) {
	block, err := readBlock(n.store, height)
	if err != nil {
		return c, err
	}
	own, err := n.share(block.Header)
	if err != nil {
		return c, err
	}
	return n.gatherShares(ctx, height, block.Hash(), own)
}

// signed makes sure that a block that is not here is in the log: f+1 members sign it.
func (n *Node) signed(ctx context.Context, height uint64, hash bft.Hash) error {
	_, err := n.gatherShares(ctx, height, hash)
	return err
}

// gatherShares asks all peers for their shares and combines the first f+1 that are good.
func (n *Node) gatherShares(ctx context.Context, height uint64, hash bft.Hash, own ...ledger.Cert) (c ledger.Certificate, err error) {
	certifier := n.driver.certifier
	in := ledger.Combine{Epoch: height, Hash: hash}
	add := func(from bft.ID, share ledger.Cert) (done bool) {
		in.Block = append(in.Block, coin.Share{From: from, Sig: share.Block})
		in.Beacon = append(in.Beacon, coin.Share{From: from, Sig: share.Beacon})
		if len(in.Block) < certifier.key.Threshold() {
			return false
		}
		var bad []bft.ID
		c, bad = certifier.certificate(in)
		of := func(s coin.Share) bool { return slices.Contains(bad, s.From) }
		in.Block, in.Beacon = slices.DeleteFunc(in.Block, of), slices.DeleteFunc(in.Beacon, of)
		return !c.IsZero()
	}
	for _, share := range own {
		if add(n.config.Self, share) {
			return c, nil
		}
	}
	err = n.askAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		share, err := n.askShare(ctx, id, height)
		return func() bool { return add(id, share) }, err
	})
	if c.IsZero() {
		return c, errors.Join(ErrUncertified, err)
	}
	return c, nil
}

func (n *Node) askShare(ctx context.Context, peer bft.ID, height uint64) (c ledger.Cert, err error) {
	answer, err := n.transport.Request(ctx, peer, wire.AskShares, codec.Marshal(height), 4*ledger.ShareSize, nil)
	if err == nil {
		err = codec.Unmarshal(answer, &c)
	}
	return c, err
}

// serveShares signs a block for a peer. If the block is not here yet, it waits a little.
func (n *Node) serveShares(ctx context.Context, body []byte) ([]byte, error) {
	var height uint64
	if err := codec.Unmarshal(body, &height); err != nil {
		return nil, fmt.Errorf("request for shares: %w", err)
	}
	ctx, cancel := context.WithTimeout(ctx, sharesTimeout)
	defer cancel()
	if err := n.driver.waitFor(ctx, func() bool { return n.store.Height() >= height }); err != nil {
		return nil, err
	}
	block, err := readBlock(n.store, height)
	if err != nil {
		return nil, err
	}
	share, err := n.share(block.Header)
	if err != nil {
		return nil, err
	}
	return codec.Marshal(share), nil
}

// share signs a block of the store. The last one of an era has to wait for its certificate: the replica
// knows when to sign it.
func (n *Node) share(h ledger.BlockHeader) (c ledger.Cert, err error) {
	if h.Last && h.Epoch > n.driver.certificates.height.Load() {
		return c, ErrUncertified
	}
	return n.driver.certifier.shares(h.Epoch, h.Hash()), nil
}
