package submit

import (
	"bytes"
	"hash/maphash"
	"math/bits"
	"sync"

	"abad/batch"
	"abad/seal"
)

// recentValues is how many submissions are remembered, for the values that are in no block here yet.
const recentValues = 1 << 16

// recent remembers the last submissions in a ring. They are numbered from 1, and those whose ids have the
// same hash form a chain, newest first. A chain ends at a number that the ring has overwritten, so nothing
// is ever removed. The hash is keyed, because clients choose the ids.
type recent struct {
	size uint64 // of the ring when it is full: a power of two
	seed maphash.Seed

	mu     sync.Mutex
	last   uint64 // number of the newest submission
	ring   []submittedValue
	chains []uint64 // by hash: number of the newest submission
}

// submittedValue says where to ask for the result of a value.
type submittedValue struct {
	id      batch.ValueID
	older   uint64 // number of the next submission in its chain
	ticket  Ticket
	at      int
	payload uint64 // hash of the payload
}

func newRecent(size uint64) *recent {
	return &recent{size: size, seed: maphash.MakeSeed(), chains: make([]uint64, 2*size)}
}

// countUnchanged returns how many values, from the first on, have an id that was not used for
// another payload. A sealed value cannot take another id, so nobody who has seen it may use that up.
func (r *recent) countUnchanged(vs []batch.Value) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i, v := range vs {
		if _, known := r.follow(r.chain(v.ID), v.ID); known != nil && len(v.Payload) > 0 && known.payload != maphash.Bytes(r.seed, v.Payload) {
			if own, sealed := seal.ID(v.Payload); !sealed || own != v.ID {
				return i
			}
		}
	}
	return len(vs)
}

// countUnambiguous returns how many values, from the first on, do not have the id of an earlier one with another payload.
func (r *recent) countUnambiguous(vs []batch.Value) int {
	seen := make([]int32, 2<<bits.Len(uint(len(vs)))) // a hash table of numbers from 1: a map costs 1 % of the throughput
	mask := uint64(len(seen) - 1)
	for i, v := range vs {
		at := maphash.Comparable(r.seed, v.ID) & mask
		for seen[at] > 0 && vs[seen[at]-1].ID != v.ID {
			at = (at + 1) & mask
		}
		if seen[at] > 0 && !bytes.Equal(vs[seen[at]-1].Payload, v.Payload) {
			return i
		}
		seen[at] = int32(i + 1)
	}
	return len(vs)
}

func (r *recent) add(ticket Ticket, vs []batch.Value) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i, v := range vs {
		chain := r.chain(v.ID)
		if link, known := r.follow(chain, v.ID); known != nil {
			*link = known.older // or a client could make a long chain of one id
		}
		if r.last < r.size {
			r.ring = append(r.ring, submittedValue{})
		}
		r.ring[r.last&(r.size-1)] = submittedValue{v.ID, *chain, ticket, i, maphash.Bytes(r.seed, v.Payload)}
		r.last++
		*chain = r.last
	}
}

// has reports whether the last submission under the id of a value had its payload.
func (r *recent) has(v batch.Value) bool {
	known, is := r.find(v.ID)
	return is && known.payload == maphash.Bytes(r.seed, v.Payload)
}

func (r *recent) find(id batch.ValueID) (submittedValue, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, known := r.follow(r.chain(id), id); known != nil {
		return *known, true
	}
	return submittedValue{}, false
}

func (r *recent) chain(id batch.ValueID) *uint64 {
	return &r.chains[maphash.Bytes(r.seed, id[:])&(2*r.size-1)]
}

// follow looks for an id in a chain. It returns the submission and the link that leads to it, or nil.
func (r *recent) follow(link *uint64, id batch.ValueID) (*uint64, *submittedValue) {
	for *link > 0 && r.last-*link < r.size {
		v := &r.ring[(*link-1)&(r.size-1)]
		if v.id == id {
			return link, v
		}
		link = &v.older
	}
	return nil, nil
}
