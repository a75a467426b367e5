package server

import (
	"context"
	"encoding/hex"
	"errors"
	"maps"
	"net/http"
	"strings"
	"sync"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/log/unseal"
	"abad/seal"
)

const (
	// sealedRate is how many sealed values a client may submit per second, and at once after a pause. Each costs every
	// node a millisecond.
	sealedRate = 200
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
	account, shared := accountOf(client)
	cost := time.Duration(count) * time.Second / sealedRate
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
		return 0, busy("too many sealed values from this client are waiting").because("sealed")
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

// withUnsealed adds to an entry what has become of a sealed value.
func withUnsealed(e api.Entry, u logstore.Unsealed) api.Entry {
	e.Sealed, e.Text, e.Opening = u.State, u.Text, hex.EncodeToString(u.Opening)
	return e
}

// pendingError ends a walk at a sealed value whose opening is not here yet.
type pendingError struct{ name logstore.OpeningName }

func (pendingError) Error() string { return "a sealed value is not open yet" }

// awaitOpening waits for an opening, but at most until a certain time.
func (s *Server) awaitOpening(ctx context.Context, name logstore.OpeningName, until time.Time) error {
	return waitUntil(ctx, until, func(ctx context.Context) error { return s.source.WaitOpening(ctx, name) })
}

// getOpenings answers a follower. Like a peer, it waits a little for the first opening.
func (s *Server) getOpenings(w *reply, r *http.Request) error {
	q, err := query(r, "of")
	if err != nil {
		return err
	}
	names, err := parseOpeningNames(q.Get("of"))
	if err != nil {
		return problemf(http.StatusBadRequest, "of=%s: %s", short(q.Get("of")), err).
			withHint("give up to %d comma-separated names: each is the key id and the sender's key of a sealed value", unseal.MaxRun)
	}
	if err := s.awaitOpening(r.Context(), names[0], time.Now().Add(unseal.Patience)); err != nil {
		return err
	}
	var document api.Openings
	for _, name := range names {
		o, err := s.source.Opening(name)
		if err != nil {
			return err
		}
		document.Openings = append(document.Openings, api.Opening{Signature: hex.EncodeToString(o.Signature), Lost: o.Lost})
	}
	return answerLong(w, document)
}

func parseOpeningNames(list string) (names []logstore.OpeningName, err error) {
	for text := range strings.SplitSeq(list, ",") {
		data, err := hex.DecodeString(text)
		if err != nil || len(data) != len(logstore.OpeningName{}) {
			return nil, errors.New("a name has 80 hexadecimal digits")
		}
		if names = append(names, logstore.OpeningName(data)); len(names) > unseal.MaxRun {
			return nil, errors.New("too many names")
		}
	}
	return names, nil
}
