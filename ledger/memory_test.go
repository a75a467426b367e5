package ledger

import (
	"math/rand/v2"
	"slices"
	"testing"
	"unsafe"

	"pgregory.net/rapid"

	"abad/batch"
	"abad/bft"
	"abad/internal/testing/tier"
)

// The index behaves like Go's map. Values come, are repeated and fall out, and the
// places begin just before they wrap around.
func TestMemoryIsAMap(t *testing.T) {
	tier.Slow(t)
	const Window = 1024
	limits := Limits{Blocks: Window, Values: 1 << 20, Span: 1}
	rapid.Check(t, func(t *rapid.T) {
		r := newMemory(limits, 4)
		r.values.next = -uint32(rapid.IntRange(0, 300).Draw(t, "before"))
		r.values.first = r.values.next
		want := map[batch.Name]uint64{}
		var order [][]batch.Name
		dice := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 1))
		for epoch := uint64(1); epoch <= Window+40; epoch++ {
			var entered []batch.Name
			ids := make([]batch.Name, dice.IntN(9))
			if epoch%100 == 0 {
				ids = make([]batch.Name, 3*warmAtOnce-1) // including some repeats
			}
			var repeats, wantRepeats []int
			for i := range ids {
				ids[i] = named(dice.Uint64N(6000))
				if _, logged := want[ids[i]]; logged {
					wantRepeats = append(wantRepeats, i)
					continue
				}
				want[ids[i]] = epoch
				entered = append(entered, ids[i])
			}
			r.admit(ids, func(i int) { repeats = append(repeats, i) })
			if !slices.Equal(repeats, wantRepeats) {
				t.Fatalf("epoch %d: repeats %v, want %v", epoch, repeats, wantRepeats)
			}
			r.end(epoch, epoch, true, nil)
			if order = append(order, entered); len(order) > Window {
				for _, id := range order[0] {
					delete(want, id)
				}
				order = order[1:]
			}
		}
		if r.values.len() != len(want) {
			t.Fatalf("%d values, want %d", r.values.len(), len(want))
		}
		for n := range uint64(6000) {
			epoch, index, logged := r.placeOf(named(n))
			if in, ok := want[named(n)]; ok != logged || in != epoch {
				t.Fatalf("value %d: epoch %d, %v, want %d, %v", n, epoch, logged, in, ok)
			}
			if logged && order[len(order)-1-int(Window+40-epoch)][index] != named(n) {
				t.Fatalf("value %d is not number %d of epoch %d", n, index, epoch)
			}
		}
	})
}

// another is a find function that matches no place.
func another(uint32) bool { return false }

// The index behaves like a queue. The hashes are often equal, and lie in a few
// neighbouring buckets, including those at the end of the table.
func TestIndexIsAQueue(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		x := newIndex(smallIndex)
		x.next = -uint32(rapid.IntRange(0, 300).Draw(t, "before"))
		x.first = x.next
		var queue []uint32 // hashes
		steps := rapid.SliceOfN(rapid.IntRange(-40, 60), 1, 60).Draw(t, "steps")
		dice := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 1))
		for _, n := range steps {
			for range min(n, fullAtBucket*smallIndex-x.len()) {
				home := (smallIndex - 3 + dice.Uint32N(5)) % smallIndex
				hash := home | dice.Uint32N(4)<<24
				x.insert(hash, another)
				queue = append(queue, hash)
			}
			if gone := min(-n, len(queue)); gone > 0 {
				x.forget(gone)
				queue = queue[gone:]
			}
			if x.len() != len(queue) {
				t.Fatalf("%d values, want %d", x.len(), len(queue))
			}
			for i, hash := range queue {
				want := x.first + uint32(i)
				if _, found := x.find(hash, func(place uint32) bool { return place == want }); !found {
					t.Fatalf("value %d of %d is not found", i, len(queue))
				}
			}
			for _, hash := range queue {
				x.find(hash, func(place uint32) bool {
					if !x.alive(place) {
						t.Fatalf("place %d is asked for: %d to %d are in", place, x.first, x.next)
					}
					return false
				})
			}
		}
	})
}

// Every slot is found by its tag, even if its neighbours have similar tags.
func TestBucketFindsItsTags(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var b bucket
		for i := range b.tags {
			b.tags[i] = rapid.SampledFrom([]uint8{0, 1, 2, 0x7f, 0x80, 0x81, 0xfe, 0xff}).Draw(t, "tag")
		}
		for _, tag := range []uint8{1, 2, 0x7f, 0x80, 0x81, 0xfe, 0xff} {
			var found [inBucket]bool
			for l := b.like(tag); l != 0; l &= l - 1 {
				found[l.slot()] = true
			}
			for i, has := range b.tags {
				if has == tag && !found[i] {
					t.Fatalf("slot %d of %x is not found by %x", i, b.tags, tag)
				}
			}
		}
	})
}

