package server

import (
	"net/http"
	"net/http/pprof"
	"net/url"
	profile "runtime/pprof"
	"strconv"
	"time"
)

// maxProfile is the maximum duration of a profile. Only one runs at a time, because it slows the
// node down by a few percent.
const maxProfile = time.Minute

// profilers serve the profiles that the index does not serve.
var profilers = map[string]http.HandlerFunc{
	"cmdline": pprof.Cmdline, "profile": pprof.Profile, "symbol": pprof.Symbol, "trace": pprof.Trace,
}

func (s *Server) getProfile(w *reply, r *http.Request) error {
	if !s.conf.Profiles && !s.conf.Policy().Enforced {
		return problemf(http.StatusNotFound, "profiles are off").
			withHint("make a token of role operate with abad token new, or start the node with --pprof")
	}
	q, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return problemf(http.StatusBadRequest, "the query %q is malformed", short(r.URL.RawQuery))
	}
	name := r.PathValue("name")
	serve, ok := profilers[name]
	if !ok {
		serve = pprof.Index
	}
	if !ok && name != "" && profile.Lookup(name) == nil {
		return problemf(http.StatusNotFound, "there is no profile %q", short(name)).withHint("/debug/pprof/ lists them")
	}
	if err := checkSeconds(q, name); err != nil {
		return err
	}
	reserved := s.profiling.reserve(w)
	if !reserved.acquire(1) {
		return s.profiling.full("a profile is being taken")
	}
	defer reserved.release()
	_ = http.NewResponseController(w).SetWriteDeadline(time.Now().Add(maxProfile + writeTimeout))
	w.Header().Set("Cache-Control", "no-store")
	serve(w, r)
	return nil
}

// checkSeconds checks a duration that the package would reject with another kind of error, or not
// at all.
func checkSeconds(q url.Values, name string) error {
	if !q.Has("seconds") {
		return nil
	}
	if name != "profile" && name != "trace" {
		return problemf(http.StatusBadRequest, "seconds=%s: is for profile and trace alone", short(q.Get("seconds")))
	}
	seconds, err := strconv.Atoi(q.Get("seconds"))
	if err != nil || seconds < 1 || seconds > int(maxProfile.Seconds()) {
		return problemf(http.StatusBadRequest, "seconds=%s: is not a number from 1 to %d", short(q.Get("seconds")), int(maxProfile.Seconds()))
	}
	return nil
}
