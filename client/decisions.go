package client

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"abad/api"
	"abad/internal/base/text"
)

// These describe binary agreements. They are aliases for the types in package [api].
type (
	Decision  = api.Decision
	Decisions = api.Decisions
)

var (
	// The name of a decision has up to 128 bytes, and escaping can make it six times as
	// long. The rest has about 500 bytes and a dozen commas.
	decisionBounds = bounds{8 << 10, 256}
	// A page has up to 1000 decisions.
	decisionsBounds = bounds{8 << 20, 256 * 1000}
)

// maxDecisions is the largest page of a server.
const maxDecisions = 1000

// Vote casts the vote of the node at [Config].URL in the binary agreement with this name. [Client.WaitDecision] waits
// for the result. This is not a ballot: if correct nodes disagree, a minority can win.
//
// The first vote that the node has stored counts. Repeating it is not an error, so if the connection breaks, call Vote
// again. A different vote gives an [*Error] with status 409, whose text names the first one.
func (c *Client) Vote(ctx context.Context, name string, vote bool) (Decision, error) {
	body, err := json.Marshal(api.Vote{Vote: &vote})
	if err != nil {
		return Decision{}, err
	}
	var d Decision
	err = c.send(ctx, http.MethodPost, decisionPath(name), "application/json", body, decisionBounds, &d)
	return d, c.checkName(name, d.Name, err)
}

// Decision returns the state of a decision. If the node does not know the name, the
// error is an [*Error] with status 404. If another node answers in place of [Config].URL, Vote is nil.
func (c *Client) Decision(ctx context.Context, name string) (Decision, error) {
	if c.fresh {
		return c.freshDecision(ctx, name)
	}
	return c.decision(ctx, name)
}

func (c *Client) decision(ctx context.Context, name string) (Decision, error) {
	return read(ctx, c, job{home: true}, func(ctx context.Context, node *Client) (Decision, error) {
		return node.decisionAt(ctx, name, node.freshly(decisionPath(name)))
	})
}

// decisionAt asks the client's only node.
func (c *Client) decisionAt(ctx context.Context, name, path string) (d Decision, err error) {
	if err = c.get(ctx, path, decisionBounds, &d); c.index > 0 {
		d.Vote = nil // it is not the caller's
	}
	return d, c.checkName(name, d.Name, err)
}

// WaitDecision waits until the decision is made and has its certificate, or until ctx
// ends. It can be called before anybody has voted.
func (c *Client) WaitDecision(ctx context.Context, name string) (Decision, error) {
	return poll(ctx, c, func(ctx context.Context, node *Client, wait string) (Decision, bool, error) {
		d, err := node.decisionAt(ctx, name, decisionPath(name)+wait)
		return d, d.Proof != nil, err
	})
}

// poll repeats a request, which gets a parameter that makes the server wait, until the
// outcome is there. An unknown name is not an error.
func poll[D any](ctx context.Context, c *Client, ask func(ctx context.Context, node *Client, wait string) (answer D, done bool, err error)) (answer D, err error) {
	for j := (job{need: news, home: true}); ; {
		began, done, wait, limit := time.Now(), false, waitAtATime, readTimeout
		if len(c.each) > 1 {
			wait = patience(ctx, turnWait).Round(time.Millisecond)
			limit = 2 * wait
		}
		j.ask = func(ctx context.Context, node *Client) (err error) {
			j.home = j.home && node.index == 0 // it stays with the node that has answered
			if answer, done, err = ask(withIdling(ctx, limit), node, "?wait="+wait.String()); isDenial(err) {
				return nil
			}
			return err
		}
		if err := c.tour(ctx, j); err != nil || done {
			return answer, err
		}
		if err := sleepJittered(ctx, max(0, quickPending-time.Since(began))); err != nil {
			return answer, err
		}
	}
}

// waitAtATime is how long the server may hold a request. It must be less than
// readTimeout.
const waitAtATime = readTimeout / 2

