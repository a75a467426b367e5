package outcomes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/node/head"
	"abad/internal/node/peers"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/handover"
	"abad/internal/protocol/outcome"
	"abad/ledger"
)

// Outcomes from before rules 2 are only in the stores of the members. A node that has one takes no vote and no
// proposal on that name, so f+1 such nodes leave too few for another outcome. The same f+1 put it into the log, where it
// outlives them. A certificate by an old key would not do in their place: former members can make one for any name.
//
// Where fewer have stored an outcome, the others make up for it: see package handover and [upgraded.finishBook].

const (
	// earlierMeta is the prefix of the agreements from before rules 2.
	earlierMeta = "agreed/"
	// maxHandOverPause is how often peers are asked at least for what too few of them have endorsed. A peer that comes
	// back and has it asks by itself.
	maxHandOverPause = time.Minute
	// unloggedMeta is where the store has [unlogged].
	unloggedMeta = "unlogged"
	// maxUnlogged is how many topics that record has at most. With more, the handover has hardly begun.
	maxUnlogged = 1 << 14
)

// upgraded is protocol version 2 in a cluster that has run an earlier one.
type upgraded struct {
	earlierEras
	handed   chan struct{} // closed when the members may change, see [upgraded.handOver]
	unread   *oldBook      // nil: there is none
	finished chan struct{} // closed when [upgraded.finishBook] has read it
}

// UseUpgraded is for a cluster that has left protocol version 0 or 1. It must come before all other calls. Tests set linksWait.
func (s *Service) UseUpgraded(linksWait time.Duration) {
	first := s.keys.Ended[:s.firstWithOutcomes()-1].Last().Height
	u := &upgraded{earlierEras: earlierEras{current: current{s, first}, linksWait: linksWait}}
	u.handed, u.finished = make(chan struct{}), make(chan struct{})
	u.verdicts.store, u.verdicts.first = s.store, s.firstWithOutcomes()
	s.use(u)
}

func (u *upgraded) prepareChange(ctx context.Context) error { return u.head.Await(ctx, u.handed) }

func (u *upgraded) open(bookStored bool) (height uint64, err error) {
	if height, err = u.current.open(bookStored); err == nil {
		u.unread, err = u.readOldBook()
	}
	if err == nil && u.unread == nil {
		close(u.finished)
	}
	return height, err
}

func (u *upgraded) tasks() []func(context.Context) error {
	return append(u.current.tasks(), func(ctx context.Context) error { return u.conf.Retry(ctx, u.handOver) })
}

func (u *upgraded) sign(ctx context.Context, r peers.OutcomeRequest) ([]byte, error) {
	return u.signIfFound(ctx, r, u.earlier, func(ctx context.Context, o outcome.Outcome) bool {
		return o.Topic.Kind == outcome.Vote && u.endorses(ctx, o) || u.nominated(ctx, o)
	})
}

func (u *upgraded) readAgreements(ctx context.Context) error {
	if err := u.finishBook(ctx); errors.Is(err, head.ErrStopped) {
		return nil // the driver says why
	} else if err != nil {
		return err
	}
	return u.current.readAgreements(ctx)
}

// admitProposal waits until this node knows which names were agreed on before rules 2.
func (u *upgraded) admitProposal(ctx context.Context) error { return u.head.Await(ctx, u.finished) }

func (u *upgraded) apply(h ledger.BlockHeader, found []agree.Payload) ([]outcome.Outcome, error) {
	final, err := u.current.apply(h, found)
	for _, o := range final {
		if own, has := u.earlier(o.Topic); has && err == nil && len(own.Value) > 0 && len(o.Value) > 0 && !slices.Equal(own.Value, o.Value) {
			u.conf.Log.Error("this node had a different outcome from before protocol version 2, which too few members knew: the outcome in the log prevails",
				"name", o.Topic.Name, "had", fmt.Sprintf("%x", own.Value))
		}
	}
	return final, err
}

func (u *upgraded) lookup(b *agree.Book, name string) (agree.Agreement, bool, error) {
	st, known, err := u.current.lookup(b, name)
	if err == nil && !st.Agreed {
		var o outcome.Outcome
		if final, err := logstore.ReadMeta(u.store, earlierMeta+name, &o); err != nil || final {
			return o.Agreement(), final, err
		}
	}
	return st, known, err
}

func (u *upgraded) prunable(height uint64) uint64 {
	if !pace.Closed(u.finished) {
		return 0
	}
	return u.current.prunable(height)
}

// firstWithOutcomes returns the first era whose log has outcomes, if the present one has.
func (s *Service) firstWithOutcomes() uint64 {
	era := s.keys.Ended.Era()
	for era > 1 && s.keys.RulesIn(era-1) >= outcome.Rules {
		era--
	}
	return era
}

// earlier returns an outcome that this node has stored, other than from the log.
func (s *Service) earlier(t outcome.Topic) (o outcome.Outcome, has bool) {
	if t.Kind == outcome.Agreement {
		has, _ = logstore.ReadMeta(s.store, earlierMeta+t.Name, &o)
		return o, has
	}
	r, has, _ := readResult(s.store, t.Name)
	return outcome.OfVote(r), has
}

