package app

import (
	"context"
	"fmt"
	"strings"
	"time"

	"abad/client"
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
				h.options.Log.Error("the node does not attest what the application says", "topic", h.topic(s.topic), "err", err, "hint", client.Hint(err))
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
	return h.patiently(ctx, func() error {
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
		due, any, err := h.machine.nextWake()
		if err != nil {
			return err
		}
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
		if _, err := h.node.SubmitID(submit, valueID(value), value); err != nil {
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
