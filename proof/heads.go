package proof

import (
	"errors"
	"slices"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/protocol/topictree"
	"abad/ledger"
)

// TopicHead is the cluster's signature on the state of all topics after a block.
type TopicHead struct {
	Header      ledger.BlockHeader `cbor:"0,keyasint"` // of that block; only its cluster is set if there is none yet
	Root        bft.Hash           `cbor:"1,keyasint"` // of the map of all lists
	Certificate []byte             `cbor:"2,keyasint"`
	Links       []Link             `cbor:"3,keyasint,omitempty"` // up to the key that has signed
}

// Message returns what the certificate signs.
func (h TopicHead) Message() []byte { return coin.TopicsMessage(h.Header.Hash(), h.Root) }

// verify checks the certificate. named is the key that the document names, or "".
func (h TopicHead) verify(trusted *coin.PublicKey, named string) error {
	signs := func(key *coin.PublicKey) error { return key.Verify(h.Message(), h.Certificate) }
	c, err := follow(trusted, h.Links)
	if len(c.keys) == 1 && errors.Is(err, coin.ErrBadSignature) && signedByOther(trusted, named, signs) {
		err = StepKey.failf("%w", ErrOtherSigner)
	} else if err == nil {
		err = checkSigner(c.last(), named, signs)
	}
	return withSignature(err, signs)
}

// TopicProof is the decoded form of [api.TopicPage].Proof. It proves the length of a list, such as a topic's entries,
// and a range of its items.
type TopicProof struct {
	Head   TopicHead  `cbor:"0,keyasint"`
	Nodes  [][]byte   `cbor:"1,keyasint,omitempty"` // of the map, from its root to the list
	Hashes []bft.Hash `cbor:"2,keyasint,omitempty"` // of the subtrees outside the range
	Before []byte     `cbor:"3,keyasint,omitempty"` // the record before the range, which shows that a page begins where it should
}

// Encode returns the bytes of the proof.
func (p *TopicProof) Encode() []byte { return codec.Marshal(p) }

// provedRange is what a [TopicProof] says if its head is the cluster's.
type provedRange struct {
	count      uint64
	begin, end topictree.Frontier
}

// verifyRange checks that a list has these records after offset others.
func (p *TopicProof) verifyRange(id topictree.ListID, offset uint64, records [][]byte) (r provedRange, err error) {
	nodes := p.Nodes
	list, err := topictree.Lookup(p.Head.Root, id, func(hash bft.Hash) (node []byte, err error) {
		if len(nodes) == 0 || bft.Sum(nodes[0]) != hash {
			return nil, errors.New("the path does not lead from the signed root")
		}
		node, nodes = nodes[0], nodes[1:]
		return node, nil
	})
	if err == nil && len(nodes) > 0 {
		err = errors.New("the path is too long")
	}
	if err != nil {
		return r, StepList.failf("%w", err)
	}
	if (offset > 0) != (len(p.Before) > 0) {
		return r, StepRange.failf("the record before the entries is missing, or there can be none")
	}
	var leaves []bft.Hash
	if offset > 0 {
		leaves = append(leaves, topictree.Leaf(p.Before))
	}
	before := len(leaves)
	for _, record := range records {
		leaves = append(leaves, topictree.Leaf(record))
	}
	if r.begin, err = topictree.CheckRange(list, offset-uint64(before), leaves, p.Hashes); err != nil {
		return r, StepRange.failf("the entries after the first %d: %w", offset, err)
	}
	if before > 0 {
		r.begin.Append(leaves[0], nil)
	}
	r.count, r.end = list.Count, topictree.Frontier{Count: offset, Hashes: slices.Clone(r.begin.Hashes)}
	for _, leaf := range leaves[before:] {
		r.end.Append(leaf, nil)
	}
	return r, nil
}

// VerifyJournal is for nodes and followers that copy the state of all topics from a peer. It verifies that the list of
// all topics' records contains these records at offset, and returns the length of that list. It accepts only the
// current key and follows no links, because former members can forge them.
func (p *TopicProof) VerifyJournal(present *coin.PublicKey, offset uint64, records [][]byte) (count uint64, err error) {
	r, err := p.verifyRange(topictree.Journal, offset, records)
	if err == nil {
		err = TopicHead{p.Head.Header, p.Head.Root, p.Head.Certificate, nil}.verify(present, "")
	}
	return r.count, err
}
