package deck

import (
	"bytes"
	"io"

	"github.com/gtank/ristretto255"
)

// All proofs are of one kind: "I know secrets for which these equations hold". It is Schnorr's protocol for several equations at once.
// The challenge is a hash of every point in them, and of the prover's commitments.

// equation says that sum is the sum of the terms.
type equation struct {
	sum   point
	terms []term
}

// term is the product of the secret with this number and a point.
type term struct {
	secret int
	base   point
}

// challengeSize is in bytes. With 128 bits, a browser multiplies in half the time.
const challengeSize = 16

// prove returns the challenge, and a response for each secret.
func prove(label string, equations []equation, secrets []scalar, random io.Reader) []byte {
	nonces := make([]scalar, len(secrets))
	for i := range nonces {
		nonces[i] = randomScalar(random)
	}
	proof := challenge(label, equations, nonces, scalarOf(), combine)
	c := scalarOf(proof...)
	for i, secret := range secrets {
		proof = append(proof, mulAdd(negative(c), secret, nonces[i]).Bytes()...)
	}
	return proof
}

func verify(label string, equations []equation, secrets int, proof []byte) bool {
	if len(proof) != challengeSize+secrets*scalarSize {
		return false
	}
	responses := make([]scalar, secrets)
	for i := range responses {
		var err error
		if responses[i], err = ristretto255.NewScalar().SetCanonicalBytes(proof[challengeSize+i*scalarSize:][:scalarSize]); err != nil {
			return false
		}
	}
	c := proof[:challengeSize]
	return bytes.Equal(c, challenge(label, equations, responses, scalarOf(c...), combinePublic))
}

// challenge hashes each equation and its commitment: the terms with these values for the secrets, plus c times the sum. The prover's
// nonces with c = 0 give the same commitments as his responses with the challenge.
func challenge(label string, equations []equation, values []scalar, c scalar, commit func([]scalar, []point) point) []byte {
	var all []point
	for _, e := range equations {
		scalars, points := []scalar{c}, []point{e.sum}
		for _, t := range e.terms {
			scalars, points = append(scalars, values[t.secret]), append(points, t.base)
		}
		all = append(append(all, points...), commit(scalars, points))
	}
	return hash(label, encode(all...))[:challengeSize]
}
