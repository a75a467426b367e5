package idindex

import (
	"context"
	"encoding/binary"
	"errors"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/testing/tier"
	"abad/ledger"
)

// memoryLog is a log of ids.
type memoryLog struct {
	grown pace.Broadcast

	mu     sync.Mutex
	blocks [][]batch.ValueID
	pruned uint64
	unread map[uint64]bool
	reads  int
}

func (l *memoryLog) with(do func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	do()
}

func (l *memoryLog) Height() (h uint64) { l.with(func() { h = uint64(len(l.blocks)) }); return h }

func (l *memoryLog) Skipped() (spans [][2]uint64) {
	l.with(func() {
		if l.pruned > 0 {
			spans = append(spans, [2]uint64{1, l.pruned})
		}
	})
	return spans
}

func (l *memoryLog) WaitHeight(ctx context.Context, height uint64) error {
	for grown := l.grown.Next(); l.Height() < height; grown = l.grown.Next() {
		select {
		case <-grown:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}

func (l *memoryLog) Hash(height uint64) (h bft.Hash, err error) {
	if height > l.Height() {
		return h, errors.New("no such block")
	}
	l.with(func() {
		for _, id := range l.blocks[height-1] {
			h = bft.Sum(append(h[:], id[:]...))
		}
	})
	return h, nil
}

func (l *memoryLog) IDs(height uint64, visit func(uint64, batch.ValueID)) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.reads++; l.unread[height] {
		return 0, errors.New("corrupt")
	}
	for i, id := range l.blocks[height-1] {
		visit(uint64(i), id)
	}
	return 0, nil
}

// rig is an index with small tables, in simulated time.
type rig struct {
	*Index
	t    *testing.T
	log  *memoryLog
	dice *rand.Rand
	stop func()
}

func withRig(t *testing.T, test func(*rig)) {
	seed := tier.Seed(t, 1)
	synctest.Test(t, func(t *testing.T) {
		r := &rig{t: t, log: &memoryLog{unread: map[uint64]bool{}}, dice: rand.New(rand.NewPCG(seed, 0))}
		r.start(filepath.Join(t.TempDir(), "ids"))
		defer func() { r.stop() }()
		test(r)
	})
}

func (r *rig) start(dir string) {
	r.Index = New(dir, r.log, slog.New(slog.DiscardHandler))
	r.limits.values = 500
	ctx, cancel := context.WithCancel(context.Background())
	go r.Run(ctx)
	r.stop = func() { cancel(); <-r.ended }
	synctest.Wait()
}

// restart returns how many blocks the new index has read.
func (r *rig) restart(meanwhile func()) (reads int) {
	r.stop()
	meanwhile()
	r.log.with(func() { r.log.reads = 0 })
	r.start(r.dir)
	r.log.with(func() { reads = r.log.reads })
	return reads
}

func (r *rig) newID() (id batch.ValueID) {
	binary.BigEndian.PutUint64(id[8:], r.dice.Uint64())
	return id
}

func (r *rig) add(ids ...batch.ValueID) {
	r.log.with(func() { r.log.blocks = append(r.log.blocks, ids) })
	r.log.grown.Signal()
	synctest.Wait()
}

func (r *rig) grow(blocks int) {
	for range blocks {
		ids := make([]batch.ValueID, r.dice.IntN(200))
		for i := range ids {
			ids[i] = r.newID()
		}
		r.add(ids...)
	}
}

func (r *rig) find(id batch.ValueID) (candidates []api.Position, whole bool) {
	height := r.log.Height()
	_, candidates, gap := r.Lookup(api.Position{}, batch.Value{ID: id})
	whole = gap > height
	return candidates, whole
}

// findsAll checks every value that is kept, and some that are not there.
func (r *rig) findsAll(when string) {
	r.t.Helper()
	for h := r.log.pruned + 1; h <= r.log.Height(); h++ {
		for i, id := range r.log.blocks[h-1] {
			if got, whole := r.find(id); !whole || !slices.Contains(got, api.Position{Block: h, Index: uint64(i)}) {
				r.t.Fatalf("%s: value %d.%d is at %v, whole: %v", when, h, i, got, whole)
			}
		}
	}
	if got, whole := r.find(r.newID()); len(got) > 0 || !whole {
		r.t.Fatalf("%s: a new id is at %v, whole: %v", when, got, whole)
	}
}

func (r *rig) files() (paths []string, bytes int64) {
	paths, _ = filepath.Glob(filepath.Join(r.dir, "*"))
	for _, path := range paths {
		if info, err := os.Stat(path); err == nil {
			bytes += info.Size()
		}
	}
	return paths, bytes
}

func (r *rig) flip(path string, at int) {
	data, err := os.ReadFile(path)
	if err == nil {
		data[(at+len(data))%len(data)] ^= 1 << r.dice.IntN(8)
		err = os.WriteFile(path, data, 0o600)
	}
	if err != nil {
		r.t.Fatal(err)
	}
}

func TestEveryValueIsFound(t *testing.T) {
	withRig(t, func(r *rig) {
		r.findsAll("in an empty log")
		r.grow(400)
		r.findsAll("at first")
		if reads := r.restart(func() {}); reads > 0 {
			t.Errorf("a restart reads %d blocks", reads)
		}
		r.findsAll("after a restart")
		values := len(slices.Concat(r.log.blocks...))
		if paths, bytes := r.files(); len(paths) > 12 || bytes > 13*int64(values) {
			t.Errorf("%d files with %d bytes for %d values", len(paths), bytes, values)
		}
		if reads := r.restart(func() { r.grow(30) }); reads != 30 {
			t.Errorf("it reads %d blocks, and has missed 30", reads)
		}
		r.findsAll("after blocks that it has missed")
	})
}

func TestRestartsLeaveFewRuns(t *testing.T) {
	withRig(t, func(r *rig) {
		for range 100 {
			r.add(r.newID())
			r.restart(func() {})
		}
		if paths, _ := r.files(); len(paths) > 8 {
			t.Errorf("%d files", len(paths))
		}
		r.findsAll("at last")
	})
}

func TestWhatIsDamagedIsBuiltAgain(t *testing.T) {
	tier.Slow(t)
	for name, damage := range map[string]func(r *rig, path string){
		"deleted":         func(r *rig, _ string) { os.RemoveAll(r.dir) },
		"one run deleted": func(_ *rig, path string) { os.Remove(path) },
		"emptied":         func(_ *rig, path string) { os.Truncate(path, 0) },
		"cut short":       func(_ *rig, path string) { os.Truncate(path, pageSize) },
		"an entry":        func(r *rig, path string) { r.flip(path, 3) },
		"a later page":    func(r *rig, path string) { r.flip(path, pageSize+100) },
		"the footer":      func(r *rig, path string) { r.flip(path, -60) },
		"swapped pages": func(_ *rig, path string) {
			data, _ := os.ReadFile(path)
			os.WriteFile(path, slices.Concat(data[pageSize:2*pageSize], data[:pageSize], data[2*pageSize:]), 0o600)
		},
	} {
		t.Run(name, func(t *testing.T) {
			withRig(t, func(r *rig) {
				r.grow(70)
				r.restart(func() { damage(r, r.largest()) })
				r.findsAll("after a start")

				damage(r, r.largest())
				for _, id := range slices.Concat(r.log.blocks...) {
					if got, whole := r.find(id); whole && len(got) == 0 {
						t.Fatal("a value is denied")
					}
				}
				synctest.Wait()
				r.findsAll("while it runs")
				r.grow(70)
				r.findsAll("after merges")
			})
		})
	}
}

func (r *rig) largest() string {
	paths, _ := r.files()
	return slices.MaxFunc(paths, func(a, b string) int {
		x, _ := os.Stat(a)
		y, _ := os.Stat(b)
		return int(x.Size() - y.Size())
	})
}

func TestAMergeDoesNotPassOnDamage(t *testing.T) {
	withRig(t, func(r *rig) {
		r.grow(12)
		r.flip(r.largest(), pageSize+1)
		r.grow(70)
		time.Sleep(time.Minute)
		r.findsAll("after merges")
	})
}

func TestRunsOfAnotherLogAreDropped(t *testing.T) {
	withRig(t, func(r *rig) {
		r.grow(40)
		dropped := slices.Concat(r.log.blocks[20:]...)
		r.restart(func() {
			r.log.blocks = r.log.blocks[:20]
			r.grow(30)
		})
		r.findsAll("after the log was reopened")
		for _, id := range dropped {
			if got, _ := r.find(id); len(got) > 0 {
				t.Fatalf("a dropped value is at %v", got)
			}
		}
	})
}

func TestACrashWithinAMerge(t *testing.T) {
	withRig(t, func(r *rig) {
		r.grow(12)
		before := t.TempDir()
		os.CopyFS(before, os.DirFS(r.dir))
		r.grow(40)
		r.restart(func() {
			paths, _ := filepath.Glob(filepath.Join(before, "*"))
			for _, path := range paths {
				os.Rename(path, filepath.Join(r.dir, filepath.Base(path)))
			}
		})
		r.findsAll("with its inputs")
		if got, _ := r.find(slices.Concat(r.log.blocks...)[0]); len(got) != 1 {
			t.Errorf("the first value is at %v", got)
		}
	})
}

func TestABlockThatCannotBeRead(t *testing.T) {
	withRig(t, func(r *rig) {
		r.log.with(func() { r.log.unread[5], r.log.unread[30] = true, true })
		r.grow(20)
		r.restart(func() { r.grow(20) })
		r.add(r.newID())
		if got, whole := r.find(r.log.blocks[40][0]); len(got) != 1 || whole || r.Missing(1, 41) != 2 || r.Missing(31, 41) != 0 || r.LastGap() != 30 {
			t.Errorf("%v, whole: %v, %d blocks are missing", got, whole, r.Missing(1, 41))
		}
		r.log.with(func() { clear(r.log.unread) })
		r.Await(r.t.Context(), 1, 41)
		r.findsAll("after the repair")
	})
}

func TestADiskThatTakesNoRun(t *testing.T) {
	withRig(t, func(r *rig) {
		os.WriteFile(r.dir, nil, 0o600)
		r.grow(40)
		if _, whole := r.find(r.newID()); whole || len(r.tail.entries) > 700 {
			t.Errorf("whole: %v, with %d entries in memory", whole, len(r.tail.entries))
		}
		os.Remove(r.dir)
		r.Await(r.t.Context(), 1, 40)
		r.findsAll("once it does")
	})
}

func TestItIsPrunedWithTheValues(t *testing.T) {
	withRig(t, func(r *rig) {
		for range 40 {
			r.grow(10)
			r.log.with(func() { r.log.pruned = uint64(max(len(r.log.blocks)-30, 0)) })
		}
		r.findsAll("at last")
		if _, bytes := r.files(); bytes > 3*13*int64(len(slices.Concat(r.log.blocks[370:]...))) {
			t.Errorf("%d bytes are left", bytes)
		}
	})
}

func TestManyValuesUnderOneID(t *testing.T) {
	withRig(t, func(r *rig) {
		id := r.newID()
		r.grow(3)
		r.add(id, r.newID(), id)
		for round := range 12 {
			r.add(slices.Repeat([]batch.ValueID{id}, 200*round+MaxCandidates)...)
			r.grow(2)
			got, _ := r.find(id)
			if len(got) != MaxCandidates || got[0].String() != "4.0" || got[1].String() != "4.2" || got[2].String() != "5.0" {
				t.Fatalf("round %d: %v", round, got)
			}
		}
		for h, block := range r.log.blocks {
			for _, other := range block {
				if got, _ := r.find(other); other != id && (len(got) != 1 || got[0].Block != uint64(h+1)) {
					t.Fatalf("a value of block %d is at %v", h+1, got)
				}
			}
		}
	})
}

func TestTheLastPosition(t *testing.T) {
	want := api.Position{Block: 1<<36 - 1, Index: ledger.MaxValues - 1}
	e := entry{1<<hashBits - 1, want.Block<<indexBits | want.Index}
	r := &run{span: span{1, want.Block}}
	if err := r.write(t.TempDir(), bft.Hash{}, maxFiltered+1, func(yield func(entry) bool) error { yield(e); return nil }); err != nil {
		t.Fatal(err)
	}
	defer r.close()
	if got, err := r.find(entry{hash: e.hash}, nil); err != nil || len(got) != 1 || got[0].position() != want || r.filter != nil {
		t.Errorf("%v, %v, and a filter of %d words", got, err, len(r.filter))
	}
}
