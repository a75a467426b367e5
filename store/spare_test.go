package store

import (
	"errors"
	"maps"
	"os"
	"syscall"
	"testing"
	"time"
)

func piecesOf(t *testing.T, s *Store) int {
	pieces, err := os.ReadDir(s.spare.dir)
	must(t, err)
	return len(pieces)
}

func wantRoom(t *testing.T, s *Store, want Room) {
	t.Helper()
	if room, err := s.Room(); room != want || err != nil {
		t.Fatalf("room %d, %v, want %d", room, err, want)
	}
}

// A write in place that finds no room gets a piece of the spare. The disk then counts as full until a probe fits.
func TestTheSpareMakesRoom(t *testing.T) {
	refusals := 0
	s := open(t, t.TempDir(), Options{MinFree: 16 << 20, fullSync: func(*os.File) error {
		if refusals == 0 {
			return nil
		}
		refusals--
		return syscall.EDQUOT
	}})
	wantRoom(t, s, RoomAmple)
	refusals = 2
	if must(t, s.SetMeta("name", nil)); piecesOf(t, s) != sparePieces-2 {
		t.Errorf("%d pieces are left", piecesOf(t, s))
	}
	s.spare.tried = time.Now().Add(time.Hour)
	wantRoom(t, s, RoomLow)
	s.spare.tried = time.Time{}
	if wantRoom(t, s, RoomAmple); piecesOf(t, s) != sparePieces {
		t.Errorf("%d pieces after the probe", piecesOf(t, s))
	}
	refusals = sparePieces + 1
	if err := s.SetMeta("name", nil); !errors.Is(err, ErrFailed) || !errors.Is(err, syscall.EDQUOT) {
		t.Errorf("without a spare: %v", err)
	}
}

// Where every write needs room, a store can only be read on a full disk if this holds.
func TestOpenAndCloseWriteNothing(t *testing.T) {
	dir, m := stocked(t)
	before := treeOf(t, dir)
	s := open(t, dir, Options{})
	m.check(t, s, "reopened")
	if must(t, s.Close()); !maps.Equal(before, treeOf(t, dir)) {
		t.Error("the directory has changed")
	}
}
