package read

import (
	"cmp"
	"net/http"

	"abad/api"
	"abad/internal/httpio"
)

// GetTopicReceipts tells a reader of the log which of the entries in it count.
func (s *Service) GetTopicReceipts(w *httpio.Reply, r *http.Request) error {
	q, err := httpio.Query(r, "from", "limit")
	from, badFrom := parseFrom(q)
	limit, badLimit := parseLimit(q)
	if err := cmp.Or(err, badFrom, badLimit); err != nil {
		return err
	}
	reserved, err := s.readers.AdmitReader(w, manyReaders)
	if err != nil {
		return err
	}
	defer reserved.Release()
	memory := s.answers.Reserve(w)
	defer memory.Release()
	found, err := s.source.Topics().Receipts(r.Context(), from, min(limit, api.MaxEntries), s.topicRead(memory))
	if err == nil {
		httpio.Answer(w, http.StatusOK, found)
	}
	return err
}
