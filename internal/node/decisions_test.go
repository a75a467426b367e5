package node

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"abad/aba"
	"abad/bft"
	"abad/coin"
	"abad/internal/node/outcomes"
	"abad/internal/protocol/decision"
	"abad/internal/testing/tier"
	"abad/store"
)

// Nodes decide by vote. A node that was down learns the result with its certificate when it is
// back.
func TestDecisions(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		ctx := within(t)
		for i, n := range c.nodes {
			if err := n.Outcomes.Vote(ctx, "alike", true); err != nil && !errors.Is(err, decision.ErrDecided) {
				t.Fatal(err)
			}
			// Three votes may decide before the fourth is cast.
			if err := n.Outcomes.Vote(ctx, "split", i < 2); err != nil && !errors.Is(err, decision.ErrDecided) {
				t.Fatal(err)
			}
		}
		split := c.outcome(ctx, "split", 0, 1, 2, 3)
		if got := c.outcome(ctx, "alike", 0, 1, 2, 3); !got.Value {
			t.Errorf("%+v", got)
		}
		if err := c.nodes[0].Outcomes.Vote(ctx, "half", true); err != nil {
			t.Fatal(err)
		}
		if err := c.nodes[0].Outcomes.Vote(ctx, "half", false); !errors.Is(err, decision.ErrVoted) {
			t.Errorf("a second vote: %v", err)
		}
		if _, err := c.nodes[0].Outcomes.Decision(ctx, "nobody's"); !errors.Is(err, decision.ErrUnknown) {
			t.Errorf("an unknown name: %v", err)
		}

		c.kill(3)
		for i := range 3 {
			if err := c.nodes[i].Outcomes.Vote(ctx, "without 3", true); err != nil {
				t.Fatal(err)
			}
		}
		c.outcome(ctx, "without 3", 0, 1, 2)
		c.start(3)
		if err := c.nodes[3].Outcomes.Vote(ctx, "without 3", false); err != nil && !errors.Is(err, decision.ErrDecided) {
			t.Fatal(err)
		}
		if got := c.outcome(ctx, "without 3", 0, 1, 2, 3); !got.Value {
			t.Error("three yes, and it is decided no")
		}
		if got := c.outcome(ctx, "split", 3); got.Value != split.Value {
			t.Errorf("after the restart the outcome is %+v, before it was %+v", got, split)
		}
	})
}

// A certified decision leaves nothing in the journal. Otherwise the next start would open it again.
func TestDecisionsLeaveNoJournal(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		ctx := within(t)
		for k := range 8 {
			name := fmt.Sprint("x", k)
			for i := range 4 {
				if err := c.nodes[i].Outcomes.Vote(ctx, name, true); err != nil && !errors.Is(err, decision.ErrDecided) {
					t.Fatal(err)
				}
			}
			c.outcome(ctx, name, 0, 1, 2, 3)
		}
		for i := range 4 {
			c.kill(i)
			c.start(i)
			for _, topic := range c.nodes[i].store.Epochs() {
				if topic >= outcomes.FirstJournal {
					t.Errorf("node %d: journal %d is left", i, topic-outcomes.FirstJournal)
				}
			}
		}
	})
}

// A node that has missed a decision learns the result when a client waits for it there, although
// the others have deleted the votes.
func TestDecisionHeardOfLater(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		for i := range 3 {
			c.start(i)
		}
		ctx := within(t)
		for i := range 3 {
			if err := c.nodes[i].Outcomes.Vote(ctx, "x", true); err != nil {
				t.Fatal(err)
			}
		}
		c.outcome(ctx, "x", 0, 1, 2)
		c.start(3)
		c.outcome(ctx, "x", 3)
		if names := c.nodes[3].driver.decider.Wanted(); len(names) > 0 {
			t.Errorf("peers are still asked for %q", names)
		}
	})
}

