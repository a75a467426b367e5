package client

import (
	"context"
	"net/http"

	"abad/api"
)

// Attestation is what the nodes say on a topic, see [api.Attestation].
type Attestation = api.Attestation

// Attest makes this node say that a topic is a value. That is final: repeating it is not
// an error, but another value is an [*Error] with status 409.
func (c *Client) Attest(ctx context.Context, topic string, value []byte) (Attestation, error) {
	var a Attestation
	err := c.send(ctx, http.MethodPost, attestationPath(topic), "application/octet-stream", value, agreementBounds, &a)
	return a, c.checkName(topic, a.Topic, err)
}

// Attestation returns what the nodes say on a topic. If nobody has said anything, the
// error is an [*Error] with status 404.
func (c *Client) Attestation(ctx context.Context, topic string) (Attestation, error) {
	var a Attestation
	err := c.get(ctx, attestationPath(topic), agreementBounds, &a)
	return a, c.checkName(topic, a.Topic, err)
}

// WaitAttestation waits until f+1 nodes have said the same value or ctx ends. It can be
// called before anybody has said anything.
func (c *Client) WaitAttestation(ctx context.Context, topic string) (Attestation, error) {
	return poll(ctx, func(wait string) (Attestation, bool, error) {
		var a Attestation
		err := c.get(ctx, attestationPath(topic)+wait, agreementBounds, &a)
		return a, a.State == "attested", c.checkName(topic, a.Topic, err)
	})
}

func attestationPath(topic string) string { return "/v1/attestations/" + escaped(topic) }
