package server

import (
	"net/http"
	"strings"

	"github.com/klauspost/compress/gzhttp"
)

// compressed lists the content types to compress. Streams are never compressed, because each piece
// must leave at once.
var compressed = []string{"application/json", "text/html", "text/css", "text/javascript", "image/svg+xml"}

// gzipMin is the minimum length to compress. A shorter answer fits into one packet anyway.
const gzipMin = 1400

// wrapGzip compresses the answers of a handler for clients that accept it.
var wrapGzip = newGzip()

func newGzip() func(http.Handler) http.HandlerFunc {
	wrap, err := gzhttp.NewWrapper(gzhttp.MinSize(gzipMin), gzhttp.CompressionLevel(1), gzhttp.ContentTypes(compressed), gzhttp.EnableZstd(false))
	if err != nil {
		panic("api: internal error: " + err.Error())
	}
	return wrap
}

// streamed reports whether the answers of a path are streams, or compressed already.
func streamed(path string) bool {
	switch path {
	case "/v1/blocks", "/v1/log/stream", "/v1/values/stream", "/v1/backup", "/metrics":
		return true
	}
	return strings.HasPrefix(path, "/debug/")
}

// withGzip wraps a handler whose answers may be compressed.
func withGzip(path string, next func(w *reply, r *http.Request)) func(w *reply, r *http.Request) {
	if streamed(path) {
		return next
	}
	return func(w *reply, r *http.Request) {
		wrapGzip(http.HandlerFunc(func(inner http.ResponseWriter, r *http.Request) {
			next(&reply{ResponseWriter: inner, id: w.id, client: w.client, conn: w.conn, outer: w}, r)
		})).ServeHTTP(w, r)
	}
}
