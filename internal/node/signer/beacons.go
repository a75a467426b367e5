package signer

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"abad/bft"
	"abad/coin"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/node/peers"
	"abad/internal/replica"
	"abad/ledger"
	"abad/store"
)

// When the key of the cluster changes, each node deletes its share of the old one. Then nobody can make the
// beacons of earlier blocks any more, and applications may still need them. So a node signs the last ones before it
// leaves the era, and keeps these signatures. A node without a beacon asks the others: it needs one that has the beacon,
// or f+1 that have signed it.

// lastSigned begins the name of these signatures in the store.
const lastSigned = "beacons-signed-"

// signedName returns the name of what a node has signed with its share of a key.
func signedName(key *coin.PublicKey) string { return lastSigned + bft.Sum(key.Bytes()).String() }

// Leave signs what the others may still need from this node after the end of the era with this block.
func (c *Signer) Leave(last uint64) error {
	key := c.key
	s := peers.SignedBeacons{From: key.ID(), Nodes: key.Group().Nodes(), Commitments: key.Group().Commitments(), First: replica.FirstBeacon(last)}
	s.Shares = make([]byte, ledger.ShareSize*(last+1-s.First))
	var work errgroup.Group
	work.SetLimit(runtime.GOMAXPROCS(0))
	for h := s.First; h <= last; h++ {
		work.Go(func() error {
			copy(s.At(h), key.Sign(coin.BeaconMessage(c.keys.Round(h))))
			return nil
		})
	}
	_ = work.Wait()
	return c.store.SetMeta(signedName(key.Group().PublicKey()), codec.Marshal(s))
}

// storedBeacon returns what the store has of a beacon.
func storedBeacon(s *store.Store, keys logstore.Keys, height uint64) (a peers.BeaconAnswer, err error) {
	if a.Beacon, err = logstore.ReadFormerBeacon(s, keys, height); err != nil || len(a.Beacon) > 0 {
		return a, err
	}
	a.Signed, err = readSigned(s, keys.Of(height))
	a.Signed.Shares, a.Signed.First = a.Signed.At(height), height
	return a, err
}

func readSigned(s *store.Store, key *coin.PublicKey) (signed peers.SignedBeacons, err error) {
	_, err = logstore.ReadMeta(s, signedName(key), &signed)
	return signed, err
}

// FormerBeacon gets the beacon of a block from before the present key. The certificate has nothing else, and not even
// that if all nodes say that they do not have it. While some do not answer, the error is [logstore.ErrUncertified].
func (c *Signer) FormerBeacon(ctx context.Context, height uint64) (none ledger.Certificate, err error) {
	keys := c.keys
	own, err := storedBeacon(c.store, keys, height)
	if err != nil || len(own.Beacon) > 0 {
		return ledger.Certificate{Beacon: own.Beacon}, err
	}
	m := beaconMaker{key: keys.Of(height), msg: coin.BeaconMessage(keys.Round(height)), shares: map[string][]coin.Share{}}
	said := 1
	if !m.add(own) {
		err = c.peers.AskAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
			a, err := peers.AskBeacon.Ask(ctx, c.peers, id, height)
			if peers.Refused(err) {
				err = nil // it has nothing
			}
			return func() bool { said++; return m.add(a) }, err
		})
	}
	switch {
	case m.beacon != nil:
		return ledger.Certificate{Beacon: m.beacon}, logstore.PutFormerBeacon(c.store, height, m.beacon)
	case said < c.peers.Quorum.All():
		return none, errors.Join(logstore.ErrUncertified, err)
	}
	return none, nil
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
