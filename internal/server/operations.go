package server

import (
	"io"
	"log/slog"
	"net/http"
	"net/http/pprof"
	"net/url"
	"os"
	profile "runtime/pprof"
	"slices"
	"strconv"
	"strings"
	"time"

	"abad/api"
	"abad/internal/base/text"
	"abad/internal/httpio"
)

// operations serves what operators do to the process: backups, the log level and profiles.
type operations struct {
	conf          Config
	admitFollower func(*httpio.Reply) (*httpio.Reservation, error) // see [read.Service.AdmitFollower]
	profiling     *httpio.Quota
}

// getBackup streams a copy of the store. The copy ends with a digest, so a truncated one is
// detected.
func (s *operations) getBackup(w *httpio.Reply, r *http.Request) error {
	reserved, err := s.admitFollower(w)
	if err != nil {
		return err
	}
	defer reserved.Release()
	httpio.SetStreamHeaders(w, "application/octet-stream")
	w.Header().Set("Content-Disposition", `attachment; filename="abad.backup"`)
	return s.conf.Node.Backup(w)
}

var levels = []string{"debug", "info", "warn", "error"}

func (s *operations) getLevel(*http.Request) (any, error) {
	return api.LogLevel{Level: strings.ToLower(s.conf.Level.Level().String())}, nil
}

// putLevel changes the log level until the node restarts.
func (s *operations) putLevel(w *httpio.Reply, r *http.Request) error {
	var in api.LogLevel
	valid := func() bool { return slices.Contains(levels, in.Level) }
	if err := httpio.ReadSmall(w, r, &in, valid, "level", `send {"level": "debug"}, or info, warn or error`); err != nil {
		return err
	}
	was := s.conf.Level.Level()
	var level slog.Level
	if err := level.UnmarshalText([]byte(in.Level)); err != nil {
		return err
	}
	s.conf.Level.Set(min(level, slog.LevelInfo)) // so that the next line appears
	s.conf.Log.Info("log level changed", "from", was.String(), "to", level.String(), "request", w.ID, "token", w.Who)
	s.conf.Level.Set(level)
	return httpio.Document(s.getLevel)(w, r)
}

// maxProfile is the maximum duration of a profile. Only one runs at a time, because it slows the
// node down by a few percent.
const maxProfile = time.Minute

// profilers serve the profiles that the index does not serve.
var profilers = map[string]http.HandlerFunc{
	"cmdline": commandLine, "profile": pprof.Profile, "symbol": pprof.Symbol, "trace": pprof.Trace,
}

// commandLine is [pprof.Cmdline] without the token that a follower may have there.
func commandLine(w http.ResponseWriter, _ *http.Request) {
	args := slices.Clone(os.Args)
	for i, arg := range args {
		args[i] = text.Redact(arg)
	}
	httpio.SetHeaders(w, "text/plain; charset=utf-8")
	_, _ = io.WriteString(w, strings.Join(args, "\x00")) // an error means that the client has gone
}

func (s *operations) getProfile(w *httpio.Reply, r *http.Request) error {
	if !s.conf.Profiles && !w.Policy.Enforced {
		return httpio.Problemf(http.StatusNotFound, "profiling is disabled").
			WithHint("create a token with role operate (abad token new), or start the node with --pprof")
	}
	q, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return httpio.Problemf(http.StatusBadRequest, "the query %q is malformed", httpio.Short(r.URL.RawQuery))
	}
	name := r.PathValue("name")
	serve, ok := profilers[name]
	if !ok {
		serve = pprof.Index
	}
	if !ok && name != "" && profile.Lookup(name) == nil {
		return httpio.Problemf(http.StatusNotFound, "there is no profile %q", httpio.Short(name)).WithHint("/debug/pprof/ lists them")
	}
	if err := checkSeconds(q, name); err != nil {
		return err
	}
	reserved := s.profiling.Reserve(w)
	if !reserved.Acquire(1) {
		return s.profiling.Full("a profile is being taken")
	}
	defer reserved.Release()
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
		return httpio.Problemf(http.StatusBadRequest, "seconds=%s: applies only to profile and trace", httpio.Short(q.Get("seconds")))
	}
	seconds, err := strconv.Atoi(q.Get("seconds"))
	if err != nil || seconds < 1 || seconds > int(maxProfile.Seconds()) {
		return httpio.Problemf(http.StatusBadRequest, "seconds=%s: is not a number from 1 to %d", httpio.Short(q.Get("seconds")), int(maxProfile.Seconds()))
	}
	return nil
}
