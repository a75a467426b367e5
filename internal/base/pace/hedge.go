package pace

import (
	"context"
	"iter"
	"slices"
	"sync"
	"time"
)

// Hedge gets something that any of several peers can give, without waiting for a particular one (Dean and
// Barroso, The Tail at Scale, 2013). It asks the next peer when one has answered, or when the last one has had its turn.
// While it waits for some, those that have answered are asked again, after pauses that double.
type Hedge[P comparable, A any] struct {
	// Pick returns the best peer to ask now, but none of except. pending is the number of requests under way.
	Pick func(except []P, pending int) (P, bool)
	// Changed returns a channel that is closed when Pick may have another result. If it is nil, the answers end
	// when no request is under way and Pick has nobody.
	Changed func() <-chan struct{}
	// Turn returns how long the next request waits for this one. Progress of any request starts the turn again, but only
	// for longest, so that a peer cannot keep its turn by sending slowly.
	Turn func(peer P, pending int) (turn, longest time.Duration)
	// Ask must return when ctx ends. It may report progress.
	Ask func(ctx context.Context, peer P, progress func()) A
	// AtOnce limits the requests under way: the oldest one is cancelled for another, and later turns are longer. 0: no limit.
	AtOnce int
}

// longestRound limits the pause before peers are asked again, unless a turn is longer.
const longestRound = time.Second

// hedging is the state of [Hedge.Answers].
type hedging[P comparable, A any] struct {
	Hedge[P, A]
	asking   sync.WaitGroup
	ended    chan *request[P, A]
	progress chan struct{}

	pending   []*request[P, A]
	tried     []P // in this round, and those that are pending
	cancelled bool
	patience  int // how often the turns have doubled
	turn      time.Duration
	until     time.Time // progress counts until then
}

type request[P comparable, A any] struct {
	peer   P
	cancel context.CancelFunc
	answer A
}

// Answers returns the answers as they come, without those of cancelled requests, until ctx ends. When the loop ends,
// the remaining requests are cancelled and waited for.
func (h Hedge[P, A]) Answers(ctx context.Context) iter.Seq[A] {
	return func(yield func(A) bool) {
		s := &hedging[P, A]{Hedge: h, ended: make(chan *request[P, A]), progress: make(chan struct{}, 1)}
		defer s.asking.Wait()
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		var pause Backoff
		var turnEnds, roundEnds <-chan time.Time
		for ctx.Err() == nil {
			var changed <-chan struct{}
			if turnEnds == nil {
				if h.Changed != nil {
					changed = h.Changed()
				}
				if s.askNext(ctx) {
					turnEnds, changed = time.After(s.turn), nil
				} else if h.Changed == nil && len(s.pending) == 0 {
					return
				} else if roundEnds == nil {
					pause.Min, pause.Max = max(s.turn, time.Millisecond), max(s.turn, longestRound)
					roundEnds = time.After(pause.Next())
				}
			}
			select {
			case <-ctx.Done():
			case <-changed:
				if s.askNext(ctx) { // somebody new, who does not inherit the long pauses of the others
					turnEnds, roundEnds = time.After(s.turn), nil
					pause.Reset()
				}
			case <-turnEnds:
				turnEnds = nil
			case <-roundEnds:
				roundEnds = nil
				s.nextRound()
			case <-s.progress:
				if turnEnds != nil && time.Now().Before(s.until) {
					turnEnds = time.After(s.turn)
				}
			case r := <-s.ended:
				if i := slices.Index(s.pending, r); i >= 0 {
					s.pending, turnEnds = slices.Delete(s.pending, i, i+1), nil
					if ctx.Err() != nil || !yield(r.answer) {
						return
					}
					r.cancel()
				}
			}
		}
	}
}

// askNext starts a request, if there is a peer to ask.
func (s *hedging[P, A]) askNext(ctx context.Context) bool {
	peer, ok := s.Pick(s.tried, len(s.pending))
	if !ok {
		return false
	}
	turn, longest := s.Turn(peer, len(s.pending))
	s.turn, s.until = turn<<s.patience, time.Now().Add(longest<<s.patience)
	if s.AtOnce > 0 && len(s.pending) == s.AtOnce {
		s.pending[0].cancel()
		s.pending, s.cancelled = s.pending[1:], true
	}
	own, cancel := context.WithCancel(ctx)
	r := &request[P, A]{peer: peer, cancel: cancel}
	s.pending, s.tried = append(s.pending, r), append(s.tried, peer)
	s.asking.Go(func() {
		r.answer = s.Ask(own, peer, func() { Wake(s.progress) })
		select {
		case s.ended <- r:
		case <-ctx.Done():
		}
	})
	return true
}

// nextRound lets the peers be asked again that have answered or were cancelled.
func (s *hedging[P, A]) nextRound() {
	const mostPatience = 16
	s.tried = s.tried[:0]
	for _, r := range s.pending {
		s.tried = append(s.tried, r.peer)
	}
	if s.cancelled {
		s.patience, s.cancelled = min(s.patience+1, mostPatience), false
	}
}
