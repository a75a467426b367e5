package client

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"net/url"
	"strings"
	"time"

	"abad/api"
	"abad/coin"
	"abad/topic"
)

// A page has about 2 MiB of values and policies, and one entry more. An entry has ten commas, and one for each writer of its policy.
var topicBounds = bounds{24 << 20, 1 << 16}

// topicWait is how long one node is asked for new entries. Then the next one is, so none can withhold them for longer.
const topicWait = 5 * time.Second

var (
	// ErrNoTopic means that the topic does not exist: no entry has created it.
	ErrNoTopic = errors.New("there is no such topic")
	// ErrNoEntries means that the topic does not exist, or has only a policy.
	ErrNoEntries = errors.New("the topic has no entries")
	// ErrValueGone means that an entry exists, but none of the client's nodes has its value.
	ErrValueGone = errors.New("the value was pruned")
)

// TopicPage returns the first page of entries that match a query. Most programs use [Client.Entries], which reads all
// pages.
//
// The client verifies the writer's signature on each entry that is not pruned. With [Config].Key or several nodes, it
// also verifies the page's Proof, which shows that the page has exactly the entries of its range, in order, as of block
// Height. With several nodes, that block is in the present log, and no older than what f+1 nodes have reported, or than
// this client's earlier pages and receipts. With [Config].Fresh, it is no older than the call.
//
// The client skips a node whose page fails the checks of [abad/proof.TopicChecker], or that has pruned entries which another
// node still has. An entry whose value no node has is marked Pruned: its Value is missing, not empty.
func (c *Client) TopicPage(ctx context.Context, q api.TopicQuery) (api.TopicPage, error) {
	page, _, err := c.newTopicReader(q).fetch(ctx, 0)
	return page, err
}

// TopicPages iterates over all pages of entries that match a query, and stops after an error. Use it instead of
// [Client.Entries] to keep the proofs, for example for [abad/proof.CheckTopic].
func (c *Client) TopicPages(ctx context.Context, q api.TopicQuery) iter.Seq2[api.TopicPage, error] {
	return c.topicPages(ctx, q, 0, 0)
}

// Entries iterates over the entries of a topic that match a query, up to the topic's current end. It verifies them as
// [Client.TopicPage] describes, and stops after an error.
func (c *Client) Entries(ctx context.Context, q api.TopicQuery) iter.Seq2[api.TopicEntry, error] {
	return entriesOf(c.topicPages(ctx, q, 0, 0))
}

// FollowTopic is like [Client.Entries], but then waits for new entries. It reconnects until ctx ends, and never skips
// or repeats an entry. It ends with [ErrOtherLog] if a forced restart drops entries that it may have read.
func (c *Client) FollowTopic(ctx context.Context, q api.TopicQuery) iter.Seq2[api.TopicEntry, error] {
	return entriesOf(c.topicPages(ctx, q, topicWait, topicWait))
}

// FollowTopicPages is like [Client.TopicPages] up to the page that ends the list, and then goes on like
// [Client.FollowTopic], with pages that can be empty. Two calls would miss a forced restart between them.
func (c *Client) FollowTopicPages(ctx context.Context, q api.TopicQuery) iter.Seq2[api.TopicPage, error] {
	return c.topicPages(ctx, q, 0, topicWait)
}

func entriesOf(pages iter.Seq2[api.TopicPage, error]) iter.Seq2[api.TopicEntry, error] {
	return func(yield func(api.TopicEntry, error) bool) {
		for page, err := range pages {
			if err != nil {
				yield(api.TopicEntry{}, err)
				return
			}
			for _, e := range page.Entries {
				if !yield(e, nil) {
					return
				}
			}
		}
	}
}

// confirmedKey is the cluster's key, as f+1 nodes have reported it.
type confirmedKey struct {
	key   *coin.PublicKey
	asked time.Time
}

// keyOfPages returns the key that must prove pages, or nil if the client has one node, and so trusts it. Writers' signatures are
// not enough: a node could show an entry that it has signed itself, or a claim that has lost.
func (c *Client) keyOfPages(ctx context.Context) (*coin.PublicKey, error) {
	if key := c.trusted(); key != nil || len(c.each) == 1 {
		return key, nil
	}
	known := c.pageKey.Load()
	if known != nil && time.Since(known.asked) < keyAge {
		return known.key, nil
	}
	key, err := c.confirmKey(ctx)
	if err != nil && known == nil {
		return nil, err
	} else if err != nil { // proofs have the links from it to any later key
		key = known.key
	}
	c.pageKey.Store(&confirmedKey{key, time.Now()})
	return key, nil
}

