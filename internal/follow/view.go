package follow

import (
	"cmp"
	"crypto/tls"
	"errors"
	"slices"
	"sync"
	"time"

	"abad/api"
	"abad/bft"
)

const (
	// maxLag is how old the copy may be in a follower that is ready. Nodes can restart meanwhile, or begin an era. Each
	// follower on the way from a node uses up to [watchPause] of it.
	maxLag = 15 * time.Second
	// maxOwed is how long such a follower may lack a block whose certificate it has seen. Under load it always lacks some.
	maxOwed = 5 * time.Second
)

// view is what a follower knows of its peers, and so of how far behind it is.
//
// A peer that is ready vouches for the copy once that has the height which the peer has named. So one that names too high
// a height only does not vouch. One that names too low a height is overruled by the certificates of any other. Followers pass on how
// old their word is, so those that follow each other cannot keep each other ready.
type view struct {
	started time.Time

	mu      sync.Mutex
	peers   []peerView
	current time.Time // the copy has all that the log had then; zero: not known
	proved  []claim   // blocks with certificates that the copy lacks, in ascending order
	far     bool      // the last offer had no room for all blocks
}

// claim says that the log had a height at some time.
type claim struct {
	height uint64
	at     time.Time
}

type peerView struct {
	api.Peer           // without Up and Error
	blocks   error     // why its last offer was no good
	failed   time.Time // when that was
	status   error     // why its last status was no good
	claims   []claim   // of the last maxLag
	has      holdings
	asked    bool // for its status
}

func newView(peers []Peer, now time.Time) *view {
	v := &view{started: now}
	for i, p := range peers {
		v.peers = append(v.peers, peerView{Peer: api.Peer{Node: bft.ID(i), Addr: p.Name}})
	}
	return v
}

// good records a good offer, and reports whether the one before was bad.
func (v *view) good(peer bft.ID) (back bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	p := &v.peers[peer]
	back = p.blocks != nil
	p.blocks = nil
	return back
}

// failed records a bad offer, and reports whether it is news: the one before was good, or this is the peer's first fault.
func (v *view) failed(peer bft.ID, err error, lied bool) (first bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	p := &v.peers[peer]
	first = p.blocks == nil || lied && p.Faults == 0
	if p.blocks, p.failed = err, time.Now(); lied {
		p.Faults++
	}
	return first
}

// heard records the status that a peer has given when it was asked at some time, or why that is no good.
func (v *view) heard(peer bft.ID, s api.Status, trouble error, asked, now time.Time) {
	v.mu.Lock()
	defer v.mu.Unlock()
	p := &v.peers[peer]
	if trouble == nil && p.status != nil {
		p.blocks = nil // it is back, and may not be asked for blocks while others have them
	}
	p.status = trouble
	if !s.Cluster.IsZero() {
		p.Name = s.Name
		p.Height, p.Certified, p.RTT = s.Height, s.Certified, float64(now.Sub(asked).Microseconds())/1000
	}
	p.claims = slices.DeleteFunc(p.claims, func(c claim) bool { return now.Sub(c.at) >= maxLag })
	if trouble == nil {
		lag := time.Duration(min(max(s.Lag, 0), maxLag.Seconds()) * float64(time.Second))
		p.claims = append(p.claims, claim{s.Height, asked.Add(-lag)})
	}
}

// highest returns the last block that any peer says it can prove. It may be made up.
func (v *view) highest() (height uint64) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for _, p := range v.peers {
		height = max(height, p.Certified)
	}
	return height
}

// saw records the last block of an offer that is proved, and whether more come after it.
func (v *view) saw(height uint64, more bool, now time.Time) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.far = more
	if n := len(v.proved); n == 0 || v.proved[n-1].height < height {
		v.proved = append(v.proved[:min(n, 1)], claim{height, now}) // the oldest and the highest say enough
	}
}

// reach records the height of the copy.
func (v *view) reach(height uint64) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.settle(height)
}

func (v *view) settle(height uint64) {
	for _, p := range v.peers {
		for _, c := range p.claims {
			if c.height <= height && c.at.After(v.current) {
				v.current = c.at
			}
		}
	}
	v.proved = slices.DeleteFunc(v.proved, func(c claim) bool { return c.height <= height })
}

// standing is how a copy compares with the log.
type standing struct {
	peers     []api.Peer
	inTouch   int           // peers that were ready within maxLag
	untrusted int           // peers whose TLS certificates the follower refuses
	last      uint64        // the log has this block, as far as no single peer can have made that up
	lag       time.Duration // since the copy is known to have had the whole log, or since the start
	caughtUp  bool
}

// standing compares a copy of this height with what is known of the log.
func (v *view) standing(height uint64, now time.Time) standing {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.settle(height)
	s := standing{last: height, lag: now.Sub(cmp.Or(v.current, v.started))}
	var named []uint64
	for _, p := range v.peers {
		n := len(p.claims)
		vouches := n > 0 && now.Sub(p.claims[n-1].at) < maxLag
		if vouches {
			named = append(named, p.claims[n-1].height)
		}
		trouble := p.status
		if trouble == nil && now.Sub(p.failed) < longestPause { // after that it has failed again, or is not needed
			trouble = p.blocks
		}
		if p.Up = trouble == nil && vouches; trouble != nil {
			p.Error = trouble.Error()
		}
		if errors.As(trouble, new(*tls.CertificateVerificationError)) {
			s.untrusted++
		}
		s.peers = append(s.peers, p.Peer)
	}
	if s.inTouch = len(named); s.inTouch > 0 {
		s.last = max(s.last, slices.Min(named))
	}
	s.caughtUp = !v.current.IsZero() && s.lag < maxLag && !v.far
	if n := len(v.proved); n > 0 {
		s.last = max(s.last, v.proved[n-1].height)
		s.caughtUp = s.caughtUp && now.Sub(v.proved[0].at) < maxOwed
	}
	return s
}
