package proof

import (
	"bytes"
	"slices"
	"testing"

	"lukechampine.com/blake3/bao"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/ledger"
)

func (w world) look(digest bft.Hash, at func([]byte)) error {
	at(w.batches[slices.IndexFunc(w.batches, func(data []byte) bool { return batch.Digest(data) == digest })])
	return nil
}

// document proves record i of a batch, and claims an index for it.
func (w world) document(data []byte, i int, index uint64) api.Proof {
	v, p := batch.At(data, i), must(New(w.block, w.certificate, data, i))
	return api.Proof{
		Block: w.block.Header.Epoch, Index: index, ID: v.ID, Value: v.Payload,
		Key: w.key.String(), Proof: p.Encode(), IndexProof: must(NewIndex(w.block, w.look)),
	}
}

func threeEach(count int) (batches [][]byte) {
	for i := range count {
		batches = append(batches, build(byte(i), []byte("a"), long(700*(i+1)), []byte("c")))
	}
	return batches
}

func TestOnlyTheRightIndexHolds(t *testing.T) {
	for _, count := range []int{1, 2, 6} {
		w := newSkipping(t, []byte{0b010}, threeEach(count)...)
		right := uint64(0)
		for place, data := range w.batches {
			for i := range batch.Count(data) {
				if w.block.Batches[place].Skipped(i) {
					continue
				}
				for index := range w.block.Header.Values + 1 {
					err := CheckValue(w.key, w.document(data, i, index))
					if index == right && err != nil || index != right && StepOf(err) != StepIndex {
						t.Errorf("%d batches, value %d under the index %d: %v", count, right, index, err)
					}
				}
				right++
			}
		}
	}
}

// newUnproved returns a block of the first release that has skipped one value of the first batch.
func newUnproved(t testing.TB, batches ...[]byte) world {
	w := newCertified(t, func(b *ledger.Block) { b.Header.Values-- }, batches...)
	w.block.Batches[0].Skip = []byte{1}
	return w
}

// Its leaves do not show the skip, so a liar would count the skipped value.
func TestNoIndexInABlockThatHidesItsSkips(t *testing.T) {
	w := newUnproved(t, build(1, []byte("repeat"), []byte("a")), build(2, []byte("b"), []byte("c")), build(3, []byte("d")))
	document := w.document(w.batches[1], 0, 1)
	if err := CheckValue(w.key, document); err != nil || document.IndexProof != nil {
		t.Fatalf("%v, with an index proof of %d bytes", err, len(document.IndexProof))
	}
	w.block.Batches[0].Skip = nil
	if err := CheckValue(w.key, w.document(w.batches[1], 0, 2)); StepOf(err) != StepIndex {
		t.Errorf("an index that counts the skipped value: %v", err)
	}
}

// The path of a leaf also fits trees of other sizes.
func TestTheIndexProofFixesThePlace(t *testing.T) {
	w := newWorld(t, threeEach(5)...)
	document := w.document(w.batches[4], 0, 3)
	p := must(Decode(document.Proof))
	p.Place, p.Batches = 1, 2
	if err := p.Verify(w.key, batch.At(w.batches[4], 0)); err != nil {
		t.Fatal(err)
	}
	if document.Proof = p.Encode(); StepOf(CheckValue(w.key, document)) != StepIndex {
		t.Error("the last of five batches passes as the second")
	}
}

func TestTheMostBatches(t *testing.T) {
	one := counted{Digest: batch.Digest(build(1, []byte("a"))), Count: cutCount(build(1, []byte("a")))}
	for _, count := range []int{ledger.MaxBatches, ledger.MaxBatches + 1} {
		_, err := decodeContents(codec.Marshal(contents{Batches: slices.Repeat([]counted{one}, count)}))
		if (err == nil) != (count == ledger.MaxBatches) {
			t.Errorf("%d batches: %v", count, err)
		}
	}
}

func TestSlicesAreThoseOfBao(t *testing.T) {
	for _, size := range []int{41, 1024, 1025, 2048, 16 << 10, 16<<10 + 1, 32 << 10, 100_003} {
		data := long(size)
		encoded, _ := bao.EncodeBuf(data, 0, false)
		for _, r := range [][2]int{{0, 1}, {size - 4, size}, {size / 3, size/2 + 9}, {0, size}} {
			var want bytes.Buffer
			if err := bao.ExtractSlice(&want, bytes.NewReader(encoded), nil, 0, uint64(r[0]), uint64(r[1]-r[0])); err != nil {
				t.Fatal(err)
			}
			if !bytes.Equal(cut(data, r[0], r[1]), want.Bytes()) {
				t.Errorf("bytes %v of %d", r, size)
			}
		}
	}
}

func FuzzIndex(f *testing.F) {
	w := newSkipping(f, []byte{0b001}, threeEach(2)...)
	document := w.document(w.batches[1], 1, 3)
	p := must(Decode(document.Proof))
	f.Add(uint64(3), document.IndexProof)
	f.Fuzz(func(t *testing.T, index uint64, indexProof []byte) {
		if p.verifyIndex(index, indexProof) == nil && len(indexProof) > 0 && (index != 3 || !bytes.Equal(indexProof, document.IndexProof)) {
			t.Fatalf("another index proof holds, for the index %d", index)
		}
	})
}
