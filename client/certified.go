package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"abad/api"
	"abad/proof"
)

// CertifiedBlock returns a block's header with its certificate, but without batches or beacon. If [Config].Key is set,
// the client verifies the result, and skips a node that sends an invalid one. A block that has no certificate yet gives
// an [*Error] with status 404. If too few nodes respond to sign the block itself, the certificate is empty, and the
// block's Endorsement proves it instead.
func (c *Client) CertifiedBlock(ctx context.Context, height uint64) (Block, error) {
	return find(ctx, c, func(ctx context.Context, node *Client) (Block, error) {
		b, err := node.certifiedHeader(ctx, height)
		if err != nil || c.trusted() == nil {
			return b, err
		}
		if b.Certificate.Block == "" {
			if err = proof.CheckBlock(c.trusted(), b); err != nil {
				err = fmt.Errorf("too few nodes respond to sign the block, and the stored certificate is invalid or by an earlier key than yours: %w", err)
			}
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

// certifiedHeader asks the client's only node for a header, and for its certificate or else its endorsement.
func (c *Client) certifiedHeader(ctx context.Context, height uint64) (Block, error) {
	b, err := c.Block(ctx, height)
	if err != nil {
		return b, err
	}
	cert := new(api.Certificate)
	if b.Certificate != nil {
		cert.Block, b.Endorsement = b.Certificate.Block, nil
	} else if len(b.Endorsement) == 0 { // the other route says why
		var own api.Certified
		own, err = c.Certificate(ctx, height)
		cert.Block = own.Block
	}
	b.Batches, b.Certificate = nil, cert
	return b, err
}

// Beacon returns the public randomness of a round. Each block has one round. Round 0 means the latest, and is always a
// linearizable read. A beacon is signed by the key that the cluster had at the time. If [Config].Key is set, the beacon
// is verified, and Config.Key must be that key or an older one.
func (c *Client) Beacon(ctx context.Context, round uint64) (api.Beacon, error) {
	var least uint64 // or one node could choose among all old beacons
	latest := "/v1/beacon/latest"
	if round == 0 {
		var err error
		if least, err = c.Fresh(ctx); err == nil {
			latest += "?fresh=true"
		} else if c.whole().fresh || !hasStatus(err, http.StatusBadRequest) || !c.predatesFresh(ctx) {
			return api.Beacon{}, err
		}
	}
	ask := func(ctx context.Context, node *Client) (b api.Beacon, err error) {
		if round == 0 {
			err = node.get(ctx, latest, statusBounds, &b)
		} else {
			b, err = node.beaconOf(ctx, round)
		}
		if err == nil && proof.HeightOf(b.Round) < least {
			err = node.protocol("the beacon of block %d was returned as the latest, but the log height is %d", proof.HeightOf(b.Round), least)
		}
		if err == nil && least > 0 && len(c.each) > 1 {
			if err = c.confirmBeacon(ctx, b); err != nil && ctx.Err() == nil {
				err = notFresh("too few nodes confirm that the beacon of round %d is the latest: %v", b.Round, err)
			}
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

// predatesFresh reports whether a correct node refuses linearizable reads, as the first releases do.
func (c *Client) predatesFresh(ctx context.Context) bool {
	return len(c.each) < 2 || c.confirm(ctx, func(ctx context.Context, node *Client) error {
		if _, err := node.Fresh(ctx); !hasStatus(err, http.StatusBadRequest) {
			return cmp.Or(err, errors.New("it has linearizable reads"))
		}
		return nil
	}) == nil
}

// confirmBeacon returns nil if a correct node has a beacon. That of a block which a forced restart has discarded still verifies.
func (c *Client) confirmBeacon(ctx context.Context, b api.Beacon) error {
	return c.confirm(ctx, func(ctx context.Context, node *Client) error {
		own, err := node.beaconOf(ctx, b.Round)
		if err == nil && own != b {
			err = errors.New("another node has another one")
		}
		return err
	})
}

// confirm returns nil if a check passes at so many nodes that one of them is correct.
func (c *Client) confirm(ctx context.Context, check func(context.Context, *Client) error) error {
	passed := 0
	return canvass(ctx, c, func(ctx context.Context, node *Client) (struct{}, error) { return struct{}{}, check(ctx, node) },
		func(_ *Client, _ struct{}, needed int) bool { passed++; return passed >= needed })
}

// beaconOf asks for the stored beacon, and then for the block's certificate, with which any release makes it.
func (c *Client) beaconOf(ctx context.Context, round uint64) (api.Beacon, error) {
	height := proof.HeightOf(round)
	if stored, err := c.Beacons(ctx, height, height, 0); err == nil && len(stored.Beacons) == 1 && stored.Beacons[0].Round == round {
		return stored.Beacons[0], nil
	}
	cert, err := c.Certificate(ctx, height)
	if hasStatus(err, http.StatusNotFound) { // a node that lags must not pass off a public beacon as yet to come
		switch last, unsure := c.Fresh(ctx); {
		case hasStatus(unsure, http.StatusServiceUnavailable):
			err = unsure
		case last >= height:
			cert, err = c.Certificate(ctx, height)
		}
	}
	if err == nil && (cert.Beacon == "" || cert.Round != round) {
		err = &Error{Status: http.StatusNotFound, Code: api.CodeNotFound, Message: fmt.Sprintf("there is no beacon of round %d", round)}
	}
	return api.Beacon{Round: round, Randomness: cert.Randomness, Signature: cert.Beacon}, err
}

var beaconsBounds = bounds{128 << 10, 2048}

// Beacons returns the beacons that a node has stored for the blocks from one height to another, at most 256. It does
// not verify them. The node waits up to wait for the last one, or for its peers to sign some that it has pruned. Nodes of
// version 0.3.0 and earlier answer with status 404.
func (c *Client) Beacons(ctx context.Context, from, to uint64, wait time.Duration) (api.Beacons, error) {
	if wait > 0 {
		ctx = withIdling(ctx, wait+turnWait)
	}
	return getting[api.Beacons](fmt.Sprintf("/v1/beacons?from=%d&to=%d&wait=%s", from, to, wait), beaconsBounds)(ctx, c)
}
