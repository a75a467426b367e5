package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"abad/aba"
	"abad/bft"
	"abad/internal/codec"
	"abad/internal/decision"
	"abad/internal/outcome"
	"abad/internal/pace"
	"abad/internal/wire"
)

// A single node may have the outcome of a vote from before rules 2, and be slow. But f+1 correct nodes have backed its
// value then, or all have voted for it. So a node repeats such a vote, and one that has backed a value is in doubt: it
// stays out of the decision, which leaves too few for the other value. Any n-f members include one of the f+1. So:
//
//   - if n-f members have not backed the value, it was not decided, and the node votes;
//   - if n-f have not backed the other one, that was not decided, and the node endorses its own.

// ErrInDoubt refuses a vote on a name that was being decided when rules 2 came.
var ErrInDoubt = errors.New("the name may have been decided before protocol version 2, and too few members report the outcome")

// claim is what a member knows of a vote.
type claim struct {
	Backs aba.Set `cbor:"0,keyasint,omitempty"` // what it has backed or stored; both values if it has pruned the outcome
	Voted bool    `cbor:"1,keyasint,omitempty"`
}

func (n *Node) claim(ctx context.Context, name string) (c claim, err error) {
	r, stored, err := readResult(n.store, name)
	switch {
	case err != nil:
		return c, err
	case r.Pruned:
		return claim{aba.Both, true}, nil
	case stored:
		return claim{aba.Of(r.Value), true}, nil
	}
	var v bool
	if backed, err := readMeta(n.store, backedMeta+name, &v); backed || err != nil {
		return claim{aba.Of(v), true}, err
	}
	if c.Voted, err = readMeta(n.store, votedMeta+name, &v); c.Voted || err != nil {
		return c, err
	}
	err = n.driver.do(ctx, func() {
		st, _ := n.driver.replica.Decisions().Lookup(name)
		c.Voted = st.Vote != aba.None
	})
	return c, err
}

func (n *Node) serveClaim(ctx context.Context, name string) ([]byte, error) {
	if err := decision.CheckName(name); err != nil {
		return nil, err
	}
	c, err := n.claim(ctx, name)
	return codec.Marshal(c), err
}

// verdict is what the claims of the members say about a value that this node has backed.
type verdict struct {
	undecided bool // it was not decided
	unopposed bool // the other value was not decided, and enough members have voted for a decision
	answered  bool // n-f members have answered
}

// weigh asks the members for their claims. If the value is unopposed, this node endorses it from then on.
func (n *Node) weigh(ctx context.Context, o outcome.Outcome) (v verdict) {
	name, backed, enough := o.Topic.Name, o.Result().Value, n.quorum.Wait()
	answers, voters, notFor, notAgainst := 1, 1, 0, 1 // with this node
	settle := func() bool {
		// A value is backed only when Deliver nodes have voted.
		v = verdict{notFor >= enough, notAgainst >= enough && max(voters, n.quorum.Deliver()) >= enough, answers >= enough}
		return v.undecided || v.unopposed && answers-notFor >= n.quorum.Amplify() // no more answers can change it
	}
	settle()
	_ = n.peers.patient().askAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		var c claim
		answer, err := n.transport.Request(ctx, id, wire.AskClaim, []byte(name), 16, nil)
		if err == nil {
			err = codec.Unmarshal(answer, &c)
		}
		return func() bool {
			if answers++; c.Voted {
				voters++
			}
			if !c.Backs.Has(backed) {
				notFor++
			}
			if !c.Backs.Has(!backed) {
				notAgainst++
			}
			return settle()
		}, err
	})
	if v.unopposed && !v.undecided {
		n.unopposed.Store(name, nil)
	}
	return v
}

// doubted returns the value of a vote that this node has backed before rules 2, unless it has an outcome.
func (n *Node) doubted(name string) (o outcome.Outcome, inDoubt bool, err error) {
	r := decision.Result{Name: name}
	backed, err := readMeta(n.store, backedMeta+name, &r.Value)
	o = outcome.OfVote(r)
	if !backed {
		return o, false, err
	}
	_, stored := n.earlier(o.Topic)
	return o, !stored && !n.logged(o.Topic), nil
}

// endorsable returns the value of a vote that this node has backed, if it is unopposed.
func (n *Node) endorsable(ctx context.Context, name string) (outcome.Outcome, bool) {
	o, inDoubt, _ := n.doubted(name)
	if !inDoubt {
		return o, false
	}
	if _, known := n.unopposed.Load(name); !known {
		n.weigh(ctx, o)
	}
	_, known := n.unopposed.Load(name)
	return o, known
}

// settleDoubt returns [ErrInDoubt] if this node has to stay out of a decision that has no outcome yet.
func (n *Node) settleDoubt(ctx context.Context, name string) error {
	o, inDoubt, err := n.doubted(name)
	if !inDoubt {
		return err
	}
	v := n.weigh(ctx, o)
	for !v.answered && time.Now().Before(n.linksDue()) && pace.Sleep(ctx, n.peers.trips(2)) == nil {
		v = n.weigh(ctx, o)
	}
	if v.undecided {
		return nil
	}
	if v.unopposed {
		n.record(ctx, []outcome.Outcome{o}, false)
	}
	if !n.logged(o.Topic) {
		return fmt.Errorf("%w: %q", ErrInDoubt, name)
	}
	return nil
}
