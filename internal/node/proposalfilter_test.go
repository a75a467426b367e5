package node

import (
	"encoding/binary"
	"testing"

	"abad/batch"
	"abad/bft"
	"abad/internal/agree"
)

// Only batches without proposals are remembered, and only recent ones.
func TestProposalFilter(t *testing.T) {
	p := newProposalFilter()
	name := func(i int) bft.Hash { return bft.Sum(binary.BigEndian.AppendUint64(nil, uint64(i))) }
	of := func(payloads ...[]byte) []byte {
		b := batch.NewBuilder([16]byte{})
		for i, payload := range payloads {
			b.Add(batch.Value{ID: batch.ValueID{byte(i)}, Payload: payload})
		}
		return b.Bytes()
	}
	proposal := agree.Proposal{}.Encode()
	p.examine(name(0), of([]byte("a value"), proposal, []byte("another")))
	if p.has(name(0)) {
		t.Error("a batch with a proposal is known to have none")
	}
	p.examine(name(0), of(append([]byte("not at the beginning: "), proposal...)))
	if !p.has(name(0)) {
		t.Error("a batch without a proposal is not known")
	}
	const more = 10
	for i := 1; i <= filteredBatches+more; i++ {
		p.examine(name(i), of([]byte("value")))
		p.examine(name(i), of([]byte("value"))) // again, from another peer
	}
	for i := 1; i <= filteredBatches+more; i++ {
		if p.has(name(i)) != (i > more) {
			t.Fatalf("batch %d of %d is known: %t", i, filteredBatches+more, p.has(name(i)))
		}
	}
	if len(p.set) != filteredBatches {
		t.Errorf("%d batches are remembered, at most %d", len(p.set), filteredBatches)
	}
}
