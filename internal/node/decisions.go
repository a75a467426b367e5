package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"abad/aba"
	"abad/bft"
	"abad/internal/codec"
	"abad/internal/decision"
	"abad/internal/outcome"
	"abad/internal/text"
)

// Vote casts this node's vote on a name. When it returns, the vote is durable. A new node first
// waits until f+1 others confirm that it is new. If the name may have been decided before rules 2,
// the node repeats what it said then, and its status shows that vote. The errors are
// [decision.ErrName], [decision.ErrVoted], [decision.ErrDecided], [decision.ErrPruned],
// [decision.ErrTooMany], [decision.ErrSilent], [ErrInDoubt] and [ErrStopped].
func (n *Node) Vote(ctx context.Context, name string, value bool) error {
	d := n.driver
	err := d.waitStarted(ctx)
	if err != nil {
		return err
	}
	name = n.decisionName(ctx, name)
	earlier, value, err := n.askEarlierEras(ctx, name, value)
	if err == nil && n.keys.Rules >= outcome.Rules {
		err = n.settleDoubt(ctx, name)
	}
	if err != nil {
		return err
	}
	looked := d.do(ctx, func() {
		err = d.decider.input(decision.Vote{Name: name, Value: value})
		if err == nil && earlier != nil { // then the vote is not sent
			err = d.decider.input(decision.Known{Result: *earlier})
		}
		if err == nil {
			if failed := d.finishTick(); failed != nil {
				d.failed, err = failed, ErrStopped
			}
		}
	})
	return errors.Join(looked, err)
}

// Decision returns what this node knows about a name. The errors are [decision.ErrUnknown] and
// [decision.ErrPruned].
func (n *Node) Decision(ctx context.Context, name string) (decision.Status, error) {
	var st decision.Status
	var known, pruned bool
	m := n.driver.replica.Decisions()
	name = n.decisionName(ctx, name)
	err := n.driver.do(ctx, func() {
		// The news of its outcome may still be on its way from the agreer, or have been one of too many at once.
		if st, known = m.Lookup(name); known && len(st.Certificate) == 0 {
			n.driver.inputDecision(decision.Logged{Name: name})
			st, known = m.Lookup(name)
		}
		pruned = m.Pruned(name)
	})
	if err != nil {
		return st, err
	}
	switch {
	case pruned:
		return st, fmt.Errorf("%w: %q", decision.ErrPruned, name)
	case !known:
		return st, fmt.Errorf("%w: %q", decision.ErrUnknown, name)
	}
	return st, nil
}

// WaitDecision waits until a name is decided and certified here. Nobody need have voted on it yet.
// Meanwhile peers are asked for the result.
func (n *Node) WaitDecision(ctx context.Context, name string) (decision.Status, error) {
	name = n.decisionName(ctx, name)
	if err := decision.CheckName(name); err != nil {
		return decision.Status{}, err
	}
	defer n.driver.decider.await(name)()
	for {
		changed := n.head.changed.Next()
		st, err := n.Decision(ctx, name)
		if err != nil && !errors.Is(err, decision.ErrUnknown) || len(st.Certificate) > 0 {
			return st, err
		}
		select {
		case <-changed:
		case <-n.driver.stopped:
			return st, ErrStopped
		case <-ctx.Done():
			return st, context.Cause(ctx)
		}
	}
}

// Decisions returns up to limit decisions, open ones first, and how many there are in total. It
// skips the first ones, as many as from says. Of the others the last [decision.MaxKept] are in the
// list, and [Node.Decision] knows them all.
func (n *Node) Decisions(ctx context.Context, from, limit int) (list []decision.Status, total int, err error) {
	err = n.driver.do(ctx, func() { list, total = n.driver.replica.Decisions().List(from, limit) })
	return list, total, err
}

