package logstore

import (
	"context"
	"strings"
	"sync"
)

// named is a context with a client. Each submission makes one, and [context.WithValue] would allocate twice.
type named struct {
	context.Context
	client string
}

type namedKey struct{}

func (n *named) Value(key any) any {
	if key == (namedKey{}) {
		return n
	}
	return n.Context.Value(key)
}

// ForClient names the client for which a [Reader] works. Clients take turns at what is costly, so one with many
// requests delays only itself. Calls without a name count as one client.
func ForClient(ctx context.Context, client string) context.Context {
	return &named{ctx, client}
}

// GroupMark divides the name of a client into that of a group and its own. A group's clients take turns at the group's turn.
const GroupMark = "\x00"

// ClientOf returns the name from [ForClient], or "".
func ClientOf(ctx context.Context) string {
	if n, is := ctx.Value(namedKey{}).(*named); is {
		return n.client
	}
	return ""
}

// turn is a mutex that a context can stop waiting for, and that goes to the clients in turn. The zero value is free.
type turn struct {
	mu     sync.Mutex
	held   place
	queues map[string]*queue // of the clients that hold it or wait
}

// queue lets one call of a client at a time wait for the turn.
type queue struct {
	front place
	calls int
}

// place has room for one, and is given to those who wait in their order.
type place chan struct{}

func (p place) take(ctx context.Context) error {
	select {
	case p <- struct{}{}:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func (t *turn) await(ctx context.Context) (end func(), err error) {
	return t.pass(ctx, ClientOf(ctx))
}

// pass waits in a client's queue, then in that of its group, and then for the turn.
func (t *turn) pass(ctx context.Context, client string) (end func(), err error) {
	q := t.join(client)
	if err = q.front.take(ctx); err == nil {
		next := func() { <-t.held }
		if group, _, within := strings.Cut(client, GroupMark); within {
			next, err = t.pass(ctx, group)
		} else {
			err = t.held.take(ctx)
		}
		if err == nil {
			return func() { next(); <-q.front; t.leave(client) }, nil
		}
		<-q.front
	}
	t.leave(client)
	return nil, err
}

// calls returns how many hold the turn or wait for it.
func (t *turn) calls() (count int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for client, q := range t.queues {
		if count += q.calls; strings.Contains(client, GroupMark) {
			count-- // its first call is in the group's queue too
		}
	}
	return count
}

func (t *turn) join(client string) *queue {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.queues == nil {
		t.held, t.queues = make(place, 1), map[string]*queue{}
	}
	if t.queues[client] == nil {
		t.queues[client] = &queue{front: make(place, 1)}
	}
	t.queues[client].calls++
	return t.queues[client]
}

func (t *turn) leave(client string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.queues[client].calls--; t.queues[client].calls == 0 {
		delete(t.queues, client)
	}
}
