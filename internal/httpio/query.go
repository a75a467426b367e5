package httpio

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"abad/api"
)

// Query returns the parameters of a request. It refuses unknown ones. Otherwise a mistyped
// parameter would silently have no effect.
func Query(r *http.Request, names ...string) (url.Values, error) {
	values, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return nil, Problemf(http.StatusBadRequest, "the query %q is malformed: %s", Short(r.URL.RawQuery), Short(err.Error()))
	}
	if name, has := r.Context().Value(parameterKey{}).(string); has {
		names = append(slices.Clip(names), name)
	}
	for name, given := range values {
		if !slices.Contains(names, name) {
			return nil, Problemf(http.StatusBadRequest, "there is no parameter %q here", Short(name)).WithCode(api.CodeUnknownParameter).
				WithHint("the parameters of %s are: %s", r.URL.Path, cmp.Or(strings.Join(names, ", "), "none"))
		}
		if len(given) > 1 {
			return nil, Problemf(http.StatusBadRequest, "the parameter %q is given %d times", name, len(given))
		}
	}
	return values, nil
}

type parameterKey struct{}

// WithParameter returns a request in which [Query] accepts one more parameter, which is dealt with before the handler runs.
func WithParameter(r *http.Request, name string) *http.Request {
	return r.WithContext(context.WithValue(r.Context(), parameterKey{}, name))
}

// ParseTruth parses a boolean parameter. The default is false, also without a value, as released. Only
// ?fresh is an error: whoever writes that must not get a stale answer.
func ParseTruth(q url.Values, name string) (bool, error) {
	if !q.Has(name) || q.Get(name) == "" && name != "fresh" {
		return false, nil
	}
	return truth(name+"=", q.Get(name))
}

// ParseSwitch is [ParseTruth] for a parameter that must have a value.
func ParseSwitch(q url.Values, name string) (bool, error) {
	if !q.Has(name) {
		return false, nil
	}
	return truth(name+"=", q.Get(name))
}

// HeaderTruth parses a boolean header. The default is false.
func HeaderTruth(r *http.Request, name string) (bool, error) {
	given, err := OneHeader(r, name)
	if given == "" {
		return false, err
	}
	return truth("the header "+name+": ", given)
}

// OneHeader returns the value of a header, or "". It refuses different ones, of which only one could count.
func OneHeader(r *http.Request, name string) (string, error) {
	given := r.Header.Values(name)
	if len(given) == 0 {
		return "", nil
	}
	if slices.ContainsFunc(given, func(other string) bool { return other != given[0] }) {
		return "", Problemf(http.StatusBadRequest, "the header %s is given %d times", name, len(given))
	}
	return given[0], nil
}

// truth takes either case, because Python and PowerShell write True.
func truth(where, word string) (bool, error) {
	is := strings.EqualFold(word, "true")
	if !is && !strings.EqualFold(word, "false") {
		return false, Problemf(http.StatusBadRequest, "%s%s: is neither true nor false", where, Short(word))
	}
	return is, nil
}

// ParseCount parses a parameter that is a number from 0 up.
func ParseCount(q url.Values, name string, otherwise int) (int, error) {
	if !q.Has(name) {
		return otherwise, nil
	}
	n, err := strconv.ParseUint(q.Get(name), 10, 31)
	if err != nil {
		return 0, Problemf(http.StatusBadRequest, "%s=%s: is not a number", name, Short(q.Get(name))).WithHint("write it in plain digits")
	}
	return int(n), nil
}

// ParseNumber returns 0 for a parameter that is absent.
func ParseNumber(q url.Values, name string) (uint64, error) {
	if !q.Has(name) {
		return 0, nil
	}
	n, err := strconv.ParseUint(q.Get(name), 10, 64)
	if err != nil {
		return 0, Problemf(http.StatusBadRequest, "%s=%s: is not a number", name, Short(q.Get(name))).WithHint("write it in plain digits")
	}
	return n, nil
}

// ParseHeight parses a parameter that is the height of a block.
func ParseHeight(q url.Values, name string, otherwise uint64) (uint64, error) {
	if !q.Has(name) {
		return otherwise, nil
	}
	height, err := strconv.ParseUint(q.Get(name), 10, 64)
	if err != nil || height == 0 {
		return 0, Problemf(http.StatusBadRequest, "%s=%s: is not a height", name, Short(q.Get(name))).WithHint("write it in plain digits; the first block is 1")
	}
	return height, nil
}

// QueryWait returns the parameter of requests that have no other.
func QueryWait(r *http.Request) (time.Duration, error) {
	q, err := Query(r, "wait")
	if err != nil {
		return 0, err
	}
	return ParseWait(q)
}

// ParseWait returns how long to wait for an answer. By default that is 0.
func ParseWait(q url.Values) (time.Duration, error) {
	if !q.Has("wait") {
		return 0, nil
	}
	d, err := time.ParseDuration(q.Get("wait"))
	if err != nil || d < 0 || d > MaxWait {
		return 0, Problemf(http.StatusBadRequest, "wait=%s: is not a duration up to %s", Short(q.Get("wait")), MaxWait).
			WithHint("write it like 30s, 500ms or 2m")
	}
	return d, nil
}
