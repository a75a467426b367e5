package signer

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sort"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/log/logstore"
	"abad/internal/node/head"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

// certificateWriter stores certificates. Then it deletes what they make unnecessary: journals and
// messages for peers. Votes do not wait for it.
type certificateWriter struct {
	store     *store.Store
	transport *net.Transport
	head      *head.Head
	pruner    *logstore.Pruner
	reader    *logstore.Reader
	prunes    bool // there is a limit on what is retained
	wake      chan struct{}

	mu    sync.Mutex
	certs []ledger.Certified // by height
}

func (w *certificateWriter) add(certs []ledger.Certified) {
	w.mu.Lock()
	w.certs = append(w.certs, certs...)
	w.mu.Unlock()
	pace.Wake(w.wake)
}

// PrunePause is how often a node looks for old payload to delete. New certificates are no reason for that: an idle
// cluster has none, and a peer may have come back, or the operator may have lowered retain.
const PrunePause = time.Second

func (w *certificateWriter) run(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-w.wake:
		}
		if err := w.write(); err != nil && !errors.Is(err, store.ErrCorrupt) { // pruning goes on after the repair
			return err
		}
	}
}

// KeepPruning deletes all values that are due, again and again until ctx ends. [Signer.Run] includes it.
func (c *Signer) KeepPruning(ctx context.Context) error {
	for more := false; ctx.Err() == nil && (more || pace.Sleep(ctx, PrunePause) == nil); {
		var err error
		if certified := c.head.Certified(); certified > 0 {
			more, err = c.certificates.pruner.Prune(certified)
		}
		if errors.Is(err, store.ErrCorrupt) { // it goes on after the repair
			more = false
		} else if err != nil {
			return fmt.Errorf("prune: %w", err)
		}
	}
	return nil
}

// write stores the certificates that are ready. If the block of a certificate is not durable yet,
// the certificate waits; the block will wake the writer again.
func (w *certificateWriter) write() error {
	w.mu.Lock()
	certs := w.certs
	early := sort.Search(len(certs), func(i int) bool { return certs[i].Epoch > w.store.Height() })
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
	if err := w.store.PutCertificates(ready); err != nil {
		return err
	}
	if err := w.store.Trim(certified); err != nil {
		return fmt.Errorf("journal: %w", err)
	}
	w.head.SetCertified(certified)
	w.transport.Release(certified)
	w.transport.SetPosition(w.head.Position())
	w.head.Changed.Signal()
	if err := w.reader.StoreEarly(); err != nil {
		return err
	}
	if _, err := w.pruner.Prune(certified); err != nil {
		return fmt.Errorf("prune: %w", err)
	}
	return nil
}

// Certify makes a certificate for a block of the store.
func (c *Signer) Certify(ctx context.Context, height uint64) (cert ledger.Certificate, err error) {
	block, err := logstore.ReadBlock(c.store, height)
	if err != nil {
		return cert, err
	}
	if c.RestsOnRetiredKey(height) {
		return c.Gather(ctx, height, block.Hash())
	}
	own, err := c.signBlock(block.Header)
	if err != nil {
		return cert, err
	}
	return c.Gather(ctx, height, block.Hash(), own)
}

// serveShares signs a block for a peer. If the block is not here yet, it waits a little.
func (c *Signer) serveShares(ctx context.Context, _ bft.ID, height uint64) (ledger.Cert, error) {
	ctx, cancel := context.WithTimeout(ctx, retry.Hold)
	defer cancel()
	if err := c.head.Wait(ctx, func() bool { return c.store.Height() >= height }); err != nil {
		return ledger.Cert{}, err
	}
	block, err := logstore.ReadBlock(c.store, height)
	if err != nil {
		return ledger.Cert{}, err
	}
	return c.signBlock(block.Header)
}

// signBlock signs a block of the store. The last one of an era has to wait for its certificate: the replica
// knows when to sign it.
func (c *Signer) signBlock(h ledger.BlockHeader) (cert ledger.Cert, err error) {
	if h.Last && h.Epoch > c.head.Certified() || c.RestsOnRetiredKey(h.Epoch) {
		return cert, logstore.ErrUncertified
	}
	return c.shares(h.Epoch, h.Hash()), nil
}

// RestsOnRetiredKey reports whether a block of the store is of an earlier key, and does not lead to a known end of an
// era yet. This node may have taken it from former members while it was away, so it must not vouch for it. The same holds for
// all blocks of a backup that is not confirmed.
func (c *Signer) RestsOnRetiredKey(block uint64) bool {
	if c.head.Unconfirmed() {
		return true
	}
	if block == 0 || c.keys.Of(block) == c.keys.Present {
		return false
	}
	height := c.store.Height()
	return !slices.ContainsFunc(c.keys.Ended[c.keys.Ended.Of(block)-1:], func(end bft.Tip) bool { return end.Height <= height })
}
