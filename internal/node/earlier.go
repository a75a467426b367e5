package node

import (
	"cmp"
	"context"
	"time"

	"abad/aba"
	"abad/bft"
	"abad/internal/codec"
	"abad/internal/decision"
)

// A decision can end with its era: some node has the outcome, and the others have votes. If they
// began anew on that name, there could be a second, different outcome, and nobody at fault. So a node
// asks for the outcome before its first vote on a name, and keeps the value that it helped to win.
// If any node has decided v, then at most f correct ones have not helped v. They are too few for 1-v,
// unless faulty nodes join them, and nobody who has the outcome answers.

const (
	// backedMeta is the prefix of those values.
	backedMeta = "backed/"
	// awaitLinks is how long after its start a node waits for links to its peers, because one of
	// them may have the outcome. Later, those without a link are down.
	awaitLinks = 10 * time.Second
)

// askEarlierEras returns what earlier eras say about a name: its outcome, or nil; and the vote that this node
// may cast now.
func (n *Node) askEarlierEras(ctx context.Context, name string, vote bool) (outcome *decision.Result, now bool, err error) {
	if len(n.config.Ended) == 0 || decision.CheckName(name) != nil {
		return nil, vote, nil
	}
	d := n.driver
	begun := false
	if err := d.do(ctx, func() {
		m := d.replica.Decisions()
		st, _ := m.Lookup(name)
		begun = st.Vote != aba.None || st.State == decision.Done || m.Pruned(name)
	}); err != nil || begun {
		return nil, vote, err
	}
	n.awaitLinks(ctx)
	// An error only means that a peer does not know the outcome, or does not answer.
	_ = n.peers.askAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		r, err := d.decider.askResult(ctx, id, name)
		return func() bool { outcome = &r; return true }, err
	})
	if _, err := readMeta(n.store, backedMeta+name, &vote); err != nil {
		return nil, vote, err
	}
	return outcome, vote, context.Cause(ctx)
}

// awaitLinks waits for links to all peers, if the node has just started.
func (n *Node) awaitLinks(ctx context.Context) {
	ctx, cancel := context.WithDeadline(ctx, n.started.Add(cmp.Or(n.config.hooks.awaitLinks, awaitLinks)))
	defer cancel()
	for id := range n.peers.others() {
		_ = n.transport.AwaitLink(ctx, id)
	}
}

// keepBacked stores which values this node has helped to win in the era that ends here.
func (n *Node) keepBacked(ended bft.Ended) error {
	for _, topic := range n.store.Epochs() {
		if topic < firstTopic {
			continue
		}
		name, v, err := n.readBacked(topic, ended.Era())
		if err != nil { // the next era must begin all the same
			n.config.Log.Warn("a vote of the last era is lost", "name", name, "err", err)
		} else if v, some := v.Single(); some {
			if err := n.store.SetMeta(backedMeta+name, codec.Marshal(v)); err != nil {
				return err
			}
		}
	}
	return nil
}

// readBacked reads the journal of an open decision of an earlier era, and returns the value that this node
// has helped to win.
func (n *Node) readBacked(topic, era uint64) (name string, v aba.Set, err error) {
	quorum, sameKey := n.quorum, true
	if era <= uint64(len(n.config.Former)) {
		quorum, sameKey = n.config.Former[era-1].Quorum, false
	}
	var entries []decision.Entry
	var self bft.ID // in that era
	err = n.store.Journal(topic, func(data []byte) error {
		e, err := decision.DecodeEntry(quorum, data)
		if e.Vote != aba.None {
			self = e.From
		}
		if sameKey || e.Msg.Kind != aba.Share { // nobody can check a share without its key
			entries = append(entries, e)
		}
		name = e.Name
		return err
	})
	if err != nil {
		return name, aba.None, err
	}
	m := decision.New(decision.Config{Quorum: quorum, Self: self, Cluster: n.config.Cluster, Era: era, Signer: n.config.CoinKey})
	for _, e := range entries {
		step, err := m.Replay(e)
		if err != nil {
			return name, aba.None, err
		}
		for todo := step.Send; len(todo) > 0; todo = todo[1:] {
			if msg := todo[0].Msg; sameKey || msg.ABA.Kind != aba.Share {
				todo = append(todo, m.Handle(self, msg).Send...)
			}
		}
	}
	return name, m.Backed(name), nil
}
