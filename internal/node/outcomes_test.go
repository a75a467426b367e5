package node

import (
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/node/mempool"
	"abad/internal/node/outcomes"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/internal/testing/tier"
	"abad/store"
)

// renew moves all nodes, which are stopped, into an era with a new key. It returns the old shares.
func (c *cluster) renew() (old []*coin.Key) {
	c.t.Helper()
	q, err := bft.NewQuorum(len(c.confs))
	if err != nil {
		c.t.Fatal(err)
	}
	group, secrets, err := coin.Deal(q.All(), q.Amplify(), rand.Reader)
	if err != nil {
		c.t.Fatal(err)
	}
	c.reopen()
	for i := range c.confs {
		conf := &c.confs[i]
		old = append(old, conf.CoinKey)
		conf.Former = append(conf.Former, logstore.Former{Quorum: q, Key: conf.CoinKey.Group().PublicKey(), Rules: conf.Rules})
		if conf.CoinKey, err = coin.NewKey(group, secrets[i]); err != nil {
			c.t.Fatal(err)
		}
	}
	return old
}

func (c *cluster) vote(name string, value bool, nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		if err := c.nodes[i].Outcomes.Vote(within(c.t), name, value); err != nil && !errors.Is(err, decision.ErrDecided) {
			c.t.Fatal(err)
		}
	}
}

func (c *cluster) propose(name, value string, nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		if _, err := c.nodes[i].Outcomes.Propose(within(c.t), name, []byte(value)); err != nil && !errors.Is(err, agree.ErrAgreed) {
			c.t.Fatal(err)
		}
	}
}

func (c *cluster) setRules(rules bft.Rules) {
	for i := range c.confs {
		c.confs[i].Rules = rules
	}
}

// awaitLogged waits until these nodes have read an outcome in the log.
func (c *cluster) awaitLogged(kind outcome.Kind, name string, nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		eventually(c.t, "the outcome of "+name, func() bool { return logged(c.nodes[i], outcome.Topic{Kind: kind, Name: name}) })
	}
}

// signWith signs with the shares of nodes 2 and 3.
func signWith(t *testing.T, keys []*coin.Key, msg []byte) []byte {
	signature, err := keys[0].Combine(msg, []coin.Share{{From: 2, Sig: keys[2].Sign(msg)}, {From: 3, Sig: keys[3].Sign(msg)}})
	if err != nil {
		t.Fatal(err)
	}
	return signature
}

// In era 2, two shares of the key of era 1 sign yes on a name that nobody has used. Node 3 is faulty: it serves that
// certificate, and submits records with the old key. All correct nodes vote no.
func TestAnOldKeyDecidesNothingNew(t *testing.T) {
	tier.Slow(t)
	for _, rules := range [][2]bft.Rules{{0, 0}, {1, 1}, {1, 2}, {2, 2}} {
		t.Run(fmt.Sprint("rules ", rules), func(t *testing.T) {
			c := newCluster(t, 4)
			c.setRules(rules[0])
			c.startAll()
			c.submitAll(0, 1, 0)
			c.killAll()
			old, cluster := c.renew(), c.confs[0].Cluster
			c.setRules(rules[1])
			forged := decision.Result{Name: "a new name", Value: true, Era: 1}
			forged.Certificate = signWith(t, old, coin.DecidedMessage(cluster, 1, forged.Name, true))
			c.startAll()
			if err := c.nodes[3].store.SetMeta("decided/"+forged.Name, codec.Marshal(forged)); err != nil {
				t.Fatal(err)
			}
			for era := uint64(1); era <= 2; era++ {
				r := outcome.Record{Outcome: outcome.OfVote(forged), Era: era}
				r.Signature = signWith(t, old, r.Outcome.Message(cluster, era))
				if _, err := c.nodes[3].Mempool.Submit(within(t), batch.Value{ID: c.nodes[3].Mempool.NewID(), Payload: r.Encode()}); err != nil {
					t.Fatal(err)
				}
			}
			c.vote(forged.Name, false, 0, 1, 2)
			if c.outcome(within(t), forged.Name, 0, 1, 2).Value {
				t.Error("all correct nodes have voted no, and the outcome is yes")
			}
		})
	}
}

