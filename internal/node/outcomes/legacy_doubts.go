package outcomes

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/node/peers"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/handover"
	"abad/internal/protocol/outcome"
)

// Package handover has the rules for votes that were open when an era with rules 0 or 1 ended. Here the node asks its
// peers for the claims that these rules weigh.

// ErrInDoubt refuses a vote on a name that may have been decided in such an era.
var ErrInDoubt = errors.New("the name may have been decided before protocol version 2")

// DoubtError is an [ErrInDoubt] with the members whose answers or votes would settle it. There are none if only an upgrade can.
type DoubtError struct{ Awaited []bft.ID }

func (e DoubtError) Error() string { return ErrInDoubt.Error() + ", and waits for " + e.Awaits() }
func (e DoubtError) Unwrap() error { return ErrInDoubt }

// Awaits returns a text like "members 1, 3".
func (e DoubtError) Awaits() string {
	if len(e.Awaited) == 0 {
		return "the upgrade to that version"
	}
	var ids []string
	for _, id := range e.Awaited {
		ids = append(ids, strconv.Itoa(int(id)))
	}
	if len(ids) == 1 {
		return "member " + ids[0]
	}
	return "members " + strings.Join(ids, ", ")
}

func (s *Service) claim(ctx context.Context, name string) (handover.Claim, error) {
	stance, broken := s.stance(name)
	voted, _, stopped := s.voteState(ctx, name)
	r, _, err := readResult(s.store, name)
	return stance.Report(r, voted), errors.Join(broken, stopped, err)
}

func (s *Service) serveClaim(ctx context.Context, _ bft.ID, name string) (handover.Claim, error) {
	if err := decision.CheckName(name); err != nil {
		return handover.Claim{}, err
	}
	return s.claim(ctx, name)
}

func (s *Service) askClaim(ctx context.Context, id bft.ID, name string) (handover.Claim, error) {
	c, err := peers.AskClaim.Ask(ctx, s.peers, id, name)
	if peers.Refused(err) {
		return peers.AskLocks.Ask(ctx, s.peers, id, name)
	}
	return c, err
}

// weigh asks the members for their claims, until what is known is enough or no more will answer.
func (e *earlierEras) weigh(ctx context.Context, name string, enough func(handover.Verdict) bool) (*handover.Poll, handover.Verdict) {
	own, err := e.claim(ctx, name)
	poll := handover.NewPoll(e.peers.Quorum, e.peers.Self, own)
	if err != nil { // the node is stopping
		return poll, handover.Verdict{}
	}
	if known := e.verdicts.add(name, poll.Verdict()); enough(known) {
		return poll, known
	}
	_ = e.peers.Patient().AskAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		c, err := e.askClaim(ctx, id, name)
		return func() bool {
			poll.Add(id, c)
			return enough(e.verdicts.add(name, poll.Verdict()))
		}, err
	})
	return poll, e.verdicts.of(name)
}

// endorses reports whether this node endorses the outcome of a vote that it has not stored.
func (e *earlierEras) endorses(ctx context.Context, o outcome.Outcome) bool {
	r := o.Result()
	stance, broken := e.stance(r.Name)
	voted, _, stopped := e.voteState(ctx, r.Name)
	if errors.Join(broken, stopped) != nil || r.Pruned || !stance.MayEndorse(r.Value, voted) {
		return false
	}
	endorses := func(known handover.Verdict) bool { return stance.Endorses(r.Value, voted, known) }
	_, known := e.weigh(ctx, r.Name, endorses)
	return endorses(known)
}

// mayVote returns why this node must not cast a vote: it differs from an earlier one, or the node has to stay out of a
// decision that has no outcome yet. known says that a peer has told the outcome.
func (e *earlierEras) mayVote(ctx context.Context, name string, vote, known bool) error {
	if len(e.keys.Ended) == 0 || decision.CheckName(name) != nil {
		return nil
	}
	stance, err := e.stance(name)
	if err != nil || stance == (handover.Stance{}) {
		return err
	}
	voted, closed, err := e.voteState(ctx, name)
	if err != nil || voted {
		return err
	}
	if err := stance.Repeats(name, vote); err != nil || closed || known {
		return err
	}
	may := func(known handover.Verdict) bool { return stance.MayVote(vote, e.keys.Rules, known) }
	poll, verdict := e.weigh(ctx, name, may)
	for !may(verdict) && !poll.Answered() && time.Now().Before(e.linksDue()) && pace.Sleep(ctx, e.peers.Trips(2)) == nil {
		poll, verdict = e.weigh(ctx, name, may)
	}
	if may(verdict) {
		return nil
	}
	if v, some := stance.Submits(verdict); some && e.keys.Rules < outcome.Rules {
		return fmt.Errorf("%q: %w", name, DoubtError{})
	} else if some {
		e.record(ctx, []outcome.Outcome{outcome.OfVote(decision.Result{Name: name, Value: v})}, false)
	}
	if !e.logged(outcome.Topic{Kind: outcome.Vote, Name: name}) {
		return fmt.Errorf("%q: %w", name, DoubtError{poll.Awaited(e.peers.Self)})
	}
	return nil
}
