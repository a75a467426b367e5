package mempool

import (
	"sync"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/protocol/outcome"
	"abad/seal"
	"abad/topic"
)

// plainRemembered is how many batches are remembered: a few seconds of a busy log.
const plainRemembered = 1024

// plainBatches remembers recent batches that have no proposals, outcomes, entries or sealed values. They are examined when they
// arrive, while their bytes are in memory, so the agreements, the topics and the unsealer need not read them again. Batches that
// it has forgotten are read.
type plainBatches struct {
	mu   sync.Mutex
	ring [plainRemembered]bft.Hash
	next int
	set  map[bft.Hash]struct{}

	other func(data []byte) // hears of the batches that are not plain; may be nil
}

func newPlainBatches() *plainBatches { return &plainBatches{set: map[bft.Hash]struct{}{}} }

// examine examines a checked batch.
func (p *plainBatches) examine(digest bft.Hash, data []byte) {
	if logstore.HasAny(data, func(payload []byte) bool { return outcome.May(payload) || seal.Is(payload) || topic.Is(payload) }) {
		if p.other != nil {
			p.other(data)
		}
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

// has reports whether a batch is known to be plain.
func (p *plainBatches) has(digest bft.Hash) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, known := p.set[digest]
	return known
}
