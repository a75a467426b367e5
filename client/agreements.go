package client

import (
	"context"
	"net/http"
	"net/url"
	"strings"

	"abad/api"
)

// Agreement is the state of an agreement, see [api.Agreement].
type Agreement = api.Agreement

// An agreement or attestation has a name and up to 256 values, each 1 KiB in base64.
var agreementBounds = bounds{1 << 20, 1 << 12}

// Propose makes this node propose a value in the agreement with this name. It returns
// once the proposal is in the log. Only the first proposal of a node counts. Repeating
// it is not an error. Another value is an [*Error] with status 409, and so is any
// proposal after the agreement is reached.
func (c *Client) Propose(ctx context.Context, name string, value []byte) (Agreement, error) {
	var a Agreement
	err := c.send(ctx, http.MethodPost, agreementPath(name), "application/octet-stream", value, agreementBounds, &a)
	return a, c.checkName(name, a.Name, err)
}

// Agreement returns the state of an agreement. If nobody has proposed yet, the error is
// an [*Error] with status 404.
func (c *Client) Agreement(ctx context.Context, name string) (Agreement, error) {
	var a Agreement
	err := c.get(ctx, agreementPath(name), agreementBounds, &a)
	return a, c.checkName(name, a.Name, err)
}

// WaitAgreement waits until the agreement is reached or ctx ends. It can be called
// before anybody has proposed.
func (c *Client) WaitAgreement(ctx context.Context, name string) (Agreement, error) {
	return poll(ctx, func(wait string) (Agreement, bool, error) {
		var a Agreement
		err := c.get(ctx, agreementPath(name)+wait, agreementBounds, &a)
		return a, a.State == "agreed", c.checkName(name, a.Name, err)
	})
}

func agreementPath(name string) string { return "/v1/agreements/" + escaped(name) }

// escaped makes a name a single segment of a path. It escapes dots too, because "." and
// ".." have a meaning there.
func escaped(name string) string { return strings.ReplaceAll(url.PathEscape(name), ".", "%2E") }
