package node

import (
	"context"
	"crypto/rand"
	"time"

	"abad/batch"
	"abad/ledger"
)

// firstLinks is how long after its start a node waits for links before it makes ids without them.
const firstLinks = 2 * time.Second

// NewID makes an id for a value. Under rules 2 this node's clock does not matter: the id contains the log's height, or
// see [Node.idTime]. Under earlier rules it contains the current time, or the time of the last block if that is later: a
// node with a slow clock would make values that the log takes for old ones.
func (n *Node) NewID() batch.ValueID {
	var random [16]byte
	rand.Read(random[:]) // never fails
	if n.config.Rules < 2 {
		return batch.NewID(max(n.clock(), n.head.logTime.Load()), random)
	}
	n.awaitTouch()
	if born := n.idTime(); born > 0 {
		return batch.NewID(born, random)
	}
	return batch.NewIDAfter(n.knownHeight(), random)
}

// awaitTouch waits while a node that has just started is cut off: the log may be far from where the store has it.
func (n *Node) awaitTouch() {
	if time.Since(n.started) < firstLinks {
		ctx, cancel := context.WithDeadline(context.Background(), n.started.Add(firstLinks))
		defer cancel()
		_ = n.head.waitFor(ctx, func() bool { return !n.cutOff() })
	}
}

// idTime returns the time for new ids under rules 2, or 0 if they get a height. A node that is cut off takes the log's
// time: the log may be far past the height that it knows.
func (n *Node) idTime() uint64 {
	recent := n.batcher.lastBlock.Load() != nil && n.sinceBlock() < ledger.MemorySpan*time.Millisecond
	if born := n.logClock(); n.config.Rules >= 2 && !recent && n.cutOff() && !n.batcher.expiry.Load().has(born) {
		return born
	}
	return 0
}

// clock returns this node's time in Unix milliseconds.
func (n *Node) clock() uint64 { return uint64(max(0, n.config.hooks.now().UnixMilli())) }

// logClock returns a time that the nodes' clocks have reached, unless they were set back: that of the last block, and
// what has passed here since. It is 0 before the first block.
func (n *Node) logClock() uint64 {
	if last := n.head.logTime.Load(); last > 0 {
		return last + uint64(n.sinceBlock().Milliseconds())
	}
	return 0
}

// sinceBlock returns the time since this process has got a block, or has begun.
func (n *Node) sinceBlock() time.Duration {
	if got := n.batcher.lastBlock.Load(); got != nil {
		return time.Since(*got)
	}
	return time.Since(n.started)
}

// knownHeight returns a height that the log has reached, even if this node has not.
func (n *Node) knownHeight() uint64 {
	return max(n.head.height.Load(), n.driver.catchUp.positions.credible().Committed)
}

// cutOff reports whether the others may have gone on without this node knowing. Any height that it knows may have expired.
func (n *Node) cutOff() bool { return n.quorum.Faulty() > 0 && n.peersInTouch() < n.quorum.Amplify() }

// peersInTouch returns how many peers have a link, and have told their heights.
func (n *Node) peersInTouch() (count int) {
	for id := range n.peers.others() {
		if n.transport.RTT(id) > 0 && n.driver.catchUp.positions.has(id) {
			count++
		}
	}
	return count
}

// maySoonExpire reports whether a birth is so old that the log could refuse it although this node misses only a few blocks.
func (n *Node) maySoonExpire(birth uint64) bool {
	e := n.batcher.expiry.Load()
	switch {
	case n.config.Rules < 2 || e == nil:
		return false
	case birth >= batch.FirstHeight:
		return birth-batch.FirstHeight+e.newer.Blocks < n.knownHeight()
	}
	return ledger.TimeOf(birth) > 0 && (birth <= e.newer.After || n.Height()+e.newer.Blocks/2 < n.knownHeight())
}

// seemsEarly reports whether a birth is in the future as far as this node knows. It may be behind, or its clock slow, so
// only a block can tell. Its clock may also be as fast as the id's. So it goes by the log's too, if a block can come.
func (n *Node) seemsEarly(birth uint64) bool {
	if n.config.Rules < 2 {
		return false
	}
	height := n.head.height.Load()
	if birth > batch.FirstHeight+height {
		height = n.knownHeight()
	}
	return ledger.Early(birth, height, n.clock()) || ledger.Early(birth, height, n.logClock()) && n.peersInTouch()+1 >= n.quorum.Wait()
}
