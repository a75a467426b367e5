package main

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"sync"
	"time"
)

type value struct{ id, text string }

func newValue(size int) value {
	random := make([]byte, (size+1)/2)
	_, _ = rand.Read(random)
	return value{id: rand.Text(), text: hex.EncodeToString(random)[:size]}
}

// client is the same for all systems. It is not told of faults: it knows only which nodes answer.
type client struct {
	service  service
	patience time.Duration

	mu    sync.Mutex
	turn  int
	nodes []health
}

type health struct {
	// deadline is when the node counts as silent, unless it gives a receipt first. It is zero if none is owed.
	deadline time.Time
	asked    time.Time
}

func (h health) silent(now time.Time) bool { return !h.deadline.IsZero() && !now.Before(h.deadline) }

func newClient(s service, nodes int, patience time.Duration) *client {
	return &client{service: s, patience: patience, nodes: make([]health, nodes)}
}

// submit reports whether the value got a receipt before ctx ended. Without one it asks another node too, after waits
// that double, or after a tenth of the wait if a node refuses. Earlier requests stay open, and the first receipt counts.
func (c *client) submit(ctx context.Context, v value) bool {
	answers, over := make(chan error), make(chan struct{})
	defer close(over)
	ask := func(node int) {
		err := c.service.put(ctx, node, v)
		c.heard(node, err)
		select {
		case answers <- err:
		case <-over:
		}
	}
	timer := time.NewTimer(c.patience)
	defer timer.Stop()
	for node, wait := -1, c.patience; ; wait *= 2 {
		var probe int
		if node, probe = c.choose(node); probe >= 0 {
			go func() { c.heard(probe, c.service.put(ctx, probe, v)) }()
		}
		go ask(node)
		timer.Reset(wait)
		for again := false; !again; {
			select {
			case err := <-answers:
				if err == nil {
					return true
				}
				timer.Reset(wait / 10)
			case <-timer.C:
				again = true
			case <-ctx.Done():
				return false
			}
		}
	}
}

// choose returns the next node in turn that is neither last nor silent; if all others are silent, the next of them. A lone node is asked again.
// probe, unless it is -1, is a silent node that is due for a copy, so that it can show that it is back.
func (c *client) choose(last int) (node, probe int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	node, probe = -1, -1
	for i := range c.nodes {
		next := (c.turn + i) % len(c.nodes)
		if (next != last || len(c.nodes) == 1) && (node < 0 || c.nodes[node].silent(now) && !c.nodes[next].silent(now)) {
			node = next
		}
	}
	c.turn = node + 1
	h := &c.nodes[node]
	if h.asked = now; h.deadline.IsZero() {
		h.deadline = now.Add(c.patience)
	}
	for i, h := range c.nodes {
		if h.silent(now) && now.Sub(h.asked) >= c.patience {
			c.nodes[i].asked = now
			return node, i
		}
	}
	return node, -1
}

func (c *client) heard(node int, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.nodes[node].deadline = (time.Time{}); err != nil {
		c.nodes[node].deadline = time.Now()
	}
}

// sleep reports whether the time passed before ctx ended.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return ctx.Err() == nil
	case <-ctx.Done():
		return false
	}
}
