package proof

import (
	"encoding/hex"

	"abad/api"
	"abad/coin"
	"abad/ledger"
)

// CheckBlock checks the header, the hash and the certificate of a block from the API, with the cluster's present key.
// A block that has an endorsement instead is checked by that, with the present key or an earlier one.
// Its batches and its beacon are not checked. The error is an [ErrInvalid].
func CheckBlock(key *coin.PublicKey, b api.Block) error {
	e, err := endorsementOf(b)
	if err != nil {
		return err
	}
	header := ledger.BlockHeader{
		Version: b.Version, Cluster: b.Cluster, Era: b.Era, Epoch: b.Height, Previous: b.Previous, Time: b.Time,
		Accepted: b.Accepted, Root: b.Root, Values: b.Values, Roster: b.Roster, Next: b.Next, Last: b.Last,
	}
	if header.Hash() != b.Hash {
		return StepBlock.failf("the header of block %d has another hash", b.Height)
	}
	_, err = e.verify(key, "", header)
	return err
}

// endorsementOf returns what proves a block: its certificate, if it has one.
func endorsementOf(b api.Block) (*Endorsement, error) {
	if len(b.Endorsement) > 0 && (b.Certificate == nil || b.Certificate.Block == "") {
		return decodeEndorsement(b.Endorsement)
	}
	if b.Certificate == nil {
		return nil, StepEncoding.failf("block %d has no certificate", b.Height)
	}
	certificate, err := hex.DecodeString(b.Certificate.Block)
	if err != nil {
		return nil, StepEncoding.failf("block %d: %w", b.Height, err)
	}
	return &Endorsement{Certificate: certificate}, nil
}

// KeyOfBlock returns the key that the cluster had at a height, to which the old key leads. A key of a later era is returned
// itself. The errors are those of [CheckKey].
func KeyOfBlock(old *coin.PublicKey, document api.Eras, height uint64) (*coin.PublicKey, error) {
	c, err := followEras(old, document)
	if err != nil {
		return nil, err
	}
	for i, l := range c.links {
		if l.Header.Epoch >= height {
			return c.keys[i], nil
		}
	}
	return c.last(), nil
}

// HeightOf returns the block of a beacon's round. The higher bits count how often the log was reopened.
func HeightOf(round uint64) uint64 { return round & (1<<36 - 1) }
