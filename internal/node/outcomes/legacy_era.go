package outcomes

import (
	"context"
	"fmt"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/log/fresh"
	"abad/internal/log/logstore"
	"abad/internal/node/peers"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/ledger"
	"abad/store"
)

const (
	// formerMeta has the agreements of the first release. Their outcomes end or are handed over with the first key, like all others.
	formerMeta = "former-agreements"
	// resultCost limits how often a peer is asked for results. Many decisions can stay open for ever, and must not use up
	// what it allows for all requests of this node.
	resultCost = 15 * time.Millisecond
)

// legacy is an era with protocol version 0 or 1. A vote is final with its certificate, and an agreement with its last proposal.
type legacy struct {
	earlierEras
	former *agree.Book // of the first release; nil: there is none
}

// UseLegacy is for an era with protocol version 0 or 1. It must come before all other calls. Tests set linksWait.
func (s *Service) UseLegacy(linksWait time.Duration) {
	s.use(&legacy{earlierEras: earlierEras{current: current{Service: s}, linksWait: linksWait}})
	peers.AskResultNames.Serve(s.peers, (&resultNames{store: s.store}).serve)
}

func (l *legacy) open(bool) (height uint64, err error) {
	a := l.agreer
	data, err := logstore.RawMeta(l.store, formerMeta)
	if data != nil && len(l.keys.Former) == 0 {
		l.former, err = agree.Restore(a.config, data)
	}
	if err != nil {
		return 0, err
	}
	return a.book.Height(), l.keepBookKey(a.config.After)
}

func (l *legacy) tasks() (list []func(context.Context) error) {
	for id := range l.peers.Others() {
		list = append(list, func(ctx context.Context) error {
			if l.head.WaitStarted(ctx) == nil {
				l.keepAsking(ctx, id)
			}
			return nil
		})
	}
	return list
}

func (l *legacy) waitOutcomes(context.Context, uint64) error {
	return fmt.Errorf("%w: under protocol version %d it does not contain the outcomes of decisions and agreements; abad member renew activates protocol version %d",
		fresh.ErrUnconfirmed, l.keys.Rules, outcome.Rules)
}

func (l *legacy) result(name string) (decision.Result, bool) { return l.decider.ownResult(name) }

func (l *legacy) encode(r decision.Result) []byte {
	if l.keys.Rules < 1 { // the node can go back to release 112e69c, which refuses results with a number
		r.Number = 0
	}
	return codec.Marshal(r)
}

func (*legacy) certifies() bool { return true }

func (l *legacy) sign(context.Context, peers.OutcomeRequest) ([]byte, error) {
	return nil, l.noSuchSignature()
}

func (l *legacy) readAgreements(ctx context.Context) error {
	for {
		lastChance := l.head.Over() // in the next era nobody can check these proposals
		if l.conf.Reader.WaitHeight(ctx, l.agreer.height+1) != nil || ctx.Err() != nil && !lastChance {
			return l.agreer.save()
		}
		began := time.Now()
		if more, err := l.readNext(ctx); !more {
			return err
		}
		// So forged proposals take at most a quarter of a processor. Since rules 2 a block has a limit for them.
		if rest := 3 * time.Since(began); rest > time.Millisecond {
			_ = pace.Sleep(ctx, rest)
		}
	}
}

func (l *legacy) apply(h ledger.BlockHeader, found []agree.Payload) ([]outcome.Outcome, error) {
	l.agreer.book.Block(h.Epoch, found)
	return nil, nil
}

func (*legacy) progress(uint64) []store.Meta { return nil }

func (l *legacy) lookup(b *agree.Book, name string) (st agree.Agreement, known bool, err error) {
	if st, known = b.Lookup(name); !st.Agreed && l.former != nil {
		if old, _ := l.former.Lookup(name); old.Agreed {
			return old, true, nil
		}
	}
	return st, known, nil
}

// keepAsking asks a peer for the results of open decisions, under rules 0 or 1. Peers that have a certificate have
// deleted the votes, so votes may never come.
func (s *Service) keepAsking(ctx context.Context, id bft.ID) {
	for {
		if _, err := s.decider.awaitWanted(ctx, s.decider.Wanted); err != nil {
			return
		}
		retry.Ask(ctx, s.peers, id, func() retry.Result {
			names := s.decider.Wanted()
			if len(names) == 0 {
				return retry.Done
			}
			for _, name := range names {
				r, err := s.askResult(ctx, id, name)
				if err == nil {
					s.tellResult(ctx, r)
					continue
				}
				s.conf.Log.Debug("outcome of a decision", "peer", id, "name", name, "err", err)
				if ctx.Err() != nil || !s.peers.Answers(id) {
					break
				}
			}
			_ = pace.Sleep(ctx, time.Duration(len(names)-1)*resultCost)
			return retry.InVain
		})
	}
}

// Wanted returns the names to ask for. It includes names that clients wait for, because this node
// may never hear of those otherwise.
func (d *Decider) Wanted() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	names := d.pending
	for name := range d.awaited {
		if !slices.Contains(d.pending, name) {
			names = append(names[:len(names):len(names)], name)
		}
	}
	return names
}

// askResult asks a peer for a result, under rules 0 or 1.
func (s *Service) askResult(ctx context.Context, id bft.ID, name string) (decision.Result, error) {
	r, err := s.askCertified(ctx, id, name)
	if err != nil {
		return r, err
	}
	return r, s.confirmResult(ctx, r, s.peers.Patience())
}

// confirmResult returns an error if a certificate is not enough. Former members can sign anything with their old shares, so a
// result from their time counts only if f+1 present members have it.
func (s *Service) confirmResult(ctx context.Context, r decision.Result, patience time.Duration) error {
	if r.Era > uint64(len(s.keys.Former)) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	have := 0
	_ = s.peers.AskUntil(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		other, err := s.askCertified(ctx, id, r.Name)
		return func() bool {
			if other.Value == r.Value {
				have++
			}
			return have >= s.peers.Quorum.Amplify()
		}, err
	})
	if have < s.peers.Quorum.Amplify() {
		return fmt.Errorf("only %d members have this outcome of era %d", have, r.Era)
	}
	return nil
}

// askCertified asks a peer for a result, and checks its certificate.
func (s *Service) askCertified(ctx context.Context, id bft.ID, name string) (r decision.Result, err error) {
	if r, err = peers.AskDecided.Ask(ctx, s.peers, id, name); err != nil {
		return r, err
	}
	return decision.Proved(s.keys.In(r.Era), s.conf.Cluster, name, r)
}

func (s *Service) serveDecided(_ context.Context, _ bft.ID, name string) (r decision.Result, err error) {
	r, known, err := readResult(s.store, name)
	if err == nil && (!known || r.Pruned) {
		err = fmt.Errorf("decision %q: %w", name, store.ErrNotFound)
	}
	r.Number = 0
	return r, err
}