// outcome waits for a decision at these nodes. It checks that they agree and that the certificates
// are valid.
func (c *cluster) outcome(ctx context.Context, name string, nodes ...int) decision.Status {
	c.t.Helper()
	var first decision.Status
	for k, i := range nodes {
		n := c.nodes[i]
		st, err := n.Outcomes.WaitDecision(ctx, name)
		if err != nil {
			c.t.Fatalf("node %d, %q: %v, %+v", i, name, err, st)
		}
		// A node keeps the certificate that it has made in an earlier era.
		if err := n.keys.In(st.Era).Verify(coin.DecidedMessage(n.Cluster(), st.Era, name, st.Value), st.Certificate); err != nil {
			c.t.Errorf("node %d, %q: %v", i, name, err)
		}
		if k == 0 {
			first = st
		}
		if st.Value != first.Value {
			c.t.Errorf("node %d decides %v on %q, node %d %v", i, st.Value, name, nodes[0], first.Value)
		}
	}
	return first
}

// All nodes restart after a vote, before anything is decided. The vote is still there and cannot be
// changed.
func TestVoteSurvivesRestart(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		ctx := within(t)
		for i := range 2 {
			if err := c.nodes[i].Outcomes.Vote(ctx, "x", false); err != nil {
				t.Fatal(err)
			}
		}
		for i := range 4 {
			c.kill(i)
		}
		c.startAll()
		for i := range 2 {
			if err := c.nodes[i].Outcomes.Vote(ctx, "x", true); !errors.Is(err, decision.ErrVoted) {
				t.Errorf("node %d votes again: %v", i, err)
			}
		}
		if err := c.nodes[2].Outcomes.Vote(ctx, "x", false); err != nil {
			t.Fatal(err)
		}
		if got := c.outcome(ctx, "x", 0, 1, 2, 3); got.Value {
			t.Error("three no, and it is decided yes")
		}
		eventually(t, "no message is kept after the certificates", func() bool { return c.nodes[0].peers.Held().Messages == 0 })
		for i := range 4 {
			if err := c.nodes[i].Outcomes.PruneDecision(ctx, "x"); err != nil {
				t.Error(err)
			}
			list, total, err := c.nodes[i].Outcomes.Decisions(ctx, 0, 10)
			if err != nil || total != 0 {
				t.Errorf("after pruning: %v, %d, %v", list, total, err)
			}
		}
	})
}

func TestVoteErrors(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		for i := range 3 { // the others confirm that node 0 is new
			c.start(i)
		}
		ctx := within(t)
		if err := c.nodes[0].Outcomes.Vote(ctx, "a\x1bb", true); !errors.Is(err, decision.ErrName) {
			t.Errorf("a bad name: %v", err)
		}
		for i := range decision.MaxVotes {
			if err := c.nodes[0].Outcomes.Vote(ctx, fmt.Sprint(i), true); err != nil {
				t.Fatal(err)
			}
		}
		if err := c.nodes[0].Outcomes.Vote(ctx, "more", true); !errors.Is(err, decision.ErrTooMany) {
			t.Errorf("vote %d: %v", decision.MaxVotes+1, err)
		}
		list, total, err := c.nodes[0].Outcomes.Decisions(ctx, 60, 10)
		if err != nil || total != decision.MaxVotes || len(list) != 4 || list[0].Name != "60" {
			t.Errorf("%+v, %d, %v", list, total, err)
		}
	})
}

// A crash after the result is stored and before the journal is deleted does not open the decision
// again when the result is pruned.
func TestAPrunedDecisionStaysAway(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 1)
		c.startAll()
		if err := c.nodes[0].Outcomes.Vote(within(t), "x", true); err != nil {
			t.Fatal(err)
		}
		c.outcome(within(t), "x", 0)
		c.kill(0)
		s, err := New(c.confs[0])
		if err != nil {
			t.Fatal(err)
		}
		left := store.Record{Epoch: outcomes.FirstJournal + 7, Data: decision.Entry{Name: "x", Vote: aba.One}.Encode()}
		if err := errors.Join(s.store.Commit(nil, []store.Record{left}), s.store.Close()); err != nil {
			t.Fatal(err)
		}
		c.start(0)
		if err := c.nodes[0].Outcomes.PruneDecision(within(t), "x"); err != nil {
			t.Fatal(err)
		}
		c.kill(0)
		c.start(0)
		if st, err := c.nodes[0].Outcomes.Decision(within(t), "x"); !errors.Is(err, decision.ErrPruned) {
			t.Errorf("%+v, %v", st, err)
		}
		if err := c.nodes[0].Outcomes.Vote(within(t), "x", false); !errors.Is(err, decision.ErrPruned) {
			t.Errorf("a vote on what was pruned: %v", err)
		}
	})
}

