package client

import (
	"context"
	"fmt"
	"net/http"

	"abad/api"
	"abad/proof"
)

// CertifiedBlock returns the header of a block with its certificate, and neither batches nor beacon. With [Config].Key all of it is checked,
// and a node with a bad one is passed over. A block that has no certificate yet gives an [*Error] with status 404.
func (c *Client) CertifiedBlock(ctx context.Context, height uint64) (Block, error) {
	return find(ctx, c, func(ctx context.Context, node *Client) (Block, error) {
		b, err := node.Header(ctx, height)
		if err != nil {
			return b, err
		}
		cert, err := node.Certificate(ctx, height)
		if b.Batches, b.Certificate = nil, &(api.Certificate{Block: cert.Block}); err != nil || c.trusted() == nil {
			return b, err
		}
		eras, err := node.Eras(ctx)
		if err != nil {
			return b, err
		}
		key, err := proof.CheckKey(c.trusted(), eras)
		if err != nil {
			return b, err
		}
		return b, proof.CheckBlock(key, b)
	})
}

// Beacon returns the public randomness of a round, or the latest for round 0. It is signed by the key that the cluster had
// then. With [Config].Key it is checked, which takes that key or an older one.
func (c *Client) Beacon(ctx context.Context, round uint64) (api.Beacon, error) {
	var least uint64 // or one node could choose among all old beacons
	if round == 0 && c.whole().fresh {
		var err error
		if least, err = c.Fresh(ctx); err != nil {
			return api.Beacon{}, err
		}
	}
	ask := func(ctx context.Context, node *Client) (b api.Beacon, err error) {
		if round == 0 {
			err = node.get(ctx, node.freshly("/v1/beacon/latest"), statusBounds, &b)
		} else {
			b, err = node.beaconOf(ctx, round)
		}
		if err == nil && proof.HeightOf(b.Round) < least {
			err = node.protocol("the beacon of block %d was returned as the latest, but the log height is %d", proof.HeightOf(b.Round), least)
		}
		if err != nil || c.trusted() == nil {
			return b, err
		}
		eras, err := node.Eras(ctx)
		if err != nil {
			return b, err
		}
		key, err := proof.KeyOfBlock(c.trusted(), eras, proof.HeightOf(b.Round))
		if err != nil {
			return b, err
		}
		return b, proof.CheckBeacon(key, b)
	}
	if round == 0 {
		return read(ctx, c, job{}, ask)
	}
	return find(ctx, c, ask)
}

// beaconOf asks for the block's certificate, which has the beacons of earlier keys too.
func (c *Client) beaconOf(ctx context.Context, round uint64) (api.Beacon, error) {
	cert, err := c.Certificate(ctx, proof.HeightOf(round))
	if err == nil && (cert.Beacon == "" || cert.Round != round) {
		err = &Error{Status: http.StatusNotFound, Code: api.CodeNotFound, Message: fmt.Sprintf("there is no beacon of round %d", round)}
	}
	return api.Beacon{Round: round, Randomness: cert.Randomness, Signature: cert.Beacon}, err
}
