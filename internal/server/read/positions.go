package read

import (
	"errors"
	"net/http"
	"time"

	"abad/api"
	"abad/internal/httpio"
	"abad/internal/log/logstore"
	"abad/store"
)

// pathPosition returns the position in a path, if the log has a value there.
func (s *Service) pathPosition(r *http.Request) (api.Position, error) {
	pos, err := api.ParsePosition(r.PathValue("position"))
	if err != nil {
		return pos, httpio.Problemf(http.StatusBadRequest, "%q is not a position", httpio.Short(r.PathValue("position"))).
			WithHint("write a height and an index, like 12.3")
	}
	if height := s.source.Height(); pos.Block == 0 || pos.Block > height {
		return pos, httpio.Problemf(http.StatusNotFound, "there is no block %d", pos.Block).WithHint("the log currently has blocks 1 to %d", height)
	}
	b, err := s.source.Block(pos.Block)
	if errors.Is(err, store.ErrCorrupt) { // the read of the value tells whether it is pruned anyway
		return pos, nil
	}
	if err == nil && pos.Index >= b.Header.Values {
		err = httpio.Problemf(http.StatusNotFound, "block %d has %d values, counted from 0", pos.Block, b.Header.Values)
	}
	return pos, err
}

// GetEntry answers with the value at a position, as a page has it.
func (s *Service) GetEntry(w *httpio.Reply, r *http.Request) error {
	if first := r.PathValue("position")[0]; first < '0' || first > '9' { // such as /v1/log/level, where that is not served
		return httpio.NothingAt(r.URL.Path)
	}
	pos, err := s.pathPosition(r)
	if err != nil {
		return err
	}
	reserved, err := s.readers.AdmitReader(w, manyReaders)
	if err != nil {
		return err
	}
	defer reserved.Release()
	var entry []byte
	read := func(with extras) error {
		_, err := s.reader.walk(r.Context(), pos, with, func(e api.Entry) bool {
			if e.Block == pos.Block && e.Index == pos.Index {
				if e.Size() > httpio.PieceBytes {
					e = byReference(e)
				}
				entry = e.Append(nil)
			}
			return false
		})
		return err
	}
	err = read(extras{records: true})
	if pending, waits := errors.AsType[pendingError](err); waits {
		if err = s.awaitOpening(r.Context(), pending.name, time.Now().Add(pageWait)); err == nil {
			err = read(extras{records: true, pending: true})
		}
	}
	if err == nil && entry == nil {
		err = logstore.ErrNotFound
	}
	if err != nil {
		return cannotRead(s.source, err)
	}
	w.Header().Set(api.ClusterHeader, s.source.Cluster().String())
	return s.answerExpanded(r.Context(), w, entry)
}
