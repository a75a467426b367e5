package node

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/log/idindex"
	"abad/internal/log/logstore"
	"abad/internal/node/mempool"
	"abad/internal/node/rollback"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/store"
)

func keyed(key, payload string) batch.Value {
	id, _ := batch.ParseID(key)
	return batch.Value{ID: id, Payload: []byte(payload)}
}

// forgetful plays a scene with a log that remembers only a few blocks.
func forgetful(t *testing.T, rules bft.Rules, play func(scene)) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		network := c.network
		for i := range c.confs {
			c.confs[i].Rules = rules
			c.confs[i].hooks.limits, c.confs[i].Epochs = ledger.Limits{Blocks: 12, Span: 1}, 4
		}
		c.startAll()
		play(scene{c, network, time.Millisecond})
	})
}

// put submits a value as a client does, and returns its position.
func (s scene) put(node int, v batch.Value) mempool.Receipt {
	s.t.Helper()
	r, err := s.nodes[node].Mempool.SubmitOnce(within(s.t), v)
	if err != nil {
		s.t.Fatal(err)
	}
	return mempool.Receipt{Block: r.Block, Index: r.Index}
}

// forget makes more blocks than the log remembers.
func (s scene) forget() {
	for range 40 {
		s.put(0, keyed(fmt.Sprint("after ", s.nodes[0].Height()), "later"))
	}
}

func TestALateRetryGetsTheFirstReceipt(t *testing.T) {
	tier.Slow(t)
	forgetful(t, 2, func(s scene) {
		values := []batch.Value{keyed("order-17", "pay 10"), {ID: s.nodes[0].Mempool.NewID(), Payload: []byte("pay 10")}, bornIn(0, "pay 10")}
		var first []mempool.Receipt
		for _, v := range values {
			first = append(first, s.put(0, v))
		}
		s.forget()
		s.kill(2)
		s.kill(3)
		if err := os.RemoveAll(filepath.Join(s.confs[3].Dir, "ids")); err != nil {
			s.t.Fatal(err)
		}
		s.start(2)
		s.start(3)
		for node, n := range s.nodes {
			for i, v := range values {
				if got := s.put(node, v); got != first[i] {
					s.t.Errorf("node %d, value %d: %+v, and at first %+v", node, i, got, first[i])
				}
				v.Payload = []byte("pay 99")
				if _, _, err := n.Mempool.Recall(within(s.t), false, v); !errors.Is(err, mempool.ErrIDTaken) {
					s.t.Errorf("node %d, other content under id %d: %v", node, i, err)
				}
			}
		}
	})
}

func TestTwoValuesUnderOneID(t *testing.T) {
	tier.Slow(t)
	forgetful(t, 2, func(s scene) {
		one, two := keyed("order-17", "pay 10"), keyed("order-17", "pay 99")
		first, second := s.put(0, one), s.put(1, two) // nobody can use up an own id
		s.forget()
		first.Others = true
		for node, n := range s.nodes {
			if got, err := n.Find(within(s.t), one.ID); err != nil || got != first {
				s.t.Errorf("node %d finds %+v, %v; want %+v", node, got, err, first)
			}
			if got := s.put(node, two); got != second {
				s.t.Errorf("node %d: the second value is at %+v, and was at %+v", node, got, second)
			}
		}
	})
}

// The index gets the ids of a large batch when that arrives. Its block skips a repeated value.
func TestFindInALargeBatch(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		large := strings.Repeat("x", 20<<10)
		values := []batch.Value{keyed("a", large), keyed("a", large), keyed("b", large)}
		ticket, err := c.nodes[0].Mempool.Enqueue(time.Now(), values...)
		if err != nil || ticket.Len() != len(values) {
			t.Fatal(ticket, err)
		}
		for i, index := range []uint64{0, 0, 1} {
			r, err := ticket.Wait(within(t), i)
			for node, n := range c.nodes {
				err = errors.Join(err, n.WaitHeight(within(t), r.Block))
				if got, failed := n.Find(within(t), values[i].ID); err != nil || failed != nil || got != (mempool.Receipt{Block: r.Block, Index: index}) {
					t.Errorf("node %d finds value %d at %+v: %v, %v", node, i, got, err, failed)
				}
			}
		}
	})
}

