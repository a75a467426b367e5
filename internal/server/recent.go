package server

import (
	"context"
	"errors"
	"hash/maphash"
	"net/http"
	"slices"
	"sync"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/logstore"
	"abad/internal/node"
)

// recentValues is how many submitted values are remembered, to tell waiting ones from unknown ones.
const recentValues = 1 << 17

// recent remembers submitted values in two maps. When young is full, it becomes old, and the old
// one is dropped.
type recent struct {
	seed       maphash.Seed
	mu         sync.Mutex
	young, old map[batch.ValueID]submittedValue
}

// submittedValue says where to ask for the result of a value.
type submittedValue struct {
	ticket  Ticket
	at      int
	payload uint64 // hash of the payload
}

func newRecent() recent { return recent{seed: maphash.MakeSeed()} }

// submit submits values to the node: the first one, and as many of the others as go with it. For the
// log, the same id with another payload is another value. A client that sends this has probably
// made a mistake, so it gets an error here.
//
// Only nodes put records into the log. All nodes check the signature of each record, and a client
// could keep them busy with forged ones for hours.
func (s *Server) submit(came time.Time, vs ...batch.Value) (Ticket, error) {
	switch record := slices.IndexFunc(vs, func(v batch.Value) bool { return recordType(v.Payload) != "" }); {
	case record == 0:
		return nil, problemf(http.StatusBadRequest, "the value is a record that only nodes write").
			withHint("to propose a value for the node, POST it to /v1/agreements/NAME")
	case record > 0:
		vs = vs[:record]
	}
	alike := s.recent.countUnchanged(vs)
	if alike == 0 {
		return nil, problemf(http.StatusConflict, "the id belongs to another value").
			withHint("take a new id for a new value")
	}
	ticket, err := s.conf.Node.Enqueue(came, vs[:alike]...)
	if err == nil {
		s.recent.add(ticket, vs[:ticket.Len()])
	}
	return ticket, err
}

// countUnchanged returns how many values, from the first on, have an id that was not used for
// another payload.
func (r *recent) countUnchanged(vs []batch.Value) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i, v := range vs {
		if h, known := r.get(v.ID); known && len(v.Payload) > 0 && h.payload != maphash.Bytes(r.seed, v.Payload) {
			return i
		}
	}
	return len(vs)
}

func (r *recent) add(ticket Ticket, vs []batch.Value) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.young == nil || len(r.young) >= recentValues/2 {
		r.young, r.old = map[batch.ValueID]submittedValue{}, r.young
	}
	for i, v := range vs {
		r.young[v.ID] = submittedValue{ticket, i, maphash.Bytes(r.seed, v.Payload)}
	}
}

func (r *recent) find(id batch.ValueID) (submittedValue, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.get(id)
}

func (r *recent) get(id batch.ValueID) (submittedValue, bool) {
	h, ok := r.young[id]
	if !ok {
		h, ok = r.old[id]
	}
	return h, ok
}

// getValue returns the state of a value to a client that has its id but no receipt.
func (s *Server) getValue(r *http.Request) (any, error) {
	id, err := pathID(r)
	if err != nil {
		return nil, err
	}
	if h, ok := s.recent.find(id); ok {
		now, cancel := context.WithCancel(r.Context())
		cancel() // so that Wait does not wait
		receipt, err := h.ticket.Wait(now, h.at)
		switch {
		case err == nil:
			return api.Value{ID: id, State: api.Decided, Block: receipt.Block, Index: receipt.Index}, nil
		case errors.Is(err, context.Canceled):
			return api.Value{ID: id, State: api.Undecided}, nil
		}
		// The node has refused it in the end.
	}
	place, err := inTime(r.Context(), func(ctx context.Context) (node.Receipt, error) { return s.source.Find(ctx, id) })
	if errors.Is(err, logstore.ErrNotFound) {
		return nil, notInLog(id)
	}
	if err != nil {
		return nil, err
	}
	return api.Value{ID: id, State: api.Decided, Block: place.Block, Index: place.Index}, nil
}

func pathID(r *http.Request) (id batch.ValueID, err error) {
	if id, err = batch.ParseID(r.PathValue("id")); err != nil {
		return id, problemf(http.StatusBadRequest, "%q is not the id of a value: %s", short(r.PathValue("id")), err)
	}
	return id, nil
}
