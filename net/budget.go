package net

import (
	"sync"
	"time"

	"abad/internal/pace"
)

const (
	// requestParts limits the long-term share of one processor that a peer's requests
	// can use, to 1/requestParts.
	requestParts = 10
	// requestSpare is the processor time that they can use at once after a pause.
	requestSpare = 200 * time.Millisecond
	// requestCost is the minimum cost of a request, in QUIC and TLS. byteCost is the
	// additional cost per byte of the answer.
	requestCost = 300 * time.Microsecond
	byteCost    = 2 * time.Nanosecond
)

// budget limits the processor time that the requests or the pushes of one peer can use.
// It counts the usual cost of each kind, because measured time would include waiting.
//
// If the budget is used up, further requests of the peer wait, and those of other peers
// do not. A correct node only reaches the limit when it fetches the whole log, at some
// 40 MB/s from each peer.
type budget struct {
	mu     sync.Mutex
	bucket pace.Bucket
}

// charge counts a request, and returns how long it has to wait.
func (b *budget) charge(now time.Time, cost time.Duration) (wait time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	wait = b.bucket.Delay(requestSpare*requestParts, now)
	b.bucket.Add((requestCost+cost)*requestParts, now)
	return wait
}

// chargeAnswer adds the cost of the answer to a request that was charged at this time.
func (b *budget) chargeAnswer(arrived time.Time, bytes int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.bucket.Add(time.Duration(bytes)*byteCost*requestParts, arrived)
}
