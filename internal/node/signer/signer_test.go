package signer

import (
	"slices"
	"testing"

	"abad/bft"
	"abad/internal/testing/testnet"
)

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
