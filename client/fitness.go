package client

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/pace"
)

const (
	// lookWait is how long a node has for its status once another has answered, and for catching up with the others. Both
	// take milliseconds and a round trip or two.
	lookWait = 2 * time.Second
	// lookEvery is how often the client looks at a node on which it waits.
	lookEvery = 3 * time.Second
	// leastPatience is more than a round trip between continents.
	leastPatience = 400 * time.Millisecond
)

// patience returns how long to wait for one node: so long, but leaving time for others before ctx ends.
func patience(ctx context.Context, most time.Duration) time.Duration {
	if end, ok := ctx.Deadline(); ok {
		return min(most, max(time.Until(end)/4, leastPatience))
	}
	return most
}

// standing is what a node's status says about its use to a client.
type standing struct {
	cluster  bft.Hash
	era, tip uint64
	ended    bft.Ended
	provable uint64 // see [provable]
	nodes    int
	rules    bft.Rules
	maxValue int
	follower bool
	unready  string // why; "" if it is ready
}

func standingOf(s Status) standing {
	st := standing{cluster: s.Cluster, era: s.Era, tip: s.Height, nodes: s.Nodes, rules: s.Rules, maxValue: s.MaxValue, follower: s.Node < 0}
	st.ended, st.provable = s.Ended, provable(s)
	if !s.Ready {
		st.unready = short(strings.Join(s.Unready, "; "))
	}
	return st
}

func notReady(why string) error {
	return &Error{Status: http.StatusServiceUnavailable, Code: api.CodeNotReady, Message: why, Hint: "list more nodes of the cluster, or retry later"}
}

func readOnly() error {
	return &Error{Status: http.StatusForbidden, Code: api.CodeReadOnly, Message: "it is a read-only follower", Hint: "send this to a node"}
}

var errUnconfirmed = notReady("no other node answers, and it cannot confirm that it is up to date")

func isUnready(err error) bool { return codeOf(err) == api.CodeNotReady }

func isBehind(err error) bool {
	refused, ok := errors.AsType[*Error](err)
	return ok && refused.kind == behind
}

// vet returns why a node is not fit for a job, by statuses that came since a mark. A fit one that needs to be up to date has
// all blocks that the others had then.
func (c *Client) vet(ctx context.Context, node int, since uint64, needs need) error {
	if len(c.each) == 1 && (c.notices.to == nil || needs != latest) {
		return nil // there is no choice, and nobody to warn
	}
	heard := c.census(ctx, node, since)
	err := c.fit(ctx, heard, node, needs)
	if needs == lasting || needs == writing || err != nil && !isUnready(err) {
		return err
	}
	own := heard[node]
	var ahead []uint64
	level := 0    // nodes that have no more than this one
	vouching := 0 // those of them that have not merely copied it, and are ready
	for _, r := range heard {
		switch {
		case r.err != nil || r.cluster != own.cluster || r.era < own.era:
		case r.tip > own.tip:
			ahead = append(ahead, r.tip)
		default:
			if level++; r.unready == "" && (own.follower || !r.follower) {
				vouching++
			}
		}
	}
	if len(ahead) == 0 {
		if err != nil || vouching > 1 || len(c.each) == 1 {
			return err
		}
		// No other node answers, and this one may not know yet that it is cut off.
		if _, err := c.caughtUp(ctx, node, 0); err != nil {
			return errUnconfirmed
		}
		return nil
	}
	slices.Sort(ahead)
	claim := ahead[len(ahead)-1]
	lag := &Error{
		Status: http.StatusServiceUnavailable, Code: api.CodeNotFresh, kind: behind,
		Message: fmt.Sprintf("it is behind: it has block %d, and another node has %d", own.tip, claim), Hint: "abad status shows why",
	}
	if err != nil {
		return lag
	}
	// A faulty node must not draw readers to itself by boasting. So a node stays if the cluster confirms its height, unless f+1 have more.
	liars := min(max(own.faulty, 0), c.nodes.liars())
	target := claim
	if len(ahead) <= liars && level > liars {
		target = own.tip
	}
	height, err := c.caughtUp(ctx, node, target)
	if err != nil || len(ahead) > liars && height < ahead[len(ahead)-1-liars] {
		return lag
	}
	if height < claim && level <= liars && len(ahead) == 1 {
		c.notify(Notice{URL: c.nodes.urls[node], Err: fmt.Errorf("its log ends at block %d, and another node claims %d: one of them is faulty", height, claim), Stale: true})
	}
	return nil
}

// caughtUp returns the height of a node once that is up to date. One of an older release cannot tell, and has to reach the target.
func (c *Client) caughtUp(ctx context.Context, node int, target uint64) (uint64, error) {
	ctx, cancel := context.WithTimeout(ctx, patience(ctx, lookWait))
	defer cancel()
	r, err := c.each[node].status(ctx, freshQuery)
	if olderNode(err) {
		for err = nil; err == nil && r.tip < target; {
			if err = pace.Sleep(ctx, minPause); err == nil {
				r, err = c.each[node].status(ctx, "")
			}
		}
	}
	if err == nil {
		c.reports.keep(node, r)
	}
	return r.tip, err
}

// fit is vet without the comparison of heights.
func (c *Client) fit(ctx context.Context, heard []report, node int, needs need) error {
	own := heard[node]
	switch {
	case own.err != nil:
		return own.err
	case own.nodes == 0:
		return c.each[node].protocol("its status is not a valid node status")
	}
	if err := c.belongs(ctx, heard, node); err != nil {
		return err
	}
	switch {
	case needs == writing && own.follower:
		return readOnly()
	case own.unready != "":
		return notReady("it is not ready: " + own.unready)
	}
	return nil
}

