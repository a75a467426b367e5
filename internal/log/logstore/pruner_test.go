package logstore

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/store"
)

// batchSize is the size of each batch in hourlyLog.
const batchSize = 1000

// hour returns the time of a block of hourlyLog.
func hour(height int) time.Time { return time.Unix(int64(height)*3600, 0) }

// hourlyLog returns a store with a block for each hour, each with one batch.
func hourlyLog(t *testing.T, height int) *store.Store {
	t.Helper()
	s, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	var blocks []store.Block
	for h := 1; h <= height; h++ {
		data := append(make([]byte, batchSize-2), byte(h>>8), byte(h))
		digest := batch.Digest(data)
		s.QueueBatch(digest, 0, data)
		b := &ledger.Block{
			Header:  ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: uint64(h), Time: uint64(hour(h).UnixMilli()), Values: 1},
			Batches: []ledger.Taken{{Digest: digest, Total: 1}},
		}
		b.Header.Root = ledger.MerkleRoot(b.Leaves())
		blocks = append(blocks, store.Block{Height: uint64(h), Record: b.Encode(), Taken: []bft.Hash{digest}})
	}
	if err := s.Commit(blocks, nil); err != nil {
		t.Fatal(err)
	}
	return s
}

// pruneAll prunes with a new pruner, and returns the last block whose batch is gone.
func pruneAll(t *testing.T, conf PrunerConfig) (gone uint64) {
	t.Helper()
	if conf.Unneeded == nil {
		conf.Unneeded = conf.Store.Height
	}
	p, err := NewPruner(conf)
	for more := true; more && err == nil; {
		more, err = p.Prune(conf.Store.Height())
	}
	if err != nil {
		t.Fatal(err)
	}
	for h := uint64(1); h <= conf.Store.Height(); h++ {
		if _, size, err := p.measure(h); err != nil || size == 0 && h != gone+1 {
			t.Fatalf("block %d has %d bytes, and those up to %d have none: %v", h, size, gone, err)
		} else if size == 0 {
			gone = h
		}
	}
	return gone
}

func TestRetention(t *testing.T) {
	const height = 40
	for name, c := range map[string]struct {
		conf PrunerConfig
		now  int // the hour; 0: that of the last block
		gone uint64
	}{
		"no limit":                {},
		"blocks":                  {conf: PrunerConfig{Retain: Retention{Blocks: 5}}, gone: 35},
		"age":                     {conf: PrunerConfig{Retain: Retention{Age: 10 * time.Hour}}, gone: 29},
		"bytes":                   {conf: PrunerConfig{Retain: Retention{Bytes: 12.5 * batchSize}}, gone: 28},
		"blocks are strictest":    {conf: PrunerConfig{Retain: Retention{Blocks: 5, Age: 10 * time.Hour, Bytes: 12.5 * batchSize}}, gone: 35},
		"age is strictest":        {conf: PrunerConfig{Retain: Retention{Blocks: 20, Age: 10 * time.Hour, Bytes: 12.5 * batchSize}}, gone: 29},
		"bytes are strictest":     {conf: PrunerConfig{Retain: Retention{Blocks: 20, Age: 10 * time.Hour, Bytes: 3.5 * batchSize}}, gone: 37},
		"the last blocks stay":    {conf: PrunerConfig{Retain: Retention{Age: time.Hour, Bytes: 1, Least: 8}}, gone: 32},
		"needed blocks stay":      {conf: PrunerConfig{Retain: Retention{Bytes: 1}, Unneeded: func() uint64 { return 7 }}, gone: 7},
		"a clock that is ahead":   {conf: PrunerConfig{Retain: Retention{Age: 10 * time.Hour}}, now: 1000, gone: 29},
		"a log that is ahead":     {conf: PrunerConfig{Retain: Retention{Age: 10 * time.Hour}}, now: 20, gone: 9},
		"more old blocks to come": {conf: PrunerConfig{Retain: Retention{Blocks: 5, Bytes: 1}, Old: height + 1}},
		"all old blocks are here": {conf: PrunerConfig{Retain: Retention{Blocks: 5}, Old: height}, gone: 35},
	} {
		t.Run(name, func(t *testing.T) {
			if c.now == 0 {
				c.now = height
			}
			var freed int64
			c.conf.Store, c.conf.Now, c.conf.Freed = hourlyLog(t, height), func() time.Time { return hour(c.now) }, func(n int64) { freed += n }
			gone := pruneAll(t, c.conf)
			if marked, err := Pruned(c.conf.Store); err != nil || gone != c.gone || marked != gone || uint64(freed)/batchSize != gone {
				t.Errorf("%d bytes of %d blocks are gone, and %d are marked, want %d: %v", freed, gone, marked, c.gone, err)
			}
		})
	}
}

