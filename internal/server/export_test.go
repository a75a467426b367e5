package server

import (
	"context"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"

	"abad/internal/httpio"
	"abad/internal/server/read"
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

// Answers returns the bytes that compressors and long pages hold.
func (s *Server) Answers() int64 { return s.answers.Used() }

// Short returns the number of short requests in progress.
func (s *Server) Short() int64 { return s.others.Used() }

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
		s.dispatch(r.Pattern, methods{http.MethodGet: func(_ *httpio.Reply, r *http.Request) error {
			height, is = read.FreshAt(r)
			return nil
		}})(w.(*httpio.Reply), r)
	})
	s.ServeHTTP(httptest.NewRecorder(), r)
	return height, is
}
