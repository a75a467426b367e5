package node

import (
	"slices"
	"sync"
	"sync/atomic"

	"abad/bft"
	"abad/internal/pace"
	"abad/net"
)

// positions has what the peers report about their logs.
type positions struct {
	peers   peers
	answers func(bft.ID) bool // see [net.Transport.Answers]
	Changed pace.Broadcast    // signals that other peers may be worth asking
	changes atomic.Uint64

	mu       sync.Mutex
	list     []net.Position
	reported bft.IDSet // the peers that have told theirs
	guessed  bft.IDSet // those that may have a certificate of their last block
}

func newPositions(p peers) *positions {
	return &positions{peers: p, answers: p.Answers, list: make([]net.Position, p.quorum.All())}
}

func (p *positions) set(id bft.ID, at net.Position) {
	p.mu.Lock()
	certified := at.Certified != p.list[id].Certified
	p.list[id] = at
	p.reported.Add(id)
	p.mu.Unlock()
	if certified {
		p.changes.Add(1)
		p.Changed.Signal()
	}
}

// changedSince reports whether a peer has reported another certificate since the last call with this counter.
func (p *positions) changedSince(seen *uint64) bool {
	before := *seen
	*seen = p.changes.Load()
	return *seen != before
}

// of returns what a peer last reported.
func (p *positions) of(id bft.ID) net.Position {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.list[id]
}

// has reports whether a peer has reported at all.
func (p *positions) has(id bft.ID) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.reported.Has(id)
}

// credible returns heights that some correct node has reached: the (f+1)th highest claims.
func (p *positions) credible() net.Position {
	p.mu.Lock()
	defer p.mu.Unlock()
	committed, certified := make([]uint64, len(p.list)), make([]uint64, len(p.list))
	for i, at := range p.list {
		committed[i], certified[i] = max(at.Committed, at.Certified), at.Certified
	}
	slices.Sort(committed)
	slices.Sort(certified)
	i := len(p.list) - p.peers.quorum.Amplify()
	return net.Position{Committed: committed[i], Certified: certified[i]}
}

// FarAheadOf reports whether a correct node has certified more than a window of epochs after a height, so that their votes
// are gone. The claim of a single peer does not count.
func (p *positions) FarAheadOf(height uint64, window int) bool {
	return p.credible().Certified > height+uint64(window)
}

// guess sets whether peers count as having a certificate of their last block.
func (p *positions) guess(yes bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.guessed = (bft.IDSet{}); yes {
		p.guessed = p.reported
	}
}

// guessedWrong records that a peer has no certificate beyond what it has reported.
func (p *positions) guessedWrong(id bft.ID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.guessed.Remove(id)
}

// proving returns the peers that answer, and can prove block h.
func (p *positions) proving(h uint64) []bft.ID {
	return p.answering(func(id bft.ID, at net.Position) bool {
		return at.Certified >= h || at.Committed >= h && p.guessed.Has(id)
	})
}

// having returns the peers that answer, and have block h.
func (p *positions) having(h uint64) []bft.ID {
	return p.answering(func(_ bft.ID, at net.Position) bool { return max(at.Committed, at.Certified) >= h })
}

func (p *positions) answering(fits func(bft.ID, net.Position) bool) (ids []bft.ID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for id := range p.peers.others() {
		if fits(id, p.list[id]) && p.answers(id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// InTouch returns how many peers have a link, and have told their heights.
func (p *positions) InTouch() (count int) {
	for id := range p.peers.others() {
		if p.peers.RTT(id) > 0 && p.has(id) {
			count++
		}
	}
	return count
}