// The retry is there before the links are.
func TestARetryAtANodeThatIsFarBehind(t *testing.T) {
	tier.Slow(t)
	older := batch.Value{ID: batch.NewID(1000, [16]byte{}), Payload: []byte("pay 10")} // than the log
	for rules, v := range map[bft.Rules]batch.Value{1: older, 2: keyed("order-17", "pay 10")} {
		forgetful(t, rules, func(s scene) {
			s.kill(3)
			s.forget()
			first := s.put(0, v)
			s.forget()
			s.start(3)
			if got := s.put(3, v); got != first {
				s.t.Errorf("rules %d: %+v, and at first %+v", rules, got, first)
			}
		})
	}
}

// withAGap returns a node that lacks a batch of block 5, so that its index stays incomplete until the repair.
func withAGap(t *testing.T, rules bft.Rules) (_ *Node, repair func() error) {
	c := newCluster(t, 3)
	c.confs[0].Rules = rules
	f := c.forge(20, 10)
	c.onceASecond(f, func(h int) batch.Value { return keyed(fmt.Sprint(h), "pay") })
	lost, fifth := batch.NewBuilder([16]byte{}), f.blocks[4]
	lost.Add(keyed("lost", "pay"))
	damaged := store.Corruption{Kind: store.KindBatch, Height: 5, Digest: batch.Digest(lost.Bytes())}
	fifth.Batches, fifth.Header.Values = append(fifth.Batches, ledger.Taken{Digest: damaged.Digest, Total: 1}), 2
	fifth.Header.Root = ledger.MerkleRoot(fifth.Leaves())
	f.names[4] = append(f.names[4], logstore.JoinNames([]batch.Name{keyed("lost", "pay").Name()})...)
	c.chain(f)
	c.give(0, f)
	n, err := New(c.confs[0])
	if err != nil {
		t.Fatal(err)
	}
	return n, func() error { return n.store.Repair(damaged, lost.Bytes()) }
}

// Rules 1 took ids before their time, so the missing block may have any.
func TestWhileTheIndexOfEarlierRulesIsBuilt(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		n, _ := withAGap(t, 1)
		defer indexing(t, n)()
		time.Sleep(time.Minute) // all other blocks are indexed
		if _, err := n.Find(t.Context(), batch.NewID(bornAt(10), [16]byte{})); !errors.Is(err, logstore.ErrUnsure) {
			t.Errorf("an id that is younger than the missing block: %v", err)
		}
	})
}

func TestWhileTheIndexIsBuilt(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		n, repair := withAGap(t, 2)
		defer indexing(t, n)()
		ctx := t.Context()
		if r, err := n.Find(ctx, keyed("3", "").ID); err != nil || r.Block != 3 || n.Unindexed() != 1 {
			t.Errorf("an indexed value: %+v, %v; %d blocks are missing", r, err, n.Unindexed())
		}
		began := time.Now()
		if r, err := n.Find(ctx, keyed("4", "").ID); err != nil || r.Block != 4 || time.Since(began) > 0 {
			t.Errorf("another one: %+v, %v, after %s", r, err, time.Since(began))
		}
		_, notFirst := n.Find(ctx, keyed("9", "").ID) // block 5 may have an earlier value under this id
		_, notFound := n.Find(ctx, keyed("lost", "").ID)
		_, _, notFirstReceipt := n.Mempool.Recall(ctx, true, keyed("9", "pay"))
		_, _, notTaken := n.Mempool.Recall(ctx, true, keyed("lost", "pay"))
		for _, err := range []error{notFirst, notFirstReceipt, notFound, notTaken} {
			if e, is := errors.AsType[*logstore.IndexingError](err); !is || *e != (logstore.IndexingError{Missing: 1, Height: 20}) {
				t.Errorf("a value of that block: %v", err)
			}
		}
		for _, id := range []batch.ValueID{batch.NewIDAfter(5, [16]byte{}), batch.NewIDAfter(21, [16]byte{}), batch.NewID(bornAt(10), [16]byte{})} {
			if unused, _, err := n.Mempool.Recall(ctx, false, batch.Value{ID: id}); unused != 1 {
				t.Errorf("an id that is younger than that block: %v", err)
			}
		}
		for _, id := range []batch.ValueID{batch.NewIDAfter(4, [16]byte{}), batch.NewID(bornAt(5), [16]byte{})} {
			if _, err := n.Find(ctx, id); !errors.Is(err, logstore.ErrUnsure) {
				t.Errorf("an id that is older: %v", err)
			}
		}
		if err := repair(); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Minute)
		if r, err := n.Find(ctx, keyed("lost", "").ID); err != nil || r.Block != 5 || n.Unindexed() != 0 {
			t.Errorf("after the repair: %+v, %v", r, err)
		}
	})
}

