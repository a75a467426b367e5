package sim

import (
	"context"
	"errors"
	"sync"
)

// Total is the sum of many runs.
type Total struct {
	Seeds uint64 // number of runs
	Stats
	Failed *Result // the failure with the lowest seed
}

func (t *Total) add(r Result) {
	t.Seeds++
	t.Steps += r.Steps
	t.Messages += r.Messages
	t.Blocks += r.Blocks
	t.Values += r.Values
	t.Epochs += r.Epochs
	t.Crashes += r.Crashes
	t.Lost += r.Lost
	t.Joined += r.Joined
	t.Away += r.Away
	t.Blames += r.Blames
	t.Adopted += r.Adopted
	t.Coins += r.Coins
	t.Rounds = max(t.Rounds, r.Rounds)
	if r.Failure != nil && (t.Failed == nil || r.Options.Seed < t.Failed.Options.Seed) {
		t.Failed = &r
	}
}

// Many runs count seeds, starting with o.Seed, on jobs goroutines. It stops early when
// ctx ends or a run fails. Seeds are handed out in order, so it always finds the lowest
// seed that fails. It calls done after each run, one call at a time.
func Many(ctx context.Context, o Options, count uint64, jobs int, done func()) (Total, error) {
	if err := o.Check(); err != nil {
		return Total{}, err
	}
	m := &many{ctx: ctx, next: o, left: count, done: done}
	var workers sync.WaitGroup
	for range jobs {
		workers.Go(m.work)
	}
	ended := make(chan struct{})
	go func() { workers.Wait(); close(ended) }()
	select {
	case <-ended:
	case <-ctx.Done():
		if errors.Is(ctx.Err(), context.DeadlineExceeded) {
			<-ended
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.total, m.err
}

type many struct {
	ctx  context.Context
	done func()

	mu    sync.Mutex
	next  Options
	left  uint64
	total Total
	err   error
}

func (m *many) work() {
	var runner Runner
	for {
		o, ok := m.nextRun()
		if !ok {
			return
		}
		r, err := runner.Run(o)
		m.mu.Lock()
		if errors.Is(m.ctx.Err(), context.Canceled) {
			m.mu.Unlock()
			return // Many has returned
		}
		if err != nil {
			m.err = err
		} else {
			m.total.add(r)
			m.done()
		}
		m.mu.Unlock()
	}
}

func (m *many) nextRun() (Options, bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.left == 0 || m.err != nil || m.total.Failed != nil || m.ctx.Err() != nil {
		return Options{}, false
	}
	o := m.next
	m.left--
	m.next.Seed++
	return o, true
}