// Nodes 0 to 2 decide and agree in era 1. Then nodes 1 and 2 are replaced, one after the other, and node 0 is slow to
// begin era 3. Nobody is faulty.
func TestOneOutcomeAcrossEras(t *testing.T) {
	tier.Slow(t)
	for _, first := range []bft.Rules{1, 2} {
		t.Run(fmt.Sprint("from rules ", first), func(t *testing.T) {
			c := newCluster(t, 4)
			c.setRules(first)
			c.startAll()
			c.submitAll(0, 1, 0)
			c.sameLogs(1, 0, 1, 2, 3)
			c.kill(3)
			for _, name := range []string{"attack", "pruned"} {
				c.vote(name, true, 0, 1, 2)
				c.outcome(within(t), name, 0, 1, 2)
			}
			c.propose("place", "here", 0, 1, 2)
			c.agreed("place", "here", 3, 0, 1, 2)
			for i := range 3 {
				if err := c.nodes[i].Outcomes.PruneDecision(within(t), "pruned"); err != nil {
					t.Fatal(err)
				}
			}
			before := c.outcome(within(t), "attack", 0)
			c.killAll()

			c.renew()
			c.setRules(2)
			c.confs[1].Dir = t.TempDir()
			c.startAll()
			c.prepareChange(0)
			c.outcome(within(t), "attack", 1) // node 3 may have a certificate of this era too, or not
			c.quiet()
			c.kill(0) // a repeated record may still make a block, which node 0 must not have alone
			if err := c.nodes[1].WaitHeight(within(t), c.nodes[0].Height()); err != nil {
				t.Fatal(err)
			}
			c.killAll()

			c.confs[2].Dir = t.TempDir()
			c.renew()
			for i := 1; i < 4; i++ {
				c.start(i)
			}
			c.vote("attack", false, 1, 2, 3)
			if !c.outcome(within(t), "attack", 1, 2, 3).Value {
				t.Error("the outcome was yes, and is no")
			}
			c.propose("place", "there", 1, 2, 3)
			c.agreed("place", "here", 3, 1, 2, 3)
			c.awaitLogged(outcome.Vote, "pruned", 2)
			if err := c.nodes[2].Outcomes.Vote(within(t), "pruned", false); !errors.Is(err, decision.ErrDecided) && !errors.Is(err, decision.ErrPruned) {
				t.Errorf("a vote on what all had pruned: %v", err)
			}
			c.start(0)
			if after, err := c.nodes[0].Outcomes.WaitDecision(within(t), "attack"); err != nil || !bytes.Equal(after.Certificate, before.Certificate) {
				t.Errorf("node 0 had %+v, and has %+v, %v", before, after, err)
			}
		})
	}
}

// Only node 0 has an outcome from before rules 2 and is up. It approves no change until enough members have answered, and
// the outcome gets into the log when a second node with it comes.
func TestHandOverWaitsForASlowMember(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.setRules(1)
		for i := range 3 {
			c.start(i)
		}
		c.submitAll(0, 1, 0)
		c.vote("x", true, 0, 1, 2)
		c.outcome(within(t), "x", 0, 1, 2)
		c.killAll()
		c.renew()
		c.setRules(2)
		c.confs[1].Dir = t.TempDir()
		c.start(0)
		c.start(1)
		if !c.holdsUpChanges(0) {
			t.Error("node 0 approves a change before n-f members have been asked")
		}
		c.start(3)
		c.prepareChange(0)
		c.vote("x", false, 1, 3)
		if st, err := c.nodes[1].Outcomes.Decision(within(t), "x"); err != nil || st.State == decision.Done {
			t.Errorf("with one node that has it: %+v, %v", st, err)
		}
		c.start(2)
		if !c.outcome(within(t), "x", 1, 3).Value {
			t.Error("the outcome was yes, and is no")
		}
	})
}

// A node whose outcome from before rules 2 nobody else had follows the log.
func TestTheLogPrevails(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		if err := c.nodes[0].store.SetMeta("decided/x", codec.Marshal(decision.Result{Name: "x", Value: true, Certificate: []byte{1}, Era: 1})); err != nil {
			t.Fatal(err)
		}
		c.kill(0)
		c.start(0)
		c.vote("x", false, 1, 2, 3)
		eventually(t, "node 0 has no", func() bool {
			st, err := c.nodes[0].Outcomes.Decision(within(t), "x")
			return err == nil && !st.Value
		})
		c.outcome(within(t), "x", 0, 1, 2, 3)
	})
}