// If many entries move on from a bucket, it remembers the newest of them, not the last
// one that moved.
func TestBucketRemembersTheNewest(t *testing.T) {
	x := newIndex(smallIndex)
	for range 3 * inBucket { // the first ones move on twice
		x.put(0)
	}
	x.forget(2*inBucket - 1)
	for want := x.first; want != x.next; want++ {
		if _, found := x.find(0, func(place uint32) bool { return place == want }); !found {
			t.Fatalf("place %d is not found", want)
		}
	}
	if b := x.buckets[0]; b.passed != 2*inBucket-1 {
		t.Errorf("the newest entry that moved on is %d", b.passed)
	}
}

// A bucket fits into one line of the processor's cache, and most buckets are large
// enough.
func TestBucketIsALine(t *testing.T) {
	if size := unsafe.Sizeof(bucket{}); size != 64 {
		t.Errorf("%d bytes", size)
	}
	x := newIndex(smallIndex)
	dice := rand.New(rand.NewPCG(1, 1))
	for range 100_000 {
		x.put(dice.Uint32())
		if x.len() > 4*smallIndex {
			x.forget(1)
		}
	}
	passed := 0
	for _, b := range x.buckets {
		if b.some && x.alive(b.passed) {
			passed++
		}
	}
	if passed > smallIndex/16 {
		t.Errorf("%d of %d buckets were too small", passed, smallIndex)
	}
}

// If there are more values than the limit, the oldest epochs fall out, but never the
// last K.
func TestMemoryIsBounded(t *testing.T) {
	const MaxRecent = 1 << 16
	limits := Limits{Blocks: 1024, Values: MaxRecent, Span: 1}
	r := newMemory(limits, 2)
	const each = MaxRecent / 3
	n := uint64(0)
	for epoch := uint64(1); epoch <= 5; epoch++ {
		ids := make([]batch.Name, each)
		for i := range ids {
			ids[i] = named(n)
			n++
		}
		r.admit(ids, func(i int) { t.Fatalf("value %d is not fresh", i) })
		r.end(epoch, epoch, true, []bft.Hash{{byte(epoch)}})
	}
	if len(r.epochs) != 3 || r.values.len() != 3*each || len(r.batches) != 5 {
		t.Errorf("%d epochs with %d values and %d batches", len(r.epochs), r.values.len(), len(r.batches))
	}
	if got := len(r.values.buckets); got != MaxRecent/4 {
		t.Errorf("the index has %d buckets", got)
	}
	for i, want := range map[uint64]bool{0: false, 2*each - 1: false, 2 * each: true, n - 1: true, n: false} {
		if _, _, logged := r.placeOf(named(i)); logged != want {
			t.Errorf("value %d is in the log: %v", i, logged)
		}
	}
}

// BenchmarkMemory measures the cost of a value when the memory is full.
func BenchmarkMemory(b *testing.B) {
	limits := Limits{Blocks: MemoryBlocks, Values: MemoryValues, Span: 1}
	r := newMemory(limits, 4)
	ids := make([]batch.Name, 1000) // a quarter of a full batch
	n, epoch := uint64(0), uint64(0)
	add := func() {
		for i := range ids {
			ids[i] = named(n * 0x9e3779b97f4a7c15)
			n++
		}
		r.admit(ids, func(int) {})
		if n%3000 == 0 {
			epoch++
			r.end(epoch, epoch, true, nil)
		}
	}
	for n < 2*MemoryValues {
		add()
	}
	b.ReportAllocs()
	begin := n
	for b.Loop() {
		add()
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(n-begin), "ns/value")
}

// Nodes vouch for the batches that a correct proposer lists, even if it is K blocks
// behind. Every block up to K later skips these batches, however many values there are
// in the memory.
func TestMemoryKeepsBatchesForLateNodes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		window := rapid.Uint64Range(1, 12).Draw(t, "window")
		m := newMemory(Limits{Blocks: rapid.IntRange(1, 20).Draw(t, "blocks"), Values: 10}, window)
		vouched := map[bft.Hash]uint64{} // the last height at which a node vouched for it
		for epoch := uint64(1); epoch <= 80; epoch++ {
			names := make([]batch.Name, rapid.IntRange(0, 12).Draw(t, "values"))
			for i := range names {
				names[i] = named(epoch*100 + uint64(i))
			}
			m.admit(names, func(int) {})
			m.end(epoch, epoch, true, []bft.Hash{{byte(epoch)}})
			for old := uint64(1); old <= epoch; old++ {
				d := bft.Hash{byte(old)}
				if m.remembers(d) {
					vouched[d] = epoch
				} else if epoch < old+window {
					t.Fatalf("at height %d the batch of block %d is forgotten, and K is %d", epoch, old, window)
				}
				if !m.skips(d) && epoch < vouched[d]+window {
					t.Fatalf("block %d may take the batch of block %d again, which the log remembered at height %d", epoch+1, old, vouched[d])
				}
			}
		}
	})
}
