package app

import (
	"context"
	"slices"
)

// Reopenings returns how often the log has been reopened under rules 2 or newer. Put it into the topics of [Tx.Say] and
// [Tx.Reveal] unless it is 0. A reopened log drops blocks and keeps its key: positions and counters come again, and a
// certificate from the dropped blocks would open every envelope that is sealed to the same statement. For the same
// reason, envelopes that were taken under a lower number may have been read.
//
// In [App].Apply it is the number as of the command's block. In [App].Ask and in previews it is that of the next block,
// so users get the topic to which they can safely seal before the reopened log has a block.
func Reopenings(v View) uint64 {
	switch v := v.(type) {
	case *Tx:
		return v.view.reopenings
	case *view:
		return v.reopenings
	}
	panic("app: Reopenings needs the Tx or View that Apply or Ask was given")
}

// noteReopenings raises the number that questions see.
func (m *Machine) noteReopenings(count uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.reopenings = max(m.reopenings, count)
}

// latestView returns the view of a question or a preview.
func (m *Machine) latestView(s *state, limited bool) view {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return view{state: s, limited: limited, reopenings: m.reopenings}
}

// reopeningsUntil is [Block].Reopenings for a block of this era.
func (h *Host) reopeningsUntil(ctx context.Context, era uint64) (uint64, error) {
	if era <= 1 {
		return 0, nil
	}
	if _, err := h.keyOf(ctx, era); err != nil { // the same answer has the reopenings
		return 0, err
	}
	h.keys.mu.Lock()
	defer h.keys.mu.Unlock()
	count, _ := slices.BinarySearch(h.keys.reopened, era+1)
	return uint64(count), nil
}
