package store

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"sync"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/testing/tier"
	"abad/ledger"
)

// model is what a store must have.
type model struct {
	random  *rand.Rand
	blocks  []modelBlock // from height 1
	pending [][]byte
	metas   map[string][]byte // nil: it was deleted
	journal []string          // of epoch 1
	batches int
	marks
}

type modelBlock struct {
	record, names, certificate []byte
	batches                    [][]byte
}

func newModel(seed uint64) *model {
	return &model{random: rand.New(rand.NewPCG(seed, 0)), metas: map[string][]byte{}}
}

func must(t testing.TB, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func (m *model) noise(sizes ...int) []byte {
	data := make([]byte, sizes[m.random.IntN(len(sizes))])
	for i := 0; i < len(data); i += 7 {
		data[i] = byte(1 + m.random.IntN(255))
	}
	return data
}

// block returns the next one, which takes these batches.
func (m *model) block(names []byte, batches ...[]byte) Block {
	b := ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: uint64(len(m.blocks) + 1)}}
	var taken []bft.Hash
	for _, data := range batches {
		taken, b.Batches = append(taken, batch.Digest(data)), append(b.Batches, ledger.Taken{Digest: batch.Digest(data)})
	}
	b.Header.Root = ledger.MerkleRoot(b.Leaves())
	m.blocks = append(m.blocks, modelBlock{record: b.Encode(), names: names, batches: batches})
	return Block{Height: b.Header.Epoch, Record: b.Encode(), Names: names, Taken: taken}
}

func (m *model) batch(sizes ...int) []byte {
	m.batches++
	return binary.BigEndian.AppendUint64(m.noise(sizes...), uint64(m.batches))
}

// certify stores the certificate of a block.
func (m *model) certify(t testing.TB, s *Store, h uint64) {
	m.blocks[h-1].certificate, m.certified = m.noise(96), max(m.certified, h)
	must(t, s.PutCertificate(h, m.blocks[h-1].certificate))
}

// grow makes some writes of all kinds, as a node does.
func (m *model) grow(t testing.TB, s *Store, writes int) {
	t.Helper()
	for range writes {
		switch height := uint64(len(m.blocks)); m.random.IntN(10) {
		case 0, 1, 2:
			data := m.batch(30, 30, 3000, LargeBatch)
			m.pending = append(m.pending, data)
			must(t, s.PutBatch(batch.Digest(data), 1, data))
		case 3, 4, 5:
			m.random.Shuffle(len(m.pending), reflect.Swapper(m.pending))
			kept := m.random.IntN(min(len(m.pending), 2) + 1)
			m.journal = append(m.journal, string(m.noise(40, 2000)))
			must(t, s.Commit([]Block{m.block(m.noise(0, 16, 2048), slices.Clone(m.pending[kept:])...)}, []Record{{1, []byte(m.journal[len(m.journal)-1])}}))
			m.pending = m.pending[:kept]
		case 6:
			if height > m.headless {
				m.certify(t, s, height-m.random.Uint64N(height-m.headless))
			}
		default:
			name := fmt.Sprint([]string{"name-", "opening-"}[m.random.IntN(2)], m.random.IntN(100))
			if m.metas[name] = m.noise(0, 50, 3000); m.random.IntN(5) == 0 {
				m.metas[name] = nil
				must(t, s.DropMeta(name))
			} else {
				must(t, s.SetMeta(name, m.metas[name]))
			}
		}
	}
}

// extend adds many blocks with a batch each.
func (m *model) extend(t testing.TB, s *Store, blocks, size int) {
	t.Helper()
	for ; blocks > 0; blocks -= 1000 {
		var some []Block
		for range min(blocks, 1000) {
			data := m.batch(size)
			s.QueueBatch(batch.Digest(data), 0, data)
			some = append(some, m.block(m.noise(16), data))
		}
		must(t, s.Commit(some, nil))
	}
	m.certify(t, s, s.Height())
}