// The sum of the bytes stays right over many steps, and is found again after a restart.
func TestRetainBytesOfALongLog(t *testing.T) {
	const height = countStep + pruneStep + 10
	s := hourlyLog(t, height)
	for _, kept := range []int64{height - 5, 300, 20} {
		if gone := pruneAll(t, PrunerConfig{Store: s, Retain: Retention{Bytes: kept*batchSize + batchSize/2}}); gone != uint64(height-kept) {
			t.Errorf("%d blocks stay, want %d", height-gone, kept)
		}
	}
}

// A follower can have values from before those that it had to skip. They go when their time has come, and not before.
func TestPruneBeforeAGap(t *testing.T) {
	s := hourlyLog(t, 40)
	if err := SkipValues(s, 20, 30); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ blocks, gone, marked uint64 }{{0, 0, 30}, {25, 15, 30}, {5, 35, 35}} {
		gone := pruneAll(t, PrunerConfig{Store: s, Retain: Retention{Blocks: c.blocks}})
		if marked, err := Pruned(s); err != nil || gone != c.gone || marked != c.marked {
			t.Errorf("%d blocks are gone and %d marked, want %+v: %v", gone, marked, c, err)
		}
	}
}

func TestHeldBackPruningIsTold(t *testing.T) {
	var lines bytes.Buffer
	now := hour(10)
	p, err := NewPruner(PrunerConfig{
		Store: hourlyLog(t, 10), Retain: Retention{Bytes: batchSize}, Log: slog.New(slog.NewTextHandler(&lines, nil)),
		Unneeded: func() uint64 { return 0 }, Now: func() time.Time { return now },
	})
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []int{0, 0, 1, 1, 1} {
		if _, err := p.Prune(10); err != nil || strings.Count(lines.String(), "retain_bytes") != want {
			t.Errorf("after %d minutes the log has %q: %v", i, &lines, err)
		}
		now = now.Add(heldBackFor)
	}
}

// Pruning also deletes the names of values, except those that a restart needs.
func TestPruneForgetsNames(t *testing.T) {
	four, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	s, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	until := func(height uint64) {
		t.Helper()
		for h := s.Height() + 1; h <= height; h++ {
			if err := s.Commit([]store.Block{{Height: h, Record: []byte("record"), Names: make([]byte, 16)}}, nil); err != nil {
				t.Fatal(err)
			}
		}
	}
	log := ledger.New(ledger.Config{Quorum: four, Epochs: 8, Limits: ledger.Limits{Blocks: 10, Span: 1, Uncertified: 10}})
	least := uint64(1000) - log.RestoreFrom(1000) // blocks before the last that a restart reads
	p := Pruner{pruned: 7, conf: PrunerConfig{Store: s, RestoreFrom: log.RestoreFrom}}
	for _, c := range []struct{ needed, first uint64 }{{1, 1}, {4, 4}, {6, 6}, {9, 8}} { // the last case: block 8 is not pruned
		until(c.needed + least)
		if got := log.RestoreFrom(s.Height()); got != c.needed {
			t.Fatalf("block %d is needed, want %d", got, c.needed)
		}
		if err := p.dropNames(); err != nil {
			t.Fatal(err)
		}
		for h := uint64(1); h <= 9; h++ {
			if names, err := s.BlockNames(h); err != nil || (len(names) > 0) != (h >= c.first) {
				t.Errorf("%d is needed, and block %d has %d bytes of names, %v", c.needed, h, len(names), err)
			}
		}
	}
}

