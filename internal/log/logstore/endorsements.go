package logstore

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"abad/coin"
	"abad/internal/base/pace"
	"abad/ledger"
	"abad/proof"
	"abad/store"
)

// endorsement is a [proof.Endorsement] with the key that has signed.
type endorsement struct {
	proof.Endorsement
	key *coin.PublicKey
}

// endorse returns what proves a block. That is its own certificate by the present key, unless the peers fail to make it.
// Then the store has to do, see [Reader.storedEndorsements]. The errors are those of [Reader.Certificate].
func (r *Reader) endorse(ctx context.Context, height uint64) (main endorsement, later *proof.Endorsement, err error) {
	own := func(c ledger.Certificate) endorsement {
		return endorsement{proof.Endorsement{Certificate: c.Block, Links: r.conf.Links}, r.conf.Keys.Present}
	}
	if r.isProved(height) {
		c, err := r.absence.ask(ctx, func(ctx context.Context) (ledger.Certificate, error) {
			c, err := r.Certificate(ctx, height)
			if errors.Is(err, store.ErrCorrupt) { // the proof need not wait for the repair
				return r.onDemand.certifyOld(ctx, height)
			}
			return c, err
		})
		if !errors.Is(err, ErrUncertified) {
			return own(c), nil, err
		}
		if main, later, err = r.storedEndorsements(height); err != nil || main.key != nil {
			return main, later, err
		}
	}
	c, err := r.Certificate(ctx, height)
	return own(c), nil, err
}

// isProved reports whether the store has a certificate that proves a block.
func (r *Reader) isProved(height uint64) bool {
	s := r.conf.Store
	last := s.Height()
	if height <= max(r.conf.Certified(), s.Certified()) {
		return true
	}
	bridge, _ := ReadBridge(s, last+1) // the search for the certificate will show what is wrong
	return len(bridge.Blocks) > 0 && height <= last
}

// Endorsement proves a block from the store alone, by the newest key that it can. It is nil if no certificate is within reach.
func (r *Reader) Endorsement(height uint64) (*proof.Endorsement, error) {
	main, later, err := r.storedEndorsements(height)
	if later != nil || main.key == nil {
		return later, err
	}
	return &main.Endorsement, nil
}

// storedEndorsements proves a block by the newest key that the store can. Released checkers know no headers, so the
// block's own certificate comes first, even by an earlier key. Then later serves those who trust only a newer one.
// main is zero if no certificate is within reach.
func (r *Reader) storedEndorsements(height uint64) (main endorsement, later *proof.Endorsement, err error) {
	keys := r.conf.Keys
	var tried *coin.PublicKey
	for era := keys.Ended.Era(); era >= keys.Ended.Of(height); era-- {
		key, reach := keys.In(era), uint64(proof.MaxHeaders)
		if key == tried {
			continue
		}
		if tried = key; main.key != nil {
			reach = 0
		}
		e, err := r.nearest(key, height, reach)
		if err != nil {
			return endorsement{}, nil, err
		}
		if e == nil {
			continue
		}
		e.Links = slices.DeleteFunc(slices.Clone(r.conf.Links), func(l proof.Link) bool { return l.Header.Era >= era })
		if main.key != nil {
			return endorsement{*e, key}, new(main.Endorsement), nil
		}
		if main = (endorsement{*e, key}); len(e.Headers) == 0 {
			break
		}
	}
	return main, nil, nil
}

// nearest returns the first stored certificate by a key, of a block or of one of so many after it, with the headers up to
// there. It returns nil if there is none. A damaged certificate is passed over.
func (r *Reader) nearest(key *coin.PublicKey, height, reach uint64) (*proof.Endorsement, error) {
	for signed := height; signed <= height+reach; signed++ {
		var c ledger.Certificate
		var err error
		switch {
		case signed > height && !r.conf.Store.HasBlock(signed):
			return r.acrossBridge(key, height, signed, reach)
		case r.conf.Keys.Of(signed) == key:
			c, err = ReadCertificate(r.conf.Store, signed)
		case signed == height || r.conf.Keys.IsAnchor(signed) || !r.conf.Store.HasBlock(signed+1):
			c.Block, err = r.readResigned(key, signed)
		}
		if err != nil && !errors.Is(err, store.ErrNotFound) && !errors.Is(err, store.ErrCorrupt) {
			return nil, err
		}
		if err == nil && !c.IsZero() {
			return r.withHeaders(c.Block, height, signed)
		}
	}
	return nil, nil
}

