package coin

import (
	"fmt"

	"abad/coin/bls12381"
)

// Batch is many messages that a node signs and then combines shares of. It hashes each message once.
type Batch struct {
	key    *Key
	hashes []*bls12381.PointG1
}

// NewBatch hashes the messages.
func (k *Key) NewBatch(msgs [][]byte) Batch {
	b := Batch{key: k, hashes: make([]*bls12381.PointG1, len(msgs))}
	for i, msg := range msgs {
		b.hashes[i] = hash(msg)
	}
	return b
}

// Sign returns this node's share on each message, see [Key.Sign].
func (b Batch) Sign() [][]byte {
	shares := make([][]byte, len(b.hashes))
	for i, h := range b.hashes {
		shares[i] = encode(new(bls12381.PointG1).Mul(b.key.secret.scalar, h))
	}
	return shares
}

// Combine is [Key.CombineAll] for the messages of the batch.
func (b Batch) Combine(shares [][]Share) ([][]byte, error) {
	if len(b.hashes) != len(shares) {
		return nil, fmt.Errorf("coin: shares for %d of %d messages", len(shares), len(b.hashes))
	}
	if len(shares) == 0 {
		return nil, nil
	}
	points := make([]*bls12381.PointG1, len(shares))
	sigs := make([][]byte, len(shares))
	for i := range shares {
		var err error
		if points[i], err = b.key.group.interpolate(shares[i]); err != nil {
			return nil, err
		}
		if points[i].IsNull() {
			return nil, ErrBadShares
		}
		sigs[i] = encode(points[i])
	}
	if !b.key.group.key.madeAll(b.hashes, points) {
		return nil, ErrBadShares
	}
	return sigs, nil
}
