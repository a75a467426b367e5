package abad

import (
	"cmp"
	"context"
	"crypto"
	"errors"
	"iter"

	"abad/api"
	"abad/internal/log/topics"
	"abad/topic"
)

// ErrTopicsUnavailable means that the topics of this node are behind its log, or being rebuilt. Try again.
var ErrTopicsUnavailable = topics.ErrUnavailable

// Append signs an entry for this cluster, appends it to its topic, and waits for the outcome. If the topic rejects the
// entry, the error is [topic.ErrNotAllowed] or [topic.ErrConditionFailed], and the receipt has the topic's number of
// entries.
//
// If ctx ends or the error is [ErrStopped], the entry may still be appended. To retry without creating a duplicate, set
// the entry's Nonce yourself, and use the same one each time.
func (n *Node) Append(ctx context.Context, signer crypto.Signer, e topic.Entry) (api.TopicReceipt, error) {
	e.Cluster = cmp.Or(e.Cluster, n.node.Cluster())
	signed, err := topic.SignContext(ctx, signer, e)
	if err != nil {
		return api.TopicReceipt{}, err
	}
	receipts, err := n.AppendSigned(ctx, signed)
	return receipts[0], cmp.Or(err, receipts[0].Err())
}

// AppendSigned appends entries that are already signed (see [topic.Sign]), in the given order. It returns a receipt for
// each. Call [api.TopicReceipt.Err] to learn whether the topic accepted it.
func (n *Node) AppendSigned(ctx context.Context, entries ...*topic.Signed) ([]api.TopicReceipt, error) {
	return n.node.AppendEntries(ctx, entries)
}

// TopicPage returns the first page of entries that match a query. [api.TopicQuery.After] gives the query for the next
// page. Call [Node.Fresh] first for a linearizable read.
func (n *Node) TopicPage(ctx context.Context, q api.TopicQuery) (api.TopicPage, error) {
	return n.node.Topics().Page(ctx, q, topics.Read{})
}

// ProveTopic is like [Node.TopicPage], but the page includes a proof, which [abad/proof.CheckTopic] and
// [abad/proof.TopicChecker] verify.
func (n *Node) ProveTopic(ctx context.Context, q api.TopicQuery) (api.TopicPage, error) {
	return n.node.Topics().Page(ctx, q, topics.Read{Proof: true})
}

// FollowTopic iterates over the entries that match a query, and then waits for new ones. Unless the loop breaks, it
// ends with an error, usually that of ctx or [ErrStopped].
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

// Topics returns a page of the topics whose names begin with prefix, sorted by name. For the first page, leave after
// empty. For the next one, pass the last name of this one.
func (n *Node) Topics(ctx context.Context, prefix, after string) (api.TopicList, error) {
	return n.node.Topics().List(ctx, prefix, after, api.MaxEntries, topics.Read{})
}
