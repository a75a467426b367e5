package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"abad/aba"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/handover"
	"abad/internal/testing/tier"
	"abad/store"
)

// prepareChange returns when these nodes may approve a membership change.
func (c *cluster) prepareChange(nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		if err := c.nodes[i].Outcomes.PrepareChange(within(c.t)); err != nil {
			c.t.Fatalf("node %d cannot approve a change: %v", i, err)
		}
	}
}

// holdsUpChanges needs simulated time.
func (c *cluster) holdsUpChanges(i int) bool {
	return errors.Is(c.nodes[i].Outcomes.PrepareChange(within(c.t)), context.DeadlineExceeded)
}

func (c *cluster) hasResult(i int, name string) bool {
	c.t.Helper()
	has, err := logstore.ReadMeta(c.nodes[i].store, "decided/"+name, new(decision.Result))
	if err != nil {
		c.t.Fatal(err)
	}
	return has
}

// missedVote returns a stopped cluster that has decided yes on x under rules 1, while node 2 was down.
func missedVote(t *testing.T) *cluster {
	return underRules1(t, 4, func(c *cluster) {
		c.kill(2)
		c.vote("x", true, 0, 1, 3)
		c.outcome(within(t), "x", 0, 1, 3)
	})
}

// answerNames makes a node answer requests for the names of its results in this way.
func (c *cluster) answerNames(i int, answer func(context.Context) ([]byte, error)) {
	c.confs[i].hooks.answer = func(ctx context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
		if kind == wire.AskResultNames {
			return answer(ctx)
		}
		return honest()
	}
}

// The upgrade replaces node 3, and node 0 is faulty and then gone. Node 1 alone could not convince the others.
func TestAMissedOutcomeOutlastsItsMembers(t *testing.T) {
	tier.Slow(t)
	endless := 0
	for name, lie := range map[string]func(context.Context) ([]byte, error){
		"silence":  func(ctx context.Context) ([]byte, error) { <-ctx.Done(); return nil, ctx.Err() },
		"refusal":  func(context.Context) ([]byte, error) { return nil, errors.New("unknown request") },
		"nonsense": func(context.Context) ([]byte, error) { return []byte{0xff}, nil },
		"no names": func(context.Context) ([]byte, error) { return codec.Marshal([]string{}), nil },
		"one name": func(context.Context) ([]byte, error) { return codec.Marshal([]string{"\n"}), nil },
		"endless names": func(context.Context) ([]byte, error) {
			endless++
			return codec.Marshal([]string{fmt.Sprintf("%09d", endless)}), nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := missedVote(t)
				c.answerNames(0, lie)
				c.startLinked(0, 1, 2, 3)
				c.prepareChange(2)
				c.killAll()
				c.confs[3].Dir = t.TempDir()
				c.enterRules2(1, 2, 3)
				if !c.outcome(within(t), "x", 3, 2, 1).Value {
					t.Error("the outcome was yes, and is no")
				}
			})
		})
	}
}

func TestCopyingOutcomesNeedsAQuorum(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := missedVote(t)
		c.answerNames(0, func(context.Context) ([]byte, error) { return codec.Marshal([]string{}), nil })
		c.startLinked(0, 1, 2)
		c.quiet()
		c.kill(1)
		if !c.holdsUpChanges(2) {
			t.Error("node 2 approves a change, and only a faulty node has answered")
		}
		c.start(3)
		if c.prepareChange(2); !c.hasResult(2, "x") {
			t.Error("node 2 lacks the outcome")
		}
	})
}

// A certificate by a retired key counts only if f+1 members have it, and one that does not verify never does. Neither holds up a change.
func TestUnprovedOutcomesAreNotCopied(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := underRules1(t, 4, func(c *cluster) {
			c.kill(2)
			for _, name := range []string{"at one", "at two"} {
				c.vote(name, true, 0, 1, 3)
				c.outcome(within(t), name, 0, 1, 3)
			}
		})
		c.forgetOutcome(1, "at one", false)
		c.change(0, func(s *store.Store) error {
			return s.SetMeta("decided/forged", codec.Marshal(decision.Result{Name: "forged", Certificate: []byte{1}, Era: 2}))
		})
		c.renew()
		c.startLinked(0, 1, 2)
		c.prepareChange(2)
		for name, want := range map[string]bool{"at one": false, "at two": true, "forged": false} {
			if c.hasResult(2, name) != want {
				t.Errorf("node 2 has copied %q: %v", name, !want)
			}
		}
	})
}

func TestPagesOfResultNames(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := underRules1(t, 1, nil)
		var want, got []string
		var records []store.Meta
		for i := range peers.MaxResultNames + 1 {
			name := fmt.Sprintf("%0*d", decision.MaxName, i)
			want = append(want, name)
			records = append(records, store.Meta{Name: "decided/" + name, Data: codec.Marshal(decision.Result{Name: name, Certificate: []byte{1}, Era: 1})})
		}
		c.change(0, func(s *store.Store) error { return s.SetMetas(records) })
		c.start(0)
		for last := ""; ; last = got[len(got)-1] {
			names, err := peers.AskResultNames.Ask(within(t), loopback(c.nodes[0]), 0, last)
			if size := len(codec.Marshal(names)); err != nil || size > peers.AskResultNames.Limit {
				t.Fatalf("a page of %d bytes: %v", size, err)
			}
			if got = append(got, names...); len(names) == 0 || len(got) > len(want) {
				break
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%d names of %d", len(got), len(want))
		}
	})
}

// Releases up to 0.4.0 accept the characters of Unicode 17 if Go 1.27 has built them. All nodes here are correct and up.
func TestANameFromNewerUnicodeHoldsUpNoChange(t *testing.T) {
	tier.Slow(t)
	for title, name := range map[string]string{"Unicode 15": "ship \U0001F680", "Unicode 16": "ship \U0001FAE9"} {
		for _, prefix := range []string{"decided/", "stance/"} {
			t.Run(title+"/"+prefix[:len(prefix)-1], func(t *testing.T) {
				inBubble(t, func(t *testing.T) {
					c := underRules1(t, 4, nil)
					var keys []*coin.Key
					for _, conf := range c.confs {
						keys = append(keys, conf.CoinKey)
					}
					data := codec.Marshal(handover.Legacy(aba.One, aba.One))
					if prefix == "decided/" {
						certificate := signWith(t, keys, coin.DecidedMessage(c.nodes[0].Cluster(), 1, name, true))
						data = codec.Marshal(decision.Result{Name: name, Value: true, Certificate: certificate, Era: 1})
					}
					for i := range c.confs {
						c.change(i, func(s *store.Store) error { return s.SetMeta(prefix+name, data) })
					}
					c.enterRules2(0, 1, 2, 3)
					if c.holdsUpChanges(0) {
						t.Error("node 0 approves no change")
					}
				})
			})
		}
	}
}

// Node 2 has joined with a new key under rules 1. Node 0 is faulty, and node 3, which the upgrade replaces, takes 2 s to answer.
func TestASlowConfirmationLosesNoOutcome(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := missedVote(t)
		c.renew()
		c.forgetOutcome(0, "x", false)
		c.confs[3].hooks.answer = func(ctx context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			if kind == wire.AskDecided || kind == wire.AskResultNames {
				if err := pace.Sleep(ctx, 2*time.Second); err != nil {
					return nil, err
				}
			}
			return honest()
		}
		c.startLinked(0, 1, 2, 3)
		if c.prepareChange(2); !c.hasResult(2, "x") {
			t.Error("node 2 approves the change without the outcome that nodes 1 and 3 have")
		}
	})
}
