package store

import (
	"cmp"
	"fmt"
	"syscall"

	"abad/internal/badgerdir"
	"abad/internal/system"
)

// reserve is the part of MinFree that no write may use.
func (o Options) reserve() uint64 { return o.MinFree / 4 }

// leastFree is what badger needs to open or close: it writes tables then.
func (o Options) leastFree() uint64 { return min(o.reserve(), 8*memTable) }

// openInodes must be free for Open, which creates files. If that left too few for a merge, the store could not be closed again.
const openInodes = badgerdir.MergeInodes + 64

// checkFreeSpace returns a [syscall.ENOSPC] if a write would leave less than keep bytes, or if a merge could run out of inodes.
// The redo log has its space reserved.
func checkFreeSpace(dir string, keep uint64, all size) error {
	free, err := system.FreeSpace(dir)
	if err != nil {
		return fmt.Errorf("query free space: %w", err)
	}
	if free < keep+uint64(all.inline+all.payload+all.files) {
		return fmt.Errorf("%w: %d MiB are free, and %d MiB must stay free", syscall.ENOSPC, free>>20, keep>>20)
	}
	return system.CheckInodes(dir, badgerdir.MergeInodes)
}

// checkRoomFor checks the free space for a large write. That fails only below MinFree, so [Store.Room] shows why.
func (s *Store) checkRoomFor(all size) error {
	return cmp.Or(checkFreeSpace(s.dir, s.options.MinFree, size{}), checkFreeSpace(s.dir, s.options.reserve(), all))
}

// Room is how much of the disk is left for a store.
type Room int

// The levels, the worst first.
const (
	RoomNone   Room = iota // the store can be read, but not written, closed or opened
	RoomLow                // less than [Options].MinFree or 512 inodes: it is for small writes only, such as deletions
	RoomEnough             // little more than that
	RoomAmple              // a quarter more, or above
)

// Room measures the free bytes and inodes, and returns the worse level. It works on a store that has failed, too.
func (s *Store) Room() (Room, error) {
	bytes, err := system.FreeSpace(s.dir)
	if err != nil {
		return RoomNone, fmt.Errorf("query free space: %w", err)
	}
	inodes, err := system.FreeInodes(s.dir)
	if err != nil {
		return RoomNone, fmt.Errorf("query free inodes: %w", err)
	}
	return min(roomOf(bytes, s.options.reserve(), s.options.MinFree), roomOf(inodes, badgerdir.MergeInodes, badgerdir.MinInodes)), nil
}

func roomOf(free, reserve, minFree uint64) Room {
	switch {
	case free < reserve+reserve/2: // with a margin, so that Open does not refuse a moment later
		return RoomNone
	case free < minFree:
		return RoomLow
	case free < minFree+minFree/4:
		return RoomEnough
	}
	return RoomAmple
}
