// Package chain has the rules for blocks that are already decided: when those of a peer can be believed, and where
// their values are in the log. It is pure. Nodes, followers and the simulator all use it.
package chain

import (
	"fmt"

	"abad/bft"
	"abad/coin"
	"abad/ledger"
)

// RawBlock is how a block is sent to peers.
type RawBlock struct {
	Block       []byte             `cbor:"0,keyasint"`
	Certificate ledger.Certificate `cbor:"1,keyasint,omitzero"` // zero: a later block's certificate proves it
}

// Block is a block whose header is in the log of the cluster. That does not prove [ledger.Taken].Total, and a liar can pass
// any leaf off as the digest of a batch. Only the batches show that, or the word of f+1 peers.
type Block struct {
	*ledger.Block
	Certificate ledger.Certificate // zero: a later block's certificate proves it
}

// Height is the place of the block in the log.
func (b Block) Height() uint64 { return b.Header.Epoch }

// Decode decodes a peer's block, and checks that the log can have it at this height. The error is [ledger.ErrEra] if it
// is of another era than that of rules.
func Decode(rules ledger.Config, height uint64, record []byte) (*ledger.Block, error) {
	block, err := ledger.DecodeBlock(record)
	if err != nil {
		return nil, err
	}
	if block.Header.Epoch != height {
		return nil, fmt.Errorf("received block %d, expected block %d", block.Header.Epoch, height)
	}
	for _, t := range block.Batches { // with such a list any block would pass for a [ledger.Block.Unproved] one
		if len(t.Skip) > 0 && t.Kept() == int(t.Total) {
			return nil, fmt.Errorf("%w: the skip list of batch %s is empty", ledger.ErrBlock, t.Digest.Short())
		}
	}
	return block, rules.Check(block.Header)
}

// Verify decodes a peer's blocks, and checks that they are those from a height on and that the last one is proved.
// certificates checks the signatures of the blocks that have some. See also [NeedsConfirmation].
func Verify(rules ledger.Config, from uint64, raw []RawBlock, certificates func([]Block) error) ([]Block, error) {
	blocks := make([]Block, len(raw))
	unproved := 0
	for i, r := range raw {
		block, err := Decode(rules, from+uint64(i), r.Block)
		if err != nil {
			return nil, err
		}
		if i > 0 && block.Header.Previous != blocks[i-1].Hash() {
			return nil, fmt.Errorf("block %d does not follow the one before it", block.Header.Epoch)
		}
		if _, known := rules.Ended.At(block.Header.Epoch); known || !r.Certificate.IsZero() {
			unproved = 0
		} else if unproved++; unproved > ledger.MaxUncertified { // whoever took them could not offer them in turn
			return nil, fmt.Errorf("%d blocks in a row without a certificate", unproved)
		}
		blocks[i] = Block{block, r.Certificate}
	}
	if unproved > 0 {
		return nil, fmt.Errorf("answer with %d blocks, and nothing that proves the last one", len(raw))
	}
	return blocks, certificates(blocks)
}

// NeedsConfirmation reports whether a block's certificate is not enough to believe it. retired says that its key is not
// the present one: former members may have kept their shares of that, or lost them to a thief. The last block of an
// era is known by its hash.
func NeedsConfirmation(ended bft.Ended, height uint64, retired bool) bool {
	_, known := ended.At(height)
	return retired && !known
}

// BadShares returns the nodes with a wrong share on one of the messages. The nodes are the same for all messages.
func BadShares(key coin.Signer, msgs [][]byte, shares ...[]coin.Share) (bad []bft.ID) {
	for i, s := range shares[0] {
		for k, msg := range msgs {
			if key.VerifyShare(s.From, msg, shares[k][i].Sig) != nil {
				bad = append(bad, s.From)
				break
			}
		}
	}
	return bad
}
