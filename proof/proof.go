// Package proof verifies an abad cluster's proofs offline. It needs nothing but the cluster's 96-byte public key: no
// network, and no trust in the node or person that supplied the proof. It is for auditors, and for programs that are
// handed evidence by others.
//
//   - [CheckValue] verifies that a value is in the log.
//   - [CheckTopic] verifies that a topic has exactly the given entries: none is missing, added or out of order.
//     [CheckRange] does so for a part of it, such as one month.
//   - [CheckDecision] verifies the outcome of a binary agreement.
//   - [CheckAttestation] verifies that f+1 nodes signed a statement, where f is the number of faulty nodes that the
//     cluster tolerates.
//   - [CheckBeacon] verifies a round of the cluster's public randomness.
//
// The proofs are documents of package [abad/api]. Fetch them with package [abad/client], or decode the JSON that abad
// proof prints. Take the key from a source that you trust, such as your own copy of cluster.toml, and never from the
// proof itself. [coin.ParsePublicKey] parses its bytes. The file example_test.go fetches and verifies proofs from four
// nodes. Run it with go test -v -run Example.
//
// A proof that is wrong gives an error that wraps [ErrInvalid]. The other types and functions here are for programs
// that build or inspect proofs. docs/proofs.md specifies the formats and the checks.
//
// # Certificates and key changes
//
// A certificate is a threshold signature under the cluster's key. It takes f+1 nodes to make one, so at least one of
// the signers is correct.
//
// The key can change. An era is a stretch of the log with one membership and one set of key shares. The last block of
// each era names the next key and is signed with the old one. Such a [Link] lets a verifier that trusts an earlier key
// accept a proof signed by a later one.
//
// # How a value is proved
//
// Nodes collect values into batches, and a block lists batches. The proof is a chain from the value to the key:
//
//	the value is record i of a batch   three Bao slices of the batch, whose name is its BLAKE3 digest
//	the batch is in a block            a Merkle path (RFC 6962) to the root in the block's header
//	the block took the value           the root also covers which records of a batch were skipped
//	it has this index there            a slice with the number of records of each batch in the block
//	the block is the cluster's         a threshold signature on the header's hash, by f+1 nodes,
//	                                   or the headers up to a later block that has one
package proof

import (
	"bytes"
	"fmt"
	"slices"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/ledger"
)

// Proof is the decoded form of [api.Proof].Proof: everything that verification needs besides the value and the key.
// Most programs call [CheckValue] instead of using it.
type Proof struct {
	Header      ledger.BlockHeader `cbor:"0,keyasint"`
	Certificate []byte             `cbor:"1,keyasint"` // threshold signature, 48 bytes
	Batch       bft.Hash           `cbor:"2,keyasint"`
	Place       uint32             `cbor:"3,keyasint"` // index of the batch in its block
	Batches     uint32             `cbor:"4,keyasint"` // number of leaves in the block's Merkle tree: its batches, and its clock if it has one
	Path        []bft.Hash         `cbor:"5,keyasint,omitempty"`
	Record      uint32             `cbor:"6,keyasint"`            // index of the value in its batch
	Begin       uint32             `cbor:"7,keyasint"`            // where the record begins in the batch
	Count       []byte             `cbor:"8,keyasint"`            // slice with the number of records
	Ends        []byte             `cbor:"9,keyasint"`            // slice with the record's entry in the table
	Bytes       []byte             `cbor:"10,keyasint"`           // slice with the record
	Skip        []byte             `cbor:"11,keyasint,omitempty"` // which records of the batch the block did not take, see [ledger.Taken]
	Links       []Link             `cbor:"12,keyasint,omitempty"` // from each earlier key of the cluster to the next one

	// Headers are the headers of the following blocks, if Certificate signs the last of them rather than this block.
	// Versions up to 0.3.0 refuse such a proof.
	Headers []ledger.BlockHeader `cbor:"13,keyasint,omitempty"`
	Format  uint8                `cbor:"-1,keyasint,omitzero"` // Encode sets it

	// A document has these beside the encoded proof, see [api.Proof].
	Key         []byte       `cbor:"-"` // that has signed
	Endorsement *Endorsement `cbor:"-"` // by a later key than that; nil: there is none
}