// handOver puts the outcomes from before rules 2 into the log. Until each is there, or n-f members have been asked for
// it, this node approves no change of the members: those who have it might leave.
func (u *upgraded) handOver(ctx context.Context) error {
	if pace.Closed(u.handed) {
		return nil
	}
	if err := u.admitProposal(ctx); err != nil {
		return err
	}
	rest, err := u.readUnlogged(ctx)
	if err != nil {
		return err
	}
	var list []outcome.Outcome
	var doubts []string // the votes of that time that have no outcome
	for _, t := range rest.Topics {
		if err := decision.CheckName(t.Name); err != nil { // all peers would refuse it, and changes would wait for good
			u.conf.Log.Warn("a name from before protocol version 2 is not valid, so the log will lack its outcome", "err", err)
		} else if o, has := u.earlier(t); has {
			list = append(list, o)
		} else {
			doubts = append(doubts, t.Name)
		}
	}
	if len(list) > 0 {
		u.conf.Log.Info("writing outcomes from before protocol version 2 to the log; a membership change waits for this", "outcomes", len(list))
	}
	backoff := u.recordPauses()
	for {
		weighed, changed := true, u.peers.LinksChanged()
		var unopposed []outcome.Outcome
		doubts = slices.DeleteFunc(doubts, func(name string) bool {
			stance, err := u.stance(name)
			if err != nil || !stance.InDoubt(u.verdicts.of(name)) || u.logged(outcome.Topic{Kind: outcome.Vote, Name: name}) {
				return err == nil // a store that cannot be read stops the node
			}
			poll, known := u.weigh(ctx, name, func(known handover.Verdict) bool { return !stance.InDoubt(known) })
			if v, some := stance.Submits(known); some {
				unopposed = append(unopposed, outcome.OfVote(decision.Result{Name: name, Value: v}))
			}
			weighed = weighed && (poll.Answered() || !stance.InDoubt(known))
			return !stance.InDoubt(known)
		})
		_, endorsed := u.record(ctx, unopposed, false)
		var answered bool
		list, answered = u.record(ctx, list, false)
		doubts = slices.DeleteFunc(doubts, func(name string) bool { return u.logged(outcome.Topic{Kind: outcome.Vote, Name: name}) })
		u.saveUnlogged(&rest)
		left := slices.Clone(doubts)
		for _, o := range list {
			left = append(left, o.Topic.Name)
		}
		if len(left) == 0 {
			u.allowChanges()
			return nil
		}
		if weighed && endorsed && answered && u.allowChanges() {
			backoff.Max = maxHandOverPause
			u.conf.Log.Warn("too few members have some outcomes from before protocol version 2, so the log lacks them: start all members", "outcomes", len(left), "first", left[0])
		}
		if pace.Closed(u.handed) {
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

// allowChanges reports whether changes had to wait until now. Only [upgraded.handOver] calls it.
func (u *upgraded) allowChanges() (waited bool) {
	if waited = !pace.Closed(u.handed); waited {
		close(u.handed)
	}
	return waited
}

// unlogged has the topics from before rules 2 of which this node has an outcome or a stance, and the log has nothing. They only
// become fewer, so one search of the store is enough.
type unlogged struct {
	First  uint64          `cbor:"0,keyasint"` // see [Service.firstWithOutcomes]
	Topics []outcome.Topic `cbor:"1,keyasint,omitempty"`

	saved bool
}

func (s *Service) readUnlogged(ctx context.Context) (rest unlogged, err error) {
	if rest.saved, err = logstore.ReadMeta(s.store, unloggedMeta, &rest); err != nil {
		return rest, err
	}
	if !rest.saved || rest.First != s.firstWithOutcomes() {
		rest = unlogged{First: s.firstWithOutcomes()}
		if rest.Topics, err = s.findUnlogged(ctx); err != nil {
			return rest, err
		}
	}
	s.saveUnlogged(&rest)
	return rest, nil
}

// saveUnlogged drops the topics that the log has by now, and stores the others.
func (s *Service) saveUnlogged(rest *unlogged) {
	before := len(rest.Topics)
	rest.Topics = slices.DeleteFunc(rest.Topics, s.logged)
	if (!rest.saved || len(rest.Topics) < before) && len(rest.Topics) <= maxUnlogged && logstore.HasRoom(s.store) {
		rest.saved = s.store.SetMeta(unloggedMeta, codec.Marshal(rest)) == nil // a store that fails stops the node
	}
}

// findUnlogged reads all results and stances.
func (s *Service) findUnlogged(ctx context.Context) (topics []outcome.Topic, err error) {
	for prefix, kind := range map[string]outcome.Kind{decidedMeta: outcome.Vote, closedMeta: outcome.Vote, stanceMeta: outcome.Vote, backedMeta: outcome.Vote, earlierMeta: outcome.Agreement} {
		err := s.store.Metas(prefix, func(meta string, _ []byte) error {
			if t := (outcome.Topic{Kind: kind, Name: strings.TrimPrefix(meta, prefix)}); !s.logged(t) {
				topics = append(topics, t)
			}
			return ctx.Err()
		})
		if err != nil {
			return nil, err
		}
	}
	slices.SortFunc(topics, func(a, b outcome.Topic) int { return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name)) })
	return slices.Compact(topics), nil
}