// acrossBridge is [Reader.nearest] from the first block on that the store lacks.
func (r *Reader) acrossBridge(key *coin.PublicKey, height, first, reach uint64) (*proof.Endorsement, error) {
	bridge, err := ReadBridge(r.conf.Store, first)
	if signed := first - 1 + uint64(len(bridge.Blocks)); err != nil || signed < first || signed > height+reach || r.conf.Keys.Of(signed) != key {
		return nil, err
	}
	e, err := r.withHeaders(bridge.Certificate.Block, height, first-1)
	if e == nil {
		return nil, err
	}
	for _, record := range bridge.Blocks {
		block, err := ledger.DecodeBlock(record)
		if err != nil {
			return nil, err
		}
		e.Headers = append(e.Headers, block.Header)
	}
	return e, nil
}

// withHeaders returns a certificate with the headers after one block up to another, or nil if they were pruned meanwhile.
func (r *Reader) withHeaders(certificate []byte, after, last uint64) (*proof.Endorsement, error) {
	e := &proof.Endorsement{Certificate: certificate}
	for h := after + 1; h <= last; h++ {
		block, err := ReadBlock(r.conf.Store, h)
		if errors.Is(err, store.ErrNotFound) {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		e.Headers = append(e.Headers, block.Header)
	}
	return e, nil
}

// A proof that the store can make does not wait long for a shorter one from the peers.
const (
	// presentPatience is how long it waits without a certificate from them, for any block. It is above a node's own
	// patience on a fast network, and below the two seconds that impatient clients allow.
	presentPatience = 1500 * time.Millisecond
	// After that they count as absent for absentPeriod, or until they answer. Meanwhile a proof waits only for
	// absentPatience, and not at all within absentPause of the last failure.
	absentPeriod   = 30 * time.Second
	absentPatience = 200 * time.Millisecond
	absentPause    = 500 * time.Millisecond
)

// absence remembers that the peers have failed to make a certificate. The zero value is ready to use.
type absence struct {
	mu    sync.Mutex
	made  uint64    // how many certificates they have made
	until time.Time // they count as absent
	pause time.Time // they are not asked
}

// watching returns gather, whose every success ends the absence.
func (a *absence) watching(gather func(context.Context, uint64) (ledger.Certificate, error)) func(context.Context, uint64) (ledger.Certificate, error) {
	return func(ctx context.Context, height uint64) (ledger.Certificate, error) {
		c, err := gather(ctx, height)
		if err == nil {
			a.mu.Lock()
			defer a.mu.Unlock()
			a.made, a.until, a.pause = a.made+1, time.Time{}, time.Time{}
		}
		return c, err
	}
}

// patience returns how long the peers get from now on, and how many certificates they have made.
func (a *absence) patience() (patience time.Duration, made uint64) {
	a.mu.Lock()
	defer a.mu.Unlock()
	switch now := time.Now(); {
	case now.Before(a.pause):
		return 0, a.made
	case now.Before(a.until):
		return absentPatience, a.made
	}
	return presentPatience, a.made
}

func (a *absence) failed() {
	a.mu.Lock()
	defer a.mu.Unlock()
	now := time.Now()
	if a.pause = now.Add(absentPause); !now.Before(a.until) {
		a.until = now.Add(absentPeriod)
	}
}

// ask calls certificate, and gives up with [ErrUncertified] when the peers seem absent. While they serve other
// readers, it waits for its turn.
func (a *absence) ask(ctx context.Context, certificate func(context.Context) (ledger.Certificate, error)) (ledger.Certificate, error) {
	patience, seen := a.patience()
	if patience == 0 {
		return ledger.Certificate{}, ErrUncertified
	}
	asking, giveUp := context.WithCancelCause(ctx)
	defer giveUp(nil)
	go func() {
		for pace.Sleep(asking, patience) == nil {
			before := seen
			if patience, seen = a.patience(); seen == before {
				giveUp(ErrUncertified)
				return
			}
		}
	}()
	began := time.Now()
	c, err := certificate(asking)
	if err != nil && context.Cause(asking) == ErrUncertified {
		err = ErrUncertified
	}
	if errors.Is(err, ErrUncertified) && ctx.Err() == nil && time.Since(began) >= absentPatience { // a quick refusal costs nothing, and may be about this block only
		a.failed()
	}
	return c, err
}
