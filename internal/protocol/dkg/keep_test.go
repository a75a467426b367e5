package dkg

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"abad/bft"
	"abad/bft/bfttest"
	"abad/coin"
	"abad/coin/bls12381"
	"abad/coin/cointest"
)

// oldKey is a key that some of the members share, and others that have left.
type oldKey struct {
	group   coin.Group
	secrets []coin.Secret // by old place
	holders map[bft.ID]Holder
}

// dealOldKey deals a key to so many old members. places has the old place of each new member that was one.
func dealOldKey(was int, places map[bft.ID]bft.ID, in coin.Sharing, seed uint64) *oldKey {
	group, secrets, err := coin.Deal(was, (was-1)/3+1, rand.NewChaCha8([32]byte{byte(seed), byte(seed >> 8)}))
	if err != nil {
		panic(err)
	}
	k := &oldKey{group, secrets, map[bft.ID]Holder{}}
	for id, place := range places {
		c, _ := coin.Sharing{Group: in.Group, Threshold: 1}.Reshare(0, nil, secrets[place])
		k.holders[id] = Holder{Place: place, Key: c.Key()}
	}
	return k
}

// newOldKey draws who joins and who has left, within the limits of a change.
func newOldKey(n int, r *rand.Rand) *oldKey {
	stay := n - r.IntN(min(n-1, max((n-1)/3, 1))+1)
	was := stay + r.IntN((stay-1)/2+1) // n-f of them stay
	now, before, places := r.Perm(n), r.Perm(was), map[bft.ID]bft.ID{}
	for i := range stay {
		places[bft.ID(now[i])] = bft.ID(before[i])
	}
	return dealOldKey(was, places, coin.Sharing{Group: cointest.Clear{}}, r.Uint64())
}

func (k *oldKey) keep(id bft.ID) *Keep {
	h, holds := k.holders[id]
	if !holds {
		return new(Keep)
	}
	return &Keep{Threshold: k.group.Threshold(), Holders: k.holders, Share: k.secrets[h.Place]}
}

// is reports whether commitments of the group without cryptography are those of this key.
func (k *oldKey) is(c coin.Commitments) bool {
	secret := new(bls12381.Scalar)
	if err := secret.UnmarshalBinary(c.Key()); err != nil {
		panic(err)
	}
	public, err := bls12381.G2.Point().Mul(secret, nil).MarshalBinary()
	return err == nil && bytes.Equal(public, k.group.PublicKey().Bytes())
}

// reshare runs members without faults, in the real group.
func reshare(t *testing.T, n int, old *oldKey) *network {
	t.Helper()
	net := bfttest.New(n, func(id bft.ID) bft.Machine[In, Msg, Out] {
		cfg := config(n, id, 1)
		cfg.Sharing, cfg.Keep = coin.NewSharing(cfg.Quorum.Amplify()), old.keep(id)
		return New(cfg)
	})
	for id := range bft.ID(n) {
		if err := net.Input(id, 0, Deal{}); err != nil {
			t.Fatal(err)
		}
	}
	net.Run()
	return net
}

// The last members, among them those who join, sign with the old key, also if the threshold changes. An old share does not
// count among the new ones.
func TestKeptKeysSign(t *testing.T) {
	for _, c := range []struct {
		was, now int
		places   map[bft.ID]bft.ID
	}{
		{4, 4, map[bft.ID]bft.ID{0: 0, 1: 2, 2: 3}},
		{3, 4, map[bft.ID]bft.ID{0: 0, 1: 1, 2: 2}},
		{6, 7, map[bft.ID]bft.ID{0: 5, 1: 4, 2: 3, 3: 1, 4: 0}},
		{7, 5, map[bft.ID]bft.ID{0: 1, 1: 2, 2: 3, 3: 5, 4: 6}},
	} {
		old := dealOldKey(c.was, c.places, coin.NewSharing(1), 1)
		net, msg := reshare(t, c.now, old), []byte("m")
		var group coin.Group
		var shares []coin.Share
		for id := bft.ID(c.now - 1 - (c.now-1)/3); id < bft.ID(c.now); id++ {
			made, ended := keyOf(net, id)
			if !ended {
				t.Fatalf("%d to %d: node %d is not at the end", c.was, c.now, id)
			}
			g, secret, err := coin.NewSecret(c.now, id, made.Row, made.Commitments)
			if err != nil {
				t.Fatal(err)
			}
			key, err := coin.NewKey(g, secret)
			if err != nil {
				t.Fatal(err)
			}
			group, shares = g, append(shares, coin.Share{From: id, Sig: key.Sign(msg)})
		}
		signature, err := group.Combine(msg, shares)
		if err != nil || old.group.PublicKey().Verify(msg, signature) != nil {
			t.Errorf("%d to %d: the old key does not check what the new members sign: %v", c.was, c.now, err)
		}
		stale, err := coin.NewKey(old.group, old.secrets[c.places[0]])
		if err != nil {
			t.Fatal(err)
		}
		if _, err := group.Combine(msg, append(shares[1:], coin.Share{From: 0, Sig: stale.Sign(msg)})); err == nil {
			t.Errorf("%d to %d: an old share signs with new ones", c.was, c.now)
		}
	}
}

// If too few holders are members, there is no key, rather than a wrong one.
func TestTooFewHolders(t *testing.T) {
	net := reshare(t, 2, dealOldKey(7, map[bft.ID]bft.ID{0: 0, 1: 1}, coin.NewSharing(1), 1))
	if key, _ := keyOf(net, 0); key != nil {
		t.Error("two shares give a key that needs three")
	}
}
