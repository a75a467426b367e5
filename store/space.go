package store

import (
	"fmt"
	"syscall"

	"abad/internal/base/badgerdir"
	"abad/internal/base/system"
)

// reserve is the part of MinFree that no large write may use.
func (o Options) reserve() uint64 { return o.MinFree / 4 }

// checkFreeSpace returns a [syscall.ENOSPC] if fewer bytes are free.
func checkFreeSpace(dir string, keep uint64) error {
	free, err := system.FreeSpace(dir)
	if err != nil {
		return fmt.Errorf("query free space: %w", err)
	}
	if free < keep {
		return fmt.Errorf("%w: %d MiB are free, and %d MiB must stay free", syscall.ENOSPC, free>>20, keep>>20)
	}
	return nil
}

// checkRoomFor checks the free space for a large write. That fails only below MinFree, so [Store.Room] shows why.
func (s *Store) checkRoomFor(bytes int) error {
	return checkFreeSpace(s.dir, max(s.options.MinFree, s.options.reserve()+uint64(bytes)))
}

// tidyRoom is what must be free for work that can wait, besides what that writes.
const tidyRoom = 32 << 20

// hasRoomFor reports whether there is room for such work.
func (s *Store) hasRoomFor(bytes uint64) bool {
	return checkFreeSpace(s.dir, tidyRoom+bytes) == nil && !s.spare.short.Load()
}

// NoteShortage says that the disk has refused a write beside the store for lack of room. The cause may be a quota, so [Store.Room]
// then tests the disk before it reports enough.
func (s *Store) NoteShortage() { s.spare.refused() }

// MinFree returns [Options].MinFree, or its default.
func (s *Store) MinFree() uint64 { return s.options.MinFree }

// Room is how much of the disk is left for a store.
type Room int

// The levels, the worst first.
const (
	RoomNone   Room = iota // next to nothing: the store can be opened, read and pruned, and other writes may fail
	RoomLow                // less than [Options].MinFree or 512 inodes, or near a quota: it is for small writes only, such as deletions
	RoomEnough             // little more than that
	RoomAmple              // a quarter more, or above
)

// Room measures the free bytes and inodes, and returns the worse level. It works on a store that has failed, too.
// It also keeps up the space that the store holds back for a full disk.
func (s *Store) Room() (Room, error) {
	if !s.options.ReadOnly {
		ample := func() bool { room, _ := s.measureRoom(); return room == RoomAmple }
		_ = s.calls.do(func() error { s.spare.renew(ample); return nil }) // a closed store has no right to its directory
	}
	room, err := s.measureRoom()
	if s.spare.short.Load() {
		room = min(room, RoomLow)
	}
	return room, err
}

func (s *Store) measureRoom() (Room, error) {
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
	case free < reserve+reserve/2:
		return RoomNone
	case free < minFree:
		return RoomLow
	case free < minFree+minFree/4:
		return RoomEnough
	}
	return RoomAmple
}
