package httpio

import (
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"abad/api"
)

// Handle answers a request, or returns an error to answer it with.
type Handle func(w *Reply, r *http.Request) error

// Bare serves a path without parameters. A number is none: drand's client appends the time to avoid
// caches, as in ?1766170000000.
func Bare(h Handle) Handle {
	return func(w *Reply, r *http.Request) error {
		if _, err := QueryOrNumber(r); err != nil {
			return err
		}
		return h(w, r)
	}
}

// QueryOrNumber is [Query] for a path that also takes a number, see [Bare].
func QueryOrNumber(r *http.Request, names ...string) (url.Values, error) {
	if _, err := strconv.ParseUint(r.URL.RawQuery, 10, 64); err == nil {
		return nil, nil
	}
	return Query(r, names...)
}

// Document serves what get returns, without parameters.
func Document(get func(*http.Request) (any, error)) Handle {
	return Bare(func(w *Reply, r *http.Request) error {
		found, err := get(r)
		if err != nil {
			return err
		}
		return AnswerLong(w, found)
	})
}

// NothingAt tells a path that a later release may have from one that comes of a wrong address.
func NothingAt(path string) *Problem {
	code := api.CodeWrongAddress
	if strings.HasPrefix(path, "/v1/") && !strings.HasPrefix(path, "/v1/v1/") {
		code = api.CodeUnknownPath
	}
	return Problemf(http.StatusNotFound, "nothing is at %q", Short(path)).WithCode(code).WithHint("/v1/openapi.json lists the paths")
}

// ManyRequests says that the quota for short requests is used up.
const ManyRequests = "too many requests are in progress on this node"

// Counted runs a handler while its request has a place in a quota for short requests.
func Counted(q *Quota, h Handle) Handle {
	return func(w *Reply, r *http.Request) error {
		reserved, err := q.AdmitReader(w, ManyRequests)
		if err != nil {
			return err
		}
		defer reserved.Release()
		return h(w, r)
	}
}
