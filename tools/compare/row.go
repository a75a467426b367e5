package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"syscall"
	"time"
)

const (
	clients   = 1000 // of the closed loop
	faultRate = 200  // values/s in the rows with a fault

	// Each value keeps a goroutine until its receipt, and a sample for good.
	maxRate, maxSeconds = 20_000, 600

	warmUp     = time.Second
	grace      = 3 * time.Second // for the receipts of the last values
	startLimit = time.Minute
	poll       = 10 * time.Millisecond

	// Without a fault a node is slow only because it is busy, and copies of values would add to its load.
	calmPatience = 2 * time.Second
)

type fault int

const (
	none fault = iota
	kill
	freeze
	cut
	slowdown // the delay triples
)

// row is a load and a fault.
type row struct {
	title                    string
	rate                     int // values/s; 0 is the closed loop
	fault                    fault
	length, period, patience time.Duration
	delay                    time.Duration // between nodes, one way
}

// newRow returns a row. A period of 0 is the usual one.
func newRow(name string, length, period, patience, delay time.Duration) (row, error) {
	r := row{length: length, period: cmp.Or(period, usualPeriod(name, delay)), patience: calmPatience, delay: delay}
	if delay == 0 && (name == "cut" || name == "tripled") {
		return r, fmt.Errorf("row %s needs -delay", name)
	}
	switch name {
	case "clients":
		r.title = thousands(clients) + " clients"
	case "kill":
		r.title, r.rate, r.fault, r.patience = "a node is killed", faultRate, kill, patience
	case "freeze":
		r.title, r.rate, r.fault, r.patience = fmt.Sprintf("a freeze moves every %g s", r.period.Seconds()), faultRate, freeze, patience
	case "cut":
		r.title, r.rate, r.fault, r.patience = fmt.Sprintf("a cut moves every %g s", r.period.Seconds()), faultRate, cut, patience
	case "tripled":
		r.title, r.rate, r.fault = "the delay triples", faultRate, slowdown
	default:
		var err error
		if r.rate, err = strconv.Atoi(name); err != nil || r.rate < 1 || r.rate > maxRate {
			return r, fmt.Errorf("unknown row %q: there are clients, kill, freeze, cut, tripled, and rates from 1 to %d", name, maxRate)
		}
		r.title = thousands(r.rate) + " values/s"
	}
	return r, nil
}

func usualPeriod(name string, delay time.Duration) time.Duration {
	switch {
	case delay == 0:
		return time.Second
	case name == "cut":
		return 3 * time.Second
	}
	return 2 * time.Second
}

// measure makes one run on a new cluster. The line is nil on loopback.
func (r row) measure(ctx context.Context, s *system, l *line) (got result, err error) {
	ctx, fail := context.WithCancelCause(ctx)
	c, err := newCluster(s.nodes, fail)
	if err != nil {
		fail(err)
		return got, err
	}
	defer func() {
		if ctx.Err() != nil {
			err = context.Cause(ctx)
		}
		fail(nil)
		err = errors.Join(err, c.close())
	}()

	if c.line = l; l != nil {
		l.cut.Store(0)
		l.delay.Store(int64(r.delay))
	}
	late := time.AfterFunc(startLimit, func() {
		fail(fmt.Errorf("the cluster took no value within %s; the log of node 0:\n%s", startLimit, c.log(0)))
	})
	defer late.Stop()
	api, err := s.start(ctx, s, c)
	if err != nil {
		return got, err
	}
	for node := range s.nodes {
		for !takes(ctx, api, node) {
			if !sleep(ctx, poll) {
				return got, ctx.Err()
			}
		}
	}
	if late.Stop(); l != nil {
		l.cluster.Store(c)
	}

	began := time.Now().Add(warmUp)
	running, stop := context.WithDeadline(ctx, began.Add(r.length+grace))
	var faults []time.Duration
	var disturber sync.WaitGroup
	disturber.Go(func() {
		var err error
		if faults, err = r.disturb(running, c, api, began); err != nil {
			fail(err)
		}
	})
	samples := r.load(running, newClient(api, s.nodes, r.patience), began)
	stop()
	disturber.Wait()
	if r.fault != none && len(faults) == 0 {
		return got, errors.New("the fault never struck: no node said that it leads")
	}
	got = summarize(samples, r.length)
	got.faults = faults
	return got, nil
}

// takes reports whether a node commits a value.
func takes(ctx context.Context, api service, node int) bool {
	ctx, cancel := context.WithTimeout(ctx, calmPatience)
	defer cancel()
	return api.put(ctx, node, newValue()) == nil
}

// load submits values from the warm-up before began until the row's length after it, and waits for their receipts.
func (r row) load(ctx context.Context, c *client, began time.Time) (samples []sample) {
	var mu sync.Mutex
	submit := func(due time.Duration) {
		answered := c.submit(ctx, newValue())
		s := sample{due: due, done: min(time.Since(began), r.length+grace), answered: answered}
		mu.Lock()
		defer mu.Unlock()
		samples = append(samples, s)
	}
	var wg sync.WaitGroup
	if r.rate == 0 {
		for range clients {
			wg.Go(func() {
				for now := time.Since(began); now < r.length && ctx.Err() == nil; now = time.Since(began) {
					submit(now)
				}
			})
		}
	}
	for i := range r.rate * int((warmUp+r.length)/time.Second) {
		due := time.Duration(i)*time.Second/time.Duration(r.rate) - warmUp
		if !sleep(ctx, due-time.Since(began)) {
			break
		}
		wg.Go(func() { submit(due) })
	}
	wg.Wait()
	return samples
}

// disturb injects the row's fault until ctx ends, and returns the times at which it struck.
func (r row) disturb(ctx context.Context, c *cluster, api service, began time.Time) (times []time.Duration, err error) {
	at := time.Duration(0)
	if r.fault == kill {
		at = r.length / 3
	}
	for frozen := -1; r.fault != none && sleep(ctx, at-time.Since(began)); at += r.period {
		if r.fault == slowdown {
			c.line.delay.Store(int64(3 * r.delay))
			return []time.Duration{at}, nil
		}
		next, ok := victim(ctx, api, len(c.nodes), frozen)
		if !ok {
			break
		}
		at = time.Since(began) // an election may have held it up
		times = append(times, at)
		switch r.fault {
		case kill:
			return times, c.nodes[next].kill()
		case cut:
			c.line.cut.Store(int64(1 + next))
		case freeze:
			if frozen >= 0 { // first, so that two are never frozen at once
				err = c.nodes[frozen].Signal(syscall.SIGCONT)
			}
			if err = errors.Join(err, c.nodes[next].Signal(syscall.SIGSTOP)); err != nil {
				return times, err
			}
		}
		frozen = next
	}
	return times, nil
}

// victim returns the leader, as soon as the nodes that run have one. Without leaders it is the next node.
func victim(ctx context.Context, api service, nodes, frozen int) (node int, ok bool) {
	l, ok := api.(led)
	if !ok {
		return (frozen + 1) % nodes, true
	}
	for {
		for node := range nodes {
			if node != frozen && l.leads(ctx, node) {
				return node, true
			}
		}
		if !sleep(ctx, poll) {
			return 0, false
		}
	}
}
