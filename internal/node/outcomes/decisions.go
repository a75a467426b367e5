package outcomes

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"abad/internal/base/pace"
	"abad/internal/node/head"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
)

// Vote casts this node's vote on a name. When it returns, the vote is durable. A new node first
// waits until f+1 others confirm that it is new. A vote from an era with rules 0 or 1
// can only be repeated. The errors are [decision.ErrName], [decision.ErrVoted], [decision.ErrDecided],
// [decision.ErrPruned], [decision.ErrTooMany], [decision.ErrSilent], [DoubtError] and [head.ErrStopped].
func (s *Service) Vote(ctx context.Context, name string, value bool) error {
	if err := s.head.WaitStarted(ctx); err != nil {
		return err
	}
	name, known, err := s.protocol.admitVote(ctx, name, value)
	if err != nil {
		return err
	}
	looked := s.conf.Do(ctx, func() {
		err = s.decider.Input(decision.Vote{Name: name, Value: value})
		if err == nil && known != nil { // then the vote is not sent
			err = s.decider.Input(decision.Known{Result: *known})
		}
		if err == nil {
			err = s.flush()
		}
	})
	return errors.Join(looked, err)
}

// flush makes the decisions durable, or stops the node. It runs on the driver's goroutine.
func (s *Service) flush() error {
	if err := s.conf.Flush(); err != nil {
		s.conf.Fail(err)
		return head.ErrStopped
	}
	return nil
}

// Decision returns what this node knows about a name. The errors are [decision.ErrUnknown] and
// [decision.ErrPruned].
func (s *Service) Decision(ctx context.Context, name string) (decision.Status, error) {
	var st decision.Status
	var known, pruned bool
	m := s.conf.Replica.Decisions()
	name = s.protocol.name(ctx, outcome.Vote, name)
	err := s.conf.Do(ctx, func() {
		// The news of its outcome may still be on its way from the agreer, or have been one of too many at once.
		if st, known = m.Lookup(name); known && len(st.Certificate) == 0 {
			s.decider.Inform(decision.Logged{Name: name})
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
func (s *Service) WaitDecision(ctx context.Context, name string) (decision.Status, error) {
	name = s.protocol.name(ctx, outcome.Vote, name)
	if err := decision.CheckName(name); err != nil {
		return decision.Status{}, err
	}
	defer s.decider.await(name)()
	var st decision.Status
	var err error
	if ended := s.head.Changed.WaitOrStop(ctx, s.head.Stopped(), head.ErrStopped, func() bool {
		st, err = s.Decision(ctx, name)
		return err != nil && !errors.Is(err, decision.ErrUnknown) || len(st.Certificate) > 0
	}); ended != nil {
		return st, ended
	}
	return st, err
}

// Decisions returns up to limit decisions, open ones first, and how many there are in total. It
// skips the first ones, as many as from says. Of the others the last [decision.MaxKept] are in the
// list, and [Service.Decision] knows them all.
func (s *Service) Decisions(ctx context.Context, from, limit int) (list []decision.Status, total int, err error) {
	var partial bool
	err = s.conf.Do(ctx, func() {
		list, total = s.conf.Replica.Decisions().List(from, limit)
		partial = s.decider.newest.partial
	})
	if err == nil && partial {
		pace.Wake(s.listWanted)
		if err = s.head.Await(ctx, s.listComplete); err == nil {
			return s.Decisions(ctx, from, limit)
		}
	}
	if err != nil {
		return nil, 0, err
	}
	for i, st := range list {
		if st.State != "" {
			continue
		}
		own, stored, broken := readResult(s.store, st.Name)
		o, logged, err := readOutcome(s.store, outcome.Topic{Kind: outcome.Vote, Name: st.Name})
		if err := errors.Join(broken, err); err != nil {
			return nil, 0, err
		}
		if r, known := outcome.Prevailing(own, stored, o, logged); known && !r.Pruned {
			list[i] = r.Status()
		}
	}
	return slices.DeleteFunc(list, func(st decision.Status) bool { return st.State == "" }), total, nil // pruned meanwhile
}

// PruneDecision deletes the outcome of a certified decision. From then on its name gives
// [decision.ErrPruned].
func (s *Service) PruneDecision(ctx context.Context, name string) error {
	name = s.protocol.name(ctx, outcome.Vote, name)
	var err error
	looked := s.conf.Do(ctx, func() {
		if r, _ := s.decider.StoredResult(name); len(r.Certificate) == 0 {
			err = fmt.Errorf("%w: %q is not decided here", decision.ErrUnknown, name)
			return
		}
		err = s.decider.prune(name)
	})
	return errors.Join(looked, err)
}
