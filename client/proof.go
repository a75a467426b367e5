package client

import (
	"context"
	"fmt"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/proof"
)

// A proof contains its value twice, once in base64 and once in base64 of base64. It has
// only a few commas.
var proofBounds = bounds{40 << 20, 64}

// Proof returns the node's proof for a value in the log. It does not check the proof, see
// proof.CheckValue. If the value is not in the log, the error is an [*Error] with status
// 404, which takes f+1 nodes if the client has several. Status 503 means that the node cannot tell, or not yet: that is no reason to submit
// the value under a new id.
func (c *Client) Proof(ctx context.Context, id batch.ValueID) (api.Proof, error) {
	var p api.Proof
	err := c.findAny(ctx, fmt.Sprintf("/v1/values/%s/proof", id), proofBounds, &p)
	if err == nil && p.ID != id {
		err = c.protocol("the proof of value %s instead of value %s", p.ID, id)
	}
	return p, err
}

// TlogProof gets the proof that a value is in the transparency log, as the text of c2sp.org/tlog-proof. Only followers with
// tiles have one. They wait some seconds for the value and a checkpoint. It does not check the proof.
func (c *Client) TlogProof(ctx context.Context, id batch.ValueID) (text []byte, err error) {
	err = c.findAny(ctx, fmt.Sprintf("/v1/values/%s/tlog-proof", id), statusBounds, &text)
	return text, err
}

// Verify gets the node's proof for a value and checks it with the cluster's public key.
//
// Deprecated: use [Client.Proof] and proof.CheckValue.
func (c *Client) Verify(ctx context.Context, key *coin.PublicKey, v batch.Value) (api.Proof, error) {
	document, err := c.Proof(ctx, v.ID)
	if err == nil {
		claim := document
		claim.Value = v.Payload
		err = proof.CheckValue(key, claim)
	}
	return document, err
}

// VerifyDecision checks the certificate of a decision with the cluster's public key.
//
// Deprecated: use proof.CheckDecision.
func VerifyDecision(key *coin.PublicKey, cluster bft.Hash, era uint64, d Decision) error {
	if d.Proof != nil {
		known := *d.Proof
		known.Cluster, known.Era = cluster, era
		d.Proof = &known
	}
	return proof.CheckDecision(key, d)
}
