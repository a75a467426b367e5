package server

import (
	"cmp"
	"net/http"

	"abad/api"
)

// getTopicReceipts tells a reader of the log which of the entries in it count.
func (s *logService) getTopicReceipts(w *reply, r *http.Request) error {
	q, err := query(r, "from", "limit")
	from, badFrom := parseFrom(q)
	limit, badLimit := parseLimit(q)
	if err := cmp.Or(err, badFrom, badLimit); err != nil {
		return err
	}
	reserved, err := s.readers.admitReader(w, manyReaders)
	if err != nil {
		return err
	}
	defer reserved.release()
	memory := s.answers.reserve(w)
	defer memory.release()
	found, err := s.source.Topics().Receipts(r.Context(), from, min(limit, api.MaxEntries), s.topicRead(memory))
	if err == nil {
		answer(w, http.StatusOK, found)
	}
	return err
}
