package client

import (
	"context"
	"iter"

	"abad/api"
	"abad/coin"
	"abad/proof"
)

// ProveTopic iterates over the pages that prove a range of a topic to [proof.CheckRange], and stops after an error. The
// zero range proves the whole topic, or its absence. Saved as lines of JSON or as an array, the pages are a file for abad
// verify. They have no value from outside the range.
//
// The client verifies the pages as [Client.TopicPage] describes, so an entry is marked as pruned if no node has its value.
// With one node and no [Config].Key, it takes the [Client.ClaimedKey]. The error is a [proof.ErrUnfinished] if the range
// ends after the last block.
func (c *Client) ProveTopic(ctx context.Context, name string, r proof.Range) iter.Seq2[proof.Page, error] {
	return proof.Assemble(name, r, func(q api.TopicQuery) iter.Seq2[api.TopicPage, error] {
		return func(yield func(api.TopicPage, error) bool) {
			reader := c.newTopicReader(q)
			key, err := c.keyOfPages(ctx)
			if err == nil && key == nil {
				reader.claimed, err = c.ClaimedKey(ctx, name)
			}
			if err != nil {
				yield(api.TopicPage{}, err)
				return
			}
			for {
				if page, err := reader.next(ctx, 0); !yield(page, err) || err != nil || page.End() {
					return
				}
			}
		}
	})
}

// ClaimedKey returns the key that signs the proofs of a topic, according to one node. That is enough to make a proof, since
// whoever verifies it brings a trusted key. An archive's proofs can be by an earlier key than the last that it knows.
func (c *Client) ClaimedKey(ctx context.Context, name string) (*coin.PublicKey, error) {
	q := api.TopicQuery{Topic: name, Changes: true, Limit: 1}
	if err := q.Check(); err != nil {
		return nil, err
	}
	return read(ctx, c, job{}, func(ctx context.Context, node *Client) (*coin.PublicKey, error) {
		var page api.TopicPage
		if err := node.get(ctx, "/v1/topics/"+name+"?proof=true&"+q.Parameters().Encode(), topicBounds, &page); err != nil {
			return nil, noTopics(err)
		}
		key, err := parseKey(page.Key)
		if err != nil {
			return nil, node.protocol("the key %.200q: %v", page.Key, err)
		}
		return key, nil
	})
}
