package outcome

import (
	"bytes"
	"encoding/binary"
	"slices"

	"abad/bft"
	"abad/coin"
	"abad/internal/protocol/agree"
	"abad/ledger"
)

// Of one block, this many batches with records or proposals are read from its beginning, and as many of the rest:
// batchesPerSlot for each of its slots, and at least minBatches. A correct node makes about one batch for each block.
const (
	batchesPerSlot = 2
	minBatches     = 8
)

// MaxPerBlock is how many outcomes a block can make final. So many fit into one write of a store.
const MaxPerBlock = 512

// Batch selects what [Config.Read] gets of one batch of a block.
type Batch struct {
	ledger.Taken
	Rules  bft.Rules // of the block
	Number int       // in the block
	First  uint64    // the index of its first value
}

// Select appends value i of the batch if it is a record or a proposal that counts, and copies it. One that the block has
// skipped gets the index of the next value.
func (b Batch) Select(found []agree.Payload, i int, birth uint64, payload []byte) []agree.Payload {
	if b.Skipped(i) && !(b.Rules >= Rules && Rereads(birth)) || !agree.Is(payload) && !Is(payload) {
		return found
	}
	return append(found, agree.Payload{Index: b.First + uint64(i-b.SkippedBefore(i)), Batch: b.Number, Data: bytes.Clone(payload)})
}

// Rereads reports whether a record or a proposal is read although its block has skipped it. Otherwise a faulty node could copy
// each one behind a forged one, where it is not read, and the true batch would only repeat it. A value without a birth is
// skipped for no other reason, so the log has all that is read.
func Rereads(birth uint64) bool { return birth == 0 }

// Config says whose log it is.
type Config struct {
	Cluster bft.Hash
	Key     func(era uint64) coin.Verifier
	// Final reports whether an earlier block has an outcome of the topic.
	Final func(Topic) bool
}

// Read returns the outcomes that a block makes final. The block has [Rules] or later ones, and payloads are its records
// and proposals, with those that it [Rereads]. The driver stores the outcomes before it reads the next block.
//
// If it is the book's next block, the book reads the proposals. What they reach is only nominated, until a later block
// has its record.
func (c Config) Read(book *agree.Book, h ledger.BlockHeader, payloads []agree.Payload) (final []Outcome) {
	now := map[Topic]bool{}
	closed := func(t Topic) bool { return now[t] || c.Final(t) }
	payloads = sample(h, payloads)
	forged := -1 // the last batch with such a record
	for _, p := range payloads {
		r, err := Decode(p.Data)
		if err != nil || p.Batch == forged || len(final) == MaxPerBlock || r.Era != h.Era || closed(r.Outcome.Topic) {
			continue
		}
		if c.Key(r.Era).Verify(r.Outcome.Message(c.Cluster, r.Era), r.Signature) != nil {
			forged = p.Batch
			continue
		}
		now[r.Outcome.Topic] = true
		final = append(final, r.Outcome)
		if r.Outcome.Topic.Kind == Agreement {
			book.Forget(r.Outcome.Topic.Name)
		}
	}
	if h.Epoch == book.Height()+1 {
		book.Nominate(h.Epoch, payloads, func(name string) bool { return closed(Topic{Agreement, name}) })
	}
	return final
}

// sample returns the payloads that are read. The first batches always are: a block takes those of its slots in turn, and
// a correct node lists those with its records first (see [ledger.Hold]). The others have the same chance, unless a faulty
// node that has seen all other headers chooses the block's hash.
func sample(h ledger.BlockHeader, payloads []agree.Payload) (read []agree.Payload) {
	var batches []int
	for _, p := range payloads {
		batches = append(batches, p.Batch)
	}
	batches = slices.Compact(batches)
	most := max(minBatches, batchesPerSlot*len(h.Accepted))
	rest := len(batches) - most
	if rest <= most {
		return payloads
	}
	hash := h.Hash()
	shift := int(binary.BigEndian.Uint64(hash[:]) % uint64(rest))
	for _, p := range payloads {
		if i, _ := slices.BinarySearch(batches, p.Batch); i < most || (i+shift)%rest < most {
			read = append(read, p)
		}
	}
	return read
}
