package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"abad/bft"
	"abad/coin"
	"abad/internal/agree"
	"abad/internal/codec"
	"abad/internal/decision"
	"abad/internal/logstore"
	"abad/internal/outcome"
	"abad/internal/pace"
	"abad/internal/retry"
	"abad/internal/wire"
	"abad/store"
)

// Since rules 2 an outcome is final when the log has its record (see package outcome). Here records and certificates are
// signed. [Node.submitRecord] submits them, and the agreer reads them.

// recordPauses returns the pauses between attempts to get a record into the log.
func (n *Node) recordPauses() pace.Backoff {
	return pace.Backoff{Min: n.peers.trips(2), Max: retry.Hold}
}

// outcomeMeta is where the store has an outcome from the log. It is never deleted.
func outcomeMeta(t outcome.Topic) string { return fmt.Sprintf("outcome/%d/%s", t.Kind, t.Name) }

func readOutcome(s *store.Store, t outcome.Topic) (o outcome.Outcome, logged bool, err error) {
	if logged, err = logstore.ReadMeta(s, outcomeMeta(t), &o); err != nil {
		err = fmt.Errorf("outcome of %q: %w", t.Name, err)
	}
	return o, logged, err
}

// logged reports whether this node has read an outcome of the topic. A store that cannot be read stops the node.
func (n *Node) logged(t outcome.Topic) bool {
	_, logged, _ := readOutcome(n.store, t)
	return logged
}

// tellOutcome tells the decisions of an outcome that is stored.
func (n *Node) tellOutcome(ctx context.Context, o outcome.Outcome) {
	if own, has := n.earlier(o.Topic); has && len(own.Value) > 0 && len(o.Value) > 0 && !slices.Equal(own.Value, o.Value) {
		n.config.Log.Error("this node had a different outcome from before protocol version 2, which too few members knew: the outcome in the log prevails",
			"name", o.Topic.Name, "had", fmt.Sprintf("%x", own.Value))
	}
	if o.Topic.Kind == outcome.Vote {
		_ = n.driver.tellDecisions(ctx, decision.Logged{Name: o.Topic.Name}) // a restart finds it in the store
	}
}

// endorse signs the record of a decided vote.
func (c *certifier) endorse(in decision.Decided) {
	c.add(func(ctx context.Context) error {
		msg := outcome.OfVote(decision.Result{Name: in.Name, Value: in.Value}).Message(c.cluster, c.keys.Ended.Era())
		return c.tellDecisions(ctx, decision.Signed{Name: in.Name, Share: c.key.Sign(msg), Endorse: true})
	})
}

// combineRecord makes the record of a vote and passes it on, or finds out which shares are bad.
func (c *certifier) combineRecord(in decision.Combine, submit func(outcome.Record)) {
	c.add(func(ctx context.Context) error {
		r := outcome.Record{Outcome: outcome.OfVote(decision.Result{Name: in.Name, Value: in.Value}), Era: c.keys.Ended.Era()}
		sigs, bad := c.combineShares([][]byte{r.Outcome.Message(c.cluster, r.Era)}, in.Shares)
		if sigs == nil {
			return c.tellDecisions(ctx, decision.BadShares{Name: in.Name, Peers: bad, Endorse: true})
		}
		r.Signature = sigs[0]
		submit(r)
		return nil
	})
}

// recordAgreements puts the agreements that the book has nominated into the log.
func (n *Node) recordAgreements(ctx context.Context) {
	a := n.agreer
	backoff := n.recordPauses()
	for a.inLog {
		var nominated []agree.Agreement
		if a.wait(ctx, nil, func(b *agree.Book) bool { nominated = b.Kept(); return len(nominated) > 0 }) != nil {
			return
		}
		var list []outcome.Outcome
		for _, st := range nominated {
			list = append(list, outcome.OfAgreement(st))
		}
		if left, _ := n.record(ctx, list, true); len(left) == 0 {
			backoff = n.recordPauses()
		} else if backoff.Wait(ctx) != nil {
			return
		}
	}
}

// recordsAtOnce is for how many outcomes a node asks its peers at a time.
const recordsAtOnce = 8

// record asks the peers to endorse outcomes, and puts them into the log. It returns those that are not there in the
// end, and whether n-f members have answered for each of them. See [Node.gatherSignature] for expected.
func (n *Node) record(ctx context.Context, list []outcome.Outcome, expected bool) (left []outcome.Outcome, answered bool) {
	answered = true
	for some := range slices.Chunk(list, recordsAtOnce) {
		var asking sync.WaitGroup
		answers := make([]int, len(some))
		for i, o := range some {
			if ctx.Err() != nil || n.logged(o.Topic) {
				continue
			}
			asking.Go(func() {
				r := outcome.Record{Outcome: o, Era: n.config.Ended.Era()}
				if r.Signature, answers[i] = n.gatherSignature(ctx, outcomeRequest{Outcome: o}, expected); r.Signature != nil {
					n.submitRecord(ctx, r)
				}
			})
		}
		asking.Wait()
		for i, o := range some {
			if !n.logged(o.Topic) {
				left, answered = append(left, o), answered && answers[i] >= n.quorum.Wait()
			}
		}
	}
	return left, answered && ctx.Err() == nil
}

