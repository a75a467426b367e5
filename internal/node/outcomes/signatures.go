package outcomes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/log/logstore"
	"abad/internal/node/peers"
	"abad/internal/node/signer"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/store"
)

// An outcome is final when the log has its record (see package outcome). Here records and certificates are
// signed. [Service.submitRecord] submits them, and the agreer reads them.

// recordPauses returns the pauses between attempts to get a record into the log.
func (s *Service) recordPauses() pace.Backoff {
	return pace.Backoff{Min: s.peers.Trips(2), Max: retry.Hold}
}

const outcomePrefix = "outcome/"

// outcomeMeta is where the store has an outcome from the log. It is never deleted.
func outcomeMeta(t outcome.Topic) string {
	return fmt.Sprintf("%s%d/%s", outcomePrefix, t.Kind, t.Name)
}

func readOutcome(s *store.Store, t outcome.Topic) (o outcome.Outcome, logged bool, err error) {
	if logged, err = logstore.ReadMeta(s, outcomeMeta(t), &o); err != nil {
		err = fmt.Errorf("outcome of %q: %w", t.Name, err)
	}
	return o, logged, err
}

// logged reports whether this node has read an outcome of the topic. A store that cannot be read stops the node.
func (s *Service) logged(t outcome.Topic) bool {
	_, logged, _ := readOutcome(s.store, t)
	return logged
}

// DecidedMessage is what nodes sign for the certificate of a vote.
func (s *Service) DecidedMessage(name string, value bool) []byte {
	return coin.DecidedMessage(s.conf.Cluster, s.keys.Ended.Era(), name, value)
}

// voteMessage is what nodes sign for the record of a vote if they endorse it, and otherwise for its certificate.
func (s *Service) voteMessage(name string, value, endorse bool) []byte {
	return s.requestedMessage(peers.OutcomeRequest{Outcome: outcome.OfVote(decision.Result{Name: name, Value: value}), Certificate: !endorse})
}

// signVote queues this node's share for a decided vote.
func (s *Service) signVote(in decision.Decided) {
	s.conf.Signer.Queue(func(ctx context.Context) error {
		return s.conf.Tell(ctx, decision.Signed{Name: in.Name, Share: s.conf.Key.Sign(s.voteMessage(in.Name, in.Value, in.Endorse)), Endorse: in.Endorse})
	})
}

// combineVote queues the job that makes the record or the certificate of a vote, or finds out which shares are bad.
func (s *Service) combineVote(in decision.Combine) {
	s.conf.Signer.Queue(func(ctx context.Context) error {
		r := decision.Result{Name: in.Name, Value: in.Value}
		sigs, bad := signer.CombineShares(s.conf.Key, [][]byte{s.voteMessage(in.Name, in.Value, in.Endorse)}, in.Shares)
		switch {
		case sigs == nil:
			return s.conf.Tell(ctx, decision.BadShares{Name: in.Name, Peers: bad, Endorse: in.Endorse})
		case in.Endorse:
			s.records.add(outcome.Record{Outcome: outcome.OfVote(r), Era: s.keys.Ended.Era(), Signature: sigs[0]})
			return nil
		}
		r.Certificate = sigs[0]
		return s.conf.Tell(ctx, decision.Certified{Result: r})
	})
}

// recordAgreements puts the agreements that the book has nominated into the log.
func (s *Service) recordAgreements(ctx context.Context) error {
	a := s.agreer
	backoff := s.recordPauses()
	for {
		var nominated []agree.Agreement
		if a.wait(ctx, nil, func(b *agree.Book) bool { nominated = b.Kept(); return len(nominated) > 0 }) != nil {
			return nil
		}
		var list []outcome.Outcome
		for _, st := range nominated {
			list = append(list, outcome.OfAgreement(st))
		}
		if left, _ := s.record(ctx, list, true); len(left) == 0 {
			backoff = s.recordPauses()
		} else if backoff.Wait(ctx) != nil {
			return nil
		}
	}
}

// recordsAtOnce is for how many outcomes a node asks its peers at a time.
const recordsAtOnce = 8

// record asks the peers to endorse outcomes, and puts them into the log. It returns those that are not there in the
// end, and whether n-f members have answered for each of them. See [Service.gatherSignature] for expected.
func (s *Service) record(ctx context.Context, list []outcome.Outcome, expected bool) (left []outcome.Outcome, answered bool) {
	answered = true
	for some := range slices.Chunk(list, recordsAtOnce) {
		var asking sync.WaitGroup
		answers := make([]int, len(some))
		for i, o := range some {
			if ctx.Err() != nil || s.logged(o.Topic) {
				continue
			}
			asking.Go(func() {
				r := outcome.Record{Outcome: o, Era: s.keys.Ended.Era()}
				if r.Signature, answers[i] = s.gatherSignature(ctx, peers.OutcomeRequest{Outcome: o}, expected); r.Signature != nil {
					s.submitRecord(ctx, r)
				}
			})
		}
		asking.Wait()
		for i, o := range some {
			if !s.logged(o.Topic) {
				left, answered = append(left, o), answered && answers[i] >= s.peers.Quorum.Wait()
			}
		}
	}
	return left, answered && ctx.Err() == nil
}

