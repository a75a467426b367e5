package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sort"
	"sync"
	"sync/atomic"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/codec"
	"abad/internal/logstore"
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

// sharesTimeout is how long peers have to send their shares.
const sharesTimeout = time.Second

// gatherCertificate makes a certificate for a block of the store.
func (n *Node) gatherCertificate(ctx context.Context, height uint64) (c ledger.Certificate, err error) {
	block, err := logstore.ReadBlock(n.store, height)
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
		return c, errors.Join(logstore.ErrUncertified, err)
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
	block, err := logstore.ReadBlock(n.store, height)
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
		return c, logstore.ErrUncertified
	}
	return n.driver.certifier.shares(h.Epoch, h.Hash()), nil
}
