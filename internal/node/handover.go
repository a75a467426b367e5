package node

import (
	"context"
	"slices"
	"strings"
	"time"

	"abad/bft"
	"abad/internal/decision"
	"abad/internal/handover"
	"abad/internal/logstore"
	"abad/internal/outcome"
)

// Outcomes from before rules 2 are only in the stores of the members. A node that has one takes no vote and no
// proposal on that name, so f+1 such nodes leave too few for another outcome. The same f+1 put it into the log, where it
// outlives them. A certificate by an old key would not do in their place: former members can make one for any name.
//
// Where fewer have stored an outcome, the others make up for it: see package handover and [Node.finishBook].

const (
	// earlierMeta is the prefix of the agreements from before rules 2.
	earlierMeta = "agreed/"
	// maxHandOverPause is how often peers are asked at least for what too few of them have endorsed. A peer that comes
	// back and has it asks by itself.
	maxHandOverPause = time.Minute
)

// rulesOf returns the rules of an era.
func (n *Node) rulesOf(era uint64) bft.Rules {
	if era <= uint64(len(n.config.Former)) {
		return n.config.Former[era-1].Rules
	}
	return n.config.Rules
}

// firstWithOutcomes returns the first era whose log has outcomes, if the present one has.
func (n *Node) firstWithOutcomes() uint64 {
	era := n.config.Ended.Era()
	for era > 1 && n.rulesOf(era-1) >= outcome.Rules {
		era--
	}
	return era
}

// earlier returns an outcome that this node has stored, other than from the log.
func (n *Node) earlier(t outcome.Topic) (o outcome.Outcome, has bool) {
	if t.Kind == outcome.Agreement {
		has, _ = logstore.ReadMeta(n.store, earlierMeta+t.Name, &o)
		return o, has
	}
	r, has, _ := readResult(n.store, t.Name)
	return outcome.OfVote(r), has
}

// handOver puts the outcomes from before rules 2 into the log. Until each is there, or n-f members have been asked for
// it, this node wants no change of the members: those who have it might leave.
func (n *Node) handOver(ctx context.Context) error {
	if !n.handing.Load() {
		return nil
	}
	if err := n.awaitOldBook(ctx); err != nil {
		return err
	}
	list, doubts, err := n.unlogged(ctx)
	if err != nil {
		return err
	}
	if len(list) > 0 {
		n.config.Log.Info("writing outcomes from before protocol version 2 to the log; a membership change waits for this", "outcomes", len(list))
	}
	backoff := n.recordPauses()
	for {
		weighed, changed := true, n.transport.LinksChanged()
		var unopposed []outcome.Outcome
		doubts = slices.DeleteFunc(doubts, func(name string) bool {
			s, err := n.stance(name)
			if err != nil || !s.InDoubt(n.verdicts.of(name)) || n.logged(outcome.Topic{Kind: outcome.Vote, Name: name}) {
				return err == nil // a store that cannot be read stops the node
			}
			poll, known := n.weigh(ctx, name, func(known handover.Verdict) bool { return !s.InDoubt(known) })
			if v, some := s.Submits(known); some {
				unopposed = append(unopposed, outcome.OfVote(decision.Result{Name: name, Value: v}))
			}
			weighed = weighed && (poll.Answered() || !s.InDoubt(known))
			return !s.InDoubt(known)
		})
		_, endorsed := n.record(ctx, unopposed, false)
		var answered bool
		list, answered = n.record(ctx, list, false)
		doubts = slices.DeleteFunc(doubts, func(name string) bool { return n.logged(outcome.Topic{Kind: outcome.Vote, Name: name}) })
		left := slices.Clone(doubts)
		for _, o := range list {
			left = append(left, o.Topic.Name)
		}
		if weighed && endorsed && answered && n.handing.Swap(false) && len(left) > 0 {
			backoff.Max = maxHandOverPause
			n.config.Log.Warn("too few members have some outcomes from before protocol version 2, so the log lacks them: start all members", "outcomes", len(left), "first", left[0])
		}
		if len(left) == 0 {
			return nil
		}
		if !n.handing.Load() {
			changed = nil
		}
		select {
		case <-changed:
		case <-time.After(backoff.Next()):
		case <-ctx.Done():
			return nil
		}
	}
}

// unlogged returns the outcomes from before rules 2 that this node has stored and the log lacks, and the names of the
// other votes of that time that have no outcome.
func (n *Node) unlogged(ctx context.Context) (stored []outcome.Outcome, open []string, err error) {
	for prefix, kind := range map[string]outcome.Kind{decidedMeta: outcome.Vote, closedMeta: outcome.Vote, stanceMeta: outcome.Vote, backedMeta: outcome.Vote, earlierMeta: outcome.Agreement} {
		var names []string
		err := n.store.Metas(prefix, func(meta string, _ []byte) error {
			names = append(names, strings.TrimPrefix(meta, prefix))
			return ctx.Err()
		})
		if err != nil {
			return nil, nil, err
		}
		for _, name := range names {
			t := outcome.Topic{Kind: kind, Name: name}
			if n.logged(t) {
				continue
			}
			switch o, has := n.earlier(t); {
			case !has:
				open = append(open, name)
			case prefix != stanceMeta && prefix != backedMeta:
				stored = append(stored, o)
			}
		}
	}
	slices.Sort(open)
	return stored, slices.Compact(open), nil
}