// Anybody who may submit can put many values under an id that he foresees.
func TestManyValuesUnderOneID(t *testing.T) {
	const height = 3*idindex.MaxCandidates + 1
	c := newCluster(t, 3)
	f := c.forge(height, 10)
	c.onceASecond(f, func(h int) batch.Value { return keyed("order-17", fmt.Sprint(h)) })
	c.give(0, f)
	n, err := New(c.confs[0])
	if err != nil {
		t.Fatal(err)
	}
	defer indexing(t, n)()
	for h := uint64(1); h <= height+1; h++ {
		_, got, err := n.Reader.Recall(t.Context(), height, keyed("order-17", fmt.Sprint(h)))
		if err != nil || h <= height && got.Block != h || got.Taken != (h > height) {
			t.Errorf("value %d: %+v, %v", h, got, err)
		}
	}
}

// Rules 1 took ids before their time. Still a node that prunes must be able to say that a new one is in no block.
func TestFindInAPrunedLogOfEarlierRules(t *testing.T) {
	const height, taken, made = 100, 5, 80
	fast := batch.Value{ID: batch.NewID(bornAt(made), [16]byte{15: 1}), Payload: []byte("pay")}
	c := newCluster(t, 3)
	c.confs[0].Rules = 1
	f := c.forge(height, 10)
	c.onceASecond(f, func(h int) batch.Value {
		if h == taken {
			return fast
		}
		return batch.Value{ID: batch.NewID(bornAt(h), [16]byte{15: 2}), Payload: []byte("pay")}
	})
	for _, h := range []int{25, 45, 65} {
		f.names[h-1] = append(f.names[h-1], logstore.JoinNames([]batch.Name{fast.Name()})...)
	}
	c.give(0, f)
	n, err := New(pruning(c.confs[0]))
	if err != nil {
		t.Fatal(err)
	}
	defer indexing(t, n)()
	prune(t, n)
	for id, want := range map[batch.ValueID]error{
		fast.ID:                                 logstore.ErrPruned,
		batch.NewID(bornAt(50), [16]byte{}):     logstore.ErrPruned,
		batch.NewID(bornAt(made+1), [16]byte{}): logstore.ErrNotFound,
		batch.NewID(bornAt(height), [16]byte{}): logstore.ErrNotFound,
	} {
		if _, err := n.Find(t.Context(), id); !errors.Is(err, want) {
			t.Errorf("born at block %d: %v, want %v", (id.Birth()-bornAt(0))/1000, err, want)
		}
	}
}

// One in 262,144 random ids seems to have a height, and earlier rules took it in any block.
func TestFindARandomIDThatLooksLikeAHeight(t *testing.T) {
	c := newCluster(t, 3)
	c.confs[0].Rules = 1
	f := c.forge(20, 10)
	c.onceASecond(f, func(h int) batch.Value {
		return batch.Value{ID: batch.NewIDAfter(uint64(h*h), [16]byte{}), Payload: []byte("pay")}
	})
	c.give(0, f)
	n, err := New(c.confs[0])
	if err != nil {
		t.Fatal(err)
	}
	defer indexing(t, n)()
	for _, h := range []uint64{3, 15} {
		if r, err := n.Find(t.Context(), batch.NewIDAfter(h*h, [16]byte{})); err != nil || r.Block != h {
			t.Errorf("the value of block %d: %+v, %v", h, r, err)
		}
	}
}

