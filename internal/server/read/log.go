package read

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"abad/api"
	"abad/internal/base/pace"
	"abad/internal/httpio"
	"abad/internal/log/logstore"
)

const (
	// pageValues is how many values a page has by default, and MaxPageValues how many a client can
	// ask for.
	pageValues    = 1000
	MaxPageValues = 10000
	// PageBytes is the maximum size of a page in JSON, but a page always has at least one value.
	// Clients must hold the whole page in memory.
	PageBytes = 4 << 20
	// pageWait is how long a page waits for openings. Then it says that values are pending, so the log of a node
	// without peers can still be read.
	pageWait = 3 * time.Second
	// pageSealed is how many sealed values a page has at most: a second of work.
	pageSealed = 1000
)

const manyReaders = "too many concurrent readers of this node's log"

func parseFrom(q url.Values) (api.Position, error) {
	if !q.Has("from") {
		return api.Position{Block: 1}, nil
	}
	pos, err := api.ParsePosition(q.Get("from"))
	if err != nil {
		return pos, httpio.Problemf(http.StatusBadRequest, "from=%s: is not a position", httpio.Short(q.Get("from"))).
			WithHint("write a height, like 12, or a height and an index, like 12.3")
	}
	return pos, nil
}

func parseLimit(q url.Values) (int, error) {
	if !q.Has("limit") {
		return pageValues, nil
	}
	limit, err := strconv.Atoi(q.Get("limit"))
	if err != nil || limit < 1 {
		return 0, httpio.Problemf(http.StatusBadRequest, "limit=%s: is not a positive number", httpio.Short(q.Get("limit"))).
			WithHint("write it in plain digits; a page has at most %d", MaxPageValues)
	}
	return min(limit, MaxPageValues), nil
}

func (s *Service) GetLog(w *httpio.Reply, r *http.Request) error {
	q, err := httpio.Query(r, "from", "limit", "records")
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
	records, err := httpio.ParseTruth(q, "records")
	if err != nil {
		return err
	}
	reserved, err := s.readers.AdmitReader(w, manyReaders)
	if err != nil {
		return err
	}
	defer reserved.Release()
	w.Header().Set(api.ClusterHeader, s.source.Cluster().String())
	return s.writePage(w, r.Context(), from, limit, records)
}

