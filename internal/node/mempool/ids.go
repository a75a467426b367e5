package mempool

import (
	"context"
	"crypto/rand"
	"time"

	"abad/batch"
	"abad/ledger"
)

// FirstLinks is how long after its start a node waits for links before it makes ids without them.
const FirstLinks = 2 * time.Second

// idRules is what the protocol version says about the birth in an id. [heightIDs] are today's.
type idRules interface {
	newID(random [16]byte) batch.ValueID
	idTime() uint64
	// hasBirth reports whether the log refuses an id once it has forgotten it.
	hasBirth(batch.ValueID) bool
	// doubtful reports whether a block may refuse the first or the last of some births.
	doubtful(birthSpan) bool
}

// NewID makes an id for a value.
func (p *Pool) NewID() batch.ValueID {
	var random [16]byte
	rand.Read(random[:]) // never fails
	return p.ids.newID(random)
}

// IDTime returns the time for new ids, or 0 if they get a height or the node's own time.
func (p *Pool) IDTime() uint64 { return p.ids.idTime() }

// heightIDs do not depend on this node's clock: they contain the log's height, or see [heightIDs.idTime].
type heightIDs struct{ *Pool }

func (p heightIDs) newID(random [16]byte) batch.ValueID {
	p.awaitTouch()
	if born := p.idTime(); born > 0 {
		return batch.NewID(born, random)
	}
	return batch.NewIDAfter(p.knownHeight(), random)
}

func (heightIDs) hasBirth(id batch.ValueID) bool {
	return ledger.TimeOf(id.Birth()) > 0 || id.Birth() >= batch.FirstHeight
}

func (p heightIDs) doubtful(s birthSpan) bool {
	return p.maySoonExpire(s.first) || p.seemsEarly(s.last)
}

// awaitTouch waits while a node that has just started is cut off: the log may be far from where the store has it.
func (p *Pool) awaitTouch() {
	if time.Since(p.head.Created()) < FirstLinks {
		ctx, cancel := context.WithDeadline(context.Background(), p.head.Created().Add(FirstLinks))
		defer cancel()
		_ = p.head.Wait(ctx, func() bool { return !p.cutOff() })
	}
}

// idTime returns the time for new ids, or 0 if they get a height. A node that is cut off takes the log's
// time: the log may be far past the height that it knows.
func (p heightIDs) idTime() uint64 {
	recent := p.batcher.lastBlock.Load() != nil && p.sinceBlock() < ledger.MemorySpan*time.Millisecond
	if born := p.logClock(); !recent && p.cutOff() && !p.batcher.expiry.Load().has(born) {
		return born
	}
	return 0
}

// clock returns this node's time in Unix milliseconds.
func (p *Pool) clock() uint64 { return uint64(max(0, p.conf.Now().UnixMilli())) }

// logClock returns a time that the nodes' clocks have reached, unless they were set back: that of the last block, and
// what has passed here since. It is 0 before the first block.
func (p *Pool) logClock() uint64 {
	if last := p.head.LogTime(); last > 0 {
		return last + uint64(p.sinceBlock().Milliseconds())
	}
	return 0
}

// sinceBlock returns the time since this process has got a block, or has begun.
func (p *Pool) sinceBlock() time.Duration {
	if got := p.batcher.lastBlock.Load(); got != nil {
		return time.Since(*got)
	}
	return time.Since(p.head.Created())
}

// knownHeight returns a height that the log has reached, even if this node has not.
func (p *Pool) knownHeight() uint64 {
	return max(p.head.Height(), p.peers.Positions.Credible().Committed)
}

// cutOff reports whether the others may have gone on without this node knowing. Any height that it knows may have expired.
func (p *Pool) cutOff() bool {
	return p.peers.Quorum.Faulty() > 0 && p.peers.Positions.InTouch() < p.peers.Quorum.Amplify()
}

// maySoonExpire reports whether a birth is so old that the log could refuse it although this node misses only a few blocks.
func (p *Pool) maySoonExpire(birth uint64) bool {
	e := p.batcher.expiry.Load()
	switch {
	case e == nil:
		return false
	case birth >= batch.FirstHeight:
		return birth-batch.FirstHeight+e.newer.Blocks < p.knownHeight()
	}
	return ledger.TimeOf(birth) > 0 && (birth <= e.newer.After || p.head.Height()+e.newer.Blocks/2 < p.knownHeight())
}

// seemsEarly reports whether a birth is in the future as far as this node knows. It may be behind, or its clock slow, so
// only a block can tell. Its clock may also be as fast as the id's. So it goes by the log's too, if a block can come.
func (p *Pool) seemsEarly(birth uint64) bool {
	height := p.head.Height()
	if birth > batch.FirstHeight+height {
		height = p.knownHeight()
	}
	return ledger.Early(birth, height, p.clock()) || ledger.Early(birth, height, p.logClock()) && p.peers.Positions.InTouch()+1 >= p.peers.Quorum.Wait()
}
