package node

import (
	"sync"

	"abad/batch"
	"abad/bft"
	"abad/internal/agree"
)

// filteredBatches is how many batches are remembered: a few seconds of a busy log.
const filteredBatches = 1024

// proposalFilter remembers recent batches that contain no proposals. They are examined when they
// arrive, while their bytes are in memory, so the agreements need not read them again. Batches that
// it has forgotten are read.
type proposalFilter struct {
	mu   sync.Mutex
	ring [filteredBatches]bft.Hash
	next int
	set  map[bft.Hash]struct{}
}

func newProposalFilter() *proposalFilter { return &proposalFilter{set: map[bft.Hash]struct{}{}} }

// mayHaveProposals reports whether a checked batch may contain proposals.
func mayHaveProposals(data []byte) bool {
	for _, v := range batch.Values(data) {
		if agree.May(v.Payload) {
			return true
		}
	}
	return false
}

// examine examines a checked batch.
func (p *proposalFilter) examine(digest bft.Hash, data []byte) {
	if mayHaveProposals(data) {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if _, known := p.set[digest]; known {
		return
	}
	delete(p.set, p.ring[p.next])
	p.ring[p.next], p.set[digest] = digest, struct{}{}
	p.next = (p.next + 1) % len(p.ring)
}

// has reports whether a batch is known to contain no proposals.
func (p *proposalFilter) has(digest bft.Hash) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, known := p.set[digest]
	return known
}
