package app

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"abad/api"
	"abad/bft"
	"abad/client"
	"abad/internal/base/pace"
)

// stateTopic returns the topic whose value is the hash of the state after a block. If the log
// is reopened, its new blocks have the heights of those that it has dropped, and another era.
func stateTopic(era, block uint64) string { return fmt.Sprint(stateTopics, era, "/", block) }

// attest has the node say what the application says, and the hash of the state.
func (h *Host) attest(ctx context.Context) error {
	for {
		moved := h.moved.Next()
		list, err := h.machine.statements()
		if err != nil {
			return err
		}
		for _, s := range list {
			err := h.say(ctx, h.topic(s.topic), s.value)
			if ctx.Err() != nil {
				return err
			}
			if err != nil && !strings.HasPrefix(s.topic, stateTopics) { // nothing will change it; states are compared, too
				h.options.Log.Error("the node does not attest the application's statement", "topic", h.topic(s.topic), "err", err, "hint", client.Hint(err))
			}
			h.machine.markSaid()
		}
		if len(list) > 0 {
			continue
		}
		select {
		case <-moved:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// say has the node attest a value, and waits for the node if it is away.
func (h *Host) say(ctx context.Context, topic string, value []byte) error {
	return h.inOwnLog(ctx, func() error {
		_, err := h.node.Attest(ctx, topic, value)
		return err
	})
}

// wakeLate is how long after its time a wake-up waits for a block of others.
const wakeLate = 200 * time.Millisecond

// lateFrom returns how long it is until a wake-up is late. The result is the longest duration if due
// is later than a duration can say.
func lateFrom(now, due time.Time) time.Duration { return due.Add(wakeLate).Sub(now) }

// latest is when the last block was made, and when this host got it.
type latest struct{ made, got time.Time }

// rouse puts a value into the log when a wake-up is due and there is no block that would
// bring it. The value means nothing by itself. All hosts that are as far submit the same one.
func (h *Host) rouse(ctx context.Context) error {
	var early time.Time // the wake-up that this host wanted too early: its clock is ahead of the log's time
	for {
		moved := h.moved.Next()
		due, any := h.machine.nextWake()
		var late <-chan time.Time
		if last := h.latest.Load(); any && due.Equal(early) {
			late = time.After(lateFrom(last.made.Add(time.Since(last.got)), due))
		} else if any {
			late = time.After(lateFrom(h.now(), due))
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-moved:
			continue
		case <-late:
		}
		height := h.machine.Height()
		value := fmt.Appendf(nil, "abad/wake/v1\n%s\n%d after block %d", h.options.Name, due.Unix(), height)
		submit, cancel := context.WithTimeout(ctx, time.Second)
		if _, err := h.submitAfter(submit, value, height); err != nil {
			h.options.Log.Debug("no wake-up", "err", err)
		}
		select {
		case <-moved:
		case <-submit.Done():
		}
		cancel()
		if h.machine.Height() > height {
			early = due // unless it was carried out
		}
	}
}

// ErrDiffers means that this host has diverged: f+1 nodes attest a different state.
var ErrDiffers = errors.New("the cluster has another state")

// Difference reports that hosts have diverged, and that no state is attested by enough nodes.
type Difference struct {
	Block uint64   `json:"block"` // the last one after which states were compared
	Nodes []bft.ID `json:"nodes"` // those that attest another state than this host has; its own can be among them
}

// compared is what became of comparing this host's state with those of others.
type compared struct {
	mu     sync.Mutex
	proof  *api.Attestation // the last state that the cluster attests
	block  uint64           // of proof
	differ *Difference      // nil: nothing is known against this state
}

func (c *compared) get() (*api.Attestation, *Difference) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.proof, c.differ
}

func (c *compared) same(block uint64, a api.Attestation) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if block >= c.block {
		c.proof, c.block, c.differ = &a, block, nil
	}
}

// setDifference takes in a difference, or that there is none any more, and reports whether that is news.
func (c *compared) setDifference(d *Difference) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	before := c.differ
	c.differ = d
	return d != nil && (before == nil || !slices.Equal(before.Nodes, d.Nodes))
}

