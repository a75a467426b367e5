package logstore

import (
	"context"
	"errors"
	"sync"
	"time"

	"abad/ledger"
	"abad/store"
)

// Certificate returns the certificate of a block, or [ErrNotFound] if there is no such block. It is
// always by the present key. So blocks from before that key have no beacon: it would have two values.
// A later block's certificate proves most blocks (see package ledger). These get
// their own when somebody first asks for it, and so does a new block that cannot wait. That needs
// answers from f+1 nodes, or it fails with [ErrUncertified].
func (r *Reader) Certificate(ctx context.Context, height uint64) (ledger.Certificate, error) {
	if height > 0 && height <= r.conf.Store.Height() && r.conf.Keys.Of(height) != r.conf.Keys.Present {
		return r.resigned(ctx, height)
	}
	c, err := ReadCertificate(r.conf.Store, height)
	if errors.Is(err, ErrPruned) && r.conf.Store.IsKept(height) { // pruning has spared a block that had none
		return r.spared(ctx, height)
	}
	if !errors.Is(err, store.ErrNotFound) || errors.Is(err, ErrPruned) || height == 0 || height > r.conf.Store.Height() {
		return c, notFound(err)
	}
	return r.onDemand.certify(ctx, height)
}

// spared returns the certificate of a block that pruning has spared without one. The block's segment is gone, so it is kept like
// one by a later key.
func (r *Reader) spared(ctx context.Context, height uint64) (ledger.Certificate, error) {
	signature, _ := r.readResigned(r.conf.Keys.Present, height) // the peers can replace a damaged one
	if beacon, _ := r.StoredBeacon(height); signature != nil && beacon != nil {
		return ledger.Certificate{Block: signature, Beacon: beacon}, nil
	}
	c, err := r.onDemand.certifyOld(ctx, height)
	if err == nil && signature == nil && HasRoom(r.conf.Store) {
		_ = r.conf.Store.SetMeta(resignedName(r.conf.Keys.Present, height), c.Block) // a full disk still serves readers
	}
	return c, err
}

// maxPause limits the pause after too few peers have answered. They are not asked again for as long as they were
// waited for.
const maxPause = time.Second

// onDemandCertifier makes a certificate for a block that has none, or none yet.
type onDemandCertifier struct {
	store  *store.Store
	gather func(ctx context.Context, height uint64) (ledger.Certificate, error)
	// certified returns the last block whose certificate is stored
	certified func() uint64
	turn      turn      // one at a time, because each certificate costs f+1 nodes a millisecond
	pause     time.Time // the end of the pause after too few nodes have answered; guarded by turn

	mu    sync.Mutex
	early map[uint64]ledger.Certificate // made for blocks that were not proved yet, so at most [ledger.MaxUncertified]
}

func (o *onDemandCertifier) certify(ctx context.Context, height uint64) (ledger.Certificate, error) {
	if c, made := o.madeEarly(height); made {
		return c, nil
	}
	end, err := o.turn.await(ctx)
	if err != nil {
		return ledger.Certificate{}, err
	}
	defer end()
	if c, made := o.madeEarly(height); made {
		return c, nil
	}
	c, err := ReadCertificate(o.store, height)
	if !errors.Is(err, store.ErrNotFound) {
		return c, err // the previous caller wanted the same
	}
	if c, err = o.gatherUnlessPaused(ctx, height); err != nil {
		return c, err
	}
	o.mu.Lock()
	o.early[height] = c
	o.mu.Unlock()
	_ = o.storeProved() // a full disk still serves readers
	return c, nil
}

func (o *onDemandCertifier) madeEarly(height uint64) (c ledger.Certificate, made bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	c, made = o.early[height]
	return c, made
}

// StoreEarly stores the certificates that readers have got before their blocks were proved, and whose blocks are proved
// now. From then on these need no other node.
func (r *Reader) StoreEarly() error { return r.onDemand.storeProved() }

// storeProved leaves out the certificates of new blocks, because the protocol stores those, and counts on their order.
func (o *onDemandCertifier) storeProved() error {
	o.mu.Lock()
	defer o.mu.Unlock()
	var proved []store.Certificate
	for height, c := range o.early {
		if height > o.certified() {
			continue
		}
		delete(o.early, height)
		if _, err := o.store.Certificate(height); errors.Is(err, store.ErrNotFound) && o.store.HasBlock(height) {
			proved = append(proved, store.Certificate{Height: height, Data: c.Encode()})
		}
	}
	if len(proved) == 0 || !HasRoom(o.store) {
		return nil
	}
	return o.store.PutCertificates(proved)
}

// certifyOld makes a certificate by the present key for an old block, and does not store it.
func (o *onDemandCertifier) certifyOld(ctx context.Context, height uint64) (ledger.Certificate, error) {
	end, err := o.turn.await(ctx)
	if err != nil {
		return ledger.Certificate{}, err
	}
	defer end()
	return o.gatherUnlessPaused(ctx, height)
}

// gatherUnlessPaused asks the peers, unless too few have answered a moment ago.
func (o *onDemandCertifier) gatherUnlessPaused(ctx context.Context, height uint64) (c ledger.Certificate, err error) {
	began := time.Now()
	if began.Before(o.pause) {
		return c, ErrUncertified
	}
	if c, err = o.gather(ctx, height); err != nil {
		if errors.Is(err, ErrUncertified) && ctx.Err() == nil { // not because the client has gone
			o.pause = time.Now().Add(min(time.Since(began), maxPause))
		}
	}
	return c, err
}
