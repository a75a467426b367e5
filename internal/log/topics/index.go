package topics

import (
	"encoding/binary"
	"fmt"
	"math/bits"
	"sort"

	"abad/bft"
	"abad/internal/protocol/topictree"
	"abad/topic"
)

// The keys of the database begin with one of these letters. What they have never changes, so a root of the map is all that a
// reader needs for a consistent view.
const (
	recordKey   = "r" // place in the journal: the record
	digestKey   = "d" // digest of an entry: its place in the journal
	itemKey     = "i" // list, place in it: the place in the journal
	hashKey     = "h" // list, end and level of a complete subtree: its hash
	nameKey     = "n" // name of a topic: one byte
	nodeKey     = "m" // hash: a node of the map
	versionKey  = "v" // number, from 1: a [version]
	garbageKey  = "g" // the same: the hashes of the nodes that it has replaced
	revivedKey  = "b" // hash of a node that was garbage: the last version that has brought it back
	progressKey = "p" // number of the last flush: the [progress]
)

// storedLevel is the level from which the hashes of subtrees are stored. Lower ones are computed from at most 8 records.
const storedLevel = 4

func numbered(prefix string, n uint64) string {
	return string(binary.BigEndian.AppendUint64([]byte(prefix), n))
}

func subtreeKey(id topictree.ListID, end uint64, level int) string {
	return numbered(hashKey+string(id[:]), end) + string(rune(level))
}

// version is a state of the map.
type version struct {
	Block   uint64 // of its last record
	Records uint64
	Root    bft.Hash
}

// index reads the database. It is safe for concurrent use.
type index struct{ *database }

func (x index) node(hash bft.Hash) ([]byte, error) {
	node, err := x.get(nodeKey + string(hash[:]))
	if err == nil && bft.Sum(node) != hash {
		return nil, errMalformed
	}
	return node, err
}

// number reads a place or the number of a version.
func (x index) number(key string) (n uint64, known bool, err error) {
	data, err := x.find(key)
	if data == nil || err != nil {
		return 0, false, err
	}
	if len(data) != 8 {
		return 0, false, errMalformed
	}
	return binary.BigEndian.Uint64(data), true, nil
}

func (x index) list(root bft.Hash, id topictree.ListID) (topictree.List, error) {
	return topictree.Lookup(root, id, x.node)
}

// item returns an encoded record of a list, by its place from 0.
func (x index) item(id topictree.ListID, place uint64) ([]byte, error) {
	if id == topictree.Journal {
		return x.get(numbered(recordKey, place))
	}
	inJournal, err := x.get(numbered(itemKey+string(id[:]), place))
	if err != nil {
		return nil, err
	}
	return x.get(recordKey + string(inJournal))
}

func (x index) record(id topictree.ListID, place uint64) (topictree.Record, error) {
	data, err := x.item(id, place)
	if err != nil {
		return topictree.Record{}, err
	}
	r, err := topictree.DecodeRecord(data)
	if err != nil {
		return r, errMalformed
	}
	return r, nil
}

// policy returns a version of a topic's policy, or nil for version 0.
func (x index) policy(name string, version uint64) (*topic.Policy, error) {
	if version == 0 {
		return nil, nil
	}
	r, err := x.record(topictree.Changes(name), version-1)
	if err == nil && (r.Policy == nil || r.Topic != name) {
		return nil, errMalformed
	}
	return r.Policy, err
}

// subtree returns the hash of a subtree of a list.
func (x index) subtree(id topictree.ListID, begin, end uint64) (hash bft.Hash, err error) {
	switch size := end - begin; {
	case size == 1:
		record, err := x.item(id, begin)
		return topictree.Leaf(record), err
	case size >= 1<<storedLevel && bits.OnesCount64(size) == 1:
		stored, err := x.get(subtreeKey(id, end, bits.TrailingZeros64(size)))
		copy(hash[:], stored)
		return hash, err
	}
	middle := topictree.Split(begin, end)
	if hash, err = x.subtree(id, begin, middle); err != nil {
		return hash, err
	}
	right, err := x.subtree(id, middle, end)
	return topictree.Node(hash, right), err
}

// frontier returns that of a list.
func (x index) frontier(list topictree.List) (topictree.Frontier, error) {
	f := topictree.Frontier{Count: list.Count}
	for begin, end := uint64(0), uint64(0); begin < list.Count; begin = end {
		end = begin + 1<<(bits.Len64(list.Count-begin)-1)
		hash, err := x.subtree(list.ID, begin, end)
		if err != nil {
			return f, err
		}
		f.Hashes = append(f.Hashes, hash)
	}
	if f.Root() != list.Root {
		return f, fmt.Errorf("%w: a list does not match its root", errDamaged)
	}
	return f, nil
}

// version returns the empty one for number 0.
func (x index) version(number uint64) (v version, err error) {
	if number == 0 {
		return v, nil
	}
	data, err := x.get(numbered(versionKey, number))
	if err != nil {
		return v, err
	}
	if _, err := binary.Decode(data, binary.BigEndian, &v); err != nil {
		return v, errMalformed
	}
	return v, nil
}

// search returns the first number below count for which a test holds, or count. It must hold for all later ones.
func search(count uint64, holds func(uint64) (bool, error)) (found uint64, err error) {
	found = uint64(sort.Search(int(count), func(i int) bool {
		is, failed := holds(uint64(i))
		if failed != nil {
			err = failed
		}
		return is || err != nil
	}))
	return found, err
}
