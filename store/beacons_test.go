package store

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

// Beacons survive a restart, count as never written if their file is lost, and go with their blocks.
func TestBeacons(t *testing.T) {
	dir := t.TempDir()
	var s *Store
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	reopen := func(meanwhile func()) {
		t.Helper()
		if s != nil {
			must(s.Close())
		}
		meanwhile()
		var err error
		s, err = Open(dir, Options{})
		must(err)
	}
	has := func(want ...string) {
		t.Helper()
		for i, text := range want {
			if data, err := s.Beacon(uint64(i) + 1); string(data) != text || errors.Is(err, ErrNotFound) != (text == "") {
				t.Errorf("block %d: %q, %v", i+1, data, err)
			}
		}
	}
	reopen(func() {})
	defer func() { must(s.Close()) }()
	for h := range uint64(3) {
		must(s.Commit([]Block{{Height: h + 1, Record: []byte{1}}}, nil))
	}
	if err := s.PutBeacons([]Beacon{{2, []byte("b")}, {4, []byte("d")}}); !errors.Is(err, ErrHeight) {
		t.Error(err)
	}
	beacons := []Beacon{{3, []byte("c")}, {1, []byte("a")}}
	must(s.PutBeacons(beacons))
	has("a", "", "c", "")
	reopen(func() {})
	has("a", "", "c", "")
	reopen(func() { must(os.RemoveAll(filepath.Join(dir, beaconsDir))) })
	has("", "", "")
	must(s.PutBeacons(beacons))
	reopen(func() {})
	_, err := s.DropNames(1, 2)
	must(errors.Join(err, s.DropBatches(2), s.PutCertificate(3, []byte{1}), s.DropBlocks(2, nil)))
	has("", "", "c")
}
