package httpio

import (
	"net/http"
	"strconv"

	"github.com/klauspost/compress/gzhttp"
)

// compressed lists the content types to compress. Streams are never compressed, because each piece
// must leave at once.
var compressed = []string{"application/json", "text/html", "text/css", "text/javascript", "image/svg+xml", "application/octet-stream"}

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

// Compress wraps a handler whose answers are compressed for clients that accept it.
func Compress(next func(w *Reply, r *http.Request)) func(w *Reply, r *http.Request) {
	return func(w *Reply, r *http.Request) {
		memory := Reservation{of: w.senders.memory, conn: w.conn}
		defer memory.Release()
		wrapGzip(http.HandlerFunc(func(inner http.ResponseWriter, r *http.Request) {
			next(&Reply{ResponseWriter: inner, gzip: &memory, Exchange: w.Exchange}, r)
		})).ServeHTTP(w, r)
	}
}

// gzipBytes is the memory of a compressor.
const gzipBytes = 1 << 20

// reserveGzip reserves memory for a compressor, if the answer may get one. Without memory it is sent as it is.
func (r *Reply) reserveGzip() {
	if _, accepted := r.ResponseWriter.(*gzhttp.GzipResponseWriter); !accepted {
		return
	}
	if length := r.Header().Get("Content-Length"); length != "" {
		if n, _ := strconv.Atoi(length); n < gzipMin {
			return
		}
	}
	if r.gzip.client = r.Client; !r.gzip.Acquire(gzipBytes) {
		r.Header().Set(gzhttp.HeaderNoCompression, "true")
	}
}
