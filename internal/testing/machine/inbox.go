package machine

import (
	"net"
	"os"
	"slices"
	"sync"
	"time"
)

// inbox has what is on its way to a socket, in the order of arrival.
type inbox[T any] struct {
	machine *Machine
	reading sync.Mutex  // the timer wakes only one goroutine
	timer   *time.Timer // fires when take may have a result

	mu       sync.Mutex
	queue    []arrival[T]
	deadline time.Time
	closed   bool
}

type arrival[T any] struct {
	item T
	due  time.Time
}

func newInbox[T any](m *Machine) *inbox[T] { return &inbox[T]{machine: m, timer: time.NewTimer(0)} }

// put reports whether the inbox is open.
func (in *inbox[T]) put(item T, delay time.Duration) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.closed {
		return false
	}
	due, at := time.Now().Add(delay), len(in.queue)
	for at > 0 && in.queue[at-1].due.After(due) {
		at--
	}
	if in.queue = slices.Insert(in.queue, at, arrival[T]{item, due}); at == 0 {
		in.setTimer()
	}
	return true
}

// setTimer needs mu.
func (in *inbox[T]) setTimer() {
	next := in.deadline
	if len(in.queue) > 0 && (next.IsZero() || in.queue[0].due.Before(next)) {
		next = in.queue[0].due
	}
	switch {
	case in.closed:
		in.timer.Reset(0)
	case !next.IsZero():
		in.timer.Reset(time.Until(next))
	}
}

// take waits for the next arrival.
func (in *inbox[T]) take() (item T, err error) {
	in.reading.Lock()
	defer in.reading.Unlock()
	for in.machine.Proceed() == nil {
		if item, arrived, err := in.poll(); arrived || err != nil {
			return item, err
		}
		<-in.timer.C
	}
	return item, net.ErrClosed
}

func (in *inbox[T]) poll() (item T, arrived bool, err error) {
	in.mu.Lock()
	defer in.mu.Unlock()
	switch now := time.Now(); {
	case in.closed:
		return item, false, net.ErrClosed
	case !in.deadline.IsZero() && !now.Before(in.deadline):
		return item, false, os.ErrDeadlineExceeded
	case len(in.queue) > 0 && !now.Before(in.queue[0].due):
		item, in.queue = in.queue[0].item, in.queue[1:]
		return item, true, nil
	}
	in.setTimer()
	return item, false, nil
}

// close returns what nobody has taken, and whether the inbox was open.
func (in *inbox[T]) close() (left []arrival[T], wasOpen bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	left, wasOpen = in.queue, !in.closed
	in.queue, in.closed = nil, true
	in.setTimer()
	return left, wasOpen
}

func (in *inbox[T]) isClosed() bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	return in.closed
}

func (in *inbox[T]) SetReadDeadline(t time.Time) error {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.deadline = t
	in.setTimer()
	return nil
}

func (in *inbox[T]) SetDeadline(t time.Time) error { return in.SetReadDeadline(t) }

// SetWriteDeadline has no effect, because buffers have no limit.
func (*inbox[T]) SetWriteDeadline(time.Time) error { return nil }
