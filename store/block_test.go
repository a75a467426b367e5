package store

import (
	"errors"
	"slices"
	"testing"

	"abad/bft"
	"abad/internal/testing/tier"
)

func TestBlocksHaveNoGap(t *testing.T) {
	s := open(t, t.TempDir(), Options{})
	put := func(h uint64) error { return s.PutBlock(h, []byte("r"), nil, nil) }
	for _, h := range []uint64{0, 2} {
		if err := put(h); !errors.Is(err, ErrHeight) {
			t.Errorf("block %d on an empty chain: %v", h, err)
		}
	}
	if err := put(1); err != nil {
		t.Fatal(err)
	}
	for _, h := range []uint64{0, 1, 3} {
		if err := put(h); !errors.Is(err, ErrHeight) {
			t.Errorf("block %d after 1: %v", h, err)
		}
	}
	if err := put(2); err != nil || s.Height() != 2 {
		t.Fatalf("height %d, %v", s.Height(), err)
	}
}

func TestCertificatesNeedTheirBlock(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir, Options{})
	for h := uint64(1); h <= 3; h++ {
		if err := s.PutBlock(h, []byte("r"), nil, nil); err != nil {
			t.Fatal(err)
		}
	}
	for _, h := range []uint64{0, 4} {
		if err := s.PutCertificate(h, []byte("c")); !errors.Is(err, ErrHeight) {
			t.Errorf("certificate %d of 3 blocks: %v", h, err)
		}
	}
	for _, h := range []uint64{2, 1} {
		if err := s.PutCertificate(h, []byte("c")); err != nil {
			t.Fatal(err)
		}
	}
	if s.Certified() != 2 {
		t.Errorf("certified %d", s.Certified())
	}
	s.Close()
	if got := open(t, dir, Options{}).Certified(); got != 2 {
		t.Errorf("certified %d after opening again", got)
	}
}

// Blocks that fit together cost one write. If the disk fails between two writes, the
// store has a prefix of them.
func TestBlocksTogether(t *testing.T) {
	dir := t.TempDir()
	writes, allowed := 0, 1<<30
	die := errors.New("died")
	s := open(t, dir, Options{BeforeWrite: func() error {
		if writes++; writes > allowed {
			return die
		}
		return nil
	}})
	var blocks []Block
	var certs []Certificate
	for h := uint64(1); h <= 300; h++ {
		d := putBatch(t, s, int(h), 10)
		blocks = append(blocks, Block{Height: h, Record: make([]byte, maxGroup>>10), Names: d[:16], Taken: []bft.Hash{d}})
		certs = append(certs, Certificate{h, make([]byte, 100)})
	}
	writes = 0
	if err := s.Commit(append(slices.Clone(blocks[:100]), blocks[101]), nil); !errors.Is(err, ErrHeight) || s.Height() != 0 || writes != 0 {
		t.Errorf("with a gap: %v, height %d, %d writes", err, s.Height(), writes)
	}
	if err := s.Commit(blocks[:100], nil); err != nil || writes != 1 || s.Height() != 100 || len(pendingDigests(s)) != 200 {
		t.Errorf("%v: %d writes, height %d, %d pending", err, writes, s.Height(), len(pendingDigests(s)))
	}
	writes = 0
	if err := s.PutCertificates(certs[:101]); !errors.Is(err, ErrHeight) || writes != 0 {
		t.Errorf("one certificate too many: %v", err)
	}
	if err := s.PutCertificates(certs[:100]); err != nil || writes != 1 || s.Certified() != 100 {
		t.Errorf("%v: %d writes, %d certified", err, writes, s.Certified())
	}
	// 200 blocks of 4 KiB fit into one group, but not another 1,000.
	for h := uint64(301); h <= 1300; h++ {
		blocks = append(blocks, Block{Height: h, Record: make([]byte, maxGroup>>10), Before: []Record{{h, []byte{1}}}})
	}
	writes, allowed = 0, 1
	if err := s.Commit(blocks[100:], nil); !errors.Is(err, die) || writes != 2 {
		t.Errorf("%d writes, %v", writes, err)
	}
	height := s.Height()
	s.Close()
	s = open(t, dir, Options{})
	if s.Height() != height || height <= 300 || height >= 1300 || len(pendingDigests(s)) != 0 {
		t.Errorf("height %d before, %d after, %d pending", height, s.Height(), len(pendingDigests(s)))
	}
	records := 0
	if err := s.Journal(height, func([]byte) error { records++; return nil }); err != nil || records != 1 {
		t.Errorf("the last block has %d of the records before it: %v", records, err)
	}
	if err := s.Commit(blocks[height:], nil); err != nil || s.Height() != 1300 {
		t.Errorf("the rest: %v", err)
	}
	if err := errors.Join(s.Commit(nil, nil), s.PutCertificates(nil)); err != nil {
		t.Error(err)
	}
}

func TestLimitsOfOneWrite(t *testing.T) {
	tier.Slow(t)
	s := open(t, t.TempDir(), Options{})
	digests := make([]bft.Hash, MaxTaken+1)
	records := make([]Record, len(digests))
	for i := range digests {
		// Mark them as pending directly, because 8193 synced puts would take seconds.
		d, _ := payload(i, 8)
		s.held.pending[d] = durablePending(Pending{Digest: d}, uint64(i))
		digests[i], records[i] = d, Record{Epoch: 1, Data: make([]byte, 1000)}
	}
	if err := s.PutBlock(1, []byte("r"), nil, digests); !errors.Is(err, ErrTooLarge) || s.Height() != 0 {
		t.Errorf("one batch too many: %v", err)
	}
	if err := s.Commit([]Block{{Height: 1}, {Height: 2, Record: make([]byte, MaxRecord+1)}}, nil); !errors.Is(err, ErrTooLarge) || s.Height() != 0 {
		t.Errorf("the second of two blocks is too large, and there are %d: %v", s.Height(), err)
	}
	if err := s.PutBlock(1, []byte("r"), make([]byte, 3*namesPart), digests[:MaxTaken]); err != nil {
		t.Errorf("at the limit: %v", err)
	}
	if len(pendingDigests(s)) != 1 {
		t.Errorf("%d pending", len(pendingDigests(s)))
	}
	if err := s.Append(records); err != nil { // 8 MB: too much for the redo log
		t.Errorf("a large append: %v", err)
	}
	if got := journalOf(t, s, 1); len(got) != len(records) {
		t.Errorf("%d of %d records", len(got), len(records))
	}
	if err := s.SetMeta("x", make([]byte, MaxRecord)); err != nil {
		t.Errorf("the largest record: %v", err)
	}
	if err := s.SetMeta("x", make([]byte, MaxRecord+1)); !errors.Is(err, ErrTooLarge) {
		t.Errorf("one byte more: %v", err)
	}
	if s.Err() != nil {
		t.Errorf("a refused write failed the store: %v", s.Err())
	}
}
