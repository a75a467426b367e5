package coin

import (
	"bytes"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	mrand "math/rand/v2"
	"testing"
	"testing/cryptotest"

	"abad/coin/bls12381"
)

// drawn returns how many random bytes a function takes from the system.
func drawn(t *testing.T, work func()) int {
	cryptotest.SetGlobalRandom(t, 1)
	stream, next := make([]byte, 1<<13), make([]byte, 16)
	rand.Read(stream)
	cryptotest.SetGlobalRandom(t, 1)
	work()
	rand.Read(next)
	return bytes.Index(stream, next)
}

// Each multiplication by a secret draws a blind, and no other does, since it would be slow for nothing.
func TestSecretsAreBlinded(t *testing.T) {
	one := new(bls12381.Scalar).One()
	blind := drawn(t, func() { new(bls12381.PointG1).Mul(one, nil) })
	if blind < 32 {
		t.Fatalf("a blind has %d bytes", blind)
	}
	keys, msg, in := deal(t, 4, 2), []byte("message"), NewSharing(2)
	shares := sign(keys, msg, 0, 2)
	c, rows := in.Deal(4, msg)
	pick := drawn(t, func() { new(bls12381.Scalar).Pick(bls12381.G2.RandomStream()) })
	for name, test := range map[string]struct {
		bytes int
		work  func()
	}{
		"Sign":        {blind, func() { keys[0].Sign(msg) }},
		"NewKey":      {blind, func() { NewKey(keys[0].Group(), keys[0].Secret()) }},
		"Deal":        {2 * blind, func() { Deal(4, 2, mrand.NewChaCha8([32]byte{})) }},
		"a dealing":   {3 * blind, func() { in.Deal(4, msg) }},
		"Reshare":     {3 * blind, func() { in.Reshare(4, msg, keys[0].Secret()) }},
		"Fits":        {2 * blind, func() { c.Fits(0, rows[0]) }},
		"Recover":     {2 * blind, func() { c.Recover(0, [][]byte{nil, rows[1].Point(0), rows[2].Point(0)}) }},
		"Encapsulate": {pick + 2*blind, func() { keys[0].Group().PublicKey().Encapsulate(msg) }},
		"GT":          {pick, func() { bls12381.GT.Point().Mul(one, nil) }},
		"Combine":     {0, func() { keys[0].Combine(msg, shares) }},
		"ShareKey":    {0, func() { newGroup(4, keys[0].group.commitments).ShareKey(3) }},
	} {
		if got := drawn(t, test.work); got != test.bytes {
			t.Errorf("%s draws %d bytes, and not %d", name, got, test.bytes)
		}
	}
}

// The digest is what this test prints in release 34f4a9c, which blinds nothing.
func TestBlindingChangesNoByte(t *testing.T) {
	cryptotest.SetGlobalRandom(t, 1)
	group, secrets, err := Deal(7, 3, rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	sum := sha256.New()
	cryptotest.SetGlobalRandom(t, 2)
	capsule, secret := group.PublicKey().Encapsulate([]byte("message"))
	fmt.Fprintln(sum, group.Commitments(), capsule, secret)
	for i, s := range secrets {
		c, rows := NewSharing(3).Reshare(7, []byte{byte(i)}, s)
		fmt.Fprintln(sum, (&Key{group, s}).Sign([]byte{byte(i)}), group.ShareKey(s.id), c.Bytes(), rows[i].Bytes(), rows[i].Point(0))
	}
	if got := fmt.Sprintf("%x", sum.Sum(nil)); got != "d5b23923ec96b35dec372401e91e9df8149169c13de1001b98ec0b3e04155908" {
		t.Error(got)
	}
}
