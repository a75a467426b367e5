package proof

import (
	"bytes"
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"math/big"
	"slices"
	"testing"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/seal"
)

// altered returns the good vector of this name with a change, and the step that must fail then.
func altered(t *testing.T, from, name string, step Step, change func(*api.Proof, *Proof)) vector {
	vectors := readVectors(t)
	v := vectors[slices.IndexFunc(vectors, func(v vector) bool { return v.Name == from })]
	var document api.Proof
	must(0, json.Unmarshal(v.Document, &document))
	p := must(Decode(document.Proof))
	document.Proof = nil
	if change(&document, p); document.Proof == nil {
		document.Proof = p.Encode()
	}
	return vector{name, v.Kind, v.Key, must(json.Marshal(document)), verdict{Step: step}}
}

const plain, linked = "the only value of a block", "three links, under the first key"

// repeatedLink repeats each link in turn. One of them keeps the key, and so follows from itself.
func repeatedLink(t *testing.T) (vectors []vector) {
	for i := range 3 {
		vectors = append(vectors, altered(t, linked, "a link twice", StepKey, func(_ *api.Proof, p *Proof) { p.Links = slices.Insert(p.Links, i, p.Links[i]) }))
	}
	return vectors
}

func TestALinkCountsOnce(t *testing.T) {
	for i, v := range repeatedLink(t) {
		if got := v.judge(); got.Step != StepKey {
			t.Errorf("link %d twice: %v", i, got)
		}
	}
}

// unreduced returns another encoding of a point of G1, if there is room to add the prime to its coordinate.
func unreduced(point []byte) ([]byte, bool) {
	prime, _ := new(big.Int).SetString("1a0111ea397fe69a4b1ba7b6434bacd764774b84f38512bf6730d2a0f6b0f6241eabfffeb153ffffb9feffffffffaaab", 16)
	other := prime.Add(prime, new(big.Int).SetBytes(point)).Bytes()
	return other, len(other) == len(point) && other[0]>>5 == point[0]>>5
}

// newSigner returns a key of which one share is a signature.
func newSigner() (*coin.PublicKey, func([]byte) []byte) {
	group, secrets, err := coin.Deal(1, 1, rand.Reader)
	return must(group, err).PublicKey(), must(coin.NewKey(group, secrets[0])).Sign
}

// oddlySealed returns the vectors of sealed values whose senders follow no recipe.
func oddlySealed(t *testing.T) (vectors []vector) {
	// With the identity as the sender's key and S = 0, the equation of Ed25519 says that R is the identity. With the
	// cofactor, a point of order 2 would do too.
	identity, minusOne := [32]byte{1}, [32]byte(slices.Concat([]byte{0xec}, bytes.Repeat([]byte{0xff}, 30), []byte{0x7f}))
	longIdentity := [32]byte(slices.Concat([]byte{0xee}, minusOne[1:]))
	opens, shut := verdict{Text: []byte("bid")}, verdict{Step: StepOpening}
	key, sign := newSigner()
	for name, c := range map[string]struct {
		sender, r [32]byte
		id        byte
		ownKey    bool
		want      verdict
	}{
		"a sender's key of small order":       {sender: identity, r: identity, want: opens},
		"a sender's key that is not reduced":  {sender: longIdentity, r: identity, want: opens},
		"an R that is not reduced":            {sender: identity, r: longIdentity, want: shut},
		"a signature that needs the cofactor": {sender: identity, r: minusOne, want: shut},
		"a copy under another id":             {sender: identity, r: identity, id: 1, want: shut},
		"an opening by the sender's own key":  {sender: identity, r: identity, ownKey: true, want: shut},
	} {
		to, open := key, sign
		if c.ownKey {
			to, open = newSigner()
		}
		payload := slices.Concat(sealedBy(c.sender, seal.IDOf(key), to), c.r[:], make([]byte, 32))
		data := build(c.id, payload)
		block := newWorld(t, data).block
		p := must(New(block, sign(coin.BlockMessage(block.Hash())), data, 0))
		vectors = append(vectors, vector{name, "text", key.String(), must(json.Marshal(map[string]any{
			"block": block.Header.Epoch, "id": batch.ValueID{c.id}, "value": payload, "proof": p.Encode(), "opening": hex.EncodeToString(open(coin.OpeningMessage(c.sender))),
		})), c.want})
	}
	return vectors
}

func linkToNoKey() vector {
	key, sign := newSigner()
	l := Link{Header: ledger.BlockHeader{Last: true, Next: ledger.NextEra(nil, bft.Hash{})}}
	l.Certificate = sign(coin.BlockMessage(l.Header.Hash()))
	return vector{"a link to no key", "eras", key.String(), must(json.Marshal(api.Eras{Links: codec.Marshal([]Link{l})})), verdict{Step: StepKey}}
}

