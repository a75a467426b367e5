package client

import (
	"context"
	"net/http"

	"abad/api"
)

// TopicReceipts tells a reader of the plain log which of the signed entries in it count, from a position on. The answer
// reaches at least that position. Like a page of the log, it is one node's claim: [Client.Entries] has proofs.
func (c *Client) TopicReceipts(ctx context.Context, from Position) (api.TopicReceipts, error) {
	return read(ctx, c, job{}, func(ctx context.Context, node *Client) (found api.TopicReceipts, err error) {
		if err = node.get(ctx, "/v1/topic-receipts?from="+from.String(), topicBounds, &found); err == nil && !found.Reaches(from) {
			err = &Error{Status: http.StatusServiceUnavailable, Code: api.CodeUnavailable, Message: "this node's topics have not reached that position"}
		}
		return found, err
	})
}
