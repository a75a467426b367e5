package client

import (
	"context"
	"fmt"
	"io"
	"math"
	"net/http"
	"sync/atomic"
	"time"
)

// stall says for how long nothing may arrive of an answer.
type stall struct {
	limit time.Duration
	idle  bool  // silence is normal, and no reason for a notice
	least int64 // bytes that must arrive in each [readTimeout]; 0: the answer may trickle
}

type stallKey struct{}

// withStall limits the silence in answers that are due at once.
func withStall(ctx context.Context, limit time.Duration) context.Context {
	return context.WithValue(ctx, stallKey{}, stall{limit: limit})
}

// withIdling limits the silence in answers that wait for something to happen.
func withIdling(ctx context.Context, limit time.Duration) context.Context {
	return context.WithValue(ctx, stallKey{}, stall{limit: limit, idle: true})
}

// withProgress adds a limit for an answer that trickles. If the client has no other node to ask, a slow link is enough.
func withProgress(ctx context.Context) context.Context {
	s, set := ctx.Value(stallKey{}).(stall)
	if !set {
		s.limit = readTimeout
	}
	if s.least = slowLink * int64(readTimeout/time.Second); s.limit >= readTimeout {
		s.least = slowLink
	}
	return context.WithValue(ctx, stallKey{}, s)
}

// stalled is the error of a request that has hit such a limit.
type stalled time.Duration

func (s stalled) Error() string {
	return fmt.Sprintf("no data received for %s", time.Duration(s).Round(100*time.Millisecond))
}

// trickled is the error of an answer of which only so many bytes have arrived in [readTimeout].
type trickled int64

func (t trickled) Error() string {
	return fmt.Sprintf("timed out: only %d bytes received in %s", int64(t), readTimeout)
}

func (trickled) Unwrap() error { return stalled(readTimeout) }

// unread is the error of a connection that has ended after the caller kept the node waiting.
type unread struct {
	error
	away time.Duration
}

func (u unread) Error() string {
	return fmt.Sprintf("the connection was closed after this reader, or its output, was too slow for %s: %v", u.away.Round(time.Second), u.error)
}

func (u unread) Unwrap() error { return u.error }

const unreadHint = "a node drops a reader that takes nothing for 5 minutes, or for 30 s if it needs the room, and logs that: read faster, or write to a file first"

// lag tells whether the caller keeps the node waiting. A node cannot say why it drops such a reader, because nothing gets through.
type lag struct {
	left         time.Time     // when the last read returned
	away, waited time.Duration // between reads and in them, since the caller last kept up
	bytes        int
}

const (
	// shortestStall is the least time for which a node waits for a reader.
	shortestStall = 30 * time.Second
	// A caller keeps up if it takes lagStep bytes within shortestStall, or has to wait for lagWait.
	lagStep, lagWait = 1 << 20, 3 * time.Second
	// lagBuffers is how much the kernels can still deliver after the node has closed the connection.
	lagBuffers = 64 << 20
)

// read reads, and marks an error that the caller has probably caused.
func (l *lag) read(r io.Reader, p []byte) (int, error) {
	began := time.Now()
	if !l.left.IsZero() {
		l.away += began.Sub(l.left)
	}
	n, err := r.Read(p)
	l.left = time.Now()
	l.waited, l.bytes = l.waited+l.left.Sub(began), l.bytes+n
	switch slow := l.away >= shortestStall; {
	case l.waited >= lagWait, l.bytes >= lagBuffers, l.bytes >= lagStep && !slow:
		*l = lag{left: l.left}
	case slow && err != nil && err != io.EOF:
		err = unread{err, l.away}
	}
	return n, err
}

// watchdog is the body of an answer. It ends a request that hangs at any point from the dial to the last byte. Only the time
// in which the client waits counts, so the reader may be as slow as it likes.
type watchdog struct {
	io.ReadCloser
	ctx    context.Context
	cancel context.CancelCauseFunc
	limit  time.Duration
	bite   *time.Timer  // nil: there is no limit
	bark   *time.Timer  // nil: there is no notice
	pace   *time.Timer  // nil: the answer may trickle
	got    atomic.Int64 // since pace last looked
	lag    lag
}

// withWatchdog returns req under the limit in its context. The watchdog is running.
func (c *Client) withWatchdog(req *http.Request) (*http.Request, *watchdog) {
	s, limited := req.Context().Value(stallKey{}).(stall)
	if !limited {
		return req, &watchdog{ctx: req.Context(), cancel: func(error) {}}
	}
	w := &watchdog{limit: s.limit}
	w.ctx, w.cancel = context.WithCancelCause(req.Context())
	w.bite = time.AfterFunc(s.limit, func() { w.cancel(stalled(s.limit)) })
	if !s.idle && s.limit > turnWait && c.whole().notices.to != nil {
		w.bark = time.AfterFunc(turnWait, func() { c.notify(Notice{URL: c.URL(), Err: c.unreachable(stalled(turnWait)), Waiting: true}) })
	}
	if s.least > 0 {
		w.pace = time.AfterFunc(math.MaxInt64, func() { w.checkProgress(s.least) })
		w.pace.Reset(readTimeout) // only now, since the function uses the field
	}
	return req.WithContext(w.ctx), w
}

func (w *watchdog) checkProgress(least int64) {
	switch got := w.got.Swap(0); {
	case got >= least:
		w.pace.Reset(readTimeout)
	case got > 0:
		w.cancel(trickled(got))
	default:
		w.cancel(stalled(readTimeout))
	}
}

// end ends the request.
func (w *watchdog) end() {
	if w.cancel(nil); w.pace != nil {
		w.pace.Stop()
	}
}

func (w *watchdog) rest() {
	for _, t := range []*time.Timer{w.bite, w.bark} {
		if t != nil {
			t.Stop()
		}
	}
}

// explain returns the cause of an error, if that is the watchdog.
func (w *watchdog) explain(err error) error {
	if err == nil || err == io.EOF {
		return err
	}
	switch cause := context.Cause(w.ctx); cause.(type) {
	case stalled, trickled:
		return cause
	}
	return err
}

func (w *watchdog) Read(p []byte) (int, error) {
	if w.bite != nil {
		w.bite.Reset(w.limit)
	}
	if w.bark != nil {
		w.bark.Reset(turnWait)
	}
	defer w.rest()
	n, err := w.lag.read(w.ReadCloser, p)
	w.got.Add(int64(n))
	return n, w.explain(err)
}

func (w *watchdog) Close() error {
	defer w.end()
	return w.ReadCloser.Close()
}