// writePage sends a page piece by piece while it reads the log.
func (s *Service) writePage(w *httpio.Reply, ctx context.Context, pos api.Position, limit int, records bool) error {
	buf := make([]byte, 0, httpio.PieceBytes)
	sent, count, sealed, large := 0, 0, 0, false
	with, patience := extras{records: records}, pageWait
	for more := true; more; {
		more = false
		next, err := s.reader.walk(ctx, pos, with, func(e api.Entry) bool {
			size := e.Size() + len(pageHead)
			if count == limit || sealed == pageSealed || count > 0 && sent+len(buf)+size > PageBytes {
				return false
			}
			if len(buf) > 0 && len(buf)+size > httpio.PieceBytes {
				more = true
				return false
			}
			if size > httpio.PieceBytes {
				e, large = byReference(e), true
				sent += size
			}
			buf = e.Append(appendSeparator(buf, count))
			if count++; e.Sealed != "" {
				sealed++
			}
			return true
		})
		pos = next
		if pending, waits := errors.AsType[pendingError](err); waits {
			if err = nil; count < limit {
				began := time.Now()
				if err := s.awaitOpening(ctx, pending.name, began.Add(patience)); err != nil {
					return err
				}
				patience -= time.Since(began)
				more, with.pending = true, patience <= 0
				continue
			}
		}
		if err != nil {
			return cannotRead(s.source, err)
		}
		if !more {
			buf = s.endPage(buf, count, pos)
		}
		if w.Status == 0 {
			httpio.SetHeaders(w, "application/json")
		}
		if err := s.sendPiece(ctx, w, buf, large); err != nil {
			return err
		}
		sent += len(buf)
		buf, large = buf[:0], false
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
func (s *Service) endPage(buf []byte, count int, next api.Position) []byte {
	if count == 0 {
		buf = append(buf, pageHead...)
	}
	buf = append(buf, `],"next":"`...)
	buf = next.Append(buf)
	buf = append(buf, `","height":`...)
	buf = strconv.AppendUint(buf, s.source.Height(), 10)
	return append(buf, "}\n"...)
}

// sendPiece writes a piece of a longer answer. If it is large, it may have references.
func (s *Service) sendPiece(ctx context.Context, w *httpio.Reply, piece []byte, large bool) error {
	if large {
		return s.expand(ctx, w, piece)
	}
	_, err := w.Write(piece)
	return err
}

const (
	// streamHead tells browsers to wait a second before they reconnect.
	streamHead = "retry: 1000\n\n"
	// allPieces is how many pieces all streams together send per second. Each costs a system call
	// and one or two wake-ups, 20 microseconds in total, so all cost four percent of a core. With
	// 512 readers, each gets four pieces per second. With pieces of 64 KiB that is 128 MB/s.
	allPieces = 2000
	// freeReaders is up to how many readers no stream has to wait.
	freeReaders = 4
)

// GetStream sends each value from a position on as a server-sent event (HTML standard, section
// 9.2). It ends when the client leaves or is too slow, when the server stops, or with an event that names a gap.
func (s *Service) GetStream(w *httpio.Reply, r *http.Request) error {
	from, with, err := streamFrom(r)
	if err != nil {
		return err
	}
	reserved, err := s.readers.AdmitReader(w, manyReaders)
	if err != nil {
		return err
	}
	defer reserved.Release()
	if err := s.canStream(r, from, with); err != nil {
		return err
	}
	w.Header().Set(api.ClusterHeader, s.source.Cluster().String())
	if err := s.sendEvents(r.Context(), w, []byte(streamHead), false); err != nil || r.Method == http.MethodHead {
		return nil
	}
	err = s.streamValues(r.Context(), w, from, with)
	if r.Context().Err() != nil || errors.Is(err, s.stopped) {
		return nil // the client has gone or the server stops, and the stream ended between two events
	}
	if prunedForGood(err) {
		document, _ := json.Marshal(s.explain(cannotRead(s.source, err)).Document(w)) // it has only texts and numbers
		_ = s.sendEvents(r.Context(), w, fmt.Appendf(nil, "event: gap\ndata: %s\n\n", document), false)
		return nil
	}
	return err
}

// extras are what a reader gets besides the clients' values.
type extras struct {
	records bool // of the nodes
	blocks  bool // a summary before the first value of each block
	pending bool // sealed values that are not open yet, instead of a [pendingError]
}

// streamFrom returns where a stream starts. After a reconnect, browsers request the original URL
// again, so the id of the last event takes precedence.
func streamFrom(r *http.Request) (from api.Position, with extras, err error) {
	q, err := httpio.Query(r, "from", "records", "blocks")
	if err == nil {
		with.records, err = httpio.ParseTruth(q, "records")
	}
	if err == nil {
		with.blocks, err = httpio.ParseTruth(q, "blocks")
	}
	if err != nil {
		return from, with, err
	}
	last, err := httpio.OneHeader(r, "Last-Event-ID")
	if err != nil {
		return from, with, err
	}
	if last == "" {
		from, err = parseFrom(q)
		return from, with, err
	}
	pos, err := api.ParsePosition(last)
	if err != nil {
		return pos, with, httpio.Problemf(http.StatusBadRequest, "the header Last-Event-ID: %q is not a position", httpio.Short(last)).
			WithHint("send the id of the last event unchanged, like 12.3")
	}
	return pos.Next(), with, nil
}

// canStream returns why a stream cannot begin. This must come before the answer begins. Otherwise a
// browser would reconnect for ever, or wait for ever.
func (s *Service) canStream(r *http.Request, from api.Position, with extras) error {
	height, first := s.source.Height(), s.source.First()
	if next := (api.Position{Block: height + 1}); next.Before(from) {
		return httpio.Problemf(http.StatusNotFound, "there is no block %d yet; the first available block is %d, the last one %d", from.Block, first, height).
			WithHint("from=%d waits for the next one", next.Block)
	}
	// A client of an earlier release ignores the event of a gap. It connects again, names the cluster, and asks for its last value
	// once more. It would do so for ever, unless that is refused.
	repeats := r.Header.Get(api.ClusterHeader) != "" && r.Header.Get(api.CodesHeader) == "" && r.Header.Get("Last-Event-ID") == ""
	with.pending = true
	for pos, found := from, false; !found && max(pos.Block, 1) < first; { // it can begin if a value comes before the next gap
		next, err := s.reader.walk(r.Context(), pos, with, func(e api.Entry) bool {
			found = !repeats || e.Position() != from
			return !found
		})
		if errors.Is(err, logstore.ErrPruned) {
			return cannotRead(s.source, err)
		}
		if err != nil || next == pos {
			break
		}
		pos = next
	}
	return nil
}

// streamValues sends values until the client has gone or ctx ends.
func (s *Service) streamValues(ctx context.Context, w *httpio.Reply, pos api.Position, with extras) error {
	buf, sent, summed := make([]byte, 0, httpio.PieceBytes), time.Now(), uint64(0)
	for {
		buf = buf[:0]
		large := false
		next, err := s.reader.walk(ctx, pos, with, func(e api.Entry) bool {
			if len(buf)+e.Size()+eventAround > httpio.PieceBytes {
				if len(buf) > 0 {
					return false
				}
				e, large = byReference(e), true
			}
			if with.blocks && e.Block != summed {
				buf, summed = s.appendSummary(buf, e.Block), e.Block
			}
			buf = appendEvent(buf, e)
			return true
		})
		switch pending, waits := errors.AsType[pendingError](err); {
		case waits && len(buf) > 0: // those before it leave first
			err = nil
		case waits:
			err = s.awaitOpening(ctx, pending.name, sent.Add(httpio.Heartbeat))
		case err == nil && next == pos:
			err = s.awaitBlock(ctx, pos.Block, sent.Add(httpio.Heartbeat))
		}
		if err != nil {
			return err
		}
		pos = next
		if len(buf) == 0 && time.Since(sent) >= httpio.Heartbeat { // even while blocks come that have nothing to show
			buf = append(buf, ":\n\n"...)
		}
		if len(buf) > 0 {
			if s.sendEvents(ctx, w, buf, large) != nil {
				return nil
			}
			sent = time.Now()
		}
		if err := s.slowDown(ctx); err != nil {
			return err
		}
	}
}

// crowded reports whether there are so many readers that streams must wait.
func (s *Service) crowded() bool { return s.readers.Used()+s.followers.Used() > freeReaders }

// slowDown makes a stream wait for its turn if there are many. What arrives meanwhile leaves in one
// piece. Otherwise each block would wake hundreds of readers and take the processor from the node.
func (s *Service) slowDown(ctx context.Context) error {
	if !s.crowded() {
		return nil
	}
	return pace.Sleep(ctx, time.Duration(s.readers.Used())*time.Second/allPieces)
}

// awaitBlock waits for a block, but at most until a certain time.
func (s *Service) awaitBlock(ctx context.Context, height uint64, until time.Time) error {
	return httpio.WaitUntil(ctx, until, func(ctx context.Context) error { return s.source.WaitHeight(ctx, height) })
}

// eventAround is the maximum size of an event apart from its entry.
const eventAround = 64

// appendSummary appends an event about a block. Its id is not changed: a reader that comes again has
// not seen the value after it.
func (s *Service) appendSummary(buf []byte, height uint64) []byte {
	b, err := s.source.Block(height)
	if err != nil {
		return buf // the client asks for it by itself, and gets the error
	}
	h := b.Header
	return fmt.Appendf(buf, "event: block\ndata: "+`{"height":%d,"era":%d,"time":%d,"values":%d,"hash":"%s","previous":"%s"}`+"\n\n",
		h.Epoch, h.Era, h.Time, h.Values, b.Hash(), h.Previous)
}

func appendEvent(buf []byte, e api.Entry) []byte {
	buf = append(buf, "id: "...)
	buf = e.Position().Append(buf)
	buf = append(buf, "\nevent: value\ndata: "...)
	buf = e.Append(buf)
	return append(buf, "\n\n"...)
}

// sendEvents is sendPiece for a stream, which flushes.
func (s *Service) sendEvents(ctx context.Context, w *httpio.Reply, piece []byte, large bool) error {
	if w.Status == 0 {
		httpio.SetStreamHeaders(w, "text/event-stream")
		w.WriteHeader(http.StatusOK)
	}
	if err := s.sendPiece(ctx, w, piece, large); err != nil {
		return err
	}
	return w.FlushError()
}
