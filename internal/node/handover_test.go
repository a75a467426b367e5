package node

import (
	"context"
	"errors"
	"testing"
	"time"

	"abad/aba"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/retry"
	"abad/internal/log/logstore"
	"abad/internal/node/outcomes"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/handover"
	"abad/internal/protocol/outcome"
	"abad/internal/testing/tier"
	"abad/store"
)

// change changes the store of a stopped node.
func (c *cluster) change(i int, change func(*store.Store) error) {
	c.t.Helper()
	s, err := store.Open(c.confs[i].Dir, store.Options{Identity: c.confs[i].identity(c.confs[i].Self), Log: c.confs[i].Log})
	if err != nil {
		c.t.Fatal(err)
	}
	if err := errors.Join(change(s), s.Close()); err != nil {
		c.t.Fatal(err)
	}
}

// giveVotes gives a stopped node the journal of an open decision: its own vote, and the same vote of these peers.
func (c *cluster) giveVotes(i int, name string, vote bool, peers ...bft.ID) {
	c.t.Helper()
	journal := []decision.Entry{{Name: name, Vote: aba.Of(vote), From: bft.ID(i)}}
	for _, from := range peers {
		journal = append(journal, decision.Entry{Name: name, From: from, Msg: aba.Msg{Kind: aba.BVal, Values: aba.Of(vote), First: true}})
	}
	c.giveJournal(i, journal...)
}

func (c *cluster) giveJournal(i int, journal ...decision.Entry) {
	c.t.Helper()
	var records []store.Record
	for _, e := range journal {
		records = append(records, store.Record{Epoch: outcomes.FirstJournal, Data: e.Encode()})
	}
	c.change(i, func(s *store.Store) error { return s.Commit(nil, records) })
}

// underRules1 returns a stopped cluster that has run under rules 1. before is what it has done.
func underRules1(t *testing.T, nodes int, before func(*cluster)) *cluster {
	return newCluster(t, nodes).runUnderRules1(before)
}

func (c *cluster) runUnderRules1(before func(*cluster)) *cluster {
	c.setRules(1)
	c.startAll()
	c.submitAll(0, 1, 0)
	c.quiet()
	if before != nil {
		before(c)
	}
	c.killAll()
	for i := range c.confs {
		c.confs[i].hooks.awaitLinks = time.Nanosecond
	}
	return c
}

// enterRules2 moves a stopped cluster to rules 2, and starts these nodes.
func (c *cluster) enterRules2(nodes ...int) {
	c.t.Helper()
	c.renew()
	c.setRules(2)
	c.startLinked(nodes...)
}

func (c *cluster) startLinked(nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		c.start(i)
	}
	for _, i := range nodes {
		for _, peer := range nodes {
			if peer != i {
				if err := c.nodes[i].peers.AwaitLink(within(c.t), bft.ID(peer)); err != nil {
					c.t.Fatal(err)
				}
			}
		}
	}
}

// Only node 0 has decided yes under rules 1, and is slow. Node 1 has backed it, node 2 has not heard of it, and the faulty
// node 3 acts as if it had not. Nodes 1 to 3 would be enough for no.
func TestAnOutcomeOfOneNodeHolds(t *testing.T) {
	tier.Slow(t)
	c := underRules1(t, 4, func(c *cluster) {
		c.vote("x", true, 0, 1, 3)
		c.outcome(within(t), "x", 0, 1, 2, 3)
	})
	for i := 1; i < 4; i++ {
		c.forgetOutcome(i, "x", false)
	}
	c.giveVotes(1, "x", true, 0, 3)
	c.enterRules2(1, 2, 3)
	c.vote("x", false, 2, 3)
	c.inDoubt(1, true, "member 0")
	c.start(0)
	if !c.outcome(within(t), "x", 1, 2, 3).Value {
		t.Error("the outcome was yes, and is no")
	}
}