// PruneDecision deletes the outcome of a certified decision. From then on its name gives
// [decision.ErrPruned].
func (n *Node) PruneDecision(ctx context.Context, name string) error {
	d := n.driver
	name = n.decisionName(ctx, name)
	var err error
	looked := d.do(ctx, func() {
		if r, _ := d.decider.storedResult(name); len(r.Certificate) == 0 {
			err = fmt.Errorf("%w: %q is not decided here", decision.ErrUnknown, name)
			return
		}
		if err = d.store.SetMeta(closedMeta+name, []byte{1}); err == nil {
			err = d.store.DropMeta(decidedMeta + name)
		}
		if err == nil {
			err = d.decider.input(decision.Prune{Name: name})
		}
	})
	return errors.Join(looked, err)
}

// DecidedMessage is what nodes sign for a decision.
func (n *Node) DecidedMessage(name string, value bool) []byte {
	return n.driver.certifier.decidedMessage(name, value)
}

// Under rules 0 and 1, a decision can end with its era: some node has the outcome, and the others have votes. If they
// began anew on that name, there could be a second, different outcome, and nobody at fault. So a node
// asks for the outcome before its first vote on a name, and keeps the value that it helped to win.
// If any node has decided v, then at most f correct ones have not helped v. They are too few for 1-v,
// unless faulty nodes join them, and nobody who has the outcome answers.
//
// Under rules 2 those who have such an outcome put it into the log (see [Node.handOver]), and faulty nodes cannot help
// the other value to win (see [Node.settleDoubt]).

const (
	// backedMeta is the prefix of those values.
	backedMeta = "backed/"
	// votedMeta is the prefix of this node's votes where it has backed nothing. If all have voted alike, some node may
	// have decided on that alone. They count under rules 2.
	votedMeta = "voted/"
	// awaitLinks is how long after its start a node waits for links to its peers, because one of
	// them may have the outcome. Later, those without a link are down.
	awaitLinks = 10 * time.Second
)

// askEarlierEras returns what earlier eras say about a name: its outcome, or nil; and the vote that this node
// may cast now.
func (n *Node) askEarlierEras(ctx context.Context, name string, vote bool) (earlier *decision.Result, now bool, err error) {
	if len(n.config.Ended) == 0 || decision.CheckName(name) != nil {
		return nil, vote, nil
	}
	d := n.driver
	begun := false
	if err := d.do(ctx, func() {
		m := d.replica.Decisions()
		st, _ := m.Lookup(name)
		begun = st.Vote != aba.None || st.State == decision.Done || m.Pruned(name)
	}); err != nil || begun {
		return nil, vote, err
	}
	if n.keys.Rules < outcome.Rules {
		n.awaitLinks(ctx)
		// An error only means that a peer does not know the outcome, or does not answer.
		_ = n.peers.askAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
			r, err := d.decider.askResult(ctx, id, name)
			return func() bool { earlier = &r; return true }, err
		})
	} else if _, err := readMeta(n.store, votedMeta+name, &vote); err != nil {
		return nil, vote, err
	}
	if _, err := readMeta(n.store, backedMeta+name, &vote); err != nil {
		return nil, vote, err
	}
	return earlier, vote, context.Cause(ctx)
}

// linksDue is when peers without a link count as down.
func (n *Node) linksDue() time.Time {
	return n.started.Add(cmp.Or(n.config.hooks.awaitLinks, awaitLinks))
}

// awaitLinks waits for links to all peers, if the node has just started. Under rules 0 and 1 a single one may be all
// that stands between faulty nodes and a second outcome.
func (n *Node) awaitLinks(ctx context.Context) {
	ctx, cancel := context.WithDeadline(ctx, n.linksDue())
	defer cancel()
	for id := range n.peers.others() {
		_ = n.transport.AwaitLink(ctx, id)
	}
}

