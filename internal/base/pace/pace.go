// Package pace has the waits and limits of the whole module: sleeping and waking, back-off,
// throttles for the log, and limits per client or peer.
package pace

import (
	"context"
	"errors"
	"sync"
	"time"
)

// Sleep waits for d. If ctx ends before, it returns the cause.
func Sleep(ctx context.Context, d time.Duration) error {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// Wake puts a token into a channel of capacity 1, if there is none.
func Wake(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// Closed reports whether a channel that carries no values is closed.
func Closed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// ErrStuck says that something did not end in time. It goes on until the process ends.
var ErrStuck = errors.New("it did not stop in time")

// Within calls run and returns its error. Once begun is closed, run has the given time to
// end. Then Within returns [ErrStuck]. So a disk that never answers cannot keep a process alive.
func Within(begun <-chan struct{}, limit time.Duration, run func() error) error {
	ended := make(chan error, 1)
	go func() { ended <- run() }()
	select {
	case err := <-ended:
		return err
	case <-begun:
	}
	timer := time.NewTimer(limit)
	defer timer.Stop()
	select {
	case err := <-ended:
		return err
	case <-timer.C:
		return ErrStuck
	}
}

// Broadcast wakes all that wait for a change.
type Broadcast struct {
	mu sync.Mutex
	c  chan struct{}
}

// Next returns a channel that the next signal closes.
func (b *Broadcast) Next() <-chan struct{} {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.c == nil {
		b.c = make(chan struct{})
	}
	return b.c
}

// Signal wakes everybody.
func (b *Broadcast) Signal() {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.c != nil {
		close(b.c)
		b.c = nil
	}
}

// Wait waits until a condition holds, and tests it again after each signal. The error is the cause of ctx's end.
func (b *Broadcast) Wait(ctx context.Context, holds func() bool) error {
	return b.WaitOrStop(ctx, nil, nil, holds)
}

// WaitOrStop is [Broadcast.Wait], but returns stopErr if stop is closed first.
func (b *Broadcast) WaitOrStop(ctx context.Context, stop <-chan struct{}, stopErr error, holds func() bool) error {
	for {
		changed := b.Next()
		if holds() {
			return nil
		}
		select {
		case <-changed:
		case <-stop:
			return stopErr
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// Backoff is the pause before the next attempt. It begins with Min, and doubles up to Max.
type Backoff struct {
	Min, Max time.Duration
	last     time.Duration
}

// Next returns the next pause.
func (b *Backoff) Next() time.Duration {
	b.last = min(max(2*b.last, b.Min), b.Max)
	return b.last
}

// Wait sleeps for the next pause. If ctx ends before, it returns the cause.
func (b *Backoff) Wait(ctx context.Context) error { return Sleep(ctx, b.Next()) }

// Reset begins with Min again.
func (b *Backoff) Reset() { b.last = 0 }
