package store

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"slices"
	"sync"

	"abad/bft"
	"abad/internal/base/codec"
)

// Pending describes a stored batch that no block has taken yet.
type Pending struct {
	Digest bft.Hash
	Author bft.ID
	Size   int // in bytes
}

// held has the pending batches in memory. The disk has the same.
type held struct {
	mu       sync.Mutex
	pending  map[bft.Hash]*pending
	arrivals uint64 // the number of the next batch
}

type pending struct {
	Pending
	arrival uint64
	durable bool

	queued chan struct{} // closed once the write that stores this batch is queued
	put    *write        // nil: there is nothing to write
	err    error         // why it could not be queued
}

type pendingRecord struct {
	Digest bft.Hash `cbor:"0,keyasint"`
	Author uint64   `cbor:"1,keyasint,omitempty"`
	Size   uint64   `cbor:"2,keyasint"`
}

// PutBatch stores a batch under its digest, which the caller has checked. The batch is
// durable when PutBatch returns, and pending until a block takes it. If the store has
// the batch already, nothing changes.
func (s *Store) PutBatch(digest bft.Hash, author bft.ID, data []byte) error {
	return s.QueueBatch(digest, author, data)()
}

// QueueBatch starts a PutBatch and returns a function that waits for its end. Later
// writes never reach the disk before the batch. So after a crash there is no record
// that refers to the batch without the batch itself. A small batch is written together
// with the next write, or when somebody waits for it.
func (s *Store) QueueBatch(digest bft.Hash, author bft.ID, data []byte) (stored func() error) {
	if len(data) == 0 {
		return func() error { return errors.New("put batch: it is empty") }
	}
	return s.queueBatch(digest, author, data, s.queueUnlessStored)
}

func (s *Store) queueBatch(digest bft.Hash, author bft.ID, data []byte, queue func(*pending, []byte) (*write, error)) (stored func() error) {
	p, first := s.held.reserve(Pending{Digest: digest, Author: author, Size: len(data)})
	if first {
		p.put, p.err = queue(p, data)
		if p.put == nil {
			s.held.forget([]*pending{p})
		}
		close(p.queued)
	} else {
		<-p.queued // two peers sent the same batch at once, and one of them writes it
	}
	stored = func() error { return s.awaitPut(p) }
	if first && len(data) >= LargeBatch {
		go stored()
	}
	return stored
}

// queueUnlessStored returns nil if there is an error or nothing to write.
func (s *Store) queueUnlessStored(p *pending, data []byte) (*write, error) {
	old, err := s.hasBatch(p.Digest)
	if err != nil || old {
		return nil, err
	}
	return s.queueReserved(p, data)
}

func (s *Store) queueReserved(p *pending, data []byte) (*write, error) {
	w := new(write)
	w.batch(p.Digest, data)
	w.set(numberKey(pendingKey, p.arrival), codec.Marshal(pendingRecord{p.Digest, uint64(p.Author), uint64(p.Size)}))
	w.applied = func() { s.held.keep(p) }
	if err := s.enqueue(w); err != nil {
		return nil, err
	}
	return w, nil
}

func (s *Store) awaitPut(p *pending) error {
	err := p.err
	if p.put != nil {
		err = s.await(p.put)
	}
	if err != nil {
		return fmt.Errorf("put batch %s: %w", p.Digest.Short(), err)
	}
	return nil
}

// durablePending returns the entry for a batch that is on disk already.
func durablePending(p Pending, arrival uint64) *pending {
	queued := make(chan struct{})
	close(queued)
	return &pending{Pending: p, arrival: arrival, durable: true, queued: queued, put: &write{done: true}}
}

// reserve returns the entry of a batch, and whether this call has made it.
func (h *held) reserve(p Pending) (*pending, bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if old := h.pending[p.Digest]; old != nil {
		return old, false
	}
	e := &pending{Pending: p, arrival: h.arrivals, queued: make(chan struct{})}
	h.arrivals++
	h.pending[p.Digest] = e
	return e, true
}

// has reports whether a batch is pending or queued. It waits until a put knows whether it has anything to write.
func (h *held) has(digest bft.Hash) bool {
	h.mu.Lock()
	p := h.pending[digest]
	h.mu.Unlock()
	if p == nil {
		return false
	}
	<-p.queued
	return p.put != nil
}

func (h *held) keep(p *pending) {
	h.mu.Lock()
	defer h.mu.Unlock()
	p.durable = true
}

// release adds the removal of the pending marks of these batches to w. If a batch is
// still being stored, its write is in the queue before w, so the mark cannot come back
// later.
func (h *held) release(w *write, digests []bft.Hash) (gone []*pending) {
	for _, d := range digests {
		h.mu.Lock()
		p := h.pending[d]
		h.mu.Unlock()
		if p == nil {
			continue
		}
		if <-p.queued; p.put != nil {
			w.remove(numberKey(pendingKey, p.arrival))
			gone = append(gone, p)
		}
	}
	return gone
}

func (h *held) forget(gone []*pending) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, p := range gone {
		if h.pending[p.Digest] == p {
			delete(h.pending, p.Digest)
		}
	}
}

// IsPending reports whether a batch is on disk and in no block. It does not wait.
func (s *Store) IsPending(digest bft.Hash) bool {
	s.held.mu.Lock()
	defer s.held.mu.Unlock()
	p := s.held.pending[digest]
	return p != nil && p.durable
}

// Pending returns the pending batches in order of arrival. The sequence has those that
// were pending at the time of the call.
func (s *Store) Pending() iter.Seq[Pending] {
	s.held.mu.Lock()
	defer s.held.mu.Unlock()
	var all []*pending
	for _, p := range s.held.pending {
		if p.durable {
			all = append(all, p)
		}
	}
	slices.SortFunc(all, func(a, b *pending) int { return cmp.Compare(a.arrival, b.arrival) })
	return func(yield func(Pending) bool) {
		for _, p := range all {
			if !yield(p.Pending) {
				return
			}
		}
	}
}

func (s *Store) loadPending() error {
	s.held.pending = make(map[bft.Hash]*pending)
	return s.scan([]byte{pendingKey}, func(key, data []byte) error {
		var r pendingRecord
		if err := codec.Unmarshal(data, &r); err != nil {
			return fmt.Errorf("pending batch: %w", err)
		}
		p := durablePending(Pending{Digest: r.Digest, Author: bft.ID(r.Author), Size: int(r.Size)}, number(key, 0))
		s.held.pending[r.Digest] = p
		s.held.arrivals = p.arrival + 1
		return nil
	})
}
