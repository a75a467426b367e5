package ledger

import (
	"encoding/binary"
	"hash/maphash"
	"math/bits"
	"slices"

	"abad/batch"
)

// index finds the place of a value by its name. It is a hash table of buckets, and each
// bucket is one line of the processor's cache. The names themselves are elsewhere
// (memory), in the order of their places. The table has only the places, and eight bits
// of a keyed hash of each name. So looking for a name that is not there usually touches
// one cache line. Clients cannot slow it down by their choice of ids. It causes no
// garbage, however many values come and go.
//
// Values leave in the order in which they came. So to forget some, index only moves the
// first place. Their entries are then dead, and new ones replace them.
type index struct {
	seed    maphash.Seed
	buckets []bucket

	first uint32 // the first place in use; places are consecutive modulo 2^32
	next  uint32 // the place of the next value

	touched uint32 // see warm
}

// bucket is a ring of entries, and a new entry replaces the oldest one. If the old
// entry is still alive, it moves on to the next bucket.
type bucket struct {
	tags   [inBucket]uint8 // part of the hashes; 0: no entry
	oldest uint8
	places [inBucket]uint32
	passed uint32 // the newest entry that moved on; if it is dead, so are the others
	some   bool   // whether any entry moved on
}

const (
	inBucket     = 11
	smallIndex   = 1 << 7 // number of buckets at first; it is always a power of two
	fullAtBucket = 6      // average number of values per bucket above which the table grows
)

func newIndex(buckets int) index {
	x := index{seed: maphash.MakeSeed(), buckets: make([]bucket, buckets)}
	clear(x.buckets) // a new page that is read before it is written costs two page faults
	return x
}

func (x *index) hash(name batch.Name) uint32 {
	return uint32(maphash.Bytes(x.seed, name[:]) >> 32)
}

// tag returns the part of a hash that is stored in the table. Other bits choose the
// bucket.
func tag(hash uint32) uint8 { return uint8(max(hash>>24, 1)) }

// len returns the number of values.
func (x *index) len() int { return int(x.next - x.first) }

// alive reports whether a place is in use.
func (x *index) alive(place uint32) bool { return place-x.first < x.next-x.first }

// find looks for a name with this hash whose place satisfies same. It calls same only
// for places in use that have the same tag.
func (x *index) find(hash uint32, same func(place uint32) bool) (place uint32, found bool) {
	mask := uint32(len(x.buckets) - 1)
	for at := hash & mask; ; at = (at + 1) & mask {
		b := &x.buckets[at]
		for l := b.like(tag(hash)); l != 0; l &= l - 1 {
			if place := b.places[l.slot()]; x.alive(place) && same(place) {
				return place, true
			}
		}
		if !b.some || !x.alive(b.passed) {
			return 0, false
		}
	}
}

// likes is a set of slots in a bucket: bit 8i for slot i, and bit 8i+1 for slot 8+i.
type likes uint64

// like returns the slots that may have a tag. It never misses one, but some may have
// another tag. It compares eight tags at once: a byte of the difference is zero if
// subtracting one borrows (H. S. Warren, Hacker's Delight, section 6-1).
func (b *bucket) like(tag uint8) likes {
	const ones, tops = 0x0101010101010101, 0x8080808080808080
	low := binary.LittleEndian.Uint64(b.tags[:8]) ^ ones*uint64(tag)
	high := uint64(b.tags[8]) | uint64(b.tags[9])<<8 | uint64(b.tags[10])<<16 ^ 0x010101*uint64(tag)
	low = (low - ones) &^ low & tops
	high = (high - 0x010101) &^ high & 0x808080
	return likes(low>>7 | high>>6)
}

// slot returns the first slot of the set.
func (l likes) slot() int {
	i := bits.TrailingZeros64(uint64(l))
	return i>>3 | i&1<<3
}

// warmAtOnce is the number of buckets that are touched before they are used. A
// processor can wait for about as many lines of memory at once, and they all fit into
// its cache.
const warmAtOnce = 64

// warm hashes names and touches their buckets. A large index is not in the cache, so
// each access waits for memory. This way the accesses wait together.
func (x *index) warm(hashes *[warmAtOnce]uint32, names []batch.Name) {
	for i, name := range names {
		hashes[i] = x.hash(name)
	}
	mask := uint32(len(x.buckets) - 1)
	var sum uint32
	for _, h := range hashes[:len(names)] {
		sum += x.buckets[h&mask].passed
	}
	x.touched = sum // otherwise the compiler could drop the reads
}

// insert adds the next value, unless find finds it.
func (x *index) insert(hash uint32, same func(place uint32) bool) (inserted bool) {
	if _, found := x.find(hash, same); found {
		return false
	}
	x.put(hash)
	return true
}

// put adds the next value.
func (x *index) put(hash uint32) {
	mask := uint32(len(x.buckets) - 1)
	tag, place := tag(hash), x.next
	x.next++
	for at := hash & mask; tag != 0; at = (at + 1) & mask {
		tag, place = x.push(&x.buckets[at], tag, place)
	}
}

// putAll adds the next values.
func (x *index) putAll(names []batch.Name) {
	var hashes [warmAtOnce]uint32
	for some := range slices.Chunk(names, warmAtOnce) {
		x.warm(&hashes, some)
		for _, h := range hashes[:len(some)] {
			x.put(h)
		}
	}
}

// push puts an entry into a bucket. It returns the entry that has to move on, or the
// tag 0 if there is none.
func (x *index) push(b *bucket, tag uint8, place uint32) (uint8, uint32) {
	i := b.oldest % inBucket
	oldTag, old := b.tags[i], b.places[i]
	b.tags[i], b.places[i] = tag, place
	b.oldest = i + 1
	if oldTag == 0 || !x.alive(old) {
		return 0, 0
	}
	if !b.some || !x.alive(b.passed) || old-x.first > b.passed-x.first {
		b.passed, b.some = old, true
	}
	return oldTag, old
}

// forget removes the n oldest values.
func (x *index) forget(n int) { x.first += uint32(n) }