// All have voted yes, and only node 0 has heard the others. It has decided on that alone, and is slow.
func TestAUnanimousVoteIsRepeated(t *testing.T) {
	c := underRules1(t, 4, nil)
	for i := 1; i < 4; i++ {
		c.giveVotes(i, "x", true)
	}
	c.enterRules2(1, 2, 3)
	for i := 1; i < 4; i++ {
		c.hasVoted(i, true)
	}
	c.vote("x", true, 1, 2, 3)
	if !c.outcome(within(t), "x", 1, 2, 3).Value {
		t.Error("the outcome may have been yes, and is no")
	}
}

// inDoubt checks that a node refuses its operator's vote on x, and which members it waits for.
func (c *cluster) inDoubt(i int, vote bool, awaited string) {
	c.t.Helper()
	err := c.nodes[i].Outcomes.Vote(within(c.t), "x", vote)
	if doubt, _ := errors.AsType[outcomes.DoubtError](err); !errors.Is(err, outcomes.ErrInDoubt) || doubt.Awaits() != awaited {
		c.t.Errorf("the vote of node %d: %v, want it to wait for %s", i, err, awaited)
	}
}

// hasVoted checks that a node refuses to change its earlier vote on x.
func (c *cluster) hasVoted(i int, earlier bool) {
	c.t.Helper()
	if err := c.nodes[i].Outcomes.Vote(within(c.t), "x", !earlier); !errors.Is(err, handover.VotedError{Earlier: earlier}) {
		c.t.Errorf("node %d has voted %v, and now the other way: %v", i, earlier, err)
	}
}

func TestDoubts(t *testing.T) {
	tier.Slow(t)
	t.Run("nobody else has backed it", func(t *testing.T) {
		c := underRules1(t, 4, nil)
		c.giveVotes(1, "x", true, 0, 3)
		c.enterRules2(0, 1, 2, 3)
		c.vote("x", true, 1, 2, 3)
		c.outcome(within(t), "x", 0, 1, 2, 3)
	})
	t.Run("it was ruled out before a restart, and a member is gone since", func(t *testing.T) {
		c := underRules1(t, 4, nil)
		c.giveVotes(1, "x", true, 0, 3) // node 3 has been replaced, and knows nothing of it
		c.enterRules2(0, 1, 2, 3)
		eventually(t, "the verdict", func() bool {
			var known handover.Verdict
			_, err := logstore.ReadMeta(c.nodes[1].store, "verdict/2/x", &known)
			return err == nil && known.RuledOut.Has(true)
		})
		c.kill(0)
		c.kill(1)
		c.start(1)
		c.vote("x", true, 1, 2, 3)
		c.outcome(within(t), "x", 1, 2, 3)
	})
	t.Run("an earlier release has kept the locks, and a slow node may have decided either value", func(t *testing.T) {
		c := underRules1(t, 4, nil)
		for i := 1; i < 4; i++ {
			c.change(i, func(s *store.Store) error { return s.SetMeta("backed/x", codec.Marshal(i == 2)) })
		}
		c.enterRules2(1, 2, 3)
		for i := 1; i < 4; i++ {
			c.inDoubt(i, i == 2, "member 0")
		}
		c.start(0)
		if c.outcome(within(t), "x", 0, 1, 2, 3).Value {
			t.Error("only no can have been decided, and the outcome is yes")
		}
	})
	t.Run("one lock, and a faulty member is silent", func(t *testing.T) {
		c := underRules1(t, 4, nil)
		c.giveVotes(0, "x", true, 1, 3)
		c.giveVotes(1, "x", true)
		c.enterRules2(0, 1, 2)
		c.vote("x", false, 2)
		c.inDoubt(0, true, "member 3")
		c.vote("x", true, 1, 0)
		if !c.outcome(within(t), "x", 0, 1, 2).Value {
			t.Error("node 3 may have decided yes, and the outcome is no")
		}
	})
	t.Run("the peers are of release 9eec08bf", func(t *testing.T) {
		c := underRules1(t, 4, nil)
		c.giveVotes(1, "x", true, 0, 3)
		for _, i := range []int{0, 2, 3} {
			c.confs[i].hooks.answer = func(_ context.Context, kind byte, answer func() ([]byte, error)) ([]byte, error) {
				if kind == wire.AskClaim {
					return nil, peers.ErrKind
				}
				return answer()
			}
		}
		c.enterRules2(0, 1, 2, 3)
		c.vote("x", true, 1, 2, 3)
		c.outcome(within(t), "x", 0, 1, 2, 3)
		var released struct {
			Backs aba.Set `cbor:"0,keyasint,omitempty"`
			Voted bool    `cbor:"1,keyasint,omitempty"`
		}
		answer, err := c.nodes[1].answer(within(t), 0, wire.AskLocks, []byte("x"))
		if err = errors.Join(err, codec.Unmarshal(answer, &released)); err != nil || released.Backs != aba.One || !released.Voted {
			t.Errorf("that release reads %+v, %v", released, err)
		}
	})
	t.Run("fewer than n-f have voted", func(t *testing.T) {
		c := underRules1(t, 5, nil)
		c.giveVotes(0, "x", true, 1, 2)
		c.giveVotes(1, "x", true, 0, 2)
		c.giveVotes(2, "x", true, 0, 1)
		c.enterRules2(0, 1, 2, 3, 4)
		for i := range 3 {
			c.inDoubt(i, true, "members 3, 4")
		}
		c.vote("x", false, 3)
		c.vote("x", true, 0, 1)
		if !c.outcome(within(t), "x", 0, 3, 4).Value {
			t.Error("three have backed yes, and the outcome is no")
		}
	})
}

