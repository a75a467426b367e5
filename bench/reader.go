package bench

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"abad/batch"
	"abad/client"
	"abad/internal/base/pace"
)

// readers read the log at each node, and record when a value's content is there. A sealed value has its receipt
// before anybody can read it.
type readers struct {
	record *record
	nodes  int
	stop   context.CancelFunc
	ended  sync.WaitGroup

	mu     sync.Mutex
	unread map[batch.ValueID]unread
	err    error         // the first one
	news   chan struct{} // capacity 1: unread has become empty, or err is set
}

// unread is a value that some nodes have not shown yet.
type unread struct {
	meant time.Time
	nodes int
}

// startReaders begins at the end of each node's log. The caller must call finish.
func startReaders(ctx context.Context, clients []*client.Client, all *record) *readers {
	r := &readers{record: all, nodes: len(clients), unread: map[batch.ValueID]unread{}, news: make(chan struct{}, 1)}
	ctx, r.stop = context.WithCancel(ctx)
	for _, node := range clients {
		status, err := node.Status(ctx) // before any value is sent
		r.ended.Go(func() {
			if err == nil {
				err = r.read(ctx, node, status.Height+1)
			}
			if ctx.Err() == nil {
				r.fail(fmt.Errorf("read the log at %s: %w", node.URL(), err))
			}
		})
	}
	return r
}

func (r *readers) read(ctx context.Context, node *client.Client, from uint64) error {
	for e, err := range node.Stream(ctx, client.Position{Block: from}) {
		if err != nil {
			return err
		}
		if e.Content() != nil { // otherwise it stays unread
			r.saw(e.ID, time.Now())
		}
	}
	return nil
}

// expect says that a value is about to be sent.
func (r *readers) expect(v sent) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.unread[v.id] = unread{v.meant, r.nodes}
}

// forget says that a value was refused.
func (r *readers) forget(id batch.ValueID) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.unread, id)
}

func (r *readers) saw(id batch.ValueID, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	u, ours := r.unread[id]
	if !ours {
		return
	}
	r.record.answered(u.meant, now)
	if u.nodes--; u.nodes > 0 {
		r.unread[id] = u
	} else if delete(r.unread, id); len(r.unread) == 0 {
		pace.Wake(r.news)
	}
}

func (r *readers) fail(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.err = cmp.Or(r.err, err)
	pace.Wake(r.news)
}

func (r *readers) waiting() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.unread) > 0 && r.err == nil
}

// finish waits for the rest, as long as for answers. What is still unread then counts with the time that it has waited.
func (r *readers) finish(ctx context.Context) error {
	ctx, cancel := context.WithDeadline(ctx, r.record.end.Add(drainTime))
	defer cancel()
	for r.waiting() && ctx.Err() == nil {
		select {
		case <-r.news:
		case <-ctx.Done():
		}
	}
	r.stop()
	r.ended.Wait()
	now := time.Now()
	for _, u := range r.unread {
		for range u.nodes {
			r.record.unanswered(u.meant, now)
		}
	}
	return r.err
}