// keepBacked stores which values this node has helped to win in the era that ends here.
// Under rules 2 none is needed: what the log does not have was not decided.
func (n *Node) keepBacked(ended bft.Ended) error {
	if n.rulesOf(ended.Era()) >= outcome.Rules {
		return nil
	}
	for _, topic := range n.store.Epochs() {
		if topic < firstTopic {
			continue
		}
		name, v, vote, err := n.readBacked(topic, ended.Era())
		if err != nil { // the next era must begin all the same
			n.config.Log.Warn("a vote from the previous era is lost", "name", name, "err", err)
		} else if v, some := v.Single(); some {
			if err := n.store.SetMeta(backedMeta+name, codec.Marshal(v)); err != nil {
				return err
			}
		} else if vote, some := vote.Single(); some {
			if err := n.store.SetMeta(votedMeta+name, codec.Marshal(vote)); err != nil {
				return err
			}
		}
	}
	return nil
}

// readBacked reads the journal of an open decision of an earlier era, and returns the value that this node
// has helped to win, and its vote.
func (n *Node) readBacked(topic, era uint64) (name string, v, vote aba.Set, err error) {
	quorum, sameKey := n.quorum, true
	if era <= uint64(len(n.config.Former)) {
		quorum, sameKey = n.config.Former[era-1].Quorum, false
	}
	var entries []decision.Entry
	var self bft.ID // in that era
	err = n.store.Journal(topic, func(data []byte) error {
		e, err := decision.DecodeEntry(quorum, data)
		if e.Vote != aba.None {
			self, vote = e.From, e.Vote
		}
		if sameKey || e.Msg.Kind != aba.Share { // nobody can check a share without its key
			entries = append(entries, e)
		}
		name = e.Name
		return err
	})
	if err != nil {
		return name, aba.None, vote, err
	}
	m := decision.New(decision.Config{Quorum: quorum, Self: self, Cluster: n.config.Cluster, Era: era, Signer: n.config.CoinKey})
	for _, e := range entries {
		step, err := m.Replay(e)
		if err != nil {
			return name, aba.None, vote, err
		}
		for todo := step.Send; len(todo) > 0; todo = todo[1:] {
			if msg := todo[0].Msg; sameKey || msg.ABA.Kind != aba.Share {
				todo = append(todo, m.Handle(self, msg).Send...)
			}
		}
	}
	return name, m.Backed(name), vote, nil
}

// People type the names of decisions, agreements and topics, each with another keyboard. What look like one name to them
// are different bytes, and nodes that vote on different names never decide. So a node spells the names in its requests as
// all others do, see [text.Normal]. Names in messages and in the log stay as they are.
//
// This is so since rules 1 of the log, because nodes of older releases take names literally. What was decided before is
// still found by the bytes of its name.

// CheckName returns [decision.ErrName] unless a request can have this name.
func CheckName(name string) error {
	if decision.CheckName(name) == nil {
		return nil
	}
	return decision.CheckName(text.Normal(name))
}

// normalName returns the name that the nodes use for the one in a request. done says whether there is an outcome
// under a name.
func (n *Node) normalName(name string, done func(name string) bool) string {
	normal := text.Normal(name)
	if normal == name || n.keys.Rules < 1 || decision.CheckName(normal) != nil || done(name) {
		return name
	}
	return normal
}

func (n *Node) decisionName(ctx context.Context, name string) string {
	return n.normalName(name, func(name string) bool {
		m, done, other := n.driver.replica.Decisions(), false, false
		_ = n.driver.do(ctx, func() { // the caller will meet the same error
			st, _ := m.Lookup(name)
			done = st.State == decision.Done || m.Pruned(name)
			_, other = m.Lookup(text.Normal(name))
		})
		if done || other {
			return done
		}
		earlier, _, _ := n.askEarlierEras(ctx, name, false) // this node may be new, or was away when it was decided
		return earlier != nil
	})
}

func (n *Node) agreementName(name string) string {
	return n.normalName(name, func(name string) bool {
		st, err := n.agreement(name)
		return err == nil && st.Agreed
	})
}

func (n *Node) topicName(name string) string {
	return n.normalName(name, func(name string) bool {
		found, err := n.attester.topics.get(name)
		return err == nil && found.Certificate != nil
	})
}
