package client

import (
	"context"

	"abad/api"
)

// Documents of the API about the members, see package api.
type (
	Members = api.Members
	Eras    = api.Eras
)

// Members returns who the members of the cluster are, and which changes they want.
func (c *Client) Members(ctx context.Context) (Members, error) {
	var m Members
	err := c.get(ctx, "/v1/members", statusBounds, &m)
	return m, err
}

// erasBounds has 2 KB for each of thousands of eras.
var erasBounds = bounds{8 << 20, 1 << 16}

// Eras returns the keys that the cluster has had. proof.CheckKey verifies that an old one leads to the
// present one.
func (c *Client) Eras(ctx context.Context) (Eras, error) {
	var e Eras
	err := c.getAny(ctx, "/v1/eras", erasBounds, &e)
	return e, err
}
