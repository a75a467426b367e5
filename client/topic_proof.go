package client

import (
	"context"
	"errors"
	"iter"

	"abad/api"
	"abad/proof"
)

// ProveTopic iterates over the pages that prove a range of a topic to [proof.CheckRange], and stops after an error. The
// zero range proves the whole topic, or its absence. Saved as lines of JSON or as an array, the pages are a file for abad
// verify. They have no value from outside the range.
//
// The client needs [Config].Key or several nodes. It verifies the pages as [Client.TopicPage] describes, so an entry is
// marked as pruned if no node has its value. The error is a [proof.ErrUnfinished] if the range ends after the last block.
func (c *Client) ProveTopic(ctx context.Context, name string, r proof.Range) iter.Seq2[proof.Page, error] {
	return proof.Assemble(name, r, func(q api.TopicQuery) iter.Seq2[api.TopicPage, error] {
		return func(yield func(api.TopicPage, error) bool) {
			for page, err := range c.TopicPages(ctx, q) {
				if err == nil && page.Proof == nil {
					err = errors.New("a client with one node gets proofs only if its Config has the cluster's Key")
				}
				if !yield(page, err) {
					return
				}
			}
		}
	})
}
