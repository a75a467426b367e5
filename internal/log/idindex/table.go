package idindex

import (
	"cmp"
	"slices"

	"abad/api"
)

// On disk an entry has 12 bytes. With 20 million values, one lookup in 50,000 meets the hash of another id.
const (
	hashBits  = 40
	indexBits = 20 // see [ledger.MaxValues]; that leaves 36 for the height, as in ids
	entrySize = 12
)

// entry says that a value with this hash of its id is at a position.
type entry struct{ hash, at uint64 }

func (e entry) position() api.Position {
	return api.Position{Block: e.at >> indexBits, Index: e.at & (1<<indexBits - 1)}
}

func compareEntries(a, b entry) int {
	return cmp.Or(cmp.Compare(a.hash, b.hash), cmp.Compare(a.at, b.at))
}

// span is the blocks from first to last. It is empty if last is less.
type span struct{ first, last uint64 }

func (s span) len() uint64 { return max(s.last+1, s.first) - s.first }

func (s span) within(o span) span { return span{max(s.first, o.first), min(s.last, o.last)} }

// bucketBits are the top bits of a hash, which choose its bucket. So the buckets are in order, and sorting costs little.
const bucketBits = 17

func bucketOf(hash uint64) uint64 { return hash >> (hashBits - bucketBits) }

// table is a hash table with the entries of consecutive blocks.
type table struct {
	span
	bytes   int // of their batches
	repeats int // entries with the hash of the one before them in their bucket
	entries []entry
	older   []uint32 // for each entry, the next one in its bucket; numbered from 1
	buckets []uint32 // the newest entry of each
}

func newTable(first uint64) *table { return &table{span: span{first, first - 1}} }

func (t *table) reset(first uint64) {
	t.span, t.bytes, t.repeats, t.entries, t.older = span{first, first - 1}, 0, 0, t.entries[:0], t.older[:0]
	clear(t.buckets)
}

// add adds the next block.
func (t *table) add(entries []entry, bytes int) {
	if t.buckets == nil {
		t.buckets = make([]uint32, 1<<bucketBits)
	}
	for _, e := range entries {
		bucket := &t.buckets[bucketOf(e.hash)]
		if *bucket > 0 && t.entries[*bucket-1].hash == e.hash {
			t.repeats++
		}
		t.entries, t.older = append(t.entries, e), append(t.older, *bucket)
		*bucket = uint32(len(t.entries))
	}
	t.last, t.bytes = t.last+1, t.bytes+bytes
}

// maxRepeats limits the values in a table that share their id with another. A lookup walks through all of its id, which
// takes some microseconds then. In a run it reads only the first ones.
const maxRepeats = 1024

func (t *table) full(l limits) bool {
	return len(t.entries) >= l.values || t.repeats >= maxRepeats || t.bytes >= l.bytes || t.len() >= uint64(l.blocks)
}

// find appends the entries with the hash of want, from its position on, in order.
func (t *table) find(want entry, found []entry) []entry {
	if t.buckets == nil {
		return found
	}
	before := len(found)
	for i := t.buckets[bucketOf(want.hash)]; i > 0; i = t.older[i-1] {
		if e := t.entries[i-1]; e.hash == want.hash && e.at >= want.at {
			found = append(found, e)
		}
	}
	slices.Reverse(found[before:])
	return found
}

// sorted yields all entries in order. A counting sort by bucket is faster than following the chains.
func (t *table) sorted(yield func(entry) bool) {
	ends, all := make([]uint32, 1<<bucketBits+1), make([]entry, len(t.entries))
	for _, e := range t.entries {
		ends[bucketOf(e.hash)+1]++
	}
	for i := 1; i < len(ends); i++ {
		ends[i] += ends[i-1]
	}
	for _, e := range t.entries {
		end := &ends[bucketOf(e.hash)]
		all[*end] = e
		*end++
	}
	for i := 1; i < len(all); i++ {
		if all[i].hash < all[i-1].hash {
			bucket, from := bucketOf(all[i].hash), uint32(0)
			if bucket > 0 {
				from = ends[bucket-1]
			}
			slices.SortFunc(all[from:ends[bucket]], compareEntries)
		}
	}
	slices.Values(all)(yield)
}