// Node 1 has voted no under rules 1, and has only passed on the yes of nodes 0 and 3. All members confirm that yes was not
// decided. Then one yes of three cannot win.
func TestAVoteIsNotTurnedAround(t *testing.T) {
	tier.Slow(t)
	for what, next := range map[string]func(*cluster){
		"an upgrade":       func(c *cluster) { c.enterRules2(0, 1, 2, 3) },
		"a forced restart": func(c *cluster) { c.reopen(); c.startLinked(0, 1, 2, 3) },
		"an upgrade and a further era": func(c *cluster) {
			c.enterRules2(0, 1, 2, 3)
			c.submitAll(1, 2, 0)
			c.quiet()
			c.killAll()
			c.enterRules2(0, 1, 2, 3)
		},
	} {
		t.Run(what, func(t *testing.T) {
			c := underRules1(t, 4, nil)
			yes := aba.Msg{Kind: aba.BVal, Values: aba.One, First: true}
			c.giveJournal(1, decision.Entry{Name: "x", Vote: aba.Zero, From: 1}, decision.Entry{Name: "x", From: 0, Msg: yes}, decision.Entry{Name: "x", From: 3, Msg: yes})
			c.giveVotes(0, "x", true)
			c.giveVotes(3, "x", true)
			next(c)
			c.hasVoted(1, false)
			c.vote("x", false, 1, 2)
			if st, err := c.nodes[1].Outcomes.Decision(within(t), "x"); err != nil || st.Vote != aba.Zero {
				t.Errorf("the operator of node 1 has voted no in both eras, and the node %v: %v", st.Vote, err)
			}
			c.vote("x", true, 0)
			if c.outcome(within(t), "x", 0, 1, 2).Value {
				t.Error("the votes were yes, no and no, and the outcome is yes")
			}
		})
	}
}

// Under rules 0 a name was taken literally. Its normal spelling is no way around the votes on it.
func TestAnOpenVoteOnAnotherSpelling(t *testing.T) {
	const literal = "cafe\u0301"
	c := underRules1(t, 4, nil)
	c.giveVotes(1, literal, true, 0, 3)
	c.giveVotes(2, literal, true)
	c.enterRules2(1, 2, 3)
	if err := c.nodes[2].Outcomes.Vote(within(t), literal, false); !errors.Is(err, decision.ErrVoted) {
		t.Errorf("node 2 changes its vote: %v", err)
	}
	if err := c.nodes[1].Outcomes.Vote(within(t), literal, true); !errors.Is(err, outcomes.ErrInDoubt) {
		t.Errorf("node 1 votes, although node 0 may have decided: %v", err)
	}
}

