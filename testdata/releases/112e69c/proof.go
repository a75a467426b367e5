// Package proof is what release 112e69c reads of a proof. Users have such programs, so each later release has
// to make proofs that they can read. Nobody changes this package.
package proof

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"

	"lukechampine.com/blake3/bao"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/ledger"
)

// Document is what abad proof prints.
type Document struct {
	Block uint64        `json:"block"`
	ID    batch.ValueID `json:"id"`
	Value []byte        `json:"value"`
	Proof []byte        `json:"proof"`
}

// Header is the header of a block.
type Header struct {
	Version  uint16   `cbor:"0,keyasint"`
	Cluster  bft.Hash `cbor:"1,keyasint"`
	Era      uint64   `cbor:"2,keyasint"`
	Epoch    uint64   `cbor:"3,keyasint"`
	Previous bft.Hash `cbor:"4,keyasint"`
	Time     uint64   `cbor:"5,keyasint"`
	Accepted []bft.ID `cbor:"6,keyasint"`
	Root     bft.Hash `cbor:"7,keyasint"`
	Values   uint64   `cbor:"8,keyasint"`
	Roster   bft.Hash `cbor:"9,keyasint"`
	Next     bft.Hash `cbor:"10,keyasint,omitzero"`
	Last     bool     `cbor:"11,keyasint,omitzero"`
}

func (h Header) message() []byte { return coin.BlockMessage(bft.Sum(codec.Marshal(h))) }

type link struct {
	Header      Header   `cbor:"0,keyasint"`
	Certificate []byte   `cbor:"1,keyasint"`
	Key         []byte   `cbor:"2,keyasint"`
	Members     bft.Hash `cbor:"3,keyasint"`
}

type proof struct {
	Header      Header     `cbor:"0,keyasint"`
	Certificate []byte     `cbor:"1,keyasint"`
	Batch       bft.Hash   `cbor:"2,keyasint"`
	Place       uint32     `cbor:"3,keyasint"`
	Batches     uint32     `cbor:"4,keyasint"`
	Path        []bft.Hash `cbor:"5,keyasint,omitempty"`
	Record      uint32     `cbor:"6,keyasint"`
	Begin       uint32     `cbor:"7,keyasint"`
	Count       []byte     `cbor:"8,keyasint"`
	Ends        []byte     `cbor:"9,keyasint"`
	Bytes       []byte     `cbor:"10,keyasint"`
	Skip        []byte     `cbor:"11,keyasint,omitempty"`
	Links       []link     `cbor:"12,keyasint,omitempty"`
}

// Check checks what abad proof has printed.
func Check(key *coin.PublicKey, document []byte) error {
	var d Document
	if err := json.Unmarshal(document, &d); err != nil {
		return err
	}
	var p proof
	if err := codec.Unmarshal(d.Proof, &p); err != nil {
		return err
	}
	for _, l := range p.Links {
		if key.Verify(l.Header.message(), l.Certificate) == nil && l.Header.Last && l.Header.Next == ledger.NextEra(l.Key, l.Members) {
			next, err := coin.ParsePublicKey(l.Key)
			if err != nil {
				return err
			}
			key = next
		}
	}
	if err := key.Verify(p.Header.message(), p.Certificate); err != nil {
		return err
	}
	taken := ledger.Taken{Digest: p.Batch, Skip: p.Skip}
	if p.Batches > 4096 || p.Header.Epoch != d.Block || !ledger.VerifyPath(p.Header.Root, taken.Leaf(), int(p.Place), int(p.Batches), p.Path) || taken.Skipped(int(p.Record)) {
		return errors.New("the block did not take the value")
	}
	if len(p.Count) < 8 {
		return errors.New("a slice is cut off")
	}
	size := int(binary.LittleEndian.Uint64(p.Count))
	count := int(binary.BigEndian.Uint32(p.open(p.Count, size-4, size)))
	table := batch.Table(size, count, int(p.Record))
	begin, end := table.Read(p.open(p.Ends, table.Begin, table.End))
	if int(p.Record) >= count || begin != int(p.Begin) || !bytes.Equal(p.open(p.Bytes, begin, end), append(d.ID[:], d.Value...)) {
		return errors.New("the record is another value")
	}
	return nil
}

// open returns the bytes of a slice, or zeros if it is not the batch's.
func (p *proof) open(slice []byte, begin, end int) []byte {
	if got, ok := bao.VerifySlice(slice, 0, uint64(begin), uint64(end-begin), p.Batch); ok && len(got) == end-begin {
		return got
	}
	return make([]byte, 8)
}
