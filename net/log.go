package net

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"time"

	"abad/internal/base/pace"
)

const (
	// quietFor is the period in which lines of one kind are counted.
	quietFor = time.Minute
	// once and often are the numbers of lines per period. A failure is logged once. A
	// link can go down and come up again. If this goes on, there is one line per
	// period, with the number of changes that were left out.
	once  = 1
	often = 2
)

// linkLog logs what happens to connections, in a limited number of lines.
type linkLog struct {
	*slog.Logger
	lines pace.Throttle[string]
}

func newLinkLog(log *slog.Logger) *linkLog {
	return &linkLog{Logger: log, lines: pace.Throttle[string]{Period: quietFor}}
}

// The last line about a peer in the log must be true, although the number of lines is
// limited. So if the log says that a link is up, its end is always logged too. If the
// start of a link was left out, it is logged later if the link lasts.

// linkUp logs a new link.
func (l *linkLog) linkUp(p *peer, addr net.Addr, now time.Time) {
	p.word.Lock()
	defer p.word.Unlock()
	if due, skipped := l.lines.AllowBurst(linkKind(p), often, now); due {
		l.Info("peer connected", "peer", int(p.id), "addr", addr.String(), leftOut(skipped))
		p.saidUp = true
	}
}

// linkStillUp logs a link that has lasted, if its start was left out.
func (l *linkLog) linkStillUp(p *peer, addr net.Addr, now time.Time) {
	p.word.Lock()
	said := p.saidUp
	p.word.Unlock()
	if !said {
		l.linkUp(p, addr, now)
	}
}

// linkLost logs why there is no link to a peer, once per kind of reason.
func (l *linkLog) linkLost(p *peer, err error, now time.Time) {
	err = ending(err)
	p.setLastErr(err)
	lines, kind := once, fmt.Sprintf("lost %d %s", p.id, kindOf(err))
	if benign(err) {
		lines, kind = often, linkKind(p)
	}
	p.word.Lock()
	defer p.word.Unlock()
	stolen := remoteCode(err, codeReplaced)
	if p.up() && !stolen {
		return // a newer link has replaced it
	}
	due, skipped := l.lines.AllowBurst(kind, lines, now)
	switch {
	case !due && !p.saidUp:
		return
	case benign(err) || !due: // there was already a line with the reason
		l.Info("peer disconnected", "peer", int(p.id), "err", err, leftOut(skipped))
	case stolen:
		l.Error("another process uses this node's key", "peer", int(p.id), "err", err, leftOut(skipped))
	default:
		l.Warn("no connection to peer", "peer", int(p.id), "err", err, leftOut(skipped))
	}
	p.saidUp = false
}

func (l *linkLog) refused(addr net.Addr, cause Cause, err error) {
	// Use the address without the port, because repeated attempts come from many ports.
	host := addr.String()
	if h, _, err := net.SplitHostPort(host); err == nil {
		host = h
	}
	level, what := slog.LevelWarn, "connection refused"
	if gaveUp(err) {
		level, what = slog.LevelInfo, "connection abandoned by the remote side"
	}
	if due, skipped := l.lines.Allow(what+" "+string(cause)+" "+host, time.Now()); due {
		l.Log(context.Background(), level, what, "cause", string(cause), "addr", addr.String(), "err", ending(err), leftOut(skipped))
	}
}

// linkKind is the kind of all lines about a link going up and down.
func linkKind(p *peer) string { return fmt.Sprintf("link %d", p.id) }

// leftOut tells in a line how many others were left out, if any.
func leftOut(skipped int) slog.Attr {
	if skipped == 0 {
		return slog.Attr{} // handlers ignore it
	}
	return slog.Int("skipped", skipped)
}
