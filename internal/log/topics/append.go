package topics

import (
	"context"
	"errors"
	"fmt"

	"abad/api"
	"abad/batch"
	"abad/internal/log/logstore"
	"abad/topic"
)

// maxLag is by how many blocks the topics can be behind the log before new entries wait for them.
const maxLag = 16

// ErrBadEntry marks an entry that would count nowhere. It does not get into the log.
var ErrBadEntry = errors.New("the entry is invalid")

// BadEntry returns the [ErrBadEntry] for one of so many entries.
func BadEntry(i, count int, why error) error {
	if count > 1 {
		return fmt.Errorf("%w: number %d of the request: %w", ErrBadEntry, i+1, why)
	}
	return fmt.Errorf("%w: %w", ErrBadEntry, why)
}

// Log takes values, like a mempool.Pool. Enqueue takes the first ones, which keep their order.
type Log struct {
	NewID   func() batch.ValueID
	Enqueue func([]batch.Value) (Ticket, error)
}

// Ticket stands for the values that Enqueue has taken.
type Ticket interface {
	Len() int
	Wait(ctx context.Context, i int) (logstore.Receipt, error)
}

// submit returns the last block that has one of the first payloads. They get new ids: it is the digest that makes an entry count once.
func (l Log) submit(ctx context.Context, payloads [][]byte) (height uint64, err error) {
	vs := make([]batch.Value, len(payloads))
	for i, payload := range payloads {
		vs[i] = batch.Value{ID: l.NewID(), Payload: payload}
	}
	ticket, err := l.Enqueue(vs)
	for i := 0; err == nil && i < ticket.Len(); i++ {
		var receipt logstore.Receipt
		receipt, err = ticket.Wait(ctx, i)
		height = max(height, receipt.Block)
	}
	return height, err
}

// Append checks entries, submits those that have no outcome yet, and returns a receipt for each. If one is invalid, none is
// submitted. Beside other errors, some receipts are pending. after is that of [api.Append].
func (s *Service) Append(ctx context.Context, entries []*topic.Signed, after uint64, log Log) (receipts []api.TopicReceipt, err error) {
	for _, e := range entries {
		receipts = append(receipts, api.TopicReceipt{Topic: e.Topic, Digest: e.Digest(), Outcome: api.EntryPending})
	}
	if err := s.Enabled(); err != nil {
		return receipts, err
	}
	// A node that is far from knowing the outcome leaves the entries to another one, before it has any work with them.
	height := s.conf.Reader.Height()
	if err := s.Await(ctx, height-min(height, maxLag)); err != nil {
		return receipts, err
	}
	if err := s.check(ctx, entries); err != nil {
		return receipts, err
	}
	_ = s.Await(ctx, after) // it may be made up
	for height = 0; ; {
		var payloads [][]byte
		err := s.read(ctx, height, func(v view) error {
			payloads = nil
			for i, e := range entries {
				if err := v.settle(&receipts[i]); err != nil {
					return err
				}
				if receipts[i].Outcome == api.EntryPending {
					payloads = append(payloads, e.Encode())
				}
			}
			return nil
		})
		if errors.Is(err, ErrUnavailable) && height > 0 { // they are in the log, and a retry would put them there again
			continue
		} else if err != nil || len(payloads) == 0 {
			return receipts, err
		}
		if ctx.Err() != nil { // a client that has its confirmations hangs up on the nodes that lag
			return receipts, context.Cause(ctx)
		}
		if height, err = log.submit(ctx, payloads); err != nil {
			return receipts, err
		}
	}
}

// check takes turns, because bad signatures cost no quota.
func (s *Service) check(ctx context.Context, entries []*topic.Signed) error {
	for i, e := range entries {
		if e.Cluster != s.conf.Cluster {
			return BadEntry(i, len(entries), fmt.Errorf("it is signed for cluster %s, and this is cluster %s", e.Cluster.Short(), s.conf.Cluster.Short()))
		}
	}
	select {
	case s.door <- struct{}{}:
		defer func() { <-s.door }()
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	if bad := s.verified.verifyAll(entries, true); len(bad) > 0 {
		return BadEntry(bad[0], len(entries), topic.ErrSignature)
	}
	return nil
}
