package server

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

// query returns the parameters of a request. It refuses unknown ones. Otherwise a mistyped
// parameter would silently have no effect.
func query(r *http.Request, names ...string) (url.Values, error) {
	values, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return nil, problemf(http.StatusBadRequest, "the query %q is malformed: %s", short(r.URL.RawQuery), short(err.Error()))
	}
	if name, has := r.Context().Value(parameterKey{}).(string); has {
		names = append(slices.Clip(names), name)
	}
	for name, given := range values {
		if !slices.Contains(names, name) {
			return nil, problemf(http.StatusBadRequest, "there is no parameter %q here", short(name)).withCode(api.CodeUnknownParameter).
				withHint("the parameters of %s are: %s", r.URL.Path, cmp.Or(strings.Join(names, ", "), "none"))
		}
		if len(given) > 1 {
			return nil, problemf(http.StatusBadRequest, "the parameter %q is given %d times", name, len(given))
		}
	}
	return values, nil
}

type parameterKey struct{}

// withParameter returns a request in which [query] accepts one more parameter, which is dealt with before the handler runs.
func withParameter(r *http.Request, name string) *http.Request {
	return r.WithContext(context.WithValue(r.Context(), parameterKey{}, name))
}

// parseTruth parses a boolean parameter. The default is false, also without a value, as released. Only
// ?fresh is an error: whoever writes that must not get a stale answer.
func parseTruth(q url.Values, name string) (bool, error) {
	if !q.Has(name) || q.Get(name) == "" && name != "fresh" {
		return false, nil
	}
	return truth(name+"=", q.Get(name))
}

// parseSwitch is [parseTruth] for a parameter that must have a value.
func parseSwitch(q url.Values, name string) (bool, error) {
	if !q.Has(name) {
		return false, nil
	}
	return truth(name+"=", q.Get(name))
}

// headerTruth parses a boolean header. The default is false.
func headerTruth(r *http.Request, name string) (bool, error) {
	given, err := oneHeader(r, name)
	if given == "" {
		return false, err
	}
	return truth("the header "+name+": ", given)
}

// oneHeader returns the value of a header, or "". It refuses different ones, of which only one could count.
func oneHeader(r *http.Request, name string) (string, error) {
	given := r.Header.Values(name)
	if len(given) == 0 {
		return "", nil
	}
	if slices.ContainsFunc(given, func(other string) bool { return other != given[0] }) {
		return "", problemf(http.StatusBadRequest, "the header %s is given %d times", name, len(given))
	}
	return given[0], nil
}

// truth takes either case, because Python and PowerShell write True.
func truth(where, word string) (bool, error) {
	is := strings.EqualFold(word, "true")
	if !is && !strings.EqualFold(word, "false") {
		return false, problemf(http.StatusBadRequest, "%s%s: is neither true nor false", where, short(word))
	}
	return is, nil
}

// parseCount parses a parameter that is a number from 0 up.
func parseCount(q url.Values, name string, otherwise int) (int, error) {
	if !q.Has(name) {
		return otherwise, nil
	}
	n, err := strconv.ParseUint(q.Get(name), 10, 31)
	if err != nil {
		return 0, problemf(http.StatusBadRequest, "%s=%s: is not a number", name, short(q.Get(name))).withHint("write it in plain digits")
	}
	return int(n), nil
}

// parseNumber returns 0 for a parameter that is absent.
func parseNumber(q url.Values, name string) (uint64, error) {
	if !q.Has(name) {
		return 0, nil
	}
	n, err := strconv.ParseUint(q.Get(name), 10, 64)
	if err != nil {
		return 0, problemf(http.StatusBadRequest, "%s=%s: is not a number", name, short(q.Get(name))).withHint("write it in plain digits")
	}
	return n, nil
}

// parseHeight parses a parameter that is the height of a block.
func parseHeight(q url.Values, name string, otherwise uint64) (uint64, error) {
	if !q.Has(name) {
		return otherwise, nil
	}
	height, err := strconv.ParseUint(q.Get(name), 10, 64)
	if err != nil || height == 0 {
		return 0, problemf(http.StatusBadRequest, "%s=%s: is not a height", name, short(q.Get(name))).withHint("write it in plain digits; the first block is 1")
	}
	return height, nil
}

// queryWait returns the parameter of requests that have no other.
func queryWait(r *http.Request) (time.Duration, error) {
	q, err := query(r, "wait")
	if err != nil {
		return 0, err
	}
	return parseWait(q)
}

// parseWait returns how long to wait for an answer. By default that is 0.
func parseWait(q url.Values) (time.Duration, error) {
	if !q.Has("wait") {
		return 0, nil
	}
	d, err := time.ParseDuration(q.Get("wait"))
	if err != nil || d < 0 || d > maxWait {
		return 0, problemf(http.StatusBadRequest, "wait=%s: is not a duration up to %s", short(q.Get("wait")), maxWait).
			withHint("write it like 30s, 500ms or 2m")
	}
	return d, nil
}