// BenchmarkFind has values of 32 bytes under random ids, in blocks of four batches. A hunt adds a log of 20 million.
func BenchmarkFind(b *testing.B) {
	sizes := []int{2_000_000}
	if tier.Hunt(b) > 0 {
		sizes = append(sizes, 20_000_000)
	}
	const perBatch, perBlock = 2500, 4 * 2500
	idOf := func(number int) (id batch.ValueID) {
		dice := rand.NewPCG(uint64(number), 0)
		binary.BigEndian.PutUint64(id[:], dice.Uint64())
		binary.BigEndian.PutUint64(id[8:], dice.Uint64())
		id[6] = 4<<4 | id[6]&0xf
		return id
	}
	for _, size := range sizes {
		c := newCluster(b, 3)
		f := c.forge(size/perBlock, 1)
		c.change(0, func(s *store.Store) (err error) {
			names := make([][]batch.Name, len(f.blocks))
			for h, block := range f.blocks {
				block.Batches, block.Header.Values = nil, perBlock
				for first := h * perBlock; first < (h+1)*perBlock; first += perBatch {
					builder := batch.NewBuilder([16]byte{})
					for i := range perBatch {
						v := batch.Value{ID: idOf(first + i), Payload: make([]byte, 32)}
						builder.Add(v)
						names[h] = append(names[h], v.Name())
					}
					data := builder.Bytes()
					block.Batches = append(block.Batches, ledger.Taken{Digest: batch.Digest(data), Total: perBatch})
					err = errors.Join(err, s.PutBatch(batch.Digest(data), 0, data))
				}
				block.Header.Root = ledger.MerkleRoot(block.Leaves())
			}
			c.chain(f)
			for h, block := range f.blocks {
				err = errors.Join(err,
					s.Commit([]store.Block{{Height: uint64(h) + 1, Record: block.Encode(), Names: logstore.JoinNames(names[h]), Taken: logstore.Digests(block)}}, nil),
					s.PutCertificate(uint64(h)+1, f.certs[h].Encode()))
			}
			return errors.Join(err, rollback.Past{}.Write(s))
		})
		n, err := New(c.confs[0])
		if err != nil {
			b.Fatal(err)
		}
		heap, began := heapInUse(), time.Now()
		stop := indexing(b, n)
		for err = logstore.ErrUnsure; errors.Is(err, logstore.ErrUnsure); {
			_, err = n.Find(b.Context(), batch.ValueID{})
		}
		rate, heap := float64(size)/time.Since(began).Seconds(), heapInUse()-heap
		find := func(b *testing.B, then func(context.Context, mempool.Receipt) error) {
			dice, slowest := rand.New(rand.NewPCG(1, 0)), time.Duration(0)
			for b.Loop() {
				number, began := dice.IntN(size), time.Now()
				r, err := n.Find(b.Context(), idOf(number))
				if err = errors.Join(err, then(b.Context(), r)); err != nil || r != (mempool.Receipt{Block: uint64(number/perBlock + 1), Index: uint64(number % perBlock)}) {
					b.Fatalf("value %d: %+v, %v", number, r, err)
				}
				slowest = max(slowest, time.Since(began))
			}
			b.ReportMetric(slowest.Seconds()*1000, "slowest-ms")
		}
		b.Run(fmt.Sprint("prove/", size), func(b *testing.B) {
			find(b, func(ctx context.Context, r mempool.Receipt) error {
				_, _, err := n.Prove(ctx, r.Block, r.Index)
				_, err2 := n.ProveIndex(r.Block)
				return errors.Join(err, err2)
			})
		})
		b.Run(fmt.Sprint("find/", size), func(b *testing.B) {
			find(b, func(context.Context, mempool.Receipt) error { return nil })
			files, _ := filepath.Glob(filepath.Join(c.confs[0].Dir, "ids", "*"))
			bytes := int64(0)
			for _, path := range files {
				if info, err := os.Stat(path); err == nil {
					bytes += info.Size()
				}
			}
			b.ReportMetric(float64(bytes)/float64(size), "disk-B/value")
			b.ReportMetric(float64(heap)/1e6, "heap-MB")
			b.ReportMetric(rate, "indexed/s")
		})
		stop()
	}
}

func heapInUse() int64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}