// New builds the proof for the value at index record of a batch, whose bytes are data. The block must include that
// value, and not have skipped it.
func New(block *ledger.Block, certificate []byte, data []byte, record int) (Proof, error) {
	digest := batch.Digest(data)
	place := slices.IndexFunc(block.Batches, func(t ledger.Taken) bool { return t.Digest == digest })
	if place < 0 || record < 0 || record >= batch.Count(data) {
		return Proof{}, fmt.Errorf("record %d of batch %s is not in block %d", record, digest.Short(), block.Header.Epoch)
	}
	taken := block.Batches[place]
	if taken.Skipped(record) {
		return Proof{}, fmt.Errorf("block %d did not take record %d of batch %s", block.Header.Epoch, record, digest.Short())
	}
	leaves := block.Leaves()
	begin, end := batch.Span(data, record)
	p := Proof{
		Header: block.Header, Certificate: certificate, Batch: digest,
		Place: uint32(place), Batches: uint32(len(leaves)), Path: ledger.MerklePath(leaves, place),
		Record: uint32(record), Begin: uint32(begin), Skip: taken.Skip,
	}
	if block.Unproved() { // then the path is that of the digest
		p.Skip = nil
	}
	table := batch.Table(len(data), batch.Count(data), record)
	p.Count, p.Ends, p.Bytes = cutCount(data), cut(data, table.Begin, table.End), cut(data, begin, end)
	return p, nil
}

// Verify checks that v is in the log of the cluster with this key, in the block that p.Header describes. An earlier key
// of the cluster works too.
func (p *Proof) Verify(key *coin.PublicKey, v batch.Value) error {
	if err := p.verifyValue(v); err != nil {
		return err
	}
	_, err := p.verifyBlock(key, "")
	return err
}

// verifyBlock checks the certificate, or else the endorsement. named is the key that the document names, or "".
func (p *Proof) verifyBlock(trusted *coin.PublicKey, named string) (chain, error) {
	own := Endorsement{p.Headers, p.Certificate, p.Links}
	c, err := own.verify(trusted, named, p.Header)
	if err != nil && p.Endorsement != nil {
		if later, failed := p.Endorsement.verify(trusted, "", p.Header); failed == nil {
			return later, nil
		}
	}
	return c, err
}

// verifyValue checks that the header's block took the value.
func (p *Proof) verifyValue(v batch.Value) error {
	taken := ledger.Taken{Digest: p.Batch, Skip: p.Skip}
	if !ledger.VerifyPath(p.Header.Root, taken.Leaf(), int(p.Place), int(p.Batches), p.Path) {
		return StepBatch.failf("the batch is not in block %d", p.Header.Epoch)
	}
	if p.Record < batch.MaxSize && taken.Skipped(int(p.Record)) {
		return StepTaken.failf("block %d did not take the value", p.Header.Epoch)
	}
	record, err := p.record()
	if err != nil {
		return StepRecord.failf("%w", err)
	}
	if id := v.ID[:]; !bytes.HasPrefix(record, id) || !bytes.Equal(record[len(id):], v.Payload) {
		return StepValue.failf("the record is another value")
	}
	return nil
}

// record checks the slices and returns the bytes of the record: id and payload. Its place comes from the batch's table
// of ends, or somebody could hide a fake record inside a payload. Correct nodes check that table before they vouch for a batch.
func (p *Proof) record() ([]byte, error) {
	size, count, err := openCount(p.Count, p.Batch)
	if err != nil {
		return nil, err
	}
	if p.Record >= uint32(count) {
		return nil, fmt.Errorf("record %d of %d", p.Record, count)
	}
	table := batch.Table(size, count, int(p.Record))
	ends, err := open(p.Ends, p.Batch, size, table.Begin, table.End)
	if err != nil {
		return nil, err
	}
	begin, end := table.Read(ends)
	if begin != int(p.Begin) || end <= begin+len(batch.ValueID{}) || end > size {
		return nil, fmt.Errorf("the record is from byte %d to %d", begin, end)
	}
	return open(p.Bytes, p.Batch, size, begin, end)
}

// Encode returns the bytes of the proof.
func (p *Proof) Encode() []byte {
	marked := *p
	marked.Format = p.format()
	return codec.Marshal(&marked)
}

func (p *Proof) format() uint8 {
	if len(p.Headers) > 0 {
		return headersFormat
	}
	return 0
}

// Decode reads a proof. Only Verify says whether it holds.
func Decode(data []byte) (*Proof, error) {
	p := new(Proof)
	if err := decode("the proof", data, p); err != nil {
		return nil, StepEncoding.failf("%w", err)
	}
	if p.Format != p.format() {
		return nil, StepEncoding.failf("a proof of format %d with %d headers", p.Format, len(p.Headers))
	}
	if err := checkLength(p.Headers); err != nil {
		return nil, err
	}
	return p, nil
}