// A vote that is decided but not in the log has no outcome and no certificate, and ends with its era.
func TestNoOutcomeWithoutTheLog(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		c.submitAll(0, 1, 0)
		for _, n := range c.nodes {
			n.Mempool.Stop()
		}
		c.vote("x", true, 0, 1, 2, 3)
		for i, n := range c.nodes {
			eventually(t, "the record", func() bool {
				return n.Mempool.Backlog().Own.Submissions[mempool.OutcomeStopped] > 0
			})
			if st, err := n.Outcomes.Decision(within(t), "x"); err != nil || st.State != decision.Deciding || st.Certificate != nil {
				t.Errorf("node %d: %+v, %v", i, st, err)
			}
			for _, value := range []bool{false, true} {
				ask := peers.OutcomeRequest{Outcome: outcome.OfVote(decision.Result{Name: "x", Value: value}), Certificate: true}
				if share, err := n.answer(within(t), 0, wire.AskOutcome, codec.Marshal(ask)); share != nil || err != nil {
					t.Errorf("node %d signs the certificate of %v: %x, %v", i, value, share, err)
				}
			}
		}
		c.killAll()
		c.renew()
		c.startAll()
		c.vote("x", false, 0, 1, 2, 3)
		if c.outcome(within(t), "x", 0, 1, 2, 3).Value {
			t.Error("all have voted no in this era, and the outcome is yes")
		}
	})
}

// A node without its store gets the outcomes from the log. A new member of a pruned log gets them with a backup.
func TestOutcomesAfterALostStore(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.confs[0].Retain.Blocks, c.confs[0].PruneAnyway = 1, true
		c.startAll()
		c.vote("x", true, 0, 1, 2)
		c.propose("x", "here", 0, 1, 2)
		c.outcome(within(t), "x", 0, 1, 2, 3)
		has := func(i int) {
			c.awaitLogged(outcome.Vote, "x", i)
			if !c.outcome(within(t), "x", i).Value {
				t.Errorf("node %d has no", i)
			}
			c.agreed("x", "here", 3, i)
		}
		c.kill(3)
		c.lose(3, nil)
		c.start(3)
		has(3)

		for last, next := c.nodes[3].Height(), 0; ; next++ {
			c.submitAll(next, next+1, 0)
			if pruned, err := logstore.Pruned(c.nodes[0].store); err != nil {
				t.Fatal(err)
			} else if pruned >= last {
				break
			}
		}
		var backup bytes.Buffer
		if err := c.nodes[0].Backup(&backup); err != nil {
			t.Fatal(err)
		}
		c.killAll()
		c.renew()
		c.lose(1, backup.Bytes())
		c.acceptBackups()
		c.start(1)
		c.agreed("x", "here", 3, 1)
		if st, err := c.nodes[1].Outcomes.Decision(within(t), "x"); err != nil || !st.Value {
			t.Errorf("%+v, %v", st, err)
		}
	})
}

// A faulty node knows the first id of a record, and puts the record behind a forged one. The others submit it again.
func TestAHiddenRecordIsSubmittedAgain(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		var keys []*coin.Key
		for _, conf := range c.confs {
			keys = append(keys, conf.CoinKey)
		}
		r := outcome.Record{Outcome: outcome.OfVote(decision.Result{Name: "x", Value: true}), Era: 1}
		r.Signature = signWith(t, keys, r.Outcome.Message(c.confs[0].Cluster, 1))
		forged := outcome.Record{Outcome: outcome.OfVote(decision.Result{Name: "x"}), Era: 1, Signature: r.Signature}
		ticket, err := c.nodes[3].Mempool.Enqueue(time.Now(), batch.Value{ID: c.nodes[3].Mempool.NewID(), Payload: forged.Encode()}, outcomes.RecordValue(r))
		if err == nil {
			_, err = ticket.Wait(within(t), 1)
		}
		if err != nil {
			t.Fatal(err)
		}
		c.vote("x", true, 0, 1, 2)
		if !c.outcome(within(t), "x", 0, 1, 2).Value {
			t.Error("the forged record counts")
		}
	})
}

// signs reports whether a node gives a peer its share.
func (c *cluster) signs(i int, o outcome.Outcome, certificate bool) bool {
	share, _ := c.nodes[i].answer(within(c.t), 0, wire.AskOutcome, codec.Marshal(peers.OutcomeRequest{Outcome: o, Certificate: certificate}))
	return share != nil
}

