package logstore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/ledger"
	"abad/proof"
	"abad/seal"
	"abad/store"
)

// A retired key proves nothing to those who trust a later one, and the end of an era that was reopened may have no certificate
// at all. So each copy has the present key sign a few blocks of earlier eras, its anchors, while the nodes are there.

// anchorBlocks is the distance between anchors, from block 1 on. It costs a copy 2,000 certificates for a million blocks of a
// retired key, and a proof has several anchors within [proof.MaxHeaders].
const anchorBlocks = proof.MaxHeaders / 8

// The pause after a failure to get an anchor's certificate doubles between these.
const (
	firstAnchorPause = 20 * time.Millisecond
	lastAnchorPause  = 5 * time.Second
)

// IsAnchor reports whether a block is an anchor.
func (k Keys) IsAnchor(height uint64) bool {
	_, last := k.Ended.At(height)
	return last || height%anchorBlocks == 1 && k.Of(height) != k.Present
}

// AnchorsIn returns the blocks of a range that are anchors once their key is retired, besides the ends of eras. Their headers are never
// pruned, or no later key could sign them for an archive.
func AnchorsIn(first, last uint64) (heights []uint64) {
	for height := (first+anchorBlocks-2)/anchorBlocks*anchorBlocks + 1; height <= last; height += anchorBlocks {
		heights = append(heights, height)
	}
	return heights
}

// KeptIn returns the blocks of a range whose headers are never pruned, in order.
func KeptIn(first, last uint64, ended bft.Ended) []uint64 {
	heights := AnchorsIn(first, last)
	for _, end := range ended {
		if first <= end.Height && end.Height <= last {
			heights = append(heights, end.Height)
		}
	}
	slices.Sort(heights)
	return heights
}

// resignedName is the name in the store of a block's certificate by a later key than its own. Peers expect one by its own key
// beside the block.
func resignedName(key *coin.PublicKey, height uint64) string {
	id := seal.IDOf(key)
	return fmt.Sprintf("resigned-%x-%d", id[:], height)
}

// readResigned returns such a certificate, or nil. It verifies it, because it may come from another member's backup.
func (r *Reader) readResigned(key *coin.PublicKey, height uint64) ([]byte, error) {
	signature, err := RawMeta(r.conf.Store, resignedName(key, height))
	if signature == nil {
		return nil, err
	}
	hash, err := HashAt(r.conf.Store, height)
	if err != nil || key.Verify(coin.BlockMessage(hash), signature) != nil {
		return nil, err
	}
	return signature, nil
}

// resigned returns the certificate by the present key for a block of an earlier one, and keeps it.
func (r *Reader) resigned(ctx context.Context, height uint64) (c ledger.Certificate, err error) {
	if c.Block, _ = r.readResigned(r.conf.Keys.Present, height); !c.IsZero() { // the peers can replace a damaged one
		return c, nil
	}
	if c, err = r.onDemand.certifyOld(ctx, height); err == nil && HasRoom(r.conf.Store) {
		_ = r.conf.Store.SetMeta(resignedName(r.conf.Keys.Present, height), c.Block) // a full disk still serves readers
	}
	return ledger.Certificate{Block: c.Block}, err
}

// Anchor gets the certificates that the anchors lack, newest first. It returns when it has all, or ctx ends. It keeps
// waiting for those whose blocks are missing, because the copy may get them later.
func (r *Reader) Anchor(ctx context.Context) {
	keys := r.conf.Keys
	end := keys.Ended.Last().Height
	if end == 0 || r.conf.Wait(ctx, func() bool { return r.conf.Certified() >= end }) != nil {
		return
	}
	lacking := slices.DeleteFunc(slices.Compact(KeptIn(1, end, keys.Ended)), func(height uint64) bool { return !keys.IsAnchor(height) })
	slices.Reverse(lacking)
	pause := pace.Backoff{Min: firstAnchorPause, Max: lastAnchorPause}
	for len(lacking) > 0 && ctx.Err() == nil {
		var failed []uint64
		for _, height := range lacking {
			err := r.anchor(ctx, height)
			if err != nil {
				failed = append(failed, height)
			}
			if errors.Is(err, ErrUncertified) {
				_ = pause.Wait(ctx)
			}
			if ctx.Err() != nil {
				return
			}
		}
		if len(failed) < len(lacking) {
			pause.Reset()
		}
		if lacking = failed; len(lacking) > 0 {
			_ = pause.Wait(ctx)
		}
	}
}

// AnchorGaps gets a certificate for the last block before each gap in the headers. An outage can begin before that block has one,
// and no later certificate reaches across the gap. It returns when the store proves all these blocks, or ctx ends.
func (r *Reader) AnchorGaps(ctx context.Context) {
	for pause := (pace.Backoff{Min: firstAnchorPause, Max: time.Minute}); ; {
		failed := false
		for _, gap := range r.conf.Store.Gaps() {
			if last := gap.First - 1; r.hasUnprovedValues(last) && (last > r.conf.Certified() || r.anchor(ctx, last) != nil) {
				failed = true
			}
		}
		if !failed || pause.Wait(ctx) != nil {
			return
		}
	}
}

func (r *Reader) hasUnprovedValues(height uint64) bool {
	if _, lacks := r.Lacking().Around(height); lacks || height == 0 {
		return false
	}
	e, _ := r.nearest(r.conf.Keys.Present, height, proof.MaxHeaders) // a retired key proves nothing
	return e == nil
}

// anchor stores the certificate of an anchor, unless it is there. It takes no turn with the readers, whom its failures must not pause.
func (r *Reader) anchor(ctx context.Context, height uint64) error {
	s, present := r.conf.Store, r.conf.Keys.Present
	spared := s.IsKept(height)
	if err := CheckRetained(s, height); err != nil && !spared {
		return err
	}
	name, retired := resignedName(present, height), r.conf.Keys.Of(height) != present
	var err error
	if retired {
		_, err = s.Meta(name)
	} else if _, err = s.Certificate(height); err != nil && spared {
		_, err = s.Meta(name) // see [Reader.spared]
	}
	if err == nil {
		return nil
	}
	if !HasRoom(s) {
		return errors.New("the disk is full")
	}
	c, err := r.conf.Certify(ctx, height)
	switch {
	case err != nil:
		return err
	case retired || spared:
		return s.SetMeta(name, c.Block)
	}
	return s.PutCertificates([]store.Certificate{{Height: height, Data: c.Encode()}})
}
