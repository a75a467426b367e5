package logstore

import (
	"sync"

	"abad/batch"
	"abad/bft"
)

const (
	// maxArrived is how many ids wait for their blocks: 8 MiB, and seconds of a busy log.
	maxArrived = 1 << 19
	// leastArrived is the size of a batch from which reading it again costs much more than remembering its ids.
	leastArrived = 16 << 10
	// arrivedCost is what a batch counts as besides its ids.
	arrivedCost = 256
)

// arrived has the ids of the latest batches, so that the index need not read and hash them again.
type arrived struct {
	mu    sync.Mutex
	ids   map[bft.Hash]batchIDs
	order []arrival // oldest first, also those that the index has taken
	cost  int       // of order
}

type batchIDs struct {
	ids  []batch.ValueID
	size int // of the batch
}

type arrival struct {
	digest bft.Hash
	cost   int
}

// Arrived tells the index of ids of a checked batch that a block will probably take.
func (r *Reader) Arrived(digest bft.Hash, data []byte, values int) {
	if len(data) < leastArrived {
		return
	}
	ids := make([]batch.ValueID, 0, values)
	for _, v := range batch.Values(data) {
		ids = append(ids, v.ID)
	}
	a := &r.arrived
	a.mu.Lock()
	defer a.mu.Unlock()
	a.ids[digest] = batchIDs{ids, len(data)}
	a.order, a.cost = append(a.order, arrival{digest, len(ids) + arrivedCost}), a.cost+len(ids)+arrivedCost
	for ; a.cost > maxArrived; a.order = a.order[1:] {
		delete(a.ids, a.order[0].digest)
		a.cost -= a.order[0].cost
	}
}

// take returns the ids of a batch once.
func (a *arrived) take(digest bft.Hash) (b batchIDs, known bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	b, known = a.ids[digest]
	delete(a.ids, digest)
	return b, known
}