// With the share of one correct node, f faulty ones have a record or a certificate.
func TestWhatANodeSigns(t *testing.T) {
	tier.Slow(t)
	vote := func(name string, v bool) outcome.Outcome {
		return outcome.OfVote(decision.Result{Name: name, Value: v})
	}
	c := underRules1(t, 4, func(c *cluster) {
		c.vote("x", true, 0, 1, 2)
		c.outcome(within(t), "x", 0, 1, 2)
		if c.signs(0, vote("x", true), false) {
			t.Error("an endorsement under rules 1")
		}
	})
	c.change(0, func(s *store.Store) error {
		return s.SetMeta("decided/alone", codec.Marshal(decision.Result{Name: "alone", Certificate: []byte{1}, Era: 1}))
	})
	c.enterRules2(0, 1, 2, 3)
	c.awaitLogged(outcome.Vote, "x", 0)
	c.propose("y", "\x01", 0, 1, 2)
	agreed, err := c.nodes[0].Outcomes.WaitAgreement(within(t), "y")
	if err != nil {
		t.Fatal(err)
	}
	for what, ask := range map[string]struct {
		outcome          outcome.Outcome
		endorse, certify bool
	}{
		"what the log has":       {vote("x", true), true, true},
		"the other value":        {vote("x", false), false, false},
		"a new name":             {vote("new", true), false, false},
		"what only its disk has": {vote("alone", false), true, false},
		"an agreement":           {outcome.OfAgreement(agreed), true, false},
	} {
		if endorses, certifies := c.signs(0, ask.outcome, false), c.signs(0, ask.outcome, true); endorses != ask.endorse || certifies != ask.certify {
			t.Errorf("%s: it endorses: %v, it certifies: %v", what, endorses, certifies)
		}
	}

	c.kill(0)
	c.submitAll(1, 2, 1)
	c.killAll()
	c.renew()
	c.start(0)
	if c.signs(0, vote("x", true), true) {
		t.Error("without the last block of the old key, it vouches for its blocks with the new one")
	}
}

// A bad share does not keep the good ones from making a certificate, whichever comes first.
func TestABadShareOfAnOutcome(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.meddle = func(n *Node) {
			if n.config.Self == 1 || n.config.Self == 2 {
				n.config.CoinKey = c.confs[0].CoinKey // only for what peers ask
			}
		}
		c.startAll()
		c.vote("x", true, 0, 1, 2, 3)
		c.outcome(within(t), "x", 0, 3)
		c.awaitLogged(outcome.Vote, "x", 1, 2)
		for range 10 {
			if _, err := c.nodes[0].Outcomes.GatherResult(within(t), "x"); err != nil {
				t.Fatal(err)
			}
		}
	})
}

// BenchmarkVote measures the time from the votes of four nodes until one has the certificate, and for comparison that
// from a submission to its receipt.
func BenchmarkVote(b *testing.B) {
	for _, rules := range []bft.Rules{1, 2} {
		b.Run(fmt.Sprint("rules ", rules), func(b *testing.B) {
			c := newCluster(b, 4)
			c.setRules(rules)
			c.startAll()
			var votes, blocks []time.Duration
			var made uint64
			for k := 0; b.Loop(); k++ {
				began := time.Now()
				c.submitAll(k, k+1, 0)
				blocks = append(blocks, time.Since(began))
				c.quiet()
				name, height := fmt.Sprint(k), c.nodes[0].Height()
				began = time.Now()
				var voting sync.WaitGroup
				for i := range c.nodes {
					voting.Go(func() { c.vote(name, true, i) })
				}
				if _, err := c.nodes[0].Outcomes.WaitDecision(within(b), name); err != nil {
					b.Fatal(err)
				}
				votes = append(votes, time.Since(began))
				voting.Wait()
				c.quiet()
				made += c.nodes[0].Height() - height
			}
			b.ReportMetric(float64(made)/float64(len(votes)), "blocks/vote")
			for unit, took := range map[string][]time.Duration{"ms/vote": votes, "ms/block": blocks} {
				slices.Sort(took)
				b.ReportMetric(milliseconds(took[len(took)/2]), unit)
			}
		})
	}
}

// quiet waits until all nodes have the certificate of the last block.
func (c *cluster) quiet() {
	for _, n := range c.nodes {
		if n.head.IsClosed() {
			continue
		}
		if err := n.WaitCertificate(within(c.t), c.nodes[0].Height()); err != nil {
			c.t.Fatal(err)
		}
	}
}
