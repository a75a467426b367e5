package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

const (
	clients   = 1000 // of the closed loop
	usualRate = 200  // values/s in the rows that have a name
	usualSize = 250  // bytes

	// Each value keeps a goroutine until its receipt, and a sample for good.
	maxRate, maxSeconds = 20_000, 600
	// All three systems take a value of maxSize, and a run's values may all be waiting in memory.
	maxSize, maxBytes = 1_000_000, 4_000_000_000

	// The row with a distant node has these delays, one way, whatever the other rows have.
	nearDelay, farDelay = 20 * time.Millisecond, 150 * time.Millisecond

	usualWarmUp = time.Second
	longWarmUp  = 8 * time.Second // for congestion control to settle on a lossy or a long link
	grace       = 3 * time.Second // for the receipts of the last values
	startLimit  = time.Minute
	poll        = 10 * time.Millisecond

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

func (f fault) stopsANode() bool { return f == kill || f == freeze || f == cut }

// layout is where nodes and clients are.
type layout int

const (
	even    layout = iota // the nodes are equally far apart, and all have clients
	oneNode               // all clients are at one node, which leads if any does
	distant               // the last of distantNodes is far away, and has no clients
)

// distantNodes is the same for all systems, so that they have the same sites and clients. Each needs the three near ones.
const distantNodes = 4

// row is a load, a network and a fault.
type row struct {
	title  string
	rate   int     // values/s; 0 is the closed loop
	size   int     // of a value, in bytes
	loss   float64 // share of the packets between nodes
	fault  fault
	layout layout

	warmUp, length, period, patience time.Duration
	delay                            time.Duration // between nodes, one way
}

// newRow returns the row for a text like 100/32kB/0.1%. It takes its times from given, where a warm-up or period of 0 is the usual one.
func newRow(text string, given row) (row, error) {
	parts := strings.Split(text, "/")
	r, name := given, parts[0]
	r.rate, r.size, r.period = usualRate, usualSize, cmp.Or(r.period, usualPeriod(name, r.delay))
	switch name {
	case "clients":
		r.title, r.rate = thousands(clients)+" clients", 0
	case "kill":
		r.title, r.fault = "a node is killed", kill
	case "freeze":
		r.title, r.fault = fmt.Sprintf("a freeze moves every %g s", r.period.Seconds()), freeze
	case "cut":
		r.title, r.fault = fmt.Sprintf("a cut moves every %g s", r.period.Seconds()), cut
	case "tripled":
		r.title, r.fault = "the delay triples", slowdown
	case "one":
		r.title, r.layout = "all clients at one node", oneNode
	case "distant":
		r.title = fmt.Sprintf("three nodes %d ms apart, one %d ms away", nearDelay.Milliseconds(), farDelay.Milliseconds())
		r.layout, r.delay = distant, nearDelay
	default:
		var err error
		if r.rate, err = strconv.Atoi(name); err != nil || r.rate < 1 || r.rate > maxRate {
			return r, fmt.Errorf("unknown row %q: there are clients, kill, freeze, cut, tripled, one, distant, and rates from 1 to %d", name, maxRate)
		}
		r.title = thousands(r.rate) + " values/s"
	}
	for _, part := range parts[1:] {
		if err := r.set(part); err != nil {
			return r, fmt.Errorf("row %q: %w", text, err)
		}
	}
	if r.size%1000 == 0 {
		r.title += fmt.Sprintf(", %s kB each", thousands(r.size/1000))
	} else if r.size != usualSize {
		r.title += fmt.Sprintf(", %s B each", thousands(r.size))
	}
	if r.loss > 0 {
		r.title += fmt.Sprintf(", %.4g%% loss", 100*r.loss)
	}
	if r.loss > 0 || r.layout == distant {
		r.warmUp = cmp.Or(r.warmUp, longWarmUp)
	}
	r.warmUp = cmp.Or(r.warmUp, usualWarmUp)
	if !r.fault.stopsANode() {
		r.patience = calmPatience
	}
	switch {
	case given.delay == 0 && (r.fault == cut || r.fault == slowdown || r.layout == distant || r.loss > 0):
		return r, fmt.Errorf("row %s needs -delay", text)
	case float64(r.rate)*float64(r.size)*(r.warmUp+r.length).Seconds() > maxBytes:
		return r, fmt.Errorf("row %s would submit over %d GB in a run", text, maxBytes/1_000_000_000)
	}
	return r, nil
}

// set reads a size like 250B or 32kB, or a loss like 0.1%.
func (r *row) set(text string) error {
	if number, ok := strings.CutSuffix(text, "%"); ok {
		if percent, err := strconv.ParseFloat(number, 64); err == nil && percent >= 0 && percent < 100 {
			r.loss = percent / 100
			return nil
		}
	} else if number, ok := strings.CutSuffix(text, "B"); ok {
		unit := 1
		if number, ok = strings.CutSuffix(number, "k"); ok {
			unit = 1000
		}
		if n, err := strconv.Atoi(number); err == nil && n >= 1 && n <= maxSize/unit {
			r.size = n * unit
			return nil
		}
	}
	return fmt.Errorf("%q is neither a size from 1B to %dkB nor a loss below 100%%", text, maxSize/1000)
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
		l.reset(c, r)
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
	client, err := r.client(ctx, api, s.nodes)
	if err != nil {
		return got, err
	}
	if late.Stop(); l != nil {
		l.loss.Store(&r.loss)
	}

	began := time.Now().Add(r.warmUp)
	running, stop := context.WithDeadline(ctx, began.Add(r.length+grace))
	var faults []time.Duration
	var disturber sync.WaitGroup
	disturber.Go(func() {
		var err error
		if faults, err = r.disturb(running, c, api, began); err != nil {
			fail(err)
		}
	})
	samples := r.load(running, client, began)
	stop()
	disturber.Wait()
	if r.fault != none && len(faults) == 0 {
		return got, errors.New("the fault never struck: no node said that it leads")
	}
	got = summarize(samples, r.length)
	got.faults = faults
	return got, nil
}

// client returns the client for the row's layout, and puts a leader where it does best.
func (r row) client(ctx context.Context, api service, nodes int) (*client, error) {
	if r.layout == even {
		return newClient(api, nodes, r.patience), nil
	}
	if l, ok := api.(led); ok {
		for !l.leads(ctx, 0) {
			if leader, ok := victim(ctx, api, nodes, -1); ok {
				_ = l.handOver(ctx, leader, 0) // the loop sees whether it worked
			}
			if !sleep(ctx, poll) {
				return nil, ctx.Err()
			}
		}
	}
	if r.layout == oneNode {
		return newClient(api, 1, r.patience), nil
	}
	return newClient(api, nodes-1, r.patience), nil
}

// takes reports whether a node commits a value.
func takes(ctx context.Context, api service, node int) bool {
	ctx, cancel := context.WithTimeout(ctx, calmPatience)
	defer cancel()
	return api.put(ctx, node, newValue(usualSize)) == nil
}

// load submits values from the warm-up before began until the row's length after it, and waits for their receipts.
func (r row) load(ctx context.Context, c *client, began time.Time) (samples []sample) {
	var mu sync.Mutex
	submit := func(due time.Duration) {
		answered := c.submit(ctx, newValue(r.size))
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
	for i := range r.rate * int((r.warmUp+r.length)/time.Second) {
		due := time.Duration(i)*time.Second/time.Duration(r.rate) - r.warmUp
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
		next, ok := victim(ctx, api, c.size, frozen)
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
