package submit

import (
	"context"
	"maps"
	"sync"
	"time"

	"abad/batch"
	"abad/internal/base/pace"
	"abad/internal/httpio"
	"abad/seal"
)

const (
	// SealedRate is how many sealed values a client may submit per second, and at once after a pause. Each costs every
	// node a millisecond.
	SealedRate = 200
	// maxSealedWait is how long a value waits for that. A client that has even more waiting is told to come again.
	maxSealedWait = 5 * time.Second
	// sealedPiece is how many sealed values of a stream wait together.
	sealedPiece = 32
)

// sealers has the clients that have submitted sealed values lately.
type sealers struct {
	mu      sync.Mutex
	buckets map[string]pace.Bucket
	swept   time.Time
}

// charge counts values of a client, and returns how long they wait. If that is too long, they do not count.
func (s *sealers) charge(client string, count int, now time.Time) (wait time.Duration, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if now.Sub(s.swept) > time.Second {
		s.swept = now
		maps.DeleteFunc(s.buckets, func(_ string, b pace.Bucket) bool { return b.Delay(0, now) == 0 })
	}
	account, shared := httpio.AccountOf(client)
	cost := time.Duration(count) * time.Second / SealedRate
	all, own := s.buckets[account], s.buckets[client]
	all.Add(cost, now)
	if shared { // a token has half of its member's rate
		cost *= 2
	}
	own.Add(cost, now)
	if wait = max(all.Delay(time.Second, now), own.Delay(time.Second, now)); wait > maxSealedWait {
		return wait, false
	}
	s.buckets[account], s.buckets[client] = all, own
	return wait, true
}

// await waits until a client may submit the first of these values, and returns how many.
func (s *sealers) await(ctx context.Context, client string, vs ...batch.Value) (n int, err error) {
	count := 0
	for ; n < len(vs) && count < sealedPiece; n++ {
		if seal.Is(vs[n].Payload) {
			count++
		}
	}
	if count == 0 {
		return n, nil
	}
	wait, ok := s.charge(client, count, time.Now())
	if !ok {
		return 0, httpio.Busy("too many sealed values from this client are waiting").Because("sealed")
	}
	if wait > 0 {
		err = pace.Sleep(ctx, wait)
	}
	return n, err
}

// claim is what a receipt needs to know of a value that claims to be sealed. A waiting submission holds no payload.
type claim struct {
	key  seal.KeyID
	flaw error
}

// claimOf returns nil for a plain value.
func claimOf(v batch.Value) *claim {
	if !seal.Is(v.Payload) {
		return nil
	}
	s, flaw := seal.Parse(v)
	return &claim{s.Key, flaw}
}
