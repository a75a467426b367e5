package signer

import (
	"slices"
	"testing"

	"abad/bft"
	"abad/internal/testnet"

	"abad/coin"
	"abad/internal/replica"
)

// A node signs the last beacons of an era, and no others.
func TestLastBeacons(t *testing.T) {
	key := testnet.NewMembers(t, 4).CoinKeys[0]
	n := &Signer{key: key, store: testnet.OpenStore(t)}
	const last = replica.LastBeacons + 2
	if err := n.Leave(last); err != nil {
		t.Fatal(err)
	}
	signed, err := readSigned(n.store, key.Group().PublicKey())
	if err != nil {
		t.Fatal(err)
	}
	for height, want := range map[uint64]bool{0: false, 2: false, 3: true, last: true, last + 1: false} {
		if share := signed.At(height); (share != nil) != want || want && key.VerifyShare(0, coin.BeaconMessage(height), share) != nil {
			t.Errorf("block %d: %x", height, share)
		}
	}
}

// Node 1 signs with another key. It is found out once, and the next good share completes the signature.
func TestCollector(t *testing.T) {
	keys, msg := testnet.NewMembers(t, 4).CoinKeys, []byte("message")
	c := NewCollector(keys[0], msg)
	for from, want := range []struct {
		signer int
		signed bool
		bad    []bft.ID
	}{{0, false, nil}, {3, false, []bft.ID{1}}, {2, true, nil}, {3, false, nil}} {
		sigs, bad := c.Add(bft.ID(from), keys[want.signer].Sign(msg))
		if signed := sigs != nil && keys[0].Group().PublicKey().Verify(msg, sigs[0]) == nil; signed != want.signed || !slices.Equal(bad, want.bad) {
			t.Errorf("after node %d: signed %v, bad %v", from, signed, bad)
		}
	}
}
