package node

import (
	"context"
	"slices"
	"strings"
	"time"

	"abad/bft"
	"abad/internal/agree"
	"abad/internal/codec"
	"abad/internal/outcome"
	"abad/internal/pace"
	"abad/store"
)

// Outcomes from before rules 2 are only in the stores of the members. A node that has one takes no vote and no
// proposal on that name, so f+1 such nodes leave too few for another outcome. The same f+1 put it into the log, where it
// outlives them. A certificate by an old key would not do in their place: former members can make one for any name.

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

// endBook deletes the book of agreements, which the store has from an era with other shares. If its outcomes have
// lasted until rules 2 came, they stay.
func (n *Node) endBook(era uint64) error {
	for _, book := range []struct {
		meta string
		era  uint64
	}{{agreedMeta, era}, {formerMeta, 1}} { // the outcomes of the first release prevail
		data, err := readRaw(n.store, book.meta)
		if data != nil && n.lastsUntilOutcomes(book.era) {
			err = n.keepAgreements(data)
		}
		if err != nil {
			return err
		}
	}
	return n.store.DropMeta(agreedMeta)
}

// lastsUntilOutcomes reports whether an era has the shares of the last era before rules 2.
func (n *Node) lastsUntilOutcomes(era uint64) bool {
	first := n.firstWithOutcomes()
	if n.config.Rules < outcome.Rules || era >= first {
		return false
	}
	for ; era+1 < first; era++ {
		if n.keys.In(era) != n.keys.In(era+1) || n.config.Former[era-1].Kept {
			return false
		}
	}
	return true
}

func (n *Node) keepAgreements(data []byte) error {
	book, err := agree.Restore(agree.Config{}, data)
	if err != nil {
		return err
	}
	for some := range slices.Chunk(book.Kept(), outcome.MaxPerBlock) {
		var records []store.Meta
		for _, a := range some {
			records = append(records, store.Meta{Name: earlierMeta + a.Name, Data: codec.Marshal(outcome.OfAgreement(a))})
		}
		if err := n.store.SetMetas(records); err != nil {
			return err
		}
	}
	return nil
}

// earlier returns an outcome that this node has stored, other than from the log.
func (n *Node) earlier(t outcome.Topic) (o outcome.Outcome, has bool) {
	if t.Kind == outcome.Agreement {
		has, _ = readMeta(n.store, earlierMeta+t.Name, &o)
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
	var list []outcome.Outcome
	for prefix, kind := range map[string]outcome.Kind{decidedMeta: outcome.Vote, closedMeta: outcome.Vote, earlierMeta: outcome.Agreement} {
		var names []string
		err := n.store.Metas(prefix, func(meta string, _ []byte) error {
			names = append(names, strings.TrimPrefix(meta, prefix))
			return ctx.Err()
		})
		if err != nil {
			return err
		}
		for _, name := range names {
			if t := (outcome.Topic{Kind: kind, Name: name}); !n.logged(t) {
				if o, has := n.earlier(t); has {
					list = append(list, o)
				}
			}
		}
	}
	if len(list) > 0 {
		n.config.Log.Info("putting outcomes from before rules 2 into the log; a change of the members waits for that", "outcomes", len(list))
	}
	backoff := pace.Backoff{Min: recordPause, Max: askPause}
	for {
		var answered bool
		if list, answered = n.record(ctx, list); answered && n.handing.Swap(false) && len(list) > 0 {
			backoff.Max = maxHandOverPause
			n.config.Log.Warn("too few members have some outcomes from before rules 2, so the log lacks them: start all members", "outcomes", len(list), "first", list[0].Topic.Name)
		}
		if len(list) == 0 || backoff.Wait(ctx) != nil {
			return nil
		}
	}
}
