package client

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"
)

// stall says for how long nothing may arrive of an answer.
type stall struct {
	limit time.Duration
	idle  bool // silence is normal, and no reason for a notice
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

// stalled is the error of a request that has hit such a limit.
type stalled time.Duration

func (s stalled) Error() string {
	return fmt.Sprintf("no data received for %s", time.Duration(s).Round(100*time.Millisecond))
}

// watchdog is the body of an answer. It ends a request that hangs at any point from the dial to the last byte. Only the time
// in which the client waits counts, so the reader may be as slow as it likes.
type watchdog struct {
	io.ReadCloser
	ctx    context.Context
	cancel context.CancelCauseFunc
	limit  time.Duration
	bite   *time.Timer // nil: there is no limit
	bark   *time.Timer // nil: there is no notice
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
	return req.WithContext(w.ctx), w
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
	if cause, ok := context.Cause(w.ctx).(stalled); ok && err != nil && err != io.EOF {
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
	n, err := w.ReadCloser.Read(p)
	return n, w.explain(err)
}

func (w *watchdog) Close() error {
	defer w.cancel(nil)
	return w.ReadCloser.Close()
}