// gatherResult makes the certificate of a vote that the log has, with the present key.
func (n *Node) gatherResult(ctx context.Context, name string) (decision.Result, error) {
	o, logged, err := readOutcome(n.store, outcome.Topic{Kind: outcome.Vote, Name: name})
	r := o.Result()
	if err != nil || !logged || r.Pruned {
		return r, errors.Join(decision.ErrUnknown, err)
	}
	r.Era = n.config.Ended.Era()
	if r.Certificate, _ = n.gatherSignature(ctx, outcomeRequest{Outcome: o, Certificate: true}, true); r.Certificate == nil {
		return r, fmt.Errorf("too few members sign the certificate of %q", name)
	}
	return r, nil
}

// outcomeRequest asks for a share of the signature of a record, or of the certificate of a vote. The answer is the
// share, or empty if the peer does not have that outcome.
type outcomeRequest struct {
	Outcome     outcome.Outcome `cbor:"0,keyasint"`
	Certificate bool            `cbor:"1,keyasint,omitempty"`
}

func (n *Node) requestedMessage(r outcomeRequest) []byte {
	if r.Certificate {
		return n.DecidedMessage(r.Outcome.Topic.Name, r.Outcome.Result().Value)
	}
	return r.Outcome.Message(n.config.Cluster, n.config.Ended.Era())
}

// sureOfEarlierEras reports whether the store has reached the present era. Until then its blocks, and the outcomes in
// them, may rest on a retired key alone.
func (n *Node) sureOfEarlierEras() bool { return n.Height() >= n.config.Ended.Last().Height }

// vouchesForOutcomes reports whether the node may sign the certificate of a final vote, see [Node.sureOfEarlierEras].
func (d *driver) vouchesForOutcomes() bool {
	keys := d.decider.keys
	return keys.Rules < outcome.Rules || d.head.height.Load() >= keys.Ended.Last().Height
}

// gatherSignature signs, asks all peers for their shares, and combines the first f+1 that are good. If there are fewer,
// it returns nil, and how many members have answered. If every correct peer is expected to have the outcome sooner or later,
// those that lack it are asked again, until it is the turn of other outcomes.
func (n *Node) gatherSignature(ctx context.Context, r outcomeRequest, expected bool) (signature []byte, answers int) {
	if !n.sureOfEarlierEras() {
		return nil, 0
	}
	msg, body := n.requestedMessage(r), codec.Marshal(r)
	var shares []coin.Share
	add := func(from bft.ID, share []byte) (enough bool) {
		if answers++; len(share) == 0 {
			return false
		}
		if shares = append(shares, coin.Share{From: from, Sig: share}); len(shares) < n.quorum.Amplify() {
			return false
		}
		sigs, bad := n.driver.certifier.combineShares([][]byte{msg}, shares)
		if sigs != nil {
			signature = sigs[0]
		}
		shares = slices.DeleteFunc(shares, func(s coin.Share) bool { return slices.Contains(bad, s.From) })
		return sigs != nil
	}
	if add(n.config.Self, n.config.CoinKey.Sign(msg)) {
		return signature, answers
	}
	patience := n.peers.patience()
	if expected {
		patience += askTimeout
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	_ = n.peers.patient().askUntil(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		share, err := n.transport.Request(ctx, id, wire.AskOutcome, body, coin.SignatureSize, nil)
		if expected && len(share) == 0 {
			err = errNotYet
		}
		return func() bool { return add(id, share) }, err
	})
	return signature, answers
}

// serveOutcome answers an [outcomeRequest].
func (n *Node) serveOutcome(ctx context.Context, body []byte) ([]byte, error) {
	var r outcomeRequest
	if err := codec.Unmarshal(body, &r); err != nil {
		return nil, fmt.Errorf("request to sign an outcome: %w", err)
	}
	t := r.Outcome.Topic
	if err := r.Outcome.Check(); err != nil {
		return nil, err
	}
	if !n.agreer.inLog || r.Certificate && (t.Kind != outcome.Vote || len(r.Outcome.Value) == 0) {
		return nil, fmt.Errorf("protocol version %d has no such signature", n.keys.Rules)
	}
	if !n.sureOfEarlierEras() {
		return nil, errors.New("this node lacks blocks of earlier eras")
	}
	ctx, cancel := context.WithTimeout(ctx, retry.Hold)
	defer cancel()
	if r.Certificate { // the peer has read it in the log
		_ = n.agreer.wait(ctx, nil, func(*agree.Book) bool { return n.logged(t) })
	}
	var err error
	found := outcome.Findings{
		Logged: func(t outcome.Topic) (outcome.Outcome, bool) {
			o, logged, broken := readOutcome(n.store, t)
			err = errors.Join(err, broken)
			return o, logged
		},
		Stored: n.earlier,
		Reached: func(o outcome.Outcome) bool {
			if t.Kind == outcome.Vote {
				return n.endorses(ctx, o)
			}
			own, reached := n.nominated(ctx, t.Name, o.At.Block)
			return reached && own.Equal(o)
		},
	}
	if !found.Signs(r.Outcome, r.Certificate) || err != nil {
		return nil, err
	}
	return n.config.CoinKey.Sign(n.requestedMessage(r)), nil
}

// nominated returns what the proposals on a name have reached. It waits for the block with the last of them.
func (n *Node) nominated(ctx context.Context, name string, block uint64) (o outcome.Outcome, reached bool) {
	_ = n.agreer.wait(ctx, nil, func(b *agree.Book) bool {
		st, _ := b.Lookup(name)
		o, reached = outcome.OfAgreement(st), st.Agreed
		return reached || b.Height() >= block
	})
	return o, reached
}
