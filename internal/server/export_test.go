package server

import (
	"context"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"

	"abad/internal/base/access"
)

// Limits for tests of their boundaries.
const (
	MaxPageValues     = maxPageValues
	PageBytes         = pageBytes
	PieceBytes        = pieceBytes
	Scanned           = scanned
	Heartbeat         = heartbeat
	ReadTimeout       = readTimeout
	WriteTimeout      = writeTimeout
	StallTime         = stallTime
	InlineBytes       = inlineBytes
	IdleTimeout       = idleTimeout
	StatusTimeout     = statusTimeout
	LingerPause       = lingerPause
	MaxStreams        = maxStreams
	StreamWindow      = streamWindow
	SharedWindow      = sharedWindow
	MaxValueStreams   = maxValueStreams
	MaxFrame          = maxFrame
	MaxHeader         = maxHeader
	SharedPart        = sharedPart
	SharedLingerPause = sharedLingerPause
	JSONSpelling      = jsonSpelling
	JSONAround        = jsonAround
)

// InUse returns how many submissions, bytes and readers are in use.
func (s *Server) InUse() [3]int64 {
	return [3]int64{s.waiting.Used(), s.bodies.Used(), s.reads.Readers().Used()}
}

// Kept returns the number of blocks in the cache, and their bytes.
func (s *Server) Kept() (count, size int) { return s.reads.Cached() }

// DropKept empties the cache, as other readers do.
func (s *Server) DropKept() { s.reads.DropCache() }

// Paths returns the methods of each path.
func (s *Server) Paths() map[string][]string {
	list := map[string][]string{}
	for path, m := range s.table() {
		list[path] = slices.Sorted(maps.Keys(m))
	}
	return list
}

// Needed returns the role that a method of a path requires.
func Needed(path, method string) access.Role { return needed(path, method) }

// Answers returns the bytes that compressors and long pages hold.
func (s *Server) Answers() int64 { return s.answers.Used() }

// Short returns the number of short requests in progress.
func (s *Server) Short() int64 { return s.others.Used() }

const (
	StreamFlight  = streamFlight
	SealedRate    = sealedRate
	LinesPerPlace = linesPerPlace
)

// ServeValues serves a stream of submissions without a connection.
func (s *Server) ServeValues(ctx context.Context, body io.Reader) (answers []byte, err error) {
	w := duplex{httptest.NewRecorder()}
	s.ServeHTTP(w, httptest.NewRequestWithContext(ctx, http.MethodPost, "http://localhost/v1/values/stream", body))
	if w.Code != http.StatusOK {
		return nil, fmt.Errorf("status %d: %s", w.Code, w.Body)
	}
	return w.Body.Bytes(), nil
}

// duplex records an answer that begins before the end of the request.
type duplex struct{ *httptest.ResponseRecorder }

func (duplex) EnableFullDuplex() error { return nil }

// FreshPaths returns how many paths take ?fresh=true.
func FreshPaths() int { return len(freshPaths) }

// FreshAt returns what a handler learns of the freshness of a request.
func (s *Server) FreshAt(r *http.Request) (height uint64, is bool) {
	s.router = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.dispatch(r.Pattern, methods{http.MethodGet: func(_ *reply, r *http.Request) error {
			height, is = freshAt(r)
			return nil
		}})(w.(*reply), r)
	})
	s.ServeHTTP(httptest.NewRecorder(), r)
	return height, is
}
