package outcomes

import (
	"context"
	"crypto/rand"
	"slices"
	"sync"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
)

// underWayTrips is for how many round trips a record is held back if a peer has submitted it. It would miss that block,
// and cause another.
const underWayTrips = 4

// recordQueue has the records of votes that wait for [Service.submitRecords], at most one for each open decision.
type recordQueue struct {
	wake chan struct{}

	mu      sync.Mutex
	records []outcome.Record
	seen    [decision.MaxVotes]bft.Hash // the last records in batches
	next    int                         // in seen

	made sync.Map // of signed: what this node has combined and is submitting
}

// signed is a message with its signature.
type signed struct{ msg, signature string }

// recordVerifier does not verify again what this node has combined.
type recordVerifier struct {
	key  coin.Verifier
	made *sync.Map
}

func (v recordVerifier) Verify(msg, signature []byte) error {
	if _, made := v.made.Load(signed{string(msg), string(signature)}); made {
		return nil
	}
	return v.key.Verify(msg, signature)
}

func (q *recordQueue) add(r outcome.Record) {
	q.mu.Lock()
	q.records = append(q.records, r)
	q.mu.Unlock()
	pace.Wake(q.wake)
}

func (q *recordQueue) take() (records []outcome.Record) {
	q.mu.Lock()
	defer q.mu.Unlock()
	records, q.records = q.records, nil
	return records
}

// examine remembers the records in a checked batch.
func (q *recordQueue) examine(data []byte) {
	for _, v := range batch.Values(data) {
		if len(v.Payload) <= outcome.MaxPayload && outcome.May(v.Payload) {
			digest := bft.Sum(v.Payload)
			q.mu.Lock()
			q.seen[q.next], q.next = digest, (q.next+1)%len(q.seen)
			q.mu.Unlock()
		}
	}
}

// underWay reports whether a recent batch has a record.
func (q *recordQueue) underWay(payload []byte) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return slices.Contains(q.seen[:], bft.Sum(payload))
}

// submitRecords submits the records of votes until ctx ends.
func (s *Service) submitRecords(ctx context.Context) error {
	var submitting sync.WaitGroup
	defer submitting.Wait()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-s.records.wake:
		}
		for _, r := range s.records.take() {
			submitting.Go(func() { s.submitRecord(ctx, r) })
		}
	}
}

// RecordValue returns the value with which a record is submitted first. Its id is the same at all nodes, so the log usually
// has the record once. The id has no birth, and needs none: a repeat does no harm.
func RecordValue(r outcome.Record) batch.Value {
	payload := r.Encode()
	digest := bft.Sum(payload)
	return batch.Value{ID: withoutBirth(batch.ValueID(digest[:])), Payload: payload}
}

// randomID returns a new id for a record or a proposal. It has no birth, see [outcome.Rereads].
func randomID() (id batch.ValueID) {
	rand.Read(id[:]) // never fails
	return withoutBirth(id)
}

func withoutBirth(id batch.ValueID) batch.ValueID {
	id[6] = 4<<4 | id[6]&0xf
	return id
}

// submitRecord submits a verified record until the log has an outcome of its topic, or ctx ends.
func (s *Service) submitRecord(ctx context.Context, r outcome.Record) {
	made := signed{string(r.Outcome.Message(s.conf.Cluster, r.Era)), string(r.Signature)}
	s.records.made.Store(made, nil)
	defer s.records.made.Delete(made)
	v := RecordValue(r)
	if s.records.underWay(v.Payload) {
		soon, cancel := context.WithTimeout(ctx, s.peers.Trips(underWayTrips))
		_ = s.agreer.wait(soon, nil, func(*agree.Book) bool { return s.logged(r.Outcome.Topic) })
		cancel()
	}
	backoff := s.recordPauses()
	for !s.logged(r.Outcome.Topic) && ctx.Err() == nil {
		if s.submitAndRead(ctx, v) != nil {
			_ = backoff.Wait(ctx)
			continue
		}
		v.ID = randomID()
	}
}
