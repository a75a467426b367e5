package peers

import (
	"slices"
	"sync"
	"sync/atomic"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/net"
)

// Positions has what the peers report about their logs.
type Positions struct {
	peers   Peers
	Answers func(bft.ID) bool // see [net.Transport.Answers]
	Changed pace.Broadcast    // signals that other peers may be worth asking
	changes atomic.Uint64

	mu       sync.Mutex
	list     []net.Position
	reported bft.IDSet // the peers that have told theirs
	guessed  bft.IDSet // those that may have a certificate of their last block
}

func newPositions(p Peers) *Positions {
	return &Positions{peers: p, Answers: p.Answers, list: make([]net.Position, p.Quorum.All())}
}

func (p *Positions) Set(id bft.ID, at net.Position) {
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

// ChangedSince reports whether a peer has reported another certificate since the last call with this counter.
func (p *Positions) ChangedSince(seen *uint64) bool {
	before := *seen
	*seen = p.changes.Load()
	return *seen != before
}

// Of returns what a peer last reported.
func (p *Positions) Of(id bft.ID) net.Position {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.list[id]
}

// Reported reports whether a peer has told its heights at all.
func (p *Positions) Reported(id bft.ID) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.reported.Has(id)
}

// Credible returns heights that some correct node has reached: the (f+1)th highest claims.
func (p *Positions) Credible() net.Position {
	p.mu.Lock()
	defer p.mu.Unlock()
	committed, certified := make([]uint64, len(p.list)), make([]uint64, len(p.list))
	for i, at := range p.list {
		committed[i], certified[i] = max(at.Committed, at.Certified), at.Certified
	}
	slices.Sort(committed)
	slices.Sort(certified)
	i := len(p.list) - p.peers.Quorum.Amplify()
	return net.Position{Committed: committed[i], Certified: certified[i]}
}

// FarAheadOf reports whether a correct node has certified more than a window of epochs after a height, so that their votes
// are gone. The claim of a single peer does not count.
func (p *Positions) FarAheadOf(height uint64, window int) bool {
	return p.Credible().Certified > height+uint64(window)
}

// Guess sets whether peers count as having a certificate of their last block.
func (p *Positions) Guess(yes bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.guessed = (bft.IDSet{}); yes {
		p.guessed = p.reported
	}
}

// GuessedWrong records that a peer has no certificate beyond what it has reported.
func (p *Positions) GuessedWrong(id bft.ID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.guessed.Remove(id)
}

// Proving returns the peers that answer, and can prove block h.
func (p *Positions) Proving(h uint64) []bft.ID {
	return p.answering(func(id bft.ID, at net.Position) bool {
		return at.Certified >= h || at.Committed >= h && p.guessed.Has(id)
	})
}

// Having returns the peers that answer, and have block h.
func (p *Positions) Having(h uint64) []bft.ID {
	return p.answering(func(_ bft.ID, at net.Position) bool { return max(at.Committed, at.Certified) >= h })
}

func (p *Positions) answering(fits func(bft.ID, net.Position) bool) (ids []bft.ID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for id := range p.peers.Others() {
		if fits(id, p.list[id]) && p.Answers(id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// InTouch returns how many peers have a link, and have told their heights.
func (p *Positions) InTouch() (count int) {
	for id := range p.peers.Others() {
		if p.peers.RTT(id) > 0 && p.Reported(id) {
			count++
		}
	}
	return count
}