const (
	// compareFor is how long to wait for a certificate before looking at a newer state.
	compareFor = 30 * time.Second
	// restAfter is how long no block comes before the log counts as resting. A busy one rests less.
	restAfter = 100 * time.Millisecond
	// Others are asked for the last state after pauses that grow from the first to the last of these,
	// until f+1 of them have it.
	firstComparePause = 50 * time.Millisecond
	lastComparePause  = 2 * time.Second
)

// compare compares every 64th state with what the cluster attests.
func (h *Host) compare(ctx context.Context) error {
	var last uint64
	for {
		moved := h.moved.Next()
		if at := h.machine.written().Points[0]; at.Block > last {
			if err := h.compareAt(ctx, at.Era, at.Block); err != nil {
				return err
			}
			last = at.Block
			continue
		}
		select {
		case <-moved:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (h *Host) compareAt(ctx context.Context, era, block uint64) error {
	hash, ok := h.machine.Hash(block)
	wait, cancel := context.WithTimeout(ctx, compareFor)
	defer cancel()
	a, err := h.node.WaitAttestation(wait, h.topic(stateTopic(era, block)))
	if err != nil || !ok {
		return ctx.Err() // too few hosts are as far; the next state will do
	}
	return h.attested(block, a, hash)
}

// attested takes in which state the cluster attests.
func (h *Host) attested(block uint64, a api.Attestation, hash bft.Hash) error {
	if string(a.Value) == hash.String() {
		h.compared.same(block, a)
		return nil
	}
	err := fmt.Errorf("%w after block %d: %.8s, but this host has %s: run the same version of the application on all hosts, remove %s, and restart this one",
		ErrDiffers, block, a.Value, hash.Short(), h.options.Dir)
	if h.options.Inspect {
		h.options.Log.Error("this host keeps running so that it can be inspected", "err", err)
		return nil
	}
	return err
}

// compareLast attests and compares the last state whenever the log rests. So hosts that differ say so
// after the first command, and not after 64 blocks. It does so even if the state has not changed:
// the last block is the only one at which all hosts are sure to meet.
func (h *Host) compareLast(ctx context.Context) error {
	for {
		moved := h.moved.Next()
		select {
		case <-moved:
			continue
		case <-time.After(restAfter):
		case <-ctx.Done():
			return ctx.Err()
		}
		at := h.machine.written()
		if hash, ok := h.machine.Hash(at.Last); ok {
			if err := h.compareUntil(ctx, moved, at, hash); err != nil {
				return err
			}
		}
		select {
		case <-moved:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// compareUntil asks for the state after the last block until the cluster attests one, or moved is
// closed.
func (h *Host) compareUntil(ctx context.Context, moved <-chan struct{}, at progress, hash bft.Hash) error {
	topic := h.topic(stateTopic(at.Era, at.Last))
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		select {
		case <-moved:
			cancel()
		case <-ctx.Done():
		}
	}()
	// The node refuses if it has attested another state before. The answers below have that one, too.
	_ = h.say(ctx, topic, []byte(hash.String()))
	pause := pace.Backoff{Min: firstComparePause, Max: lastComparePause}
	for {
		a, err := h.node.Attestation(ctx, topic)
		if err == nil && a.State == "attested" {
			return h.attested(at.Last, a, hash)
		}
		if err == nil {
			h.hear(at.Last, a, hash)
		}
		if pause.Wait(ctx) != nil {
			return nil
		}
	}
}

// hear takes in what nodes say of a state that too few attest.
func (h *Host) hear(block uint64, a api.Attestation, hash bft.Hash) {
	d := Difference{Block: block}
	agree := false
	for _, other := range a.Others {
		if string(other.Value) == hash.String() {
			agree = true
		} else {
			d.Nodes = append(d.Nodes, other.Node)
		}
	}
	if a.Said != nil && string(a.Said) != hash.String() && !agree { // it has run with other rules, or lost its state
		d.Nodes = append(d.Nodes, h.self)
	}
	switch {
	case d.Nodes != nil:
		if h.compared.setDifference(&d) {
			h.options.Log.Error("other hosts have another state, and too few attest either to tell which is correct", "block", block, "nodes", d.Nodes, "hint", differHint)
		}
	case agree:
		h.compared.setDifference(nil)
	}
}

const differHint = "run the same version of the application on all hosts, remove the state of those that are wrong, and restart them"
