package replica

import (
	"math"
	"time"

	"abad/bft"
	"abad/internal/protocol/decision"
	"abad/ledger"
)

// Past is what a node knows of what was said in this era. The driver stores it.
type Past struct {
	// New says that the node has just been made, so it has said nothing yet. But its home may
	// be a copy from before its first start. So the node takes part only after f+1 peers have
	// said that they have never heard it. If f+1 have heard it, it has lost its store.
	New bool
	// Silent is the last epoch in which the node may have said what it does not know.
	// It is 0 if the node knows everything, and [Forgotten] until its peers say how far
	// they are.
	Silent uint64
	// Met has the peers that this node has heard.
	Met bft.IDSet
}

// Forgotten is the [Past].Silent of a node that has just lost its store, or has a backup
// in its place.
const Forgotten = math.MaxUint64

// PastAtEntry returns the past of a node whose store has nothing of the present era. first says that the node has never
// run in that era. A single node has nobody to ask.
func PastAtEntry(q bft.Quorum, first bool) Past {
	if !first {
		return Past{Silent: Forgotten}
	}
	return Past{New: q.All() > 1}
}

// Answer is what a peer answers to a node that [Replica.Asks].
type Answer struct {
	Height uint64 // its last block, or a later one that it has joined
	Proved uint64 // the last block for which it has shown a certificate
	Silent uint64 // its own [Past].Silent
	Met    bool   // whether its [Past].Met has the asking node
}

// A silent node waits for blocks, and an idle cluster makes none. So the others make them, when it
// asks and says how long it is silent. A faulty node can say that again and again. It could also put
// one value after the other into the log, so this needs no narrow limit.
const (
	// maxGrown is how many blocks a node can have the others make in growPause. That is enough to
	// lose a store ten times, or thrice where a faulty peer has made each silence as long as possible.
	maxGrown  = 1024
	growPause = time.Hour
)

// grown is how many blocks were promised to a peer.
type grown struct {
	to    uint64 // the last one
	count uint64 // since the start of the current growPause
	since time.Time
}

// Asked handles the question of a peer. silent is its [Past].Silent.
func (r *Replica) Asked(now time.Time, from bft.ID, silent uint64) {
	g := &r.grown[from]
	if now.Sub(g.since) >= growPause {
		g.count, g.since = 0, now
	}
	has := max(g.to, r.log.Height())
	if silent <= has || silent-has > maxGrown-g.count {
		return
	}
	g.to, g.count = silent, g.count+silent-has
	_ = r.Input(now, ledger.Grow{To: silent}) // never fails
}

// answers has the answers of peers to a node that asks.
type answers struct {
	came           bft.IDSet // who has answered and is not silent
	top            uint64    // the highest block of those
	silent         []uint64  // by peer
	heard, unheard bft.IDSet // who has heard this node, and who never has
}

// Recall sets the past. The driver calls it before it restores anything.
func (r *Replica) Recall(now time.Time, p Past) {
	r.past = p
	r.mute(now)
}

// Past returns what this node knows of its past. While it is new, it must not [Replica.Resume].
func (r *Replica) Past() Past { return r.past }

// Asks reports whether the driver must ask the peers for an [Answer], again and again.
func (r *Replica) Asks() bool { return r.past.New || r.past.Silent > r.log.Height() }

// Answered handles an answer.
//
// A node that has lost its store does not know how it has voted, and another vote could
// break agreement. So it stays out of every epoch in which it may have voted. Say it had
// committed or joined block c. Then it has voted in epochs up to c+K. Block c took the votes of n-f
// nodes. At least f+1 of these were correct and not this node, and each of them had
// committed or joined block c-K. Any n-1-f peers include one of them. So if m is the highest block
// of so many peers, c+K is at most m+2K. No votes were needed for the blocks of earlier eras,
// so m is at least the last one of these.
//
// A peer can have at most [ledger.MaxUncertified] blocks beyond its last certificate, so a
// faulty one cannot silence this node for ever.
func (r *Replica) Answered(now time.Time, from bft.ID, a Answer) {
	if !r.Asks() || a.Height > a.Proved+ledger.MaxUncertified {
		return
	}
	s := &r.answers
	if a.Silent <= a.Height {
		s.came.Add(from) // a silent peer has forgotten how far it was
	}
	s.top = max(s.top, a.Height)
	s.silent[from] = a.Silent
	p := r.past
	if p.New {
		if a.Met {
			s.heard.Add(from)
		} else if a.Silent <= a.Height { // otherwise it has forgotten whom it has heard
			s.unheard.Add(from)
		}
		if s.heard.Len() >= r.quorum.Amplify() {
			p.New, p.Silent = false, Forgotten
		} else if s.unheard.Len() >= r.quorum.Amplify() {
			p.New = false
		}
	}
	if p.Silent == Forgotten && s.came.Len() >= r.quorum.Wait()-1 {
		p.Silent = max(s.top, r.log.Height(), r.begin) + 2*r.window
	}
	if p != r.past {
		r.past = p
		r.mute(now)
		r.remember()
		r.syncWithin(now, 0)
	}
}

// mute keeps this node out of the epochs in which it may have spoken. It cannot know on
// which names it has voted, so it never takes part in a one-shot decision again.
func (r *Replica) mute(now time.Time) {
	if r.past.Silent > 0 {
		_ = r.Input(now, ledger.Mute{Until: r.past.Silent}) // neither can fail
		_ = r.Decide(now, decision.Mute{})
	}
}

// remember has the past stored with the next sync.
func (r *Replica) remember() {
	p := r.past
	r.synced.past = &p
}

// met records that a peer has spoken to this node. It is stored soon, because the peer may
// lose its store and ask.
func (r *Replica) met(now time.Time, from bft.ID) {
	if r.past.Met.Add(from) {
		r.remember()
		r.syncWithin(now, lull)
	}
}

// Stuck reports whether this node is silent for ever, because more than f nodes have lost
// their stores. No epoch can end without them.
func (r *Replica) Stuck() bool {
	top := max(r.answers.top, r.log.Height())
	if r.past.Silent <= top {
		return false
	}
	lost := 1
	for _, until := range r.answers.silent {
		if until > top {
			lost++
		}
	}
	return lost > r.quorum.Faulty()
}
