package member

import (
	"context"
	"log/slog"
	"strings"
	"time"

	"abad/internal/log/health"
	"abad/internal/member/home"
)

// What nodes and followers have in common as daemons.

// reload applies the log level. read fails if the next start would.
func reload(log *slog.Logger, level *slog.LevelVar, read func() (home.Config, error)) {
	conf, err := read()
	if err != nil {
		log.Error("cannot reload the home; all settings are unchanged, and the next start would fail", "err", err)
		return
	}
	log.Info("log level reloaded; other settings take effect at the next start", "level", conf.Log.Level)
	level.Set(conf.Log.Level)
}

const (
	// readyPoll is how often a starting node checks whether it is ready. Later it checks every
	// readyWatch.
	readyPoll  = 50 * time.Millisecond
	readyWatch = time.Second
	// longUnready is how long a node is not ready before its log says so. A link that comes back
	// at once is no news. It is said again after twice that time, and so on.
	longUnready = 3 * time.Second
)

// announce logs when a node or a follower has become ready, with some details, and why it is not.
func announce(ctx context.Context, log *slog.Logger, look func(context.Context) (health.Status, error), details func(health.Status) []any) {
	again := time.NewTicker(readyPoll)
	defer again.Stop()
	said := readiness{since: time.Now(), wait: longUnready}
	for {
		status, err := look(ctx)
		if err != nil {
			return // the node is stopping, and Run returns the reason
		}
		switch said.next(status.Ready, time.Now()) {
		case becameReady:
			log.Info("ready", details(status)...)
			again.Reset(readyWatch)
		case notYetReady:
			log.Info("not ready yet", "why", unready(status))
		case noLongerReady:
			log.Warn("not ready", "why", unready(status))
		}
		select {
		case <-again.C:
		case <-ctx.Done():
			return
		}
	}
}

func unready(s health.Status) string { return strings.Join(s.Unready, "; ") }

// line is what the log says about readiness.
type line int

const (
	noNews line = iota
	becameReady
	notYetReady
	noLongerReady
)

// readiness decides what is news for the log.
type readiness struct {
	said  bool          // whether the log calls the node ready
	ever  bool          // whether it ever did
	since time.Time     // when the node was last ready, or started
	wait  time.Duration // since then until the next line
}

func (r *readiness) next(ready bool, now time.Time) line {
	switch {
	case ready:
		r.since, r.wait = now, longUnready
		if r.said {
			return noNews
		}
		r.said, r.ever = true, true
		return becameReady
	case now.Sub(r.since) < r.wait:
		return noNews
	}
	r.said, r.wait = false, 2*r.wait
	if r.ever {
		return noLongerReady
	}
	return notYetReady
}