func (c *Client) confirmKey(ctx context.Context) (*coin.PublicKey, error) {
	if err := c.canConfirm(ctx, "the cluster's key"); err != nil {
		return nil, err
	}
	digits, err := confirm(withStall(ctx, patience(ctx, turnWait)), c, func(ctx context.Context, node *Client) (string, error) {
		eras, err := node.Eras(ctx)
		return eras.Key, err
	})
	if passing(err) {
		if _, none := c.Status(ctx); none == nil { // as when only an archive is left
			unsure := &Error{
				Status: http.StatusServiceUnavailable, Code: api.CodeUnsure, Message: "too few nodes confirm the cluster's key: " + err.Error(),
				Hint: "supply the key from a cluster.toml that you trust, or list only a node that you trust",
			}
			if refused, is := errors.AsType[*Error](err); is && busyProxy(refused) {
				unsure.cause = refused
			}
			err = unsure
		}
	}
	if err != nil {
		return nil, noTopics(err)
	}
	return parseKey(digits)
}

// Last returns the last entry of a topic, with the guarantees of [Client.TopicPage]. Its Number is the topic's count. The error is
// [ErrNoEntries] if there is none. If the nodes have pruned its value, Last returns the entry together with [ErrValueGone].
func (c *Client) Last(ctx context.Context, name string) (api.TopicEntry, error) {
	page, err := c.TopicPage(ctx, api.TopicQuery{Topic: name, Last: 1})
	switch {
	case err != nil:
		return api.TopicEntry{}, err
	case len(page.Entries) == 0:
		return api.TopicEntry{}, fmt.Errorf("%w: %q, up to block %d", ErrNoEntries, name, page.Height)
	case page.Entries[0].Pruned:
		return page.Entries[0], fmt.Errorf("%w: entry %d of %q", ErrValueGone, page.Count, name)
	}
	return page.Entries[0], nil
}

// Topic returns the state of a topic, with the guarantees of [Client.TopicPage]. The error can be [ErrNoTopic].
func (c *Client) Topic(ctx context.Context, name string) (api.Topic, error) {
	policy, version, err := c.policy(ctx, name, c.fresh)
	if err != nil {
		return api.Topic{}, err
	}
	entries, err := c.TopicPage(ctx, api.TopicQuery{Topic: name, From: 1 << 53})
	return api.Topic{Name: name, Count: entries.Count, Version: version, Policy: policy}, err
}

// Topics iterates over the topics whose names begin with prefix, sorted by name, and stops after an error. The list is
// not proved: each page of it is one node's claim.
func (c *Client) Topics(ctx context.Context, prefix string) iter.Seq2[api.Topic, error] {
	return func(yield func(api.Topic, error) bool) {
		for after, more := "", true; more; {
			path := c.freshly("/v1/topics?" + url.Values{"prefix": {prefix}, "after": {after}}.Encode())
			j, f := job{begun: new(c.reports.mark())}, floor{}
			if len(c.each) > 1 {
				f = c.floorOf(ctx, c.survey(ctx, *j.begun))
			}
			list, err := read(ctx, c, j, func(ctx context.Context, node *Client) (list api.TopicList, err error) {
				err, last := noTopics(node.get(ctx, path, topicBounds, &list)), after
				if err == nil && list.Height < f.height {
					return list, tooOld(list.Height, f.height)
				}
				for _, t := range list.Topics {
					if t.Name <= last || !strings.HasPrefix(t.Name, prefix) || topic.CheckName(t.Name) != nil {
						return list, node.protocol("the topic %.300q does not belong into the list", t.Name)
					}
					last = t.Name
				}
				return list, err
			})
			if err != nil {
				yield(api.Topic{}, err)
				return
			}
			for _, t := range list.Topics {
				if after = t.Name; !yield(t, nil) {
					return
				}
			}
			more = list.More && len(list.Topics) > 0
		}
	}
}

// RawTopicRecords is for followers; other programs use [Client.Entries]. It returns the cluster's signature on the
// state of all topics, or the records of that state, as the first node sends them. The caller must not trust the
// result.
func (c *Client) RawTopicRecords(ctx context.Context, height, from uint64) ([]byte, error) {
	return getting[[]byte](fmt.Sprintf("/v1/topic-records?height=%d&from=%d", height, from), bounds{4 << 20, 4 << 20})(ctx, c)
}