// prune drops the batches and names up to a block, and frees their space.
func (m *model) prune(t testing.TB, s *Store, last uint64) {
	t.Helper()
	m.pruned, m.nameless = max(m.pruned, last), max(m.nameless, last)
	_, err := s.DropNames(1, last)
	must(t, err, s.DropBatches(last), s.free())
}

func (m *model) check(t testing.TB, s *Store, what string) {
	t.Helper()
	if _, err := m.compare(s, false); err != nil {
		t.Fatalf("%s: %v", what, err)
	}
}

// compare reads everything. If it may repair what is corrupt, it returns how many records that were.
func (m *model) compare(s *Store, repair bool) (repaired int, err error) {
	expect := func(c Corruption, want []byte, read func() ([]byte, error)) {
		if err != nil {
			return
		}
		got, unread := read()
		if repair && errors.Is(unread, ErrCorrupt) && slices.Contains(s.Corruptions(), c) {
			if repaired++; want == nil {
				err = s.Resolve(c)
			} else {
				err = s.Repair(c, want)
			}
			got, unread = read()
		}
		if err == nil && (want == nil && !errors.Is(unread, ErrNotFound) || want != nil && (unread != nil || !bytes.Equal(got, want))) {
			err = fmt.Errorf("%s has %d bytes, not %d: %w", c, len(got), len(want), cmp.Or(unread, errors.New("no error")))
		}
	}
	for i, b := range m.blocks {
		h := uint64(i + 1)
		if h <= m.headless {
			b = modelBlock{names: []byte{}}
		} else if h <= m.nameless {
			b.names = []byte{}
		}
		expect(Corruption{Kind: KindBlock, Height: h}, b.record, func() ([]byte, error) { return s.Block(h) })
		expect(Corruption{Kind: KindCertificate, Height: h}, b.certificate, func() ([]byte, error) { return s.Certificate(h) })
		expect(Corruption{Kind: KindNames, Height: h}, b.names, func() ([]byte, error) { return s.BlockNames(h) })
		for _, data := range b.batches {
			d := batch.Digest(data)
			c := Corruption{Kind: KindBatch, Height: h, Digest: d}
			if h <= m.pruned {
				data = nil
			}
			expect(c, data, func() ([]byte, error) {
				got, err := s.TakenBatch(h, d)
				if repair && data != nil && errors.Is(err, ErrNotFound) { // as package logstore does
					err = s.Corrupt(c, err)
				}
				return got, err
			})
			expect(c, data, func() ([]byte, error) { return s.Batch(d) })
			has, unsure := s.HasBatch(d)
			taken, unsure2 := s.WasTaken(d)
			if err = cmp.Or(err, unsure, unsure2); err == nil && (has != (data != nil) || taken == has) {
				err = fmt.Errorf("%s: the store has it: %t, and has dropped it: %t", c, has, taken)
			}
		}
	}
	for _, data := range m.pending {
		d := batch.Digest(data)
		expect(Corruption{Kind: KindBatch, Digest: d}, data, func() ([]byte, error) { return s.Batch(d) })
	}
	listed := map[string][]byte{}
	err = cmp.Or(err, s.Metas("", func(name string, data []byte) error { listed[name] = append([]byte{}, data...); return nil }))
	lost := slices.DeleteFunc(s.Corruptions(), func(c Corruption) bool { return c.Kind != KindNote || !repair })
	for _, c := range lost {
		repaired, err = repaired+1, cmp.Or(err, s.Resolve(c))
	}
	for name, want := range m.metas {
		if len(lost) > 0 && isNote(namedKey(name)) { // as the unsealer does
			if listed[name] = want; want == nil {
				err = cmp.Or(err, s.DropMeta(name))
			} else {
				err = cmp.Or(err, s.SetMeta(name, want))
			}
		}
		expect(Corruption{Kind: Kind(name)}, want, func() ([]byte, error) { return s.Meta(name) })
		if got := listed[name]; err == nil && (!bytes.Equal(got, want) || (got == nil) != (want == nil)) {
			err = fmt.Errorf("%s is listed with %d bytes", name, len(got))
		}
	}
	var journal []string
	err = cmp.Or(err, s.Journal(1, func(data []byte) error { journal = append(journal, string(data)); return nil }))
	if err == nil && (!slices.Equal(journal, m.journal) || len(pendingDigests(s)) != len(m.pending) || s.Height() != uint64(len(m.blocks)) || s.Certified() != m.certified) {
		err = fmt.Errorf("%d records, %d pending batches, height %d, certified %d", len(journal), len(pendingDigests(s)), s.Height(), s.Certified())
	}
	return repaired, err
}

