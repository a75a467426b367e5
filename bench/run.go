package bench

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"abad/internal/base/pace"
)

// Run puts load on the cluster and returns the measurements. The nodes must be ready. If
// ctx ends during the measurement, the error is its cause, and the result is that of the
// time until then. Otherwise there is no result with an error.
func Run(ctx context.Context, c Config) (Result, error) {
	c, err := c.Validate()
	if err != nil {
		return Result{}, err
	}
	clients, err := c.clients()
	if err != nil {
		return Result{}, err
	}
	defer closeAll(clients)
	key, err := c.sealingKey(ctx, clients[0])
	if err != nil {
		return Result{}, err
	}
	ids, stopIDs, err := startIDs(ctx, c)
	if err != nil {
		return Result{}, err
	}
	defer stopIDs()
	start := time.Now().Add(c.Warmup)
	all := newRecord(start, seconds(c.Seconds))
	var done atomic.Int64
	mover := newMover(&c)
	sources := newSources(&c, all, &done, mover)
	var loaders []loader
	if c.Requests {
		callers, release, err := newCallers(c, clients, sources)
		if err != nil {
			return Result{}, err
		}
		defer release()
		loaders = callers
	} else if c.Topics {
		loaders = newAppenders(clients, sources)
	} else {
		loaders = newWorkers(clients, sources)
	}
	r := &running{conf: c, start: start, stop: all.end, done: &done, sampler: newSampler(clients), mover: mover}
	var read *readers
	if c.Read {
		read = startReaders(ctx, clients, newRecord(start, seconds(c.Seconds)))
	}
	for _, s := range sources {
		s.ids, s.key, s.readers = ids, key, read
	}
	cut := r.drive(ctx, loaders)
	if c.Read {
		cut = cmp.Or(cut, read.finish(ctx))
	}
	if cut != nil {
		if now := time.Now(); now.Before(all.end) {
			all.end = now
		}
		if c.Seconds = all.end.Sub(start).Seconds(); ctx.Err() == nil || c.Seconds <= 0 {
			return Result{}, cut
		}
	}
	moves := 0
	var refused error
	for _, w := range sources {
		if err := cmp.Or(w.lost, w.refused); done.Load() == 0 && err != nil {
			return Result{}, fmt.Errorf("no value was committed: %w", err)
		}
		refused = cmp.Or(refused, w.refused)
		moves += w.moves
	}
	t := r.sampler.total()
	result := c.result(all, t, moves)
	if c.here() && r.after.all > 0 {
		result.Others = r.after.others(r.before, t.cpu)
	}
	if r.before.all > 0 && r.after.all > 0 {
		result.ClientCPUPerValue = quotient(float64(r.after.own-r.before.own)*tick, float64(all.values))
	}
	if c.Read {
		result.Read = c.reading(read.record)
	}
	if refused != nil {
		result.Refusal = refused.Error()
	}
	return result, cut
}

// running is the state of a run.
type running struct {
	conf        Config
	start, stop time.Time
	done        *atomic.Int64
	sampler     *sampler
	mover       *mover // nil: no fault moves

	before, after processors // at the start and the end of the measurement; zero if the system does not say
}

// drive runs the workers, the faults and the sampler concurrently.
func (r *running) drive(ctx context.Context, workers []loader) error {
	whole, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	ctx, cancel := context.WithCancel(whole)
	defer cancel()
	patient, giveUp := context.WithDeadline(ctx, r.stop.Add(drainTime))
	defer giveUp()
	var loading, beside sync.WaitGroup
	errs := make([]error, len(workers)+len(r.conf.Faults))
	for i, w := range workers {
		loading.Go(func() { errs[i] = w.run(patient) })
	}
	for i, f := range r.conf.Faults {
		beside.Go(func() { errs[len(workers)+i] = f.strike(ctx, r.start, r.conf.Nodes[f.Node]) })
	}
	if r.mover != nil {
		beside.Go(func() {
			if err := r.mover.run(whole, r.start, ctx.Done()); err != nil {
				fail(err)
			}
		})
	}
	beside.Go(func() { r.showProgress(ctx) })
	beside.Go(func() { r.sample(ctx) })
	loading.Wait()
	cancel()
	beside.Wait()
	return cmp.Or(context.Cause(whole), cmp.Or(errs...))
}

// sample reads the counters of the nodes during the measurement.
func (r *running) sample(ctx context.Context) {
	if pace.Sleep(ctx, time.Until(r.start)) != nil {
		return
	}
	r.before, _ = readProcessors()
	r.sampler.askAll(ctx)
	during, done := context.WithDeadline(ctx, r.stop)
	defer done()
	r.sampler.run(during)
	r.sampler.askAll(ctx)
	r.after, _ = readProcessors()
}

func (r *running) showProgress(ctx context.Context) {
	const period = time.Second
	began, before := time.Now(), int64(0)
	for pace.Sleep(ctx, period) == nil {
		now := r.done.Load()
		part := float64(time.Since(began)) / float64(r.stop.Sub(began))
		r.conf.Tell(min(part, 1), float64(now-before)/period.Seconds())
		before = now
	}
}

// Idle measures a cluster without load.
func Idle(ctx context.Context, c Config) (Result, error) {
	c, err := c.Validate()
	if err != nil {
		return Result{}, err
	}
	clients, err := c.clients()
	if err != nil {
		return Result{}, err
	}
	defer closeAll(clients)
	s := newSampler(clients)
	r := running{conf: c, stop: time.Now().Add(c.Warmup + seconds(c.Seconds)), done: new(atomic.Int64)}
	beside, cancel := context.WithCancel(ctx)
	var telling sync.WaitGroup
	telling.Go(func() { r.showProgress(beside) })
	defer telling.Wait()
	defer cancel()
	if err := pace.Sleep(ctx, c.Warmup); err != nil {
		return Result{}, err
	}
	s.askAll(ctx)
	if err := pace.Sleep(ctx, seconds(c.Seconds)); err != nil {
		return Result{}, err
	}
	s.askAll(ctx)
	t := s.total()
	if t.nodes == 0 {
		return Result{}, fmt.Errorf("no node reports its metrics: %w", s.err)
	}
	return c.result(newRecord(time.Now(), seconds(c.Seconds)), t, 0), nil
}
