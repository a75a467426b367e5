package topics

import (
	"cmp"
	"context"
	"fmt"

	"abad/api"
	"abad/internal/protocol/topictree"
)

// Receipts returns the outcomes of the first entries from a position in the log on, whatever their topics.
func (s *Service) Receipts(ctx context.Context, from api.Position, limit int, r Read) (found api.TopicReceipts, err error) {
	if err := s.Enabled(); err != nil {
		return found, err
	}
	s.mu.Lock()
	trouble := cmp.Or(s.trouble, s.rebuilding)
	s.mu.Unlock()
	if trouble != nil { // the reader of the log goes on without receipts, and must not wait for that
		return found, fmt.Errorf("%w: %v", ErrUnavailable, trouble)
	}
	err = s.read(ctx, s.conf.Reader.Height(), func(v view) error {
		return r.Turn.run(ctx, func() (err error) { found, err = v.receipts(from, limit, r); return err })
	})
	return found, err
}

func (v view) receipts(from api.Position, limit int, read Read) (api.TopicReceipts, error) {
	found := api.TopicReceipts{Receipts: []api.TopicReceipt{}, Height: v.height}
	place, err := search(v.Records, func(i uint64) (bool, error) {
		r, err := v.state.record(topictree.Journal, i)
		return !r.Receipt().Position().Before(from), err
	})
	if err != nil {
		return found, err
	}
	for room := true; room && place < v.Records && len(found.Receipts) < limit; place++ {
		r, err := v.state.record(topictree.Journal, place)
		if err != nil {
			return found, err
		}
		found.Receipts, room = append(found.Receipts, r.Receipt()), read.room(len(r.Topic))
	}
	found.More = place < v.Records
	return found, nil
}
