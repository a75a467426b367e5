package follow

import (
	"slices"

	"abad/api"
	"abad/bft"
	"abad/internal/log/logstore"
	"abad/store"
)

// holdings is what a source says that it has. Only its offers show whether that is true.
type holdings struct {
	last            uint64          // the last block that it can prove; 0: it does not answer
	values, headers logstore.Ranges // those that it lacks
}

// holdingsOf reads a status of this cluster. The source need not be ready: an archive outlives its nodes.
func holdingsOf(s api.Status) holdings {
	h := holdings{last: s.Certified, values: rangesOf(s.Gaps), headers: rangesOf(s.HeaderGaps)}
	if len(s.Gaps) == 0 && s.Node >= 0 { // a follower of an earlier release may have more than it says
		h.values = h.values.With(1, max(s.First, 1)-1)
	}
	return h
}

func rangesOf(list []api.Range) (set logstore.Ranges) {
	for _, r := range list[:min(len(list), logstore.MaxGaps)] {
		set = set.With(r.First, min(r.Last, 1<<62))
	}
	return set
}

// holds records what a peer says that it has.
func (v *view) holds(peer bft.ID, h holdings) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.peers[peer].has, v.peers[peer].asked = h, true
}

func (v *view) holdings(peer bft.ID) holdings {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.peers[peer].has
}

// heardAll reports whether each peer has had its time to answer once.
func (v *view) heardAll() bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	return !slices.ContainsFunc(v.peers, func(p peerView) bool { return !p.asked })
}

// moreHeaders returns the first block of a range from which one more peer has the headers, or the block after the range.
func (v *view) moreHeaders(of store.Range) (next uint64) {
	v.mu.Lock()
	defer v.mu.Unlock()
	next = of.Last + 1
	for _, p := range v.peers {
		if begins := p.has.headers.Next(of.First); begins > of.First {
			next = min(next, begins)
		}
	}
	return next
}
