package signer

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/log/beacons"
	"abad/internal/log/logstore"
	"abad/internal/node/peers"
)

// Earlier releases make a beacon only with a certificate. Before they delete their share of a key, they sign the beacons of its
// last blocks, and keep these signatures. This file gets beacons from such nodes, and from what they have stored.

const (
	// lastSigned is how many beacons they sign then.
	lastSigned = 2048
	// releasedPause follows each request for one block, so that a peer's budget has room for other requests.
	releasedPause = 50 * time.Millisecond
)

// signedName returns the name of what a node has signed with its share of a key.
func signedName(key *coin.PublicKey) string { return "beacons-signed-" + bft.Sum(key.Bytes()).String() }

// certifyEach gets the beacons of a group with one certificate for each block.
func (c *Signer) certifyEach(ctx context.Context, g *beacons.Group) {
	for _, h := range g.Missing() {
		cert, err := c.Certify(ctx, h)
		if err != nil {
			return
		}
		if g.Accept(map[uint64][]byte{h: cert.Beacon}); !g.Urgent && pace.Sleep(ctx, releasedPause) != nil {
			return
		}
	}
}

// recoverBeacons gets the beacons of a former key that no peer has in a group. all says that all peers have answered, and released
// that some are of an earlier release. It gives up a beacon only if all nodes say that they do not have it.
func (c *Signer) recoverBeacons(ctx context.Context, g *beacons.Group, all, released bool) {
	var lost []uint64
	for _, h := range g.Missing() {
		denied := all
		if released || c.keys.Of(h+lastSigned) != g.Key {
			beacon, everybody := c.askFormerBeacon(ctx, h)
			if denied = all && everybody; beacon != nil {
				g.Accept(map[uint64][]byte{h: beacon})
				continue
			}
		}
		if denied {
			lost = append(lost, h)
		}
	}
	g.GiveUp(lost)
}

// askFormerBeacon needs a node that has the beacon, or f+1 that have signed it. It reports whether all nodes have answered.
func (c *Signer) askFormerBeacon(ctx context.Context, height uint64) (beacon []byte, all bool) {
	m := beaconMaker{key: c.keys.Of(height), msg: coin.BeaconMessage(c.keys.Round(height)), shares: map[string][]coin.Share{}}
	own, err := c.serveFormerBeacon(ctx, c.peers.Self, height)
	said := 1
	if !m.add(own) {
		_ = c.peers.AskAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
			a, err := peers.AskBeacon.Ask(ctx, c.peers, id, height)
			if peers.Refused(err) {
				err = nil // it has nothing
			}
			return func() bool { said++; return m.add(a) }, err
		})
	}
	return m.beacon, err == nil && said >= c.peers.Quorum.All()
}

// serveFormerBeacon returns what the store has of a beacon.
func (c *Signer) serveFormerBeacon(_ context.Context, _ bft.ID, height uint64) (a peers.BeaconAnswer, err error) {
	if height == 0 || height > c.store.Height() || c.keys.Of(height) == c.keys.Present {
		return a, fmt.Errorf("block %d does not predate the current key", height)
	}
	if a.Beacon, _ = c.reader.StoredBeacon(height); a.Beacon == nil {
		a.Beacon = logstore.UnverifiedBeacon(c.store, height)
	}
	if a.Beacon == nil {
		_, err = logstore.ReadMeta(c.store, signedName(c.keys.Of(height)), &a.Signed)
		a.Signed.Shares, a.Signed.First = a.Signed.At(height), height
	}
	return a, err
}

// beaconMaker makes a beacon from the answers of others. Only the public key is certain. A liar can invent
// commitments that fit it, so only shares with the same commitments count together.
type beaconMaker struct {
	key    *coin.PublicKey
	msg    []byte
	shares map[string][]coin.Share // by commitments
	beacon []byte
}

// add takes in an answer, and reports whether the beacon is there.
func (m *beaconMaker) add(a peers.BeaconAnswer) bool {
	if m.key.Verify(m.msg, a.Beacon) == nil {
		m.beacon = a.Beacon
		return true
	}
	group, err := coin.ParseGroup(a.Signed.Nodes, a.Signed.Commitments)
	if err != nil || group.VerifyShare(a.Signed.From, m.msg, a.Signed.Shares) != nil {
		return false
	}
	name := strings.Join(a.Signed.Commitments, " ")
	if slices.ContainsFunc(m.shares[name], func(s coin.Share) bool { return s.From == a.Signed.From }) {
		return false // a store can be a copy of another one
	}
	m.shares[name] = append(m.shares[name], coin.Share{From: a.Signed.From, Sig: a.Signed.Shares})
	if len(m.shares[name]) != group.Threshold() {
		return false
	}
	beacon, err := group.Combine(m.msg, m.shares[name])
	if err == nil && m.key.Verify(m.msg, beacon) == nil {
		m.beacon = beacon
	}
	return m.beacon != nil
}
