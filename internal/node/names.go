package node

import (
	"context"

	"abad/internal/decision"
	"abad/internal/text"
)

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
		outcome, _, _ := n.askEarlierEras(ctx, name, false) // this node may be new, or was away when it was decided
		return outcome != nil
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