// Decisions lists the binary agreements that the node knows, starting at index from. It returns at most limit of them,
// which can be 1 to 1000, or 0 to let the server choose. Indexes change as decisions are made.
func (c *Client) Decisions(ctx context.Context, from, limit int) (Decisions, error) {
	path := fmt.Sprint("/v1/decisions?from=", from)
	if limit > 0 {
		path += fmt.Sprint("&limit=", min(limit, maxDecisions))
	}
	return read(ctx, c, job{home: true}, func(ctx context.Context, node *Client) (page Decisions, err error) {
		err = node.get(ctx, path, decisionsBounds, &page)
		if err == nil && (page.Next != from+len(page.Decisions) || len(page.Decisions) == 0 && from < page.Total) {
			err = node.protocol("the page from %d continues at %d", from, page.Next)
		}
		for i := range page.Decisions {
			if node.index > 0 {
				page.Decisions[i].Vote = nil // it is not the caller's
			}
		}
		return page, err
	})
}

// PruneDecision makes the node forget a decision that has a certificate. The name stays
// taken: a later vote on it is an [*Error] with status 410.
func (c *Client) PruneDecision(ctx context.Context, name string) error {
	return c.send(ctx, http.MethodDelete, decisionPath(name), "", nil, decisionBounds, nil)
}

func decisionPath(name string) string { return "/v1/decisions/" + escaped(name) }

// checkName checks that an answer has the name from the request. Nodes write a name that people type in one way.
func (c *Client) checkName(name, got string, err error) error {
	if err == nil && got != name && got != text.Normal(name) {
		return c.protocol("an answer about %q, not %q", short(got), name)
	}
	return err
}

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
	return getFresh(ctx, c, job{}, func(ctx context.Context, node *Client) (Agreement, error) {
		return node.agreementAt(ctx, name, node.freshly(agreementPath(name)))
	})
}

func (c *Client) agreementAt(ctx context.Context, name, path string) (a Agreement, err error) {
	err = c.get(ctx, path, agreementBounds, &a)
	return a, c.checkName(name, a.Name, err)
}

// WaitAgreement waits until the agreement is reached or ctx ends. It can be called
// before anybody has proposed.
func (c *Client) WaitAgreement(ctx context.Context, name string) (Agreement, error) {
	return poll(ctx, c, func(ctx context.Context, node *Client, wait string) (Agreement, bool, error) {
		a, err := node.agreementAt(ctx, name, agreementPath(name)+wait)
		return a, a.State == "agreed", err
	})
}

func agreementPath(name string) string { return "/v1/agreements/" + escaped(name) }

// escaped makes a name a single segment of a path. It escapes dots too, because "." and
// ".." have a meaning there.
func escaped(name string) string { return strings.ReplaceAll(url.PathEscape(name), ".", "%2E") }

// Attestation is the state of a statement that nodes sign together. See [api.Attestation].
type Attestation = api.Attestation

// Attest makes the node at [Config].URL sign the statement that topic has this value. Once f+1 nodes have signed the
// same statement, [Client.WaitAttestation] returns their threshold signature. The topic is only a name for the
// statement, and is unrelated to the topics of [Client.Append].
//
// A statement is final. Repeating it is not an error, but a different value gives an [*Error] with status 409.
func (c *Client) Attest(ctx context.Context, topic string, value []byte) (Attestation, error) {
	var a Attestation
	err := c.send(ctx, http.MethodPost, attestationPath(topic), "application/octet-stream", value, agreementBounds, &a)
	return a, c.checkName(topic, a.Topic, err)
}

// Attestation returns the state of the attestation of a topic (see [Client.Attest]). If no node has signed anything,
// the error is an [*Error] with status 404. If another node answers in place of [Config].URL, Said is nil.
func (c *Client) Attestation(ctx context.Context, topic string) (Attestation, error) {
	return read(ctx, c, job{home: true}, func(ctx context.Context, node *Client) (Attestation, error) {
		return node.attestationAt(ctx, topic, attestationPath(topic))
	})
}

func (c *Client) attestationAt(ctx context.Context, topic, path string) (a Attestation, err error) {
	if err = c.get(ctx, path, agreementBounds, &a); c.index > 0 {
		a.Said = nil // it is not the caller's
	}
	return a, c.checkName(topic, a.Topic, err)
}

// WaitAttestation waits until f+1 nodes have attested the same value, or ctx ends. It can be called before any node has
// attested.
func (c *Client) WaitAttestation(ctx context.Context, topic string) (Attestation, error) {
	return poll(ctx, c, func(ctx context.Context, node *Client, wait string) (Attestation, bool, error) {
		a, err := node.attestationAt(ctx, topic, attestationPath(topic)+wait)
		return a, a.State == "attested", err
	})
}

func attestationPath(topic string) string { return "/v1/attestations/" + escaped(topic) }
