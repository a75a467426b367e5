package node

import (
	"context"
	"testing"
	"time"

	"abad/internal/node/wire"
	"abad/internal/testing/tier"
)

// Node 3 was left behind, and finds a change in its home when it starts. No peer has told it a height yet.
func TestAChangeWaitsForAStateTransferFromTheStart(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 4)
		c.withhold(wire.AskSnapshot, 0, 1, 2).Store(true)
		c.begin()
		c.outrun()
		atEach([]int{0, 1, 2}, c.kill)
		c.start(3)
		time.AfterFunc(time.Second, func() { atEach([]int{0, 1, 2}, c.start) })
		defer time.Sleep(5 * time.Second)
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		began, n := time.Now(), c.nodes[3]
		err := n.AwaitTopics(ctx)
		waited := time.Since(began)
		if time.Sleep(5 * time.Second); err == nil {
			t.Errorf("it deals after %v at block %d, and its peers begin with block %d; by now it would wait: %v", waited, n.Height(), c.nodes[0].First(), n.recoversTopics())
		}
	})
}

// The log stands still while the end of the era waits, so a node whose patience has run out does not wait there again.
func TestTheEndOfAnEraDoesNotRepeatAVainWait(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 4)
		c.withhold(wire.AskSnapshot, 0, 1, 2).Store(true)
		c.begin()
		c.outrun()
		c.start(3)
		c.makeBlocks(2, 0)
		n := c.nodes[3]
		for _, step := range []struct {
			await func(context.Context) error
			want  time.Duration
		}{{n.AwaitTopics, topicsPatience}, {n.awaitTopicsAtEnd, 0}} {
			began := time.Now()
			if err := step.await(t.Context()); err != nil || time.Since(began) != step.want {
				t.Errorf("%v after %v, want to go on after %v", err, time.Since(began), step.want)
			}
		}
	})
}
