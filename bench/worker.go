package bench

import (
	"context"
	"io"
	"sync"
	"time"

	"abad/client"
	"abad/internal/base/pace"
)

// worker is a client that streams its values. It has one pipeline at a time. If the node does
// not answer, the worker moves to another.
type worker struct {
	*source
	clients []*client.Client // of all nodes

	mu     sync.Mutex
	room   sync.Cond
	flight []sent // values without an answer, oldest first
	front  int
	heard  time.Time // time of the last answer, or of the start of the pipeline
}

// newWorkers makes a worker of each source.
func newWorkers(clients []*client.Client, sources []*source) (workers []loader) {
	for _, s := range sources {
		w := &worker{source: s, clients: clients}
		w.room.L = &w.mu
		workers = append(workers, w)
	}
	return workers
}

// run sends values until the end of the measurement. Then it waits for the answers,
// until ctx ends.
func (w *worker) run(ctx context.Context) error {
	for {
		node, visit, leave := w.visit(ctx)
		err := w.usePipeline(visit, w.clients[node])
		leave()
		over := w.front == len(w.flight) && !time.Now().Before(w.stop) // nothing is in flight, and nothing will be
		switch {
		case unwelcome(err):
			return err
		case err == nil || ctx.Err() != nil || over:
			if ctx.Err() == nil {
				w.lost = err
			}
			now := time.Now()
			for _, v := range w.flight[w.front:] {
				w.record.unanswered(v.meant, now)
			}
			w.recordMissed(now)
			return nil
		}
		_ = w.moveOn(ctx, visit) // the loop ends with ctx
	}
}

// usePipeline uses one pipeline until it ends. It returns nil if all values were sent
// and answered.
func (w *worker) usePipeline(ctx context.Context, node *client.Client) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	w.mu.Lock()
	w.heard = time.Now()
	w.mu.Unlock()
	var helpers sync.WaitGroup
	defer helpers.Wait()
	defer cancel(nil)
	helpers.Go(func() { w.watch(ctx, cancel) })
	p, err := node.Pipeline(ctx)
	if err != nil {
		return err
	}
	defer p.Close() // ends the sender
	helpers.Go(func() { w.send(ctx, p) })
	for {
		a, err := p.Next()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}
		w.recordAnswer(a)
	}
}

// watch ends the connection if an answer takes too long. It also wakes the sender when
// ctx ends.
func (w *worker) watch(ctx context.Context, cancel context.CancelCauseFunc) {
	defer w.wake() // the sender may have checked ctx just before it ended
	for {
		w.mu.Lock()
		if w.front == len(w.flight) {
			w.heard = time.Now() // no answer is missing
		}
		left := w.conf.Patience - time.Since(w.heard)
		w.mu.Unlock()
		if left <= 0 {
			cancel(errImpatient)
			return
		}
		if pace.Sleep(ctx, min(left, 100*time.Millisecond)) != nil {
			return
		}
	}
}

func (w *worker) wake() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.room.Broadcast()
}

// recordAnswer records an answer.
func (w *worker) recordAnswer(a client.Answer) {
	w.mu.Lock()
	v := w.flight[w.front]
	if w.front++; w.front == len(w.flight) {
		w.flight, w.front = w.flight[:0], 0
	} else if w.front >= 4096 && 2*w.front > len(w.flight) {
		w.flight, w.front = append(w.flight[:0], w.flight[w.front:]...), 0
	}
	w.heard = a.Came
	w.room.Signal()
	w.mu.Unlock()
	w.count(v, a)
}

// send repeats the values that the last connection left without an answer, and then
// sends new ones.
func (w *worker) send(ctx context.Context, p *client.Pipeline) {
	w.mu.Lock()
	again := append([]sent(nil), w.flight[w.front:]...)
	w.mu.Unlock()
	for _, v := range again {
		if p.Send(v.id, w.value(v)) != nil {
			return
		}
	}
	for {
		meant, ok := w.awaitTurn(ctx)
		if !ok {
			break
		}
		v := w.draw(meant)
		w.mu.Lock()
		w.flight = append(w.flight, v)
		w.mu.Unlock()
		if p.Send(v.id, w.value(v)) != nil {
			return
		}
	}
	if ctx.Err() == nil {
		p.CloseSend()
	}
}

// awaitTurn waits until it is time for the next value, and returns the planned time. It
// returns false if there are no more values.
func (w *worker) awaitTurn(ctx context.Context) (meant time.Time, ok bool) {
	if w.sched != nil {
		return w.awaitDue(ctx)
	}
	w.mu.Lock()
	for len(w.flight)-w.front >= w.conf.Depth && ctx.Err() == nil {
		w.room.Wait()
	}
	meant = w.heard // there has been room since then
	w.mu.Unlock()
	if w.conf.Alone {
		if pace.Sleep(ctx, alonePause) != nil {
			return meant, false
		}
		meant = time.Now()
	}
	return meant, ctx.Err() == nil && meant.Before(w.stop)
}