// However many decisions there were, a node can vote on the next one, and knows all of them. Only the
// newest are in memory, in the same order after a restart.
func TestManyDecisions(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 1)
		c.confs[0].hooks.decisions = 3
		const many = 8
		for range 2 {
			c.startAll()
			n, ctx := c.nodes[0], within(t)
			for k := many - 1; k >= 0; k-- {
				if err := n.Outcomes.Vote(ctx, fmt.Sprint("x", k), true); err != nil {
					t.Fatal(err)
				}
				c.outcome(ctx, fmt.Sprint("x", k), 0)
			}
			for k := range many {
				if err := n.Outcomes.Vote(ctx, fmt.Sprint("x", k), false); !errors.Is(err, decision.ErrVoted) {
					t.Errorf("another vote on %d: %v", k, err)
				}
			}
			list, total, err := n.Outcomes.Decisions(ctx, 0, 10)
			if err != nil || total != 3 || list[0].Name != "x2" || list[2].Name != "x0" {
				t.Errorf("%+v, %d, %v", list, total, err)
			}
			c.kill(0)
		}
	})
}

// Under rules 1, all nodes have voted yes, and only node 0 has stored the outcome when the era ends. In the next one
// the others say no. There is still one outcome: if node 0 is up, because they ask it; and if it is
// down, because their journals tell what they have said, and they can only repeat that.
func TestADecisionOutlivesItsEra(t *testing.T) {
	tier.Slow(t)
	for what, up := range map[string]bool{"node 0 is up": true, "node 0 is down": false} {
		t.Run(what, func(t *testing.T) {
			c := newCluster(t, 4)
			c.setRules(1)
			c.startAll()
			for i := range 4 {
				if err := c.nodes[i].Outcomes.Vote(within(t), "attack", true); err != nil && !errors.Is(err, decision.ErrDecided) {
					t.Fatal(err)
				}
			}
			c.outcome(within(t), "attack", 0, 1, 2, 3)
			c.killAll()
			for i := 1; i < 4; i++ {
				c.forgetOutcome(i, "attack", !up)
			}
			c.reopen()
			others := []int{1, 2, 3}
			if up {
				c.start(0)
			}
			for _, i := range others {
				if !up {
					c.confs[i].hooks.awaitLinks = time.Nanosecond
				}
				c.start(i)
			}
			for _, i := range others {
				if err := c.nodes[i].Outcomes.Vote(within(t), "attack", false); up && err != nil || !up && !errors.Is(err, decision.ErrVoted) {
					t.Fatalf("node %d votes no: %v", i, err)
				}
			}
			if !up {
				c.vote("attack", true, others...)
				for _, i := range others {
					if st, err := c.nodes[i].Outcomes.WaitDecision(within(t), "attack"); err != nil || !st.Value {
						t.Fatalf("node %d: %+v, %v", i, st, err)
					}
				}
				c.start(0)
			}
			for i := range 4 {
				if st, err := c.nodes[i].Outcomes.WaitDecision(within(t), "attack"); err != nil || !st.Value {
					t.Errorf("node %d: %+v, %v", i, st, err)
				}
			}
		})
	}
}

// forgetOutcome takes the outcome of a decision from a stopped node. It can have the journal of three
// yes votes instead, with the votes of the others still under way.
func (c *cluster) forgetOutcome(i int, name string, journal bool) {
	c.t.Helper()
	s, err := store.Open(c.confs[i].Dir, store.Options{Identity: c.confs[i].identity(c.confs[i].Self), Log: c.confs[i].Log})
	if err != nil {
		c.t.Fatal(err)
	}
	err = s.DropMeta("decided/" + name)
	if journal {
		entries := []decision.Entry{{Name: name, Vote: aba.One, From: bft.ID(i)}}
		for _, from := range []int{0, i%3 + 1} {
			entries = append(entries, decision.Entry{Name: name, From: bft.ID(from), Msg: aba.Msg{Kind: aba.BVal, Values: aba.One, First: true}})
		}
		var records []store.Record
		for _, e := range entries {
			records = append(records, store.Record{Epoch: outcomes.FirstJournal, Data: e.Encode()})
		}
		err = errors.Join(err, s.Commit(nil, records))
	}
	if err := errors.Join(err, s.Close()); err != nil {
		c.t.Fatal(err)
	}
}

