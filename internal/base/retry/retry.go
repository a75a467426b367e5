// Package retry asks a peer until it has answered. The pauses follow the round trip, and end when the peer comes back.
package retry

import (
	"context"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
)

const (
	// shortestTrip is the least that a round trip counts for. On a fast network an answer takes longer than that of a
	// packet: the peer signs, syncs, or waits for a processor.
	shortestTrip = 5 * time.Millisecond
	// Hold is how long a peer keeps a request that it cannot answer yet. It is also the longest pause between two
	// requests, unless the round trip is longer. So a peer that holds them always has one.
	Hold = time.Second
)

// Links says how peers can be reached. A *net.Transport does.
type Links interface {
	Trip() time.Duration           // the round trip to the peers that answer
	Answers(peer bft.ID) bool      // its link is up and not quiet
	LinksChanged() <-chan struct{} // closed when Answers changes for any peer
}

// Trips returns the time of so many round trips.
func Trips(links Links, count int) time.Duration {
	return time.Duration(count) * max(links.Trip(), shortestTrip)
}

// Result is what has come of a request.
type Result int

// The results.
const (
	InVain   Result = iota // ask again after a pause
	Progress               // ask again at once
	Done
)

// Ask calls ask until it is [Done] or ctx ends. From one request in vain to the next there are two round trips, and then
// twice as many each time, up to [Hold]. The time that the request took counts. A peer that comes back is asked at once.
func Ask(ctx context.Context, links Links, peer bft.ID, ask func() Result) {
	AskEvery(ctx, links, peer, pace.Backoff{Max: Hold}, ask)
}

// AskEvery is [Ask] with other limits for the pauses. They are still at least two round trips.
func AskEvery(ctx context.Context, links Links, peer bft.ID, limits pace.Backoff, ask func() Result) {
	for pause := limits; ctx.Err() == nil; {
		began, answered := time.Now(), links.Answers(peer)
		switch ask() {
		case Done:
			return
		case Progress:
			pause.Reset()
		case InVain:
			pause.Min = max(limits.Min, Trips(links, 2))
			pause.Max = max(limits.Max, pause.Min)
			if comesBack(ctx, links, peer, answered, pause.Next()-time.Since(began)) {
				pause.Reset()
			}
		}
	}
}

// Pause waits for so long, unless the peer comes back before.
func Pause(ctx context.Context, links Links, peer bft.ID, wait time.Duration) {
	comesBack(ctx, links, peer, links.Answers(peer), wait)
}

// comesBack waits for so long, unless a peer begins to answer before.
func comesBack(ctx context.Context, links Links, peer bft.ID, answered bool, wait time.Duration) bool {
	timer := time.NewTimer(wait)
	defer timer.Stop()
	for {
		changed, answers := links.LinksChanged(), links.Answers(peer)
		if answers && !answered {
			return true
		}
		answered = answers
		select {
		case <-changed:
		case <-timer.C:
			return false
		case <-ctx.Done():
			return false
		}
	}
}
