package store

import (
	"math"
	"slices"
	"testing"

	"abad/internal/testing/tier"
)

// The index finds all that it was given, through flushes and merges, in few runs.
func TestHashes(t *testing.T) {
	tier.Slow(t)
	const keys = 20_000
	x := (&hashes{disk: disk{dir: t.TempDir()}, stop: noRest}).scratch(hashesDir)
	defer x.close()
	for n := range uint64(keys) {
		x.add(numberKey('k', n), n)
		if x.add([]byte("crowded"), n%500); n%97 == 0 {
			must(t, x.flush(), x.merge(math.MaxInt64))
		}
	}
	for n := range uint64(2 * keys) {
		if got, err := x.find(numberKey('k', n)); err != nil || n < keys != slices.Equal(got, []uint64{n}) || len(got) > 1 {
			t.Fatalf("key %d: %v, %v", n, got, err)
		}
	}
	if got, err := x.find([]byte("crowded")); len(got) != 500 || len(x.runs) > 6 {
		t.Errorf("%d numbers in %d runs, %v", len(got), len(x.runs), err)
	}
}

// The file of the records does not keep growing.
func TestRecordsStaySmall(t *testing.T) {
	dir := t.TempDir()
	for range 16 {
		s := open(t, dir, Options{unsynced: true})
		must(t, s.SetMeta("name", make([]byte, maxRedo)), s.Close())
		if u, err := s.Usage(); err != nil || u.Recent > redoSize+2*(spareGarbage+3*maxRedo) {
			t.Fatalf("%d bytes, %v", u.Recent, err)
		}
	}
}
