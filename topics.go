package abad

import (
	"cmp"
	"context"
	"crypto"
	"errors"
	"iter"

	"abad/api"
	"abad/internal/topics"
	"abad/topic"
)

// ErrTopicsUnavailable means that the topics of this node are behind its log, or being rebuilt. Try again.
var ErrTopicsUnavailable = topics.ErrUnavailable

// Append signs an entry for this cluster, appends it to its topic, and waits for the outcome. If the error is
// [topic.ErrNotAllowed] or [topic.ErrConditionFailed], the receipt has the topic's count. After an error of ctx or
// [ErrStopped] the entry may still count. If that matters, give it a nonce, and repeat it with that.
func (n *Node) Append(ctx context.Context, signer crypto.Signer, e topic.Entry) (api.TopicReceipt, error) {
	e.Cluster = cmp.Or(e.Cluster, n.node.Cluster())
	signed, err := topic.Sign(signer, e)
	if err != nil {
		return api.TopicReceipt{}, err
	}
	receipts, err := n.AppendSigned(ctx, signed)
	return receipts[0], cmp.Or(err, receipts[0].Err())
}

// AppendSigned is [Node.Append] for entries that keep their order, with a receipt for each: see [api.TopicReceipt.Err].
func (n *Node) AppendSigned(ctx context.Context, entries ...*topic.Signed) ([]api.TopicReceipt, error) {
	return n.node.AppendEntries(ctx, entries)
}

// TopicPage returns the first page that answers a query. After [Node.Fresh] that is a linearizable read.
func (n *Node) TopicPage(ctx context.Context, q api.TopicQuery) (api.TopicPage, error) {
	return n.node.Topics().Page(ctx, q, topics.Read{})
}

// ProveTopic is [Node.TopicPage] with a proof, for package proof.
func (n *Node) ProveTopic(ctx context.Context, q api.TopicQuery) (api.TopicPage, error) {
	return n.node.Topics().Page(ctx, q, topics.Read{Proof: true})
}

// FollowTopic iterates over the entries from where a query begins, and waits for new ones. It ends with an error, usually
// that of ctx or [ErrStopped].
func (n *Node) FollowTopic(ctx context.Context, q api.TopicQuery) iter.Seq2[api.TopicEntry, error] {
	return func(yield func(api.TopicEntry, error) bool) {
		for q := q; ; {
			page, err := n.TopicPage(ctx, q)
			for i := 0; err == nil && i < len(page.Entries); i++ {
				if !yield(page.Entries[i], nil) {
					return
				}
			}
			if err == nil {
				q = q.After(page)
				err = n.node.Topics().WaitEntries(ctx, q)
			}
			if err != nil && !errors.Is(err, ErrTopicsUnavailable) { // the read has waited for a while
				yield(api.TopicEntry{}, err)
				return
			}
		}
	}
}

// Topics returns the first topics whose names begin with a prefix and come after a name, which can be empty.
func (n *Node) Topics(ctx context.Context, prefix, after string) (api.TopicList, error) {
	return n.node.Topics().List(ctx, prefix, after, api.MaxEntries, topics.Read{})
}