// stocked returns a closed store with files of every kind.
func stocked(t *testing.T) (dir string, m *model) {
	t.Helper()
	dir, m = t.TempDir(), newModel(1)
	for range 2 {
		s := open(t, dir, Options{unsynced: true})
		m.grow(t, s, 60)
		m.certify(t, s, s.Height())
		must(t, s.Close())
	}
	return dir, m
}

func restored(t *testing.T, s *Store) *Store {
	t.Helper()
	var backup bytes.Buffer
	dir := t.TempDir()
	must(t, s.Backup(&backup))
	must(t, Restore(dir, Options{Log: quiet, unsynced: true}, bytes.NewReader(backup.Bytes())))
	return open(t, dir, Options{unsynced: true})
}

// A store has what was written, and not what was pruned, whatever happens in between.
func TestLongLife(t *testing.T) {
	tier.Slow(t)
	for seed, n, end := tier.Seed(t, 1), 0, time.Now().Add(tier.Hunt(t)); n < 3 || time.Now().Before(end); seed, n = seed+1, n+1 {
		o, m := Options{unsynced: true}, newModel(seed)
		s := open(t, t.TempDir(), o)
		for round := range 40 {
			m.grow(t, s, 1+m.random.IntN(30))
			event := m.random.IntN(10)
			switch event {
			case 0:
				must(t, s.Close())
				s = open(t, s.dir, o)
			case 1, 2:
				kill(s)
				s = open(t, s.dir, o)
			case 3:
				fold(t, s)
			case 4:
				must(t, s.foldHalf())
			case 5, 6:
				m.prune(t, s, m.random.Uint64N(s.Height()+1))
			case 7:
				m.headless = max(m.headless, min(m.pruned, max(m.certified, 1)-1))
				must(t, s.DropBlocks(s.Height(), nil), s.free())
			case 8:
				old := s
				s = restored(t, old)
				old.Close()
			case 9:
				s.rewrite.Store(true)
				fold(t, s)
			}
			m.check(t, s, fmt.Sprintf("seed %d, round %d, event %d", seed, round, event))
		}
		must(t, s.Verify(noRest), s.checkFiles(t.Context(), map[string]uint{}), s.Close())
		if len(s.CorruptionFound()) > 0 {
			t.Errorf("seed %d: a false alarm", seed)
		}
	}
}

func noRest() error { return nil }

// Readers get the right answer or none, while the store is written, folded, merged and pruned.
func TestReadersBesideTheUpkeep(t *testing.T) {
	s, m := open(t, t.TempDir(), Options{unsynced: true}), newModel(1)
	m.grow(t, s, 200)
	blocks := slices.Clone(m.blocks)
	ctx, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { _ = s.Run(ctx) })
	for range 2 {
		running.Go(func() {
			for i := 0; ctx.Err() == nil; i = (i + 1) % len(blocks) {
				for _, want := range blocks[i].batches {
					got, err := s.Batch(batch.Digest(want))
					if !bytes.Equal(got, want) && (!errors.Is(err, ErrNotFound) || uint64(i) >= s.pruned.Load()) {
						t.Errorf("a batch of block %d: %v", i+1, err)
					}
				}
			}
		})
	}
	for last := range uint64(len(blocks) / 4) {
		m.grow(t, s, 5)
		m.prune(t, s, 4*last)
		fold(t, s)
	}
	stop()
	running.Wait()
	m.check(t, s, "at the end")
}