// malformed returns the vectors of blocks that no correct node would sign. They break one rule each, and have the right hashes.
func malformed(t *testing.T) []vector {
	good := build(0, []byte("first"), []byte("second"))
	ends := len(good) - 12
	// ofBatch proves a record of a batch that has this number at this offset, and these bounds for the record.
	ofBatch := func(name string, at, number, record, begin, end int) vector {
		return altered(t, "without an index proof", name, StepRecord, func(_ *api.Proof, p *Proof) {
			data := slices.Clone(good)
			binary.BigEndian.PutUint32(data[at:], uint32(number))
			table := batch.Table(len(data), batch.Count(data), record)
			p.Batch, p.Place, p.Batches, p.Path, p.Record, p.Begin = batch.Digest(data), 0, 1, nil, uint32(record), uint32(begin)
			p.Count, p.Ends, p.Bytes = cutCount(data), cut(data, table.Begin, table.End), cut(data, begin, end)
			p.Header.Root = ledger.MerkleRoot([]bft.Hash{p.Batch})
		})
	}
	ofFirst := func(name string, data []byte, change func(*Proof)) vector {
		w := newWorld(t, data)
		document := w.document(data, 0, 0)
		p := must(Decode(document.Proof))
		change(p)
		document.Proof = p.Encode()
		return vector{name, "value", w.key.String(), must(json.Marshal(document)), verdict{Step: StepRecord}}
	}
	ofBlock := func(name string, step Step, change func(*ledger.Block)) vector {
		w := newCertified(t, change, good, build(1, []byte("third")))
		return vector{name, "value", w.key.String(), must(json.Marshal(w.document(good, 0, 0))), verdict{Step: step}}
	}
	return []vector{
		ofBatch("a record without a value", ends, 32, 0, 16, 32),
		ofBatch("a record that ends after its batch", ends, len(good)+1, 0, 16, len(good)),
		ofBatch("more records than fit", ends+8, 3, 2, 37, ends),
		ofFirst("a batch that is too large", slices.Concat(good[:ends], make([]byte, batch.MaxSize+1-len(good)), good[ends:]), func(*Proof) {}),
		ofFirst("another size, which this slice does not prove", build(0, []byte("first"), long(3000)), func(p *Proof) { p.Bytes[0]++ }),
		ofBlock("a skip that is too long", StepIndex, func(b *ledger.Block) { b.Batches[1].Skip = []byte{0, 0} }),
		ofBlock("more skipped than there are", StepIndex, func(b *ledger.Block) { b.Batches[1].Skip, b.Header.Values = []byte{3}, 1 }),
		altered(t, "without an index proof", "too many leaves", StepBatch, func(_ *api.Proof, p *Proof) {
			leaves := append(make([]bft.Hash, 4096), p.Batch)
			p.Place, p.Batches, p.Path, p.Header.Root = 4096, 4097, ledger.MerklePath(leaves, 4096), ledger.MerkleRoot(leaves)
		}),
	}
}

// Libraries differ on these, and no change by chance finds them.
func TestCheckersAgreeOnEdges(t *testing.T) {
	tier.Slow(t)
	vectors := repeatedLink(t)
	for _, v := range readVectors(t) {
		var document api.Proof
		if v.Kind != "value" || v.Step != "" || json.Unmarshal(v.Document, &document) != nil {
			continue
		}
		if other, ok := unreduced(must(Decode(document.Proof)).Certificate); ok {
			vectors = append(vectors, altered(t, v.Name, "a coordinate that is not reduced", StepCertificate, func(_ *api.Proof, p *Proof) { p.Certificate = other }))
		}
	}
	if len(vectors) == len(repeatedLink(t)) {
		t.Fatal("no certificate has a second encoding")
	}
	bothSay(t, append(slices.Concat(vectors, malformed(t), oddlySealed(t)), linkToNoKey(),
		altered(t, plain, "a value that is longer than needed", StepEncoding, func(d *api.Proof, p *Proof) {
			d.Proof = bytes.Replace(p.Encode(), []byte{6, 0, 7, 16}, []byte{6, 0, 7, 0x18, 16}, 1)
		}),
		altered(t, plain, "an optional hash of zeros", StepEncoding, func(d *api.Proof, p *Proof) {
			p.Header.Next = bft.Sum(nil)
			d.Proof = bytes.Replace(p.Encode(), p.Header.Next[:], make([]byte, 32), 1)
		}),
		altered(t, "without an index proof", "an index one past the last", StepIndex, func(d *api.Proof, p *Proof) { d.Index = p.Header.Values }),
		altered(t, plain, "the largest block", StepBlock, func(d *api.Proof, _ *Proof) { d.Block = maxExact }),
		altered(t, plain, "a block that would be rounded", StepEncoding, func(d *api.Proof, p *Proof) { d.Block, p.Header.Epoch = maxExact+2, maxExact+1 }),
	))
}