// Three people type one name on three keyboards. The second has a telephone, and the third has copied it from a web page.
func TestNamesThatLookTheSame(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		ctx := within(t)
		const name = "Café - it's now"
		for i, typed := range []string{name, "Cafe\u0301  – it’s now ", "\u200bCａfé\u00a0-\u200f it's now\r\n"} {
			n := c.nodes[i]
			if err := n.Outcomes.Vote(ctx, typed, true); err != nil {
				t.Fatal(err)
			}
			if _, err := n.Outcomes.Propose(ctx, typed, []byte("v")); err != nil {
				t.Fatal(err)
			}
			if err := n.Attester.Attest(typed, []byte("v")); err != nil {
				t.Fatal(err)
			}
		}
		for i, typed := range []string{name, " " + name} {
			if st, err := c.nodes[i].Outcomes.WaitDecision(ctx, typed); err != nil || !st.Value || st.Name != name {
				t.Errorf("%q is decided: %+v, %v", typed, st, err)
			}
			if st, err := c.nodes[i].Outcomes.WaitAgreement(ctx, typed); err != nil || string(st.Value) != "v" || st.Name != name {
				t.Errorf("%q is agreed: %+v, %v", typed, st, err)
			}
			if st, err := c.nodes[i].Attester.WaitAttestation(ctx, typed); err != nil || string(st.Value) != "v" || st.Topic != name {
				t.Errorf("%q is attested: %+v, %v", typed, st, err)
			}
		}
		if err := c.nodes[0].Outcomes.PruneDecision(ctx, name+" "); err != nil {
			t.Error(err)
		}
		for _, typed := range []string{"", "\u200b", "a\x00b", "Caf\xe9"} { // the last one is Latin-1
			if err := c.nodes[0].Outcomes.Vote(ctx, typed, true); !errors.Is(err, decision.ErrName) {
				t.Errorf("a vote on %q: %v", typed, err)
			}
		}
	})
}

// Nodes of older releases take names literally, and so does everybody until the era ends. What was decided keeps its name.
func TestNamesOfOlderReleases(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		for i := range c.confs {
			c.confs[i].Rules = 0
		}
		c.startAll()
		ctx := within(t)
		const name = " go  live"
		for i := range 3 {
			if err := c.nodes[i].Outcomes.Vote(ctx, name, true); err != nil {
				t.Fatal(err)
			}
		}
		if st, err := c.nodes[0].Outcomes.WaitDecision(ctx, name); err != nil || st.Name != name {
			t.Errorf("%+v, %v", st, err)
		}
		for i := range c.confs {
			c.kill(i)
			c.confs[i].Rules = 1
		}
		c.startAll()
		if st, err := c.nodes[0].Outcomes.Decision(ctx, name); err != nil || st.Name != name || !st.Value {
			t.Errorf("later: %+v, %v", st, err)
		}
		if _, err := c.nodes[0].Outcomes.Decision(ctx, "go live"); !errors.Is(err, decision.ErrUnknown) {
			t.Errorf("the same in one spelling: %v", err)
		}
	})
}

// A node that has not seen a decision of an older release asks the others for it, by the name that it had.
func TestNamesOfOlderReleasesAtANewNode(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		for i := range c.confs {
			c.confs[i].Rules = 0
		}
		const name = " go  live"
		for i := range 3 {
			c.start(i)
		}
		for i := range 3 {
			if err := c.nodes[i].Outcomes.Vote(within(t), name, true); err != nil {
				t.Fatal(err)
			}
		}
		c.outcome(within(t), name, 0, 1, 2)
		for i := range 3 {
			c.kill(i)
		}
		c.reopen()
		for i := range c.confs {
			c.confs[i].Rules = 1
		}
		c.startAll()
		if err := c.nodes[3].Outcomes.Vote(within(t), name, false); err != nil {
			t.Fatal(err)
		}
		if st, err := c.nodes[3].Outcomes.WaitDecision(within(t), name); err != nil || !st.Value || st.Name != name {
			t.Errorf("%+v, %v", st, err)
		}
	})
}