// Nodes 2 and 3 have voted no, and all have locked yes. Under rules 1 nothing could put yes into the log.
func TestADoubtThatOnlyAnUpgradeSettles(t *testing.T) {
	tier.Slow(t)
	c := underRules1(t, 4, nil)
	yes := aba.Msg{Kind: aba.BVal, Values: aba.One, First: true}
	c.giveVotes(0, "x", true, 1, 2)
	c.giveVotes(1, "x", true, 0, 2)
	for i := 2; i < 4; i++ {
		c.giveJournal(i, decision.Entry{Name: "x", Vote: aba.Zero, From: bft.ID(i)}, decision.Entry{Name: "x", From: 0, Msg: yes}, decision.Entry{Name: "x", From: 1, Msg: yes})
	}
	c.reopen()
	c.startLinked(0, 1, 2, 3)
	c.vote("x", true, 0, 1)
	c.inDoubt(2, false, "the upgrade to that version")
	c.submitAll(1, 2, 0)
	c.quiet()
	c.killAll()
	c.enterRules2(0, 1, 2, 3)
	if !c.outcome(within(t), "x", 0, 1, 2, 3).Value {
		t.Error("all have locked yes, and the outcome is no")
	}
}

// The vote that ends a doubt is that of a peer whose link is quiet for a moment.
func TestADoubtWaitsForAQuietPeer(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 5)
		network := c.network
		c.runUnderRules1(nil)
		c.giveVotes(0, "x", true, 1, 2)
		c.giveVotes(1, "x", true, 0, 2)
		c.giveVotes(2, "x", true, 0, 1)
		c.enterRules2(0, 1, 2, 3, 4)
		c.vote("x", false, 3)
		network.Set(3, frozen)
		defer time.AfterFunc(retry.Hold/2, func() { network.Set(3, present) }).Stop()
		c.vote("x", true, 0)
	})
}

// Only node 0 has read the last proposals when rules 2 come, and is slow. Node 2 lacks even their blocks, and node 3 is new.
func TestAnAgreementOfOneNodeHolds(t *testing.T) {
	c := underRules1(t, 4, func(c *cluster) {
		c.propose("x", "here", 0, 1)
		c.quiet()
		c.kill(2)
		c.propose("x", "here", 3)
		c.agreed("x", "here", 3, 0, 1)
	})
	c.change(1, func(s *store.Store) error { return s.DropMeta("agreements") })
	c.confs[3].Dir = t.TempDir()
	c.enterRules2(2)
	gone, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := c.nodes[2].Outcomes.Propose(gone, "x", []byte("there")); err == nil || c.nodes[2].Mempool.QueuedBytes() > 0 {
		t.Errorf("node 2 proposes before it has read the old blocks: %v", err)
	}
	if height := c.nodes[2].Outcomes.Prunable(1); height > 0 {
		t.Error("node 2 may prune before that")
	}
	c.start(1)
	c.start(3)
	c.propose("x", "there", 2, 1, 3)
	c.awaitLogged(outcome.Agreement, "x", 1, 2, 3)
	c.agreed("x", "here", 3, 1, 2, 3)
}

// Under rules 1 the outcomes of agreements end with the key. Rules 2 do not bring them back.
func TestAnEndedAgreementIsNotHandedOver(t *testing.T) {
	tier.Slow(t)
	c := underRules1(t, 4, func(c *cluster) {
		c.propose("x", "here", 0, 1, 2)
		c.agreed("x", "here", 3, 0, 1, 2, 3)
	})
	c.renew()
	c.enterRules2(0, 1, 2, 3)
	c.propose("x", "there", 0, 1, 2)
	c.agreed("x", "there", 3, 0, 1, 2, 3)
}