// belongs refuses a node of another cluster. The client's is the one with its key, or else that of most addresses. Of two that
// have as many it is the one that it has used. Otherwise it cannot know, and uses neither.
func (c *Client) belongs(ctx context.Context, heard []report, node int) error {
	own, rival, votes := heard[node].cluster, bft.Hash{}, map[bft.Hash]int{}
	for _, r := range heard {
		if r.err == nil && !r.cluster.IsZero() {
			if votes[r.cluster]++; r.cluster != own && votes[r.cluster] > votes[rival] {
				rival = r.cluster
			}
		}
	}
	used := c.reports.cluster.Load()
	ours := votes[own] > votes[rival]
	switch {
	case own.IsZero(), used != nil && *used == own && votes[own] >= votes[rival]:
		return nil
	case c.trusted() != nil && !rival.IsZero():
		ours = c.each[node].askKey(withStall(ctx, patience(ctx, lookWait)), c.trusted(), 0).err == nil
	case used != nil && *used != own && votes[own] <= len(heard)/2: // that the others are down does not make it ours
		ours, rival = false, *used
	}
	if ours {
		c.reports.cluster.Store(&own)
		return nil
	}
	return &Error{
		Status: http.StatusPreconditionFailed, Code: api.CodeOtherCluster,
		Message: fmt.Sprintf("the addresses belong to different clusters: %s is in %s, and others are in %s", c.nodes.urls[node], own.Short(), rival.Short()),
		Hint:    "list only nodes of your cluster; abad status shows the cluster of an address",
	}
}

// anyNode makes a census wait for no node in particular.
const anyNode = -1

// census returns the status of each node since a mark, as far as that is needed to judge one of them.
func (c *Client) census(ctx context.Context, node int, since uint64) []report {
	wait := patience(ctx, lookWait)
	for {
		changed := c.reports.changed.Next()
		heard, open, left := c.gather(since, wait)
		good, alike := 0, map[bft.Hash]int{}
		for _, r := range heard {
			if r.err == nil {
				good++
				alike[r.cluster]++
			}
		}
		backed := func(r report) bool { return r.err == nil && alike[r.cluster] >= quorumOf(c.nodes.urls).Wait() }
		switch {
		case open == 0,
			node == anyNode && slices.ContainsFunc(heard, backed),
			node != anyNode && heard[node].serial > since && (heard[node].err != nil || backed(heard[node])),
			left <= 0 && (good > 0 || len(heard) == 1):
			return heard
		case left <= 0:
			left = turnWait // after which each request has ended
		}
		select {
		case <-changed:
		case <-time.After(left):
		case <-ctx.Done():
			return heard
		}
	}
}

// gather asks the nodes that have no report since a mark. It returns their number, and how long the last of them has left.
func (c *Client) gather(since uint64, wait time.Duration) (heard []report, open int, left time.Duration) {
	r, now := &c.reports, time.Now()
	r.mu.Lock()
	defer r.mu.Unlock()
	for i := range r.nodes {
		node := &r.nodes[i]
		if node.serial > since {
			heard = append(heard, node.report)
			continue
		}
		if node.cancel == nil {
			c.askReport(i, now)
		}
		if open++; !node.hung {
			left = max(left, wait-now.Sub(node.asked))
		}
		heard = append(heard, report{err: c.each[i].unreachable(stalled(wait))})
	}
	return heard, open, left
}

// watch returns a context for a wait at a node. It ends when that node hangs or falls out while another is fit, or the
// job is stuck.
func (c *Client) watch(ctx context.Context, node int, j job) (_ context.Context, stop func()) {
	every := lookEvery
	if len(c.each) > 1 {
		every = patience(ctx, lookEvery)
	} else if c.notices.to == nil {
		return ctx, func() {}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	ended := make(chan struct{})
	timer := time.AfterFunc(every, func() { // most waits are over by then, and need no goroutine
		defer close(ended)
		for ctx.Err() == nil {
			if err := c.look(ctx, node, j); err != nil {
				cancel(abandoned{plainly(c.nodes.urls[node], err)})
			}
			_ = pace.Sleep(ctx, every)
		}
	})
	return ctx, func() {
		if cancel(nil); !timer.Stop() {
			<-ended
		}
	}
}

// abandoned is why the client has ended a wait. It hides the cause from [errors.As], which is not that of the request.
type abandoned struct{ text string }

func (a abandoned) Error() string { return a.text }

func (abandoned) Is(target error) bool { return target == ErrUnreachable }

// look returns why a wait at a node should end.
func (c *Client) look(ctx context.Context, node int, j job) error {
	since, needs := c.reports.mark(), j.need
	if len(c.each) == 1 {
		needs = latest
	}
	err := c.vet(ctx, node, since, needs)
	switch {
	case ctx.Err() != nil:
		return nil
	case !errors.Is(err, ErrUnreachable) && !isUnready(err) && !isBehind(err): // other refusals show in the request itself
		if j.stuck != nil {
			return j.stuck(ctx, c.each[node])
		}
		return nil
	}
	for other := range c.each {
		if other != node && (j.skip == nil || !j.skip(c.each[other])) && c.vet(ctx, other, since, needs) == nil {
			return err
		}
	}
	if ctx.Err() == nil {
		c.notify(Notice{URL: c.nodes.urls[node], Err: err, Waiting: true})
	}
	return nil
}
