package server

import (
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"abad/api"
)

// handle answers a request, or returns an error to answer it with.
type handle func(w *reply, r *http.Request) error

// bare serves a path without parameters. A number is none: drand's client appends the time to avoid
// caches, as in ?1766170000000.
func bare(h handle) handle {
	return func(w *reply, r *http.Request) error {
		if _, err := queryOrNumber(r); err != nil {
			return err
		}
		return h(w, r)
	}
}

// queryOrNumber is [query] for a path that also takes a number, see [bare].
func queryOrNumber(r *http.Request, names ...string) (url.Values, error) {
	if _, err := strconv.ParseUint(r.URL.RawQuery, 10, 64); err == nil {
		return nil, nil
	}
	return query(r, names...)
}

// document serves what get returns, without parameters.
func document(get func(*http.Request) (any, error)) handle {
	return bare(func(w *reply, r *http.Request) error {
		found, err := get(r)
		if err != nil {
			return err
		}
		return answerLong(w, found)
	})
}

// nothingAt tells a path that a later release may have from one that comes of a wrong address.
func nothingAt(path string) *problem {
	code := api.CodeWrongAddress
	if strings.HasPrefix(path, "/v1/") && !strings.HasPrefix(path, "/v1/v1/") {
		code = api.CodeUnknownPath
	}
	return problemf(http.StatusNotFound, "nothing is at %q", short(path)).withCode(code).withHint("/v1/openapi.json lists the paths")
}

const manyRequests = "too many requests are in progress on this node"

// counted runs a handler while its request has a place in a quota for short requests.
func counted(q *quota, h handle) handle {
	return func(w *reply, r *http.Request) error {
		reserved, err := q.admitReader(w, manyRequests)
		if err != nil {
			return err
		}
		defer reserved.release()
		return h(w, r)
	}
}
