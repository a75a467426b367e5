// Package topictree has the hashes that commit to all topics, for those who make proofs and those who check them.
//
//	record.go  what is kept for ever of each entry with a good signature
//	list.go    a list of records, as a Merkle tree (RFC 6962)
//	map.go     a Merkle map with the length and the root of each list. The cluster signs its root
//
// docs/proofs.md specifies them.
package topictree

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"

	"abad/api"
	"abad/bft"
	"abad/topic"
)

// Record says what has become of an entry.
type Record struct {
	Digest             bft.Hash
	Writer             topic.Key
	Block, Index, Time uint64
	Count              uint64 // of the topic's entries, right after this one
	Outcome            api.Outcome
	Topic              string
	Policy             *topic.Policy // nil unless it has set one
}

// outcomes gives each its byte in a record.
var outcomes = []api.Outcome{api.EntryAppended, api.EntryChanged, api.EntryNotAllowed, api.EntryConditionFailed}

const fixedSize = 2*32 + 4*8 + 2

// Encode returns the leaf of a record. Its topic must have a valid name.
func (r Record) Encode() []byte {
	data := append(append(make([]byte, 0, fixedSize+len(r.Topic)), r.Digest[:]...), r.Writer[:]...)
	for _, n := range [...]uint64{r.Block, r.Index, r.Time, r.Count} {
		data = binary.BigEndian.AppendUint64(data, n)
	}
	data = append(data, byte(slices.Index(outcomes, r.Outcome)), byte(len(r.Topic)))
	return append(append(data, r.Topic...), r.Policy.Encode()...)
}

// DecodeRecord undoes [Record.Encode].
func DecodeRecord(data []byte) (r Record, err error) {
	if len(data) < fixedSize || int(data[fixedSize-2]) >= len(outcomes) || len(data) < fixedSize+int(data[fixedSize-1]) {
		return r, errors.New("a record is malformed")
	}
	number := func(i int) uint64 { return binary.BigEndian.Uint64(data[64+8*i:]) }
	end := fixedSize + int(data[fixedSize-1])
	r = Record{bft.Hash(data), topic.Key(data[32:]), number(0), number(1), number(2), number(3), outcomes[data[fixedSize-2]], string(data[fixedSize:end]), nil}
	if len(data) > end {
		r.Policy, err = topic.ParsePolicy(data[end:])
	}
	return r, err
}

// RecordOf returns the record that an entry of a page claims to have.
func RecordOf(name string, e api.TopicEntry) Record {
	r := Record{e.Digest, e.Writer, e.Block, e.Index, e.Time, e.Number, api.EntryAppended, name, e.Policy}
	if e.Change {
		r.Outcome = api.EntryChanged
	}
	return r
}

// Entry returns the entry of a record that counts, as if it were pruned.
func (r Record) Entry() api.TopicEntry {
	return api.TopicEntry{
		Number: r.Count, Block: r.Block, Index: r.Index, Time: r.Time, Writer: r.Writer, Digest: r.Digest,
		Change: r.Outcome == api.EntryChanged, Policy: r.Policy, Pruned: true,
	}
}

// Receipt returns the answer to the entry.
func (r Record) Receipt() api.TopicReceipt {
	receipt := api.TopicReceipt{Topic: r.Topic, Digest: r.Digest, Outcome: r.Outcome, Count: r.Count, Block: r.Block, Index: r.Index, Time: r.Time}
	if r.Outcome == api.EntryAppended {
		receipt.Number = r.Count
	}
	return receipt
}

// ListID is the key of a list in the map.
type ListID bft.Hash

// Journal is the list of all records, in the order of the log. Everything else follows from it.
var Journal = listID('j', "", topic.Key{})

// Entries, Changes and EntriesBy name the lists of a topic.
func Entries(name string) ListID                     { return listID('e', name, topic.Key{}) }
func Changes(name string) ListID                     { return listID('c', name, topic.Key{}) }
func EntriesBy(name string, writer topic.Key) ListID { return listID('w', name, writer) }

// Selected names the list that a query or a page is about.
func Selected(name string, writer *topic.Key, changes bool) ListID {
	if changes {
		return Changes(name)
	} else if writer != nil {
		return EntriesBy(name, *writer)
	}
	return Entries(name)
}

// listID begins alike for the lists of one topic, so that an entry changes one path of the map.
func listID(kind byte, name string, writer topic.Key) ListID {
	id, shared := bft.Sum(append(append([]byte{kind}, writer[:]...), name...)), bft.Sum([]byte(name))
	copy(id[:3], shared[:])
	return ListID(id)
}

func (id ListID) compare(other ListID) int { return bytes.Compare(id[:], other[:]) }

// Lists returns those that have the record.
func (r Record) Lists() []ListID {
	lists := []ListID{Journal}
	if r.Outcome == api.EntryAppended {
		lists = append(lists, Entries(r.Topic), EntriesBy(r.Topic, r.Writer))
	}
	if r.Policy != nil {
		lists = append(lists, Changes(r.Topic))
	}
	return lists
}
