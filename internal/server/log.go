package server

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"abad/api"
)

const (
	// pageValues is how many values a page has by default, and maxPageValues how many a client can
	// ask for.
	pageValues    = 1000
	maxPageValues = 10000
	// pageBytes is the maximum size of a page in JSON, but a page always has at least one value.
	// Clients must hold the whole page in memory.
	pageBytes = 4 << 20
	// pieceBytes is how much a reader holds at a time. It is enough to make system calls cheap, and
	// small enough for hundreds of slow readers.
	pieceBytes = 64 << 10
)

const manyReaders = "too many readers are on this node's log"

func (s *Server) getLog(w *reply, r *http.Request) error {
	q, err := query(r, "from", "limit", "records")
	if err != nil {
		return err
	}
	from, err := parseFrom(q)
	if err != nil {
		return err
	}
	limit, err := parseLimit(q)
	if err != nil {
		return err
	}
	records, err := parseTruth(q, "records")
	if err != nil {
		return err
	}
	reserved := s.readers.reserve(w)
	if !reserved.acquire(1) {
		return s.readers.full(manyReaders)
	}
	defer reserved.release()
	return s.writePage(w, r.Context(), from, limit, records)
}

// writePage sends a page piece by piece while it reads the log.
func (s *Server) writePage(w *reply, ctx context.Context, pos api.Position, limit int, records bool) error {
	buf := make([]byte, 0, pieceBytes)
	sent, count := 0, 0
	for more := true; more; {
		more = false
		next, err := s.reader.walk(ctx, pos, records, func(e api.Entry) bool {
			size := api.EntrySize(len(e.Value)) + len(pageHead)
			if count == limit || count > 0 && sent+len(buf)+size > pageBytes {
				return false
			}
			if len(buf) > 0 && len(buf)+size > pieceBytes {
				more = true
				return false
			}
			buf = e.Append(appendSeparator(buf, count))
			count++
			return true
		})
		if err != nil {
			return s.cannotRead(err)
		}
		pos = next
		if !more {
			buf = s.endPage(buf, count, pos)
		}
		if err := sendPiece(w, "application/json", buf); err != nil {
			return nil // the client has gone
		}
		sent += len(buf)
		buf = buf[:0]
	}
	return nil
}

const pageHead = `{"values":[`

// appendSeparator adds what comes before value number count of a page.
func appendSeparator(buf []byte, count int) []byte {
	if count == 0 {
		return append(buf, pageHead...)
	}
	return append(buf, ',')
}

// endPage ends a page. It takes the height after reading, so a client without a next position has
// seen everything up to that height.
func (s *Server) endPage(buf []byte, count int, next api.Position) []byte {
	if count == 0 {
		buf = append(buf, pageHead...)
	}
	buf = append(buf, `],"next":"`...)
	buf = next.Append(buf)
	buf = append(buf, `","height":`...)
	buf = strconv.AppendUint(buf, s.source.Height(), 10)
	return append(buf, "}\n"...)
}

// sendPiece writes a piece of a longer answer.
func sendPiece(w *reply, kind string, piece []byte) error {
	if w.status == 0 {
		setHeaders(w, kind)
	} else {
		extendDeadline(w)
	}
	_, err := w.Write(piece)
	return err
}

func parseFrom(q url.Values) (api.Position, error) {
	if !q.Has("from") {
		return api.Position{Block: 1}, nil
	}
	pos, err := api.ParsePosition(q.Get("from"))
	if err != nil {
		return pos, problemf(http.StatusBadRequest, "from=%s: is not a position", short(q.Get("from"))).
			withHint("write a height, like 12, or a height and an index, like 12.3")
	}
	return pos, nil
}

// parseTruth parses a boolean parameter. The default is false.
func parseTruth(q url.Values, name string) (bool, error) {
	switch q.Get(name) {
	case "", "false":
		return false, nil
	case "true":
		return true, nil
	}
	return false, problemf(http.StatusBadRequest, "%s=%s: is neither true nor false", name, short(q.Get(name)))
}

func parseLimit(q url.Values) (int, error) {
	if !q.Has("limit") {
		return pageValues, nil
	}
	limit, err := strconv.Atoi(q.Get("limit"))
	if err != nil || limit < 1 {
		return 0, problemf(http.StatusBadRequest, "limit=%s: is not a number of values over 0", short(q.Get("limit"))).
			withHint("a page has at most %d", maxPageValues)
	}
	return min(limit, maxPageValues), nil
}