// GatherResult makes the certificate of a vote that the log has, with the present key.
func (s *Service) GatherResult(ctx context.Context, name string) (decision.Result, error) {
	o, logged, err := readOutcome(s.store, outcome.Topic{Kind: outcome.Vote, Name: name})
	r := o.Result()
	if err != nil || !logged || r.Pruned {
		return r, errors.Join(decision.ErrUnknown, err)
	}
	r.Era = s.keys.Ended.Era()
	if r.Certificate, _ = s.gatherSignature(ctx, peers.OutcomeRequest{Outcome: o, Certificate: true}, true); r.Certificate == nil {
		return r, fmt.Errorf("too few members sign the certificate of %q", name)
	}
	return r, nil
}

func (s *Service) requestedMessage(r peers.OutcomeRequest) []byte {
	if r.Certificate {
		return s.DecidedMessage(r.Outcome.Topic.Name, r.Outcome.Result().Value)
	}
	return r.Outcome.Message(s.conf.Cluster, s.keys.Ended.Era())
}

// sureOfEarlierEras reports whether the store has reached the present era. Until then its blocks, and the outcomes in
// them, may rest on a retired key alone.
func (s *Service) sureOfEarlierEras() bool { return s.head.Height() >= s.keys.Ended.Last().Height }

// gatherSignature signs, asks all peers for their shares, and combines the first f+1 that are good. If there are fewer,
// it returns nil, and how many members have answered. If every correct peer is expected to have the outcome sooner or later,
// those that lack it are asked again, until it is the turn of other outcomes.
func (s *Service) gatherSignature(ctx context.Context, r peers.OutcomeRequest, expected bool) (signature []byte, answers int) {
	if !s.sureOfEarlierEras() {
		return nil, 0
	}
	msg := s.requestedMessage(r)
	shares := signer.NewCollector(s.conf.Key, msg)
	add := func(from bft.ID, share []byte) (enough bool) {
		if answers++; len(share) == 0 {
			return false
		}
		if sigs, _ := shares.Add(from, share); sigs != nil {
			signature = sigs[0]
		}
		return signature != nil
	}
	if add(s.peers.Self, s.conf.Key.Sign(msg)) {
		return signature, answers
	}
	patience := s.peers.Patience()
	if expected {
		patience += peers.AskTimeout
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	_ = s.peers.Patient().AskUntil(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		share, err := peers.AskOutcome.Ask(ctx, s.peers, id, r)
		if expected && len(share) == 0 {
			err = peers.ErrNotYet
		}
		return func() bool { return add(id, share) }, err
	})
	return signature, answers
}

// serveOutcome answers [peers.AskOutcome].
func (s *Service) serveOutcome(ctx context.Context, _ bft.ID, r peers.OutcomeRequest) ([]byte, error) {
	if err := r.Outcome.Check(); err != nil {
		return nil, err
	}
	return s.protocol.sign(ctx, r)
}

func (s *Service) noSuchSignature() error {
	return fmt.Errorf("protocol version %d has no such signature", s.keys.Rules)
}

// signIfFound returns this node's share, or nil unless it has found the outcome itself. See [outcome.Findings] for stored and reached.
func (s *Service) signIfFound(ctx context.Context, r peers.OutcomeRequest, stored func(outcome.Topic) (outcome.Outcome, bool), reached func(context.Context, outcome.Outcome) bool) ([]byte, error) {
	t := r.Outcome.Topic
	if !s.agreer.opened || r.Certificate && (t.Kind != outcome.Vote || len(r.Outcome.Value) == 0) {
		return nil, s.noSuchSignature()
	}
	if !s.sureOfEarlierEras() {
		return nil, errors.New("this node lacks blocks of earlier eras")
	}
	ctx, cancel := context.WithTimeout(ctx, retry.Hold)
	defer cancel()
	if r.Certificate { // the peer has read it in the log
		_ = s.agreer.wait(ctx, nil, func(*agree.Book) bool { return s.logged(t) })
	}
	var err error
	found := outcome.Findings{
		Logged: func(t outcome.Topic) (outcome.Outcome, bool) {
			o, logged, broken := readOutcome(s.store, t)
			err = errors.Join(err, broken)
			return o, logged
		},
		Stored:  stored,
		Reached: func(o outcome.Outcome) bool { return reached(ctx, o) },
	}
	if !found.Signs(r.Outcome, r.Certificate) || err != nil {
		return nil, err
	}
	return s.conf.Key.Sign(s.requestedMessage(r)), nil
}

// nominated reports whether the proposals on a name have reached an outcome. It waits for the block with the last of them.
func (s *Service) nominated(ctx context.Context, o outcome.Outcome) (reached bool) {
	if o.Topic.Kind != outcome.Agreement {
		return false
	}
	_ = s.agreer.wait(ctx, nil, func(b *agree.Book) bool {
		st, _ := b.Lookup(o.Topic.Name)
		reached = st.Agreed && outcome.OfAgreement(st).Equal(o)
		return st.Agreed || b.Height() >= o.At.Block
	})
	return reached
}
