package client

import (
	"context"
	"encoding/json"
	"net/http"

	"abad/api"
)

// Status returns the status of the node. With several addresses it is that of one that is ready, if there is any.
func (c *Client) Status(ctx context.Context) (Status, error) {
	call := c.whole().calls.Add(1)
	return read(ctx, c, job{need: itself}, func(ctx context.Context, node *Client) (_ Status, err error) {
		r := node.lastReport() // the tour may just have asked
		if r.err != nil || r.call < call {
			if r, err = node.status(ctx, ""); err != nil {
				return Status{}, err
			}
		}
		if c.of == nil {
			c.reports.keep(node.index, r)
		}
		return r.document(), nil
	})
}

// status asks the client's first node, at any of its addresses.
func (c *Client) status(ctx context.Context, query string) (r report, err error) {
	err = c.spread(ctx, job{need: lasting, ask: func(ctx context.Context, node *Client) (err error) {
		r, err = node.report(ctx, withProgress(ctx), query)
		return err
	}})
	return r, err
}

// These are for monitoring. They are aliases for the types in package [api].
type (
	Epochs   = api.Epochs
	Activity = api.Activity
	Links    = api.Links
	Check    = api.Check
)

// An epoch of n slots has up to 3n^2 votes. This has room for five epochs of 128 nodes.
var watchBounds = bounds{4 << 20, 1 << 19}

// Epochs returns the consensus instances in progress, for monitoring. Each epoch produces one block.
func (c *Client) Epochs(ctx context.Context) (Epochs, error) {
	return getting[Epochs]("/v1/epochs", watchBounds)(ctx, c)
}

// Activity returns the recent activity of the node.
func (c *Client) Activity(ctx context.Context) (Activity, error) {
	return getting[Activity]("/v1/activity", watchBounds)(ctx, c)
}

// Links returns the state of the connections between all nodes.
func (c *Client) Links(ctx context.Context) (Links, error) {
	return getting[Links]("/v1/links", watchBounds)(ctx, c)
}

// Check asks the node to build and verify the proof of a value. The result is only as trustworthy as that node. To
// verify a value yourself, use [Client.Proof].
func (c *Client) Check(ctx context.Context, pos Position) (Check, error) {
	return read(ctx, c, job{need: lasting}, func(ctx context.Context, node *Client) (check Check, err error) {
		err = node.get(ctx, node.freshly("/v1/log/"+pos.String()+"/check"), pageBounds, &check)
		if err == nil && check.Position() != pos {
			err = node.protocol("the check of value %s instead of value %s", check.Position(), pos)
		}
		return check, err
	})
}

// Stats has the counters of a node.
type Stats = api.Stats

// Stats returns the counters of the node, for benchmarks.
func (c *Client) Stats(ctx context.Context) (Stats, error) {
	return getting[Stats]("/v1/stats", statusBounds)(ctx, c)
}

// These describe the membership and its history. They are aliases for the types in package [api].
type (
	Members = api.Members
	Eras    = api.Eras
)

// Members returns the cluster's members, and the membership changes that their operators have requested.
func (c *Client) Members(ctx context.Context) (Members, error) {
	return read(ctx, c, job{home: true}, getting[Members]("/v1/members", statusBounds))
}

// erasBounds has 2 KB for each of thousands of eras.
var erasBounds = bounds{8 << 20, 1 << 16}

// Eras returns every public key that the cluster has had. An era is a stretch of the log with one membership and one
// set of key shares. [proof.CheckKey] verifies that an old key leads to the current one.
func (c *Client) Eras(ctx context.Context) (Eras, error) {
	return read(ctx, c, job{}, getting[Eras]("/v1/eras", erasBounds))
}

// LogLevel returns the lowest level that the node logs: "debug", "info", "warn" or
// "error".
func (c *Client) LogLevel(ctx context.Context) (string, error) {
	var l api.LogLevel
	err := c.send(ctx, http.MethodGet, "/v1/log/level", "", nil, statusBounds, &l) // where SetLogLevel goes
	return l.Level, err
}

// SetLogLevel changes the lowest level that the node logs, until the node restarts.
func (c *Client) SetLogLevel(ctx context.Context, level string) error {
	body, err := json.Marshal(api.LogLevel{Level: level})
	if err != nil {
		return err
	}
	var now api.LogLevel
	return c.send(ctx, http.MethodPut, "/v1/log/level", "application/json", body, statusBounds, &now)
}

// tokenListBounds has room for the longest list of each member.
var tokenListBounds = bounds{9 << 20, 256}

// TokenLists returns the node's copy of the lists of member tokens.
func (c *Client) TokenLists(ctx context.Context) (api.TokenLists, error) {
	return getting[api.TokenLists]("/v1/token-lists", tokenListBounds)(ctx, c)
}

// SendTokenLists sends the node lists of member tokens (see [api.TokenLists]), and returns once it has stored those
// that are new to it.
func (c *Client) SendTokenLists(ctx context.Context, lists api.TokenLists) error {
	body, err := json.Marshal(lists)
	if err != nil {
		return err
	}
	return c.send(ctx, http.MethodPost, "/v1/token-lists", "application/json", body, statusBounds, nil)
}
