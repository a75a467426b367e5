package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"abad/aba"
	"abad/bft"
	"abad/internal/decision"
	"abad/internal/outcome"
	"abad/internal/text"
)

// Vote casts this node's vote on a name. When it returns, the vote is durable. A new node first
// waits until f+1 others confirm that it is new. A vote from an era with rules 0 or 1
// can only be repeated. The errors are [decision.ErrName], [decision.ErrVoted], [decision.ErrDecided],
// [decision.ErrPruned], [decision.ErrTooMany], [decision.ErrSilent], [DoubtError] and [ErrStopped].
func (n *Node) Vote(ctx context.Context, name string, value bool) error {
	d := n.driver
	err := d.waitStarted(ctx)
	if err != nil {
		return err
	}
	spelled := name
	if name = n.decisionName(ctx, spelled); name != spelled { // rules 0 took it literally, and that vote binds this one
		if err := n.mayVote(ctx, spelled, value, false); err != nil {
			return err
		}
		name = n.normalName(spelled, func(literal string) bool {
			_, closed, _ := n.progress(ctx, literal) // the caller will meet the same error
			return closed
		})
	}
	earlier, err := n.askEarlierEras(ctx, name)
	if err == nil {
		err = n.mayVote(ctx, name, value, earlier != nil)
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
	var st decision.Status
	var err error
	if ended := n.head.changed.WaitOrStop(ctx, n.driver.stopped, ErrStopped, func() bool {
		st, err = n.Decision(ctx, name)
		return err != nil && !errors.Is(err, decision.ErrUnknown) || len(st.Certificate) > 0
	}); ended != nil {
		return st, ended
	}
	return st, err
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

// Under rules 0 and 1, a decision can end with its era: some node has the outcome, and the others have votes. So a node
// asks for the outcome before its first vote on a name. Package handover has the rules for when nobody answers.

// awaitLinks is how long after its start a node waits for links to its peers, because one of
// them may have the outcome. Later, those without a link are down.
const awaitLinks = 10 * time.Second

// askEarlierEras returns the outcome of a name in an earlier era, or nil. Under rules 2 it comes through the log instead.
func (n *Node) askEarlierEras(ctx context.Context, name string) (earlier *decision.Result, err error) {
	if len(n.config.Ended) == 0 || n.keys.Rules >= outcome.Rules || decision.CheckName(name) != nil {
		return nil, nil
	}
	if voted, closed, err := n.progress(ctx, name); err != nil || voted || closed {
		return nil, err
	}
	n.awaitLinks(ctx)
	// An error only means that a peer does not know the outcome, or does not answer.
	_ = n.peers.askAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		r, err := n.driver.decider.askResult(ctx, id, name)
		return func() bool { earlier = &r; return true }, err
	})
	return earlier, context.Cause(ctx)
}

// progress reports whether this node knows its vote on a name, apart from its stance, and whether it knows an outcome.
func (n *Node) progress(ctx context.Context, name string) (voted, closed bool, err error) {
	err = n.driver.do(ctx, func() {
		m := n.driver.replica.Decisions()
		st, _ := m.Lookup(name)
		voted, closed = st.Vote != aba.None, st.State == decision.Done || m.Pruned(name)
	})
	return voted, closed, err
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
		earlier, _ := n.askEarlierEras(ctx, name) // this node may be new, or was away when it was decided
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
