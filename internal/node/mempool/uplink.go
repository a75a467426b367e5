package mempool

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"abad/internal/base/pace"
	"abad/internal/node/peers"
)

// A value that the node has taken is sent even if its client gives up. If values waited long for the links, all clients would give
// up and try other nodes, and the links would carry little but copies. So while the links are full, the node takes only what they can
// get into a block soon. Other values wait with their clients, and cost nothing if these leave.
const (
	// What has not left for a quorum is at most what the links carry in queueTime. For the values in no block, add the round trips of
	// an epoch that has to repair some losses.
	queueTime, epochTrips = 250 * time.Millisecond, 6
	// What has not left for all peers is at most what they carry in trailTime and a round trip. Otherwise the faster links would crowd out a slower one, whose
	// peer would fall behind. A batch counts for twice that time at most, so a peer that never reads can halve the rate, but no more.
	trailTime = 2 * queueTime
	// leastQueue is how many bytes they may have however slow the links are.
	leastQueue = 2 * MaxSmall
	// A batch then has at most what the links carry in batchTime, so that they have the next one when one has left.
	batchTime = queueTime / 3
	// The links are full once a batch has needed slowPush to leave, and until no value has had to wait for fullFor. So a
	// single burst is taken whole.
	slowPush, fullFor = 2 * queueTime, 3 * time.Second
	// stalledAfter is for how long they stay full while no batch leaves. Then the log waits for something else. A shorter outage
	// does not open them: congestion itself can make a link reconnect, and all waiting values would come in meanwhile. It is less than
	// the default timeout of a request, so that this can still get its 202.
	stalledAfter = 20 * time.Second
	// rateMemory is over about how much time the links' rate is measured.
	rateMemory = time.Second
	// maxGrowth is how many times their recent throughput that rate can be on full links. After a pause, a batch leaves at once if
	// it fits into QUIC's window, which says nothing about the links.
	maxGrowth = 8
)

// ErrLinksFull is an [ErrBusy] that passes soon: the node's links to its peers carry less than its clients submit. See [Patiently].
var ErrLinksFull = fmt.Errorf("%w: the connections to the peers are saturated", ErrBusy)

// uplink measures how fast own batches leave for a quorum. The batcher's lock protects it.
type uplink struct {
	// trip returns the round trip to a quorum, or 0 if too few peers answer. Without it the links are never full.
	trip func() time.Duration

	pushing   []pushedBatch // oldest first
	changed   time.Time     // when that list last did
	bytes     float64       // that have left; old ones fade
	busy      float64       // seconds that they needed
	trailing  []*ownBatch   // those that have left for a quorum, but not for all peers
	fullUntil time.Time
	express   pace.Bucket // see overtakes
}

type pushedBatch struct {
	*ownBatch
	began time.Time
}

// route is how a batch gets to the peers.
type route int

const (
	inFrame      route = iota
	besideHeader       // pushed, and listed at once
	beforeHeader       // pushed, and listed once it has left
)

// A header overtakes the batches that it lists, and its block waits for them or votes it out. So it may overtake only so many
// bytes, or what leaves in so much time.
const overtakenBytes, overtakenTime = 64 << 10, 20 * time.Millisecond

// send chooses the route of a batch. Frames go before all else, so full links get few batches in them.
func (u *uplink) send(now time.Time, own *ownBatch) route {
	full := u.isFull(now)
	if len(own.data) <= MaxSmall && (!full || own.urgent || own.express) {
		return inFrame
	}
	u.count(now)
	own.pushes.first, own.pushes.quorum, own.pushes.all = make(chan struct{}), make(chan struct{}), make(chan struct{})
	u.pushing = append(u.pushing, pushedBatch{own, now})
	ahead := 0
	for _, b := range u.pushing {
		ahead += len(b.data)
	}
	if own.urgent || !full && int64(ahead) <= max(overtakenBytes, u.carries(overtakenTime)) {
		return besideHeader
	}
	return beforeHeader
}

// left records that a pushed batch has left for a quorum.
func (u *uplink) left(now time.Time, own *ownBatch) {
	u.isFull(now)
	u.count(now)
	u.bytes += float64(len(own.data))
	u.trailing = append(u.trailing, own)
	u.pushing = slices.DeleteFunc(u.pushing, func(b pushedBatch) bool { return b.ownBatch == own })
}

// count adds the time for which batches were waiting to leave.
func (u *uplink) count(now time.Time) {
	passed := now.Sub(u.changed).Seconds()
	fade := math.Exp(-passed / rateMemory.Seconds())
	u.bytes, u.busy, u.changed = u.bytes*fade, u.busy*fade, now
	if len(u.pushing) > 0 {
		u.busy += passed
	}
}

