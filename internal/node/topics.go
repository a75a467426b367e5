package node

import (
	"context"
	"errors"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/topics"
	"abad/internal/node/mempool"
	"abad/internal/node/peers"
	"abad/internal/node/signer"
	"abad/proof"
	"abad/topic"
)

// Topics returns the topics of the log.
func (n *Node) Topics() *topics.Service { return n.copy.Topics }

// AppendEntries is [topics.Service.Append] at this node.
func (n *Node) AppendEntries(ctx context.Context, entries []*topic.Signed) ([]api.TopicReceipt, error) {
	enqueue := func(vs []batch.Value) (topics.Ticket, error) {
		return mempool.Patiently(ctx, func() (*mempool.Ticket, error) { return n.Mempool.Enqueue(time.Now(), vs...) })
	}
	return n.copy.Topics.Append(ctx, entries, 0, topics.Log{NewID: n.Mempool.NewID, Enqueue: enqueue})
}

// topicsPatience is how long a membership change waits for this node's topics. A faulty peer could supply them as slowly as it likes,
// and so prevent its own removal.
const topicsPatience = 3 * time.Minute

// AwaitTopics waits while this node can expect its topics from a peer. In the next era that peer may be gone, or have only a head by
// a retired key. With the topics at n-f members, f+1 correct ones can sign a new head. The error is that of ctx.
func (n *Node) AwaitTopics(ctx context.Context) error {
	return n.awaitTopicsWhile(ctx, func() bool {
		mayBeBehind := n.peers.Positions.InTouch()+1 < n.quorum.Wait()
		return n.copy.Topics.Enabled() == nil && mayBeBehind || n.recoversTopics()
	})
}

// awaitTopicsAtEnd is [Node.AwaitTopics] for the last block of an era, when the peers may have left for the next one.
func (n *Node) awaitTopicsAtEnd(ctx context.Context) error {
	if n.topicsOverdue.Load() {
		return nil
	}
	return n.awaitTopicsWhile(ctx, n.recoversTopics)
}

func (n *Node) awaitTopicsWhile(ctx context.Context, expected func() bool) error {
	const pause = 100 * time.Millisecond
	for waited := time.Duration(0); waited < topicsPatience; waited += pause {
		if !expected() {
			n.topicsOverdue.Store(false)
			return nil
		}
		if waited == time.Second {
			n.config.Log.Info("the membership change waits until this node knows that it has its topics")
		}
		if err := pace.Sleep(ctx, pause); err != nil {
			return err
		}
	}
	n.config.Log.Warn("continuing the membership change although this node may lack its topics", "waited", topicsPatience)
	n.topicsOverdue.Store(n.recoversTopics())
	return nil
}

// recoversTopics reports whether this node lacks its topics, and its peers may yet supply them. One that is far behind may be about
// to need a state transfer.
func (n *Node) recoversTopics() bool {
	return n.copy.Topics.Enabled() == nil && (n.catchUp.FarBehind() || n.copy.Topics.AwaitsRecords() || n.copy.Topics.AwaitsValues() || n.catchUp.FillingTopics())
}

var errSilentPeer = errors.New("a peer does not respond")

// topicsConfig ties the topics to this node's links and its share of the key.
func (n *Node) topicsConfig() topics.Config {
	return topics.Config{
		Stopped: ErrStopped, Certify: n.certifyTopics, Trip: n.peers.Trip, PruneCurrent: n.config.PruneCurrentValues,
		Ask: func(ctx context.Context, peer bft.ID, r topics.Request) (topics.Answer, error) {
			if !n.peers.Answers(peer) {
				return topics.Answer{}, errSilentPeer
			}
			return peers.AskTopics.Ask(ctx, n.peers, peer, r)
		},
		AskValues: func(ctx context.Context, peer bft.ID, places []uint64) ([][]byte, error) {
			if !n.peers.Answers(peer) {
				return nil, errSilentPeer
			}
			return peers.AskTopicValues.Ask(ctx, n.peers, peer, places)
		},
	}
}

// serveTopics answers the requests of peers about topics.
func (n *Node) serveTopics() {
	peers.AskTopicValues.Serve(n.peers, func(ctx context.Context, _ bft.ID, places []uint64) ([][]byte, error) {
		return n.copy.Topics.Values(ctx, places, nil)
	})
	peers.AskTopics.Serve(n.peers, func(ctx context.Context, _ bft.ID, r topics.Request) (topics.Answer, error) {
		return n.copy.Topics.Answer(ctx, r, nil)
	})
	peers.AskTopicsShare.Serve(n.peers, func(ctx context.Context, _ bft.ID, height uint64) ([]byte, error) {
		head, err := n.copy.Topics.Head(ctx, height)
		if err != nil {
			return nil, err
		}
		return n.signTopics(head)
	})
}

func (n *Node) signTopics(head proof.TopicHead) (share []byte, err error) {
	if n.Signer.RestsOnRetiredKey(head.Header.Epoch) || errors.Is(n.Halted(), ErrTwoLogs) {
		return nil, topics.ErrUnsigned
	}
	return n.config.CoinKey.Sign(head.Message()), nil
}

// certifyTopics combines the first f+1 good shares on a head.
func (n *Node) certifyTopics(ctx context.Context, head proof.TopicHead) (certificate []byte, err error) {
	shares := signer.NewCollector(n.config.CoinKey, head.Message())
	add := func(from bft.ID, share []byte) bool {
		if sigs, _ := shares.Add(from, share); sigs != nil {
			certificate = sigs[0]
		}
		return certificate != nil
	}
	if own, err := n.signTopics(head); err != nil || add(n.config.Self, own) {
		return certificate, err
	}
	_ = n.peers.AskAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		share, err := peers.AskTopicsShare.Ask(ctx, n.peers, id, head.Header.Epoch)
		return func() bool { return add(id, share) }, err
	})
	if certificate == nil {
		return nil, topics.ErrUnsigned
	}
	return certificate, nil
}