// Without a limit on headers, their files would be five times as large at the end as after the first round.
func TestHeadersStayBounded(t *testing.T) {
	tier.Slow(t)
	const round, rounds, headers, eraEnd = 1 << 14, 5, 1000, 700
	dir := t.TempDir()
	s, err := store.Open(dir, store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	defer testnet.Go(t, s.Run)()
	size := func() (bytes int64) {
		names, _ := filepath.Glob(filepath.Join(dir, "*", "*"))
		for _, name := range names {
			if info, err := os.Stat(name); err == nil {
				bytes += info.Size()
			}
		}
		return bytes
	}
	var first int64
	for range rounds {
		blocks := make([]store.Block, round)
		for i := range blocks {
			h := s.Height() + 1 + uint64(i)
			b := &ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: h, Values: 1}, Batches: []ledger.Taken{{Digest: bft.Sum(fmt.Append(nil, h)), Total: 1}}}
			b.Header.Root = ledger.MerkleRoot(b.Leaves())
			blocks[i] = store.Block{Height: h, Record: b.Encode(), Taken: Digests(b)}
		}
		err := errors.Join(s.Commit(blocks, nil), s.PutCertificate(s.Height(), []byte("certificate")), SetPruned(s, s.Height()-10))
		first = cmp.Or(first, size())
		p, broken := NewPruner(PrunerConfig{Store: s, Retain: Retention{Blocks: 5, Headers: headers}, Unneeded: s.Height, Ended: bft.Ended{{Height: eraEnd}}})
		err = errors.Join(err, broken)
		for i := 0; i < 2 && err == nil; i++ { // headers go after the names
			_, err = p.Prune(s.Height())
		}
		if kept := s.Height() - s.FirstBlock() + 1; err != nil || kept < headers || kept >= headers+headerStep {
			t.Fatalf("%d headers are left: %v", kept, err)
		}
	}
	testnet.Eventually(t, "the space is free", func() bool { return size() < 3*first })
	t.Logf("%d bytes after the first round, and %d after the last", first, size())
	for height, want := range map[uint64]error{1: nil, 2: ErrPruned, eraEnd: nil, s.FirstBlock() - 1: ErrPruned, s.FirstBlock(): nil} {
		if _, err := ReadBlock(s, height); !errors.Is(err, want) {
			t.Errorf("block %d: %v", height, err)
		}
	}
}

// Headers rot after they were counted. Pruning gets past them, and deletes no more than it would have.
func TestPruningPassesCorruptHeaders(t *testing.T) {
	const height = pruneStep + 40
	for _, retain := range []Retention{{Blocks: 11}, {Age: 10 * time.Hour}, {Bytes: 11.5 * batchSize}} {
		s, unneeded := hourlyLog(t, height), uint64(0)
		p, err := NewPruner(PrunerConfig{Store: s, Retain: retain, Unneeded: func() uint64 { return unneeded }})
		if err == nil {
			_, err = p.Prune(height)
		}
		for h := uint64(3); h < pruneStep+10 && err == nil; h++ {
			err = s.Repair(store.Corruption{Kind: store.KindBlock, Height: h}, []byte("rot"))
		}
		if err != nil {
			t.Fatal(err)
		}
		unneeded = height
		for range 5 {
			_, err = p.Prune(height)
		}
		if pruned, _ := Pruned(s); err != nil || pruned != height-11 {
			t.Errorf("%+v prunes up to block %d: %v", retain, pruned, err)
		}
	}
}
