package outcomes

import (
	"cmp"
	"context"
	"time"

	"abad/aba"
	"abad/bft"
	"abad/internal/base/text"
	"abad/internal/node/peers"
	"abad/internal/node/spelling"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/handover"
	"abad/internal/protocol/outcome"
)

// Before protocol version 2 the log has no outcomes. These files have what a cluster needs that runs version 0 or 1
// ([legacy]), or has done so ([upgraded]). [earlierEras] is what both share.

// earlierEras changes the steps of [current] that outcomes and votes from those versions affect.
type earlierEras struct {
	current
	verdicts  verdictCache
	linksWait time.Duration // 0: the constant awaitLinks
}

// serveLegacy answers nodes that run those versions, or upgrade from them.
func (s *Service) serveLegacy() {
	peers.AskDecided.Serve(s.peers, s.serveDecided)
	peers.AskClaim.Serve(s.peers, s.serveClaim)
	peers.AskLocks.Serve(s.peers, func(ctx context.Context, from bft.ID, name string) (handover.Claim, error) {
		c, err := s.serveClaim(ctx, from, name)
		return handover.Claim{Locks: c.Locks, Voted: c.Voted}, err
	})
}

func (e *earlierEras) endEra(era uint64) error {
	if err := e.keepStances(era); err != nil || era > uint64(len(e.keys.Former)) {
		return err
	}
	return e.endBook(era)
}

func (e *earlierEras) name(ctx context.Context, kind outcome.Kind, name string) string {
	return spelling.Legacy(e.keys.Rules, name, func(name string) bool {
		if kind == outcome.Agreement {
			st, err := e.agreement(name)
			return err == nil && st.Agreed
		}
		m, done, other := e.conf.Replica.Decisions(), false, false
		_ = e.conf.Do(ctx, func() { // the caller will meet the same error
			st, _ := m.Lookup(name)
			done = st.State == decision.Done || m.Pruned(name)
			_, other = m.Lookup(text.Normal(name))
		})
		if done || other {
			return done
		}
		earlier, _ := e.askEarlierEras(ctx, name) // this node may be new, or was away when it was decided
		return earlier != nil
	})
}

// admitVote lets a vote from an era with rules 0 or 1 only be repeated.
func (e *earlierEras) admitVote(ctx context.Context, spelled string, value bool) (name string, known *decision.Result, err error) {
	if name = e.name(ctx, outcome.Vote, spelled); name != spelled { // rules 0 took it literally, and that vote binds this one
		if err := e.mayVote(ctx, spelled, value, false); err != nil {
			return "", nil, err
		}
		name = spelling.Legacy(e.keys.Rules, spelled, func(literal string) bool {
			_, closed, _ := e.voteState(ctx, literal) // the caller will meet the same error
			return closed
		})
	}
	if known, err = e.askEarlierEras(ctx, name); err == nil {
		err = e.mayVote(ctx, name, value, known != nil)
	}
	return name, known, err
}

// Under rules 0 and 1, a decision can end with its era: some node has the outcome, and the others have votes. So a node
// asks for the outcome before its first vote on a name. Package handover has the rules for when nobody answers.

// awaitLinks is how long after its start a node waits for links to its peers, because one of
// them may have the outcome. Later, those without a link are down.
const awaitLinks = 10 * time.Second

// askEarlierEras returns the outcome of a name in an earlier era, or nil. Under rules 2 it comes through the log instead.
func (e *earlierEras) askEarlierEras(ctx context.Context, name string) (earlier *decision.Result, err error) {
	if len(e.keys.Ended) == 0 || e.keys.Rules >= outcome.Rules || decision.CheckName(name) != nil {
		return nil, nil
	}
	if voted, closed, err := e.voteState(ctx, name); err != nil || voted || closed {
		return nil, err
	}
	e.awaitLinks(ctx)
	// An error only means that a peer does not know the outcome, or does not answer.
	_ = e.peers.AskAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		r, err := e.askResult(ctx, id, name)
		return func() bool { earlier = &r; return true }, err
	})
	return earlier, context.Cause(ctx)
}

// voteState reports whether this node knows its vote on a name, apart from its stance, and whether it knows an outcome.
func (s *Service) voteState(ctx context.Context, name string) (voted, closed bool, err error) {
	err = s.conf.Do(ctx, func() {
		m := s.conf.Replica.Decisions()
		st, _ := m.Lookup(name)
		voted, closed = st.Vote != aba.None, st.State == decision.Done || m.Pruned(name)
	})
	return voted, closed, err
}

// linksDue is when peers without a link count as down.
func (e *earlierEras) linksDue() time.Time {
	return e.head.Created().Add(cmp.Or(e.linksWait, awaitLinks))
}

// awaitLinks waits for links to all peers, if the node has just started. Under rules 0 and 1 a single one may be all
// that stands between faulty nodes and a second outcome.
func (e *earlierEras) awaitLinks(ctx context.Context) {
	ctx, cancel := context.WithDeadline(ctx, e.linksDue())
	defer cancel()
	for id := range e.peers.Others() {
		_ = e.peers.AwaitLink(ctx, id)
	}
}
