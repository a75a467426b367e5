package node

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"abad/api"
	"abad/bft"
	"abad/internal/log/topics"
	"abad/internal/testing/tier"
)

// These tests belong to WAITS.md.

// besideSilentNodes runs a test twice. The function that it gets starts the first n-f nodes and returns them. The others are
// dead, or linked without answering any request.
func besideSilentNodes(t *testing.T, test func(t *testing.T, start func(*cluster) []int)) {
	tier.Slow(t)
	for _, how := range []string{"dead", "mute"} {
		start := func(c *cluster) (correct []int) {
			quorum, _ := bft.NewQuorum(len(c.confs))
			for i := range c.confs {
				if i < quorum.Wait() {
					correct = append(correct, i)
				} else if how == "dead" {
					continue
				} else {
					c.confs[i].hooks.answer = func(ctx context.Context, _ byte, _ func() ([]byte, error)) ([]byte, error) {
						<-ctx.Done()
						return nil, ctx.Err()
					}
				}
				c.start(i)
			}
			return correct
		}
		t.Run(how, func(t *testing.T) {
			inBubble(t, func(t *testing.T) { test(t, start) })
		})
	}
}

func (c *cluster) endEraAmong(nodes []int) {
	c.t.Helper()
	for _, i := range nodes {
		if err := c.nodes[i].Succeed(within(c.t), bft.Hash{1}); err != nil {
			c.t.Fatal(err)
		}
	}
	for _, i := range nodes {
		if over, err := c.nodes[i].AwaitEnd(within(c.t)); over == nil {
			c.t.Fatal("the era does not end: ", err)
		}
	}
}

func TestOnlyASilentNodeHasTheTopics(t *testing.T) {
	besideSilentNodes(t, func(t *testing.T, start func(*cluster) []int) {
		c, h := agedTopics(t, 4)
		c.provedTopic(3, "audit")
		c.killAll()
		for _, conf := range c.confs[:3] {
			os.RemoveAll(filepath.Join(conf.Dir, "topics"))
		}
		for _, i := range start(c) {
			eventually(t, "ready for plain values", func() bool { s := c.status(i); return s.Ready && s.Topics.Trouble != "" })
		}
		c.makeBlocks(2*retained, 0)
		if _, err := c.nodes[0].Topics().Page(within(t), api.TopicQuery{Topic: "audit"}, topics.Read{}); !errors.Is(err, topics.ErrUnavailable) {
			t.Error("a read without the records: ", err)
		}
		c.kill(3)
		c.confs[3].hooks.answer = nil
		c.start(3)
		c.keepsTopics(h, 0, 1, 2)
	})
}

// No correct node has the opening of a value from before a forced restart.
func TestOnlySilentNodesCouldHaveAnOpening(t *testing.T) {
	for name, nodes := range map[string]int{"four": 4, "seven": 7} {
		t.Run(name, func(t *testing.T) {
			besideSilentNodes(t, func(t *testing.T, start func(*cluster) []int) {
				c := newCluster(t, nodes)
				c.meddle = deaf(nil)
				c.startAll()
				old := c.sealed(0)
				r := c.submit(0, old)
				c.killAll()
				next := c.newKey()
				correct := start(next)
				next.shows(next.submit(0, next.sealed(1)), api.SealedOpen, "value 1", correct...)
				n := next.nodes[0]
				if u, err := n.TryUnseal(r.Block, old); u.State != api.SealedPending || len(n.copy.Unsealer.Unopened()) != 1 {
					t.Errorf("the old value is %q, and the node lacks %v: %v", u.State, n.copy.Unsealer.Unopened(), err)
				}
				if beacon, known := n.StoredBeacon(r.Block); known && beacon == nil {
					t.Error("the node has given up a beacon that a silent one may have")
				}
				next.endEraAmong(correct)
			})
		})
	}
}
