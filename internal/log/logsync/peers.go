package logsync

import (
	"cmp"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
)

const (
	// firstGuess is the assumed cost of a request to a peer that was never asked.
	firstGuess = 10 * time.Millisecond
	// failureCost is the least cost of a peer after a failed request. Others are asked first for a
	// while, and this one again when they are slow too.
	failureCost = time.Second
)

// Peers chooses which peer to ask: of those that have behaved best, the one with the least expected waiting time,
// from its recent answers and the requests under way. So work spreads over good peers, and a slow, dead or
// faulty peer delays only its first few requests. It is safe for concurrent use.
type Peers struct {
	mu   sync.Mutex
	list []standing
}

// standing is what is known of a peer.
type standing struct {
	backoff  pace.Backoff
	pause    time.Duration // after the last failure; 0: the last answer was good
	until    time.Time     // it is not asked before this
	first    uint64        // the first block whose values it has, if it has pruned those that come next; else 0
	gone     uint64        // the last block whose header it said it does not have
	lacking  uint64        // the last block of whose batches it has left one out
	demoted  time.Time     // when it last had no new block, or another peer was faster
	cost     time.Duration // smoothed time of a request
	answered bool          // cost is more than a guess
	inFlight int
}

// compare puts the better peer first.
func (s *standing) compare(other *standing) int {
	return cmp.Or(cmp.Compare(s.pause, other.pause), cmp.Compare(s.first, other.first), s.demoted.Compare(other.demoted),
		cmp.Compare(s.cost*time.Duration(s.inFlight+1), other.cost*time.Duration(other.inFlight+1)))
}

// NewPeers returns n peers of which nothing is known.
func NewPeers(n int) *Peers {
	return &Peers{list: slices.Repeat([]standing{{cost: firstGuess}}, n)}
}

// Pick returns the best candidate that was not tried yet, and counts a request to it until [Peers.Done].
func (p *Peers) Pick(candidates, tried []bft.ID) (best bft.ID, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, id := range candidates {
		if !slices.Contains(tried, id) && (!ok || p.list[id].compare(&p.list[best]) < 0) {
			best, ok = id, true
		}
	}
	if ok {
		p.list[best].inFlight++
	}
	return best, ok
}

// Done records the end of a request.
func (p *Peers) Done(id bft.ID, took time.Duration, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	s := &p.list[id]
	s.inFlight--
	s.answered = true
	s.cost += (took - s.cost) / 4
	if err != nil {
		s.cost = max(s.cost, failureCost)
	}
}

// leastCost returns how long the quickest peer but one usually takes.
func (p *Peers) leastCost(but bft.ID) time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	least := time.Duration(0)
	for id, s := range p.list {
		if bft.ID(id) != but && s.answered {
			least = min(cmp.Or(least, s.cost), s.cost)
		}
	}
	return least
}

// Suspect reports whether a peer has failed recently, or is as slow as that would make it.
func (p *Peers) Suspect(id bft.ID) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.list[id].cost >= failureCost
}

// Pruned returns how many peers say that they have pruned the values of a block, and the first block whose values
// one of them has. Those that have failed since do not count.
func (p *Peers) Pruned(height uint64) (count int, first uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, s := range p.list {
		if s.first > height {
			count, first = count+1, min(cmp.Or(first, s.first), s.first)
		}
	}
	return count, first
}

// Headless returns how many peers say that they do not have the header of a block.
func (p *Peers) Headless(height uint64) (count int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, s := range p.list {
		if s.gone == height && s.first > 0 {
			count++
		}
	}
	return count
}

// Lacks records that a peer has left out a batch of a block before its [Offer].First, which is no fault.
func (p *Peers) Lacks(id bft.ID, height, first uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.list[id].lacking, p.list[id].first = height, first
}

func (p *Peers) lacks(id bft.ID, height uint64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.list[id].lacking == height
}

func (p *Peers) setGone(id bft.ID, height, first uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.list[id].gone, p.list[id].first = height, max(first, height+1)
}

// ready returns the candidates that are not left alone. If there are none, later is when there will be one.
func (p *Peers) ready(candidates []bft.ID, now time.Time) (ready []bft.ID, later time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, id := range candidates {
		if until := p.list[id].until; !until.After(now) {
			ready = append(ready, id)
		} else if later.IsZero() || until.Before(later) {
			later = until
		}
	}
	return ready, later
}

// blame puts a peer behind the others, and leaves it alone, each time for longer.
func (p *Peers) blame(id bft.ID, firstPause, longestPause time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	s := &p.list[id]
	s.cost, s.backoff.Min, s.backoff.Max = max(s.cost, failureCost), firstPause, longestPause
	s.pause, s.first = s.backoff.Next(), 0
	s.leaveAlone(s.pause)
}

// Shun leaves a peer alone for so long, whatever it does meanwhile.
func (p *Peers) Shun(id bft.ID, pause time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.list[id].leaveAlone(pause)
}

func (s *standing) leaveAlone(pause time.Duration) {
	if until := time.Now().Add(pause); until.After(s.until) {
		s.until = until
	}
}

// trust ends the pauses of a peer.
func (p *Peers) trust(id bft.ID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.list[id].pause = 0
	p.list[id].backoff.Reset()
}

// Demote gives the others a turn before these peers, which have done nothing provably wrong.
func (p *Peers) Demote(ids ...bft.ID) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, id := range ids {
		p.list[id].demoted = time.Now()
	}
}

func (p *Peers) setFirst(id bft.ID, first uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.list[id].first = first
}