// isFull reports whether the links have lately carried less than was submitted.
func (u *uplink) isFull(now time.Time) bool {
	if len(u.pushing) > 0 && now.Sub(u.pushing[0].began) > slowPush && u.trip != nil && u.trip() > 0 { // an outage is no overload
		u.fullUntil = now.Add(fullFor)
	}
	return now.Before(u.fullUntil)
}

// carries returns how many bytes the links carry in a time.
func (u *uplink) carries(d time.Duration) int64 {
	least := time.Millisecond
	if u.changed.Before(u.fullUntil) {
		least = rateMemory / maxGrowth
	}
	return int64(u.bytes / max(u.busy, least.Seconds()) * d.Seconds())
}

// batchSize returns how large a batch may grow.
func (u *uplink) batchSize(now time.Time) int64 {
	if !u.isFull(now) {
		return math.MaxInt64
	}
	return max(u.carries(batchTime), leastQueue/2)
}

// ownBytes describes the values that are in no block.
type ownBytes struct{ queued, unsent, largest int64 }

// admits reports whether full links have room for another value. The largest one does not count, so that it does not keep out small ones.
func (u *uplink) admits(now time.Time, b ownBytes) bool {
	trip, trailing := u.trip(), int64(0)
	for _, own := range u.trailing {
		trailing, b.largest = trailing+int64(len(own.data)), max(b.largest, own.largest)
	}
	within := func(bytes int64, d time.Duration) bool { return bytes-b.largest < max(u.carries(d), leastQueue) }
	room := within(b.unsent, queueTime) && within(b.queued, queueTime+epochTrips*trip) && within(trailing, trailTime+trip)
	if !room && now.Sub(u.changed) < stalledAfter {
		u.fullUntil = now.Add(fullFor)
	}
	return room
}

// One burst can fill the links for minutes. So small values may overtake it, with a part of the links' rate, within bounds in bytes per second.
const expressSize, expressPart, leastExpress, mostExpress = MaxSmall / 2, 16, MaxSmall / 2, 2 * MaxSmall

// A burst is more than the links carry in burstTime, and more than leastBurst bytes. Steady overload never queues that much.
const burstTime, leastBurst = 2 * time.Second, 8 * leastQueue

// overtakes reports whether a value of this size may pass so many unsent bytes now, and counts it if so.
func (u *uplink) overtakes(now time.Time, size, unsent int64) bool {
	if size > expressSize || unsent <= max(u.carries(burstTime), leastBurst) || u.express.Delay(batchTime, now) > 0 {
		return false
	}
	rate := min(max(u.carries(time.Second)/expressPart, leastExpress), mostExpress)
	u.express.Add(time.Duration(size+batchOverhead)*time.Second/time.Duration(rate), now)
	return true
}

// linksHaveRoom reports whether the node takes a client's value now. The caller holds the lock.
func (b *batcher) linksHaveRoom() bool {
	now := time.Now()
	return !b.uplink.isFull(now) || b.uplink.admits(now, b.ownBytes())
}

func (b *batcher) ownBytes() ownBytes {
	sum := ownBytes{queued: b.queued, unsent: b.queued}
	for _, own := range b.packed {
		sum.unsent, sum.largest = sum.unsent-int64(len(own.data)), max(sum.largest, own.largest)
	}
	for _, own := range b.uplink.pushing {
		sum.unsent += int64(len(own.data))
	}
	return sum
}

// LongestPause is that between two calls of [Patiently].
const LongestPause = queueTime

// Patiently calls submit until its error is not [ErrLinksFull]. If ctx ends first, the error is also its cause. The
// pauses are random, so that old and new values have the same chance.
func Patiently[T any](ctx context.Context, submit func() (T, error)) (T, error) {
	for pause := LongestPause / 16; ; pause = min(2*pause, LongestPause) {
		result, err := submit()
		if !errors.Is(err, ErrLinksFull) {
			return result, err
		}
		if ended := pace.Sleep(ctx, pause/2+rand.N(pause/2)); ended != nil {
			return result, fmt.Errorf("%w: %w", err, ended)
		}
	}
}

// These call the uplink under the batcher's lock.

func (b *batcher) send(own *ownBatch) route {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.uplink.send(time.Now(), own)
}

func (b *batcher) left(own *ownBatch) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.uplink.left(time.Now(), own)
}

func (b *batcher) leftForAll(own *ownBatch) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.uplink.trailing = slices.DeleteFunc(b.uplink.trailing, func(other *ownBatch) bool { return other == own })
}

func (b *batcher) linksFull() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.uplink.isFull(time.Now())
}

// quorumTrip is for [uplink].trip.
func quorumTrip(p peers.Peers) time.Duration {
	up := 1
	for id := range p.Others() {
		if p.Answers(id) {
			up++
		}
	}
	if up < p.Quorum.Wait() {
		return 0
	}
	return p.Trip()
}
